import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
import { leaderSentence } from '../node/leader-sentence.ts';

/** The sentences in a student's view of Raft's leader election. */

interface ElectionSentences {
  /** Which node this one believes to be the leader. */
  readonly belief: string;
  readonly vote: string;
}

export function electionSentences(snapshot: Pick<StudentSnapshot, 'election' | 'self' | 'peers'>): ElectionSentences {
  const { election: raftState, self, peers } = snapshot;
  if (raftState === null || self.state === 'crashed')
    return { belief: self.state === 'crashed' ? 'I have crashed.' : 'I haven’t heard of an election yet.', vote: '' };
  const { role, term, votedFor } = raftState;
  const candidateName =
    votedFor === self.id ? 'myself' : (peers.find(({ id }) => id === votedFor)?.name ?? 'a node that has left');
  const voteSentence =
    votedFor === null ? `I haven’t voted in term ${term}.` : `I voted for ${candidateName} in term ${term}.`;
  return {
    belief: leaderSentence(snapshot),
    // A learner is a node without a vote. If it knows a leader, `belief` already says that it has no vote.
    vote: role !== 'learner' ? voteSentence : raftState.leader === null ? 'I have no vote.' : '',
  };
}

type PlugFacts = Pick<StudentSnapshot, 'election' | 'self' | 'imposedFaults' | 'mayUnplug'>;

/**
 * Suggests an experiment with this node's plug, which takes it off the network. Null if the student should unplug the
 * leader instead. `imposedFaults.unplugged` means that somebody else has pulled this node's plug, and `mayUnplug` that
 * this student may pull a classmate's.
 */
export function ownPlugSuggestion({ election, self, imposedFaults, mayUnplug }: PlugFacts): string | null {
  if (imposedFaults.unplugged) return 'Wait for your plug. What will your node have missed?';
  if (!self.plugged) return 'Plug yourself in again. What has your node missed?';
  if (election?.role === 'leader') return 'You lead. How long will the class be without a leader?';
  return mayUnplug ? null : 'See what your node does when it no longer hears a leader.';
}
