import { slowdownOf } from '../room/choices.ts';
import type { Node } from '../node/runtime/node.ts';
import type { Membership } from './membership/membership.ts';
import type { Overlay } from './membership/overlay.ts';
import { selfFencing, type SelfFencing } from './membership/self-fencing.ts';
import { lockOver, type Lock } from './store/lock.ts';
import { MAX_MEMBERS } from './raft/messages.ts';
import { addRaftStore, type RaftStore } from './store/client.ts';

/** Connects Raft, the store, the lock and self-fencing with a node's failure detector and overlay. */

/** A large class has this many Raft members, since they need links to each other. Six of them may leave at once. */
const LARGE_CLASS_MEMBERS = 13;

export interface ConsensusProtocols extends RaftStore {
  readonly lock: Lock;
  readonly fencing: SelfFencing;
}

interface BaseProtocols {
  readonly membership: Membership;
  readonly overlay: Pick<Overlay, 'voters' | 'isPartial' | 'contacts'>;
}

/** Adds these protocols to a node, which may already be running. */
export const addConsensus = (node: Node, base: BaseProtocols): ConsensusProtocols =>
  node.extend(() => consensusOf(node, base));

function consensusOf(node: Node, { membership, overlay }: BaseProtocols): ConsensusProtocols {
  const raftStore = addRaftStore(node);
  const { elections, kv } = raftStore;
  const lock = node.add(lockOver(kv, elections));
  const fencing = node.add(selfFencing);
  const living = () => [kv.host.self, ...overlay.contacts().filter((id) => !elections.isDead(id))];
  elections.founders = () => (overlay.isPartial ? living().sort().slice(0, LARGE_CLASS_MEMBERS) : null);
  elections.slowdown = () => Math.ceil(slowdownOf(overlay.contacts().length + 1));
  overlay.voters = () => (elections.configuration === null ? (elections.founders() ?? []) : elections.members);
  elections.maxMembers = () => (overlay.isPartial ? LARGE_CLASS_MEMBERS : MAX_MEMBERS);
  elections.isDead = (id) => membership.view(id)?.verdict === 'dead';
  elections.isAlive = (id) => membership.view(id)?.verdict === 'alive';
  membership.listen((from, claims) => fencing.receiveClaims(from, claims));
  kv.isDeclaredDead = () => fencing.declaredDead;
  fencing.onChange((isDead) => {
    if (!isDead) return;
    lock.declaredDead();
    elections.stepDown();
  });
  return { ...raftStore, lock, fencing };
}
