import { membership, type Membership } from '#src/protocols/membership/membership.ts';
import type { MembershipMessage } from '#src/protocols/membership/messages.ts';
import type { Verdict } from '#src/protocols/membership/peer.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { annotationsOf, at, idOf, indexOf, type Pair, runningOf, tracedCluster } from './clusters.ts';
import { hostOf } from './hosts.ts';

export type MembershipCluster = Cluster<Membership>;

/** Nodes that run only the membership protocol. */
export function membershipCluster(nodes: number, links?: readonly Pair[]): MembershipCluster {
  return tracedCluster({ nodes, seed: 1, links, delay: () => 5, protocols: (node) => node.add(membership) });
}

/** The same, after it has run for a while. */
export function settledCluster(nodes: number, links?: readonly Pair[]): MembershipCluster {
  const cluster = membershipCluster(nodes, links);
  cluster.time.runFor(2_000);
  return cluster;
}

export const viewOf = (cluster: MembershipCluster, by: number, of: number) => at(cluster, by).view(idOf(cluster, of));
export const stateOf = (cluster: MembershipCluster, by: number, of: number) => viewOf(cluster, by, of)?.state;

/** What all other running nodes think of this one. */
export const statesOf = (cluster: MembershipCluster, of: number) =>
  runningOf(cluster).flatMap((by) => (by === of ? [] : [stateOf(cluster, by, of)]));

/** A node's verdict events, in order. */
export function verdictsOf(cluster: MembershipCluster, index: number) {
  return annotationsOf(cluster, 'verdict', index).map(({ detail }) => {
    const { peer, verdict, reason, by } = detail as { peer: NodeId; verdict: Verdict; reason: string; by: NodeId };
    return { peer: indexOf(cluster, peer), verdict, reason, by: indexOf(cluster, by) };
  });
}

/** A node's verdicts other than 'alive'. */
export const accusationsOf = (cluster: MembershipCluster, index: number) =>
  verdictsOf(cluster, index).filter(({ verdict }) => verdict !== 'alive');

/** The list that it returns gets every message that is sent from now on, with its true time. */
export function recordSends(cluster: MembershipCluster) {
  const sent: { at: Milliseconds; from: number; to: number; message: MembershipMessage }[] = [];
  for (const [from, { protocols }] of cluster.members.entries()) {
    const { send } = hostOf(protocols);
    hostOf(protocols).send = (to, message) => {
      sent.push({ at: cluster.time.now(), from, to: indexOf(cluster, to), message });
      send(to, message);
    };
  }
  return sent;
}
