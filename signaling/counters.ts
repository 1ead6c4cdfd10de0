import type { RefusalCode } from '#src/wire/refusals.ts';

export class Counters {
  readonly refusals = new Map<RefusalCode, number>();
  signalsRelayed = 0;
  messages = 0;
  networkChanges = 0;
  actsPassedOn = 0;
  abusersCut = 0;
  slowReadersCut = 0;
  /** Errors in the server's own code, or in a library, that it has survived. */
  errors = 0;
  /** How often a pool was full, and its largest holder lost something. */
  readonly gaveWay = { connections: 0, seats: 0, buffers: 0, rooms: 0, roomStates: 0 };
  stunAnswered = 0;
  stunIgnored = 0;

  refuse(code: RefusalCode): void {
    this.refusals.set(code, (this.refusals.get(code) ?? 0) + 1);
  }
}
