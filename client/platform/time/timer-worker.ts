/**
 * The worker that runs a hidden tab's timers, and posts a timer's id back when it fires. Browsers throttle a hidden
 * tab's own timers to once a second or less, but not those of its workers.
 */

/** Starts a timer, or cancels the one whose id is `cancel`. */
export type TimerRequest = { readonly id: number; readonly delayMs: number } | { readonly cancel: number };

const timersById = new Map<number, ReturnType<typeof setTimeout>>();

self.onmessage = (event: MessageEvent<TimerRequest>) => {
  const request = event.data;
  if ('cancel' in request) {
    clearTimeout(timersById.get(request.cancel));
    timersById.delete(request.cancel);
    return;
  }
  const { id, delayMs } = request;
  const timer = setTimeout(() => {
    timersById.delete(id);
    self.postMessage(id);
  }, delayMs);
  timersById.set(id, timer);
};
