import type { LiveClass } from '../../room/live/live-class.ts';
import type { VotedActivity, WithResult } from '../../room/activity/activity.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { TeacherActivityView } from './activity-view.ts';

/** A round of a lab that has ended, as recordings and saved lessons keep it. */

/** The stored fields of the teacher's view (`activity-view.ts`): first the round's setup, and then its result. */
export const ROUND_FIELDS = [
  ...([
    'name',
    'focus',
    'players',
    'title',
    'variant',
    'round',
    'settings',
    'size',
    'setup',
    'question',
    'answers',
    'answeredCount',
  ] as const),
  ...([
    'result',
    'story',
    'slides',
    'cast',
    'endings',
    'outcome',
    'broken',
    'concept',
    'why',
    'measures',
    'plot',
    'dots',
    'isCounted',
  ] as const),
];
export type RoundResult = Pick<TeacherActivityView, (typeof ROUND_FIELDS)[number]>;

export interface PlayedRound extends RoundResult {
  /** When it ended. */
  readonly at: Milliseconds;
  readonly settingTexts: readonly (readonly [label: string, value: string])[];
}

/** The teacher's page adds this to its recording whenever the open lab, the question or the live class changes. */
export interface ActivityAnnotation {
  /** Null while no lab is open. */
  readonly activity: WithResult<VotedActivity> | null;
  readonly simulatedIds: readonly NodeId[];
  /** Set in the live class, with the edition of its board. Its links are left out, because they follow from the rest. */
  readonly live?: { readonly activity: LiveClass; readonly edition: number } | undefined;
}
