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
  const { elections, kv } = raftStore;
  const lock = node.add(lockProtocol(kv, elections));
  const fencing = node.add(selfFencing);
  const livingNodes = () => [kv.host.self, ...overlay.contacts().filter((id) => !elections.isDead(id))];
  // In a large class, the nodes with the lowest ids create Raft's first configuration. In a small one, any node may.
  elections.founders = () => (overlay.isPartial ? livingNodes().sort().slice(0, LARGE_CLASS_MEMBERS) : null);
  elections.slowdown = () => Math.ceil(slowdownOf(overlay.contacts().length + 1));
  overlay.raftMembers = () => (elections.configuration === null ? (elections.founders() ?? []) : elections.members);
  elections.maxMembers = () => (overlay.isPartial ? LARGE_CLASS_MEMBERS : MAX_MEMBERS);
  elections.isDead = (id) => membership.view(id)?.verdict === 'dead';
  elections.isAlive = (id) => membership.view(id)?.verdict === 'alive';
  membership.listenToClaims((from, claims) => fencing.receiveClaims(from, claims));
  kv.isDeclaredDead = () => fencing.isDeclaredDead;
  fencing.onChange((isDead) => {
    if (!isDead) return;
    lock.dropAllLocks();
    elections.stepDown();
  });
  return { ...raftStore, lock, fencing };
}
