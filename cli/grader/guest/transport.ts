import './text-coding.ts';
import { type CompiledModule, PROTOCOL_GLOBALS } from '#src/workshop/student-code/globals.ts';
import { encode } from '#src/workshop/student-code/json.ts';
import type { CallTransport } from '#src/workshop/student-code/stub.ts';

/**
 * Runs inside the grader's QuickJS sandbox, beside a student's code, and exchanges JSON with `../sandbox/sandbox.ts`
 * outside. The student's code can change anything here, but only harms itself.
 */

/** Sends JSON out of QuickJS, and returns the answer. */
declare function send(text: string): string;

/** The student's files, by name. */
export const modules = new Map<string, CompiledModule>();

/**
 * Tracing is on while a failed run is repeated to explain it. Then each call carries a stack trace, and `console.log`
 * is passed on.
 */
let isTracing = false;

/** The calls that haven't left the sandbox, each as JSON `[name, stack trace, arguments]`, joined by commas. */
let pendingCallsJson = '';

/**
 * Carries the student's calls, such as to send a message, to the simulator. Leaving the sandbox is slow, so `post` only
 * queues a call. The queue is sent when `call` needs a result, or when the current event has been handled.
 */
export const transport: CallTransport = {
  post(name, args) {
    const stackTrace = isTracing ? JSON.stringify(new Error().stack) : '""';
    const call = `["${name}",${stackTrace},${encode(args)}]`;
    pendingCallsJson = pendingCallsJson === '' ? call : `${pendingCallsJson},${call}`;
  },
  call(name, args) {
    transport.post(name, args);
    // The answer comes as the only item of an array.
    return (JSON.parse(send(flushWith(undefined))) as [unknown])[0];
  },
};

/** Empties the queue, and returns `[calls]` or `[calls, result]` as JSON. */
function flushWith(result: unknown): string {
  const text = result === undefined ? `[[${pendingCallsJson}]]` : `[[${pendingCallsJson}],${JSON.stringify(result)}]`;
  pendingCallsJson = '';
  return text;
}

/** A program that runs in the sandbox. */
interface Guest {
  /** Runs only once. QuickJS's memory is then saved, and the simulated node begins from that copy at each start. */
  load(...args: never[]): unknown;
  receive(input: never): unknown;
}

/**
 * Defines the two globals that are called by name from outside: `define` adds a student's file, and `receive` takes
 * `['load', ...arguments]`, `['trace']` to turn tracing on, or any other input for the guest.
 */
export function serve(guest: Guest): void {
  function receive(text: string): string {
    const input = JSON.parse(text) as never[];
    if (input[0] === 'load') return flushWith(guest.load(...input.slice(1)));
    if (input[0] === 'trace') return flushWith((isTracing = true));
    try {
      return flushWith(guest.receive(input as never));
    } catch (error) {
      // The queued calls came before this error. If one of them is refused, that is the mistake to report.
      send(flushWith(undefined));
      throw error;
    }
  }
  Object.assign(globalThis, {
    receive,
    define: (file: string, module: CompiledModule) => void modules.set(file, module),
  });
}

function printable(value: unknown): string {
  try {
    return typeof value === 'string' ? value : JSON.stringify(value);
  } catch {
    return '(circular)';
  }
}

function print(...values: readonly unknown[]): void {
  if (isTracing) transport.post('print', [values.map(printable).join(' ')]);
}

const assert = (condition: unknown, ...values: readonly unknown[]) =>
  void (condition || print('Assertion failed:', ...values));

// A browser's console has many methods, and calling one mustn't cost a mark.
Object.assign(globalThis, { console: new Proxy({}, { get: (_target, name) => (name === 'assert' ? assert : print) }) });

// The date and random numbers are all that could differ between two runs, so these replacements refuse to give them.
Object.assign(globalThis, { Date: PROTOCOL_GLOBALS.Date });
Math.random = PROTOCOL_GLOBALS.Math.random;
