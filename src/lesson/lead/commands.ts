import { type AnyLab, sumOf } from '../lab-kit/lab.ts';
import { isSameQuestion } from '../lab-kit/round.ts';
import { type Lesson, NO_LESSON, NOT_PLAYED } from '../../room/lesson/lesson.ts';
import { MIN_NODES } from './casting.ts';
import { end, sendOrders, withDefaultChoices } from './playing.ts';
import { classMembers } from './presence.ts';
import { countsOf, labQuestion, shownSolution, teachersQuestion } from './question.ts';
import { withStart } from './starting.ts';
import { andThen, type Command, isAt, type LeadState, only, type OpenLab, type Position } from './state.ts';
import { type RequestId, type Transition, write } from './state.ts';

/** What each of the teacher's buttons does. */

export const reply = (state: LeadState, request: RequestId, problem: string | null = null): Transition =>
  only(state, { type: 'reply', request, problem });

/** @param at where the lesson was when the teacher pressed the button */
export function carryOut(state: LeadState, request: RequestId, command: Command, at: Position): Transition {
  const { lesson } = state;
  switch (command.do) {
    case 'open':
      return ask(state, request, command.lab, command.settings);
    case 'ask':
      return write(state, { ...teachersQuestion(command.step), number: lesson.number + 1 }, { by: request });
    case 'close': {
      const { minNodes } = command;
      if (lesson.lab === null) return andThen(dismissSimulated(state, minNodes), (next) => reply(next, request));
      const closed = { ...NO_LESSON, number: lesson.number };
      return write(state, closed, { by: request, followUp: { do: 'dismiss simulated', minNodes } });
    }
    case 'offer':
      if (lesson.number !== command.round || lesson.phase !== 'result') return reply(state, request);
      return write(state, { recorded: command.recorded }, { by: request });
    case 'next':
    case 'back':
    case 'choose for them':
    case 'play code':
      // These mean something else in each phase. ‘End it now’ mustn't close a lab that has just ended.
      return isAt(lesson, at) ? carryOutInLab(state, request, command) : reply(state, request);
  }
}

type LabCommand = Extract<Command, { do: 'next' | 'back' | 'choose for them' | 'play code' }>;

function carryOutInLab(state: LeadState, request: RequestId, command: LabCommand): Transition {
  const { open } = state;
  if (open === null) {
    const needsLab = command.do === 'next' || command.do === 'play code';
    return reply(state, request, needsLab ? 'no-lab: No lab is open.' : null);
  }
  switch (command.do) {
    case 'next':
      return next(state, request, open);
    case 'back':
      return back(state, request, open.lab);
    case 'choose for them':
      return andThen(sendOrders(withDefaultChoices(state, open.reports.open)), (sent) => reply(sent, request));
    case 'play code':
      return write(state, { code: command.code }, { by: request, followUp: { do: 'start', isNewStart: false } });
  }
}

function next(state: LeadState, request: RequestId, { reports }: OpenLab): Transition {
  const { lesson, task } = state;
  if (task !== null) return only({ ...state, task: { ...task, requests: [...task.requests, request] } });
  switch (lesson.phase) {
    case 'ask':
      return write(state, { phase: 'answers', answers: countsOf(reports, lesson) }, { by: request });
    case 'answers':
      if (lesson.solution) return write(state, shownSolution(lesson, lesson.solution), { by: request });
      return only(withStart(state, [request], false));
    case 'play':
      return reports.groups().length > 0 ? end(state, [request], true) : only(withStart(state, [request], true));
    case 'result':
      return carryOut(state, request, { do: 'close', minNodes: 0 }, lesson);
  }
}

function back(state: LeadState, request: RequestId, lab: AnyLab): Transition {
  const { phase, settings, size, teams, solution } = state.lesson;
  if (phase === 'ask') return reply(state, request);
  if (phase !== 'answers') return write(state, { ...NOT_PLAYED, phase: 'answers' }, { by: request });
  // Latecomers would have to watch if the question names a smaller number.
  const grown = classSizeOf(state);
  const isOutgrown = !solution && teams.length === 0 && grown > size && !isSameQuestion(lab, settings, grown, size);
  return isOutgrown
    ? ask(state, request, lab, settings)
    : write(state, { phase: 'ask', answers: null }, { by: request });
}

/** A stand-in isn't counted beside the sleeper that it stands in for, or the class would grow with every lab. */
function classSizeOf({ attendance, now, added }: LeadState): number {
  const { count, missing } = attendance.simulated;
  const standIns = added === null ? 0 : Math.min(added.standIns, Math.max(0, count - added.before));
  return classMembers(attendance, now).length + missing - standIns;
}

function ask(state: LeadState, request: RequestId, lab: AnyLab, settings: Lesson['settings']): Transition {
  const { lesson, choices, attendance, now } = state;
  const here = classMembers(attendance, now).map(({ id }) => id);
  const all = Math.max(classSizeOf(state), MIN_NODES, sumOf(lab.groups?.(settings) ?? []));
  const asked = { ...labQuestion(lab, settings, choices, here, all), number: lesson.number + 1 };
  const count = all - here.length - attendance.simulated.missing;
  return write(state, asked, { by: request, followUp: { do: 'add simulated', count } });
}

/** Sends away the simulated students that labs have added, except for those that make up `minNodes`. */
export function dismissSimulated(state: LeadState, minNodes: number): Transition {
  const { attendance, added, now } = state;
  const { count } = attendance.simulated;
  const before = added?.before ?? count;
  const people = classMembers(attendance, now).filter(({ isSimulated }) => !isSimulated);
  const wanted = Math.max(before, minNodes - people.length);
  const dismissed = { ...state, added: wanted > before ? { before, standIns: 0 } : null };
  return wanted === count ? only(dismissed) : only(dismissed, { type: 'simulate', count: wanted });
}
