import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
import { leaderSentence } from '../node/about-me.ts';

interface OwnElection {
  readonly belief: string;
  readonly vote: string;
}

export function ownElection(snapshot: Pick<StudentSnapshot, 'election' | 'self' | 'peers'>): OwnElection {
  const { election, self, peers } = snapshot;
  if (election === null || self.state === 'crashed')
    return { belief: self.state === 'crashed' ? 'I have crashed.' : 'I haven’t heard of an election yet.', vote: '' };
  const { role, term, votedFor } = election;
  const name =
    votedFor === self.id ? 'myself' : (peers.find(({ id }) => id === votedFor)?.name ?? 'a node that has left');
  const voted = votedFor === null ? `I haven’t voted in term ${term}.` : `I voted for ${name} in term ${term}.`;
  return {
    belief: leaderSentence(snapshot),
    // A learner's belief already says that it has no vote, if it knows a leader.
    vote: role !== 'learner' ? voted : election.leader === null ? 'I have no vote.' : '',
  };
}

type Plugs = Pick<StudentSnapshot, 'election' | 'self' | 'imposedFaults' | 'mayUnplug'>;

/** The one thing to do with this node's own plug. Null if it's better to pull the leader's. */
export function ownPlugTask({ election, self, imposedFaults, mayUnplug }: Plugs): string | null {
  if (imposedFaults.unplugged) return 'Wait for your plug. What will your node have missed?';
  if (!self.plugged) return 'Plug yourself in again. What has your node missed?';
  if (election?.role === 'leader') return 'You lead. How long will the class be without a leader?';
  return mayUnplug ? null : 'See what your node does when it no longer hears a leader.';
}
