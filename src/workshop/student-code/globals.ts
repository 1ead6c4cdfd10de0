import { CANNOT_WAIT, Mistake } from './mistake.ts';

/**
 * A student's files see these instead of the globals in which a browser differs from the grader's QuickJS. That's for
 * honest code: it's the sandboxes that confine the rest.
 */

/** What the code is told when it reaches for a real clock, for real chance, or for a way to wait. */
interface Advice {
  readonly clock: string;
  readonly chance: string;
  readonly timer: string;
  readonly promise: string;
}

/** Throws when it's called, with or without `new`. So do these members of it. */
function refusing(message: string, ...members: readonly string[]): () => never {
  function refuse(): never {
    throw new Mistake(message);
  }
  return Object.assign(refuse, Object.fromEntries(members.map((member) => [member, refuse])));
}

const missing = (name: string, ...members: readonly string[]) =>
  refusing(`There’s no ${name} here, because the grader has none.`, ...members);

const MATH = Object.fromEntries(Object.getOwnPropertyNames(Math).map((name) => [name, Reflect.get(Math, name)]));

export function globalsOf({ clock, chance, timer, promise }: Advice) {
  return {
    Date: refusing(clock, 'now'),
    performance: refusing(clock, 'now'),
    Math: { ...MATH, random: refusing(chance) as () => number },
    crypto: refusing(chance, 'randomUUID', 'getRandomValues'),
    setTimeout: refusing(timer),
    setInterval: refusing(timer),
    clearTimeout: refusing(timer),
    clearInterval: refusing(timer),
    queueMicrotask: refusing(timer),
    Promise: refusing(promise, 'resolve', 'reject', 'all', 'allSettled', 'any', 'race', 'withResolvers'),
    Intl: missing('Intl', 'Collator', 'DateTimeFormat', 'ListFormat', 'NumberFormat', 'Segmenter'),
    URL: missing('URL'),
    atob: missing('atob'),
    btoa: missing('btoa'),
    structuredClone: cloneOf,
  };
}

export type Globals = ReturnType<typeof globalsOf>;

/** For a Raft and for a lab's protocol, which have a host. */
export const PROTOCOL_GLOBALS = globalsOf({
  clock: 'Use host.monotonic(): it knows the time of the simulation.',
  chance: 'Use host.random(), so that a run can be played again.',
  timer: 'Use host.after(ms, callback): it knows the time of the simulation, and returns a function that cancels it.',
  promise: CANNOT_WAIT,
});

/** One compiled file. Each call runs it afresh. */
export type Module = (exports: object, require: (path: string) => object, globals: Globals) => void;

/**
 * The source of a script's `Module`. Line numbers stay the same. The inner function lets the script declare names that
 * are also parameters.
 */
export const moduleSourceOf = (script: string): string =>
  `(function (exports, require, { ${Object.keys(PROTOCOL_GLOBALS).join()} }) {(() => {${script}\n})()})`;

/** Runs a project's only file, and returns its exports. */
export function exportsOf(module: Module, globals: Globals): { readonly [name: string]: unknown } {
  const exports = {};
  module(exports, refuseImport, globals);
  return exports;
}

function refuseImport(path: string): never {
  throw new Error(`There’s no ‘${path}’ to import: a project is one file.`);
}

/** QuickJS has no `structuredClone`. */
function cloneOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(cloneOf);
  if (value instanceof Set) return new Set([...value].map(cloneOf));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, cloneOf(item)]));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, cloneOf(item)]));
}
