/** Browsers throttle a hidden tab's own timers to once a second or less, but not those of its workers. */
export type TimerOrder = { readonly id: number; readonly delayMs: number } | { readonly cancel: number };

const pending = new Map<number, ReturnType<typeof setTimeout>>();

self.onmessage = (event: MessageEvent<TimerOrder>) => {
  const order = event.data;
  if ('cancel' in order) {
    clearTimeout(pending.get(order.cancel));
    pending.delete(order.cancel);
    return;
  }
  const { id, delayMs } = order;
  const timer = setTimeout(() => {
    pending.delete(id);
    self.postMessage(id);
  }, delayMs);
  pending.set(id, timer);
};
