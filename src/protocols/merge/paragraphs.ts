import * as v from 'valibot';
import { encodeBody, decoderOf } from '../../node/wire/frame.ts';
import { placeSchema } from './crdt/crdt-engine.ts';
import { type SequenceElement, Sequence } from './crdt/sequence.ts';
import {
  atomSchema,
  MergeEngine,
  type Atom,
  type FieldContent,
  type EngineContext,
  type EngineOperation,
} from './engine.ts';
import { escaped, unescaped } from './escaping.ts';
import { fieldIdOf, editIdOf, fieldKindOf, type BoardAction, type Edit, type FieldKind } from './edit.ts';
import { compareByWallClock, LastWriteWins } from './last-write-wins.ts';
import { applyToPieces, type Piece } from './whole-values.ts';

/** Consecutive letters that one `edit` has typed, from its letter `index` on. `text` is escaped (`escaping.ts`). */
const spanSchema = v.object({ ...atomSchema.entries, text: v.string() });
type Span = v.InferOutput<typeof spanSchema>;

/**
 * A change is this engine's operation: what other replicas get along with an edit. A paragraph's id names the edit that
 * began it, and its index among that edit's new paragraphs.
 */
const changeSchema = v.strictObject({
  /** The new contents of paragraphs that exist. The first paragraph of a text has no id. */
  writes: v.array(v.object({ id: v.nullable(atomSchema), spans: v.array(spanSchema) })),
  /** The paragraphs that this edit begins: where the first one goes in the order of paragraphs, and their letters. */
  fresh: v.nullable(v.object({ place: placeSchema, contents: v.pipe(v.array(v.array(spanSchema)), v.minLength(1)) })),
});
type ParagraphChange = v.InferOutput<typeof changeSchema>;
const decodeChange = decoderOf(changeSchema);

/** A paragraph's latest write. Every paragraph but the first begins with its line break, and an erased one is empty. */
interface ParagraphWrite {
  readonly edit: Edit;
  /** A piece has one letter as its `content`, and names the edit that typed it. */
  readonly letters: readonly Piece[];
}

interface ParagraphedText {
  /** The order of all paragraphs after the first. It's a CRDT, so two new paragraphs never replace each other. */
  readonly order: Sequence;
  /** By the paragraph's element in `order`, or by null for the first paragraph. */
  readonly latestWrites: Map<SequenceElement | null, ParagraphWrite>;
}

/**
 * Last write wins for each paragraph of a text, as in many note-taking apps. People seldom write in one paragraph at
 * the same time, so this loses far less than one value for the whole text.
 */
export class LastWriteWinsByParagraph extends MergeEngine {
  readonly name = 'lww-paragraph';
  /** For the shared board's other fields: values, counters, sets and lists. */
  readonly #otherFields: LastWriteWins;
  readonly #texts = new Map<string, ParagraphedText>();

  constructor(context: EngineContext) {
    super();
    this.#otherFields = new LastWriteWins('lww', context);
  }

  override get tombstoneCount(): number {
    const paragraphs = [...this.#texts.values()].flatMap(({ latestWrites }) => [...latestWrites]);
    return (
      this.#otherFields.tombstoneCount + paragraphs.filter(([id, { letters }]) => id && letters.length === 0).length
    );
  }

  override read(field: string, kind: FieldKind): FieldContent {
    if (kind !== 'text') return this.#otherFields.read(field, kind);
    const atoms = this.#paragraphsOf(field).flatMap(({ letters }) => letters);
    return { atoms, contents: atoms.map(({ content }) => content) };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const { action } = edit;
    if (action.do !== 'type' && action.do !== 'erase') return this.#otherFields.apply(edit);
    const change = this.#changeFor(edit, action);
    if (change === null) return null;
    this.#applyChange(edit, change);
    return encodeBody(change);
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    if (fieldKindOf(edit.action) !== 'text') return this.#otherFields.receive(edit, operation);
    const change = decodeChange(operation);
    return change !== null && this.#applyChange(edit, change);
  }

  /** Joins the paragraphs that the edit touches, edits them as one text, and cuts that at its line breaks again. */
  #changeFor(edit: Edit, action: Extract<BoardAction, { do: 'type' | 'erase' }>): ParagraphChange | null {
    const field = fieldIdOf(action);
    const paragraphs = this.#paragraphsOf(field);
    const end = action.position + (action.do === 'erase' ? action.count : 0);
    // A position between two paragraphs is the end of the first.
    const paragraphIndexAt = (position: number) =>
      Math.max(
        0,
        paragraphs.findLastIndex(({ start, letters }) => start < position && letters.length > 0),
      );
    const firstIndex = paragraphIndexAt(action.position);
    const touched = paragraphs.slice(firstIndex, paragraphIndexAt(end) + 1);
    const before = touched.flatMap(({ letters }) => letters);
    const after = applyToPieces({ ...action, position: action.position - touched[0]!.start }, editIdOf(edit), before);
    if (after === before) return null;

    const [firstParagraph = [], ...newParagraphs] = cutAtBreaks(after, /* hasOwnBreak */ firstIndex > 0);
    const writes = touched
      .map(({ element, letters }, index) => ({
        element,
        oldLetters: letters,
        newLetters: index === 0 ? firstParagraph : [],
      }))
      .filter(
        ({ oldLetters, newLetters }) =>
          oldLetters.length !== newLetters.length || oldLetters.some((letter, index) => letter !== newLetters[index]),
      )
      .map(({ element, newLetters }) => ({ id: element?.id ?? null, spans: spansOf(newLetters) }));
    const place = this.#textOf(field).order.placeAt(firstIndex);
    return { writes, fresh: newParagraphs.length === 0 ? null : { place, contents: newParagraphs.map(spansOf) } };
  }

  /** Returns false, without any effect, if the change names a paragraph that doesn't exist. */
  #applyChange(edit: Edit, { writes, fresh }: ParagraphChange): boolean {
    const { order, latestWrites } = this.#textOf(fieldIdOf(edit.action));
    if (writes.some(({ id }) => id && !order.find(id)) || (fresh && !order.hasPlace(fresh.place))) return false;
    const write = (element: SequenceElement | null, spans: readonly Span[]): void => {
      const currentEdit = latestWrites.get(element)?.edit;
      const wins = !currentEdit || compareByWallClock(edit, currentEdit) > 0;
      if (wins) latestWrites.set(element, { edit, letters: lettersOf(spans) });
    };
    for (const { id, spans } of writes) write(id && order.find(id)!, spans);
    if (fresh) {
      const elements = order.insert(
        editIdOf(edit),
        fresh.place,
        fresh.contents.map(() => '\n'),
      );
      for (const [index, element] of elements.entries()) write(element, fresh.contents[index]!);
    }
    return true;
  }

  #paragraphsOf(field: string) {
    const { order, latestWrites } = this.#textOf(field);
    let end = 0;
    return [null, ...order.visible].map((element) => {
      const letters = latestWrites.get(element)?.letters ?? [];
      end += letters.length;
      return { element, letters, start: end - letters.length };
    });
  }

  #textOf(field: string): ParagraphedText {
    const text = this.#texts.get(field) ?? { order: new Sequence(), latestWrites: new Map() };
    this.#texts.set(field, text);
    return text;
  }
}

/** @param hasOwnBreak whether the first letter is the line break that its paragraph began with */
function cutAtBreaks(letters: readonly Piece[], hasOwnBreak: boolean): Piece[][] {
  const paragraphs: Piece[][] = [[]];
  for (const [index, letter] of letters.entries()) {
    if (letter.content === '\n' && !(hasOwnBreak && index === 0)) paragraphs.push([]);
    paragraphs.at(-1)!.push(letter);
  }
  return paragraphs;
}

function spansOf(letters: readonly Piece[]): Span[] {
  const spans: (Atom & { text: string })[] = [];
  for (const { edit, index, content } of letters) {
    const span = spans.at(-1);
    if (span?.edit === edit && span.index + span.text.length === index) span.text += String(content);
    else spans.push({ edit, index, text: String(content) });
  }
  return spans.map((span) => ({ ...span, text: escaped(span.text) }));
}

function lettersOf(spans: readonly Span[]): Piece[] {
  return spans.flatMap(({ edit, index, text }) =>
    unescaped(text)
      .split('')
      .map((content, offset) => ({ edit, index: index + offset, content })),
  );
}
