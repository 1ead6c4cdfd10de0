import type { Operation } from './history.ts';

/** Sequential specifications for the linearizability checker: registers, and a key-value store. */

/** How a service would behave on one machine that never fails and serves one client at a time. */
export interface Model<State, Action> {
  readonly initial: State;
  /**
   * The state after the operation. `undefined` if the operation couldn't have had its outcome in `state`. An unknown
   * outcome is always possible.
   */
  step(state: State, operation: Operation<Action>): State | undefined;
  /** Whether the operation never changes the state, whatever its outcome. */
  isObservation(operation: Operation<Action>): boolean;
  /** Whether the operation is possible in every state, and always leaves the same one. */
  overwrites(operation: Operation<Action>): boolean;
  /** A key for memoising: two states have the same key exactly if no operation can ever tell them apart. */
  stateKey(state: State): string;
  /** Names the operation's partition, such as its key. Operations in different partitions never affect each other. */
  partition(operation: Operation<Action>): string;
  /** The operation in words, such as 'write "1" to the register'. */
  describe(operation: Operation<Action>): string;
  /** The state in words, such as 'the register holds nil'. */
  describeState(state: State, partition: string): string;
}

/** A cell is a register, or one key of a store. `null` is Jepsen's nil, as in a register that was never written. */
export type CellValue = string | null;

/**
 * An operation on a cell. The `value` of a read is its result, and is missing until the read has returned. `cas` is
 * compare-and-set.
 */
export type CellAction = { readonly key: string } & (
  | { readonly kind: 'read'; readonly value?: CellValue }
  | { readonly kind: 'write'; readonly value: CellValue }
  | { readonly kind: 'append'; readonly value: string }
  | { readonly kind: 'cas'; readonly from: CellValue; readonly to: CellValue }
  | { readonly kind: 'delete' }
);

/** Registers that start as nil. Usually a history has only one register, without a name. */
export const registerModel = cellModel(null, (key) =>
  key === '' ? 'the register' : `register ${JSON.stringify(key)}`,
);

/** Each key holds the empty text at the start, and again after it was deleted. */
export const keyValueModel = cellModel('', (key) => `key ${JSON.stringify(key)}`);

function cellModel(initial: CellValue, describeCell: (key: string) => string): Model<CellValue, CellAction> {
  return {
    initial,
    step: (state, operation) => stepCell(initial, state, operation),
    isObservation: ({ action, outcome }) => outcome === 'fail' || action.kind === 'read',
    overwrites: ({ action, outcome }) => outcome !== 'fail' && (action.kind === 'write' || action.kind === 'delete'),
    // The '=' distinguishes nil from the text 'nil'.
    stateKey: (state) => (state === null ? 'nil' : `=${state}`),
    partition: ({ action }) => action.key,
    describe: (operation) => `${describeAction(operation)} ${describeCell(operation.action.key)}`,
    describeState: (state, key) => `${describeCell(key)} holds ${formatValue(state)}`,
  };
}

function stepCell(
  initial: CellValue,
  state: CellValue,
  { action, outcome }: Operation<CellAction>,
): CellValue | undefined {
  // A failed compare-and-set saw another value. Other failures say nothing about the state.
  if (outcome === 'fail') return action.kind === 'cas' && state === action.from ? undefined : state;
  switch (action.kind) {
    case 'read':
      return outcome === 'unknown' || action.value === state ? state : undefined;
    case 'write':
      return action.value;
    case 'append':
      return (state ?? '') + action.value;
    case 'cas':
      if (state === action.from) return action.to;
      return outcome === 'unknown' ? state : undefined;
    case 'delete':
      return initial;
  }
}

function describeAction({ action, outcome }: Operation<CellAction>): string {
  const suffix = outcome === 'ok' ? '' : outcome === 'fail' ? ' (refused)' : ' (outcome unknown)';
  switch (action.kind) {
    case 'read':
      return action.value === undefined ? `read${suffix} of` : `read ${formatValue(action.value)} from`;
    case 'write':
      return `write ${formatValue(action.value)}${suffix} to`;
    case 'append':
      return `append ${formatValue(action.value)}${suffix} to`;
    case 'cas':
      return `compare-and-set from ${formatValue(action.from)} to ${formatValue(action.to)}${suffix} of`;
    case 'delete':
      return `delete${suffix} of`;
  }
}

/** Appends make texts long, so only the end of a text is shown, which has the latest appends. */
const MAX_PRINTED_CHARACTERS = 60;

function formatValue(value: CellValue): string {
  if (value === null) return 'nil';
  return value.length <= MAX_PRINTED_CHARACTERS
    ? JSON.stringify(value)
    : `…${JSON.stringify(value.slice(-MAX_PRINTED_CHARACTERS))}`;
}
