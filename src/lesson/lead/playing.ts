import {
  canMakeItsPoint,
  finishedGroups,
  advanceScript,
  ordersOf,
  type RoundProgress,
  scriptOf,
} from '../lab-kit/director.ts';
import { canonicalRules } from '../../node/network/link-rule.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import { NOT_PLAYED } from '../../room/activity/activity.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Refusal } from '../../node/wire/signaling-messages.ts';
import { availabilityOf, isOverdue } from './presence.ts';
import { type LeadEffect, type LeadState, transition, type OpenLab, type PlayState, positionOf } from './state.ts';
import { type RequestId, type Transition, writeActivity } from './state.ts';

/**
 * What the teacher's page does from the first step of a lab's round to its end. It advances the lab's script (its list
 * of steps), sends each step's orders to nodes (such as ‘crash’ or ‘decide’), and goes on without players who have left
 * or fallen asleep.
 *
 * The activity is the open lab in the room's state, and `writeActivity` asks the server to change it. A teacher may
 * have several pages open. The one that begins a step has to send its orders (it ‘owes’ them), and then sets the
 * activity's `hasActed`. If that page is reloaded or closed before then, another one takes over. The `requester`
 * 'lead' marks a write that the page makes by itself, without a command from the teacher.
 */

/** An order is retried several times a second, for about ten seconds: its node may not know the round yet. */
const MAX_ORDER_TRIES = 50;

/** A page that may owe a step's orders waits this long, in case another page is sending them. */
const TAKE_OVER_MS: Milliseconds = 3_000;

/** Any other page waits for longer than an order can take. By then, the page that began the step must be closed. */
const LATE_TAKE_OVER_MS: Milliseconds = 40_000;

/** After this many fresh starts in a row, a round goes on with those left. If it can't, the teacher decides. */
export const MAX_START_OVERS = 3;

/** Keeps `playing` up to date with the room's activity, when that enters another step or round, or stops playing. */
export function followRound(state: LeadState): LeadState {
  const { activity, playing, now } = state;
  const { number, step } = activity;
  if (activity.phase !== 'play') return { ...state, playing: null };
  if (playing?.number === number && playing.step === step) return state;
  const { orders, isDisturbed } = playing?.number === number ? playing : { orders: [], isDisturbed: false };
  const takeOverAt = now + (state.mayOweOrders ? TAKE_OVER_MS : LATE_TAKE_OVER_MS);
  const nextPlaying = { number, step, isOrdering: false, takeOverAt, orders, isDisturbed };
  return { ...state, mayOweOrders: false, playing: nextPlaying };
}

/** This page has tried to begin a step, and doesn't know whether that worked. If so, it owes the step's orders. */
export function withStepInDoubt(state: LeadState, step: number): LeadState {
  const { playing, now } = state;
  if (playing?.step !== step) return { ...state, mayOweOrders: true };
  return { ...state, playing: { ...playing, takeOverAt: now + TAKE_OVER_MS } };
}

export function continuePlaying(state: LeadState, playing: PlayState, openLab: OpenLab): Transition {
  const { activity, now } = state;
  const { lab, reports } = openLab;
  // A round is disturbed if the teacher has injected a fault by hand.
  if (playing.isDisturbed && !activity.isDisturbed)
    return writeActivity(state, { isDisturbed: true }, { requester: 'lead' });

  const absent = playersToGiveUp(state, openLab);
  if (absent.length > 0)
    return writeActivity(state, { gone: [...reports.gone, ...absent].sort() }, { requester: 'lead' });
  const groups = reports.groups();
  if (!canMakeItsPoint(lab, activity.groups, groups) && mayStartOver(state, openLab)) {
    // The activity first goes back to the phase before `play`. The server accepts that from only one of the teacher's
    // pages, so only that page starts the new round.
    const changes = { ...NOT_PLAYED, phase: 'answers', gone: reports.gone } as const;
    return writeActivity(state, changes, { requester: 'lead', followUp: { do: 'start', isStartOver: true } });
  }
  if (groups.length === 0) return transition(state);

  const { progress, orders, isOver } = advanceScript(lab, activity.settings, activity, reports);
  if (isOver) return beginEnding(state, [], /* isEarly */ false);
  if (progress.step > activity.step)
    return writeActivity(
      state,
      { ...progress, hasActed: orders.length === 0 },
      { requester: 'lead', followUp: { do: 'order', step: progress.step, orders } },
    );
  if (progress !== activity && progressKeyOf(progress) !== progressKeyOf(activity))
    return writeActivity(state, progress, { requester: 'lead' });

  if (!activity.hasActed && playing.isOrdering && playing.orders.length === 0)
    return writeActivity(state, { hasActed: true }, { requester: 'lead' });
  if (!activity.hasActed && !playing.isOrdering && now >= playing.takeOverAt)
    return transition(withStepOrders(state, ordersOf(scriptOf(lab, activity.settings)[activity.step]!, groups)));
  return transition(withDefaultChoices(state, abandonedChoices(state, openLab)));
}

/** For comparing progress. The server reorders the fields of link rules, which is no reason to write them again. */
const progressKeyOf = ({ links, gone }: RoundProgress): string => JSON.stringify([canonicalRules(links), gone]);

/**
 * The players whose pages haven't run for too long. A `hidden` page still runs. Players whose group has finished stay,
 * so that its result counts.
 */
function playersToGiveUp({ activity, attendance, now }: LeadState, { lab, reports }: OpenLab): readonly NodeId[] {
  const overdue = activity.groups
    .flat()
    .filter((id) => isOverdue(attendance, id, now) && availabilityOf(attendance, id) !== 'hidden')
    .filter((id) => !reports.gone.includes(id) && !activity.gone.includes(id));
  if (overdue.length === 0) return overdue;
  const finished = finishedGroups(lab, activity, reports);
  return overdue.filter((id) => !finished.some(([{ group }]) => group.includes(id)));
}

/**
 * The open choices of students who have been away from their pages for too long. Their nodes still run, and will choose
 * as a simulated student would. Choices that only the script or a timeout makes are left alone.
 */
function abandonedChoices(
  { attendance, now }: LeadState,
  { lab, reports }: OpenLab,
): OpenLab['reports']['openChoices'] {
  return reports.openChoices.filter(
    ({ id, question }) => isOverdue(attendance, id, now) && lab.choices?.[question]?.simulatedChoice !== undefined,
  );
}

/** Not if a student's own code has failed, because it would fail again, and not more than `MAX_START_OVERS` times. */
function mayStartOver({ attendance, startOvers }: LeadState, { reports }: OpenLab): boolean {
  const hasCodeFailed = reports.gone.some((id) => reports.playerView(id)?.ownCode && !attendance.absentSince.has(id));
  return !hasCodeFailed && (startOvers?.count ?? 0) < MAX_START_OVERS;
}

export function beginEnding(state: LeadState, requests: readonly RequestId[], isEarly: boolean): Transition {
  const { activity } = state;
  return transition(
    { ...state, task: { kind: 'ending', position: positionOf(activity), requests, outcome: null } },
    { type: 'conclude', round: activity.number, isEarly },
  );
}

export function withStepOrders(state: LeadState, orders: readonly NodeOrder[]): LeadState {
  return state.playing ? withOrders({ ...state, playing: { ...state.playing, isOrdering: true } }, orders) : state;
}

/**
 * Orders nodes to choose for their students. Each order is tried only once: a retry might decide the next question, for
 * a student who is back by then.
 */
export function withDefaultChoices(state: LeadState, questions: OpenLab['reports']['openChoices']): LeadState {
  const isPending = (id: NodeId, question: string) =>
    state.playing?.orders.some(({ order }) => order.do === 'decide' && order.id === id && order.question === question);
  const orders = questions.flatMap(({ id, question }): NodeOrder[] =>
    isPending(id, question) ? [] : [{ do: 'decide', id, question, choice: null }],
  );
  return withOrders(state, orders, /* triesLeft */ 1);
}

function withOrders(state: LeadState, orders: readonly NodeOrder[], triesLeft = MAX_ORDER_TRIES): LeadState {
  const { playing, lastOrderKey } = state;
  if (playing === null || orders.length === 0) return state;
  const pending = orders.map((order, i) => ({ key: lastOrderKey + 1 + i, order, triesLeft, isUnderWay: false }));
  return {
    ...state,
    lastOrderKey: lastOrderKey + orders.length,
    playing: { ...playing, orders: [...playing.orders, ...pending] },
  };
}

/**
 * An order for a page that doesn't run waits until it does, or until the round has gone on without it. A `stopped` node
 * has a simulated fault, but its page runs.
 */
export function sendOrders(state: LeadState): Transition {
  const { playing, activity, attendance } = state;
  if (playing === null || playing.orders.length === 0) return transition(state);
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
    // `closing` means that no answer came, so the order may have been carried out. Only a decision is safe to repeat: a
    // node mustn't crash twice.
    const isDone = refusal === null || (refusal.code === 'closing' && pending.order.do !== 'decide');
    return isDone || pending.triesLeft === 0 ? [] : { ...pending, isUnderWay: false };
  });
  return { ...state, playing: { ...playing, orders } };
}
