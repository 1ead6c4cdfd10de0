import type { Process } from '../process.ts';

/**
 * In place of the package `idb`, as far as the product uses it. A transaction takes the requests that are made at once,
 * and is applied a moment later as a whole, or not at all. If its page ends before that, it's lost.
 */

type Key = number | string | readonly Key[];

const COMMIT_MS = [1, 12] as const;

/** As in IndexedDB: numbers come before strings, and strings before arrays. */
function compare(a: Key, b: Key): number {
  const rankOf = (key: Key) => ['number', 'string', 'object'].indexOf(typeof key);
  if (typeof a !== 'object' || typeof b !== 'object') return rankOf(a) - rankOf(b) || Number(a > b) - Number(a < b);
  const differences = a.slice(0, b.length).map((item, index) => compare(item, b[index]!));
  return differences.find((difference) => difference !== 0) ?? a.length - b.length;
}

export class KeyRange {
  readonly includes: (key: Key) => boolean;

  private constructor(includes: KeyRange['includes']) {
    this.includes = includes;
  }

  static lowerBound = (lower: Key) => new KeyRange((key) => compare(key, lower) >= 0);
  static upperBound = (upper: Key) => new KeyRange((key) => compare(key, upper) <= 0);
  static bound = (lower: Key, upper: Key) =>
    new KeyRange((key) => compare(key, lower) >= 0 && compare(key, upper) <= 0);
}

interface Row {
  readonly key: Key;
  readonly value: unknown;
}

interface Table {
  readonly keyPath: string | undefined;
  /** By the JSON of their keys. */
  readonly rows: Map<string, Row>;
}

class Stored {
  readonly tables = new Map<string, Table>();
  /** When its latest transaction ends. The next one ends later. */
  busyUntil = 0;
}

/** The databases of one browser, by name. */
export type Databases = Map<string, Stored>;

class Transaction {
  readonly done: Promise<void>;
  readonly #stored: Stored;
  readonly #firstTable: string;
  readonly #requests: (() => void)[] = [];
  readonly #undo: (() => void)[] = [];

  constructor(page: Process, stored: Stored, firstTable: string) {
    this.#stored = stored;
    this.#firstTable = firstTable;
    const { world } = page;
    stored.busyUntil = Math.max(stored.busyUntil, world.now) + page.between(...COMMIT_MS);
    // The browser goes on with it while the page is frozen.
    this.done = new Promise((resolve, reject) =>
      world.at(stored.busyUntil, () => {
        if (!page.isAlive) return;
        const failure = this.#apply();
        page.after(0, () => (failure === null ? resolve() : reject(failure)));
      }),
    );
  }

  get store() {
    return this.objectStore(this.#firstTable);
  }

  commit(): void {}

  objectStore(name: string) {
    const { rows, keyPath } = this.#stored.tables.get(name)!;
    const find = (query?: Key | KeyRange): Row[] => {
      if (query !== undefined && !(query instanceof KeyRange)) return [rows.get(JSON.stringify(query)) ?? []].flat();
      return [...rows.values()].filter(({ key }) => query?.includes(key) ?? true).sort((a, b) => compare(a.key, b.key));
    };
    const replace = (key: Key, row: Row | undefined): void => {
      const id = JSON.stringify(key);
      const set = (to: Row | undefined) => (to ? rows.set(id, to) : rows.delete(id));
      const before = rows.get(id);
      this.#undo.push(() => set(before));
      set(row);
    };
    const write = (mayOverwrite: boolean) => (given: object, givenKey?: Key) => {
      const row = { key: givenKey ?? (Reflect.get(given, keyPath!) as Key), value: structuredClone(given) };
      return this.#request(() => {
        if (!mayOverwrite && find(row.key).length > 0) throw new DOMException('The key exists.', 'ConstraintError');
        replace(row.key, row);
      });
    };
    return {
      put: write(true),
      add: write(false),
      delete: (query: Key | KeyRange) => this.#request(() => find(query).forEach(({ key }) => replace(key, undefined))),
      count: (query?: KeyRange) => this.#request(() => find(query).length),
      get: (key: Key) => this.#request(() => structuredClone(find(key)[0]?.value)),
      getAll: (query?: KeyRange) => this.#request(() => structuredClone(find(query).map(({ value }) => value))),
      getAllKeys: (query?: KeyRange) => this.#request(() => find(query).map(({ key }) => key)),
    };
  }

  #request<Result>(act: () => Result): Promise<Result> {
    let result: Result;
    this.#requests.push(() => (result = act()));
    return this.done.then(() => result);
  }

  #apply(): unknown {
    try {
      for (const request of this.#requests) request();
      return null;
    } catch (error) {
      for (const undo of this.#undo.toReversed()) undo();
      return error;
    }
  }
}

class Database {
  readonly name: string;
  readonly #page: Process;
  readonly #stored: Stored;
  #isClosed = false;

  constructor(page: Process, name: string, stored: Stored) {
    this.#page = page;
    this.name = name;
    this.#stored = stored;
  }

  readonly objectStoreNames = { contains: (name: string) => this.#stored.tables.has(name) };

  createObjectStore(name: string, { keyPath }: { keyPath?: string } = {}): void {
    this.#stored.tables.set(name, { keyPath, rows: new Map() });
  }

  transaction(tables: string | readonly string[]): Transaction {
    if (this.#isClosed) throw new DOMException('The connection is closing.', 'InvalidStateError');
    return new Transaction(this.#page, this.#stored, [tables].flat()[0]!);
  }

  readonly add = async (table: string, value: object, key: Key) => this.transaction(table).store.add(value, key);
  readonly count = async (table: string, query: KeyRange) => this.transaction(table).store.count(query);
  readonly get = async (table: string, key: Key) => this.transaction(table).store.get(key);
  readonly getAll = async (table: string) => this.transaction(table).store.getAll();

  close(): void {
    this.#isClosed = true;
  }
}

export function idbOf(page: Process, databases: Databases) {
  const aMoment = () => new Promise<void>((resolve) => page.after(page.between(...COMMIT_MS), resolve));
  return {
    async openDB(name: string, _version: number, { upgrade }: { upgrade: (created: Database) => void }) {
      await aMoment();
      const stored = databases.get(name) ?? new Stored();
      const database = new Database(page, name, stored);
      if (!databases.has(name)) upgrade(database);
      databases.set(name, stored);
      return database;
    },
    async deleteDB(name: string) {
      await aMoment();
      databases.delete(name);
    },
  };
}
