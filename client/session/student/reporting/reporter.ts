// Sends observers the node's current state: its links, and its verdicts on the others. Events go through
// `telemetry.ts`.

import type { RuledTransport } from '#src/node/network/ruled-transport.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { NodeState, Report } from '#src/node/wire/link-messages.ts';
import type { Timers } from '../../../platform/time/timers.ts';
import type { PeerView } from '../snapshot/peer-view.ts';

/** A report waits this long after a change, so that it includes the changes that follow. */
const REPORT_DELAY_MS: Milliseconds = 200;

/** How often to report even without a change, because round trips vary all the time. */
const REPORT_EVERY_MS: Milliseconds = 2_000;

export class Reporter {
  #timers: Timers;
  #report: () => boolean;
  #slowdown: () => number;
  #cancelDelayed: Cancel | null = null;
  #cancelPeriodic: Cancel | null = null;

  /** @param report returns whether anybody gets it */
  constructor(timers: Timers, report: () => boolean, slowdown: () => number) {
    this.#timers = timers;
    this.#report = report;
    this.#slowdown = slowdown;
  }

  stop(): void {
    this.#cancelDelayed?.();
    this.#cancelPeriodic?.();
  }

  changed(): void {
    this.#cancelDelayed ??= this.#timers.after(REPORT_DELAY_MS * this.#slowdown(), () => {
      this.#cancelDelayed = null;
      this.#reportNow();
    });
  }

  #reportNow(): void {
    this.#cancelPeriodic?.();
    this.#cancelPeriodic = this.#report()
      ? this.#timers.after(REPORT_EVERY_MS * this.#slowdown(), () => this.#reportNow())
      : null;
  }
}

export function reportOf(
  state: NodeState,
  peers: readonly PeerView[],
  transport: Pick<RuledTransport, 'queuedBytes' | 'counts'>,
  isPartial: boolean,
): Report {
  // In a large class, most links don't exist.
  const links = peers
    .filter(({ link }) => !isPartial || link !== 'closed')
    .map(({ id, link, path, rttMs }) => {
      const { overflowed } = transport.counts(id);
      return { id, link, path, rttMs, queuedBytes: transport.queuedBytes(id), overflowed };
    });
  const beliefs = peers.map(({ id, verdict }) => ({ id, verdict }));
  return { type: 'report', state, links, beliefs };
}
