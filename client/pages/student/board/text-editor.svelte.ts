import { simpleDiffString, type SimpleDiff } from 'lib0/diff';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { Draft, type BoardText, type TextSelection } from './draft.ts';

/** After a pause this long, typed text becomes an edit: about a word at a time. */
const PAUSE_MS: Milliseconds = 400;

/** Others see your text after this time, even if you never pause. */
const MAX_WAIT_MS: Milliseconds = 1_500;

/** How long a word that nobody types on may keep others' words out of the input. Few people pause so long in a word. */
const MAX_IDLE_COMPOSITION_MS: Milliseconds = 2_500;

/**
 * A browser lays out a whole text again when it's replaced, and keys wait meanwhile. So the longer the text, the longer
 * others' words wait for a pause in the typing: up to five seconds, at 10,000 letters.
 */
const UNDISTURBED_MS_PER_LETTER = 0.5;
export const MAX_UNDISTURBED_MS: Milliseconds = 5_000;

/** A text of up to this many letters is laid out too quickly to notice. */
const SHORT_TEXT_LETTERS = 2_000;

/** What the editor needs of a textarea. */
export interface TextInput {
  readonly value: string;
  readonly selection: TextSelection;
  /** Android's keyboards compose every word, and leave the last one open for ever. */
  readonly hasTouchKeyboard: boolean;
  /** Replaces the text, and leaves the caret's line where it is on the screen. */
  write(text: string, selection: TextSelection): void;
  revealCaret(): void;
  /** Makes the keyboard commit its word as it is. */
  endComposition(): void;
}

type Timer = ReturnType<typeof setTimeout> | undefined;

/**
 * Decides when typing goes to the board, and when others' typing goes into the input. A keyboard that composes a word
 * has its own copy of it, and would type it again if the input changed. So the input is never written to meanwhile.
 * README.md has VIEW-4 and VIEW-14.
 */
export class TextEditor {
  refused = $state<string | null>(null);
  canUndo = $state(false);

  readonly #draft: Draft;
  readonly #input: TextInput;
  /** The input's text, as the draft knows it. */
  #value = '';
  #isComposing = false;
  /** The input is due to be written, as soon as the composition has ended. */
  #isHeldUp = false;
  /** Set from a key until the next pause. */
  #pauseTimer: Timer;
  /** Set while others' words wait for a pause. */
  #receiveTimer: Timer;
  #deadlineTimer: Timer;
  #showTimer: Timer;
  #idleTimer: Timer;

  /** @param input is empty, until the first `receive` */
  constructor(board: BoardText, input: TextInput) {
    this.#draft = new Draft(board);
    this.#input = input;
  }

  /** Shows what others have typed, and keeps the caret between the same letters. */
  receive(): void {
    const { length } = this.#value;
    if (this.#pauseTimer === undefined || length <= SHORT_TEXT_LETTERS) return this.#receiveNow();
    const waitMs = Math.min(MAX_UNDISTURBED_MS, length * UNDISTURBED_MS_PER_LETTER);
    this.#receiveTimer ??= setTimeout(() => this.#receiveNow(), waitMs);
  }

  typed(): void {
    const { value, selection } = this.#input;
    if (value === this.#value) return;
    this.#draft.change(changeBetween(this.#value, value, selection.end), this.#isComposing);
    this.#value = value;
    this.canUndo = true;
    this.#cancelIdleTimer();
    clearTimeout(this.#pauseTimer);
    this.#pauseTimer = setTimeout(() => this.#paused(), PAUSE_MS);
    this.#deadlineTimer ??= setTimeout(() => this.#send(), MAX_WAIT_MS);
  }

  compositionStarted(): void {
    this.#isComposing = true;
  }

  compositionEnded(): void {
    this.typed();
    this.#isComposing = false;
    this.#cancelIdleTimer();
    // The keyboard may be in the middle of a keystroke that goes on to begin the next composition.
    clearTimeout(this.#showTimer);
    if (this.#isHeldUp) this.#showTimer = setTimeout(() => this.#receiveNow());
  }

  /** The input has lost the focus, which also ends a composition. */
  left(): void {
    this.compositionEnded();
    this.#send();
  }

  undo(): void {
    this.#revert(() => this.#draft.undo());
  }

  redo(): void {
    this.#revert(() => this.#draft.redo());
  }

  /** Drops what wasn't sent yet: its field has gone, and it mustn't land on a new board. */
  close(): void {
    for (const timer of [this.#pauseTimer, this.#receiveTimer, this.#deadlineTimer, this.#showTimer, this.#idleTimer])
      clearTimeout(timer);
  }

  #revert(revertDraft: () => void): void {
    if (this.#isComposing) this.#input.endComposition();
    this.#draft.receive();
    revertDraft();
    this.canUndo = this.#draft.canUndo;
    this.#send();
    this.#show();
    this.#input.revealCaret();
  }

  #paused(): void {
    this.#pauseTimer = undefined;
    this.#send();
    // Otherwise the page's next drawing is early enough: a slow typist pauses after every key.
    if (this.#receiveTimer !== undefined || this.#isHeldUp) this.#receiveNow();
  }

  #receiveNow(): void {
    clearTimeout(this.#receiveTimer);
    this.#receiveTimer = undefined;
    this.#draft.receive();
    this.#show();
  }

  #send(): void {
    clearTimeout(this.#deadlineTimer);
    this.#deadlineTimer = undefined;
    this.refused = this.#draft.send();
  }

  #show(): void {
    clearTimeout(this.#showTimer);
    const { text } = this.#draft;
    this.#isHeldUp = this.#isComposing;
    if (this.#isComposing) {
      if (text !== this.#value && this.#input.hasTouchKeyboard)
        this.#idleTimer ??= setTimeout(() => this.#endIdleComposition(), MAX_IDLE_COMPOSITION_MS);
      return;
    }
    const selection = this.#draft.show(this.#input.selection);
    if (text !== this.#value) this.#input.write(text, selection);
    this.#value = text;
  }

  #endIdleComposition(): void {
    this.#cancelIdleTimer();
    this.#input.endComposition();
    // At once, because the keyboard soon begins to compose the word at the caret again.
    this.#show();
  }

  #cancelIdleTimer(): void {
    clearTimeout(this.#idleTimer);
    this.#idleTimer = undefined;
  }
}

/** Typing leaves the text behind the caret alone. That tells which of several equal letters was typed or erased. */
function changeBetween(before: string, after: string, caret: number): SimpleDiff<string> {
  const untouched = before.endsWith(after.slice(caret)) ? after.length - caret : 0;
  const [from, to] = [before.slice(0, before.length - untouched), after.slice(0, after.length - untouched)];
  // Most keys only add something, and the browser compares a long text much faster than the library does.
  if (to.slice(0, from.length) === from) return { index: from.length, remove: 0, insert: to.slice(from.length) };
  return simpleDiffString(from, to);
}
