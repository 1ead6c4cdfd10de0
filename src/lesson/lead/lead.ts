import type { RoomChoices } from '../../room/choices.ts';
import { NO_LESSON } from '../../room/lesson/lesson.ts';
import type { Refusal } from '../../node/wire/signaling-messages.ts';
import { carryOut, dismissSimulated, reply } from './commands.ts';
import { continuePlaying, followRound, orderAnswered, sendOrders, withStepInDoubt, withStepOrders } from './playing.ts';
import { withPresence } from './presence.ts';
import { continueStarting, withStart } from './starting.ts';
import { addSimulated, andThen, finishTask, type FollowUp, isAt, type LeadEvent, type LeadState } from './state.ts';
import { only, type OpenLab, positionOf, type Transition, write, type Write } from './state.ts';

/**
 * Leads a class through a lab. An event only changes what the lead knows. What to do is then decided from the whole
 * state, so it doesn't matter in which order things were heard, or what a reloaded page has missed. LEAD-2 to 8 are in
 * README.md.
 */
export function step(state: LeadState, event: LeadEvent): Transition {
  const { lesson, attendance, task, playing, now } = state;
  switch (event.type) {
    case 'presence':
      return only({ ...state, attendance: withPresence(attendance, event.presence, lesson.groups.flat(), now) });
    case 'room':
      return only(withRoom(state, event.choices, event.open));
    case 'disturbed':
      return only({ ...state, playing: playing && { ...playing, isDisturbed: true } });
    case 'ordered':
      return only(orderAnswered(state, event.key, event.refusal));
    case 'time':
      return andThen(andThen(decide({ ...state, now: event.now }), runScript), sendOrders);
    case 'command': {
      const { request, command } = event;
      return decide({ ...state, commands: [...state.commands, { request, command, at: positionOf(lesson) }] });
    }
    case 'written':
      if (state.write === null) return only(state);
      // After a refusal, the next try waits for the next `time`.
      if (event.refusal !== null) return refused({ ...state, write: null }, state.write, event.refusal);
      return andThen(accepted({ ...state, write: null }, state.write), decide);
    case 'concluded':
      if (task?.kind !== 'ending' || task.at.number !== event.round) return only(state);
      if (event.outcome === null) return finishTask(state, null);
      return decide({ ...state, task: { ...task, outcome: event.outcome } });
  }
}

function withRoom(state: LeadState, choices: RoomChoices, open: OpenLab | null): LeadState {
  const lesson = choices.lesson ?? NO_LESSON;
  const hasStartedOver = lesson.phase === 'answers' && lesson.gone.length > 0;
  const kept = lesson.phase === 'ask' || lesson.phase === 'result' ? null : state.setback;
  const setback = hasStartedOver ? { lost: lesson.gone, newStarts: kept?.newStarts ?? 0 } : kept;
  return followRound({ ...state, choices, lesson, open, setback });
}

/** The teacher's commands come first, and then the task. */
function decide(state: LeadState): Transition {
  const { lesson, open, task } = state;
  if (state.write !== null) return only(state);
  if (task !== null && !isAt(lesson, task.at)) return andThen(finishTask(state, null), decide);

  const [first, ...commands] = state.commands;
  if (first) return andThen(carryOut({ ...state, commands }, first.request, first.command, first.at), decide);

  if (open === null) return only(state);
  if (task?.kind === 'starting') return continueStarting(state, task, open.lab);
  if (task?.kind === 'ending') {
    if (task.outcome === null) return only(state);
    const followUp = { do: 'announce', round: lesson.number } as const;
    return write(state, { ...task.outcome, phase: 'result', links: [] }, { by: 'task', followUp });
  }
  return only(state);
}

/** Only time moves the script on. So whatever nodes report, the lead never changes the lesson more often than it ticks. */
function runScript(state: LeadState): Transition {
  const { open, playing } = state;
  const isIdle = state.write === null && state.task === null;
  return isIdle && playing && open ? continuePlaying(state, playing, open) : only(state);
}

function accepted(state: LeadState, { by, followUp }: Write): Transition {
  const requests = typeof by === 'number' ? [by] : [];
  // Whoever has asked for the start waits until the round has begun.
  if (followUp?.do === 'start') {
    const { isNewStart } = followUp;
    const { setback } = state;
    const counted = setback && { ...setback, newStarts: setback.newStarts + Number(isNewStart) };
    return andThen(finishTask(state, null), (idle) =>
      only(withStart({ ...idle, setback: counted }, requests, isNewStart)),
    );
  }
  const followed = followUp ? carryOn(state, followUp) : only(state);
  return typeof by === 'number' ? andThen(followed, (done) => reply(done, by)) : followed;
}

function carryOn(state: LeadState, followUp: Exclude<FollowUp, { do: 'start' }>): Transition {
  switch (followUp.do) {
    case 'order':
      return sendOrders(withStepOrders(state, followUp.orders));
    case 'add simulated':
      return addSimulated(state, followUp.count, false);
    case 'dismiss simulated':
      return dismissSimulated(state, followUp.minNodes);
    case 'announce':
      return only(state, { type: 'shown', round: followUp.round });
  }
}

/** The teacher is told. What the lead does by itself is simply decided again, if it's still due. */
function refused(state: LeadState, { by, followUp }: Write, { code, message }: Refusal): Transition {
  const problem = `${code}: ${message}`;
  if (typeof by === 'number') return reply(state, by, problem);
  if (by === 'task' && state.task?.requests.length) return finishTask(state, problem);
  // Without an answer, the step may have begun all the same.
  return only(code === 'closing' && followUp?.do === 'order' ? withStepInDoubt(state, followUp.step) : state);
}
