import type { Page } from 'playwright-core';

/** What pages spend in processor time and bytes. */

export interface Spent {
  readonly processorMs: number;
  readonly bytes: number;
}

declare global {
  interface Window {
    connections?: RTCPeerConnection[];
  }
}

type Period = Awaited<ReturnType<typeof spentBy>>;

/** What one page has spent on each of so many edits, without what it spends anyway. */
export function netSpent(busy: Period, idle: Period, nth: number, edits: number): Spent {
  const net = (cost: keyof Spent) =>
    (busy.byPage[nth]![cost] - (idle.byPage[nth]![cost] * busy.lastedMs) / idle.lastedMs) / edits;
  return { processorMs: net('processorMs'), bytes: net('bytes') };
}

/** Of each page's whole process, so WebRTC's threads count. Bytes include SCTP and DTLS. */
export async function spentBy(pages: readonly Page[], meanwhile: () => Promise<unknown>) {
  const clocks = await Promise.all(pages.map(processorClockOf));
  const readClocks = () => Promise.all(clocks.map((read) => read()));
  const readBytes = () => Promise.all(pages.map((page) => page.evaluate(receivedBytes)));
  // Counting the bytes takes time, too, so it's outside.
  const [bytesBefore, msBefore, startedAt] = [await readBytes(), await readClocks(), performance.now()];
  await meanwhile();
  const [lastedMs, msAfter, bytesAfter] = [performance.now() - startedAt, await readClocks(), await readBytes()];
  const byPage = pages.map((_, nth): Spent => ({
    processorMs: msAfter[nth]! - msBefore[nth]!,
    bytes: bytesAfter[nth]! - bytesBefore[nth]!,
  }));
  return { lastedMs, byPage };
}

async function processorClockOf(page: Page): Promise<() => Promise<number>> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  return async () =>
    1_000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ProcessTime')!.value;
}

/** Runs in the page, before its own code. */
export function rememberConnections(): void {
  window.connections = [];
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      window.connections!.push(this);
    }
  };
}

/** Runs in the page. */
async function receivedBytes(): Promise<number> {
  let sum = 0;
  for (const connection of (window.connections ?? []).filter(({ connectionState }) => connectionState === 'connected'))
    (await connection.getStats()).forEach((stats: RTCTransportStats) => {
      if (stats.type === 'transport') sum += stats.bytesReceived ?? 0;
    });
  return sum;
}
