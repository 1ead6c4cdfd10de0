import { setTimeout as delay } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import type { Milliseconds } from '#src/node/vocabulary.ts';

const CLICK_EVERY_MS: Milliseconds = 250;

declare global {
  interface Window {
    clicksMs?: Milliseconds[];
  }
}

/** Clicks the buttons in turn, until `until` settles. @returns for each click, the time until its frame was painted */
export async function timeClicks(
  page: Page,
  buttons: readonly Locator[],
  until: Promise<unknown>,
  click = (x: number, y: number) => page.mouse.click(x, y),
): Promise<Milliseconds[]> {
  const over = until.then(() => true);
  const boxes = await Promise.all(buttons.map((button) => button.boundingBox()));
  await page.evaluate(noteClicks);
  for (let i = 0; !(await Promise.race([over, delay(CLICK_EVERY_MS, false)])); i++) {
    const { x, y, width, height } = boxes[i % boxes.length]!;
    await click(x + width / 2, y + height / 2);
  }
  return page.evaluate(() => window.clicksMs!);
}

/** Runs in the page. A message that's posted in a frame arrives after that frame was painted. */
function noteClicks(): void {
  const isListening = window.clicksMs !== undefined;
  window.clicksMs = [];
  if (isListening) return;
  addEventListener(
    'click',
    ({ timeStamp }) =>
      requestAnimationFrame(() => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = () => window.clicksMs?.push(performance.now() - timeStamp);
        port2.postMessage(null);
      }),
    { capture: true },
  );
}
