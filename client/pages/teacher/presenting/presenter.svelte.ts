import { clickerKey } from '../../../ui/dom/clicker.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** The tools fade out this long after the pointer last moved, which is long enough to read a panel. */
const TOOLS_TIMEOUT_MS: Milliseconds = 5_000;

/** The query string of the teacher's second window, which always shows its tools and opens the speaker's notes. */
export const SECOND_WINDOW_QUERY = '?notes';

export const isSecondWindow = (): boolean => location.search === SECOND_WINDOW_QUERY;

/**
 * Decides whether the teacher's tools (all elements with the class `tool`) are visible while the projector presents a
 * lesson. Like a video player's controls, they appear when the pointer moves, and fade out again. They are only ever
 * made transparent, so the keyboard and screen readers reach them at any time.
 */
export class Presenter {
  readonly isSecondWindow = isSecondWindow();
  areToolsPinned = $state(this.isSecondWindow);
  /** Closed at first, because this page is usually on the projector. */
  showsSpeakerNotes = $state(this.isSecondWindow);
  /** The pointer or a key has revealed the tools, and they haven't faded out yet. */
  areToolsRevealed = $state(false);
  #hideTimer: ReturnType<typeof setTimeout> | undefined;
  /** A finger has touched the screen while the tools were invisible. */
  #isBlindTap = false;

  /** Shows the tools for this long. With null, they stay until `hideTools` is called. */
  revealTools(forMs: Milliseconds | null = TOOLS_TIMEOUT_MS): void {
    clearTimeout(this.#hideTimer);
    this.areToolsRevealed = true;
    if (forMs !== null) this.#hideTimer = setTimeout(() => this.hideTools(), forMs);
  }

  hideTools(): void {
    clearTimeout(this.#hideTimer);
    this.areToolsRevealed = false;
  }

  onPointerMove({ movementX, movementY, pointerType, buttons }: PointerEvent): void {
    // Browsers also send this event when the page changes under a pointer that rests.
    const hasMoved = movementX !== 0 || movementY !== 0;
    if (hasMoved && pointerType !== 'touch') this.revealTools(buttons === 0 ? TOOLS_TIMEOUT_MS : null);
  }

  onPointerDown({ pointerType }: PointerEvent, areToolsFadedOut: boolean): void {
    this.#isBlindTap = pointerType === 'touch' && areToolsFadedOut;
  }

  /** A finger doesn't hover, so its first tap only brings the tools, and mustn't press one that it couldn't see. */
  onClick(event: MouseEvent): void {
    const isOnTool = event.target instanceof Element && event.target.closest('.tool') !== null;
    if (this.#isBlindTap && isOnTool) {
      event.preventDefault();
      event.stopPropagation();
    }
    this.#isBlindTap = false;
    // `detail` is 0 for a click from the keyboard. That starts no timer, so a keyboard user keeps the tools.
    if (event.detail > 0) this.revealTools();
  }

  onKeydown(event: KeyboardEvent): void {
    const isTyping = event.target instanceof Element && event.target.matches('.tool :is(input, textarea, select)');
    if (clickerKey(event) !== null) this.hideTools();
    else if (event.key === 'Tab' || isTyping) this.revealTools(null);
  }
}
