import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { fetchBytes, STALL_TIMEOUT_MS, type DownloadProgress } from '#client/platform/wasm/fetch-bytes.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';

const FILE = Uint8Array.from({ length: 1_000 }, (_, i) => i % 251);

/** Fetches from a server that answers like this, and records the progress. */
async function fetching(answer: (response: ServerResponse) => void, total = FILE.length) {
  const server = createServer((_request, response) => answer(response)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const time = new VirtualTime();
  const told: DownloadProgress[] = [];
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const result = fetchBytes(address, total, time, (far) => told.push(far));
  return { time, told, result };
}

test('says how far it is in the file’s own bytes, however they travel', async () => {
  const { told, result } = await fetching((response) =>
    response.setHeader('Content-Encoding', 'gzip').end(gzipSync(FILE)),
  );
  expect(await result).toEqual(FILE);
  expect(told[0]).toEqual({ received: 0, total: 1_000 });
  expect(told.at(-1)).toEqual({ received: 1_000, total: 1_000 });
});

test.each<[string, (response: ServerResponse) => void, number]>([
  ['a file that is missing', (response) => response.writeHead(404).end(), 1_000],
  ['a connection that breaks', (response) => response.destroy(), 1_000],
  ['a file that is too long', (response) => response.end(FILE), 999],
  ['a file that is too short', (response) => response.end(FILE), 1_001],
])('%s fails with a reason', async (_, answer, total) => {
  const { result } = await fetching(answer, total);
  await expect(result).rejects.toThrowErrorMatchingSnapshot();
});

test('a server that falls silent is given up, and one that is slow is not', async () => {
  let goOn = () => {};
  const { time, told, result } = await fetching((response) => {
    response.write(FILE.subarray(0, 10));
    goOn = () => response.write(FILE.subarray(10, 20));
  });
  const outcome = result.catch(String);
  await vi.waitUntil(() => told.at(-1)!.received === 10);
  time.runFor(STALL_TIMEOUT_MS - 1);
  goOn();
  await vi.waitUntil(() => told.at(-1)!.received === 20);
  time.runFor(STALL_TIMEOUT_MS - 1);
  expect(time.runUntilQuiet(0)).toBe(false);
  time.runFor(1);
  expect(await outcome).toMatchInlineSnapshot(`"Error: the server fell silent"`);
});
