import { playInClass } from '#client/sandbox/guest/port-transport.ts';
import type { CodeRunner } from '#client/sandbox/port-transport.ts';
import type { Page } from '../browser.ts';

/** Runs a student's code with the sandbox's own script, but in this thread, and without any protection from it. */
export function sandboxOf(page: Page): CodeRunner {
  const portTo = (other: () => MessagePort) =>
    ({
      postMessage(message: unknown) {
        const event = { data: structuredClone(message) } as MessageEvent;
        page.after(1, () => withLuckOf(page, () => other().onmessage?.(event)));
      },
    }) as MessagePort;
  function start(): Promise<MessagePort> {
    const outer: MessagePort = portTo(() => inner);
    const inner: MessagePort = portTo(() => outer);
    inner.onmessage = ({ data }) => playInClass(data as never, inner);
    return Promise.resolve(outer);
  }
  return { start, stop() {}, remove() {} };
}

/** That script is no module of the page, so its random numbers wouldn't follow from the seed. */
function withLuckOf(page: Page, run: () => void): void {
  const { random } = Math;
  Math.random = () => page.luck.next();
  try {
    run();
  } finally {
    Math.random = random;
  }
}
