import { setTimeout as delay } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { MAX_SUSPICION_MS } from '#src/protocols/membership/beliefs.ts';
import { PAUSE_THRESHOLD_MS } from '#src/node/runtime/node.ts';
import { BrowserProcesses } from '../../support/browsers/browser-processes.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { Classroom, fullMesh, studentIn } from '../../support/tabs/classroom.ts';

/** Anybody else who was silent for this long would have been declared dead. */
const FROZEN_MS = MAX_SUSPICION_MS + 2_000;

test('MEMBER-9 a laptop whose lid was closed records one pause, and declares nobody dead for its own silence', async () => {
  const processes = new BrowserProcesses();
  const classroom = await Classroom.open({ browser: { args: [processes.mark] } });
  onTestFinished(() => classroom.close());
  const frozen = await classroom.join(2);
  const awake = await launchBrowser();
  onTestFinished(() => awake.close());
  const all = [...frozen, await studentIn(awake, classroom.server.joinUrl)];
  await fullMesh(all);
  // Failure detectors start to work once they have measured a round trip.
  for (const student of all)
    await student.until('a round trip to each', (net) => net.peers().every(({ rttMs }) => rttMs !== null));

  processes.freeze();
  try {
    await delay(FROZEN_MS);
  } finally {
    processes.thaw();
  }

  for (const student of frozen) {
    const pauses = await student.until('a pause', (net) => {
      const pauses = net.trace({ limit: 100_000 }).filter(({ type }) => type === 'pause');
      return pauses.length > 0 && pauses;
    });
    expect(pauses).toEqual([expect.objectContaining({ type: 'pause' })]);
    const { lengthMs } = pauses[0] as { lengthMs: number };
    expect(lengthMs).toBeGreaterThanOrEqual(FROZEN_MS - PAUSE_THRESHOLD_MS);
    expect(lengthMs).toBeLessThan(2 * FROZEN_MS);
  }
  for (const student of all)
    await student.until('all others, linked and alive', (net) =>
      net.peers().every(({ verdict, link }) => verdict === 'alive' && link === 'open'),
    );
  for (const student of frozen) {
    const trace = await student.call('trace', { limit: 100_000 });
    // Only its own verdicts count. Those of others arrive as hearsay, and are refuted.
    const deaths = trace.flatMap((event) =>
      event.type === 'note' && event.kind === 'verdict' && event.detail['by'] === event.node
        ? event.detail['verdict']
        : [],
    );
    expect(deaths).not.toContain('dead');
  }
});
