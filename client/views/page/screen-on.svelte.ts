import { silentVideo } from '../../platform/silent-video/silent-video.ts';
import { type ScreenKeeper, wakeLock } from '../../platform/wake-lock.ts';

const STORAGE_KEY = 'netsplit.screen';

/**
 * Keeps the screen on while the page is visible, unless the student has switched that off in this tab. It uses the
 * Screen Wake Lock API or, where that's missing, plays a silent video.
 */
export class ScreenOn {
  /** Whether the screen is really being kept on. The browser may refuse, although the student wants it. */
  isOn = $state(false);
  readonly usesVideo: boolean;
  readonly #keeper: ScreenKeeper;
  #isWanted = !hasDeclined();

  constructor() {
    const onchange = (isOn: boolean) => void (this.isOn = isOn);
    const lock = wakeLock(onchange);
    this.usesVideo = lock === null;
    this.#keeper = lock ?? silentVideo(onchange);
  }

  /** Call this after each tap, when browsers allow a video to start, and on each change of visibility. */
  update(): void {
    if (this.#isWanted && !document.hidden) this.#keeper.start();
    else this.stop();
  }

  stop(): void {
    this.#keeper.stop();
  }

  setWanted(isWanted: boolean): void {
    this.#isWanted = isWanted;
    this.update();
    try {
      sessionStorage.setItem(STORAGE_KEY, isWanted ? 'on' : 'off');
    } catch {
      // Storage may be forbidden or full. Then the choice lasts until a reload.
    }
  }
}

function hasDeclined(): boolean {
  try {
    return sessionStorage.getItem(STORAGE_KEY) === 'off';
  } catch {
    return false;
  }
}
