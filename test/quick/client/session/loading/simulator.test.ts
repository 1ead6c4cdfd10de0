import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { recordingOfRun } from '#client/session/loading/simulator.ts';
import type { Assumptions } from '#src/lesson/lab-kit/system-models.ts';

const MODEL: Assumptions = { algorithm: 'Two-phase commit', delays: 'bounded', failures: 'stop' };
const NO_MODEL = null as never;
const LONG_WAIT_MS = 10_000;

let receiveInWorker: (event: { data: unknown }) => void;
const workers: FakeWorker[] = [];
/** How the next workers fail as they start. */
const failures: { message?: string }[] = [];

/** Runs the real worker's module in this thread. */
class FakeWorker extends EventTarget {
  onerror: (event: { message?: string }) => void = () => {};
  onmessage: (event: Event) => void = () => {};
  #isRunning: boolean;

  constructor() {
    super();
    workers.push(this);
    this.addEventListener('message', (event) => this.onmessage(event));
    const failure = failures.shift();
    this.#isRunning = failure === undefined;
    if (failure) setTimeout(() => this.onerror(failure));
  }

  postMessage(data: unknown): void {
    setTimeout(() => {
      try {
        if (this.#isRunning) receiveInWorker({ data });
      } catch (error) {
        this.onerror({ message: String(error) });
      }
    });
  }

  terminate(): void {
    this.#isRunning = false;
  }
}

beforeAll(async () => {
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('self', globalThis);
  vi.stubGlobal('addEventListener', (_: string, listener: typeof receiveInWorker) => (receiveInWorker = listener));
  vi.stubGlobal('postMessage', (data: unknown) => workers.at(-1)!.dispatchEvent(new MessageEvent('message', { data })));
  await import('#client/session/loading/simulator-worker.ts');
  vi.useFakeTimers();
});

// The page's worker is made to fail, so that each test begins without one.
afterEach(() => workers.splice(0).at(-1)?.onerror({ message: 'The test is over.' }));

afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Asks for a run of each model at once, and says what has become of each after a long wait. */
async function fatesOf(...models: Assumptions[]): Promise<string[]> {
  const fates = models.map(() => 'waiting');
  for (const [index, model] of models.entries())
    recordingOfRun(model, 1).then(
      () => (fates[index] = 'done'),
      (error: unknown) => (fates[index] = String(error)),
    );
  await vi.advanceTimersByTimeAsync(LONG_WAIT_MS);
  return fates;
}

test('a task that throws comes back as its error, and the same worker does the next', async () => {
  expect(await fatesOf(NO_MODEL, MODEL)).toEqual([expect.stringContaining('TypeError'), 'done']);
  expect(workers).toHaveLength(1);
});

test('a task waits until the worker’s script can be fetched', async () => {
  failures.push({}, {});
  expect(await fatesOf(MODEL)).toEqual(['done']);
  expect(workers).toHaveLength(3);
});

test('a worker that throws as it starts fails its tasks, and a later one gets a new worker', async () => {
  failures.push({ message: 'planted' });
  expect(await fatesOf(MODEL, MODEL)).toEqual(['Error: planted', 'Error: planted']);
  expect(await fatesOf(MODEL)).toEqual(['done']);
});
