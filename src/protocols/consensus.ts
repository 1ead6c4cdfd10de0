import { slowdownOf } from '../room/protocol-options.ts';
import type { Node } from '../node/runtime/node.ts';
import type { Membership } from './membership/membership.ts';
import type { Overlay } from './membership/overlay.ts';
import { selfFencing, type SelfFencing } from './membership/self-fencing.ts';
import { lockProtocol, type Lock } from './store/lock.ts';
import { MAX_MEMBERS } from './raft/messages.ts';
import { addRaftStore, type RaftStore } from './store/client.ts';

/**
 * Connects Raft, the store, the lock and self-fencing with a node's failure detector (`membership`) and with the
 * overlay, which chooses its links. A class is large if it has too many nodes for a full mesh: `overlay.isPartial`.
 */

/**
 * Only this many nodes of a large class are Raft members, because members need links to each other. A majority remains
 * if six of them leave at once.
 */
const LARGE_CLASS_MEMBERS = 13;

export interface ConsensusProtocols extends RaftStore {
  readonly lock: Lock;
  /** Notices when most other nodes have declared this one dead. */
  readonly fencing: SelfFencing;
}

interface BaseProtocols {
  readonly membership: Membership;
  readonly overlay: Pick<Overlay, 'raftMembers' | 'isPartial' | 'contacts'>;
}

/** Adds these protocols to a node, which may already be running. */
export const addConsensus = (node: Node, base: BaseProtocols): ConsensusProtocols =>
  node.extend(() => connectConsensus(node, base));

function connectConsensus(node: Node, { membership, overlay }: BaseProtocols): ConsensusProtocols {
  const raftStore = addRaftStore(node);
  const { elections: raft, kv } = raftStore;
  const lock = node.add(lockProtocol(kv, raft));
  const fencing = node.add(selfFencing);
  // The overlay's contacts are all nodes that this one could be linked to now.
  const livingNodes = () => [kv.host.self, ...overlay.contacts().filter((id) => !raft.isDead(id))];
  // In a large class, only the lowest ids may create Raft's first set of members. In a small one (null), any node may.
  raft.founders = () => (overlay.isPartial ? livingNodes().sort().slice(0, LARGE_CLASS_MEMBERS) : null);
  raft.slowdownForClassSize = () => Math.ceil(slowdownOf(overlay.contacts().length + 1));
  overlay.raftMembers = () => (raft.configuration === null ? (raft.founders() ?? []) : raft.members);
  raft.maxMembers = () => (overlay.isPartial ? LARGE_CLASS_MEMBERS : MAX_MEMBERS);
  raft.isDead = (id) => membership.view(id)?.verdict === 'dead';
  raft.isAlive = (id) => membership.view(id)?.verdict === 'alive';
  // Claims are what a neighbour's failure detector says about other nodes, this one included.
  membership.listenToClaims((from, claims) => fencing.receiveClaims(from, claims));
  kv.isDeclaredDead = () => fencing.isDeclaredDead;
  fencing.onChange((isDead) => {
    if (!isDead) return;
    lock.dropAllLocks();
    raft.stepDown();
  });
  return { ...raftStore, lock, fencing };
}
