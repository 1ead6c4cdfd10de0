import { simpleDiffString, type SimpleDiff } from 'lib0/diff';
import { diff } from 'lib0/diff/patience';
import { type BoardAction, type FieldKind, MAX_POSITION, type Scalar } from '#src/merge/edit.ts';
import { drawnText } from '../../../views/board/drawn-text.ts';
import { actionsOf } from '../../../views/board/text-edits.ts';

/** A kind of field, as `EditBar` offers it. */
interface BarKind {
  readonly value: FieldKind;
  readonly name: string;
  readonly example: string;
  /** The label of its input, or null without one. */
  readonly inputLabel: string | null;
  /** The edits that its buttons make, by label. The Enter key makes the first one. */
  readonly actions: { readonly [label: string]: (key: string, input: string) => BoardAction };
}

/** In every engine, a position past the end means the end. */
const END = MAX_POSITION;

export const BAR_KINDS: readonly BarKind[] = [
  {
    value: 'value',
    name: 'Value',
    example: 'captain',
    inputLabel: 'a name, a colour …',
    actions: { Write: (key, value) => ({ do: 'set', key, value }) },
  },
  {
    value: 'counter',
    name: 'Counter',
    example: 'goals',
    inputLabel: null,
    actions: {
      '+1': (key) => ({ do: 'increment', key, by: 1 }),
      '−1': (key) => ({ do: 'increment', key, by: -1 }),
    },
  },
  {
    value: 'set',
    name: 'Set',
    example: 'fruit',
    inputLabel: 'an item',
    actions: {
      Add: (key, item) => ({ do: 'add', key, item }),
      Remove: (key, item) => ({ do: 'remove', key, item }),
    },
  },
  {
    value: 'text',
    name: 'Text',
    example: 'report',
    inputLabel: 'some words',
    actions: {
      'Type at the end': (key, text) => ({ do: 'type', key, position: END, text: withTrailingSpace(text) }),
      'At the start': (key, text) => ({ do: 'type', key, position: 0, text: withTrailingSpace(text) }),
    },
  },
  {
    value: 'list',
    name: 'List',
    example: 'order',
    inputLabel: 'an item',
    actions: {
      'Add last': (key, item) => ({ do: 'insert', key, position: END, item }),
      'Add first': (key, item) => ({ do: 'insert', key, position: 0, item }),
    },
  },
];

function withTrailingSpace(text: string): string {
  return text === '' || /\s$/.test(text) ? text : `${text} `;
}

/** A value that somebody is editing. Others' writes don't change the input. */
export class ValueEditor {
  /** The text in the input. Null while the value isn't being edited. */
  draft = $state<string | null>(null);
  /** Why the draft was refused. It's still in the input. */
  refused = $state<string | null>(null);

  readonly #save: (value: Scalar) => string | null;
  #opened: { readonly value: Scalar; readonly choosing: boolean } = { value: null, choosing: false };

  /** @param save returns null, or why it was refused */
  constructor(save: (value: Scalar) => string | null) {
    this.#save = save;
  }

  /**
   * Starts editing. If the student is `choosing` one of several concurrent values, saving it unchanged is a write, too.
   */
  open(value: Scalar, choosing: boolean): void {
    this.#opened = { value, choosing };
    this.draft = String(value);
  }

  save(): void {
    if (this.#isUntouched && !this.#opened.choosing) return this.close();
    // An unchanged number or null stays one, and doesn't become text.
    this.refused = this.#save(this.#isUntouched ? this.#opened.value : this.draft);
    if (this.refused === null) this.close();
  }

  /** Saves changes when the input loses focus. Discards unchanged or refused ones. */
  leave(): void {
    if (this.draft === null) return;
    if (this.#isUntouched || this.refused !== null) this.close();
    else this.save();
  }

  close(): void {
    this.draft = this.refused = null;
  }

  get #isUntouched(): boolean {
    return this.draft === String(this.#opened.value);
  }
}

/** An edit of a text: at one place, some UTF-16 units were removed and others inserted. */
type TextChange = SimpleDiff<string>;

export function applyChange(text: string, { index, remove, insert }: TextChange): string {
  return text.slice(0, index) + insert + text.slice(index + remove);
}

/**
 * The changes that make one text of the other, the last one first, so that none moves the others. Several people type in
 * different places at once, and a single change would include everything between them.
 */
export function changesBetween(before: string, after: string): TextChange[] {
  const wordsOf = (text: string) => text.match(/\S+|\s/g) ?? [];
  const words = wordsOf(before);
  const starts = [0];
  for (const word of words) starts.push(starts.at(-1)! + word.length);
  const changes = diff(words, wordsOf(after)).map(({ index, remove, insert }) => {
    const change = simpleDiffString(remove.join(''), insert.join(''));
    return { ...change, index: starts[index]! + change.index };
  });
  return changes.reverse();
}

/**
 * Rebases an edit on somebody else's: what both erased is only erased once, and what the other
 * typed next to it stays.
 */
export function rebased(change: TextChange, other: TextChange): TextChange {
  const isBehind = change.remove > 0 && change.index === other.index;
  const index = positionAfter(change.index, other) + (isBehind ? other.insert.length : 0);
  // Text that the other typed at the end of the erased part stays.
  const end = change.index + change.remove;
  const newEnd = end <= other.index + other.remove ? Math.min(end, other.index) : positionAfter(end, other);
  return { ...change, index, remove: Math.max(0, newEnd - index) };
}

/** Where a position is after an edit. A position in erased text moves to its end. */
function positionAfter(position: number, { index, remove, insert }: TextChange): number {
  if (position <= index) return position;
  return Math.max(position - remove, index) + insert.length;
}

/** After a pause this long, typed text becomes an edit: about a word at a time. */
const PAUSE_MS = 400;

/** Others see your text after this time, even if you never pause. */
const MAX_WAIT_MS = 1_500;

export type Area = Pick<HTMLTextAreaElement, 'value' | 'selectionStart' | 'selectionEnd'> & {
  setSelectionRange(start: number, end: number): void;
};

interface TextSource {
  readonly key: string;
  readonly read: () => string;
  /** Returns why it was refused, or null. */
  readonly edit: (actions: readonly BoardAction[]) => string | null;
}

/** Sends somebody's typing to the board in words, and inserts what others type. */
export class TextEditor {
  refused = $state<string | null>(null);

  readonly #source: TextSource;
  /** The board's text that the input is based on. */
  #base = '';
  #draft = '';
  #isComposing = false;
  #pauseTimer: ReturnType<typeof setTimeout> | undefined;
  #deadlineTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(source: TextSource) {
    this.#source = source;
  }

  open(): string {
    return (this.#base = this.#draft = this.#read());
  }

  typed(area: Area, isComposing: boolean): void {
    this.#draft = area.value;
    this.#isComposing = isComposing;
    if (isComposing) return;
    clearTimeout(this.#pauseTimer);
    const flush = () => {
      this.flush();
      this.#show(area);
    };
    this.#pauseTimer = setTimeout(flush, PAUSE_MS);
    this.#deadlineTimer ??= setTimeout(flush, MAX_WAIT_MS);
  }

  /** Shows what others have typed, and keeps the caret between the same letters. */
  changedElsewhere(area: Area): void {
    if (this.#isComposing) return;
    this.#rebase();
    this.#show(area);
  }

  /** Drops what wasn't sent yet: its field has gone, and it mustn't land on a new board. */
  close(): void {
    clearTimeout(this.#pauseTimer);
    clearTimeout(this.#deadlineTimer);
  }

  flush(): void {
    clearTimeout(this.#pauseTimer);
    clearTimeout(this.#deadlineTimer);
    this.#pauseTimer = this.#deadlineTimer = undefined;
    if (this.#draft === this.#base) return;
    const { key, read, edit } = this.#source;
    const change = this.#rebase();
    // Another engine's text may be longer or shorter, but the end is the end in all of them.
    const appends = change.remove === 0 && change.index === read().length;
    const actions = actionsOf(key, change).map((action) => (appends ? { ...action, position: END } : action));
    this.refused = edit(actions);
    // If the edit was refused, its text is still only in the input, so the base stays as it was.
    if (this.refused === null) this.#base = this.#draft = this.#read();
  }

  /** The board's text, cut to the length that is drawn. Positions in it are the same as on the board. */
  #read(): string {
    return drawnText(this.#source.read());
  }

  /** Merges what others have typed into the input, and returns the local change that hasn't been sent yet. */
  #rebase(): TextChange {
    const now = this.#read();
    const change = changesBetween(this.#base, now).reduce(rebased, simpleDiffString(this.#base, this.#draft));
    this.#base = now;
    this.#draft = applyChange(now, change);
    return change;
  }

  #show(area: Area): void {
    if (area.value === this.#draft) return;
    const changes = changesBetween(area.value, this.#draft);
    const [start, end] = [area.selectionStart, area.selectionEnd];
    area.value = this.#draft;
    area.setSelectionRange(changes.reduce(positionAfter, start), changes.reduce(positionAfter, end));
  }
}
