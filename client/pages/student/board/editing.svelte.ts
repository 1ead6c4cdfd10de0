import { type BoardAction, type FieldKind, MAX_POSITION, type Scalar } from '#src/protocols/merge/edit.ts';

/** The logic behind two ways to edit the shared board: the form in `EditBar.svelte`, and a value's input. */

/** A kind of field, as `EditBar` offers it. */
interface EditBarKind {
  /** The kind itself, and its name on the page. */
  readonly value: FieldKind;
  readonly name: string;
  /** The field's name if the student types none. */
  readonly exampleKey: string;
  /** The label of the input for the content. Null if this kind needs none. */
  readonly inputLabel: string | null;
  /** For each button's label, the edit that it makes. The Enter key makes the first one. */
  readonly actions: { readonly [label: string]: (key: string, input: string) => BoardAction };
}

/** In every merge engine, a position past the end means the end. */
const END_POSITION = MAX_POSITION;

export const EDIT_BAR_KINDS: readonly EditBarKind[] = [
  {
    value: 'value',
    name: 'Value',
    exampleKey: 'captain',
    inputLabel: 'a name, a colour …',
    actions: { Write: (key, value) => ({ do: 'set', key, value }) },
  },
  {
    value: 'counter',
    name: 'Counter',
    exampleKey: 'goals',
    inputLabel: null,
    actions: {
      '+1': (key) => ({ do: 'increment', key, by: 1 }),
      '−1': (key) => ({ do: 'increment', key, by: -1 }),
    },
  },
  {
    value: 'set',
    name: 'Set',
    exampleKey: 'fruit',
    inputLabel: 'an item',
    actions: {
      Add: (key, item) => ({ do: 'add', key, item }),
      Remove: (key, item) => ({ do: 'remove', key, item }),
    },
  },
  {
    value: 'text',
    name: 'Text',
    exampleKey: 'report',
    inputLabel: 'some words',
    actions: {
      'Type at the end': (key, text) => ({ do: 'type', key, position: END_POSITION, text: withTrailingSpace(text) }),
      'At the start': (key, text) => ({ do: 'type', key, position: 0, text: withTrailingSpace(text) }),
    },
  },
  {
    value: 'list',
    name: 'List',
    exampleKey: 'order',
    inputLabel: 'an item',
    actions: {
      'Add last': (key, item) => ({ do: 'insert', key, position: END_POSITION, item }),
      'Add first': (key, item) => ({ do: 'insert', key, position: 0, item }),
    },
  },
];

function withTrailingSpace(text: string): string {
  return text === '' || /\s$/.test(text) ? text : `${text} `;
}

/** The state of the input in which a student edits one value. Others' writes don't change that input. */
export class ValueEditor {
  /** The text in the input. Null while the value isn't being edited. */
  draft = $state<string | null>(null);
  /** Why the board refused the draft, which stays in the input. */
  refusal = $state<string | null>(null);

  readonly #save: (value: Scalar) => string | null;
  #original: { readonly value: Scalar; readonly isSibling: boolean } = { value: null, isSibling: false };

  /** @param save writes the value, and returns null or why the board refused it */
  constructor(save: (value: Scalar) => string | null) {
    this.#save = save;
  }

  /** A sibling is one of several concurrent values. Saving it unchanged is a write too, which replaces the others. */
  open(value: Scalar, isSibling: boolean): void {
    this.#original = { value, isSibling };
    this.draft = String(value);
  }

  save(): void {
    if (this.#isUntouched && !this.#original.isSibling) return this.close();
    // An unchanged number or null stays one, and doesn't become text.
    this.refusal = this.#save(this.#isUntouched ? this.#original.value : this.draft);
    if (this.refusal === null) this.close();
  }

  /** Saves a changed draft. Discards one that is unchanged or was refused. */
  onBlur(): void {
    if (this.draft === null) return;
    if (this.#isUntouched || this.refusal !== null) this.close();
    else this.save();
  }

  close(): void {
    this.draft = this.refusal = null;
  }

  get #isUntouched(): boolean {
    return this.draft === String(this.#original.value);
  }
}
