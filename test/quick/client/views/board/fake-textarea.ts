import type { BoardText, TextSelection } from '#client/pages/student/board/draft.ts';
import { TextEditor, type TextInput } from '#client/pages/student/board/text-editor.svelte.ts';
import { CrdtEngine } from '#src/protocols/merge/crdt/crdt-engine.ts';
import { checkedAction, fieldId, MAX_TYPED_LENGTH, type BoardAction } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf, type Replica } from '#src/node/replica.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const AUTHOR = { node: testNodeId(0), incarnation: 1 } as Replica;

/** One text in a real CRDT, which can refuse the student's edits. */
export class FakeBoard implements BoardText {
  readonly key = 'note';
  /** The student's edits that it has taken. */
  readonly sent: BoardAction[] = [];
  refusalOf: (action: BoardAction) => string | null = () => null;
  readonly #engine = new CrdtEngine();
  #edits = 0;

  constructor(text = '') {
    for (let at = 0; at < text.length; at += MAX_TYPED_LENGTH)
      this.classmateTypes(at, text.slice(at, at + MAX_TYPED_LENGTH));
  }

  read(): string {
    return this.#content().contents.join('');
  }

  atoms() {
    return this.#content().atoms;
  }

  edit(action: BoardAction): string | null {
    const refusal = this.refusalOf(action);
    if (refusal !== null) return refusal;
    this.sent.push(action);
    this.#apply(action);
    return null;
  }

  classmateTypes(position: number, text: string): void {
    this.#apply({ do: 'type', key: this.key, position, text });
  }

  classmateErases(part: string): void {
    this.#apply({ do: 'erase', key: this.key, position: this.read().indexOf(part), count: part.length });
  }

  #apply(action: BoardAction): void {
    const number = ++this.#edits;
    const seen = new Map([[replicaKeyOf(AUTHOR), number]]);
    this.#engine.apply({ author: AUTHOR, number, seen, wallClockMs: 0, action: checkedAction(action) });
  }

  #content() {
    return this.#engine.read(fieldId({ kind: 'text', key: this.key }), 'text');
  }
}

/** A textarea with a keyboard and an editor. It throws if it's written to while a word is being composed. */
export class FakeTextarea implements TextInput {
  value = '';
  selection: TextSelection = { start: 0, end: 0 };
  hasTouchKeyboard = true;
  /** The word before the caret that is being composed. */
  word = '';
  readonly editor: TextEditor;

  /** It shows the board's text, with the caret at its end. */
  constructor(board: BoardText) {
    this.editor = new TextEditor(board, this);
    this.editor.receive();
    this.select(this.value.length);
  }

  /** The text, with a bar for the caret. */
  get picture(): string {
    return `${this.value.slice(0, this.selection.end)}|${this.value.slice(this.selection.end)}`;
  }

  write(text: string, selection: TextSelection): void {
    if (this.word !== '') throw new Error(`‘${text}’ was written while ‘${this.word}’ was being composed.`);
    this.value = text;
    this.selection = selection;
  }

  revealCaret(): void {}

  endComposition(): void {
    this.word = '';
    this.editor.onBlur();
  }

  select(start: number, end = start): void {
    this.selection = { start, end };
  }

  /** Replaces the selection. */
  paste(text: string): void {
    this.#replaceFrom(this.selection.start, text);
  }

  type(text: string): void {
    for (const letter of text) this.paste(letter);
  }

  backspace(): void {
    this.#replaceFrom(this.selection.end - 1, '');
  }

  compose(letters: string): void {
    for (const letter of letters) {
      if (this.word === '') this.editor.onCompositionStart();
      this.word += letter;
      this.paste(letter);
    }
  }

  commit(word = this.word): void {
    this.#replaceFrom(this.selection.end - this.word.length, word);
    this.word = '';
    this.editor.onCompositionEnd();
  }

  #replaceFrom(start: number, text: string): void {
    this.value = this.value.slice(0, start) + text + this.value.slice(this.selection.end);
    this.select(start + text.length);
    this.editor.onInput();
  }
}
