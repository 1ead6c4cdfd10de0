import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
import { leaderSentence } from '../node/about-me.ts';

interface OwnElection {
  readonly belief: string;
  readonly vote: string;
  /** The one thing to do now. */
  readonly task: string;
  /** This node leads, and its student can end that. */
  readonly canUnplugLeader: boolean;
}

export function ownElection(
  snapshot: Pick<StudentSnapshot, 'election' | 'self' | 'peers' | 'imposedFaults'>,
): OwnElection {
  const { election, self, peers, imposedFaults } = snapshot;
  if (election === null || self.state === 'crashed') {
    const belief = self.state === 'crashed' ? 'I have crashed.' : 'I haven’t heard of an election yet.';
    return { belief, vote: '', task: '', canUnplugLeader: false };
  }
  const { role, term, votedFor } = election;
  const name =
    votedFor === self.id ? 'myself' : (peers.find(({ id }) => id === votedFor)?.name ?? 'a node that has left');
  const voted = votedFor === null ? `I haven’t voted in term ${term}.` : `I voted for ${name} in term ${term}.`;
  const canUnplugLeader = role === 'leader' && self.plugged;
  return {
    belief: leaderSentence(snapshot),
    // A learner's belief already says that it has no vote, if it knows a leader.
    vote: role !== 'learner' ? voted : election.leader === null ? 'I have no vote.' : '',
    task: taskOf(canUnplugLeader, self.plugged, imposedFaults.unplugged),
    canUnplugLeader,
  };
}

function taskOf(leads: boolean, isPlugged: boolean, isHeld: boolean): string {
  if (leads) return 'How long will the class be without a leader?';
  if (isPlugged) return 'Unplug yourself, and see what your node does when it no longer hears a leader.';
  return isHeld
    ? 'Wait for your plug. What will your node have missed?'
    : 'Plug yourself in again. What has your node missed?';
}
