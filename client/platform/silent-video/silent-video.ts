import type { ScreenKeeper } from '../wake-lock.ts';
import silence from './silence.mp4?inline';

/** Half of the video's length, so that a busy page still rewinds it in time. */
const REWIND_AFTER_SECONDS = 2;

/**
 * Keeps the screen on where there's no Screen Wake Lock API, by playing an invisible, silent video. That doesn't work
 * if the video is muted or, in WebKit, has `loop`, so it's rewound by hand. Browsers only play an unmuted video after a
 * gesture, so the first `start` must be called during a tap.
 */
export function silentVideo(onchange: (isOn: boolean) => void): ScreenKeeper {
  const video = document.createElement('video');
  video.className = 'visually-hidden';
  video.style.top = '0';
  video.setAttribute('aria-hidden', 'true');
  // Otherwise an iPhone plays the video in full screen.
  video.playsInline = true;
  video.onplaying = () => onchange(true);
  video.onpause = () => onchange(false);
  video.ontimeupdate = () => {
    if (video.currentTime > REWIND_AFTER_SECONDS) video.currentTime = 0;
  };
  video.onended = start;

  function start(): void {
    if (!video.isConnected) {
      video.src = silence;
      document.body.append(video);
    }
    video.play().catch(() => onchange(false));
  }

  return {
    start,
    stop() {
      // WebKit keeps the screen on for a video that is only paused and removed.
      video.removeAttribute('src');
      video.load();
      video.remove();
      onchange(false);
    },
  };
}
