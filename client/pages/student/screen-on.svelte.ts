import { silentVideo } from '../../platform/silent-video/silent-video.ts';
import { type ScreenKeeper, wakeLock } from '../../platform/wake-lock.ts';

const CHOICE_KEY = 'netsplit.screen';

/** Keeps the screen on while the page is visible, unless the student has said no in this tab. */
export class ScreenOn {
  /** What the browser does now, which may not be what the student wants. */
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

  /** Call it after each tap and each change of visibility: those are the moments when a browser may change its mind. */
  update(): void {
    if (this.#isWanted && !document.hidden) this.#keeper.start();
    else this.stop();
  }

  stop(): void {
    this.#keeper.stop();
  }

  choose(isWanted: boolean): void {
    this.#isWanted = isWanted;
    this.update();
    try {
      sessionStorage.setItem(CHOICE_KEY, isWanted ? 'on' : 'off');
    } catch {
      // Storage may be forbidden or full. Then the choice lasts until a reload.
    }
  }
}

function hasDeclined(): boolean {
  try {
    return sessionStorage.getItem(CHOICE_KEY) === 'off';
  } catch {
    return false;
  }
}
