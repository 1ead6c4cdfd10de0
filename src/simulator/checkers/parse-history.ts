import type { History, Operation } from './history.ts';
import type { CellValue, CellAction } from './models.ts';
import {
  type Edn,
  type HistoryLine,
  isKeyword,
  KEY_VALUE_VOCABULARY,
  MalformedHistoryError,
  readHistoryLine,
  REGISTER_VOCABULARY,
  type HistoryVocabulary,
} from './history-format.ts';

/**
 * Reads a history file in Jepsen's format. Each line is a client's call or its result, written in EDN, Clojure's data
 * notation. This file pairs them up into operations, and `history-format.ts` reads the single lines. A `CellAction` is
 * a read or a change of one register or key, and a vocabulary has the file's names for these actions.
 */

/** An operation's `calledAt` and `returnedAt` are line numbers, from 1. */
export type ParsedHistory =
  | { readonly ok: true; readonly history: History<CellAction> }
  | { readonly ok: false; readonly line: number; readonly problem: string };

export function parseRegisterHistory(text: string): ParsedHistory {
  return parseHistory(text, REGISTER_VOCABULARY);
}

export function parseKeyValueHistory(text: string): ParsedHistory {
  return parseHistory(text, KEY_VALUE_VOCABULARY);
}

function parseHistory(text: string, vocabulary: HistoryVocabulary): ParsedHistory {
  const pairer = new OperationPairer(vocabulary);
  const lines = text.split('\n');
  for (const [i, line] of lines.entries()) {
    try {
      const parsedLine = readHistoryLine(line);
      if (parsedLine !== undefined) pairer.addLine(parsedLine, i + 1);
    } catch (error) {
      if (!(error instanceof MalformedHistoryError)) throw error;
      return { ok: false, line: i + 1, problem: error.message };
    }
  }
  const history = pairer.finish();
  if (history.length > 0) return { ok: true, history };
  return { ok: false, line: lines.length, problem: 'The file ends, and no operation was in it.' };
}

/** A call that has no result yet. `f` is Jepsen's field for the kind of operation, such as `read`. */
interface OpenCall {
  readonly action: CellAction;
  readonly f: string;
  readonly calledAt: number;
}

/** Matches each result with its call. A process does one thing at a time. */
class OperationPairer {
  readonly #vocabulary: HistoryVocabulary;
  readonly #operations: Operation<CellAction>[] = [];
  readonly #openCalls = new Map<string, OpenCall>();

  constructor(vocabulary: HistoryVocabulary) {
    this.#vocabulary = vocabulary;
  }

  addLine(line: HistoryLine, lineNumber: number): void {
    const { process, f } = line;
    const open = this.#openCalls.get(process);
    if (line.type === 'invoke') {
      if (open !== undefined) {
        throw new MalformedHistoryError(
          `Process ${process} asks again before it has heard of what it asked in line ${open.calledAt}.`,
        );
      }
      this.#openCalls.set(process, { action: this.#parseAction(line), f, calledAt: lineNumber });
      return;
    }
    if (open === undefined) throw new MalformedHistoryError(`Process ${process} is told what it never asked.`);
    if (f !== open.f) {
      throw new MalformedHistoryError(
        `Process ${process} is told of :${f}, but in line ${open.calledAt} it asked for :${open.f}.`,
      );
    }
    this.#openCalls.delete(process);
    this.#addResult(line, open, lineNumber);
  }

  /** Returns the history. Calls that never got a result have an unknown outcome. */
  finish(): History<CellAction> {
    for (const [process, open] of this.#openCalls) this.#addUnknown(process, open);
    return this.#operations;
  }

  #addResult(line: HistoryLine, open: OpenCall, returnedAt: number): void {
    const { process, type } = line;
    const { calledAt, action } = open;
    // `info` is Jepsen's word for an unknown outcome.
    if (type === 'info') {
      this.#addUnknown(process, open);
    } else if (type === 'ok') {
      const answeredAction = this.#withResult(line, action);
      this.#operations.push({ process, action: answeredAction, outcome: 'ok', calledAt, returnedAt });
    } else if (action.kind === 'cas' && !isFailureReason(line.value)) {
      // The compare-and-set saw another value. Other failures had no effect and say nothing about the state, so they're
      // left out. `withResult` is only called for its checks.
      this.#withResult(line, action);
      this.#operations.push({ process, action, outcome: 'fail', calledAt, returnedAt });
    }
  }

  #addUnknown(process: string, { action, calledAt }: OpenCall): void {
    this.#operations.push({
      process,
      action,
      outcome: 'unknown',
      calledAt,
      returnedAt: Infinity,
    });
  }

  #parseAction(line: HistoryLine): CellAction {
    const kind = this.#vocabulary.kinds.get(line.f);
    if (kind === undefined) {
      const knownNames = [...this.#vocabulary.kinds.keys()].map((f) => `:${f}`).join(', ');
      throw new MalformedHistoryError(`This model has no :${line.f}; it has ${knownNames}.`);
    }
    const key = this.#parseKey(line);
    if (kind === 'read' || kind === 'delete') return { kind, key };
    if (kind === 'cas') return { kind, key, ...this.#parseCasValues(line.value) };
    const value = this.#parseCellValue(line.value);
    if (kind === 'write') return { kind, key, value };
    return { kind, key, value: value ?? '' };
  }

  /**
   * The action with its result: a read gets its value. For other actions, the result's line must repeat the call's.
   * Throws `MalformedHistoryError` if it doesn't.
   */
  #withResult(line: HistoryLine, calledAction: CellAction): CellAction {
    if (this.#parseKey(line) !== calledAction.key) {
      throw new MalformedHistoryError(`Process ${line.process} is told of another key than it asked for.`);
    }
    if (calledAction.kind === 'read') return { ...calledAction, value: this.#parseCellValue(line.value) };
    if (!isSameAction(this.#parseAction(line), calledAction)) {
      throw new MalformedHistoryError(`Process ${line.process} is told of another value than it asked for.`);
    }
    return calledAction;
  }

  #parseKey({ key }: HistoryLine): string {
    if (typeof key === 'string') return key;
    if (!this.#vocabulary.needsKeys) return '';
    throw new MalformedHistoryError('The :key is missing: a text or a number.');
  }

  #parseCellValue(value: Edn): CellValue {
    if (value === null) return this.#vocabulary.nil;
    if (typeof value === 'string') return value;
    throw new MalformedHistoryError('A value is nil, a number or a text.');
  }

  #parseCasValues(value: Edn): { readonly from: CellValue; readonly to: CellValue } {
    if (!Array.isArray(value) || value.length !== 2) {
      throw new MalformedHistoryError('A :cas has two values: [from to].');
    }
    const [from, to] = value as [Edn, Edn];
    return { from: this.#parseCellValue(from), to: this.#parseCellValue(to) };
  }
}

/** Whether a result gives the reason for a failure, such as `:timed-out`, in place of a value. */
function isFailureReason(value: Edn): boolean {
  return isKeyword(value);
}

function isSameAction(a: CellAction, b: CellAction): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
