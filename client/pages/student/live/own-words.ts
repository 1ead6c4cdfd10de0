import { counted } from '#src/lesson/lab-kit/wording.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { MissingReplica } from '../../../session/student/live/own-list.ts';
import type { OwnLiveView } from '../../../session/student/live/tab-live.ts';
import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';

/** What a phone says in the live class. It only uses what its node knows. */

export const MISSING_REPLICA_TEXTS: { readonly [Reason in MissingReplica]: string } = {
  loading: 'It’s being downloaded.',
  'not fetched': 'It hasn’t arrived, so it isn’t given your things for now.',
  'cannot run': 'This browser can’t run it, so it isn’t given your things.',
  'on the projector': 'The class is too large to download it. The projector replays it.',
};

export function ownSentence(
  { self, imposedFaults }: StudentSnapshot,
  { shares, latest, ownLoss, pending, problem }: OwnLiveView,
  nameOf: (id: NodeId) => string,
): string {
  if (problem !== null) return problem;
  if (pending.length > 0) return `${counted(pending.length, 'thing')} pending, until Yjs and Automerge are here.`;
  if (!self.plugged) {
    const puller = imposedFaults.unpluggedBy ?? (imposedFaults.unplugged ? 'Your teacher' : null);
    return `${puller ? `${puller} unplugged you` : 'You’re unplugged'}. You can still ${shares === 'list' ? 'add things to your replicas' : 'type into your replica'}.`;
  }
  if (shares === 'text') return 'You’re a node. Type, and gossip carries your edits to the others.';
  if (ownLoss) return `Last write wins lost your ${ownLoss.name} to a write with a later timestamp.`;
  if (latest === null) return 'You’re a node. Add a thing, and gossip carries it to the others.';
  if (latest.by === self.id) return `You added the ${latest.name}. Your node tells its neighbours.`;
  const thing = `${nameOf(latest.by)}’s ${latest.name}`;
  return latest.from === null || latest.from === latest.by
    ? `You got ${thing}.`
    : `${nameOf(latest.from)} passed on ${thing}.`;
}

export function leaderSentence(
  election: OwnLiveView['election'],
  self: NodeId,
  nameOf: (id: NodeId) => string,
): string {
  if (election === null) return 'Your node isn’t in the election.';
  const { role, term, leader, votedFor } = election;
  if (role === 'leader') return `You believe that you lead, in term ${term}.`;
  if (role === 'candidate') return `You ask for votes in term ${term}.`;
  if (leader !== null) return `Your leader is ${nameOf(leader)}, in term ${term}.`;
  return votedFor === null || votedFor === self
    ? 'You know of no leader.'
    : `You voted for ${nameOf(votedFor)} in term ${term}.`;
}
