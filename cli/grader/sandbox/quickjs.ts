import variant from '@jitl/quickjs-singlefile-mjs-release-sync';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
} from 'quickjs-emscripten-core';

/** All the memory of one node, QuickJS's own included. The model solution needs a fifth of it. */
export const MAX_MEMORY_MB = 32;

/** QuickJS's default, which is enough for some thousand nested calls. */
const MAX_STACK_BYTES = 2 ** 20;

/** QuickJS counts calls, jumps and the moves of regular expressions, and polls for an interrupt after this many. */
const STEPS_PER_POLL = 10_000;

const PAGE_BYTES = 2 ** 16;
const BLANK_PAGE = Buffer.alloc(PAGE_BYTES);

/** Everything that code in an engine can make happen outside of it. */
export interface EngineHost {
  /** Answers the code's global function `send`. */
  receive(text: string): string;
  /** Returns false if the code must stop. */
  countSteps(steps: number): boolean;
  onOutOfMemory(): void;
}

/** An exception from the student's code. Its message and its trace are untrusted. */
export class GuestError extends Error {
  readonly trace: string;

  constructor(thrown: unknown) {
    const { message = thrown, stack } = Object(thrown) as { message?: unknown; stack?: unknown };
    super(typeof message === 'string' ? message : JSON.stringify(message));
    this.trace = typeof stack === 'string' ? stack : '';
  }
}

/**
 * QuickJS in a WebAssembly instance of its own. Only text goes in and out. The engine's whole state is its memory, so
 * copying a snapshot back makes it forget everything since, much faster than loading the code again.
 */
export class QuickJsEngine {
  private readonly memory: Buffer;
  private readonly context: QuickJSContext;
  private entry: QuickJSHandle | null = null;
  private snapshot: readonly { readonly offset: number; readonly bytes: Uint8Array }[] = [];

  static async create(host: EngineHost): Promise<QuickJsEngine> {
    const pages = (MAX_MEMORY_MB * 2 ** 20) / PAGE_BYTES;
    // QuickJS's own limit can't measure allocations in WebAssembly, so the memory has a fixed size instead.
    const wasmMemory = new WebAssembly.Memory({ initial: pages, maximum: pages });
    wasmMemory.grow = () => {
      host.onOutOfMemory();
      throw new RangeError('The memory is full.');
    };
    const module = await newQuickJSWASMModuleFromVariant(newVariant(variant, { wasmMemory }));
    const runtime = module.newRuntime();
    runtime.setMaxStackSize(MAX_STACK_BYTES);
    runtime.setInterruptHandler(() => !host.countSteps(STEPS_PER_POLL));
    const context = runtime.newContext();
    // This handle is never disposed of, so the function outlives whatever the code does to it.
    const send = context.newFunction('send', (text) => context.newString(host.receive(context.getString(text))));
    context.setProp(context.global, 'send', send);
    return new QuickJsEngine(Buffer.from(wasmMemory.buffer), context);
  }

  private constructor(memory: Buffer, context: QuickJSContext) {
    this.memory = memory;
    this.context = context;
  }

  /** @param file its name in stack traces */
  evaluate(script: string, file: string): void {
    this.valueOf(this.context.evalCode(script, file, { type: 'global' })).dispose();
  }

  /** Calls the code's global function `receive`. The first call must come before the snapshot. */
  call(text: string): string {
    const { context } = this;
    const entry = (this.entry ??= context.getProp(context.global, 'receive'));
    const result = context.newString(text).consume((given) => context.callFunction(entry, context.undefined, given));
    return this.valueOf(result).consume(context.getString);
  }

  /** The memory holds static data, the stack, and then the heap. Between calls the stack is empty, so it's left out. */
  takeSnapshot(): void {
    const { memory } = this;
    const isBlank = Array.from({ length: memory.length / PAGE_BYTES }, (_, page) =>
      BLANK_PAGE.equals(memory.subarray(page * PAGE_BYTES, (page + 1) * PAGE_BYTES)),
    );
    const copy = (from: number, to: number) => ({
      offset: from * PAGE_BYTES,
      bytes: Uint8Array.from(memory.subarray(from * PAGE_BYTES, to * PAGE_BYTES)),
    });
    const stack = isBlank.indexOf(true);
    this.snapshot = [copy(0, stack), copy(isBlank.indexOf(false, stack), isBlank.lastIndexOf(false) + 1)];
  }

  /** No call may be under way. */
  restoreSnapshot(): void {
    for (const { offset, bytes } of this.snapshot) this.memory.set(bytes, offset);
  }

  private valueOf(result: ReturnType<QuickJSContext['evalCode']>): QuickJSHandle {
    if (result.error) throw new GuestError(this.context.dump(result.error));
    return result.value;
  }
}
