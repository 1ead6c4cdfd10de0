import type { Operation } from '../checkers/history.ts';
import { componentsOf } from '../../node/network/connected-components.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { type Broadcasts, broadcasts, type Delivery } from '../../protocols/gossip/broadcasts.ts';
import type { WireMessage } from '../../protocols/gossip/messages.ts';
import { ALL_FAULTS } from '../fault.ts';
import {
  type ClientAction,
  survivorGraph,
  type ScenarioRun,
  type Scenario,
  survivors,
  type Violation,
} from './scenario.ts';

/**
 * A simulation test of gossip, with broadcasts as its edits, and helpers that other tests share. Faults and broadcasts
 * last `safetyMs`. Then the faults heal, and the nodes have `livenessMs` to catch up.
 */

/** Each broadcast carries a unique number, its value. Those made after the faults have this value or a higher one. */
export const FIRST_HEALED_VALUE = 1_000_000;

/** The time to catch up after the faults: a few syncs along a chain of nodes. */
export const CATCHING_UP_MS: Milliseconds = 15_000;

/** The first of these broadcasts builds a tree, the second has it pruned, and the others depend on what is left. */
const TYPING = { count: 4, everyMs: 1_000 };

/**
 * Every survivor ends up with all broadcasts that any of them has, exactly once. Anti-entropy would hide it if pushes
 * went nowhere, so in the end all repairs are lost, and one node's broadcasts must still reach everybody.
 */
export const gossipScenario: Scenario<GossipNode, BroadcastAction> = {
  name: 'gossip',
  faults: ALL_FAULTS,
  safetyMs: 30_000,
  livenessMs: CATCHING_UP_MS + (TYPING.count + 2) * TYPING.everyMs,

  protocols: (node) => addGossip(node),

  operate: broadcastAndRecord,

  healed(run) {
    const { time } = run.cluster;
    const living = survivors(run);
    const typist = living[run.random.below(living.length)];
    if (typist === undefined) return;
    time.after(CATCHING_UP_MS, () => {
      for (const { machine } of living) machine.protocols.losesRepairs = true;
    });
    for (let nth = 0; nth < TYPING.count; nth++)
      time.after(CATCHING_UP_MS + nth * TYPING.everyMs, () =>
        broadcastAndRecord(run, typist.index, FIRST_HEALED_VALUE + nth),
      );
  },

  safety: gossipSafety,

  liveness(run) {
    const typedCount = run.history.filter(({ action }) => action.value >= FIRST_HEALED_VALUE).length;
    if (typedCount === TYPING.count || survivors(run).length === 0) return missingBroadcasts(run);
    return [{ rule: 'after the faults pushes reach every node', text: `only ${typedCount} were made` }];
  },
};

/** One incarnation of a node, and what was delivered to it. */
export interface GossipNode {
  readonly broadcasts: Broadcasts;
  readonly delivered: Delivery[];
  /** Once set, no repair leaves this node. */
  losesRepairs: boolean;
}

export interface BroadcastAction extends ClientAction {
  readonly id: string;
  /** By sender's incarnation: the highest sequence number that this node had delivered, this broadcast included. */
  readonly vectorClock: ReadonlyMap<string, number>;
}

export type GossipRun = ScenarioRun<GossipNode, BroadcastAction>;

export function addGossip(node: Node): GossipNode {
  const protocol = node.add<WireMessage, Broadcasts>({
    ...broadcasts,
    create: (host) =>
      broadcasts.create({
        ...host,
        send: (to, message) =>
          message.type === 'repair' && gossipNode.losesRepairs ? undefined : host.send(to, message),
      }),
  });
  const gossipNode: GossipNode = { broadcasts: protocol, delivered: [], losesRepairs: false };
  protocol.onDeliver = (delivery) => gossipNode.delivered.push(delivery);
  return gossipNode;
}

/** Broadcasts a value from a node, and records what the node had delivered before. */
export function broadcastAndRecord({ cluster, history }: GossipRun, index: number, value: number): void {
  const { id: process, node, protocols } = cluster.members[index]!;
  const vectorClock = new Map<string, number>();
  const addToClock = (id: string) => {
    const { source, sequence } = parseBroadcastId(id);
    vectorClock.set(source, Math.max(sequence, vectorClock.get(source) ?? 0));
  };
  for (const { id } of protocols.delivered) addToClock(id);
  const id = node.step(() => protocols.broadcasts.broadcast(value));
  addToClock(id);
  const now = cluster.time.now();
  const action: BroadcastAction = { kind: 'broadcast', value, target: process, id, vectorClock };
  const operation: Operation<BroadcastAction> = {
    process,
    action,
    outcome: 'ok',
    calledAt: now,
    returnedAt: now,
  };
  history.push(operation);
}

/** Splits a broadcast's id into its source, which is one incarnation of its sender, and its sequence number. */
export function parseBroadcastId(id: string): { readonly source: string; readonly sequence: number } {
  const lastDot = id.lastIndexOf('.');
  return { source: id.slice(0, lastDot), sequence: Number(id.slice(lastDot + 1)) };
}

/** Must hold at any time: no incarnation delivers anything twice. */
export function gossipSafety({ cluster }: GossipRun): Violation[] {
  return cluster.members.flatMap(({ protocols: { delivered } }, index): Violation[] => {
    const isOnce = new Set(delivered.map(({ id }) => id)).size === delivered.length;
    return isOnce ? [] : [{ rule: 'nothing is delivered twice', text: `node ${index} delivered twice` }];
  });
}

/** All nodes that are connected must have every broadcast that any of them has. */
export function missingBroadcasts(run: GossipRun): Violation[] {
  const idsAt = (index: number) => run.cluster.members[index]!.protocols.delivered.map(({ id }) => id);
  return componentsOf(survivorGraph(run)).flatMap((component) => {
    const required = [...new Set(component.flatMap(idsAt))];
    return component.flatMap((index): Violation[] => {
      const deliveredIds = new Set(idsAt(index));
      const lacking = required.filter((id) => !deliveredIds.has(id));
      if (lacking.length === 0) return [];
      const text = `node ${index} never got ${lacking.join(', ')}`;
      return [{ rule: 'after the faults every node has every broadcast', text }];
    });
  });
}
