import { canMakeItsPoint, finishedGroups, nextMove, ordersOf, type Progress, scriptOf } from '../lab-kit/director.ts';
import { canonicalRules } from '../../node/network/link-rule.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import { NOT_PLAYED } from '../../room/lesson/lesson.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Refusal } from '../../node/wire/signaling-messages.ts';
import { availabilityOf, isOverdue } from './presence.ts';
import { type Effect, type LeadState, only, type OpenLab, type Playing, positionOf } from './state.ts';
import { type RequestId, type Transition, write } from './state.ts';

/** From the first step of a round to its end: the script, its orders, and players who aren't there. */

/** An order is retried several times a second, for about ten seconds: its node may not know the round yet. */
const MAX_TRIES = 50;

/** A page that may owe a step's orders waits this long, in case another page is sending them. */
const TAKE_OVER_MS: Milliseconds = 3_000;

/** Any other page waits for longer than an order can take. By then, the page that began the step has been closed. */
const LATE_TAKE_OVER_MS: Milliseconds = 40_000;

/** After this many new starts in a row, a round goes on with those who are left. If it can't, the teacher decides. */
export const MAX_NEW_STARTS = 3;

/** Follows the lesson into its next step, its next round, or out of it. */
export function followRound(state: LeadState): LeadState {
  const { lesson, playing, now } = state;
  const { number, step } = lesson;
  if (lesson.phase !== 'play') return { ...state, playing: null };
  if (playing?.number === number && playing.step === step) return state;
  const { orders, isDisturbed } = playing?.number === number ? playing : { orders: [], isDisturbed: false };
  const takeOverAt = now + (state.mayOweOrders ? TAKE_OVER_MS : LATE_TAKE_OVER_MS);
  const next = { number, step, isOrdering: false, takeOverAt, orders, isDisturbed };
  return { ...state, mayOweOrders: false, playing: next };
}

/** This page has tried to begin a step, and doesn't know whether it has. If so, it owes the step's orders. */
export function withStepInDoubt(state: LeadState, step: number): LeadState {
  const { playing, now } = state;
  if (playing?.step !== step) return { ...state, mayOweOrders: true };
  return { ...state, playing: { ...playing, takeOverAt: now + TAKE_OVER_MS } };
}

export function continuePlaying(state: LeadState, playing: Playing, open: OpenLab): Transition {
  const { lesson, now } = state;
  const { lab, reports } = open;
  if (playing.isDisturbed && !lesson.isDisturbed) return write(state, { isDisturbed: true }, { by: 'lead' });

  const absent = playersToGiveUp(state, open);
  if (absent.length > 0) return write(state, { gone: [...reports.gone, ...absent].sort() }, { by: 'lead' });
  const groups = reports.groups();
  if (!canMakeItsPoint(lab, lesson.groups, groups) && mayStartOver(state, open)) {
    // Going back to the answers comes first, so that only one of the teacher's pages starts the new round.
    const changes = { ...NOT_PLAYED, phase: 'answers', gone: reports.gone } as const;
    return write(state, changes, { by: 'lead', followUp: { do: 'start', isNewStart: true } });
  }
  if (groups.length === 0) return only(state);

  const { progress, orders, isOver } = nextMove(lab, lesson.settings, lesson, reports);
  if (isOver) return end(state, [], false);
  if (progress.step > lesson.step)
    return write(
      state,
      { ...progress, hasActed: orders.length === 0 },
      { by: 'lead', followUp: { do: 'order', step: progress.step, orders } },
    );
  if (progress !== lesson && textOf(progress) !== textOf(lesson)) return write(state, progress, { by: 'lead' });

  if (!lesson.hasActed && playing.isOrdering && playing.orders.length === 0)
    return write(state, { hasActed: true }, { by: 'lead' });
  if (!lesson.hasActed && !playing.isOrdering && now >= playing.takeOverAt)
    return only(withStepOrders(state, ordersOf(scriptOf(lab, lesson.settings)[lesson.step]!, groups)));
  return only(withDefaultChoices(state, hiddenChoosers(state, open)));
}

/** The server sends rules back with their fields in its own order, which is no reason to write them again. */
const textOf = ({ links, gone }: Progress): string => JSON.stringify([canonicalRules(links), gone]);

/** Those whose pages haven't run for too long. If their group has finished, they've done their part, and it counts. */
function playersToGiveUp({ lesson, attendance, now }: LeadState, { lab, reports }: OpenLab): readonly NodeId[] {
  const overdue = lesson.groups
    .flat()
    .filter((id) => isOverdue(attendance, id, now) && availabilityOf(attendance, id) !== 'hidden')
    .filter((id) => !reports.gone.includes(id) && !lesson.gone.includes(id));
  if (overdue.length === 0) return overdue;
  const finished = finishedGroups(lab, lesson, reports);
  return overdue.filter((id) => !finished.some(([{ group }]) => group.includes(id)));
}

/** A node that still runs plays on without its student. Choices that only the script or a timeout makes are left alone. */
function hiddenChoosers({ attendance, now }: LeadState, { lab, reports }: OpenLab): OpenLab['reports']['open'] {
  return reports.open.filter(
    ({ id, question }) => isOverdue(attendance, id, now) && lab.choices?.[question]?.classmate !== undefined,
  );
}

/** A student's code that has failed would fail again. */
function mayStartOver({ attendance, setback }: LeadState, { reports }: OpenLab): boolean {
  const hasCodeFailed = reports.gone.some((id) => reports.of(id)?.ownCode && !attendance.absentSince.has(id));
  return !hasCodeFailed && (setback?.newStarts ?? 0) < MAX_NEW_STARTS;
}

export function end(state: LeadState, requests: readonly RequestId[], isEarly: boolean): Transition {
  const { lesson } = state;
  return only(
    { ...state, task: { kind: 'ending', at: positionOf(lesson), requests, outcome: null } },
    { type: 'conclude', round: lesson.number, isEarly },
  );
}

export function withStepOrders(state: LeadState, orders: readonly NodeOrder[]): LeadState {
  return state.playing ? withOrders({ ...state, playing: { ...state.playing, isOrdering: true } }, orders) : state;
}

/** These are tried once. A later try might answer the next question, for a student who is back by then. */
export function withDefaultChoices(state: LeadState, questions: OpenLab['reports']['open']): LeadState {
  const isPending = (id: NodeId, question: string) =>
    state.playing?.orders.some(({ order }) => order.do === 'decide' && order.id === id && order.question === question);
  const orders = questions.flatMap(({ id, question }): NodeOrder[] =>
    isPending(id, question) ? [] : [{ do: 'decide', id, question, choice: null }],
  );
  return withOrders(state, orders, 1);
}

function withOrders(state: LeadState, orders: readonly NodeOrder[], triesLeft = MAX_TRIES): LeadState {
  const { playing, lastOrderKey } = state;
  if (playing === null || orders.length === 0) return state;
  const pending = orders.map((order, i) => ({ key: lastOrderKey + 1 + i, order, triesLeft, isUnderWay: false }));
  return {
    ...state,
    lastOrderKey: lastOrderKey + orders.length,
    playing: { ...playing, orders: [...playing.orders, ...pending] },
  };
}

/** An order for a page that doesn't run waits until it does, or until the round has gone on without it. */
export function sendOrders(state: LeadState): Transition {
  const { playing, lesson, attendance } = state;
  if (playing === null || playing.orders.length === 0) return only(state);
  const effects: Effect[] = [];
  const orders = playing.orders
    .filter(({ order }) => !lesson.gone.includes(order.id))
    .map((pending) => {
      const { key, order, triesLeft, isUnderWay } = pending;
      if (isUnderWay || !['ready', 'stopped', 'hidden'].includes(availabilityOf(attendance, order.id))) return pending;
      effects.push({ type: 'order', key, order });
      return { key, order, triesLeft: triesLeft - 1, isUnderWay: true };
    });
  return only({ ...state, playing: { ...playing, orders } }, ...effects);
}

export function orderAnswered(state: LeadState, key: number, refusal: Refusal | null): LeadState {
  const { playing } = state;
  if (playing === null) return state;
  const orders = playing.orders.flatMap((pending) => {
    if (pending.key !== key) return pending;
    // Without an answer, it may have been carried out. Only a decision can be repeated: a node mustn't crash twice.
    const isDone = refusal === null || (refusal.code === 'closing' && pending.order.do !== 'decide');
    return isDone || pending.triesLeft === 0 ? [] : { ...pending, isUnderWay: false };
  });
  return { ...state, playing: { ...playing, orders } };
}
