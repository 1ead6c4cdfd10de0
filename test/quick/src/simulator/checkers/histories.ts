import * as fc from 'fast-check';
import type { History, Operation, OperationOutcome } from '#src/simulator/checkers/history.ts';
import { keyValueModel, registerModel, type CellAction } from '#src/simulator/checkers/models.ts';
import { parseKeyValueHistory, parseRegisterHistory } from '#src/simulator/checkers/parse-history.ts';
import * as words from '#src/simulator/checkers/history-format.ts';

export type CellOperation = Operation<CellAction>;
type CellHistory = History<CellAction>;

/** A service: its model, its operations, and the format of its histories in files. */
export const REGISTER = {
  model: registerModel,
  key: '',
  nil: null,
  kinds: ['read', 'write', 'cas'],
  write: (history: CellHistory) => words.writeHistory(history, words.REGISTER_VOCABULARY),
  parse: parseRegisterHistory,
};
export const KEY_VALUE = {
  model: keyValueModel,
  key: 'k',
  nil: '',
  kinds: ['read', 'write', 'append', 'cas', 'delete'],
  write: (history: CellHistory) => words.writeHistory(history, words.KEY_VALUE_VOCABULARY),
  parse: parseKeyValueHistory,
};
export type Service = typeof REGISTER | typeof KEY_VALUE;

/** Throws if the text isn't a history. */
export function parsed({ parse }: Service, text: string): CellHistory {
  const result = parse(text);
  if (!result.ok) throw new Error(`line ${result.line}: ${result.problem}`);
  return result.history;
}

/** Few values and little time, so that operations often overlap and agree. */
const INSTANTS = 16;

/** Any history that could be recorded, linearizable or not. Mostly writes, of which few are read. */
export function anyHistory(service: Service, maxLength: number): fc.Arbitrary<CellOperation[]> {
  const { key, nil, kinds } = service;
  const values = fc.constantFrom('1', '2', '3');
  const cells = fc.constantFrom(nil, '1', '2', '3');
  const requests = fc
    .oneof(
      fc.record({ kind: fc.constantFrom('write', 'write', 'write', 'append'), value: values }),
      fc.record({ kind: fc.constant('read'), value: cells }),
      fc.record({ kind: fc.constant('cas'), from: cells, to: values }),
      fc.record({ kind: fc.constant('delete') }),
    )
    .filter(({ kind }) => kinds.includes(kind))
    .map((request) => ({ key, ...request }) as CellAction);
  const outcomes = fc.constantFrom<OperationOutcome>('ok', 'ok', 'ok', 'fail', 'unknown');
  const operation = fc
    .tuple(requests, outcomes, fc.nat(INSTANTS), fc.nat(INSTANTS / 2))
    .map(([action, outcome, calledAt, duration]): CellOperation => {
      const returnedAt = outcome === 'unknown' ? Infinity : calledAt + duration;
      const isTold = action.kind !== 'read' || outcome === 'ok';
      const asked = isTold ? action : ({ key, kind: 'read' } as const);
      return { process: 'p', action: asked, outcome, calledAt, returnedAt };
    });
  return fc.array(operation, { maxLength });
}

/**
 * Linearizability by its definition, for a few operations: tries all sets of operations that can come first,
 * with their states. Does one contain every operation of known outcome?
 */
export function isLinearizable(history: CellHistory, { model }: Service): boolean {
  const reached = new Map([['', { set: 0, state: model.initial }]]);
  const isIn = (set: number, i: number) => (set & (1 << i)) !== 0;
  for (const { set, state } of reached.values()) {
    for (const [i, operation] of history.entries()) {
      const mustWait = history.some(({ returnedAt }, j) => !isIn(set, j) && j !== i && returnedAt < operation.calledAt);
      const next = isIn(set, i) || mustWait ? undefined : model.step(state, operation);
      if (next === undefined) continue;
      const larger = set | (1 << i);
      reached.set(`${larger} ${next}`, { set: larger, state: next });
    }
  }
  return [...reached.values()].some(({ set }) =>
    history.every(({ outcome }, i) => outcome === 'unknown' || isIn(set, i)),
  );
}

/** A second implementation of `prefixUntil`, to test the first. */
export function knownAt(history: CellHistory, end: number): CellOperation[] {
  return history
    .filter(({ calledAt }) => calledAt <= end)
    .map((operation) =>
      operation.returnedAt <= end ? operation : { ...operation, outcome: 'unknown', returnedAt: Infinity },
    );
}
