import type { Crdt, CrdtType, CrdtValue } from './contract.ts';
import { shortened } from '../../../node/trace/shortened.ts';
import { runModule, createGlobals, type CompiledModule } from '../globals.ts';
import { Mistake } from '../mistake.ts';

/**
 * Calls the functions of a student's CRDTs, with JSON in and JSON out. This runs in the sandbox, where the student's
 * code can change it. So it only notices honest mistakes, and the checks that decide a grade run outside the sandbox
 * (`projects/build-crdt/`).
 */

const METHODS = ['start', 'edit', 'merge', 'value'] as const;
export type CrdtMethod = (typeof METHODS)[number];

/** What a student's file exports, by the name of the CRDT. */
export type CrdtExports = { readonly [Type in CrdtType]?: unknown };

/** A function's result as JSON, or a message that tells the student how it broke the contract. */
export type CrdtReply = { readonly json: string } | { readonly mistake: string };

const CANNOT_WAIT = 'Nothing can wait here: each function returns its result at once.';

/** Replaces the globals for clocks, randomness, timers and promises with ones that throw these messages. */
const GLOBALS = createGlobals({
  clock: 'There’s no clock here, because nodes’ clocks differ. Count in the state instead.',
  random:
    'Math.random() isn’t allowed here. For a unique id, join ‘me’ and a number that grows with each of your edits.',
  timer: CANNOT_WAIT,
  promise: CANNOT_WAIT,
});

/** Runs a student's file afresh. */
export const loadCrdts = (module: CompiledModule): CrdtExports => runModule(module, GLOBALS);

/** Calls one function of a student's CRDT, with `args` as a JSON array. Whatever that code throws is rethrown. */
export function callCrdt(exports: CrdtExports, type: CrdtType, method: CrdtMethod, args: string): CrdtReply {
  try {
    const parsedArgs = JSON.parse(args) as unknown[];
    const crdt = exportedCrdt(exports, type);
    const json = checkedJson(method, Reflect.apply(crdt[method], crdt, parsedArgs));
    if (JSON.stringify(parsedArgs) === args) return { json };
    return {
      mistake: `Your ${method} changed what it was given. Change a copy instead, such as structuredClone(${method === 'merge' ? 'mine' : 'state'}).`,
    };
  } catch (error) {
    if (error instanceof Mistake) return { mistake: error.message };
    throw error;
  }
}

/** Throws a `Mistake` unless the file exports this type with all four functions. */
export function exportedCrdt(exports: CrdtExports, type: CrdtType): Crdt<unknown, unknown> {
  const crdt = exports[type];
  if (crdt === undefined)
    throw new Mistake(`There’s no ${type} yet. Write: export const ${type} = { start, edit, merge, value }.`);
  const missingMethod = METHODS.find(
    (method) => typeof (Object(crdt) as Record<CrdtMethod, unknown>)[method] !== 'function',
  );
  if (missingMethod)
    throw new Mistake(`The ${type} has no function ${missingMethod}. It needs start, edit, merge and value.`);
  return crdt as Crdt<unknown, unknown>;
}

/** Turns the result of the student's `method` into JSON. Throws a `Mistake` if JSON would change or lose any of it. */
export function checkedJson(method: CrdtMethod, result: unknown): string {
  if (result === undefined) throw new Mistake(`Your ${method} returned nothing. Is a ‘return’ missing?`);
  try {
    return JSON.stringify(result, function (this: Record<string, unknown>, key, value: unknown) {
      const reason = whyNotJson(this[key], Array.isArray(this));
      if (reason === null) return value;
      const location = key === '' ? '' : Array.isArray(this) ? ' in an array' : ` under ‘${key}’`;
      throw new Mistake(
        `Your ${method} returned ${reason.description}${location}, which isn’t plain JSON. ${reason.advice}`,
      );
    });
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new Mistake(
      `Your ${method} returned something that contains itself, which isn’t plain JSON. Use ids instead.`,
    );
  }
}

const USE_PLAIN_DATA = 'Use plain objects, arrays, strings and numbers.';

function whyNotJson(
  value: unknown,
  isInArray: boolean,
): { readonly description: string; readonly advice: string } | null {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return null;
  if (typeof value === 'number') {
    if (Number.isFinite(value)) return null;
    return { description: `${value}`, advice: 'Did it calculate with an entry that isn’t there? Try (entry ?? 0).' };
  }
  // An undefined property is harmless: JSON leaves it out, and reading it then gives undefined again.
  if (value === undefined) return isInArray ? { description: 'undefined', advice: 'Use null instead.' } : null;
  if (typeof value !== 'object') return { description: `a ${typeof value}`, advice: USE_PLAIN_DATA };
  const prototype: unknown = Object.getPrototypeOf(value);
  if (Array.isArray(value) || prototype === Object.prototype || prototype === null) return null;
  if (value instanceof Set) return { description: 'a Set', advice: 'Make an array of it: [...items].' };
  if (value instanceof Map) return { description: 'a Map', advice: 'Make an object of it: Object.fromEntries(map).' };
  if (value instanceof Promise)
    return { description: 'a promise', advice: 'Nothing can wait here, so leave out ‘async’.' };
  return { description: 'an instance of a class', advice: USE_PLAIN_DATA };
}

/**
 * Checks what the student's `value` function has returned, and throws a `Mistake` unless it suits this type. A set's
 * items are sorted, because their order doesn't count.
 */
export function checkedValue(type: CrdtType, value: unknown): CrdtValue {
  if (type === 'counter' && typeof value === 'number' && Number.isFinite(value)) return value;
  if (type === 'set' && Array.isArray(value) && value.every((item) => typeof item === 'string'))
    return value.toSorted();
  if ((type === 'register' || type === 'text') && typeof value === 'string') return value;
  if (type === 'register' && value === null) return '';
  const expected = { counter: 'a number', set: 'an array of strings', register: 'a string', text: 'a string' }[type];
  throw new Mistake(
    `The value of a ${type} must be ${expected}, but yours is ${shortened(`${JSON.stringify(value)}`)}.`,
  );
}
