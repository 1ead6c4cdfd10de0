/** The clients' operations and their outcomes, which is all that a consistency checker sees of a service. */

/**
 * The outcome of an operation, as its client saw it.
 *
 * - `ok`: it took effect once, between its call and its return.
 * - `fail`: it had no effect, and was refused between its call and its return.
 * - `unknown`: the client got no reply. It may have taken effect at any time since its call, may still do so,
 *   or never will. A timeout is `unknown`, never `fail`.
 */
export type OperationOutcome = 'ok' | 'fail' | 'unknown';

export interface Operation<Action> {
  /** The client that called it. 'Process' is Jepsen's word. */
  readonly process: string;
  /** What the client asked for and, for a read, what it got. */
  readonly action: Action;
  readonly outcome: OperationOutcome;
  /** When it was called: a time, or a line in a file. All operations of a history use the same unit. */
  readonly calledAt: number;
  /** When its client learned the outcome, in the same unit. `Infinity` if and only if it's unknown. */
  readonly returnedAt: number;
}

/** The operations may be in any order, because each has its times. */
export type History<Action> = readonly Operation<Action>[];

/**
 * What an observer knew at the instant `end`: operations that hadn't returned by then have an unknown
 * outcome, and later ones don't exist.
 */
export function prefixUntil<Action>(history: History<Action>, end: number): Operation<Action>[] {
  return history
    .filter(({ calledAt }) => calledAt <= end)
    .map((operation) =>
      operation.returnedAt <= end ? operation : { ...operation, outcome: 'unknown', returnedAt: Infinity },
    );
}
