import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { PlayRaftRequest } from '#client/sandbox/player-messages.ts';
import { LOAD_TIMEOUT_MS, NOT_STARTED_TEXT, PortTransport, START_TIMEOUT_MS } from '#client/sandbox/port-transport.ts';
import { NO_ANSWER_TEXT } from '#client/sandbox/requests.ts';
import type { Dispatcher } from '#src/workshop/student-code/dispatcher.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Connects to a sandbox that takes `startMs` to start, and then `loadMs` to load the code. */
function connect({ startMs, loadMs }: { startMs: number; loadMs: number }) {
  const problems: string[] = [];
  const requests: unknown[] = [];
  const port = {
    postMessage(request: unknown) {
      requests.push(request);
      setTimeout(() => port.onmessage?.({ data: { calls: [], problem: null } } as MessageEvent), loadMs);
    },
  } as MessagePort;
  const start = () => new Promise<MessagePort>((resolve) => setTimeout(resolve, startMs, port));
  new PortTransport({ start, stop() {}, remove() {} }).connect({
    createRequest: () => ({ code: '' }) as PlayRaftRequest,
    readClocks: () => [0, 0],
    runAsStep: (step) => step(),
    onFailed: ({ message }) => void problems.push(message),
  })({ stop() {} } as Dispatcher);
  return { problems, requests };
}

test('the time that a sandbox takes to start doesn’t count against the code', async () => {
  const { problems } = connect({ startMs: START_TIMEOUT_MS - 1, loadMs: LOAD_TIMEOUT_MS - 1 });
  await vi.runAllTimersAsync();
  expect(problems).toEqual([]);
});

test('code that takes too long to load is stopped', async () => {
  const { problems } = connect({ startMs: 0, loadMs: LOAD_TIMEOUT_MS + 1 });
  await vi.runAllTimersAsync();
  expect(problems).toEqual([NO_ANSWER_TEXT]);
});

test('if the sandbox starts too late, the code isn’t blamed, and doesn’t run', async () => {
  const seen = connect({ startMs: START_TIMEOUT_MS + 1, loadMs: 0 });
  await vi.runAllTimersAsync();
  expect(seen).toEqual({ problems: [NOT_STARTED_TEXT], requests: [] });
});
