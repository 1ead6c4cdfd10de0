import type { Crdt, CrdtType, CrdtValue } from './contract.ts';
import { shortened } from '../../../node/trace/shortened.ts';
import { exportsOf, globalsOf, type Module } from '../globals.ts';
import { Mistake } from '../mistake.ts';

/**
 * Calls a student's functions, with JSON in and JSON out. This runs beside the student's code, which can change it. So
 * it only notices honest mistakes, and whatever decides a mark is in `projects/build-crdt/`.
 */

const METHODS = ['start', 'edit', 'merge', 'value'] as const;
export type Method = (typeof METHODS)[number];

export type Exports = { readonly [Type in CrdtType]?: unknown };

export type Reply = { readonly json: string } | { readonly mistake: string };

const CANNOT_WAIT = 'Nothing can wait here: each function returns its result at once.';

const GLOBALS = globalsOf({
  clock: 'There’s no clock here, because nodes’ clocks differ. Count in the state instead.',
  chance:
    'Math.random() isn’t allowed here. For a unique id, join ‘me’ and a number that grows with each of your edits.',
  timer: CANNOT_WAIT,
  promise: CANNOT_WAIT,
});

/** Runs a student's file afresh. */
export const crdtsIn = (module: Module): Exports => exportsOf(module, GLOBALS);

/**
 * Calls one function of a student's CRDT. Whatever that code throws is rethrown.
 * @param args the arguments, as a JSON array
 */
export function carryOut(exports: Exports, type: CrdtType, method: Method, args: string): Reply {
  try {
    const given = JSON.parse(args) as unknown[];
    const crdt = crdtIn(exports, type);
    const json = jsonOf(method, Reflect.apply(crdt[method], crdt, given));
    if (JSON.stringify(given) === args) return { json };
    return {
      mistake: `Your ${method} changed what it was given. Change a copy instead, such as structuredClone(${method === 'merge' ? 'mine' : 'state'}).`,
    };
  } catch (error) {
    if (error instanceof Mistake) return { mistake: error.message };
    throw error;
  }
}

export function crdtIn(exports: Exports, type: CrdtType): Crdt<unknown, unknown> {
  const crdt = exports[type];
  if (crdt === undefined)
    throw new Mistake(`There’s no ${type} yet. Write: export const ${type} = { start, edit, merge, value }.`);
  const missing = METHODS.find((method) => typeof (Object(crdt) as Record<Method, unknown>)[method] !== 'function');
  if (missing) throw new Mistake(`The ${type} has no function ${missing}. It needs start, edit, merge and value.`);
  return crdt as Crdt<unknown, unknown>;
}

/** Throws a `Mistake` if JSON would change or lose a part of what this function has returned. */
export function jsonOf(method: Method, result: unknown): string {
  if (result === undefined) throw new Mistake(`Your ${method} returned nothing. Is a ‘return’ missing?`);
  try {
    return JSON.stringify(result, function (this: Record<string, unknown>, key, value: unknown) {
      const unfit = whyNotJson(this[key], Array.isArray(this));
      if (unfit === null) return value;
      const place = key === '' ? '' : Array.isArray(this) ? ' in an array' : ` under ‘${key}’`;
      throw new Mistake(`Your ${method} returned ${unfit.what}${place}, which isn’t plain JSON. ${unfit.advice}`);
    });
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new Mistake(
      `Your ${method} returned something that contains itself, which isn’t plain JSON. Use ids instead.`,
    );
  }
}

const USE_PLAIN_DATA = 'Use plain objects, arrays, strings and numbers.';

function whyNotJson(value: unknown, isInArray: boolean): { readonly what: string; readonly advice: string } | null {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return null;
  if (typeof value === 'number') {
    if (Number.isFinite(value)) return null;
    return { what: `${value}`, advice: 'Did it calculate with an entry that isn’t there? Try (entry ?? 0).' };
  }
  // JSON leaves such a property out, and reading it then gives undefined again.
  if (value === undefined) return isInArray ? { what: 'undefined', advice: 'Use null instead.' } : null;
  if (typeof value !== 'object') return { what: `a ${typeof value}`, advice: USE_PLAIN_DATA };
  const prototype: unknown = Object.getPrototypeOf(value);
  if (Array.isArray(value) || prototype === Object.prototype || prototype === null) return null;
  if (value instanceof Set) return { what: 'a Set', advice: 'Make an array of it: [...items].' };
  if (value instanceof Map) return { what: 'a Map', advice: 'Make an object of it: Object.fromEntries(map).' };
  if (value instanceof Promise) return { what: 'a promise', advice: 'Nothing can wait here, so leave out ‘async’.' };
  return { what: 'an instance of a class', advice: USE_PLAIN_DATA };
}

/** Throws a `Mistake` unless `value` has returned what this type shows. The order of a set's items doesn't count. */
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
