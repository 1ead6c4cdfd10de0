import type { RefusalCode } from '#src/node/wire/refusals.ts';

/** What the server has done since it started, for /metrics. */
export class Counters {
  readonly refusals = new Map<RefusalCode, number>();
  signalsRelayed = 0;
  messages = 0;
  networkChanges = 0;
  /** Teachers' orders to single nodes, such as to crash. */
  actsPassedOn = 0;
  /** Connections that were closed for sending too much. */
  abusersCut = 0;
  /** Connections that were closed because they didn't read what was sent to them. */
  slowReadersCut = 0;
  /** Errors in the server's own code, or in a library, that it has survived. */
  errors = 0;
  /**
   * For each limited resource: how often it ran out, and whoever held the most of it lost some (`limits/shares.ts`).
   */
  readonly gaveWay = { connections: 0, seats: 0, buffers: 0, rooms: 0, roomStates: 0 };
  stunAnswered = 0;
  stunIgnored = 0;

  refuse(code: RefusalCode): void {
    this.refusals.set(code, (this.refusals.get(code) ?? 0) + 1);
  }
}
