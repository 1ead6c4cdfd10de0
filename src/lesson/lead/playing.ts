import {
  canMakeItsPoint,
  finishedGroups,
  advanceScript,
  ordersOf,
  type RoundProgress,
  scriptOf,
} from '../lab-kit/director.ts';
import type { AnyLabTypes } from '../lab-kit/protocol.ts';
import { canNodeChoose } from '../lab-kit/choice.ts';
import type { PlayerGroup } from '../lab-kit/players.ts';
import { canonicalRules } from '../../node/network/link-rule.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import { type TeamLabActivity, NOT_PLAYED, lastSlideOf, type VotedActivity } from '../../room/activity/activity.ts';
import { teamLabOf, votedOf } from '../../room/lesson.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { Refusal } from '../../node/wire/signaling-messages.ts';
import { availabilityOf, isOverdue } from './presence.ts';
import { writeActivity } from './class.ts';
import { withStartingTask } from './starting.ts';
import {
  type LeadEffect,
  type LeadState,
  type OpenLab,
  type RoundOutcome,
  type Transition,
  transition,
} from './state.ts';
import { advanceStepClock, isStuck } from './step-clock.ts';

/**
 * What the lead does from the first step of a lab's round to its result. It advances the lab's script (its list of
 * steps), sends each step's orders to nodes (such as ‘crash’ or ‘decide’), and goes on without players who have left,
 * fallen asleep or unplugged themselves, and without groups that are stuck.
 *
 * Once a step's orders have been carried out, the activity's `hasActed` is set. A page that is reloaded before then, or
 * that takes the lead, sends them itself.
 */

/** An order that the server hasn't passed on is sent again, several times a second and for about ten seconds. */
const MAX_ORDER_TRIES = 50;

/** After this many fresh starts in a row, a round goes on with those left. If it can't, it ends. */
export const MAX_START_OVERS = 3;

export function continuePlaying(before: LeadState, activity: TeamLabActivity, openLab: OpenLab): Transition {
  const { lab, reports } = openLab;
  const playing =
    before.playing?.round === activity.number
      ? before.playing
      : { round: activity.number, orderedStep: null, orders: [], stepClock: null };
  const stepClock = advanceStepClock(playing.stepClock, before, activity, openLab);
  const state = { ...before, playing: { ...playing, stepClock } };

  const absent = playersToGiveUp(state, activity, openLab);
  if (absent.length > 0) return writeActivity(state, { ...activity, gone: [...reports.gone, ...absent].sort() });
  const groups = reports.groups();
  const goingOn = groups.filter((group) => !isStuck(stepClock, group));
  if (goingOn.length < groups.length) return goOnWith(state, activity, openLab, goingOn);
  // Such a function reads the nodes' reports, which a reloaded page must get first.
  if (typeof lab.group.needs === 'function' && !reports.areReady) return transition(state);
  if (!canMakeItsPoint(lab, activity.groups, groups) && mayStartOver(state, openLab)) {
    // The nodes go back to the phase before `play`, while the next round is being cast.
    const lostPlayers = reports.gone.filter((id) => !activity.leftBehind.includes(id));
    const startOvers = { lostPlayers, count: (state.startOvers?.count ?? 0) + 1 };
    const restarting = withStartingTask({ ...state, startOvers, playing: null }, /* isStartOver */ true);
    return writeActivity(restarting, { ...activity, ...NOT_PLAYED, phase: 'answers', gone: lostPlayers });
  }
  if (groups.length === 0) return beginEnding(state, activity, /* isEarly */ true);
  // The rest of a group that has lost a node which it needs.
  if (playersOutside(groups, activity, openLab).length > 0) return goOnWith(state, activity, openLab, groups);

  if (!activity.hasActed && playing.orderedStep !== activity.step) {
    // The orders depend on the nodes' reports, which a reloaded page must get first.
    if (!reports.areReady) return transition(state);
    const owed = ordersOf(scriptOf(lab, activity.settings)[activity.step]!, groups);
    return transition(withStepOrders(state, activity.step, owed));
  }

  const { progress, orders, isOver } = advanceScript(lab, activity.settings, activity, reports);
  if (isOver) return beginEnding(state, activity, /* isEarly */ false);
  // A first press that would leave groups behind was meant for the step that is over.
  const unconfirmed = state.unconfirmed?.kind === 'leave behind' ? null : state.unconfirmed;
  if (progress.step > activity.step)
    return writeActivity(withStepOrders({ ...state, unconfirmed }, progress.step, orders), {
      ...activity,
      ...progress,
      hurried: [],
      hasActed: orders.length === 0,
    });
  if (progress !== activity && progressKeyOf(progress) !== progressKeyOf(activity))
    return writeActivity(state, { ...activity, ...progress });
  if (!activity.hasActed && playing.orders.length === 0) return writeActivity(state, { ...activity, hasActed: true });
  // The node of a hidden page still runs, so it can make the choices of a student who stays away.
  const away = awaitedPlayers(activity, openLab).filter((id) => isOverdue(state.attendance, id, state.now));
  return hurry(state, activity, away);
}

function playersOutside(
  groups: readonly PlayerGroup<AnyLabTypes>[],
  activity: TeamLabActivity,
  { reports }: OpenLab,
): NodeId[] {
  const accountedFor = new Set([...reports.gone, ...activity.gone, ...groups.flat().map(({ id }) => id)]);
  return activity.groups.flat().filter((id) => !accountedFor.has(id));
}

/** Groups go in step, so all others leave the round for good. They would play on without their cues and their faults. */
export function goOnWith(
  state: LeadState,
  activity: TeamLabActivity,
  openLab: OpenLab,
  groups: readonly PlayerGroup<AnyLabTypes>[],
): Transition {
  const others = playersOutside(groups, activity, openLab);
  const gone = [...openLab.reports.gone, ...others].sort();
  return writeActivity(state, { ...activity, gone, leftBehind: [...activity.leftBehind, ...others] });
}

/** The players who have a choice open that their nodes could make, and that haven't been told to. */
export function awaitedPlayers({ hurried }: TeamLabActivity, { lab, reports }: OpenLab): NodeId[] {
  const awaited = reports.openChoices.filter(
    ({ id, question }) => !hurried.includes(id) && canNodeChoose(lab.choices[question]),
  );
  return [...new Set(awaited.map(({ id }) => id))];
}

/** These nodes make their students' choices for the rest of the step. So nobody is hurried twice in one. */
export function hurry(state: LeadState, activity: TeamLabActivity, ids: readonly NodeId[]): Transition {
  return ids.length === 0
    ? transition(state)
    : writeActivity(state, { ...activity, hurried: [...activity.hurried, ...ids] });
}

/** For comparing progress. The server reorders the fields of link rules, which is no reason to write them again. */
const progressKeyOf = ({ links, gone }: RoundProgress): string => JSON.stringify([canonicalRules(links), gone]);

/**
 * The players who have been away or unplugged for too long. A `hidden` page still runs. Players whose group has finished
 * stay, so that its result counts.
 */
function playersToGiveUp(
  { attendance, now }: LeadState,
  activity: TeamLabActivity,
  { lab, reports }: OpenLab,
): readonly NodeId[] {
  const overdue = activity.groups
    .flat()
    .filter((id) => isOverdue(attendance, id, now) && availabilityOf(attendance, id) !== 'hidden')
    .filter((id) => !reports.gone.includes(id) && !activity.gone.includes(id));
  if (overdue.length === 0) return overdue;
  const finished = finishedGroups(lab, activity, reports);
  return overdue.filter((id) => !finished.some(([{ group }]) => group.includes(id)));
}

/** Not if a student's own code has failed, because it would fail again, and not more than `MAX_START_OVERS` times. */
function mayStartOver({ attendance, startOvers }: LeadState, { reports }: OpenLab): boolean {
  const hasCodeFailed = reports.gone.some((id) => reports.playerView(id)?.ownCode && !attendance.absentSince.has(id));
  return !hasCodeFailed && (startOvers?.count ?? 0) < MAX_START_OVERS;
}

export function beginEnding(state: LeadState, { number }: TeamLabActivity, isEarly: boolean): Transition {
  return transition({ ...state, task: { kind: 'ending' } }, { type: 'conclude', round: number, isEarly });
}

/** The lab's faults end with its round. */
export function onConcluded(state: LeadState, round: number, outcome: RoundOutcome | null): Transition {
  const { room, task, hasProjector } = state;
  const activity = votedOf(room.lesson);
  if (task?.kind !== 'ending' || activity?.number !== round) return transition(state);
  if (outcome === null) return transition({ ...state, task: null });
  const { isDisturbed, ...result } = outcome;
  const ended: VotedActivity = {
    ...activity,
    phase: 'result',
    // Without a projector, all slides are shown at once.
    slide: hasProjector ? 0 : lastSlideOf(result),
    ...(activity.kind === 'lab' && { links: [], isDisturbed: isDisturbed || activity.isDisturbed }),
  };
  return writeActivity({ ...state, task: null, playing: null, startOvers: null }, ended, { result });
}

function withStepOrders(state: LeadState, step: number, orders: readonly NodeOrder[]): LeadState {
  const { playing, lastOrderKey } = state;
  if (playing === null) return state;
  const pending = orders.map((order, i) => ({
    key: lastOrderKey + 1 + i,
    order,
    triesLeft: MAX_ORDER_TRIES,
    isUnderWay: false,
  }));
  return {
    ...state,
    lastOrderKey: lastOrderKey + orders.length,
    playing: { ...playing, orderedStep: step, orders: [...playing.orders, ...pending] },
  };
}

/**
 * An order for a page that doesn't run waits until it does, or until the round has gone on without it. A `stopped` node
 * has a simulated fault, but its page runs.
 */
export function sendOrders(state: LeadState): Transition {
  const { playing, room, attendance } = state;
  const activity = teamLabOf(room.lesson);
  if (playing === null || activity === null || playing.orders.length === 0) return transition(state);
  const effects: LeadEffect[] = [];
  const orders = playing.orders
    .filter(({ order }) => !activity.gone.includes(order.id))
    .map((pending) => {
      const { key, order, triesLeft, isUnderWay } = pending;
      if (isUnderWay || !['ready', 'stopped', 'hidden'].includes(availabilityOf(attendance, order.id))) return pending;
      effects.push({ type: 'order', key, order });
      return { key, order, triesLeft: triesLeft - 1, isUnderWay: true };
    });
  return transition({ ...state, playing: { ...playing, orders } }, ...effects);
}

export function withOrderAnswer(state: LeadState, key: number, refusal: Refusal | null): LeadState {
  const { playing } = state;
  if (playing === null) return state;
  const orders = playing.orders.flatMap((pending) => {
    if (pending.key !== key) return pending;
    // A node gets each order once, whatever it answers. Otherwise it could use up this page's share of the server.
    const hasArrived = refusal === null || refusal.code === 'not-done' || refusal.code === 'no-answer';
    // After `closing`, nobody knows. Only a decision is safe to repeat: a node mustn't crash twice.
    const isDone = hasArrived || (refusal.code === 'closing' && pending.order.do !== 'decide');
    return isDone || pending.triesLeft === 0 ? [] : { ...pending, isUnderWay: false };
  });
  return { ...state, playing: { ...playing, orders } };
}
