import type { Cancel } from '#src/runtime/host.ts';
import type { Module } from '#client/sandbox/lab-linker.ts';

/**
 * The guest's end of the bridge, which runs in QuickJS next to the student's code. `../sandbox.ts` is the other end.
 * The student's code can change anything here, but only harms itself.
 */

/** Sends JSON to the sandbox, and returns its answer. */
declare function send(text: string): string;

type EntryPoint = (...args: never[]) => unknown;

/** The student's files, by name. */
export const modules = new Map<string, Module>();

const entryPoints = new Map<string | number, EntryPoint>();
let lastCallback = 0;
let isTracing = false;

/** The calls that haven't crossed yet, as JSON, with commas between them. */
let posted = '';

/** Crossing the bridge is slow, so calls without a result are batched until one needs a result, or the step ends. */
export function post(name: string, ...args: readonly unknown[]): void {
  const trace = isTracing ? JSON.stringify(new Error().stack) : '""';
  const call = `["${name}",${trace},${JSON.stringify(args)}]`;
  posted = posted === '' ? call : `${posted},${call}`;
}

function output(result: unknown): string {
  const text = result === undefined ? `[[${posted}]]` : `[[${posted}],${JSON.stringify(result)}]`;
  posted = '';
  return text;
}

/** Makes a call at once, after all that were posted. */
export function call<Answer = void>(name: string, ...args: readonly unknown[]): Answer {
  post(name, ...args);
  return (JSON.parse(send(output(undefined))) as [Answer])[0];
}

/** @returns the number by which the sandbox can call this back, any number of times */
export function registerCallback(callback: EntryPoint): number {
  lastCallback += 1;
  entryPoints.set(lastCallback, callback);
  return lastCallback;
}

/** Like `registerCallback`, for a single call whose result stays in the guest. */
export function registerOnce<Args extends never[]>(callback: (...args: Args) => void): number {
  const number = registerCallback((...args) => {
    entryPoints.delete(number);
    callback(...(args as Args));
  });
  return number;
}

/** Cancels what was started with this callback. */
export const cancelOf =
  (callback: number): Cancel =>
  () => {
    if (entryPoints.delete(callback)) post('cancel', callback);
  };

/**
 * Registers the functions that the sandbox can call by name. `load` runs once, before the engine's memory is saved. The
 * others run each time a node starts from that saved memory.
 */
export function serve(byName: { readonly load: EntryPoint; readonly [name: string]: EntryPoint }): void {
  for (const [name, entry] of Object.entries(byName)) entryPoints.set(name, entry);
}

entryPoints.set('trace', () => void (isTracing = true));

function printable(value: unknown): string {
  try {
    return typeof value === 'string' ? value : JSON.stringify(value);
  } catch {
    return '(circular)';
  }
}

function print(...values: readonly unknown[]): void {
  if (isTracing) post('print', values.map(printable).join(' '));
}

const refuse = (message: string) => () => {
  throw new Error(message);
};

const useClock = refuse('Use host.monotonic(): it knows the time of the simulation.');

/** Libraries ask whether a value is an `instanceof Date`, so there has to be such a class. */
class NoDate {
  static readonly now = useClock;

  constructor() {
    useClock();
  }
}

// These are QuickJS's only ways to learn something that differs from one computer or day to the next.
Object.assign(globalThis, { Date: NoDate });
Math.random = refuse('Use host.random(), so that a run can be played again.');

const useAfter = refuse('Use host.after(ms, callback): it knows the time of the simulation.');

Object.assign(globalThis, {
  setTimeout: useAfter,
  setInterval: useAfter,
  console: { log: print, info: print, debug: print, warn: print, error: print },
  define: (file: string, module: Module) => void modules.set(file, module),
  receive(text: string): string {
    const input = JSON.parse(text) as never[];
    return output(entryPoints.get(input.shift()!)?.(...input));
  },
});
