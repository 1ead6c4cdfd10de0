import { gossip, type Gossip } from './gossip/gossip.ts';
import { membership, type Membership } from './membership/membership.ts';
import { overlayOver, type Links, type Overlay } from './membership/overlay.ts';
import type { RoomChoices } from '../room/choices.ts';
import type { Node } from '../node/runtime/node.ts';
import { timeSync, type TimeSync } from './timesync/time-sync.ts';
import type { ConsensusProtocols } from './consensus.ts';

export interface NodeProtocols {
  readonly membership: Membership;
  readonly gossip: Gossip;
  readonly overlay: Overlay;
  /** Null until the tab has loaded the code of Raft and the store. */
  consensus: ConsensusProtocols | null;
  readonly timeSync: TimeSync;
}

/** Connects the protocols of a node that hasn't started, for tabs and for the simulator. */
export function addNodeProtocols(node: Node, links: Links): NodeProtocols {
  const members = node.add(membership);
  const protocols = {
    membership: members,
    gossip: node.add(gossip),
    overlay: node.add(overlayOver(links, (id) => members.view(id)?.verdict === 'dead')),
    consensus: null,
    timeSync: node.add(timeSync),
  };
  protocols.timeSync.slowdown = () => members.slowdown;
  return protocols;
}

export function applyChoices(protocols: NodeProtocols, choices: RoomChoices): void {
  protocols.overlay.use(choices);
  protocols.gossip.use(choices);
  protocols.consensus?.elections.use(choices);
}
