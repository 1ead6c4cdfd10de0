import type { TextSelection } from './draft.ts';
import type { TextInput } from './text-editor.svelte.ts';

/** The styles that decide where a textarea breaks its lines. */
const LAYOUT_STYLES = [
  'font-family',
  'font-size',
  'font-weight',
  'font-feature-settings',
  'font-variant-numeric',
  'letter-spacing',
  'line-height',
  'padding-top',
  'padding-left',
  'padding-right',
  'white-space',
  'overflow-wrap',
];

/** More than a line is measured after the caret, so that the word at the caret wraps as it really does. */
const LETTERS_AFTER_CARET = 200;

/**
 * Adapts a real textarea for `TextEditor`. Its main job is scroll anchoring: when others' typing replaces the text, the
 * caret's line stays at the same height on the screen.
 */
export class TextareaInput implements TextInput {
  readonly hasTouchKeyboard = matchMedia('(pointer: coarse)').matches;
  readonly #textarea: HTMLTextAreaElement;

  constructor(textarea: HTMLTextAreaElement) {
    this.#textarea = textarea;
  }

  get value(): string {
    return this.#textarea.value;
  }

  get selection(): TextSelection {
    return { start: this.#textarea.selectionStart, end: this.#textarea.selectionEnd };
  }

  write(text: string, { start, end }: TextSelection): void {
    const textarea = this.#textarea;
    const { scrollTop, scrollHeight, selectionDirection } = textarea;
    const shift = this.#hasFocus ? this.#caretShift(text, end) : 0;
    textarea.value = text;
    textarea.setSelectionRange(start, end, selectionDirection);
    textarea.scrollTop = scrollTop + (shift === 'height change' ? textarea.scrollHeight - scrollHeight : shift);
  }

  revealCaret(): void {
    const textarea = this.#textarea;
    const { top, bottom } = this.#lineAt(textarea.value, textarea.selectionEnd);
    textarea.scrollTop = Math.min(top, Math.max(textarea.scrollTop, bottom - textarea.clientHeight));
  }

  /** Browsers have no call to end an input method's composition, but all do so when the field loses the focus. */
  endComposition(): void {
    if (!this.#hasFocus) return;
    this.#textarea.blur();
    this.#textarea.focus({ preventScroll: true });
  }

  get #hasFocus(): boolean {
    return document.activeElement === this.#textarea;
  }

  /**
   * How many pixels lower the caret is in the new text. Layout is slow, so only changed paragraphs are measured. If all
   * changes are above the caret's paragraph, the caret moves by as much as the text's height changes.
   */
  #caretShift(text: string, caret: number): number | 'height change' {
    const { value, selectionEnd } = this.#textarea;
    if (value.slice(0, selectionEnd) === text.slice(0, caret)) return 0;
    const [before, after] = [splitAtCaret(value, selectionEnd), splitAtCaret(text, caret)];
    if (before.remainder === after.remainder && before.caretOffset === after.caretOffset) return 'height change';
    const caretTopIn = ({ paragraphsAbove, remainder, caretOffset }: TextAtCaret, other: TextAtCaret) => {
      const changed = subtractParagraphs(paragraphsAbove, other.paragraphsAbove).join('');
      return this.#lineAt(changed + remainder, changed.length + caretOffset).top;
    };
    return caretTopIn(after, before) - caretTopIn(before, after);
  }

  /** Where the line with this position is, in pixels. A textarea can't say that, so a copy of it is measured. */
  #lineAt(text: string, position: number): { readonly top: number; readonly bottom: number } {
    const copy = document.createElement('div');
    copy.style.cssText = 'position: fixed; top: 0; visibility: hidden; box-sizing: border-box';
    copy.style.width = `${this.#textarea.clientWidth}px`;
    const styles = getComputedStyle(this.#textarea);
    for (const name of LAYOUT_STYLES) copy.style.setProperty(name, styles.getPropertyValue(name));
    const rest = document.createElement('span');
    rest.textContent = text.slice(position, position + LETTERS_AFTER_CARET) || '\u200b';
    copy.append(text.slice(0, position), rest);
    document.body.append(copy);
    const { top, bottom } = rest.getClientRects()[0] ?? rest.getBoundingClientRect();
    copy.remove();
    return { top, bottom };
  }
}

interface TextAtCaret {
  /** The paragraphs above the caret's, each with its line break. */
  readonly paragraphsAbove: readonly string[];
  /** The text from the start of the caret's paragraph to the end. `caretOffset` is the caret's index in it. */
  readonly remainder: string;
  readonly caretOffset: number;
}

function splitAtCaret(text: string, caret: number): TextAtCaret {
  const start = text.slice(0, caret).lastIndexOf('\n') + 1;
  return {
    paragraphsAbove: text.slice(0, start).match(/[^\n]*\n/g) ?? [],
    remainder: text.slice(start),
    caretOffset: caret - start,
  };
}

/** The multiset difference: leaves out each paragraph as often as `others` has it. */
function subtractParagraphs(paragraphs: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const paragraph of others) counts.set(paragraph, (counts.get(paragraph) ?? 0) + 1);
  return paragraphs.filter((paragraph) => {
    const count = counts.get(paragraph) ?? 0;
    counts.set(paragraph, count - 1);
    return count <= 0;
  });
}
