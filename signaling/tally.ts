import type { RefusalCode } from '#src/wire/refusals.ts';

export class Tally {
  readonly refusals = new Map<RefusalCode, number>();
  signalsRelayed = 0;
  messages = 0;
  networkChanges = 0;
  actsPassedOn = 0;
  abusersCut = 0;
  slowReadersCut = 0;
  stunAnswered = 0;
  stunIgnored = 0;

  refuse(code: RefusalCode): void {
    this.refusals.set(code, (this.refusals.get(code) ?? 0) + 1);
  }
}
