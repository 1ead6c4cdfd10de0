/** Keeps the screen on. Phones and tablets turn off a screen that nobody touches, and that pauses the tab's node. */

/** A way to keep the screen on. Both calls may be repeated. A browser may refuse to start, or stop it at any time. */
export interface ScreenKeeper {
  start(): void;
  stop(): void;
}

/** Uses the Screen Wake Lock API. Returns null if the browser lacks that API, which needs https, and iOS 16.4. */
export function wakeLock(onchange: (isOn: boolean) => void): ScreenKeeper | null {
  if (!('wakeLock' in navigator)) return null;
  /** Set from the request until the lock is released or refused. */
  let lock: Promise<WakeLockSentinel | void> | null = null;
  const onEnd = (): void => {
    lock = null;
    onchange(false);
  };
  return {
    start() {
      // eslint-disable-next-line compat/compat -- reason: checked above
      lock ??= navigator.wakeLock.request('screen').then((granted) => {
        granted.onrelease = onEnd;
        onchange(true);
        return granted;
      }, onEnd);
    },
    stop: () => void lock?.then((granted) => granted?.release()),
  };
}

export function isPhoneOrTablet(): boolean {
  return matchMedia('(pointer: coarse)').matches;
}

/** Whether this is a hidden tab on a phone or tablet, which the browser will soon suspend. */
export function mayBeSuspended(): boolean {
  return document.hidden && isPhoneOrTablet();
}
