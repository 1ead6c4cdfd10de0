import type { TeacherSnapshot } from '#client/session/teacher/teacher-snapshot.ts';
import { CLASS_ENDS_AFTER_MS } from '#src/lesson/lead/class.ts';
import type { LessonCommand, ButtonKind } from '#src/lesson/lead/press.ts';
import type { LeadState, OpenLab } from '#src/lesson/lead/state.ts';
import { BLANK_LAB } from '#src/room/activity/activity.ts';
import { NO_LESSON } from '#src/room/lesson.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { ACTIVITIES } from './activity-fixtures.ts';
import { controlsIn, snapshot } from './teacher-fixtures.ts';

/** The teacher's page in a lesson: a lab of `activity-fixtures.ts`, with the buttons that the real lead offers there. */

const CLASS = 24;

/** All that the lead reads of a round to offer its buttons: no team is through its step, and nobody has to choose. */
const OPEN_LAB = {
  lab: { group: {}, steps: () => [] },
  reports: { groups: () => [], openChoices: [] },
} as unknown as OpenLab;

/** @param back by how many screens the projector looks back */
function classAt(activityName: string, lead: Partial<LeadState> = {}, back = 0): TeacherSnapshot {
  const view = ACTIVITIES.get(activityName)!();
  const activity = { ...BLANK_LAB, id: 1, lab: view.name, phase: view.phase };
  const roomState = { ...INITIAL_ROOM_STATE, lesson: { ...NO_LESSON, activity, back } };
  const controls = controlsIn({
    room: roomState,
    labs: new Map([[view.name, OPEN_LAB.lab]]),
    openLab: OPEN_LAB,
    ...lead,
  });
  return snapshot(CLASS, { activity: view, roomState, controls });
}

const afterOnePress = (kind: ButtonKind, command: LessonCommand) =>
  classAt('play', { unconfirmed: { kind, command, pressedAt: 0 } });

export const LESSONS: ReadonlyMap<string, () => TeacherSnapshot> = new Map([
  ...[...ACTIVITIES.keys()].map((name) => [name, () => classAt(name)] as const),
  ['looking-back', () => ({ ...classAt('play', {}, /* back */ 1), activity: ACTIVITIES.get('answers')!() })],
  ['confirm-ending', () => afterOnePress('end early', { do: 'end round' })],
  ['confirm-leaving', () => afterOnePress('close', { do: 'close' })],
  [
    'earlier-class',
    () => ({ ...classAt('result', { hasProjector: true, wallClockMs: 2 * CLASS_ENDS_AFTER_MS }), activity: null }),
  ],
]);
