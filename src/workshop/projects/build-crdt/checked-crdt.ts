import { shortened } from '../../../node/trace/shortened.ts';
import { checkedValue, type Method, type Reply } from '../../student-code/crdt/calls.ts';
import { Mistake } from '../../student-code/mistake.ts';
import type { CrdtAction, CrdtType, CrdtValue } from '../../student-code/crdt/contract.ts';

/** One copy of a student's file, wherever it runs. It throws if the code throws, or never ends. */
export type CrdtCaller = (type: CrdtType, method: Method, args: string) => Reply;

/** States with the same JSON are the same object. */
export interface State {
  readonly id: number;
  readonly json: string;
}

/** A call of the code has thrown `cause`, or has broken the contract. */
export class FailedCall extends Error {
  readonly method: Method;
  /** The call with its arguments, as a student would write it. */
  readonly call: string;

  constructor(method: Method, args: string, cause: unknown) {
    super(`A call of ${method} has failed.`, { cause });
    this.method = method;
    this.call = `${method}(${shortened(args.slice(1, -1))})`;
  }
}

/** This many calls are repeated to find hidden state: the first ones at once, and the last ones at the end. */
const REPEATED_CALLS = 200;

/** The grader limits the work and the memory of each copy of the file, so a fresh one takes over after this many calls. */
const CALLS_PER_COPY = 500;

/**
 * The most JSON that all states of one step may take together: over a thousand characters for each tested sequence of
 * events.
 */
const MAX_CHARACTERS = 40_000_000;

/** No story types more than 40 letters, so a value with more JSON than this is wrong anyway. */
const MAX_VALUE_LENGTH = 1_000;

/**
 * One type of a student's file, whose results aren't trusted. Pure functions return the same for the same arguments, so
 * results are cached: thousands of stories share few calls. Every method throws a `FailedCall` if the code is at fault.
 */
export class CheckedCrdt {
  private readonly type: CrdtType;
  private readonly load: () => CrdtCaller;
  private code: CrdtCaller;
  private readonly states = new Map<string, State>();
  private readonly results = new Map<string, State>();
  private readonly values = new Map<State, CrdtValue>();
  private readonly latestCalls: (readonly [method: Method, args: string, json: string])[] = [];
  private characters = 0;

  /** @param load makes a fresh copy of the file, and may end the copies before it */
  constructor(type: CrdtType, load: () => CrdtCaller) {
    this.type = type;
    this.load = load;
    this.code = load();
  }

  start(): State {
    return this.cached('start', 'start', () => '[]');
  }

  edit(state: State, action: CrdtAction, me: string): State {
    const rest = `${JSON.stringify(action)},"${me}"`;
    return this.cached(`${state.id} ${rest}`, 'edit', () => `[${state.json},${rest}]`);
  }

  merge(mine: State, theirs: State): State {
    return this.cached(`${mine.id} ${theirs.id}`, 'merge', () => `[${mine.json},${theirs.json}]`);
  }

  value(state: State): CrdtValue {
    const known = this.values.get(state);
    if (known !== undefined) return known;
    const args = `[${state.json}]`;
    const { json } = this.cached(`${state.id}`, 'value', () => args);
    try {
      if (json.length > MAX_VALUE_LENGTH) throw new Mistake('Your value returned far more than anybody has written.');
      const value = checkedValue(this.type, JSON.parse(json));
      this.values.set(state, value);
      return value;
    } catch (error) {
      throw new FailedCall('value', args, error);
    }
  }

  /** Repeats the latest calls backwards, also in a fresh copy of the file. No other call may follow. */
  assertNoHiddenState(): void {
    const calls = this.latestCalls.toReversed();
    for (const call of calls) this.assertSameResult(this.code, ...call);
    const fresh = this.load();
    for (const call of calls) this.assertSameResult(fresh, ...call);
  }

  private cached(key: string, method: Method, argsOf: () => string): State {
    const known = this.results.get(key);
    if (known) return known;
    if ((this.results.size + 1) % CALLS_PER_COPY === 0) this.code = this.load();
    const args = argsOf();
    const json = this.call(this.code, method, args);
    if (this.results.size < REPEATED_CALLS) this.assertSameResult(this.code, method, args, json);
    if (this.latestCalls.push([method, args, json]) > REPEATED_CALLS) this.latestCalls.shift();
    const state = this.states.get(json) ?? this.newState(method, args, json);
    this.results.set(key, state);
    return state;
  }

  private newState(method: Method, args: string, json: string): State {
    this.characters += json.length;
    if (this.characters > MAX_CHARACTERS)
      throw new FailedCall(method, args, new Mistake('Your states are far too large for so few edits.'));
    const state = { id: this.states.size, json };
    this.states.set(json, state);
    return state;
  }

  private call(code: CrdtCaller, method: Method, args: string): string {
    try {
      const reply = code(this.type, method, args);
      if ('mistake' in reply) throw new Mistake(reply.mistake);
      return reply.json;
    } catch (error) {
      throw new FailedCall(method, args, error);
    }
  }

  private assertSameResult(code: CrdtCaller, method: Method, args: string, json: string): void {
    if (this.call(code, method, args) === json) return;
    const message = `Your ${method} returned two different results for the same arguments. Is there a variable outside the state? Other nodes never get that, so keep everything in the state.`;
    throw new FailedCall(method, args, new Mistake(message));
  }
}
