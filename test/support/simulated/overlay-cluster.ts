import { componentsOf } from '#src/node/network/connected-components.ts';
import { membership } from '#src/protocols/membership/membership.ts';
import { type Overlay, type OverlayOptions, overlayProtocol } from '#src/protocols/membership/overlay.ts';
import { Cluster, type ClusterOptions } from '#src/simulator/cluster.ts';
import { survivorGraph } from '#src/simulator/scenarios/scenario.ts';
import { indexesOf } from './clusters.ts';

export interface OverlayClusterOptions extends OverlayOptions, Pick<ClusterOptions<Overlay>, 'nodes' | 'connectingMs'> {
  readonly seed?: number;
  /** Whether `self` knows of `other` yet. By default, all nodes know each other from the start. */
  readonly knows?: (self: number, other: number) => boolean;
  /** Whether a node is still in the room, but nobody can link to it. */
  readonly isUnplugged?: (index: number) => boolean;
}

/** Nodes that choose their links, and notice who has died. */
export function overlayCluster(options: OverlayClusterOptions): Cluster<Overlay> {
  const { fullMeshUpTo, activeView, knows = () => true, isUnplugged = () => false } = options;
  return new Cluster({
    seed: 1,
    ...options,
    delay: () => 5,
    protocols: (node, _incarnation, self, links) => {
      // The contacts are in the order of the nodes, without this one.
      const contactsThat = (holds: (other: number) => boolean) =>
        links.contacts().filter((_, nth) => holds(nth < self ? nth : nth + 1));
      const contacts = () => contactsThat((other) => knows(self, other) && !isUnplugged(other));
      const classSize = () => contactsThat((other) => knows(self, other)).length + 1;
      const members = node.add(membership);
      const overlay = node.add(
        overlayProtocol({ ...links, classSize, contacts }, (id) => members.view(id)?.verdict === 'dead'),
      );
      overlay.setOptions({ fullMeshUpTo, activeView });
      return overlay;
    },
  });
}

/** The links between the nodes that haven't crashed. */
export function graphOf(cluster: Cluster<Overlay>): ReadonlyMap<number, readonly number[]> {
  const crashed = indexesOf(cluster).filter((index) => !cluster.members[index]!.isRunningOrPaused);
  return survivorGraph({ cluster, crashedForGood: new Set(crashed) });
}

/** Into how many parts those nodes are split. */
export const partCountOf = (cluster: Cluster<Overlay>) => componentsOf(graphOf(cluster)).length;
