import type { Milliseconds } from '#src/vocabulary.ts';
import { site } from '../route.ts';
import type { Timers } from './timers.ts';

/** If no data arrives for this long, the download fails. */
export const SILENT_MS: Milliseconds = 15_000;

/** In uncompressed bytes. */
export interface Fetched {
  readonly received: number;
  readonly total: number;
}

/**
 * The caller has to know the size, because the server only gives the compressed one. Rejects with a short reason, such
 * as 'the server does not answer'.
 */
export async function fetchBytes(
  address: string,
  total: number,
  timers: Pick<Timers, 'after'>,
  tell: (fetched: Fetched) => void,
): Promise<Uint8Array<ArrayBuffer>> {
  const control = new AbortController();
  const giveUp = () => control.abort(new Error('the server fell silent'));
  let cancel = timers.after(SILENT_MS, giveUp);
  const bytes = new Uint8Array(total);
  let received = 0;
  const take = (part: Uint8Array): void => {
    if (received + part.length > total) throw new Error('the server has another version');
    bytes.set(part, received);
    received += part.length;
    cancel();
    cancel = timers.after(SILENT_MS, giveUp);
    tell({ received, total });
  };
  tell({ received, total });
  try {
    await read(address, control.signal, take);
  } catch (error) {
    control.abort();
    // This is how `fetch` reports that there was no answer.
    if (error instanceof TypeError) throw new Error('the server does not answer', { cause: error });
    throw error;
  } finally {
    cancel();
  }
  if (received < total) throw new Error('the server has another version');
  return bytes;
}

async function read(address: string, signal: AbortSignal, take: (part: Uint8Array) => void): Promise<void> {
  const response = await fetch(address, { signal });
  if (!response.ok || !response.body) throw new Error(`the server says ${response.status}`);
  // The demo's files are stored compressed, because its host may not compress them.
  const body = site.isShared ? response.body : response.body.pipeThrough(new DecompressionStream('gzip'));
  const reader = body.getReader();
  for (let part = await reader.read(); !part.done; part = await reader.read()) take(part.value);
}
