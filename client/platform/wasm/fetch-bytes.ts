import type { Milliseconds } from '#src/node/vocabulary.ts';
import { site } from '../../route.ts';
import type { Timers } from '../time/timers.ts';

/** If no data arrives for this long, the download fails. */
export const STALL_TIMEOUT_MS: Milliseconds = 15_000;

export const NO_ANSWER_REASON = 'the server does not answer';

/** In uncompressed bytes. */
export interface DownloadProgress {
  readonly received: number;
  readonly total: number;
}

/** False if this browser can't unpack the files of the demo, the build for static hosts. Unpacking needs iOS 16.4. */
export function canFetchBytes(): boolean {
  return site.hasServer || typeof DecompressionStream !== 'undefined';
}

/**
 * Downloads a file, and reports its progress. The caller passes the file's size, because the server only gives the
 * compressed size. Rejects with a short reason, such as 'the server does not answer'.
 */
export async function fetchBytes(
  address: string,
  totalBytes: number,
  timers: Pick<Timers, 'after'>,
  onProgress: (progress: DownloadProgress) => void,
): Promise<Uint8Array<ArrayBuffer>> {
  const controller = new AbortController();
  const abortAsStalled = () => controller.abort(new Error('the server fell silent'));
  let cancelStallTimer = timers.after(STALL_TIMEOUT_MS, abortAsStalled);
  const bytes = new Uint8Array(totalBytes);
  let received = 0;
  const onChunk = (chunk: Uint8Array): void => {
    if (received + chunk.length > totalBytes) throw new Error('the server has another version');
    bytes.set(chunk, received);
    received += chunk.length;
    cancelStallTimer();
    cancelStallTimer = timers.after(STALL_TIMEOUT_MS, abortAsStalled);
    onProgress({ received, total: totalBytes });
  };
  onProgress({ received, total: totalBytes });
  try {
    await readChunks(address, controller.signal, onChunk);
  } catch (error) {
    controller.abort();
    // This is how `fetch` reports that there was no answer.
    if (error instanceof TypeError) throw new Error(NO_ANSWER_REASON, { cause: error });
    throw error;
  } finally {
    cancelStallTimer();
  }
  if (received < totalBytes) throw new Error('the server has another version');
  return bytes;
}

async function readChunks(address: string, signal: AbortSignal, onChunk: (chunk: Uint8Array) => void): Promise<void> {
  const response = await fetch(address, { signal });
  if (!response.ok || !response.body) throw new Error(`the server says ${response.status}`);
  // The demo's files are stored compressed, because its host may not compress them.
  // eslint-disable-next-line compat/compat -- reason: callers ask `canFetchBytes` first
  const body = site.hasServer ? response.body : response.body.pipeThrough(new DecompressionStream('gzip'));
  const reader = body.getReader();
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) onChunk(chunk.value);
}
