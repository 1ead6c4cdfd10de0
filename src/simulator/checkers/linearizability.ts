import { type History, type Operation, prefixUntil } from './history.ts';
import type { Model } from './models.ts';
import { type DeadEnd, MemoryBudget, searchOrder } from './search.ts';

/** The proof that a history isn't linearizable. */
export interface Witness<State, Action> {
  readonly partition: string;
  /** Up to the return before this one, the history is linearizable. */
  readonly breaksAt: Operation<Action>;
  /** An order of this partition's operations that gets as far into the shortest broken prefix as any order can. */
  readonly order: readonly Operation<Action>[];
  /** The model's state after `order`. */
  readonly state: State;
  /**
   * The operation that fits nowhere in `order`. Usually that's `breaksAt`. But if `breaksAt` failed, it may be another
   * operation, whose result `breaksAt` could have explained until the failure was known.
   */
  readonly unexplained: Operation<Action>;
}

export type LinearizabilityResult<State, Action> =
  | { readonly verdict: 'linearizable' }
  | { readonly verdict: 'not linearizable'; readonly witness: Witness<State, Action> }
  | { readonly verdict: 'undecided'; readonly partition: string };

/** Enough memory for two million configurations, or a minute of searching. Real histories need a thousandth of it. */
export const MAX_MEMO_BYTES = 512 * 1024 * 1024;

/**
 * Could one machine that serves one client at a time have given these replies? Deciding that is NP-complete.
 * `undecided` says nothing about the history.
 */
export function checkLinearizability<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
  maxMemoBytes: number = MAX_MEMO_BYTES,
): LinearizabilityResult<State, Action> {
  let witness: Witness<State, Action> | undefined;
  let undecided: string | undefined;
  for (const [partition, operations] of partitions(history, model)) {
    // From now on, only an earlier violation matters.
    const relevant = witness === undefined ? operations : prefixUntil(operations, witness.breaksAt.returnedAt);
    const result = searchOrder(relevant, model, new MemoryBudget(maxMemoBytes));
    if (result.found === 'nothing yet') undecided ??= partition;
    if (result.found !== 'dead end') continue;
    const found = shortestPrefix(relevant, model, result.deadEnd, maxMemoBytes);
    if (witness === undefined || found.breaksAt.returnedAt < witness.breaksAt.returnedAt) {
      witness = { partition, ...found };
    }
  }
  if (witness !== undefined) return { verdict: 'not linearizable', witness };
  if (undecided !== undefined) return { verdict: 'undecided', partition: undecided };
  return { verdict: 'linearizable' };
}

function partitions<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
): Map<string, Operation<Action>[]> {
  const byPartition = new Map<string, Operation<Action>[]>();
  for (const operation of history) {
    const partition = model.partition(operation);
    const members = byPartition.get(partition);
    if (members === undefined) byPartition.set(partition, [operation]);
    else members.push(operation);
  }
  return byPartition;
}

/**
 * Everything before the return that blocked the whole history could be ordered, so no prefix that ends earlier is
 * broken. The one that ends there usually is. But a prefix knows less about open operations, so it may allow what the
 * whole history rules out. A broken prefix stays broken as it grows, so a binary search finds the shortest one.
 */
function shortestPrefix<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
  whole: DeadEnd<State, Action>,
  maxMemoBytes: number,
): Omit<Witness<State, Action>, 'partition'> {
  const candidates = history
    .filter(({ returnedAt }) => returnedAt >= whole.blocked.returnedAt && returnedAt < Infinity)
    .sort((a, b) => a.returnedAt - b.returnedAt);
  let best = { breaksAt: candidates.at(-1)!, deadEnd: whole };
  let from = 0;
  let to = candidates.length - 1;
  // The first guess is nearly always right.
  for (let guess = 0; from < to; guess = (from + to) >> 1) {
    const breaksAt = candidates[guess]!;
    const prefix = prefixUntil(history, breaksAt.returnedAt);
    const result = searchOrder(prefix, model, new MemoryBudget(maxMemoBytes));
    if (result.found === 'dead end') {
      best = { breaksAt, deadEnd: result.deadEnd };
      to = guess;
    } else {
      from = guess + 1;
    }
  }
  const { blocked, order, state } = best.deadEnd;
  const endsWithIt = blocked.returnedAt === best.breaksAt.returnedAt;
  return { breaksAt: endsWithIt ? blocked : best.breaksAt, order, state, unexplained: blocked };
}

const SHOWN_OPERATIONS = 5;

/** @param where puts an instant of the history into words, such as 'line 12' */
export function explain<State, Action>(
  witness: Witness<State, Action>,
  model: Model<State, Action>,
  where: (instant: number) => string,
): string {
  const { breaksAt, unexplained, order, state, partition } = witness;
  const name = (operation: Operation<Action>) => {
    const { process, calledAt, returnedAt } = operation;
    const end = returnedAt === Infinity ? 'still open' : `answered at ${where(returnedAt)}`;
    return `process ${process}: ${model.describe(operation)} (asked at ${where(calledAt)}, ${end})`;
  };
  const lines = [`It breaks at ${where(breaksAt.returnedAt)}, with ${name(breaksAt)}.`];
  if (unexplained !== breaksAt) {
    lines.push(`Had it taken effect, it could have explained ${name(unexplained)}. Now nothing does.`);
  }
  if (order.length > 0) {
    const shown = order.slice(-SHOWN_OPERATIONS);
    lines.push(
      `What was answered before fits into one order. The longest has ${count(order.length)}${order.length > shown.length ? ' and ends with' : ''}:`,
      ...shown.map((operation) => `  ${name(operation)}`),
    );
  }
  const then = order.length > 0 ? 'After that' : 'At the beginning';
  lines.push(
    `${then} ${model.describeState(state, partition)}, so ${unexplained === breaksAt ? 'this answer' : 'that answer'} does not fit there, and no other order has a place for it either.`,
  );
  return lines.join('\n');
}

function count(operations: number): string {
  return operations === 1 ? '1 operation' : `${operations} operations`;
}
