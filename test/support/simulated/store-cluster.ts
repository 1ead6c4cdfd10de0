import type { Node } from '#src/node/runtime/node.ts';
import type { Json, Milliseconds } from '#src/node/vocabulary.ts';
import { addRaftStore, type Kv } from '#src/protocols/store/client.ts';
import type { KvOutcome } from '#src/protocols/store/commands.ts';
import { lockProtocol } from '#src/protocols/store/lock.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import { at, orderedCluster, type OrderedOptions, runningOf, step } from './clusters.ts';

export function addStore(node: Node) {
  const store = addRaftStore(node);
  return { ...store, lock: node.add(lockProtocol(store.kv, store.elections)) };
}

export type Store = ReturnType<typeof addStore>;
export type StoreCluster = Cluster<Store>;

/** Nodes that share a store, with its locks. Unless `founded` is false, they already have a configuration. */
export function storeCluster({ founded = true, ...options }: OrderedOptions<Store> & { founded?: boolean } = {}) {
  const cluster = orderedCluster({ nodes: 5, protocols: addStore, ...options });
  if (founded) {
    step(cluster, 0, ({ elections }) => elections.foundConfiguration());
    cluster.time.runFor(2_000);
  }
  return cluster;
}

/** The first running node that takes itself for the leader. */
export const leaderOf = (cluster: StoreCluster) =>
  runningOf(cluster).find((index) => at(cluster, index).elections.state().role === 'leader') ?? null;

/** Tells every running node that the teacher has removed the crashed ones, as the server does. */
export function announceRemoval(cluster: StoreCluster): void {
  const running = cluster.members.filter(({ isRunning }) => isRunning);
  for (const { id, node, protocols } of running)
    node.step(() => protocols.elections.afterRemoval(running.flatMap((other) => (other.id === id ? [] : other.id))));
}

/** Starts a call, and returns all outcomes that are ever reported for it. There must be exactly one. */
export function ask(cluster: StoreCluster, index: number, act: (kv: Kv, onEnd: (end: KvOutcome) => void) => void) {
  const ends: KvOutcome[] = [];
  step(cluster, index, ({ elections, kv }) => elections.whenConfigured(() => act(kv, (end) => ends.push(end))));
  return ends;
}

/** Advances time until a call has ended. Undefined if it hasn't by then. */
export function outcomeOf(cluster: StoreCluster, ends: readonly KvOutcome[], withinMs: Milliseconds = 20_000) {
  for (let ms = 0; ms < withinMs && ends.length === 0; ms += 10) cluster.time.runFor(10);
  return ends[0];
}

export const startPut = (cluster: StoreCluster, index: number, key: string, value: Json) =>
  ask(cluster, index, (kv, onEnd) => kv.put(key, value, onEnd));

export const startGet = (cluster: StoreCluster, index: number, key: string) =>
  ask(cluster, index, (kv, onEnd) => kv.get(key, onEnd));

/** These three make a call, and wait for its outcome. */
export const call = (...args: Parameters<typeof ask>) => outcomeOf(args[0], ask(...args));
export const put = (...args: Parameters<typeof startPut>) => outcomeOf(args[0], startPut(...args));
export const get = (...args: Parameters<typeof startGet>) => outcomeOf(args[0], startGet(...args));
