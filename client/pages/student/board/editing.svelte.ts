import { type BoardAction, type FieldKind, MAX_POSITION, type Scalar } from '#src/protocols/merge/edit.ts';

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
