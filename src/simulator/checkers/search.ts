import type { History, Operation } from './history.ts';
import type { Model } from './models.ts';

/**
 * The core of the linearizability checker: it looks for a valid order of a history's operations. An operation is
 * 'settled' if its outcome is known, and then it must be in the order. The others may be left out. The model is the
 * sequential specification: its `step` returns the state after an operation, or `undefined` if the operation's result
 * is impossible there. An 'observation' never changes the state.
 */

/** How far the search came in a history that has no valid order. */
export interface DeadEnd<State, Action> {
  /** No order gets past this operation's return. */
  readonly blocked: Operation<Action>;
  /** The longest valid order that was found before `blocked`, and the state after it. */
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
 * - Any operation that was called before the first remaining return can come next. Walk the list of calls and returns
 *   up to there, and take the first operation that the model accepts.
 * - If there is none, the operation of that return should have come earlier. Undo the last placement, and continue with
 *   the call after it.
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
  const search = new OrderSearch(history, model, budget);
  let startEntry = search.list.first;
  while (search.unplacedSettledCount > 0) {
    if (budget.isSpent()) return { found: 'nothing yet' };
    if (search.advance(startEntry)) {
      startEntry = search.list.first;
      continue;
    }
    search.recordDeadEnd();
    const undoneCall = search.backtrack();
    if (undoneCall === undefined) return { found: 'dead end', deadEnd: search.deadEnd! };
    startEntry = undoneCall.next;
  }
  return { found: 'order' };
}

/** One step of the search, which appends an operation to the order. */
interface Placement<State, Action> {
  readonly call: ListEntry<Action>;
  /** Unread writes that are placed directly before `call`, which overwrites them. */
  readonly overwritten: readonly ListEntry<Action>[];
  readonly stateBefore: State;
}

class OrderSearch<State, Action> {
  readonly list: EntryList<Action>;
  unplacedSettledCount: number;
  deadEnd: DeadEnd<State, Action> | undefined;
  readonly #model: Model<State, Action>;
  readonly #memo: Memo<State, Action>;
  readonly #placements: Placement<State, Action>[] = [];
  readonly #unreadWrites: ReadonlySet<Operation<Action>>;
  #state: State;

  constructor(history: History<Action>, model: Model<State, Action>, budget: MemoryBudget) {
    this.#unreadWrites = findUnreadWrites(history, model);
    this.list = new EntryList(history.filter((each) => each.outcome !== 'unknown' || !this.#unreadWrites.has(each)));
    this.#model = model;
    this.#memo = new Memo(model, this.list, budget);
    this.unplacedSettledCount = this.list.settledCount;
    this.#state = model.initial;
  }

  /** Places the first operation that fits, looking at the list from `startEntry` on. Returns `false` if none does. */
  advance(startEntry: ListEntry<Action> | undefined): boolean {
    if (startEntry === this.list.first) {
      const observation = this.#findObservation();
      if (observation !== undefined) return this.#tryPlace(observation, [], this.#state);
    }
    const nextUnreadWrites = this.#findNextUnreadWrites();
    // While a settled operation is unplaced, its return is in the list and ends this loop.
    for (let entry = startEntry!; entry.isCall; entry = entry.next!) {
      const { operation } = entry;
      // Nobody reads the results of these writes, so their order doesn't matter, and only the first is tried.
      if (this.#unreadWrites.has(operation) && entry !== nextUnreadWrites[0]) continue;
      const stateAfter = this.#model.step(this.#state, operation);
      if (stateAfter === undefined) continue;
      const overwritten = this.#model.overwrites(operation) ? nextUnreadWrites.filter((each) => each !== entry) : [];
      if (this.#tryPlace(entry, overwritten, stateAfter)) return true;
    }
    return false;
  }

  /** Undoes placements until one may have an alternative, and returns its call. `undefined` if none has. */
  backtrack(): ListEntry<Action> | undefined {
    for (let last = this.#placements.pop(); last !== undefined; last = this.#placements.pop()) {
      this.#memo.undo(last.call, last.overwritten);
      for (const each of [...last.overwritten, last.call].reverse()) {
        this.list.unlift(each);
        if (isSettled(each)) this.unplacedSettledCount += 1;
      }
      this.#state = last.stateBefore;
      if (!this.#model.isObservation(last.call.operation)) return last.call;
    }
    return undefined;
  }

  /** Remembers the present dead end, if the search has never come as far. */
  recordDeadEnd(): void {
    let entry = this.list.first!;
    while (entry.isCall) entry = entry.next!;
    const { operation } = entry;
    const best = this.deadEnd;
    const length = this.#placements.reduce((sum, { overwritten }) => sum + overwritten.length + 1, 0);
    const isFarther =
      best === undefined ||
      operation.returnedAt > best.blocked.returnedAt ||
      (operation === best.blocked && length > best.order.length);
    if (!isFarther) return;
    const order = this.#placements.flatMap(({ call, overwritten }) =>
      [...overwritten, call].map((each) => each.operation),
    );
    this.deadEnd = { blocked: operation, order, state: this.#state };
  }

  /** An observation is best placed as soon as it fits: waiting can't help, and it disturbs nobody. */
  #findObservation(): ListEntry<Action> | undefined {
    for (let entry = this.list.first!; entry.isCall; entry = entry.next!) {
      const { operation } = entry;
      if (!isSettled(entry) || !this.#model.isObservation(operation)) continue;
      if (this.#model.step(this.#state, operation) !== undefined) return entry;
    }
    return undefined;
  }

  #findNextUnreadWrites(): readonly ListEntry<Action>[] {
    if (this.#unreadWrites.size === 0) return [];
    const found: ListEntry<Action>[] = [];
    for (let entry = this.list.first!; entry.isCall; entry = entry.next!) {
      if (this.#unreadWrites.has(entry.operation)) found.push(entry);
    }
    return found;
  }

  #tryPlace(call: ListEntry<Action>, overwritten: readonly ListEntry<Action>[], stateAfter: State): boolean {
    if (!this.#memo.tryAdd(call, overwritten, this.#state, stateAfter)) return false;
    this.#placements.push({ call, overwritten, stateBefore: this.#state });
    for (const each of [...overwritten, call]) {
      this.list.lift(each);
      if (isSettled(each)) this.unplacedSettledCount -= 1;
    }
    this.#state = stateAfter;
    return true;
  }
}

function isSettled<Action>({ operation }: ListEntry<Action>): boolean {
  return operation.outcome !== 'unknown';
}

/**
 * Finds the writes whose value nobody can have read: every other operation overwrites it, returned before the write was
 * called, got a reply that rules the value out, or has an unknown outcome and would change nothing.
 */
function findUnreadWrites<State, Action>(
  history: History<Action>,
  model: Model<State, Action>,
): ReadonlySet<Operation<Action>> {
  const nonWrites = history.filter((operation) => !model.overwrites(operation));
  const unread = history.filter((operation) => {
    if (!model.overwrites(operation)) return false;
    const writtenState = model.step(model.initial, operation)!;
    return !nonWrites.some((other) => other.returnedAt >= operation.calledAt && mayObserve(writtenState, other, model));
  });
  return new Set(unread);
}

function mayObserve<State, Action>(
  writtenState: State,
  other: Operation<Action>,
  model: Model<State, Action>,
): boolean {
  const stateAfter = model.step(writtenState, other);
  if (stateAfter === undefined) return false;
  return other.outcome !== 'unknown' || model.stateKey(stateAfter) !== model.stateKey(writtenState);
}

/** The estimated overhead of each memoised text: a hash table entry and a string header. */
const BYTES_PER_ENTRY = 64;
const BYTES_PER_CHARACTER = 2;

/** Limits the memory of a search. That also limits its time, because every successful step is memoised. */
export class MemoryBudget {
  #bytesLeft: number;

  constructor(bytes: number) {
    this.#bytesLeft = bytes;
  }

  charge(text: string): void {
    this.#bytesLeft -= BYTES_PER_ENTRY + BYTES_PER_CHARACTER * text.length;
  }

  isSpent(): boolean {
    return this.#bytesLeft < 0;
  }
}

/** The configurations that a search has tried: which operations are in the order, and their state. */
class Memo<State, Action> {
  readonly #model: Model<State, Action>;
  readonly #budget: MemoryBudget;
  /**
   * The operations in the order. Those of unknown outcome have their own set, because one that is never placed would
   * leave a gap, and a set's key grows with everything after its first gap.
   */
  readonly #settled: LinearizedSet;
  readonly #unknown: LinearizedSet;
  readonly #triedKeys = new Set<string>();
  /** States are long and configurations many, so each state is stored once, under a number. */
  readonly #stateIds = new Map<string, number>();

  constructor(model: Model<State, Action>, list: EntryList<Action>, budget: MemoryBudget) {
    this.#model = model;
    this.#budget = budget;
    this.#settled = new LinearizedSet(list.settledCount);
    this.#unknown = new LinearizedSet(list.unknownCount);
  }

  /** Adds these operations to the configuration. Returns `false`, and changes nothing, if that isn't worth trying. */
  tryAdd(
    call: ListEntry<Action>,
    overwritten: readonly ListEntry<Action>[],
    stateBefore: State,
    stateAfter: State,
  ): boolean {
    if (call.operation.outcome === 'unknown') {
      // An operation of unknown outcome can be left out if it changes nothing.
      if (this.#stateId(stateAfter) === this.#stateId(stateBefore)) return false;
      // Of two such operations with the same action, the earlier one is placed first.
      if (call.duplicate !== undefined && !this.#unknown.has(call.duplicate.index)) return false;
    }
    for (const each of overwritten) this.#settled.add(each.index);
    this.#linearizedSetFor(call).add(call.index);
    const key = `${this.#stateId(stateAfter)}:${this.#unknown.key()}:${this.#settled.key()}`;
    if (this.#triedKeys.has(key)) {
      this.undo(call, overwritten);
      return false;
    }
    this.#triedKeys.add(key);
    this.#budget.charge(key);
    return true;
  }

  undo(call: ListEntry<Action>, overwritten: readonly ListEntry<Action>[]): void {
    this.#linearizedSetFor(call).delete(call.index);
    for (const each of overwritten) this.#settled.delete(each.index);
  }

  #linearizedSetFor({ operation }: ListEntry<Action>): LinearizedSet {
    return operation.outcome === 'unknown' ? this.#unknown : this.#settled;
  }

  #stateId(state: State): number {
    const stateKey = this.#model.stateKey(state);
    let id = this.#stateIds.get(stateKey);
    if (id === undefined) {
      id = this.#stateIds.size;
      this.#stateIds.set(stateKey, id);
      this.#budget.charge(stateKey);
    }
    return id;
  }
}

/** A character of a string has 16 bits too, so a bit set can be written as a string. */
const WORD_BITS = 16;
const FULL_WORD = 0xffff;

/**
 * The operations that are in the order, as a bit set: `index >> 4` is an operation's word, and `index & 15` its bit.
 * Operations are placed roughly in order, so the first words are full and the last ones empty. `key` leaves out both.
 */
class LinearizedSet {
  readonly #words: Uint16Array;
  /** All words before this one are full. */
  #fullWordCount = 0;

  constructor(size: number) {
    this.#words = new Uint16Array(Math.ceil(size / WORD_BITS));
  }

  add(index: number): void {
    this.#words[index >> 4]! |= 1 << (index & 15);
    while (this.#words[this.#fullWordCount] === FULL_WORD) this.#fullWordCount += 1;
  }

  delete(index: number): void {
    const word = index >> 4;
    this.#words[word]! &= ~(1 << (index & 15));
    if (word < this.#fullWordCount) this.#fullWordCount = word;
  }

  has(index: number): boolean {
    return (this.#words[index >> 4]! & (1 << (index & 15))) !== 0;
  }

  /** The same text for two sets of one size exactly if they're equal. */
  key(): string {
    let end = this.#words.length;
    while (end > this.#fullWordCount && this.#words[end - 1] === 0) end -= 1;
    return `${this.#fullWordCount}:${String.fromCharCode(...this.#words.subarray(this.#fullWordCount, end))}`;
  }
}

/** A call or a return that isn't in the order yet. */
interface ListEntry<Action> {
  readonly operation: Operation<Action>;
  /** Counted from 0, separately for known and unknown outcomes. */
  readonly index: number;
  readonly isCall: boolean;
  /** A call's return. Undefined in a return, and if the outcome is unknown. */
  readonly returnEntry: ListEntry<Action> | undefined;
  /**
   * For a call of unknown outcome: the latest earlier call with the same action. The earlier call can explain whatever
   * this call can, so it's enough to try the earlier call first.
   */
  readonly duplicate: ListEntry<Action> | undefined;
  previous: ListEntry<Action> | undefined;
  next: ListEntry<Action> | undefined;
}

const NO_LINKS = { returnEntry: undefined, duplicate: undefined, previous: undefined, next: undefined };

/**
 * A doubly linked list of calls and returns, in time order. `lift` removes an operation, and `unlift` puts it back when
 * the search backtracks. The last one lifted must be put back first.
 */
class EntryList<Action> {
  readonly settledCount: number = 0;
  readonly unknownCount: number = 0;
  first: ListEntry<Action> | undefined;

  constructor(history: History<Action>) {
    const entries: ListEntry<Action>[] = [];
    const lastCallByAction = new Map<string, ListEntry<Action>>();
    for (const operation of [...history].sort((a, b) => a.calledAt - b.calledAt)) {
      if (operation.outcome === 'unknown') {
        const actionKey = JSON.stringify(operation.action);
        const duplicate = lastCallByAction.get(actionKey);
        const call = { ...NO_LINKS, operation, index: this.unknownCount++, isCall: true, duplicate };
        lastCallByAction.set(actionKey, call);
        entries.push(call);
      } else {
        const common = { ...NO_LINKS, operation, index: this.settledCount++ };
        const returnEntry = { ...common, isCall: false };
        entries.push({ ...common, isCall: true, returnEntry }, returnEntry);
      }
    }
    entries.sort(byTime);
    for (const [i, entry] of entries.entries()) {
      entry.previous = entries[i - 1];
      entry.next = entries[i + 1];
    }
    this.first = entries[0];
  }

  lift(call: ListEntry<Action>): void {
    this.#unlink(call);
    if (call.returnEntry !== undefined) this.#unlink(call.returnEntry);
  }

  unlift(call: ListEntry<Action>): void {
    if (call.returnEntry !== undefined) this.#relink(call.returnEntry);
    this.#relink(call);
  }

  #unlink({ previous, next }: ListEntry<Action>): void {
    if (previous === undefined) this.first = next;
    else previous.next = next;
    if (next !== undefined) next.previous = previous;
  }

  #relink(entry: ListEntry<Action>): void {
    if (entry.previous === undefined) this.first = entry;
    else entry.previous.next = entry;
    if (entry.next !== undefined) entry.next.previous = entry;
  }
}

/** At the same instant, calls come before returns, so that the two operations count as concurrent. */
function byTime<Action>(a: ListEntry<Action>, b: ListEntry<Action>): number {
  return timeOf(a) - timeOf(b) || Number(b.isCall) - Number(a.isCall);
}

function timeOf<Action>({ isCall, operation }: ListEntry<Action>): number {
  return isCall ? operation.calledAt : operation.returnedAt;
}
