// Sends observers, such as the teacher's page, the node's current state: its links, and which other nodes it believes
// to be alive. Trace events go through `telemetry.ts`.

import type { RuledTransport } from '#src/node/network/ruled-transport.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { NodeState, LinkReport } from '#src/node/wire/link-messages.ts';
import type { Timers } from '../../../platform/time/timers.ts';
import type { PeerView } from '../snapshot/peer-view.ts';

/** A report waits this long after a change, so that it includes the changes that follow. */
const REPORT_DELAY_MS: Milliseconds = 200;

/** How often to report even without a change, because round trips vary all the time. */
const REPORT_EVERY_MS: Milliseconds = 2_000;

/** Decides when to report: soon after each change, and periodically for as long as somebody is listening. */
export class Reporter {
  #timers: Timers;
  #sendReport: () => boolean;
  #slowdown: () => number;
  #cancelDelayed: Cancel | null = null;
  #cancelPeriodic: Cancel | null = null;

  /**
   * @param sendReport returns whether any observer gets the report
   * @param slowdown the factor by which a large class stretches the intervals
   */
  constructor(timers: Timers, sendReport: () => boolean, slowdown: () => number) {
    this.#timers = timers;
    this.#sendReport = sendReport;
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
    this.#cancelPeriodic = this.#sendReport()
      ? this.#timers.after(REPORT_EVERY_MS * this.#slowdown(), () => this.#reportNow())
      : null;
  }
}

/** @param isPartialMesh whether the node only links to a few of the others, so that its closed links are left out */
export function reportOf(
  state: NodeState,
  peers: readonly PeerView[],
  transport: Pick<RuledTransport, 'queuedBytes' | 'counts'>,
  isPartialMesh: boolean,
): LinkReport {
  const links = peers
    .filter(({ link }) => !isPartialMesh || link !== 'closed')
    .map(({ id, link, path, rttMs }) => {
      // How many messages were dropped because the link's queue was full.
      const { overflowed } = transport.counts(id);
      return { id, link, path, rttMs, queuedBytes: transport.queuedBytes(id), overflowed };
    });
  const beliefs = peers.map(({ id, verdict }) => ({ id, verdict }));
  return { type: 'report', state, links, beliefs };
}
