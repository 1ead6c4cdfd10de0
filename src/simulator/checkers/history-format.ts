import type { History, Operation } from './history.ts';
import type { CellValue, CellAction } from './models.ts';

/**
 * Jepsen's file format for histories, which has one line of EDN for each call and each result. This file writes whole
 * histories, and reads single lines for `parse-history.ts`. A `CellAction` is a read or a change of one cell, which is
 * a register or a store's key.
 */

/** The call or the return of an operation, which becomes one line. */
interface CallOrReturn {
  readonly at: number;
  readonly isCall: boolean;
  readonly operation: Operation<CellAction>;
}

/**
 * Writes a history as lines that `parse-history.ts` reads. A checker only asks which operations returned before others
 * were called, so the order of the lines replaces the times. At the same instant, calls come before returns, because
 * those operations are concurrent.
 *
 * @throws {RangeError} if the vocabulary can't express an operation or a value
 */
export function writeHistory(history: History<CellAction>, vocabulary: HistoryVocabulary): string {
  const events = history.flatMap((operation): CallOrReturn[] => [
    { at: operation.calledAt, isCall: true, operation },
    { at: operation.returnedAt, isCall: false, operation },
  ]);
  // A stable sort keeps the history's order where time and kind are the same.
  events.sort((a, b) => (a.at === b.at ? Number(b.isCall) - Number(a.isCall) : a.at - b.at));
  const writer = new LineWriter(vocabulary, new Set(history.map(({ process }) => process)));
  return events.map((event) => writer.formatLine(event)).join('');
}

class LineWriter {
  readonly #vocabulary: HistoryVocabulary;
  /** All process names, including those that were made up. */
  readonly #usedNames: Set<string>;
  readonly #namesByOpenOperation = new Map<Operation<CellAction>, string>();
  /** For each process, its names that no open operation is using. */
  readonly #freeNames = new Map<string, string[]>();

  constructor(vocabulary: HistoryVocabulary, processes: ReadonlySet<string>) {
    this.#vocabulary = vocabulary;
    this.#usedNames = new Set(processes);
    // Readers skip the lines of the process 'nemesis', so a client with that name must get another.
    for (const process of processes) {
      this.#freeNames.set(process, process === NEMESIS ? [] : [process]);
    }
  }

  formatLine({ isCall, operation }: CallOrReturn): string {
    const { action, outcome } = operation;
    const type: LineType = isCall ? 'invoke' : outcome === 'unknown' ? 'info' : outcome;
    const process = isCall ? this.#acquireName(operation) : this.#releaseName(operation);
    const head = `:process ${writeEdnText(process)}, :type :${type}, :f :${this.#operationName(action.kind)}`;
    return `{${head}${this.#formatKey(action)}, :value ${this.#formatValue(action, isCall)}}\n`;
  }

  #operationName(kind: CellAction['kind']): string {
    for (const [word, wordKind] of this.#vocabulary.kinds) if (wordKind === kind) return word;
    throw new RangeError(`this model has no word for ${kind}`);
  }

  #formatKey({ key }: CellAction): string {
    const omitsKey = key === '' && !this.#vocabulary.needsKeys;
    return omitsKey ? '' : `, :key ${writeEdnText(key)}`;
  }

  /**
   * A process does one thing at a time. If it calls again before it has a reply, because its client gave up,
   * it gets another name, as in Jepsen.
   */
  #acquireName(operation: Operation<CellAction>): string {
    const { process } = operation;
    const name = this.#freeNames.get(process)!.pop() ?? this.#newName(process);
    this.#namesByOpenOperation.set(operation, name);
    return name;
  }

  #releaseName(operation: Operation<CellAction>): string {
    const name = this.#namesByOpenOperation.get(operation)!;
    this.#namesByOpenOperation.delete(operation);
    this.#freeNames.get(operation.process)!.push(name);
    return name;
  }

  #newName(process: string): string {
    let suffix = 2;
    while (this.#usedNames.has(`${process}/${suffix}`)) suffix += 1;
    const name = `${process}/${suffix}`;
    this.#usedNames.add(name);
    return name;
  }

  #formatValue(action: CellAction, isCall: boolean): string {
    switch (action.kind) {
      case 'read':
        return isCall || action.value === undefined ? 'nil' : this.#formatCellValue(action.value);
      case 'write':
      case 'append':
        return this.#formatCellValue(action.value);
      case 'cas':
        return `[${this.#formatCellValue(action.from)} ${this.#formatCellValue(action.to)}]`;
      case 'delete':
        return 'nil';
    }
  }

  #formatCellValue(value: CellValue): string {
    if (value === this.#vocabulary.nil) return 'nil';
    if (value === null) throw new RangeError('this model has no nil');
    return writeEdnText(value);
  }
}

/** Jepsen's words: `invoke` is a call, and the others are results. `info` means that the outcome is unknown. */
type LineType = 'invoke' | 'ok' | 'fail' | 'info';

/** One line of a history: a client's call, or its result. */
export interface HistoryLine {
  readonly process: string;
  readonly type: LineType;
  /** Jepsen's field for the kind of operation: `read`, `write`, … */
  readonly f: string;
  readonly key: Edn | undefined;
  readonly value: Edn;
}

const LINE_TYPES: readonly string[] = ['invoke', 'ok', 'fail', 'info'] satisfies LineType[];

/** What Jepsen's log puts before each line of a history. */
const LOG_PREFIX = /^INFO\s+jepsen\.util\s+-\s+/;

/** The process under which Jepsen logs the faults that it injects. Those lines are not operations. */
const NEMESIS = 'nemesis';

/**
 * Reads one line, which is a map or four columns. Returns `undefined` for a blank line, a comment or a fault.
 *
 *     {:process 0, :type :invoke, :f :cas, :key "a", :value [1 2]}
 *     0   :invoke   :cas   [1 2]
 *
 * Throws `MalformedHistoryError`.
 */
export function readHistoryLine(text: string): HistoryLine | undefined {
  const content = text.replace(LOG_PREFIX, '').trim();
  if (content === '' || content.startsWith(';')) return undefined;
  const values = readEdn(content);
  const line = values.length === 1 ? readMap(values[0]!) : readColumns(values);
  return line.process === NEMESIS ? undefined : line;
}

function readMap(value: Edn): HistoryLine {
  if (!isMap(value)) {
    throw new MalformedHistoryError('This is neither a map nor a process, a type, an operation and a value.');
  }
  for (const name of ['process', 'type', 'f']) {
    if (!value.has(name)) throw new MalformedHistoryError(`:${name} is missing.`);
  }
  return {
    process: readProcess(value.get('process')!),
    type: readType(value.get('type')!),
    f: readKeyword(value.get('f')!),
    key: value.get('key'),
    value: value.get('value') ?? null,
  };
}

function readColumns(values: readonly Edn[]): HistoryLine {
  if (values.length !== 4) {
    throw new MalformedHistoryError(
      `A line has four columns (process, type, operation, value); this one has ${values.length}.`,
    );
  }
  const [process, type, f, value] = values as [Edn, Edn, Edn, Edn];
  return {
    process: readProcess(process),
    type: readType(type),
    f: readKeyword(f),
    key: undefined,
    value,
  };
}

function readProcess(value: Edn): string {
  if (typeof value === 'string') return value;
  if (isKeyword(value)) return value.keyword;
  throw new MalformedHistoryError('A process is a number or a name.');
}

function readType(value: Edn): LineType {
  const word = readKeyword(value);
  if (!LINE_TYPES.includes(word)) {
    throw new MalformedHistoryError(`:${word} is no type: it is :invoke, :ok, :fail or :info.`);
  }
  return word as LineType;
}

function readKeyword(value: Edn): string {
  if (isKeyword(value)) return value.keyword;
  throw new MalformedHistoryError('The type and the operation are keywords, such as :invoke and :read.');
}

/**
 * The part of EDN, Clojure's data notation, that histories use: nil, numbers, texts, keywords, vectors and
 * maps. Numbers stay texts, because nobody calculates with them.
 */
export type Edn = null | string | EdnKeyword | readonly Edn[] | EdnMap;

export interface EdnKeyword {
  readonly keyword: string;
}

/** The keys are keywords without their colon. */
export type EdnMap = ReadonlyMap<string, Edn>;

/** The text can't be read. The message is a sentence that says why. */
export class MalformedHistoryError extends Error {
  override readonly name = 'MalformedHistoryError';
}

/** Protects the call stack from hostile files. No real history nests its values this deeply. */
const MAX_DEPTH = 16;

/** A bracket, a string, a bare word, or a quote that's never closed. Spaces and commas only separate them. */
const TOKENS = /([[\]{}])|("(?:[^"\\]|\\.)*")|([^\s,[\]{}"]+)|(")/gsu;
const NUMBER = /^[+-]?\d+(\.\d+)?$/;
const KEYWORD = /^:[^:]+$/;

const ESCAPES = new Map([
  ['n', '\n'],
  ['t', '\t'],
  ['r', '\r'],
]);

function readEdn(text: string): Edn[] {
  const tokens = tokenize(text);
  const values: Edn[] = [];
  while (tokens.length > 0) values.push(readValue(tokens, 0));
  return values;
}

export function isKeyword(value: Edn): value is EdnKeyword {
  return value !== null && typeof value === 'object' && 'keyword' in value;
}

function isMap(value: Edn): value is EdnMap {
  return value instanceof Map;
}

/** Returns the tokens in reverse, so that `pop` takes the next one. */
function tokenize(text: string): string[] {
  const tokens: string[] = [];
  for (const [token, , , , openQuote] of text.matchAll(TOKENS)) {
    if (openQuote !== undefined) throw new MalformedHistoryError('A quote is opened and never closed.');
    tokens.push(token);
  }
  return tokens.reverse();
}

function readValue(tokens: string[], depth: number): Edn {
  if (depth > MAX_DEPTH) throw new MalformedHistoryError(`Values lie more than ${MAX_DEPTH} deep.`);
  const token = tokens.pop();
  if (token === undefined) throw new MalformedHistoryError('The line ends within a value.');
  if (token === '[') return readUntil(']', tokens, depth);
  if (token === '{') return toMap(readUntil('}', tokens, depth));
  if (token.startsWith('"')) return unescape(token.slice(1, -1));
  if (token === 'nil') return null;
  if (KEYWORD.test(token)) return { keyword: token.slice(1) };
  if (NUMBER.test(token)) return token;
  throw new MalformedHistoryError(`${token} is no value: nil, a number, a "text", a :keyword, [a b] or {:a b}.`);
}

function readUntil(end: ']' | '}', tokens: string[], depth: number): Edn[] {
  const values: Edn[] = [];
  while (tokens.at(-1) !== end) values.push(readValue(tokens, depth + 1));
  tokens.pop();
  return values;
}

function toMap(values: readonly Edn[]): EdnMap {
  const map = new Map<string, Edn>();
  for (let i = 0; i < values.length; i += 2) {
    const key = values[i]!;
    const value = values[i + 1];
    if (!isKeyword(key)) throw new MalformedHistoryError('A map needs a :keyword before each value.');
    if (value === undefined) throw new MalformedHistoryError(`:${key.keyword} has no value.`);
    if (map.has(key.keyword)) throw new MalformedHistoryError(`:${key.keyword} is there twice.`);
    map.set(key.keyword, value);
  }
  return map;
}

/** Whole numbers that other EDN readers accept too. All other texts are quoted. */
const PLAIN_NUMBER = /^(?:0|-?[1-9]\d*)$/;

/** Writes a text on one line, so that `readEdn` can read it back. */
function writeEdnText(text: string): string {
  if (PLAIN_NUMBER.test(text)) return text;
  const escaped = text.replace(/["\\]|\p{Cc}|\p{Cs}/gu, (character) =>
    character === '"' || character === '\\'
      ? `\\${character}`
      : `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `"${escaped}"`;
}

function unescape(text: string): string {
  return text.replace(/\\(u[0-9a-fA-F]{4}|.)/gsu, (_all, escape: string) =>
    escape.length > 1 ? String.fromCharCode(Number.parseInt(escape.slice(1), 16)) : (ESCAPES.get(escape) ?? escape),
  );
}

/** The names of a model's operations in a file, and what nil means to it. */
export interface HistoryVocabulary {
  /** The kind of action for each value of `:f`. If two words mean the same, the first is used for writing. */
  readonly kinds: ReadonlyMap<string, CellAction['kind']>;
  /** If false, a line without a key is about the cell without a name, whose key is the empty text. */
  readonly needsKeys: boolean;
  /** The value that nil in a file stands for. */
  readonly nil: CellValue;
}

export const REGISTER_VOCABULARY: HistoryVocabulary = {
  kinds: new Map([
    ['read', 'read'],
    ['write', 'write'],
    ['cas', 'cas'],
    ['get', 'read'],
    ['put', 'write'],
  ]),
  needsKeys: false,
  nil: null,
};

export const KEY_VALUE_VOCABULARY: HistoryVocabulary = {
  kinds: new Map([
    ['get', 'read'],
    ['put', 'write'],
    ['append', 'append'],
    ['cas', 'cas'],
    ['delete', 'delete'],
  ]),
  needsKeys: true,
  nil: '',
};
