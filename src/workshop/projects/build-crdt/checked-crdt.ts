import { shortened } from '../../../node/trace/shortened.ts';
import { checkedValue, type CrdtMethod, type CrdtReply } from '../../student-code/crdt/calls.ts';
import { Mistake } from '../../student-code/mistake.ts';
import type { CrdtAction, CrdtType, CrdtValue } from '../../student-code/crdt/contract.ts';

/**
 * Calls a function in one loaded copy of a student's file of CRDTs, with the arguments as a JSON array. It throws if
 * the code throws, or never ends.
 */
export type CrdtCaller = (type: CrdtType, method: CrdtMethod, args: string) => CrdtReply;

/** A result of the student's code, as JSON. Results with the same JSON are the same object, with the same id. */
export interface InternedState {
  readonly id: number;
  readonly json: string;
}

/** A call of the student's code has thrown `cause`, or has broken the contract for CRDTs. */
export class FailedCall extends Error {
  readonly method: CrdtMethod;
  /** The call with its arguments, as a student would write it. */
  readonly call: string;

  constructor(method: CrdtMethod, args: string, cause: unknown) {
    super(`A call of ${method} has failed.`, { cause });
    this.method = method;
    this.call = `${method}(${shortened(args.slice(1, -1))})`;
  }
}

/**
 * To find state that the code hides outside its arguments, this many of the first calls are repeated at once, and this
 * many of the last calls at the end.
 */
const REPEATED_CALLS = 200;

/**
 * The sandbox in which submissions are graded limits the work and the memory of each copy of the file, so a fresh copy
 * takes over after this many calls.
 */
const CALLS_PER_COPY = 500;

/** The limit for all of a CRDT's states together: over a thousand characters for each tested sequence of events. */
const MAX_TOTAL_JSON_LENGTH = 40_000_000;

/** No tested sequence of events types more than 40 letters, so a value with more JSON than this is wrong anyway. */
const MAX_VALUE_LENGTH = 1_000;

/**
 * A state-based CRDT in a student's file, such as the counter, whose results aren't trusted. Its functions must be
 * pure, so results are cached: thousands of runs share few calls. Methods throw a `FailedCall` if the code is at fault.
 */
export class CheckedCrdt {
  readonly #type: CrdtType;
  readonly #load: () => CrdtCaller;
  #caller: CrdtCaller;
  readonly #statesByJson = new Map<string, InternedState>();
  readonly #resultsByCall = new Map<string, InternedState>();
  readonly #valuesByState = new Map<InternedState, CrdtValue>();
  readonly #latestCalls: (readonly [method: CrdtMethod, args: string, resultJson: string])[] = [];
  #totalJsonLength = 0;

  /** @param load loads a fresh copy of the student's file. Earlier copies may stop working then */
  constructor(type: CrdtType, load: () => CrdtCaller) {
    this.#type = type;
    this.#load = load;
    this.#caller = load();
  }

  start(): InternedState {
    return this.#cachedCall('start', 'start', () => '[]');
  }

  edit(state: InternedState, action: CrdtAction, nodeName: string): InternedState {
    const otherArgs = `${JSON.stringify(action)},"${nodeName}"`;
    return this.#cachedCall(`${state.id} ${otherArgs}`, 'edit', () => `[${state.json},${otherArgs}]`);
  }

  merge(mine: InternedState, theirs: InternedState): InternedState {
    return this.#cachedCall(`${mine.id} ${theirs.id}`, 'merge', () => `[${mine.json},${theirs.json}]`);
  }

  value(state: InternedState): CrdtValue {
    const cachedValue = this.#valuesByState.get(state);
    if (cachedValue !== undefined) return cachedValue;
    const args = `[${state.json}]`;
    const { json } = this.#cachedCall(`${state.id}`, 'value', () => args);
    try {
      if (json.length > MAX_VALUE_LENGTH) throw new Mistake('Your value returned far more than anybody has written.');
      const value = checkedValue(this.#type, JSON.parse(json));
      this.#valuesByState.set(state, value);
      return value;
    } catch (error) {
      throw new FailedCall('value', args, error);
    }
  }

  /**
   * Repeats the latest calls in reverse order, first in this copy of the file and then in a fresh one, and throws if a
   * result differs. This object can't be used afterwards.
   */
  assertNoHiddenState(): void {
    const calls = this.#latestCalls.toReversed();
    for (const call of calls) this.#assertSameResult(this.#caller, ...call);
    const freshCaller = this.#load();
    for (const call of calls) this.#assertSameResult(freshCaller, ...call);
  }

  /** @param key identifies the call: it's made of the ids of its states, and its other arguments */
  #cachedCall(key: string, method: CrdtMethod, argsOf: () => string): InternedState {
    const cachedResult = this.#resultsByCall.get(key);
    if (cachedResult) return cachedResult;
    if ((this.#resultsByCall.size + 1) % CALLS_PER_COPY === 0) this.#caller = this.#load();
    const args = argsOf();
    const json = this.#call(this.#caller, method, args);
    if (this.#resultsByCall.size < REPEATED_CALLS) this.#assertSameResult(this.#caller, method, args, json);
    if (this.#latestCalls.push([method, args, json]) > REPEATED_CALLS) this.#latestCalls.shift();
    const state = this.#statesByJson.get(json) ?? this.#newState(method, args, json);
    this.#resultsByCall.set(key, state);
    return state;
  }

  #newState(method: CrdtMethod, args: string, json: string): InternedState {
    this.#totalJsonLength += json.length;
    if (this.#totalJsonLength > MAX_TOTAL_JSON_LENGTH)
      throw new FailedCall(method, args, new Mistake('Your states are far too large for so few edits.'));
    const state = { id: this.#statesByJson.size, json };
    this.#statesByJson.set(json, state);
    return state;
  }

  #call(caller: CrdtCaller, method: CrdtMethod, args: string): string {
    try {
      const reply = caller(this.#type, method, args);
      if ('mistake' in reply) throw new Mistake(reply.mistake);
      return reply.json;
    } catch (error) {
      throw new FailedCall(method, args, error);
    }
  }

  #assertSameResult(caller: CrdtCaller, method: CrdtMethod, args: string, json: string): void {
    if (this.#call(caller, method, args) === json) return;
    const message = `Your ${method} returned two different results for the same arguments. Is there a variable outside the state? Other nodes never get that, so keep everything in the state.`;
    throw new FailedCall(method, args, new Mistake(message));
  }
}
