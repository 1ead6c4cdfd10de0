import type { StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';

/** The sentence in which a student's node says who it believes leads. */
export function leaderSentence({
  election: raftState,
  self,
  peers,
}: Pick<StudentSnapshot, 'election' | 'peers'> & {
  readonly self: Pick<StudentSnapshot['self'], 'id'>;
}): string {
  if (raftState === null) return '';
  const { role, leader, term } = raftState;
  const inTerm = term === 0 ? '' : ` in term ${term}`;
  if (leader === self.id) return `I lead${inTerm}.`;
  if (role === 'candidate') return `I want to lead${inTerm}.`;
  if (leader === null) return 'I know of no leader.';
  const name = peers.find(({ id }) => id === leader)?.name ?? 'Somebody I don’t know';
  // A learner is a member of Raft's cluster without a vote.
  return role === 'learner' ? `${name} leads${inTerm}. I learn from it, and have no vote.` : `${name} leads${inTerm}.`;
}
