import { shuffled } from '../../../node/runtime/shuffled.ts';
import type { Random } from '../../../node/runtime/random.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { RaftClients } from './client.ts';
import type { RaftFact } from './facts.ts';
import type { SimulatedGroup } from './group.ts';
import type { RaftStep } from './steps.ts';

/**
 * Injects the faults into a run of a student's Raft, like a nemesis in Jepsen. Most bugs in a Raft only show if a node
 * fails at a certain moment, such as right after it has voted. So a nemesis watches the run's facts (its observable
 * events), and aims faults at such moments. The fact `leads` is an `append` that a leader has sent.
 *
 * The probabilities and delays in this file are rough choices, and changing one changes which run a seed plays.
 */

interface RaftNemesis {
  readonly observe: (fact: RaftFact) => void;
  /** If so, the nodes that can talk to each other have to do without the others. */
  readonly faultsNeverEnd: boolean;
  /** The logs get so long that a correct but slow Raft may not catch up in time, so recovery isn't checked. */
  readonly hasLongLogs?: boolean;
}

type DirectedLink = readonly [from: NodeId, to: NodeId];

const linksAround = (id: NodeId, others: readonly NodeId[]) => ({
  outgoing: others.flatMap((to): DirectedLink[] => (to === id ? [] : [[id, to]])),
  incoming: others.flatMap((from): DirectedLink[] => (from === id ? [] : [[from, id]])),
});

/** An election takes about a second, so some random faults are shorter than an election, and some longer. */
const MAX_FAULT_MS: Milliseconds = 4_000;

/** These shares of the runs get the nemesis of that name. The other runs get random and aimed faults. */
const STALE_LEADER_SHARE = 0.12;
const ISOLATE_IN_TURN_SHARE = 0.35;
const LONG_TAILS_SHARE = 0.15;

/**
 * Picks one kind of nemesis at random, and starts it.
 *
 * @param faults the kinds of fault that may be injected at random: 'pause', 'partition' and 'crash'
 * @param mustRecover rules out the nemeses whose runs may lack the check that the group recovers once it's healed
 */
export function startNemesis(
  group: SimulatedGroup,
  clients: RaftClients | null,
  faults: RaftStep['faults'],
  untilMs: Milliseconds,
  random: Random,
  mustRecover: boolean,
): RaftNemesis {
  const draw = random.next();
  if (draw < STALE_LEADER_SHARE && group.ids.length >= 5 && !mustRecover) return staleLeader(group);
  if (draw < STALE_LEADER_SHARE + ISOLATE_IN_TURN_SHARE) return isolateInTurn(group, random);
  if (draw > 1 - LONG_TAILS_SHARE && clients !== null && !mustRecover) return longTails(group, clients, random);
  scheduleRandomFaults(group, faults, untilMs, random.fork('random'));
  return aimedFaults(group, faults, random);
}

/** Schedules up to five faults of each kind, at random times. */
function scheduleRandomFaults(
  group: SimulatedGroup,
  faults: RaftStep['faults'],
  untilMs: Milliseconds,
  random: Random,
): void {
  for (const fault of faults)
    for (let remaining = random.below(6); remaining > 0; remaining--) {
      const id = group.ids[random.below(group.ids.length)]!;
      const forMs = MAX_FAULT_MS * random.next();
      const peers = shuffled(group.ids, random.next).slice(0, 1 + random.below(group.ids.length));
      const { outgoing, incoming } = linksAround(id, peers);
      // 0 blocks both directions, 1 only the incoming links, and 2 only the outgoing ones.
      const direction = random.below(3);
      group.time.at(untilMs * random.next(), () => {
        if (fault === 'pause') group.node(id).pause(forMs);
        if (fault === 'crash') group.node(id).crash(forMs);
        if (fault === 'partition')
          group.block([...(direction === 1 ? [] : outgoing), ...(direction === 2 ? [] : incoming)], forMs);
      });
    }
}

/** Aims faults at critical moments: after a vote, after an election, and after a leader has sent its first entry. */
function aimedFaults(group: SimulatedGroup, faults: RaftStep['faults'], random: Random): RaftNemesis {
  const termsWithEntries = new Set<number>();
  let newestTerm = 0;
  const injectAfter = (ms: Milliseconds, injectFault: () => void) =>
    group.time.after(ms, () => {
      if (!group.injectsNoMoreFaults) injectFault();
    });
  const observe = (fact: RaftFact) => {
    // A voter that crashes and restarts at once may vote again in the same term, unless it has saved its vote.
    if (fact.kind === 'votes' && faults.includes('crash') && random.next() < 0.1)
      injectAfter(15 + 20 * random.next(), () => group.node(fact.nodeId).crash(100 * random.next()));
    if (fact.kind !== 'leads') return;
    const { nodeId, term } = fact;
    // Isolating a leader at its first entry may leave that entry on only some nodes.
    if (fact.entries.length > 0 && !termsWithEntries.has(term)) {
      const { outgoing, incoming } = linksAround(nodeId, group.ids);
      termsWithEntries.add(term);
      if (random.next() < 0.3)
        injectAfter(60 * random.next(), () => group.block([...outgoing, ...incoming], 1_000 + 1_000 * random.next()));
    }
    // A new leader is often cut off from most of the other nodes, soon after its election.
    if (term <= newestTerm) return;
    newestTerm = term;
    if (random.next() > 0.6) return;
    const peers = group.ids.filter(() => random.next() < 0.8);
    const peerLinks = linksAround(nodeId, peers);
    // 0 blocks both directions, 1 only the incoming links, and 2 only the outgoing ones.
    const direction = random.below(3);
    const links = [...(direction === 1 ? [] : peerLinks.outgoing), ...(direction === 2 ? [] : peerLinks.incoming)];
    injectAfter(1_500 * random.next() ** 2, () => group.block(links, 500 + 3_000 * random.next()));
  };
  return { observe, faultsNeverEnd: false };
}

/** The length of a fault that shouldn't end by itself: it lasts until the next fault replaces it. */
const UNTIL_REPLACED_MS: Milliseconds = 60_000;

/**
 * Cuts off one node at a time: a leader whose first entry is about to leave, or the first node to apply an entry. The
 * previously isolated node comes back. This is how an entry gets overwritten although a majority has it (figure 8 of
 * the Raft paper).
 */
function isolateInTurn(group: SimulatedGroup, random: Random): RaftNemesis {
  const termsWithEntries = new Set<number>();
  let highestAppliedIndex = 0;
  let healPrevious = () => {};
  const observe = (fact: RaftFact) => {
    const isFirstToApply = fact.kind === 'applies' && fact.index > highestAppliedIndex;
    if (fact.kind === 'applies') highestAppliedIndex = Math.max(highestAppliedIndex, fact.index);
    const sendsFirstEntry = fact.kind === 'leads' && fact.entries.length > 0 && !termsWithEntries.has(fact.term);
    if (fact.kind === 'leads' && sendsFirstEntry) termsWithEntries.add(fact.term);
    if (
      group.injectsNoMoreFaults ||
      !((sendsFirstEntry && random.next() < 0.7) || (isFirstToApply && random.next() < 0.5))
    )
      return;
    healPrevious();
    const { outgoing, incoming } = linksAround(fact.nodeId, group.ids);
    healPrevious = group.block([...outgoing, ...incoming], UNTIL_REPLACED_MS);
  };
  return { observe, faultsNeverEnd: false };
}

/** How long `staleLeader` lets a new leader work before it injects the next fault. */
const LEADS_FOR_MS: Milliseconds = 500;

/**
 * Cuts off a leader until it's replaced. Then the old leader can send again, but still receives nothing, and its
 * successor is paused for good. The other nodes have to elect a third leader, in spite of the old leader's heartbeats.
 */
function staleLeader(group: SimulatedGroup): RaftNemesis {
  let newestTerm = 0;
  let leader: NodeId | null = null;
  let oldLeader: NodeId | null = null;
  const lastAppendAt = new Map<NodeId, Milliseconds>();
  let unmuteOldLeader = () => {};
  const cutOff = (id: NodeId) => {
    // Another node may have been elected in the meantime.
    if (leader !== id) return;
    oldLeader = id;
    const { outgoing, incoming } = linksAround(id, group.ids);
    unmuteOldLeader = group.block(outgoing, UNTIL_REPLACED_MS);
    group.block(incoming, UNTIL_REPLACED_MS);
  };
  const pauseSuccessor = (id: NodeId) => {
    // If the old leader stepped down before it was cut off, it would start elections for ever, and disturb any Raft.
    const hasRecentAppend = group.time.now() - lastAppendAt.get(oldLeader!)! < LEADS_FOR_MS;
    if (leader !== id || group.injectsNoMoreFaults || !hasRecentAppend) return;
    unmuteOldLeader();
    group.node(id).pause(UNTIL_REPLACED_MS);
    group.injectsNoMoreFaults = true;
    // Tells the liveness checks that no fault will begin or end any more, so the majority must now elect a leader.
    group.options.record(oldLeader!, { kind: 'faults stay' });
  };
  const observe = (fact: RaftFact) => {
    if (fact.kind !== 'leads') return;
    const { nodeId } = fact;
    lastAppendAt.set(nodeId, fact.at);
    if (fact.term <= newestTerm) return;
    [newestTerm, leader] = [fact.term, nodeId];
    group.time.after(LEADS_FOR_MS, () => (oldLeader === null ? cutOff(nodeId) : pauseSuccessor(nodeId)));
  };
  return { observe, faultsNeverEnd: true };
}

/**
 * The most commands that a leader gets at once. That's more entries than most Rafts send in one `append`, and more than
 * they go back after one refusal.
 */
const MAX_FLOOD_COMMANDS = 24;

/** This is long enough for a flood of commands to reach the followers, and for them to learn that it's committed. */
const REPLICATE_MS: Milliseconds = 700;

/**
 * Leaves deposed leaders with long tails of uncommitted entries. Each leader gets many commands, is cut off, and gets
 * more, which it can't commit. It comes back when its successor is cut off. The leader after that may need several
 * requests to find where the old leader's log differs from its own. This finds followers that apply more entries than
 * their leader has just sent.
 */
function longTails(group: SimulatedGroup, clients: RaftClients, random: Random): RaftNemesis {
  let newestTerm = 0;
  let healPrevious = () => {};
  const flood = (id: NodeId) => clients.flood(group.node(id), 1 + random.below(MAX_FLOOD_COMMANDS));
  const injectAfter = (ms: Milliseconds, injectFault: () => void) =>
    group.time.after(ms, () => {
      if (!group.injectsNoMoreFaults) injectFault();
    });
  const observe = (fact: RaftFact) => {
    if (fact.kind !== 'leads' || fact.term <= newestTerm) return;
    const { nodeId, term } = fact;
    newestTerm = term;
    injectAfter(0, () => flood(nodeId));
    injectAfter(REPLICATE_MS, () => {
      if (term !== newestTerm) return;
      const { outgoing, incoming } = linksAround(nodeId, group.ids);
      healPrevious();
      healPrevious = group.block([...outgoing, ...incoming], UNTIL_REPLACED_MS);
      flood(nodeId);
    });
  };
  return { observe, faultsNeverEnd: false, hasLongLogs: true };
}
