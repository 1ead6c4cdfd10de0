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

/** The demo's files have to be unpacked, which needs iOS 16.4. */
export function canFetchBytes(): boolean {
  return site.isShared || typeof DecompressionStream !== 'undefined';
}

/**
 * Downloads a file, and reports its progress. The caller passes its size, `total`, because the server only gives the
 * compressed one. Rejects with a short reason, such as 'the server does not answer'.
 */
export async function fetchBytes(
  address: string,
  total: number,
  timers: Pick<Timers, 'after'>,
  onProgress: (progress: DownloadProgress) => void,
): Promise<Uint8Array<ArrayBuffer>> {
  const controller = new AbortController();
  const giveUp = () => controller.abort(new Error('the server fell silent'));
  let cancel = timers.after(STALL_TIMEOUT_MS, giveUp);
  const bytes = new Uint8Array(total);
  let received = 0;
  const onChunk = (chunk: Uint8Array): void => {
    if (received + chunk.length > total) throw new Error('the server has another version');
    bytes.set(chunk, received);
    received += chunk.length;
    cancel();
    cancel = timers.after(STALL_TIMEOUT_MS, giveUp);
    onProgress({ received, total });
  };
  onProgress({ received, total });
  try {
    await read(address, controller.signal, onChunk);
  } catch (error) {
    controller.abort();
    // This is how `fetch` reports that there was no answer.
    if (error instanceof TypeError) throw new Error(NO_ANSWER_REASON, { cause: error });
    throw error;
  } finally {
    cancel();
  }
  if (received < total) throw new Error('the server has another version');
  return bytes;
}

async function read(address: string, signal: AbortSignal, onChunk: (chunk: Uint8Array) => void): Promise<void> {
  const response = await fetch(address, { signal });
  if (!response.ok || !response.body) throw new Error(`the server says ${response.status}`);
  // The demo's files are stored compressed, because its host may not compress them.
  // eslint-disable-next-line compat/compat -- reason: callers ask `canFetchBytes` first
  const body = site.isShared ? response.body : response.body.pipeThrough(new DecompressionStream('gzip'));
  const reader = body.getReader();
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) onChunk(chunk.value);
}
