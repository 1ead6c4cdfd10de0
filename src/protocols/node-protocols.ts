import { membership, type Membership } from './membership/membership.ts';
import { overlayProtocol, type LinkControl, type Overlay } from './membership/overlay.ts';
import type { NodeOptions } from '../room/protocol-options.ts';
import type { Node } from '../node/runtime/node.ts';
import { timeSync, type TimeSync } from './timesync/time-sync.ts';

/** The protocols that every node runs, whatever the class is doing. */
export interface NodeProtocols {
  /** The failure detector. */
  readonly membership: Membership;
  /** Chooses the node's links in a class that is too large for a full mesh. */
  readonly overlay: Overlay;
  readonly timeSync: TimeSync;
}

/** Adds these protocols to a node that hasn't started, and connects them. Tabs and the simulator both use it. */
export function addNodeProtocols(node: Node, links: LinkControl): NodeProtocols {
  const failureDetector = node.add(membership);
  const protocols = {
    membership: failureDetector,
    overlay: node.add(overlayProtocol(links, (id) => failureDetector.view(id)?.verdict === 'dead')),
    timeSync: node.add(timeSync),
  };
  // In a large class, clocks are measured less often, by the factor that stretches the failure detector's timeouts.
  protocols.timeSync.slowdown = () => failureDetector.slowdown;
  return protocols;
}

/** Passes the options that the teacher has set for the room to each protocol that has any. */
export function applyOptions(protocols: NodeProtocols, options: NodeOptions): void {
  protocols.overlay.setOptions(options);
}
