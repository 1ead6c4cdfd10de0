import { type AnyLab, sumOf } from '../lab-kit/lab.ts';
import { isSameQuestion } from '../lab-kit/round.ts';
import { type Activity, NO_ACTIVITY, NOT_PLAYED } from '../../room/activity/activity.ts';
import { MIN_NODES } from './casting.ts';
import { beginEnding, sendOrders, withDefaultChoices } from './playing.ts';
import { classMembers } from './presence.ts';
import { answerCountsOf, labQuestion, shownSolution, teachersQuestion } from './question.ts';
import { withStartingTask } from './starting.ts';
import {
  andThen,
  type LeadCommand,
  isAt,
  type LeadState,
  transition,
  type OpenLab,
  type ActivityPosition,
} from './state.ts';
import { type RequestId, type Transition, writeActivity } from './state.ts';

/**
 * What each of the teacher's buttons does to the activity: the open lab or question. It goes through the phases `ask`
 * (students predict), `answers` (they see all predictions), `play` (one round) and `result`. Each function returns the
 * next state and its effects (`state.ts`). `writeActivity` asks the server to change the activity, and its `followUp`
 * happens once the server has accepted that.
 */

export const reply = (state: LeadState, request: RequestId, problem: string | null = null): Transition =>
  transition(state, { type: 'reply', request, problem });

/** @param position the activity's round and phase when the teacher pressed the button */
export function runCommand(
  state: LeadState,
  request: RequestId,
  command: LeadCommand,
  position: ActivityPosition,
): Transition {
  const { activity } = state;
  switch (command.do) {
    case 'open':
      return askLabQuestion(state, request, command.lab, command.settings);
    case 'ask':
      return writeActivity(
        state,
        { ...teachersQuestion(command.item), number: activity.number + 1 },
        { requester: request },
      );
    case 'close': {
      const { minNodes } = command;
      if (activity.lab === null) return andThen(dismissSimulated(state, minNodes), (next) => reply(next, request));
      const closed = { ...NO_ACTIVITY, number: activity.number };
      return writeActivity(state, closed, { requester: request, followUp: { do: 'dismiss simulated', minNodes } });
    }
    // Adds the round's recording to its result, so that students can repeat the round in the simulator.
    case 'offer':
      if (activity.number !== command.round || activity.phase !== 'result') return reply(state, request);
      return writeActivity(state, { recorded: command.recorded }, { requester: request });
    case 'next':
    case 'back':
    case 'choose for them':
    case 'play code':
      // These commands mean something else in each phase, so they're dropped if the phase has changed since the press.
      // Otherwise, a click to end a round could close a lab that has just ended by itself.
      return isAt(activity, position) ? runLabCommand(state, request, command) : reply(state, request);
  }
}

type LabCommand = Extract<LeadCommand, { do: 'next' | 'back' | 'choose for them' | 'play code' }>;

function runLabCommand(state: LeadState, request: RequestId, command: LabCommand): Transition {
  const { openLab } = state;
  if (openLab === null) {
    const needsLab = command.do === 'next' || command.do === 'play code';
    return reply(state, request, needsLab ? 'no-lab: No lab is open.' : null);
  }
  switch (command.do) {
    case 'next':
      return pressNext(state, request, openLab);
    case 'back':
      return pressBack(state, request, openLab.lab);
    case 'choose for them':
      return andThen(sendOrders(withDefaultChoices(state, openLab.reports.openChoices)), (sent) =>
        reply(sent, request),
      );
    case 'play code':
      return writeActivity(
        state,
        { code: command.code },
        { requester: request, followUp: { do: 'start', isStartOver: false } },
      );
  }
}

function pressNext(state: LeadState, request: RequestId, { reports }: OpenLab): Transition {
  const { activity, task } = state;
  // A round is already starting or ending, so this press only waits for that.
  if (task !== null) return transition({ ...state, task: { ...task, requests: [...task.requests, request] } });
  switch (activity.phase) {
    case 'ask':
      return writeActivity(
        state,
        { phase: 'answers', answers: answerCountsOf(reports, activity) },
        { requester: request },
      );
    case 'answers':
      // Only a question that the teacher has written has a solution. It has no round to play.
      if (activity.solution)
        return writeActivity(state, shownSolution(activity, activity.solution), { requester: request });
      return transition(withStartingTask(state, [request], /* isStartOver */ false));
    case 'play':
      return reports.groups().length > 0
        ? beginEnding(state, [request], /* isEarly */ true)
        : transition(withStartingTask(state, [request], /* isStartOver */ true));
    case 'result':
      return runCommand(state, request, { do: 'close', minNodes: 0 }, activity);
  }
}

function pressBack(state: LeadState, request: RequestId, lab: AnyLab): Transition {
  const { phase, settings, size, teams, solution } = state.activity;
  if (phase === 'ask') return reply(state, request);
  if (phase !== 'answers') return writeActivity(state, { ...NOT_PLAYED, phase: 'answers' }, { requester: request });
  // If the class has grown beyond the size that the question names, latecomers would have to watch. So it's asked anew.
  const classSize = classSizeOf(state);
  const isOutgrown =
    !solution && teams.length === 0 && classSize > size && !isSameQuestion(lab, settings, classSize, size);
  return isOutgrown
    ? askLabQuestion(state, request, lab, settings)
    : writeActivity(state, { phase: 'ask', answers: null }, { requester: request });
}

/** A simulated student who replaces a sleeping one isn't counted, or the class would grow with every lab. */
function classSizeOf({ attendance, now, addedSimulated }: LeadState): number {
  const { count, pendingCount } = attendance.simulated;
  const simulatedForAbsent =
    addedSimulated === null
      ? 0
      : Math.min(addedSimulated.simulatedForAbsent, Math.max(0, count - addedSimulated.originalCount));
  return classMembers(attendance, now).length + pendingCount - simulatedForAbsent;
}

function askLabQuestion(state: LeadState, request: RequestId, lab: AnyLab, settings: Activity['settings']): Transition {
  const { activity, choices: options, attendance, now } = state;
  const presentIds = classMembers(attendance, now).map(({ id }) => id);
  const classSize = Math.max(classSizeOf(state), MIN_NODES, sumOf(lab.groups?.(settings) ?? []));
  const opened = { ...labQuestion(lab, settings, options, presentIds, classSize), number: activity.number + 1 };
  const missingCount = classSize - presentIds.length - attendance.simulated.pendingCount;
  return writeActivity(state, opened, { requester: request, followUp: { do: 'add simulated', count: missingCount } });
}

/** Removes the simulated students that labs have added, except for those that the class needs to have `minNodes`. */
export function dismissSimulated(state: LeadState, minNodes: number): Transition {
  const { attendance, addedSimulated, now } = state;
  const { count } = attendance.simulated;
  const originalCount = addedSimulated?.originalCount ?? count;
  const realStudents = classMembers(attendance, now).filter(({ isSimulated }) => !isSimulated);
  const wantedCount = Math.max(originalCount, minNodes - realStudents.length);
  const dismissed = {
    ...state,
    addedSimulated: wantedCount > originalCount ? { originalCount, simulatedForAbsent: 0 } : null,
  };
  return wantedCount === count
    ? transition(dismissed)
    : transition(dismissed, { type: 'simulate', count: wantedCount });
}
