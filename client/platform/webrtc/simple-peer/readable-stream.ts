import { EventEmitter } from 'eventemitter3';

/** A stream that passes each message on at once. Connections write to their channels themselves. */
export class Duplex extends EventEmitter {
  /** Claims that the stream has already ended, so that simple-peer doesn't try to end it when it closes. */
  readonly _readableState = { ended: true };
  readonly _writableState = { finished: true };

  push(message: unknown): void {
    this.emit('data', message);
  }
}
