import type { History, Operation } from './history.ts';
import type { Model } from './models.ts';

/** Every order of the history reaches some return too early. */
export interface DeadEnd<State, Action> {
  /** No order gets past this operation's return. */
  readonly blocked: Operation<Action>;
  readonly order: readonly Operation<Action>[];
  readonly state: State;
}

/** `nothing yet` means that the memory budget ran out before the search ended. */
export type SearchResult<State, Action> =
  | { readonly found: 'order' }
  | { readonly found: 'dead end'; readonly deadEnd: DeadEnd<State, Action> }
  | { readonly found: 'nothing yet' };

/**
 * Looks for an order of one partition's operations that explains what every client saw: Wing and Gong's search, with
 * Lowe's memoisation.
 *
 * - Which operation can come next? Any that was called before the first remaining return: walk the list up to there,
 *   and take
 *   one that the model accepts.
 * - None? Then the operation of that return should have come earlier. Undo the last choice, and continue behind it.
 *
 * The same operations in another order often leave the same state, so each such configuration is only tried once.
 *
 * Most writes are never read. To avoid trying every subset of them, a write that nobody can have read is placed
 * directly before the next operation that overwrites it. If its outcome is unknown, it's left out.
 */
export function searchOrder<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
  budget: MemoryBudget,
): SearchResult<State, Action> {
  const search = new Search(history, model, budget);
  let from = search.list.first;
  while (search.missing > 0) {
    if (budget.isSpent()) return { found: 'nothing yet' };
    if (search.advance(from)) {
      from = search.list.first;
      continue;
    }
    search.noteDeadEnd();
    const undone = search.backtrack();
    if (undone === undefined) return { found: 'dead end', deadEnd: search.deadEnd! };
    from = undone.next;
  }
  return { found: 'order' };
}

interface Choice<State, Action> {
  readonly call: Entry<Action>;
  /** Unread writes that are placed directly before this choice, which overwrites them. */
  readonly hidden: readonly Entry<Action>[];
  readonly before: State;
}

class Search<State, Action> {
  readonly list: EntryList<Action>;
  /** The number of operations of known outcome that aren't in the order yet. */
  missing: number;
  deadEnd: DeadEnd<State, Action> | undefined;
  private readonly model: Model<State, Action>;
  private readonly memo: Memo<State, Action>;
  private readonly chosen: Choice<State, Action>[] = [];
  private readonly unread: ReadonlySet<Operation<Action>>;
  private state: State;

  constructor(history: History<Action>, model: Model<State, Action>, budget: MemoryBudget) {
    this.unread = unreadWritesOf(history, model);
    this.list = new EntryList(history.filter((each) => each.outcome !== 'unknown' || !this.unread.has(each)));
    this.model = model;
    this.memo = new Memo(model, this.list, budget);
    this.missing = this.list.settled;
    this.state = model.initial;
  }

  /** Returns `false` if no operation from `from` on fits. */
  advance(from: Entry<Action> | undefined): boolean {
    if (from === this.list.first) {
      const observation = this.findObservation();
      if (observation !== undefined) return this.tryNext(observation, [], this.state);
    }
    const unread = this.findUnread();
    // While an operation is missing, its return is in the list and ends this loop.
    for (let entry = from!; entry.isCall; entry = entry.next!) {
      const { operation } = entry;
      // Nobody reads the results of these writes, so their order doesn't matter, and only the first is tried.
      if (this.unread.has(operation) && entry !== unread[0]) continue;
      const after = this.model.step(this.state, operation);
      if (after === undefined) continue;
      const hidden = this.model.overwrites(operation) ? unread.filter((each) => each !== entry) : [];
      if (this.tryNext(entry, hidden, after)) return true;
    }
    return false;
  }

  /** Undoes choices until there may be an alternative; `undefined` if there's none. */
  backtrack(): Entry<Action> | undefined {
    for (let last = this.chosen.pop(); last !== undefined; last = this.chosen.pop()) {
      this.memo.undo(last.call, last.hidden);
      for (const each of [...last.hidden, last.call].reverse()) {
        this.list.lower(each);
        if (isSettled(each)) this.missing += 1;
      }
      this.state = last.before;
      if (!this.model.isObservation(last.call.operation)) return last.call;
    }
    return undefined;
  }

  noteDeadEnd(): void {
    let entry = this.list.first!;
    while (entry.isCall) entry = entry.next!;
    const { operation } = entry;
    const best = this.deadEnd;
    const length = this.chosen.reduce((sum, { hidden }) => sum + hidden.length + 1, 0);
    const isFarther =
      best === undefined ||
      operation.returnedAt > best.blocked.returnedAt ||
      (operation === best.blocked && length > best.order.length);
    if (!isFarther) return;
    const order = this.chosen.flatMap(({ call, hidden }) => [...hidden, call].map((each) => each.operation));
    this.deadEnd = { blocked: operation, order, state: this.state };
  }

  /**
   * An operation that changes nothing is best placed as soon as it fits: waiting can't help, and it disturbs nobody.
   */
  private findObservation(): Entry<Action> | undefined {
    for (let entry = this.list.first!; entry.isCall; entry = entry.next!) {
      const { operation } = entry;
      if (!isSettled(entry) || !this.model.isObservation(operation)) continue;
      if (this.model.step(this.state, operation) !== undefined) return entry;
    }
    return undefined;
  }

  /** Operations of known outcome that can come next, and whose result nobody reads. */
  private findUnread(): readonly Entry<Action>[] {
    if (this.unread.size === 0) return [];
    const found: Entry<Action>[] = [];
    for (let entry = this.list.first!; entry.isCall; entry = entry.next!) {
      if (this.unread.has(entry.operation)) found.push(entry);
    }
    return found;
  }

  private tryNext(call: Entry<Action>, hidden: readonly Entry<Action>[], after: State): boolean {
    if (!this.memo.take(call, hidden, this.state, after)) return false;
    this.chosen.push({ call, hidden, before: this.state });
    for (const each of [...hidden, call]) {
      this.list.lift(each);
      if (isSettled(each)) this.missing -= 1;
    }
    this.state = after;
    return true;
  }
}

function isSettled<Action>({ operation }: Entry<Action>): boolean {
  return operation.outcome !== 'unknown';
}

/**
 * Finds overwriting operations whose result nobody can have read: every other operation either overwrites it, or got a
 * reply that this result rules out, or has an unknown outcome and would change nothing.
 */
function unreadWritesOf<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
): ReadonlySet<Operation<Action>> {
  const others = history.filter((operation) => !model.overwrites(operation));
  const unread = history.filter((operation) => {
    if (!model.overwrites(operation)) return false;
    const result = model.step(model.initial, operation)!;
    return !others.some((other) => other.returnedAt >= operation.calledAt && mayObserve(result, other, model));
  });
  return new Set(unread);
}

function mayObserve<State, Action>(result: State, other: Operation<Action>, model: Model<State, Action>): boolean {
  const after = model.step(result, other);
  if (after === undefined) return false;
  return other.outcome !== 'unknown' || model.identity(after) !== model.identity(result);
}

/** The estimated overhead of each memoised text: a hash table entry and a string header. */
const BYTES_PER_ENTRY = 64;
const BYTES_PER_CHARACTER = 2;

/** Also limits the time of a check, because every successful step is remembered. */
export class MemoryBudget {
  private bytesLeft: number;

  constructor(bytes: number) {
    this.bytesLeft = bytes;
  }

  charge(text: string): void {
    this.bytesLeft -= BYTES_PER_ENTRY + BYTES_PER_CHARACTER * text.length;
  }

  isSpent(): boolean {
    return this.bytesLeft < 0;
  }
}

/** The configurations that a search has tried: which operations are in the order, and their state. */
class Memo<State, Action> {
  private readonly model: Model<State, Action>;
  private readonly budget: MemoryBudget;
  /**
   * Known and unknown outcomes have separate sets, so that an operation that stays open doesn't make every key long.
   */
  private readonly settled: LinearizedSet;
  private readonly unknown: LinearizedSet;
  private readonly seen = new Set<string>();
  /** States are long and configurations many, so each state is stored once, under a number. */
  private readonly states = new Map<string, number>();

  constructor(model: Model<State, Action>, list: EntryList<Action>, budget: MemoryBudget) {
    this.model = model;
    this.budget = budget;
    this.settled = new LinearizedSet(list.settled);
    this.unknown = new LinearizedSet(list.unknown);
  }

  /** Returns `false`, and changes nothing, if this leads to a known configuration. */
  take(call: Entry<Action>, hidden: readonly Entry<Action>[], before: State, after: State): boolean {
    if (call.operation.outcome === 'unknown') {
      // An operation of unknown outcome can be left out if it changes nothing.
      if (this.stateId(after) === this.stateId(before)) return false;
      if (call.duplicate !== undefined && !this.unknown.has(call.duplicate.index)) return false;
    }
    for (const each of hidden) this.settled.add(each.index);
    this.setOf(call).add(call.index);
    const key = `${this.stateId(after)}:${this.unknown.key()}:${this.settled.key()}`;
    if (this.seen.has(key)) {
      this.undo(call, hidden);
      return false;
    }
    this.seen.add(key);
    this.budget.charge(key);
    return true;
  }

  undo(call: Entry<Action>, hidden: readonly Entry<Action>[]): void {
    this.setOf(call).delete(call.index);
    for (const each of hidden) this.settled.delete(each.index);
  }

  private setOf({ operation }: Entry<Action>): LinearizedSet {
    return operation.outcome === 'unknown' ? this.unknown : this.settled;
  }

  private stateId(state: State): number {
    const identity = this.model.identity(state);
    let id = this.states.get(identity);
    if (id === undefined) {
      id = this.states.size;
      this.states.set(identity, id);
      this.budget.charge(identity);
    }
    return id;
  }
}

/** A character of a string has 16 bits too, so a bit set can be written as a string. */
const WORD_BITS = 16;
const FULL_WORD = 0xffff;

/**
 * The operations that are in the order: one bit each. A search from front to back has placed everything up to some
 * point and nothing far beyond it, so `key` only has the words in between.
 */
class LinearizedSet {
  private readonly words: Uint16Array;
  /** All words before this one are full. */
  private firstOpen = 0;

  constructor(size: number) {
    this.words = new Uint16Array(Math.ceil(size / WORD_BITS));
  }

  add(index: number): void {
    this.words[index >> 4]! |= 1 << (index & 15);
    while (this.words[this.firstOpen] === FULL_WORD) this.firstOpen += 1;
  }

  delete(index: number): void {
    const word = index >> 4;
    this.words[word]! &= ~(1 << (index & 15));
    if (word < this.firstOpen) this.firstOpen = word;
  }

  has(index: number): boolean {
    return (this.words[index >> 4]! & (1 << (index & 15))) !== 0;
  }

  /** The same text for two sets of one size exactly if they're equal. */
  key(): string {
    let end = this.words.length;
    while (end > this.firstOpen && this.words[end - 1] === 0) end -= 1;
    return `${this.firstOpen}:${String.fromCharCode(...this.words.subarray(this.firstOpen, end))}`;
  }
}

/** A call or a return that isn't in the order yet. */
interface Entry<Action> {
  readonly operation: Operation<Action>;
  /** Counted from 0, separately for known and unknown outcomes. */
  readonly index: number;
  readonly isCall: boolean;
  /** None for a return, or if the outcome is unknown. */
  readonly itsReturn: Entry<Action> | undefined;
  /**
   * For a call of unknown outcome: the latest earlier call with the same action. The earlier call can explain whatever
   * this call can, so it's enough to try the earlier call first.
   */
  readonly duplicate: Entry<Action> | undefined;
  previous: Entry<Action> | undefined;
  next: Entry<Action> | undefined;
}

const blank = { itsReturn: undefined, duplicate: undefined, previous: undefined, next: undefined };

/**
 * A doubly linked list of calls and returns, in time order. `lift` removes an operation, and `lower` puts it back when
 * the search backtracks. The last one lifted must be lowered first.
 */
class EntryList<Action> {
  /** The number of operations of known outcome, which must be placed. */
  readonly settled: number = 0;
  /** The number of operations of unknown outcome, which can be left out. */
  readonly unknown: number = 0;
  first: Entry<Action> | undefined;

  constructor(history: History<Action>) {
    const entries: Entry<Action>[] = [];
    const duplicates = new Map<string, Entry<Action>>();
    for (const operation of [...history].sort((a, b) => a.calledAt - b.calledAt)) {
      if (operation.outcome === 'unknown') {
        const asked = JSON.stringify(operation.action);
        const duplicate = duplicates.get(asked);
        const call = { ...blank, operation, index: this.unknown++, isCall: true, duplicate };
        duplicates.set(asked, call);
        entries.push(call);
      } else {
        const common = { ...blank, operation, index: this.settled++ };
        const itsReturn = { ...common, isCall: false };
        entries.push({ ...common, isCall: true, itsReturn }, itsReturn);
      }
    }
    entries.sort(byInstant);
    for (const [i, entry] of entries.entries()) {
      entry.previous = entries[i - 1];
      entry.next = entries[i + 1];
    }
    this.first = entries[0];
  }

  lift(call: Entry<Action>): void {
    this.unlink(call);
    if (call.itsReturn !== undefined) this.unlink(call.itsReturn);
  }

  lower(call: Entry<Action>): void {
    if (call.itsReturn !== undefined) this.relink(call.itsReturn);
    this.relink(call);
  }

  private unlink({ previous, next }: Entry<Action>): void {
    if (previous === undefined) this.first = next;
    else previous.next = next;
    if (next !== undefined) next.previous = previous;
  }

  private relink(entry: Entry<Action>): void {
    if (entry.previous === undefined) this.first = entry;
    else entry.previous.next = entry;
    if (entry.next !== undefined) entry.next.previous = entry;
  }
}

/**
 * If nobody can tell which of two operations came first, they were concurrent. So at the same instant, calls come
 * first.
 */
function byInstant<Action>(a: Entry<Action>, b: Entry<Action>): number {
  return instant(a) - instant(b) || Number(b.isCall) - Number(a.isCall);
}

function instant<Action>({ isCall, operation }: Entry<Action>): number {
  return isCall ? operation.calledAt : operation.returnedAt;
}
