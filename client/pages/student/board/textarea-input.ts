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

/** More than a line holds, so the word at the caret wraps as it does in the textarea. */
const LETTERS_BEHIND_CARET = 200;

/** A real textarea, for `TextEditor`. */
export class TextareaInput implements TextInput {
  readonly hasTouchKeyboard = matchMedia('(pointer: coarse)').matches;
  readonly #area: HTMLTextAreaElement;

  constructor(area: HTMLTextAreaElement) {
    this.#area = area;
  }

  get value(): string {
    return this.#area.value;
  }

  get selection(): TextSelection {
    return { start: this.#area.selectionStart, end: this.#area.selectionEnd };
  }

  write(text: string, { start, end }: TextSelection): void {
    const area = this.#area;
    const { scrollTop, scrollHeight, selectionDirection } = area;
    const shift = this.#hasFocus ? this.#caretShift(text, end) : 0;
    area.value = text;
    area.setSelectionRange(start, end, selectionDirection);
    area.scrollTop = scrollTop + (shift === 'as the end' ? area.scrollHeight - scrollHeight : shift);
  }

  revealCaret(): void {
    const area = this.#area;
    const { top, bottom } = this.#lineAt(area.value, area.selectionEnd);
    area.scrollTop = Math.min(top, Math.max(area.scrollTop, bottom - area.clientHeight));
  }

  /** Browsers have no call for this, but they all end a composition when its field loses the focus. */
  endComposition(): void {
    if (!this.#hasFocus) return;
    this.#area.blur();
    this.#area.focus({ preventScroll: true });
  }

  get #hasFocus(): boolean {
    return document.activeElement === this.#area;
  }

  /**
   * How many pixels lower the caret is in the new text. Layout is slow, so only changed paragraphs are measured, and
   * none if all of them are above the caret's: then it moves as far as the end of the text.
   */
  #caretShift(text: string, caret: number): number | 'as the end' {
    const { value, selectionEnd } = this.#area;
    if (value.slice(0, selectionEnd) === text.slice(0, caret)) return 0;
    const [before, after] = [partedAt(value, selectionEnd), partedAt(text, caret)];
    if (before.ownParagraph === after.ownParagraph && before.position === after.position) return 'as the end';
    const topIn = ({ above, ownParagraph, position }: PartedText, other: PartedText) => {
      const changed = without(above, other.above).join('');
      return this.#lineAt(changed + ownParagraph, changed.length + position).top;
    };
    return topIn(after, before) - topIn(before, after);
  }

  /** Where the line with this position is, in pixels. A textarea can't say that, so a copy of it is measured. */
  #lineAt(text: string, position: number): { readonly top: number; readonly bottom: number } {
    const copy = document.createElement('div');
    copy.style.cssText = 'position: fixed; top: 0; visibility: hidden; box-sizing: border-box';
    copy.style.width = `${this.#area.clientWidth}px`;
    const styles = getComputedStyle(this.#area);
    for (const name of LAYOUT_STYLES) copy.style.setProperty(name, styles.getPropertyValue(name));
    const rest = document.createElement('span');
    rest.textContent = text.slice(position, position + LETTERS_BEHIND_CARET) || '\u200b';
    copy.append(text.slice(0, position), rest);
    document.body.append(copy);
    const { top, bottom } = rest.getClientRects()[0] ?? rest.getBoundingClientRect();
    copy.remove();
    return { top, bottom };
  }
}

interface PartedText {
  /** The paragraphs above the caret's, each with its line break. */
  readonly above: readonly string[];
  /** The text from the caret's paragraph on, and the caret's position in that. */
  readonly ownParagraph: string;
  readonly position: number;
}

function partedAt(text: string, caret: number): PartedText {
  const start = text.slice(0, caret).lastIndexOf('\n') + 1;
  return {
    above: text.slice(0, start).match(/[^\n]*\n/g) ?? [],
    ownParagraph: text.slice(start),
    position: caret - start,
  };
}

/** Leaves out each paragraph as often as `others` has it. */
function without(paragraphs: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const paragraph of others) counts.set(paragraph, (counts.get(paragraph) ?? 0) + 1);
  return paragraphs.filter((paragraph) => {
    const count = counts.get(paragraph) ?? 0;
    counts.set(paragraph, count - 1);
    return count <= 0;
  });
}
