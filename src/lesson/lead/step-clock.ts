import type { LabActivity } from '../../room/activity/activity.ts';
import { teacherRulesOf } from '../../room/faults.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { MIN_SLEEP_MS } from './class.ts';
import type { LeadState, OpenLab, StepClock } from './state.ts';

/**
 * One node can keep a step from ending, by silence or by a lie, and the reports don't show which node that is. So a
 * step has a time limit. People get all the time that they want: the clock stands still while a student chooses, and
 * once the teacher has injected a fault.
 */

export function advanceStepClock(
  clock: StepClock | null,
  { now, room, attendance }: LeadState,
  { step, isDisturbed }: LabActivity,
  { reports }: OpenLab,
): StepClock {
  if (clock?.step !== step) return { step, waitedMs: 0, readAt: now, hurriedIds: [] };
  const isAwaited = (id: NodeId) => !clock.hurriedIds.includes(id) && !attendance.absentSince.has(id);
  const isChoosing = reports.openChoices.some(({ id }) => isAwaited(id));
  const hasTeachersFault = isDisturbed || teacherRulesOf(room).length > 0;
  const elapsedMs = now - clock.readAt;
  const hasSlept = elapsedMs > MIN_SLEEP_MS;
  const isStopped = isChoosing || hasTeachersFault || hasSlept;
  return { ...clock, readAt: now, waitedMs: clock.waitedMs + (isStopped ? 0 : elapsedMs) };
}

/** A node can pretend for ever that its student is choosing. After ‘Go on without waiting’, that stops no clock. */
export function withHurried(state: LeadState, choices: OpenLab['reports']['openChoices']): LeadState {
  const { playing } = state;
  if (!playing?.stepClock) return state;
  const hurriedIds = [...new Set([...playing.stepClock.hurriedIds, ...choices.map(({ id }) => id)])];
  return { ...state, playing: { ...playing, stepClock: { ...playing.stepClock, hurriedIds } } };
}
