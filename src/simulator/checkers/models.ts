import type { Operation } from './history.ts';

/** A service on one machine that never fails and serves one client at a time. */
export interface Model<State, Action> {
  readonly initial: State;
  /** `undefined` if `operation` couldn't have had its outcome in `state`. An unknown outcome is always possible. */
  step(state: State, operation: Operation<Action>): State | undefined;
  /** Whether the operation never changes the state, whatever its outcome. */
  isObservation(operation: Operation<Action>): boolean;
  /** Whether the operation is possible in every state, and always leaves the same one. */
  overwrites(operation: Operation<Action>): boolean;
  /** The same text for two states exactly if no operation can ever tell them apart. */
  identity(state: State): string;
  /** Operations in different partitions never affect each other. */
  partition(operation: Operation<Action>): string;
  /** Completes 'process 3 …'. */
  describe(operation: Operation<Action>): string;
  /** Completes 'then …'. */
  describeState(state: State, partition: string): string;
}

/** `null` is nil, as in a register that was never written. */
export type Cell = string | null;

/** The `value` of a read is its result, and is missing while it's open. */
export type CellAction = { readonly key: string } & (
  | { readonly kind: 'read'; readonly value?: Cell }
  | { readonly kind: 'write'; readonly value: Cell }
  | { readonly kind: 'append'; readonly value: string }
  | { readonly kind: 'cas'; readonly from: Cell; readonly to: Cell }
  | { readonly kind: 'delete' }
);

/** Registers that start as nil. Usually a history has only one register, without a name. */
export const registerModel = cellModel(null, (key) =>
  key === '' ? 'the register' : `register ${JSON.stringify(key)}`,
);

/** Each key holds the empty text at the start, and again after it was deleted. */
export const keyValueModel = cellModel('', (key) => `key ${JSON.stringify(key)}`);

function cellModel(initial: Cell, nameOf: (key: string) => string): Model<Cell, CellAction> {
  return {
    initial,
    step: (state, operation) => stepCell(initial, state, operation),
    isObservation: ({ action, outcome }) => outcome === 'fail' || action.kind === 'read',
    overwrites: ({ action, outcome }) => outcome !== 'fail' && (action.kind === 'write' || action.kind === 'delete'),
    // The '=' distinguishes nil from the text 'nil'.
    identity: (state) => (state === null ? 'nil' : `=${state}`),
    partition: ({ action }) => action.key,
    describe: (operation) => `${describeAction(operation)} ${nameOf(operation.action.key)}`,
    describeState: (state, key) => `${nameOf(key)} holds ${show(state)}`,
  };
}

function stepCell(initial: Cell, state: Cell, { action, outcome }: Operation<CellAction>): Cell | undefined {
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
      return action.value === undefined ? `read${suffix} of` : `read ${show(action.value)} from`;
    case 'write':
      return `write ${show(action.value)}${suffix} to`;
    case 'append':
      return `append ${show(action.value)}${suffix} to`;
    case 'cas':
      return `compare-and-set from ${show(action.from)} to ${show(action.to)}${suffix} of`;
    case 'delete':
      return `delete${suffix} of`;
  }
}

/** Appends make texts long, so only the end of a text is shown, which has the latest appends. */
const SHOWN_CHARACTERS = 60;

function show(value: Cell): string {
  if (value === null) return 'nil';
  return value.length <= SHOWN_CHARACTERS
    ? JSON.stringify(value)
    : `…${JSON.stringify(value.slice(-SHOWN_CHARACTERS))}`;
}
