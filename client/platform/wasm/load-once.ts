import { canFetchBytes, fetchBytes, type DownloadProgress } from './fetch-bytes.ts';
import type { Timers } from '../time/timers.ts';

/** This browser can't run WebAssembly, so trying again won't help. Apple's Lockdown Mode, for one, switches it off. */
export class CannotRunHere extends Error {
  constructor() {
    super('this browser can’t run it');
  }
}

/**
 * Makes a function that downloads a library's WebAssembly and starts it. All callers share one download, and only the
 * first is told its progress. After a failure, the next call tries again.
 */
export function loadOnce<Library>(
  address: string,
  sizeBytes: number,
  start: (bytes: Uint8Array<ArrayBuffer>) => Promise<Library>,
) {
  let loading: Promise<Library> | null = null;
  return async (timers: Pick<Timers, 'after'>, onProgress: (progress: DownloadProgress) => void): Promise<Library> => {
    if (typeof WebAssembly === 'undefined' || !canFetchBytes()) throw new CannotRunHere();
    return (loading ??= fetchBytes(address, sizeBytes, timers, onProgress)
      .then(start)
      .catch((error: unknown) => {
        loading = null;
        throw error instanceof WebAssembly.CompileError ? new CannotRunHere() : error;
      }));
  };
}
