import type { Operation } from '../checkers/history.ts';
import { componentsOf, reachableFrom } from '../../node/network/connected-components.ts';
import type { Node } from '../../node/runtime/node.ts';
import { MAX_HELD_BROADCASTS, MAX_HELD_MS } from '../../protocols/gossip/causal.ts';
import { type Delivery, gossip, type Gossip, type GossipOptions } from '../../protocols/gossip/gossip.ts';
import { MAX_SOURCES } from '../../protocols/gossip/messages.ts';
import { MAX_KEPT_BROADCASTS, MAX_KEPT_BYTES } from '../../protocols/gossip/store.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { ALL_FAULTS } from '../fault.ts';
import type { Random } from '../../node/runtime/random.ts';
import {
  type ClientAction,
  survivorGraph,
  type ScenarioRun,
  type Scenario,
  survivors,
  type Violation,
} from './scenario.ts';

/**
 * A simulation test of gossip (Plumtree), and helpers that other tests share. Each sender's broadcasts follow a
 * spanning tree, and the other links carry hints (IHAVE messages) that repair the tree. Faults and broadcasts last
 * `safetyMs`. Then the faults heal, and the nodes have `livenessMs` to catch up.
 */

/** The share of operations that switch causal delivery on or off at one node, instead of broadcasting. */
const TOGGLE_CAUSAL_SHARE = 0.2;

/** The share of runs with anti-entropy. Only the others show what the trees miss. */
const ANTI_ENTROPY_SHARE = 0.5;
/** The probability that causal delivery is on. */
const CAUSAL_SHARE = 0.3;

/** Each broadcast carries a unique number, its value. Those made after the faults have this value or a higher one. */
const MIN_VALUE_AFTER_FAULTS = 1_000_000;

const FAULT_PHASE_MS: Milliseconds = 30_000;

/** The time to catch up after the faults: a few syncs along a chain of nodes, with replies that wait for slow disks. */
const CATCHING_UP_MS: Milliseconds = 10_000;

/**
 * The first broadcast after the faults repairs most trees. But a link may just have been pruned in favour of a link to
 * a node that then crashed. Hints about the first broadcast reveal such gaps, so all trees are complete after a second
 * broadcast, which follows this much later.
 */
const SECOND_BROADCAST_AFTER_MS: Milliseconds = 8_000;
/**
 * This long after the faults, the first broadcast has arrived everywhere, even with slow disks. So the trees must be
 * complete, unless a node has crashed for good.
 */
const TREES_COMPLETE_AFTER_MS: Milliseconds = 7_000;

/**
 * Broadcasts spread over trees, while some nodes switch causal order. With anti-entropy, every survivor ends
 * up with all broadcasts that any of them has, exactly once. Without it, those made after the faults reach
 * everybody, and every tree is complete again.
 */
export const gossipScenario: Scenario<GossipNode, BroadcastAction> = {
  name: 'gossip',
  faults: ALL_FAULTS,
  safetyMs: FAULT_PHASE_MS,
  livenessMs: MAX_HELD_MS + CATCHING_UP_MS,

  protocols: (node, _incarnation, _index, random) => addGossip(node, drawOptions(random)),

  operate(run, index, value) {
    const { gossip, options } = run.cluster.members[index]!.protocols;
    if (run.random.next() >= TOGGLE_CAUSAL_SHARE) broadcastAndRecord(run, index, value);
    else gossip.setOptions({ ...options, causal: run.random.next() < CAUSAL_SHARE });
  },

  healed(run) {
    // Run the callbacks that are due now, which tell nodes that their links have reopened.
    run.cluster.time.runFor(0);
    const living = survivors(run);
    for (const { index, machine } of living) {
      const { gossip, options } = machine.protocols;
      gossip.setOptions(options);
      broadcastAndRecord(run, index, MIN_VALUE_AFTER_FAULTS + index);
    }
    run.cluster.time.after(SECOND_BROADCAST_AFTER_MS, () => {
      for (const { index } of living) broadcastAndRecord(run, index, 2 * MIN_VALUE_AFTER_FAULTS + index);
    });
  },

  safety(run) {
    const sinceHealMs = run.cluster.time.now() - FAULT_PHASE_MS;
    const mustBeComplete = sinceHealMs >= TREES_COMPLETE_AFTER_MS && run.crashedForGood.size === 0;
    return [...gossipSafety(run), ...(mustBeComplete ? brokenTrees(run) : [])];
  },

  liveness(run) {
    const violations = componentsOf(survivorGraph(run)).flatMap((component): Violation[] => {
      const { antiEntropy } = run.cluster.members[component[0]!]!.protocols.options;
      const deliveredIds = new Set(component.flatMap((index) => deliveredIdsAt(run, index)));
      const required = antiEntropy ? deliveredIds : new Set([...deliveredIds].filter((id) => isAfterFaults(run, id)));
      return missingBroadcasts(run, component, required);
    });
    return violations.length > 0 ? violations : brokenTrees(run);
  },
};

function drawOptions(random: Random): GossipOptions {
  return { antiEntropy: random.next() < ANTI_ENTROPY_SHARE, causal: random.next() < CAUSAL_SHARE };
}

function deliveredIdsAt(run: GossipRun, index: number): string[] {
  return run.cluster.members[index]!.protocols.delivered.map(({ id }) => id);
}

function isAfterFaults({ history }: GossipRun, id: string): boolean {
  return history.some(({ action }) => action.id === id && action.value >= MIN_VALUE_AFTER_FAULTS);
}

/**
 * Since the faults, every survivor has broadcast something, so its tree must reach every node that it's connected to.
 * Runs with anti-entropy aren't checked: their nodes only send hints to one neighbour at a time, so a tree may stay
 * broken for longer.
 */
function brokenTrees(run: GossipRun): Violation[] {
  const { members } = run.cluster;
  return componentsOf(survivorGraph(run)).flatMap((component) => {
    if (members[component[0]!]!.protocols.options.antiEntropy) return [];
    const indexById = new Map(component.map((index) => [members[index]!.id, index]));
    return component.flatMap((root): Violation[] => {
      const treeNeighbours = (index: number) =>
        members[index]!.protocols.gossip.eagerPeers(members[root]!.id).flatMap((id) => indexById.get(id) ?? []);
      const reached = reachableFrom(root, treeNeighbours);
      const cutOff = component.filter((index) => !reached.has(index));
      if (cutOff.length === 0) return [];
      const text = `the tree of node ${root} does not lead to ${cutOff.join(', ')}`;
      return [{ rule: 'after the faults every tree is whole', text }];
    });
  });
}

/** One incarnation of a node, and what was delivered to it. */
export interface GossipNode {
  readonly gossip: Gossip;
  readonly options: GossipOptions;
  readonly delivered: Delivery[];
}

export interface BroadcastAction extends ClientAction {
  readonly id: string;
  /** By sender's incarnation: the highest sequence number that this node had delivered, this broadcast included. */
  readonly vectorClock: ReadonlyMap<string, number>;
}

export type GossipRun = ScenarioRun<GossipNode, BroadcastAction>;

export function addGossip(node: Node, options: GossipOptions): GossipNode {
  const protocol = node.add(gossip);
  const delivered: Delivery[] = [];
  protocol.onDeliver((delivery) => delivered.push(delivery));
  protocol.setOptions(options);
  return { gossip: protocol, options, delivered };
}

/** Broadcasts a value from a node, and records what the node had delivered before. */
export function broadcastAndRecord({ cluster, history }: GossipRun, index: number, value: number): string {
  const { id: process, protocols } = cluster.members[index]!;
  const vectorClock = new Map<string, number>();
  const addToClock = (id: string) => {
    const { source, sequence } = parseBroadcastId(id);
    vectorClock.set(source, Math.max(sequence, vectorClock.get(source) ?? 0));
  };
  for (const { id } of protocols.delivered) addToClock(id);
  const { id } = protocols.gossip.broadcast(value);
  addToClock(id);
  const now = cluster.time.now();
  const action: BroadcastAction = { kind: 'tell', value, target: process, id, vectorClock };
  const operation: Operation<BroadcastAction> = {
    process,
    action,
    outcome: 'ok',
    calledAt: now,
    returnedAt: now,
  };
  history.push(operation);
  return id;
}

/** Splits a broadcast's id into its source, which is one incarnation of its sender, and its sequence number. */
export function parseBroadcastId(id: string): { readonly source: string; readonly sequence: number } {
  const lastDot = id.lastIndexOf('.');
  return { source: id.slice(0, lastDot), sequence: Number(id.slice(lastDot + 1)) };
}

/** Must hold at any time: no incarnation delivers anything twice, and memory is bounded. */
export function gossipSafety({ cluster, history }: GossipRun): Violation[] {
  return cluster.members.flatMap(({ protocols }, index): Violation[] => {
    const { delivered, gossip } = protocols;
    const ids = new Set(delivered.map(({ id }) => id));
    if (ids.size < delivered.length)
      return [{ rule: 'nothing is delivered twice', text: `node ${index} delivered twice` }];
    // `kept` counts the broadcasts that are stored for anti-entropy, `held` those that wait for a cause, and `sources`
    // the senders' incarnations that the node tracks.
    const { kept, keptBytes, held, sources } = gossip.inspect();
    const withinLimits = [
      kept <= Math.min(MAX_KEPT_BROADCASTS, history.length),
      keptBytes <= MAX_KEPT_BYTES,
      held <= Math.min(MAX_HELD_BROADCASTS, history.length),
      sources <= MAX_SOURCES,
    ];
    if (withinLimits.every((holds) => holds)) return [];
    const text = `node ${index} keeps ${kept} (${keptBytes} bytes), holds ${held} of ${sources} incarnations`;
    return [{ rule: 'what a node remembers is bounded', text }];
  });
}

/** Finds the nodes of a connected component that haven't delivered all of the `required` broadcasts, given by id. */
export function missingBroadcasts(run: GossipRun, component: readonly number[], required: Iterable<string>) {
  return component.flatMap((index): Violation[] => {
    const { delivered } = run.cluster.members[index]!.protocols;
    const deliveredIds = new Set(delivered.map(({ id }) => id));
    const lacking = [...required].filter((id) => !deliveredIds.has(id));
    if (lacking.length === 0) return [];
    const text = `node ${index} was never told ${lacking.join(', ')}`;
    return [{ rule: 'after the faults every node has every broadcast', text }];
  });
}
