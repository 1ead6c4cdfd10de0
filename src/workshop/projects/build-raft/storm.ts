import { shuffled } from '../../../node/runtime/shuffled.ts';
import type { Random } from '../../../node/runtime/random.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { Clients } from './client.ts';
import type { RaftFact } from './facts.ts';
import type { SimulatedGroup } from './group.ts';
import type { ProjectStep } from './steps.ts';

/**
 * What goes wrong in a run. Most bugs of Raft only show when something fails at a certain moment: a voter that has just
 * voted, a leader whose first entry hasn't left yet. So many faults are aimed.
 */

interface Storm {
  /** Called with everything that happens. */
  readonly observe: (fact: RaftFact) => void;
  /** The faults never end: the nodes that can talk to each other have to do without the others. */
  readonly isPermanent: boolean;
  /** The logs get so long that a Raft that's right, but slow, may not catch up in time. */
  readonly hasLongLogs?: boolean;
}

type Link = readonly [from: NodeId, to: NodeId];

const linksAround = (id: NodeId, others: readonly NodeId[]) => ({
  out: others.flatMap((to): Link[] => (to === id ? [] : [[id, to]])),
  in: others.flatMap((from): Link[] => (from === id ? [] : [[from, id]])),
});

/** An election takes about a second. Some faults are shorter, and some are longer. */
const MAX_FAULT_MS: Milliseconds = 4_000;

/** The shares of runs with a stale leader, with nodes that are cut off in turn, and with long uncommitted tails. */
const STALE_LEADER_SHARE = 0.12;
const TAKING_TURNS_SHARE = 0.35;
const LONG_TAILS_SHARE = 0.15;

/**
 * Picks one kind of storm at random, and starts it.
 * @param mustEnd rules out the storms after which nobody checks that the group recovers
 */
export function stormOver(
  group: SimulatedGroup,
  clients: Clients | null,
  faults: ProjectStep['faults'],
  untilMs: Milliseconds,
  random: Random,
  mustEnd: boolean,
): Storm {
  const draw = random.next();
  if (draw < STALE_LEADER_SHARE && group.ids.length >= 5 && !mustEnd) return staleLeader(group);
  if (draw < STALE_LEADER_SHARE + TAKING_TURNS_SHARE) return takingTurns(group, random);
  if (draw > 1 - LONG_TAILS_SHARE && clients !== null && !mustEnd) return longTails(group, clients, random);
  scheduleRandomFaults(group, faults, untilMs, random.fork('random'));
  return aimedFaults(group, faults, random);
}

/** Schedules up to five faults of each kind, at random times. */
function scheduleRandomFaults(
  group: SimulatedGroup,
  faults: ProjectStep['faults'],
  untilMs: Milliseconds,
  random: Random,
): void {
  for (const fault of faults)
    for (let remaining = random.below(6); remaining > 0; remaining--) {
      const id = group.ids[random.below(group.ids.length)]!;
      const forMs = MAX_FAULT_MS * random.next();
      const others = shuffled(group.ids, random.next).slice(0, 1 + random.below(group.ids.length));
      const { out, in: incoming } = linksAround(id, others);
      const direction = random.below(3);
      group.time.at(untilMs * random.next(), () => {
        if (fault === 'pause') group.node(id).pause(forMs);
        if (fault === 'crash') group.node(id).crash(forMs);
        if (fault === 'partition')
          group.block([...(direction === 1 ? [] : out), ...(direction === 2 ? [] : incoming)], forMs);
      });
    }
}

/**
 * Aims faults at critical moments: right after a vote, right after an election, and right before a leader's first
 * entry.
 */
function aimedFaults(group: SimulatedGroup, faults: ProjectStep['faults'], random: Random): Storm {
  const termsWithEntries = new Set<number>();
  let newest = 0;
  const soon = (ms: Milliseconds, injectFault: () => void) =>
    group.time.after(ms, () => {
      if (!group.isCalm) injectFault();
    });
  const observe = (fact: RaftFact) => {
    if (fact.kind === 'votes' && faults.includes('crash') && random.next() < 0.1)
      soon(15 + 20 * random.next(), () => group.node(fact.id).crash(100 * random.next()));
    if (fact.kind !== 'leads') return;
    const { id, term } = fact;
    if (fact.entries.length > 0 && !termsWithEntries.has(term)) {
      const { out, in: incoming } = linksAround(id, group.ids);
      termsWithEntries.add(term);
      if (random.next() < 0.3)
        soon(60 * random.next(), () => group.block([...out, ...incoming], 1_000 + 1_000 * random.next()));
    }
    if (term <= newest) return;
    newest = term;
    if (random.next() > 0.6) return;
    const peers = group.ids.filter(() => random.next() < 0.8);
    const cut = linksAround(id, peers);
    const direction = random.below(3);
    const links = [...(direction === 1 ? [] : cut.out), ...(direction === 2 ? [] : cut.in)];
    soon(1_500 * random.next() ** 2, () => group.block(links, 500 + 3_000 * random.next()));
  };
  return { observe, isPermanent: false };
}

/** The length of a fault that shouldn't end by itself: it lasts until the next fault replaces it. */
const UNTIL_NEXT_MS: Milliseconds = 60_000;

/**
 * One node at a time is cut off: a leader whose first entry is about to leave, or the first to apply one. Whoever was cut off
 * before comes back. That's how an entry gets overwritten although a majority has it (figure 8 of the paper).
 */
function takingTurns(group: SimulatedGroup, random: Random): Storm {
  const termsWithEntries = new Set<number>();
  let newest = 0;
  let heal = () => {};
  const observe = (fact: RaftFact) => {
    const isFirst = fact.kind === 'applies' && fact.index > newest;
    if (fact.kind === 'applies') newest = Math.max(newest, fact.index);
    const begins = fact.kind === 'leads' && fact.entries.length > 0 && !termsWithEntries.has(fact.term);
    if (fact.kind === 'leads' && begins) termsWithEntries.add(fact.term);
    if (group.isCalm || !((begins && random.next() < 0.7) || (isFirst && random.next() < 0.5))) return;
    heal();
    const { out, in: incoming } = linksAround(fact.id, group.ids);
    heal = group.block([...out, ...incoming], UNTIL_NEXT_MS);
  };
  return { observe, isPermanent: false };
}

/** How long `staleLeader` lets a new leader work before it injects the next fault. */
const LEADS_FOR_MS: Milliseconds = 500;

/**
 * A leader is cut off and replaced. Then others hear it again, but it hears nobody, and its successor falls silent. So
 * everybody else has to elect a third one, whatever the first one says.
 */
function staleLeader(group: SimulatedGroup): Storm {
  let newest = 0;
  let leader: NodeId | null = null;
  let oldLeader: NodeId | null = null;
  const ledAt = new Map<NodeId, Milliseconds>();
  let unmute = () => {};
  const cutOff = (id: NodeId) => {
    // Somebody else may have been elected in the meantime.
    if (leader !== id) return;
    oldLeader = id;
    const { out, in: incoming } = linksAround(id, group.ids);
    unmute = group.block(out, UNTIL_NEXT_MS);
    group.block(incoming, UNTIL_NEXT_MS);
  };
  const silence = (id: NodeId) => {
    // A node that heard of another candidate before it was cut off would disturb everybody for ever.
    const stillLeads = group.time.now() - ledAt.get(oldLeader!)! < LEADS_FOR_MS;
    if (leader !== id || group.isCalm || !stillLeads) return;
    unmute();
    group.node(id).pause(UNTIL_NEXT_MS);
    group.isCalm = true;
    group.options.record(oldLeader!, { kind: 'stays so' });
  };
  const observe = (fact: RaftFact) => {
    if (fact.kind !== 'leads') return;
    const { id } = fact;
    ledAt.set(id, fact.at);
    if (fact.term <= newest) return;
    [newest, leader] = [fact.term, id];
    group.time.after(LEADS_FOR_MS, () => (oldLeader === null ? cutOff(id) : silence(id)));
  };
  return { observe, isPermanent: true };
}

/**
 * The most commands in one flood: more than most Rafts send in one request, and more than they back up after a refusal.
 */
const MAX_FLOOD = 24;

/** Enough for a flood to reach the others, and for them to hear that it's committed. */
const REPLICATE_MS: Milliseconds = 700;

/**
 * Each leader gets many commands, is cut off, and gets more, which it can't commit. It comes back when its successor is
 * cut off. The third leader has to search for the place where the old one's log differs, and may need several requests to
 * get back there. Until then, the old leader has entries that it mustn't apply.
 */
function longTails(group: SimulatedGroup, clients: Clients, random: Random): Storm {
  let newestTerm = 0;
  let healPrevious = () => {};
  const flood = (id: NodeId) => clients.flood(group.node(id), 1 + random.below(MAX_FLOOD));
  const later = (ms: Milliseconds, act: () => void) =>
    group.time.after(ms, () => {
      if (!group.isCalm) act();
    });
  const observe = (fact: RaftFact) => {
    if (fact.kind !== 'leads' || fact.term <= newestTerm) return;
    const { id, term } = fact;
    newestTerm = term;
    later(0, () => flood(id));
    later(REPLICATE_MS, () => {
      if (term !== newestTerm) return;
      const { out, in: incoming } = linksAround(id, group.ids);
      healPrevious();
      healPrevious = group.block([...out, ...incoming], UNTIL_NEXT_MS);
      flood(id);
    });
  };
  return { observe, isPermanent: false, hasLongLogs: true };
}
