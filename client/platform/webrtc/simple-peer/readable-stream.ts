import { EventEmitter } from 'eventemitter3';

/**
 * Replaces the package `readable-stream` in the build, to keep it small. simple-peer extends this class. It emits each
 * message at once, and can't be written to: `data-channels.ts` writes to the data channels directly.
 */
export class Duplex extends EventEmitter {
  /** Claims that the stream has already ended, so that simple-peer doesn't try to end it when it closes. */
  readonly _readableState = { ended: true };
  readonly _writableState = { finished: true };

  push(message: unknown): void {
    this.emit('data', message);
  }
}
