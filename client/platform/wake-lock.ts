/** Phones and tablets turn off a screen that nobody touches, and that stops their tabs. */

const WARNED_KEY = 'netsplit.screen';

/**
 * Requests a wake lock, which browsers only allow over https. Returns whether students have to keep the screen on by
 * hand, and haven't been told so in this tab.
 */
export function keepScreenOn(): boolean {
  if (!matchMedia('(pointer: coarse)').matches) return false;
  const { wakeLock } = navigator as { wakeLock?: WakeLock };
  if (!wakeLock) return sessionStorage.getItem(WARNED_KEY) === null;
  const requestLock = (): void => {
    if (!document.hidden) void wakeLock.request('screen').catch(() => {});
  };
  document.addEventListener('visibilitychange', requestLock);
  requestLock();
  return false;
}

/** Whether this is a hidden tab on a phone or tablet, which the browser will soon suspend. */
export function mayBeSuspended(): boolean {
  return document.hidden && matchMedia('(pointer: coarse)').matches;
}

export function rememberSleepWarning(): void {
  sessionStorage.setItem(WARNED_KEY, 'yes');
}

/** Macs, iPhones and iPads ask once whether the browser may find devices on the local network. */
export function asksForLocalNetwork(): boolean {
  return /Mac|iPhone|iPad/.test(navigator.userAgent);
}
