const channel = new MessageChannel();
const nextTaskCallbacks: (() => void)[] = [];
channel.port1.onmessage = () => nextTaskCallbacks.shift()?.();

/** Yields to the event loop, so the page can draw and handle input. It's faster than a timer, which browsers delay. */
export function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    nextTaskCallbacks.push(resolve);
    channel.port2.postMessage(null);
  });
}
