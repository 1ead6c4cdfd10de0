import { simpleDiffString, type SimpleDiff } from 'lib0/diff';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { TextDraft, type BoardText, type TextSelection } from './draft.ts';

/** After a pause this long, typed text is sent as one edit, which makes about a word at a time. */
const TYPING_PAUSE_MS: Milliseconds = 400;

/** Typed text is sent after this time at the latest, even if the student never pauses. */
const MAX_SEND_DELAY_MS: Milliseconds = 1_500;

/**
 * An open IME composition keeps others' words out of the input. After this long without a key, the editor ends it. Few
 * people pause so long within a word.
 */
const MAX_IDLE_COMPOSITION_MS: Milliseconds = 2_500;

/**
 * A browser lays out a whole text again when it's replaced, and keys wait meanwhile. So the longer the text, the longer
 * others' words wait for a pause in the typing. The maximum is reached at 10,000 letters.
 */
const RECEIVE_DELAY_MS_PER_LETTER = 0.5;
export const MAX_RECEIVE_DELAY_MS: Milliseconds = 5_000;

/** A text of up to this many letters is laid out too quickly to notice. */
const SHORT_TEXT_LETTERS = 2_000;

/** What the editor needs of a textarea. */
export interface TextInput {
  readonly value: string;
  readonly selection: TextSelection;
  /** Android's keyboards start an IME composition for every word, and leave the last one open for ever. */
  readonly hasTouchKeyboard: boolean;
  /** Replaces the text, and leaves the caret's line where it is on the screen. */
  write(text: string, selection: TextSelection): void;
  revealCaret(): void;
  /** Makes the keyboard commit its word as it is. */
  endComposition(): void;
}

type TimerHandle = ReturnType<typeof setTimeout> | undefined;

/**
 * Edits one text of the class's shared board. It decides when typing is sent to the board, and when others' typing is
 * written to the input. During an IME composition, the keyboard has its own copy of the word, and would type it again
 * if the input changed. So the input is never written to meanwhile.
 */
export class TextEditor {
  /** Why the board refused the latest edit. Null if it accepted it. */
  refusal = $state<string | null>(null);
  canUndo = $state(false);

  /** The working copy between the input and the board. Its `receive` merges in others' typing, and `send` ours. */
  readonly #draft: TextDraft;
  readonly #input: TextInput;
  /** The input's text, as the draft knows it. */
  #inputText = '';
  #isComposing = false;
  /** Whether a write to the input is waiting for the composition to end. */
  #isWritePending = false;
  /** Runs from a key until the next pause in the typing. */
  #pauseTimer: TimerHandle;
  /** Set while others' words wait for a pause. */
  #receiveTimer: TimerHandle;
  #sendDeadlineTimer: TimerHandle;
  #pendingWriteTimer: TimerHandle;
  #idleCompositionTimer: TimerHandle;

  /** @param input must be empty. The first `receive` fills it */
  constructor(board: BoardText, input: TextInput) {
    this.#draft = new TextDraft(board);
    this.#input = input;
  }

  /** Shows what others have typed, and keeps the caret between the same letters. */
  receive(): void {
    const { length } = this.#inputText;
    if (this.#pauseTimer === undefined || length <= SHORT_TEXT_LETTERS) return this.#receiveNow();
    const waitMs = Math.min(MAX_RECEIVE_DELAY_MS, length * RECEIVE_DELAY_MS_PER_LETTER);
    this.#receiveTimer ??= setTimeout(() => this.#receiveNow(), waitMs);
  }

  onInput(): void {
    const { value, selection } = this.#input;
    if (value === this.#inputText) return;
    this.#draft.recordChange(changeBetween(this.#inputText, value, selection.end), this.#isComposing);
    this.#inputText = value;
    this.canUndo = true;
    this.#cancelIdleTimer();
    clearTimeout(this.#pauseTimer);
    this.#pauseTimer = setTimeout(() => this.#onTypingPause(), TYPING_PAUSE_MS);
    this.#sendDeadlineTimer ??= setTimeout(() => this.#send(), MAX_SEND_DELAY_MS);
  }

  onCompositionStart(): void {
    this.#isComposing = true;
  }

  onCompositionEnd(): void {
    this.onInput();
    this.#isComposing = false;
    this.#cancelIdleTimer();
    // The write waits for the next task, because the same keystroke may go on to begin another composition.
    clearTimeout(this.#pendingWriteTimer);
    if (this.#isWritePending) this.#pendingWriteTimer = setTimeout(() => this.#receiveNow());
  }

  /** Losing the focus also ends a composition. */
  onBlur(): void {
    this.onCompositionEnd();
    this.#send();
  }

  undo(): void {
    this.#revert(() => this.#draft.undo());
  }

  redo(): void {
    this.#revert(() => this.#draft.redo());
  }

  /** Drops unsent typing. The input has gone, and the typing mustn't land on a board that was wiped meanwhile. */
  close(): void {
    const typingTimers = [this.#pauseTimer, this.#sendDeadlineTimer, this.#idleCompositionTimer];
    for (const timer of [...typingTimers, this.#receiveTimer, this.#pendingWriteTimer]) clearTimeout(timer);
  }

  #revert(revertDraft: () => void): void {
    if (this.#isComposing) this.#input.endComposition();
    this.#draft.receive();
    revertDraft();
    this.canUndo = this.#draft.canUndo;
    this.#send();
    this.#writeInput();
    this.#input.revealCaret();
  }

  #onTypingPause(): void {
    this.#pauseTimer = undefined;
    this.#send();
    // Receiving is slow, and a slow typist pauses after every key. So it's only done if others' words are waiting.
    if (this.#receiveTimer !== undefined || this.#isWritePending) this.#receiveNow();
  }

  #receiveNow(): void {
    clearTimeout(this.#receiveTimer);
    this.#receiveTimer = undefined;
    this.#draft.receive();
    this.#writeInput();
  }

  #send(): void {
    clearTimeout(this.#sendDeadlineTimer);
    this.#sendDeadlineTimer = undefined;
    this.refusal = this.#draft.send();
  }

  #writeInput(): void {
    clearTimeout(this.#pendingWriteTimer);
    const { text } = this.#draft;
    this.#isWritePending = this.#isComposing;
    if (this.#isComposing) {
      if (text !== this.#inputText && this.#input.hasTouchKeyboard)
        this.#idleCompositionTimer ??= setTimeout(() => this.#endIdleComposition(), MAX_IDLE_COMPOSITION_MS);
      return;
    }
    // The new selection is around the same letters as the old one.
    const selection = this.#draft.syncInput(this.#input.selection);
    if (text !== this.#inputText) this.#input.write(text, selection);
    this.#inputText = text;
  }

  #endIdleComposition(): void {
    this.#cancelIdleTimer();
    this.#input.endComposition();
    // Writes at once, because the keyboard soon begins to compose the word at the caret again.
    this.#writeInput();
  }

  #cancelIdleTimer(): void {
    clearTimeout(this.#idleCompositionTimer);
    this.#idleCompositionTimer = undefined;
  }
}

/**
 * Diffs the input's text. Typing leaves the text after the caret alone, which tells which of several equal letters was
 * typed or erased.
 */
function changeBetween(before: string, after: string, caret: number): SimpleDiff<string> {
  const suffixLength = before.endsWith(after.slice(caret)) ? after.length - caret : 0;
  const [oldHead, newHead] = [
    before.slice(0, before.length - suffixLength),
    after.slice(0, after.length - suffixLength),
  ];
  // Most keys only add something, and the browser compares a long text much faster than the library does.
  if (newHead.slice(0, oldHead.length) === oldHead)
    return { index: oldHead.length, remove: 0, insert: newHead.slice(oldHead.length) };
  return simpleDiffString(oldHead, newHead);
}
