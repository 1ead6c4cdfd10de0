import type { Facts, Message, PlayerGroup, Seen } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './saga.ts';

export const ANSWERS = {
  rolledBack: 'They vanish without a trace',
  kept: 'Nothing more happens to them',
  compensated: 'New steps make up for them',
  atOnce: 'At once',
};

export const countInState = (team: PlayerGroup<LabTypes>, state: string) =>
  team.filter(({ reported }) => reported.state === state).length;

/** Whether some steps are done, but not all. */
export const isHalfDone = (team: PlayerGroup<LabTypes>) => countInState(team, 'done') % team.length > 0;

function summaryOf(teams: readonly PlayerGroup<LabTypes>[]): string {
  const halfDoneCount = teams.filter(isHalfDone).length;
  if (halfDoneCount > 0) return `${halfDoneCount} of ${teams.length} orders ended half done.`;
  const completedCount = teams.filter((team) => countInState(team, 'done') > 0).length;
  const subject = teams.length === 1 ? 'The order was' : 'Each order was';
  const endText =
    completedCount === 0 || completedCount === teams.length
      ? `${subject} ${completedCount > 0 ? 'completed' : 'undone'}`
      : `${completedCount} of ${teams.length} orders ${completedCount === 1 ? 'was' : 'were'} completed, and the others undone`;
  return `For a while, customers could see a half-done order. Then ${endText[0]!.toLowerCase()}${endText.slice(1)}.`;
}

export interface SagaFacts extends Facts {
  readonly settings: LabTypes['settings'];
  /** The café that the slides show, and its messages that arrived. */
  readonly team: PlayerGroup<LabTypes>;
  readonly arrived: readonly Message<LabTypes>[];
}

export function analyse({ groups, settings, historyOf, learner }: Seen<LabTypes>): SagaFacts {
  const stepCountOf = (team: PlayerGroup<LabTypes>) => countInState(team, settings.refused ? 'undone' : 'done');
  const arrivedIn = (team: PlayerGroup<LabTypes>) =>
    historyOf(team).messages.filter(({ arrivesAt }) => arrivesAt !== null);
  // A slow phone's last messages may not be in the trace yet, and the slides would lack their arrows.
  const undoCountOf = (team: PlayerGroup<LabTypes>) =>
    new Set(arrivedIn(team).flatMap(({ type, to }) => (type === 'undo' ? to : []))).size;
  const isBetter = (a: PlayerGroup<LabTypes>, b: PlayerGroup<LabTypes>) =>
    (stepCountOf(a) - stepCountOf(b) || undoCountOf(a) - undoCountOf(b)) > 0;
  const team =
    groups.find((group) => group.some(({ id }) => id === learner)) ??
    groups.reduce((best, group) => (isBetter(group, best) ? group : best));
  const afterFailure = groups.some(isHalfDone) ? ANSWERS.kept : ANSWERS.compensated;
  return {
    settings,
    team,
    arrived: arrivedIn(team),
    // Every round shows its first step at once, because the steps are committed one at a time.
    outcome: settings.refused ? afterFailure : ANSWERS.atOnce,
    summary: summaryOf(groups),
  };
}
