import * as v from 'valibot';
import type { Connect, Dispatcher } from '#src/workshop/student-code/dispatcher.ts';
import { moduleSourceOf } from '#src/workshop/student-code/globals.ts';
import { decode } from '#src/workshop/student-code/json.ts';
import { NEVER_ENDS, UNREADABLE } from '#src/workshop/student-code/mistake.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { BadCode, FILE_AND_LINE, STUDENTS_FOLDER, toScript } from '#client/sandbox/script.ts';
import type { ProtocolCode } from '#client/sandbox/protocol-code.ts';
import { QuickJsEngine, MAX_MEMORY_MB, type EngineHost, GuestError } from './quickjs.ts';

/**
 * The grader's transport, at the node's end. `../guest/transport.ts` is the code's end. It runs a student's code in
 * QuickJS, with an engine for each node. Only JSON crosses, and nothing that comes out is trusted: the student's code can
 * replace all of `guest/`. No limit here depends on time or on the computer.
 */

/** For all nodes of one run together. The model solution's busiest runs take less than a million. */
const MAX_STEPS = 30_000_000;

/** Crossing into or out of QuickJS takes as long as this many steps. Each character that comes out is one more. */
const STEPS_PER_CROSSING = 100;

/** Hands one incarnation's guest an input, and returns its result. */
export type Enter = (input: readonly unknown[]) => unknown;

interface Incarnation {
  readonly id: NodeId;
  /** Null for code without a host. */
  readonly dispatcher: Dispatcher | null;
}

/** The calls that the code has made since it last crossed, each with its stack trace, and a result. */
const outputSchema = v.tuple([
  v.array(v.tuple([v.string(), v.string(), v.array(v.unknown())])),
  v.optional(v.unknown()),
]);

export interface SandboxOptions {
  /** A program of `guest/`, as text. */
  readonly guest: string;
  readonly code: ProtocolCode;
  /** The arguments of the guest's entry point `load`, which runs once before the snapshot. */
  readonly load: readonly unknown[];
  /** The most nodes that one run has. */
  readonly nodes: number;
}

export class Sandbox {
  /** Whether new incarnations print, and say which line makes each call. That's slow, so it's for explanations. */
  isTracing = false;
  /** What the nodes have printed in this run, while tracing. */
  printed: (readonly [id: NodeId, line: string])[] = [];
  private readonly options: SandboxOptions;
  private readonly scripts: readonly (readonly [file: string, script: string])[];
  private engines: readonly QuickJsEngine[] = [];
  /** What the guest's `load` returned, for the engines in which it has run. */
  private readonly loaded = new Map<QuickJsEngine, unknown>();
  /** The nodes of this run. Each uses the engine with its index. */
  private nodes: NodeId[] = [];
  private readonly incarnations = new Map<QuickJsEngine, Incarnation>();
  private steps = 0;
  private trace = '';
  /** The first thing that went wrong in this run. The code can't catch it: every later call throws it again. */
  private failure: Error | null = null;

  /** Throws if a file can't be compiled. */
  static async open(options: SandboxOptions): Promise<Sandbox> {
    const sandbox = new Sandbox(options);
    const engines: QuickJsEngine[] = await Promise.all(
      Array.from({ length: options.nodes }, (_, i) => QuickJsEngine.create(sandbox.engineHostOf(() => engines[i]!))),
    ).catch((cause: Error) => {
      throw new NoEngine(`QuickJS can’t be started. ${cause.message}`, { cause });
    });
    sandbox.engines = engines;
    return sandbox;
  }

  private constructor(options: SandboxOptions) {
    this.options = options;
    this.scripts = Object.entries(options.code).map(([file, text]) => [file, scriptOf(file, text)]);
  }

  /** What the guest's entry point `load` returns. */
  describe(): unknown {
    return this.load(this.engines[0]!);
  }

  /** Ends all incarnations, and counts steps from zero. */
  beginRun(): void {
    this.nodes = [];
    this.incarnations.clear();
    this.printed = [];
    this.steps = 0;
    this.failure = null;
  }

  connect(id: NodeId): Connect {
    return (dispatcher) => this.incarnate(id, dispatcher);
  }

  /** Gives a node a fresh copy of the code, which shares nothing with other nodes or with its earlier incarnations. */
  incarnate(id: NodeId, dispatcher: Dispatcher | null): Enter {
    if (!this.nodes.includes(id)) this.nodes.push(id);
    const engine = this.engines[this.nodes.indexOf(id)];
    if (!engine) throw new RangeError(`This sandbox only has room for ${this.engines.length} nodes.`);
    this.load(engine);
    engine.restoreSnapshot();
    const incarnation = { id, dispatcher };
    this.incarnations.set(engine, incarnation);
    const enter: Enter = (input) =>
      this.incarnations.get(engine) === incarnation ? this.enter(engine, input) : undefined;
    if (this.isTracing) enter(['trace']);
    return enter;
  }

  /** While tracing, the line of the call that is being carried out, such as `raft.ts:57`. */
  readonly lineNow = (): string | null => FILE_AND_LINE.exec(this.trace)?.slice(1).join(':') ?? null;

  /** Calls are batched, so the error of a refused call has no line. This plays the run again with tracing, to find it. */
  locate(error: unknown, playAgain: () => void): unknown {
    if (!(error instanceof BadCode) || error.problem.line !== null) return error;
    this.isTracing = true;
    try {
      playAgain();
    } catch (traced) {
      if ((traced as Error).message === error.message) return traced;
    }
    return error;
  }

  private load(engine: QuickJsEngine): unknown {
    if (this.loaded.has(engine)) return this.loaded.get(engine);
    // Engines are loaded when they're first needed, and the run that happens to need one doesn't pay for that.
    const { steps } = this;
    this.steps = 0;
    this.guarded(() => {
      engine.evaluate(this.options.guest, 'guest.js');
      for (const [file, script] of this.scripts) {
        const module = `define(${JSON.stringify(file)}, ${moduleSourceOf(script)})`;
        engine.evaluate(module, `${STUDENTS_FOLDER}${file}`);
      }
    });
    const description = this.enter(engine, ['load', ...this.options.load]);
    engine.takeSnapshot();
    this.loaded.set(engine, description);
    this.steps = steps;
    return description;
  }

  private enter(engine: QuickJsEngine, input: readonly unknown[]): unknown {
    return this.guarded(() => this.carryOut(engine, engine.call(JSON.stringify(input))).result);
  }

  private engineHostOf(engine: () => QuickJsEngine): EngineHost {
    return {
      receive: (text) => this.guarded(() => JSON.stringify([this.carryOut(engine(), text).answer])),
      countSteps: (steps) => this.countSteps(steps),
      onOutOfMemory: () => this.fail(`It needs more than ${MAX_MEMORY_MB} MB of memory.`),
    };
  }

  /** @returns what the last call answered, and the result that came with the calls */
  private carryOut(engine: QuickJsEngine, text: string): { readonly answer: unknown; readonly result: unknown } {
    if (!this.countSteps(STEPS_PER_CROSSING + text.length)) throw this.failure;
    const [batch, result] = parseOutput(text);
    const incarnation = this.incarnations.get(engine);
    let answer: unknown;
    for (const [name, trace, args] of batch) {
      this.trace = trace;
      if (!incarnation?.dispatcher) throw new Error(UNREADABLE);
      if (name === 'print') this.printed.push([incarnation.id, String(args[0])]);
      else answer = incarnation.dispatcher.dispatch(name, args);
    }
    this.trace = '';
    return { answer, result };
  }

  /** Returns false if the code must stop. */
  private countSteps(steps: number): boolean {
    this.steps += steps;
    if (this.steps > MAX_STEPS) this.fail(NEVER_ENDS);
    return this.failure === null;
  }

  private fail(message: string): void {
    this.failure ??= new BadCode({ message, file: null, line: null });
  }

  /** Turns whatever goes wrong in `act` into the run's failure, and throws that. */
  private guarded<Result>(act: () => Result): Result {
    try {
      const result = this.failure === null ? act() : undefined;
      if (this.failure === null) return result as Result;
    } catch (error) {
      this.failure = withSourceLine(
        this.failure ?? (error as Error),
        error instanceof GuestError ? error.trace : this.trace,
      );
    }
    throw this.failure;
  }
}

function scriptOf(file: string, text: string): string {
  try {
    return toScript(file, text);
  } catch (error) {
    throw error instanceof BadCode && dependsOnComputer(error.cause) ? error.cause : error;
  }
}

function parseOutput(text: string): v.InferOutput<typeof outputSchema> {
  try {
    return v.parse(outputSchema, decode(text));
  } catch {
    throw new Error(UNREADABLE);
  }
}

/** QuickJS couldn't be started. */
class NoEngine extends Error {}

/** Whether this might not happen on another computer. Unlike QuickJS's, Node's own stack and memory differ. */
export const dependsOnComputer = (error: unknown): boolean =>
  error instanceof NoEngine || (error instanceof RangeError && /call stack|allocation failed/.test(error.message));

/** Adds the student's line, if the error has none yet and the trace shows one. */
function withSourceLine(error: Error, trace: string): Error {
  if (dependsOnComputer(error) || (error instanceof BadCode && error.problem.file !== null)) return error;
  const [, file = null, line] = FILE_AND_LINE.exec(trace) ?? [];
  const message = error instanceof WebAssembly.RuntimeError ? 'It crashed the JavaScript engine.' : error.message;
  return new BadCode({ message, file, line: line === undefined ? null : Number(line) });
}
