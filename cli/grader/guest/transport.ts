import './text-coding.ts';
import { type Module, PROTOCOL_GLOBALS } from '#src/workshop/student-code/globals.ts';
import { encode } from '#src/workshop/student-code/json.ts';
import type { CallTransport } from '#src/workshop/student-code/stub.ts';

/**
 * The grader's transport, at the code's end, which runs in QuickJS. `../sandbox/sandbox.ts` is the node's end. The
 * student's code can change anything here, but only harms itself.
 */

/** Sends JSON out of QuickJS, and returns the answer. */
declare function send(text: string): string;

/** The student's files, by name. */
export const modules = new Map<string, Module>();

let isTracing = false;

/** The calls that haven't crossed yet, as JSON, with commas between them. */
let posted = '';

/** Crossing is slow, so calls without a result are batched until one needs a result, or the step ends. */
export const transport: CallTransport = {
  post(name, args) {
    const trace = isTracing ? JSON.stringify(new Error().stack) : '""';
    const call = `["${name}",${trace},${encode(args)}]`;
    posted = posted === '' ? call : `${posted},${call}`;
  },
  call(name, args) {
    transport.post(name, args);
    return (JSON.parse(send(output(undefined))) as [unknown])[0];
  },
};

function output(result: unknown): string {
  const text = result === undefined ? `[[${posted}]]` : `[[${posted}],${JSON.stringify(result)}]`;
  posted = '';
  return text;
}

interface Guest {
  /** Runs once, before the engine's memory is saved. Each incarnation begins from that memory. */
  load(...args: never[]): unknown;
  receive(input: never): unknown;
}

export function serve(guest: Guest): void {
  function receive(text: string): string {
    const input = JSON.parse(text) as never[];
    if (input[0] === 'load') return output(guest.load(...input.slice(1)));
    if (input[0] === 'trace') return output((isTracing = true));
    try {
      return output(guest.receive(input as never));
    } catch (error) {
      // If one of the step's calls is refused, that went wrong first.
      send(output(undefined));
      throw error;
    }
  }
  Object.assign(globalThis, { receive, define: (file: string, module: Module) => void modules.set(file, module) });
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

const assert = (holds: unknown, ...values: readonly unknown[]) => void (holds || print('Assertion failed:', ...values));

// A browser's console has many methods, and calling one mustn't cost a mark.
Object.assign(globalThis, { console: new Proxy({}, { get: (_target, name) => (name === 'assert' ? assert : print) }) });

// These are QuickJS's only ways to learn something that differs from one computer or day to the next.
Object.assign(globalThis, { Date: PROTOCOL_GLOBALS.Date });
Math.random = PROTOCOL_GLOBALS.Math.random;
