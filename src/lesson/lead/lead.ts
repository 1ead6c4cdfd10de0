import type { ProtocolOptions } from '../../room/protocol-options.ts';
import { NO_ACTIVITY } from '../../room/activity/activity.ts';
import type { Refusal } from '../../node/wire/signaling-messages.ts';
import { runCommand, dismissSimulated, reply } from './commands.ts';
import {
  continuePlaying,
  followRound,
  withOrderAnswer,
  sendOrders,
  withStepInDoubt,
  withStepOrders,
} from './playing.ts';
import { withPresence } from './presence.ts';
import { continueStarting, withStartingTask } from './starting.ts';
import { addSimulated, andThen, finishTask, type FollowUp, isAt, type LeadEvent, type LeadState } from './state.ts';
import { transition, type OpenLab, positionOf, type Transition, writeActivity, type PendingWrite } from './state.ts';

/**
 * The lead is the pure state machine in the teacher's page that takes a class through a lab: from its question, through
 * a round, to its result. `state.ts` has its state, its events and its effects. The activity is the open lab or
 * question, and a write asks the server to change it. An order tells one node to do something, such as to crash.
 *
 * An event only changes what the lead knows. What to do is then decided from the whole state, so it doesn't matter in
 * which order events arrive, or which of them a reloaded page has missed.
 */
export function update(state: LeadState, event: LeadEvent): Transition {
  const { activity, attendance, task, playing, now } = state;
  switch (event.type) {
    case 'presence':
      return transition({
        ...state,
        attendance: withPresence(attendance, event.presence, activity.groups.flat(), now),
      });
    case 'room':
      return transition(withRoom(state, event.choices, event.openLab));
    // The teacher has injected a fault by hand.
    case 'disturbed':
      return transition({ ...state, playing: playing && { ...playing, isDisturbed: true } });
    case 'ordered':
      return transition(withOrderAnswer(state, event.key, event.refusal));
    case 'time':
      return andThen(andThen(decide({ ...state, now: event.now }), runScript), sendOrders);
    case 'command': {
      const { request, command } = event;
      return decide({ ...state, commands: [...state.commands, { request, command, position: positionOf(activity) }] });
    }
    case 'written':
      if (state.pendingWrite === null) return transition(state);
      // After a refusal, nothing is retried until the next `time` event.
      if (event.refusal !== null)
        return onWriteRefused({ ...state, pendingWrite: null }, state.pendingWrite, event.refusal);
      return andThen(onWriteAccepted({ ...state, pendingWrite: null }, state.pendingWrite), decide);
    // The page has worked out the round's result.
    case 'concluded':
      if (task?.kind !== 'ending' || task.position.number !== event.round) return transition(state);
      if (event.outcome === null) return finishTask(state, null);
      return decide({ ...state, task: { ...task, outcome: event.outcome } });
  }
}

function withRoom(state: LeadState, options: ProtocolOptions, openLab: OpenLab | null): LeadState {
  const activity = options.lesson ?? NO_ACTIVITY;
  // A round that loses nodes that it needs goes back to `answers`, the phase before `play`, with them in `gone`.
  const hasStartedOver = activity.phase === 'answers' && activity.gone.length > 0;
  const previous = activity.phase === 'ask' || activity.phase === 'result' ? null : state.startOvers;
  const startOvers = hasStartedOver ? { lostPlayers: activity.gone, count: previous?.count ?? 0 } : previous;
  return followRound({ ...state, choices: options, activity, openLab, startOvers });
}

/** Decides what to do next. The teacher's commands come first, and then the task of starting or ending a round. */
function decide(state: LeadState): Transition {
  const { activity, openLab, task } = state;
  if (state.pendingWrite !== null) return transition(state);
  if (task !== null && !isAt(activity, task.position)) return andThen(finishTask(state, null), decide);

  const [first, ...commands] = state.commands;
  if (first) return andThen(runCommand({ ...state, commands }, first.request, first.command, first.position), decide);

  if (openLab === null) return transition(state);
  if (task?.kind === 'starting') return continueStarting(state, task, openLab.lab);
  if (task?.kind === 'ending') {
    if (task.outcome === null) return transition(state);
    const followUp = { do: 'announce', round: activity.number } as const;
    return writeActivity(state, { ...task.outcome, phase: 'result', links: [] }, { requester: 'task', followUp });
  }
  return transition(state);
}

/**
 * Advances the round through the lab's steps. Only `time` events do that, so there's at most one write for each
 * such event, however much the nodes report.
 */
function runScript(state: LeadState): Transition {
  const { openLab, playing } = state;
  const isIdle = state.pendingWrite === null && state.task === null;
  return isIdle && playing && openLab ? continuePlaying(state, playing, openLab) : transition(state);
}

function onWriteAccepted(state: LeadState, { requester, followUp }: PendingWrite): Transition {
  // A requester that is a number is the id of a teacher's command.
  const requests = typeof requester === 'number' ? [requester] : [];
  // The command that asked for the start only gets its reply once the round has begun.
  if (followUp?.do === 'start') {
    const { isStartOver } = followUp;
    const { startOvers } = state;
    const updated = startOvers && { ...startOvers, count: startOvers.count + Number(isStartOver) };
    return andThen(finishTask(state, null), (idle) =>
      transition(withStartingTask({ ...idle, startOvers: updated }, requests, isStartOver)),
    );
  }
  const afterFollowUp = followUp ? runFollowUp(state, followUp) : transition(state);
  return typeof requester === 'number' ? andThen(afterFollowUp, (done) => reply(done, requester)) : afterFollowUp;
}

function runFollowUp(state: LeadState, followUp: Exclude<FollowUp, { do: 'start' }>): Transition {
  switch (followUp.do) {
    case 'order':
      return sendOrders(withStepOrders(state, followUp.orders));
    case 'add simulated':
      return addSimulated(state, followUp.count, /* areForAbsent */ false);
    case 'dismiss simulated':
      return dismissSimulated(state, followUp.minNodes);
    case 'announce':
      return transition(state, { type: 'shown', round: followUp.round });
  }
}

/** A teacher's command gets the refusal as its reply. The lead's own writes are retried later, if still needed. */
function onWriteRefused(
  state: LeadState,
  { requester, followUp }: PendingWrite,
  { code, message }: Refusal,
): Transition {
  const problem = `${code}: ${message}`;
  if (typeof requester === 'number') return reply(state, requester, problem);
  if (requester === 'task' && state.task?.requests.length) return finishTask(state, problem);
  // `closing` means that the server didn't answer, so it may have accepted the write, and the step may have begun.
  return transition(code === 'closing' && followUp?.do === 'order' ? withStepInDoubt(state, followUp.step) : state);
}
