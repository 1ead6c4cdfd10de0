import { fetchBytes, type DownloadProgress } from './fetch-bytes.ts';
import type { Timers } from '../time/timers.ts';

/**
 * Makes a function that downloads a library's WebAssembly and starts it. All callers share one download, and only the
 * first is told its progress. After a failure, the next call tries again.
 */
export function loadOnce<Library>(
  address: string,
  size: number,
  start: (bytes: Uint8Array<ArrayBuffer>) => Promise<Library>,
) {
  let ready: Promise<Library> | null = null;
  return (timers: Pick<Timers, 'after'>, onProgress: (progress: DownloadProgress) => void): Promise<Library> =>
    (ready ??= fetchBytes(address, size, timers, onProgress)
      .then(start)
      .catch((error: unknown) => {
        ready = null;
        throw error;
      }));
}
