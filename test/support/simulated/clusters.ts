import { partition } from '#src/node/network/link-rule.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Annotation } from '#src/node/trace/trace-index.ts';
import { makeNodeId, type Milliseconds, type NodeId } from '#src/node/vocabulary.ts';
import { Cluster, type ClusterOptions } from '#src/simulator/cluster.ts';

/** What the tests of all protocols do with a `Cluster`. As in its methods, a node is named by its index. */

type AnyCluster = Pick<Cluster<unknown>, keyof Cluster<unknown>>;
export type Pair = readonly [number, number];

/** How long a message takes in an `orderedCluster`. */
export const DELAY_MS: Milliseconds = 10;

const eventsByCluster = new WeakMap<AnyCluster, TraceEvent[]>();

/** `links` are open from the start. By default, every two nodes have one. */
type Options<Protocols> = ClusterOptions<Protocols> & { readonly links?: readonly Pair[] | undefined };
export type OrderedOptions<Protocols> = Partial<Options<Protocols>>;

/** A cluster that keeps its trace for `eventsOf`. */
export function tracedCluster<Protocols>({ links, ...options }: Options<Protocols>): Cluster<Protocols> {
  const events: TraceEvent[] = [];
  const trace = (event: TraceEvent) => {
    events.push(event);
    options.trace?.(event);
  };
  const cluster = new Cluster({ ...options, trace });
  eventsByCluster.set(cluster, events);
  if (links === undefined) cluster.linkAll();
  else link(cluster, ...links);
  return cluster;
}

/** A traced cluster with disks, whose ids rise with the indexes. So a test knows which node wins a tie. */
export function orderedCluster<Protocols>(options: Omit<Options<Protocols>, 'seed'> & OrderedOptions<Protocols>) {
  const { nodes, seed = 1 } = options;
  const random = new Random(`ids ${seed}`);
  const drawId = () => makeNodeId(Uint8Array.from({ length: 10 }, () => random.below(256)));
  const ids = Array.from({ length: nodes }, drawId).sort();
  return tracedCluster({ seed, ids, maxWriteMs: 1, delay: () => DELAY_MS, ...options });
}

export const indexesOf = ({ members }: AnyCluster) => [...members.keys()];
export const runningOf = (cluster: AnyCluster) => indexesOf(cluster).filter((i) => cluster.members[i]!.isRunning);
export const idsOf = ({ members }: AnyCluster) => members.map(({ id }) => id);
export const idOf = ({ members }: AnyCluster, index: number) => members[index]!.id;
export const indexOf = ({ members }: AnyCluster, id: NodeId) => members.findIndex((member) => member.id === id);

/** The protocols that run at this node. */
export const at = <Protocols>({ members }: Cluster<Protocols>, index: number) => members[index]!.protocols;

/** Runs a call from outside as one step of that node. */
export function step<Protocols>(cluster: Cluster<Protocols>, index: number, act: (protocols: Protocols) => void): void {
  cluster.members[index]!.node.step(() => act(at(cluster, index)));
}

export function stepAll<Protocols>(cluster: Cluster<Protocols>, act: (protocols: Protocols) => void): void {
  for (const index of indexesOf(cluster)) step(cluster, index, act);
}

/** Advances time until the condition holds, and returns how long that took. Throws after `withinMs`. */
export function runUntil({ time }: AnyCluster, holds: () => boolean, withinMs: Milliseconds = 60_000): Milliseconds {
  const began = time.now();
  while (!holds()) {
    if (time.now() - began >= withinMs) throw new Error(`not within ${withinMs} ms`);
    time.runFor(10);
  }
  return time.now() - began;
}

/** The links of nodes that stand in a line. */
export const line = (nodes: number) => Array.from({ length: nodes - 1 }, (_, i): Pair => [i, i + 1]);

/** Opens these links, and notifies their nodes at once. */
export function link(cluster: AnyCluster, ...links: readonly Pair[]): void {
  for (const [a, b] of links) cluster.link(a, b);
  cluster.time.runFor(0);
}

/** Crashes a node unless it's down already, restarts it, and notifies it of its links at once. */
export function reload(cluster: AnyCluster, index: number, keepDisk = true): void {
  cluster.members[index]!.crash();
  cluster.restart(index, keepDisk);
  cluster.time.runFor(0);
}

/** Replaces the rules with a partition between `side` and all others. `cluster.setRules([])` heals it. */
export function split(cluster: AnyCluster, side: readonly number[], style: 'cut' | 'blackhole' = 'blackhole'): void {
  const groups = [true, false].map((isIn) => idsOf(cluster).filter((_, index) => side.includes(index) === isIn));
  cluster.setRules(partition(groups, style));
}

/** Replaces the rules with ones that lose everything in these directions. */
export function blackhole(cluster: AnyCluster, ...directions: readonly Pair[]): void {
  cluster.setRules(directions.map(([a, b]) => ({ from: idOf(cluster, a), to: idOf(cluster, b), blackhole: true })));
}

/** The events so far of one node of a `tracedCluster`, or of all. */
export function eventsOf(cluster: AnyCluster, index?: number): readonly TraceEvent[] {
  const events = eventsByCluster.get(cluster)!;
  return index === undefined ? events : events.filter(({ node }) => node === idOf(cluster, index));
}

export const annotationsOf = (cluster: AnyCluster, kind: string, index?: number) =>
  eventsOf(cluster, index).filter((event): event is Annotation => event.type === 'annotation' && event.kind === kind);

export const sendsOf = (cluster: AnyCluster, index?: number) =>
  eventsOf(cluster, index).filter((event) => event.type === 'send');
