import type { Operation } from '../checkers/history.ts';
import { componentsOf, reachableFrom } from '../../node/network/parts.ts';
import type { Node } from '../../node/runtime/node.ts';
import { MAX_HELD, MAX_HELD_MS } from '../../protocols/gossip/causal.ts';
import { type Delivery, gossip, type Gossip, type GossipChoices } from '../../protocols/gossip/gossip.ts';
import { MAX_SOURCES } from '../../protocols/gossip/messages.ts';
import { MAX_KEPT, MAX_KEPT_BYTES } from '../../protocols/gossip/store.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import type { Random } from '../../node/runtime/random.ts';
import { type ClientAction, linksOf, type ScenarioRun, type Scenario, survivors, type Violation } from './scenario.ts';

/** How often an operation switches causal order instead, at one node only. */
const SWITCH_SHARE = 0.2;

/** The share of runs with anti-entropy. Only the others show what the trees miss. */
const ANTI_ENTROPY_SHARE = 0.5;
const CAUSAL_SHARE = 0.3;

/** Values from here on are broadcast after the faults. */
const FIRST_FINAL = 1_000_000;

const SAFETY_MS: Milliseconds = 30_000;

/** The time to catch up after the faults: a few syncs along a chain of nodes, with replies that wait for slow disks. */
const CATCHING_UP_MS: Milliseconds = 10_000;

/**
 * The first broadcast after the faults repairs most trees. But a link may just have been pruned in favour of a link to
 * a node that then crashed. Hints about the first broadcast reveal such gaps, so all trees are complete after a second
 * broadcast, which follows this much later.
 */
const SECOND_BROADCAST_AFTER_MS: Milliseconds = 8_000;
/** After this long, the first broadcast has arrived everywhere, even with slow disks. */
const WHOLE_AFTER_MS: Milliseconds = 7_000;

/**
 * Broadcasts spread over trees, while some nodes switch causal order. With anti-entropy, every survivor ends
 * up with all broadcasts that any of them has, exactly once. Without it, those made after the faults reach
 * everybody, and every tree is complete again.
 */
export const gossipScenario: Scenario<Gossiping, BroadcastAction> = {
  name: 'gossip',
  faults: ALL_FAULTS,
  safetyMs: SAFETY_MS,
  livenessMs: MAX_HELD_MS + CATCHING_UP_MS,

  protocols: (node, _incarnation, _index, random) => gossipingNode(node, draw(random)),

  operate(run, index, value) {
    const { gossip, choices } = run.cluster.members[index]!.protocols;
    if (run.random.next() >= SWITCH_SHARE) broadcastAndRecord(run, index, value);
    else gossip.use({ ...choices, causal: run.random.next() < CAUSAL_SHARE });
  },

  healed(run) {
    // The reopened links are up once both ends have been told.
    run.cluster.time.runFor(0);
    const living = survivors(run);
    for (const { index, machine } of living) {
      const { gossip, choices } = machine.protocols;
      gossip.use(choices);
      broadcastAndRecord(run, index, FIRST_FINAL + index);
    }
    run.cluster.time.after(SECOND_BROADCAST_AFTER_MS, () => {
      for (const { index } of living) broadcastAndRecord(run, index, 2 * FIRST_FINAL + index);
    });
  },

  safety(run) {
    const sinceHeal = run.cluster.time.now() - SAFETY_MS;
    const isWhole = sinceHeal >= WHOLE_AFTER_MS && run.dead.size === 0;
    return [...gossipSafety(run), ...(isWhole ? brokenTrees(run) : [])];
  },

  liveness(run) {
    const wrong = componentsOf(linksOf(run)).flatMap((part): Violation[] => {
      const { antiEntropy } = run.cluster.members[part[0]!]!.protocols.choices;
      const all = new Set(part.flatMap((index) => deliveredAt(run, index)));
      const required = antiEntropy ? all : new Set([...all].filter((id) => isFinal(run, id)));
      return missingBroadcasts(run, part, required);
    });
    return wrong.length > 0 ? wrong : brokenTrees(run);
  },
};

function draw(random: Random): GossipChoices {
  return { antiEntropy: random.next() < ANTI_ENTROPY_SHARE, causal: random.next() < CAUSAL_SHARE };
}

function deliveredAt(run: GossipRun, index: number): string[] {
  return run.cluster.members[index]!.protocols.delivered.map(({ id }) => id);
}

function isFinal({ history }: GossipRun, id: string): boolean {
  return history.some(({ action }) => action.id === id && action.value >= FIRST_FINAL);
}

/**
 * Since the faults, every survivor has broadcast something, so its tree must reach every node that it's
 * connected to. With anti-entropy, a tree may still wait for a later hint.
 */
function brokenTrees(run: GossipRun): Violation[] {
  const { members } = run.cluster;
  return componentsOf(linksOf(run)).flatMap((part) => {
    if (members[part[0]!]!.protocols.choices.antiEntropy) return [];
    const indexes = new Map(part.map((index) => [members[index]!.id, index]));
    return part.flatMap((root): Violation[] => {
      const next = (index: number) =>
        members[index]!.protocols.gossip.eagerPeers(members[root]!.id).flatMap((id) => indexes.get(id) ?? []);
      const found = reachableFrom(root, next);
      const cutOff = part.filter((index) => !found.has(index));
      if (cutOff.length === 0) return [];
      const text = `the tree of node ${root} does not lead to ${cutOff.join(', ')}`;
      return [{ rule: 'after the faults every tree is whole', text }];
    });
  });
}

/** Shared by the gossip scenarios: nodes that broadcast under faults, and the guarantees to check. */

/** One incarnation of a node, and what was delivered to it. */
export interface Gossiping {
  readonly gossip: Gossip;
  readonly choices: GossipChoices;
  readonly delivered: Delivery[];
}

/** A broadcast, and the highest sequence number of each incarnation that its node had delivered before. */
export interface BroadcastAction extends ClientAction {
  readonly id: string;
  readonly past: ReadonlyMap<string, number>;
}

export type GossipRun = ScenarioRun<Gossiping, BroadcastAction>;

export function gossipingNode(node: Node, choices: GossipChoices): Gossiping {
  const protocol = node.add(gossip);
  const delivered: Delivery[] = [];
  protocol.onDeliver((delivery) => delivered.push(delivery));
  protocol.use(choices);
  return { gossip: protocol, choices, delivered };
}

/** Broadcasts a value from a node, and records what the node had delivered before. */
export function broadcastAndRecord({ cluster, history }: GossipRun, index: number, value: number): string {
  const { id: process, protocols } = cluster.members[index]!;
  const past = new Map<string, number>();
  const learn = (id: string) => {
    const { source, sequence } = sourceOf(id);
    past.set(source, Math.max(sequence, past.get(source) ?? 0));
  };
  for (const { id } of protocols.delivered) learn(id);
  const { id } = protocols.gossip.broadcast(value);
  learn(id);
  const now = cluster.time.now();
  const action: BroadcastAction = { kind: 'tell', value, at: process, id, past };
  const done: Operation<BroadcastAction> = {
    process,
    action,
    outcome: 'ok',
    calledAt: now,
    returnedAt: now,
  };
  history.push(done);
  return id;
}

/** Splits a broadcast's id into its sender's incarnation and its sequence number. */
export function sourceOf(id: string): { readonly source: string; readonly sequence: number } {
  const end = id.lastIndexOf('.');
  return { source: id.slice(0, end), sequence: Number(id.slice(end + 1)) };
}

/** Must hold at any time: no incarnation delivers anything twice, and memory is bounded. */
export function gossipSafety({ cluster, history }: GossipRun): Violation[] {
  return cluster.members.flatMap(({ protocols }, index): Violation[] => {
    const { delivered, gossip } = protocols;
    const ids = new Set(delivered.map(({ id }) => id));
    if (ids.size < delivered.length)
      return [{ rule: 'nothing is delivered twice', text: `node ${index} delivered twice` }];
    const { kept, keptBytes, held, sources } = gossip.inspect();
    const limits = [
      kept <= Math.min(MAX_KEPT, history.length),
      keptBytes <= MAX_KEPT_BYTES,
      held <= Math.min(MAX_HELD, history.length),
      sources <= MAX_SOURCES,
    ];
    if (limits.every((holds) => holds)) return [];
    const text = `node ${index} keeps ${kept} (${keptBytes} bytes), holds ${held} of ${sources} incarnations`;
    return [{ rule: 'what a node remembers is bounded', text }];
  });
}

/** @param required the ids that every node of this part must have delivered */
export function missingBroadcasts(run: GossipRun, part: readonly number[], required: Iterable<string>) {
  return part.flatMap((index): Violation[] => {
    const { delivered } = run.cluster.members[index]!.protocols;
    const has = new Set(delivered.map(({ id }) => id));
    const lacking = [...required].filter((id) => !has.has(id));
    if (lacking.length === 0) return [];
    const text = `node ${index} was never told ${lacking.join(', ')}`;
    return [{ rule: 'after the faults every node has every broadcast', text }];
  });
}
