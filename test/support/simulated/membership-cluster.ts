import { membership, type Membership } from '#src/protocols/membership/membership.ts';
import type { MembershipMessage, MemberState } from '#src/protocols/membership/messages.ts';
import type { MemberView, Verdict } from '#src/protocols/membership/peer.ts';
import type { Detail, Host } from '#src/node/runtime/host.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

export interface MembershipClusterOptions {
  readonly seed?: string | number;
  /** Pairs of node indexes; by default every two nodes are linked. */
  readonly links?: readonly (readonly [number, number])[];
  readonly minDelayMs?: Milliseconds;
  readonly maxDelayMs?: Milliseconds;
  readonly loss?: number;
  /** Timers fire up to this much too late. */
  readonly lateMs?: Milliseconds;
}

/** A message that a node sent, with its true time. */
export interface Said {
  readonly at: Milliseconds;
  readonly from: number;
  readonly to: number;
  readonly message: MembershipMessage;
}

/** Nodes that run only the membership protocol, over a network in which a test can lose messages. */
export function membershipCluster(nodes: number, options: MembershipClusterOptions = {}) {
  const { seed = 1, links, minDelayMs = 5, maxDelayMs = 5, loss = 0, lateMs = 0 } = options;
  const chance = new Random(`weather ${seed}`);
  const late = new Random(`late ${seed}`);
  const recorded: { readonly by: number; readonly detail: Detail }[] = [];
  const said: Said[] = [];
  /** Which directions lose everything. A test may change it at any time. */
  const network = { swallows: (_from: number, _to: number): boolean => false };
  const indexOf = (id: NodeId) => cluster.members.findIndex((member) => member.id === id);

  const cluster: Cluster<Membership> = new Cluster<Membership>({
    nodes,
    seed,
    delay: (from, to) => {
      const [lost, delay] = [chance.next() < loss, chance.next()];
      if (lost || network.swallows(indexOf(from), indexOf(to))) return Infinity;
      return minDelayMs + delay * (maxDelayMs - minDelayMs);
    },
    protocols: (node, _incarnation, index) => {
      const watched = (host: Host<MembershipMessage>): Host<MembershipMessage> => ({
        ...host,
        send: (to, message) => {
          said.push({ at: cluster.time.now(), from: index, to: indexOf(to), message });
          host.send(to, message);
        },
        record: (kind, detail) => {
          recorded.push({ by: index, detail });
          host.record(kind, detail);
        },
        after: (delay, callback) => host.after(delay + late.next() * lateMs, callback),
      });
      return node.add({ ...membership, create: (host) => membership.create(watched(host)) });
    },
  });
  if (links === undefined) cluster.linkAll();
  for (const [a, b] of links ?? []) cluster.link(a, b);
  cluster.time.runFor(0);

  const view = (by: number, of: number): MemberView | undefined =>
    cluster.members[by]!.protocols.view(cluster.members[of]!.id);
  const state = (by: number, of: number): MemberState | undefined => view(by, of)?.state;
  /** What all other running nodes think of this one. */
  const states = (of: number): (MemberState | undefined)[] =>
    cluster.members.flatMap((member, by) => (by === of || !member.isRunning ? [] : [state(by, of)]));
  /** A node's verdict events, in order. */
  const annotations = (by: number): { peer: number; verdict: Verdict; reason: string; by: number }[] =>
    recorded.flatMap(({ by: index, detail }) => {
      if (index !== by) return [];
      const { peer, verdict, reason, by: says } = detail as { [key: string]: string };
      return [
        {
          peer: indexOf(peer as NodeId),
          verdict: verdict as Verdict,
          reason: reason!,
          by: indexOf(says as NodeId),
        },
      ];
    });
  /** Runs until the condition holds, and returns how long that took. Throws after `limitMs`. */
  const until = (condition: () => boolean, limitMs: Milliseconds = 60_000): Milliseconds => {
    const start = cluster.time.now();
    while (!condition()) {
      if (cluster.time.now() - start >= limitMs) throw new Error(`not within ${limitMs} ms`);
      cluster.time.runFor(10);
    }
    return cluster.time.now() - start;
  };
  const run = (ms: Milliseconds) => cluster.time.runFor(ms);
  const members = cluster.members;
  return { cluster, members, said, network, view, state, states, annotations, until, run };
}
