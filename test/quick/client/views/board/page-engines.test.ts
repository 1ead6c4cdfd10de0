import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { NO_ANSWER_REASON } from '#client/platform/wasm/fetch-bytes.ts';
import { PageEngines } from '#client/views/board/comparison/engines.svelte.ts';

const WASM_BYTES = 4;

beforeEach(() => void vi.stubGlobal('AUTOMERGE_WASM_BYTES', WASM_BYTES));
afterEach(() => void vi.unstubAllGlobals());

test('asking for an engine that is on its way doesn’t set its progress back', async () => {
  let connection!: ReadableStreamDefaultController<Uint8Array>;
  const body = new ReadableStream<Uint8Array>({ start: (controller) => void (connection = controller) });
  vi.stubGlobal('fetch', async () => new Response(body));
  const engines = new PageEngines();
  const loading = engines.load('automerge');
  connection.enqueue(new Uint8Array(WASM_BYTES / 2));
  await expect.poll(() => engines.whyMissing('automerge'), { timeout: 60_000 }).toEqual({ share: 0.5 });

  engines.loadInBackground(['automerge']);
  const shown = engines.whyMissing('automerge');
  connection.close();
  await loading;
  expect(shown).toEqual({ share: 0.5 });
});

test('an engine that has failed is only downloaded again if it’s needed', async () => {
  const fetch = vi.fn(() => Promise.reject(new TypeError('Failed to fetch')));
  vi.stubGlobal('fetch', fetch);
  const engines = new PageEngines();
  await engines.load('automerge');
  expect(engines.failureOf('automerge')).toEqual({ failed: NO_ANSWER_REASON, isFinal: false });

  await engines.load('automerge');
  expect(fetch).toHaveBeenCalledTimes(1);
  await engines.load('automerge', { retriesAfterFailure: true });
  expect(fetch).toHaveBeenCalledTimes(2);
});
