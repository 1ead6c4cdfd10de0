import { type History, type Operation, prefixUntil } from './history.ts';
import type { Model } from './models.ts';
import { type DeadEnd, MemoryBudget, searchOrder } from './search.ts';

/**
 * A linearizability checker, like Jepsen's Knossos, or Porcupine. It splits a history into independent partitions, such
 * as keys, looks for a valid order of each with `search.ts`, and explains the earliest violation.
 */

/** The proof that a history isn't linearizable. */
export interface Witness<State, Action> {
  readonly partition: string;
  /** The history is linearizable until just before this operation returns, and not from then on. */
  readonly breaksAt: Operation<Action>;
  /** The longest valid order that was found for this partition's operations, up to the return of `breaksAt`. */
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

/**
 * The limit for the search's memoised configurations (a set of ordered operations, with the state that it leads to).
 * It's enough for two million, or a minute of searching. Real histories need a thousandth of it.
 */
export const MAX_MEMO_BYTES = 512 * 1024 * 1024;

/**
 * Could one machine that serves one client at a time have given these replies? Deciding that is NP-complete, so the
 * verdict is `undecided` if the search runs out of memory.
 */
export function checkLinearizability<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
  maxMemoBytes: number = MAX_MEMO_BYTES,
): LinearizabilityResult<State, Action> {
  let witness: Witness<State, Action> | undefined;
  let undecidedPartition: string | undefined;
  for (const [partition, operations] of groupByPartition(history, model)) {
    // Once a violation is known, only an earlier one matters.
    const relevant = witness === undefined ? operations : prefixUntil(operations, witness.breaksAt.returnedAt);
    const result = searchOrder(relevant, model, new MemoryBudget(maxMemoBytes));
    // 'nothing yet' means that the memory ran out, and 'dead end' that there's no valid order.
    if (result.found === 'nothing yet') undecidedPartition ??= partition;
    if (result.found !== 'dead end') continue;
    const prefixWitness = shortestPrefix(relevant, model, result.deadEnd, maxMemoBytes);
    if (witness === undefined || prefixWitness.breaksAt.returnedAt < witness.breaksAt.returnedAt) {
      witness = { partition, ...prefixWitness };
    }
  }
  if (witness !== undefined) return { verdict: 'not linearizable', witness };
  if (undecidedPartition !== undefined) return { verdict: 'undecided', partition: undecidedPartition };
  return { verdict: 'linearizable' };
}

function groupByPartition<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
): Map<string, Operation<Action>[]> {
  const byPartition = new Map<string, Operation<Action>[]>();
  for (const operation of history) {
    const partition = model.partition(operation);
    const partitionOperations = byPartition.get(partition);
    if (partitionOperations === undefined) byPartition.set(partition, [operation]);
    else partitionOperations.push(operation);
  }
  return byPartition;
}

/**
 * Finds the shortest prefix of the history that isn't linearizable, given the dead end of the whole history's search.
 *
 * That search found no order that gets past the return of the operation `blocked`. So every prefix that ends before
 * this return is linearizable, and the one that ends with it is usually broken. It may not be, because operations that
 * return later have an unknown outcome in the prefix, which allows more orders. A broken prefix stays broken as it
 * grows, so a binary search finds the shortest.
 */
function shortestPrefix<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
  wholeDeadEnd: DeadEnd<State, Action>,
  maxMemoBytes: number,
): Omit<Witness<State, Action>, 'partition'> {
  const candidates = history
    .filter(({ returnedAt }) => returnedAt >= wholeDeadEnd.blocked.returnedAt && returnedAt < Infinity)
    .sort((a, b) => a.returnedAt - b.returnedAt);
  let best = { breaksAt: candidates.at(-1)!, deadEnd: wholeDeadEnd };
  let low = 0;
  let high = candidates.length - 1;
  // The earliest candidate is nearly always the right one, so it is tried first.
  for (let guess = 0; low < high; guess = (low + high) >> 1) {
    const breaksAt = candidates[guess]!;
    const prefix = prefixUntil(history, breaksAt.returnedAt);
    const result = searchOrder(prefix, model, new MemoryBudget(maxMemoBytes));
    if (result.found === 'dead end') {
      best = { breaksAt, deadEnd: result.deadEnd };
      high = guess;
    } else {
      low = guess + 1;
    }
  }
  const { blocked, order, state } = best.deadEnd;
  const endsWithBlocked = blocked.returnedAt === best.breaksAt.returnedAt;
  return { breaksAt: endsWithBlocked ? blocked : best.breaksAt, order, state, unexplained: blocked };
}

const MAX_LISTED_OPERATIONS = 5;

/** Describes a violation for people. `formatInstant` puts an instant of the history into words, such as 'line 12'. */
export function explain<State, Action>(
  witness: Witness<State, Action>,
  model: Model<State, Action>,
  formatInstant: (instant: number) => string,
): string {
  const { breaksAt, unexplained, order, state, partition } = witness;
  const describe = (operation: Operation<Action>) => {
    const { process, calledAt, returnedAt } = operation;
    const end = returnedAt === Infinity ? 'still open' : `answered at ${formatInstant(returnedAt)}`;
    return `process ${process}: ${model.describe(operation)} (asked at ${formatInstant(calledAt)}, ${end})`;
  };
  const lines = [`It breaks at ${formatInstant(breaksAt.returnedAt)}, with ${describe(breaksAt)}.`];
  if (unexplained !== breaksAt) {
    lines.push(`Had it taken effect, it could have explained ${describe(unexplained)}. Now nothing does.`);
  }
  if (order.length > 0) {
    const listed = order.slice(-MAX_LISTED_OPERATIONS);
    lines.push(
      `What was answered before fits into one order. The longest has ${formatOperationCount(order.length)}${order.length > listed.length ? ' and ends with' : ''}:`,
      ...listed.map((operation) => `  ${describe(operation)}`),
    );
  }
  const opening = order.length > 0 ? 'After that' : 'At the beginning';
  lines.push(
    `${opening} ${model.describeState(state, partition)}, so ${unexplained === breaksAt ? 'this answer' : 'that answer'} does not fit there, and no other order has a place for it either.`,
  );
  return lines.join('\n');
}

function formatOperationCount(operationCount: number): string {
  return operationCount === 1 ? '1 operation' : `${operationCount} operations`;
}
