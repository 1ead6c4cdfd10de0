import type { Node } from '#src/node/runtime/node.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { entryIn, type OnEnd, type StoreClient } from '#src/protocols/store/client.ts';
import { isOk, type Outcome } from '#src/protocols/store/commands.ts';
import { lockProtocol } from '#src/protocols/store/lock.ts';
import { addStore } from '#src/protocols/store/store.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import { at, orderedCluster, type OrderedOptions, runningOf, runUntil, step } from './clusters.ts';

function addStoreAndLock(node: Node, ids: readonly NodeId[]) {
  const store = addStore(node, ids);
  return { store, lock: node.add(lockProtocol(store)) };
}

type StoreNode = ReturnType<typeof addStoreAndLock>;
export type StoreCluster = Cluster<StoreNode>;

/** Nodes that share a store, with its locks. They have elected a leader. */
export function storeCluster(options: OrderedOptions<StoreNode> = {}): StoreCluster {
  const cluster = orderedCluster<StoreNode>({
    nodes: 5,
    protocols: (node, _incarnation, _index, _links, ids) => addStoreAndLock(node, ids),
    ...options,
  });
  runUntil(cluster, () => runningOf(cluster).some((index) => at(cluster, index).store.raft.isServing));
  return cluster;
}

/** The first running node that takes itself for the leader. */
export const leaderOf = (cluster: StoreCluster) =>
  runningOf(cluster).find((index) => at(cluster, index).store.raft.status.role === 'leader') ?? null;

/** Starts a call, and returns all outcomes that are ever reported for it. There must be exactly one. */
export function ask(cluster: StoreCluster, index: number, act: (client: StoreClient, onEnd: OnEnd) => void) {
  const ends: Outcome[] = [];
  step(cluster, index, ({ store }) => act(store.client, (end) => ends.push(end)));
  return ends;
}

/** Advances time until a call has ended. Undefined if it hasn't by then. */
export function outcomeOf(cluster: StoreCluster, ends: readonly Outcome[], withinMs: Milliseconds = 20_000) {
  for (let ms = 0; ms < withinMs && ends.length === 0; ms += 10) cluster.time.runFor(10);
  return ends[0];
}

export const startPut = (cluster: StoreCluster, index: number, key: string, value: Json) =>
  ask(cluster, index, (client, onEnd) => client.execute({ kind: 'put', path: `/${key}`, value }, onEnd));

export const startGet = (cluster: StoreCluster, index: number, key: string) =>
  ask(cluster, index, (client, onEnd) =>
    client.execute({ kind: 'read', path: `/${key}` }, (outcome) =>
      onEnd(isOk(outcome) ? { ok: true, value: entryIn(outcome)?.value ?? null } : outcome),
    ),
  );

/** These three make a call, and wait for its outcome. */
export const call = (...args: Parameters<typeof ask>) => outcomeOf(args[0], ask(...args));
export const put = (...args: Parameters<typeof startPut>) => outcomeOf(args[0], startPut(...args));
export const get = (...args: Parameters<typeof startGet>) => outcomeOf(args[0], startGet(...args));
