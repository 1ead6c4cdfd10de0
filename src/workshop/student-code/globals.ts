import { CANNOT_WAIT, Mistake } from './mistake.ts';

/**
 * Replacements for the globals that would make a student's code nondeterministic, or behave differently in a browser
 * and in QuickJS, the engine in which submissions are graded. Most of them throw a helpful error. They only guide
 * honest code: the sandboxes confine hostile code.
 */

/** What the student is told if the code uses a real clock, real randomness, a real timer or a promise. */
interface ErrorMessages {
  readonly clock: string;
  readonly random: string;
  readonly timer: string;
  readonly promise: string;
}

/** Returns a function that throws `message` when it's called, with or without `new`. So do its `members`. */
function forbiddenGlobal(message: string, ...members: readonly string[]): () => never {
  function refuse(): never {
    throw new Mistake(message);
  }
  return Object.assign(refuse, Object.fromEntries(members.map((member) => [member, refuse])));
}

const missingGlobal = (name: string, ...members: readonly string[]) =>
  forbiddenGlobal(`There’s no ${name} here, because the grader has none.`, ...members);

const MATH_MEMBERS = Object.fromEntries(
  Object.getOwnPropertyNames(Math).map((name) => [name, Reflect.get(Math, name)]),
);

export function createGlobals({ clock, random, timer, promise }: ErrorMessages) {
  return {
    Date: forbiddenGlobal(clock, 'now'),
    performance: forbiddenGlobal(clock, 'now'),
    Math: { ...MATH_MEMBERS, random: forbiddenGlobal(random) as () => number },
    crypto: forbiddenGlobal(random, 'randomUUID', 'getRandomValues'),
    setTimeout: forbiddenGlobal(timer),
    setInterval: forbiddenGlobal(timer),
    clearTimeout: forbiddenGlobal(timer),
    clearInterval: forbiddenGlobal(timer),
    queueMicrotask: forbiddenGlobal(timer),
    Promise: forbiddenGlobal(promise, 'resolve', 'reject', 'all', 'allSettled', 'any', 'race', 'withResolvers'),
    Intl: missingGlobal('Intl', 'Collator', 'DateTimeFormat', 'ListFormat', 'NumberFormat', 'Segmenter'),
    URL: missingGlobal('URL'),
    atob: missingGlobal('atob'),
    btoa: missingGlobal('btoa'),
    structuredClone: cloneOf,
  };
}

export type StudentGlobals = ReturnType<typeof createGlobals>;

/** For a Raft and for a lab's protocol, which get time and randomness from their host. */
export const PROTOCOL_GLOBALS = createGlobals({
  clock: 'Use host.monotonic(): it knows the time of the simulation.',
  random: 'Use host.random(), so that a run can be played again.',
  timer: 'Use host.after(ms, callback): it knows the time of the simulation, and returns a function that cancels it.',
  promise: CANNOT_WAIT,
});

/** One compiled file. Each call runs it afresh. */
export type CompiledModule = (exports: object, require: (path: string) => object, globals: StudentGlobals) => void;

/**
 * Wraps a student's file, compiled to CommonJS, in the source of a `CompiledModule`. Line numbers stay the same. The
 * inner function lets the file declare names that are also parameters.
 */
export const moduleSourceOf = (script: string): string =>
  `(function (exports, require, { ${Object.keys(PROTOCOL_GLOBALS).join()} }) {(() => {${script}\n})()})`;

/** Runs a project's only file, and returns its exports. */
export function runModule(module: CompiledModule, globals: StudentGlobals): { readonly [name: string]: unknown } {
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
