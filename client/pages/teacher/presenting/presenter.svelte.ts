import { clickerKey } from '../../../ui/dom/clicker.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** The tools go this long after the pointer last moved: enough to read a panel, and short enough for a clicker. */
const TOOLS_STAY_MS: Milliseconds = 5_000;

/** A page with this in its address is the teacher's second window: it keeps its tools, and shows the notes. */
export const SECOND_WINDOW = '?notes';

/**
 * Whether the teacher's tools are in sight while a lab or a plan runs. They are only ever made transparent, so the
 * keyboard and screen readers reach them at any time.
 */
export class Presenter {
  readonly isSecondWindow = location.search === SECOND_WINDOW;
  /** The teacher wants the tools to stay. */
  keepsTools = $state(this.isSecondWindow);
  /** Closed at first, because this page is usually on the projector. */
  showsNotes = $state(this.isSecondWindow);
  /** The teacher has reached for the tools, and they haven't gone yet. */
  isReaching = $state(false);
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** A finger has come down while the tools were away. */
  #isBlindTap = false;

  /** Without a time, the tools stay until they're put away. */
  reach(forMs: Milliseconds | null = TOOLS_STAY_MS): void {
    clearTimeout(this.#timer);
    this.isReaching = true;
    if (forMs !== null) this.#timer = setTimeout(() => this.putAway(), forMs);
  }

  putAway(): void {
    clearTimeout(this.#timer);
    this.isReaching = false;
  }

  onPointerMove({ movementX, movementY, pointerType, buttons }: PointerEvent): void {
    // Browsers also send this event when the page changes under a pointer that rests.
    const hasMoved = movementX !== 0 || movementY !== 0;
    if (hasMoved && pointerType !== 'touch') this.reach(buttons === 0 ? TOOLS_STAY_MS : null);
  }

  onPointerDown({ pointerType }: PointerEvent, areToolsAway: boolean): void {
    this.#isBlindTap = pointerType === 'touch' && areToolsAway;
  }

  /** A finger doesn't hover, so its first tap only brings the tools, and mustn't press one that it couldn't see. */
  onClick(event: MouseEvent): void {
    const isOnTool = event.target instanceof Element && event.target.closest('.tool') !== null;
    if (this.#isBlindTap && isOnTool) {
      event.preventDefault();
      event.stopPropagation();
    }
    this.#isBlindTap = false;
    // A click without a pointer came from the keyboard, whose tools stay.
    if (event.detail > 0) this.reach();
  }

  onKeydown(event: KeyboardEvent): void {
    const isTyping = event.target instanceof Element && event.target.matches('.tool :is(input, textarea, select)');
    if (clickerKey(event) !== null) this.putAway();
    else if (event.key === 'Tab' || isTyping) this.reach(null);
  }
}
