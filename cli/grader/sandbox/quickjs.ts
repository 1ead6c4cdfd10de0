import variant from '@jitl/quickjs-singlefile-mjs-release-sync';
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
} from 'quickjs-emscripten-core';

/** Runs a student's code in QuickJS, a JavaScript interpreter in WebAssembly, with limits on memory and work. */

/**
 * The memory of one engine (an instance of QuickJS), which runs one simulated node. It includes what QuickJS itself
 * needs. Netsplit's own Raft takes a fifth of it.
 */
export const MAX_MEMORY_MB = 32;

/** QuickJS's default, which is enough for some thousand nested calls. */
const MAX_STACK_BYTES = 2 ** 20;

/** QuickJS polls for an interrupt after this many steps: calls, jumps and the work of regular expressions. */
const STEPS_PER_POLL = 10_000;

const WASM_PAGE_BYTES = 2 ** 16;
const BLANK_PAGE = Buffer.alloc(WASM_PAGE_BYTES);

/** Everything that code in an engine can make happen outside of it. */
export interface EngineHost {
  /** Answers the code's global function `send`. */
  receive(text: string): string;
  /** Returns false if the code must stop. */
  countSteps(steps: number): boolean;
  onOutOfMemory(): void;
}

/** An exception from the student's code (the guest). Its message and its stack trace are untrusted. */
export class GuestError extends Error {
  readonly stackTrace: string;

  constructor(thrown: unknown) {
    const { message = thrown, stack } = Object(thrown) as { message?: unknown; stack?: unknown };
    super(typeof message === 'string' ? message : JSON.stringify(message));
    this.stackTrace = typeof stack === 'string' ? stack : '';
  }
}

/**
 * QuickJS in a WebAssembly instance of its own. Only text goes in and out. The engine's whole state is its memory, so
 * copying a snapshot back makes it forget everything since, much faster than loading the code again.
 */
export class QuickJsEngine {
  readonly #memory: Buffer;
  readonly #context: QuickJSContext;
  #receiveFunction: QuickJSHandle | null = null;
  #snapshot: readonly { readonly offset: number; readonly bytes: Uint8Array }[] = [];

  static async create(host: EngineHost): Promise<QuickJsEngine> {
    const pageCount = (MAX_MEMORY_MB * 2 ** 20) / WASM_PAGE_BYTES;
    // QuickJS's own limit can't measure allocations in WebAssembly, so the memory has a fixed size instead.
    const wasmMemory = new WebAssembly.Memory({ initial: pageCount, maximum: pageCount });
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
    this.#memory = memory;
    this.#context = context;
  }

  /** @param file the script's name in stack traces */
  evaluate(script: string, file: string): void {
    this.#unwrap(this.#context.evalCode(script, file, { type: 'global' })).dispose();
  }

  /**
   * Calls the code's global function `receive`. The first call must come before the snapshot, so that the handle which
   * it keeps survives a restore.
   */
  call(text: string): string {
    const context = this.#context;
    const receiveFunction = (this.#receiveFunction ??= context.getProp(context.global, 'receive'));
    const result = context
      .newString(text)
      .consume((argument) => context.callFunction(receiveFunction, context.undefined, argument));
    return this.#unwrap(result).consume(context.getString);
  }

  /**
   * The memory holds static data, the stack, and then the heap. Between calls the stack is empty, so the blank pages
   * where it begins are left out, and so are those after the heap.
   */
  takeSnapshot(): void {
    const memory = this.#memory;
    const isBlank = Array.from({ length: memory.length / WASM_PAGE_BYTES }, (_, page) =>
      BLANK_PAGE.equals(memory.subarray(page * WASM_PAGE_BYTES, (page + 1) * WASM_PAGE_BYTES)),
    );
    const copy = (firstPage: number, endPage: number) => ({
      offset: firstPage * WASM_PAGE_BYTES,
      bytes: Uint8Array.from(memory.subarray(firstPage * WASM_PAGE_BYTES, endPage * WASM_PAGE_BYTES)),
    });
    const stackPage = isBlank.indexOf(true);
    this.#snapshot = [copy(0, stackPage), copy(isBlank.indexOf(false, stackPage), isBlank.lastIndexOf(false) + 1)];
  }

  /** No call may be under way. */
  restoreSnapshot(): void {
    for (const { offset, bytes } of this.#snapshot) this.#memory.set(bytes, offset);
  }

  #unwrap(result: ReturnType<QuickJSContext['evalCode']>): QuickJSHandle {
    if (result.error) throw new GuestError(this.#context.dump(result.error));
    return result.value;
  }
}
