import * as v from 'valibot';
import { encodeBody } from '../../node/wire/frame.ts';
import { placeSchema } from './crdt/crdt-engine.ts';
import { type Element, Sequence } from './crdt/sequence.ts';
import {
  atomSchema,
  MergeEngine,
  readerOf,
  type Atom,
  type Content,
  type EngineWorld,
  type EngineOperation,
} from './engine.ts';
import { escaped, unescaped } from './escaping.ts';
import { fieldOf, idOf, kindOf, type BoardAction, type Edit, type FieldKind } from './edit.ts';
import { compareStamps, LastWriteWins } from './last-write-wins.ts';
import { carryOut, type Piece } from './whole-values.ts';

/** Letters that were typed together, and still stand together. Their text is escaped. */
const runSchema = v.object({ ...atomSchema.entries, text: v.string() });
type Run = v.InferOutput<typeof runSchema>;

const changeSchema = v.strictObject({
  /** The new contents of paragraphs that exist. The first paragraph of a text has no id. */
  writes: v.array(v.object({ id: v.nullable(atomSchema), runs: v.array(runSchema) })),
  /** Paragraphs that this edit begins, one after the other. */
  fresh: v.nullable(v.object({ place: placeSchema, contents: v.pipe(v.array(v.array(runSchema)), v.minLength(1)) })),
});
type Change = v.InferOutput<typeof changeSchema>;
const read = readerOf(changeSchema);

/** A paragraph's latest write. Every paragraph but the first begins with its line break, and an erased one is empty. */
interface Written {
  readonly edit: Edit;
  readonly letters: readonly Piece[];
}

interface Text {
  /** The order of all paragraphs after the first. It's a CRDT, so two new paragraphs never replace each other. */
  readonly order: Sequence;
  readonly latest: Map<Element | null, Written>;
}

/**
 * Last write wins for each paragraph of a text, as in many products for notes. People seldom write in one paragraph at
 * the same time, so this loses far less than one value for the whole text. README.md has PARAGRAPH-1 to PARAGRAPH-3.
 */
export class LastWriteWinsByParagraph extends MergeEngine {
  readonly name = 'lww-paragraph';
  /** For all fields that aren't texts. */
  private readonly whole: LastWriteWins;
  private readonly texts = new Map<string, Text>();

  constructor(world: EngineWorld) {
    super();
    this.whole = new LastWriteWins('lww', world);
  }

  override get tombstones(): number {
    const paragraphs = [...this.texts.values()].flatMap(({ latest }) => [...latest]);
    return this.whole.tombstones + paragraphs.filter(([id, { letters }]) => id && letters.length === 0).length;
  }

  override read(field: string, kind: FieldKind): Content {
    if (kind !== 'text') return this.whole.read(field, kind);
    const atoms = this.paragraphsOf(field).flatMap(({ letters }) => letters);
    return { atoms, contents: atoms.map(({ content }) => content) };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const { action } = edit;
    if (action.do !== 'type' && action.do !== 'erase') return this.whole.apply(edit);
    const change = this.changeBy(edit, action);
    if (change === null) return null;
    this.perform(edit, change);
    return encodeBody(change);
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    if (kindOf(edit.action) !== 'text') return this.whole.receive(edit, operation);
    const change = read(operation);
    return change !== null && this.perform(edit, change);
  }

  /** Joins the paragraphs that the edit touches, edits them as one text, and cuts that at its line breaks again. */
  private changeBy(edit: Edit, action: Extract<BoardAction, { do: 'type' | 'erase' }>): Change | null {
    const field = fieldOf(action);
    const paragraphs = this.paragraphsOf(field);
    const end = action.position + (action.do === 'erase' ? action.count : 0);
    // A position between two paragraphs is the end of the first.
    const lastBefore = (position: number) =>
      Math.max(
        0,
        paragraphs.findLastIndex(({ start, letters }) => start < position && letters.length > 0),
      );
    const first = lastBefore(action.position);
    const touched = paragraphs.slice(first, lastBefore(end) + 1);
    const before = touched.flatMap(({ letters }) => letters);
    const after = carryOut({ ...action, position: action.position - touched[0]!.start }, idOf(edit), before);
    if (after === before) return null;

    const [own = [], ...others] = cutAtBreaks(after, first > 0);
    const writes = touched
      .map(({ element, letters }, nth) => ({ element, was: letters, is: nth === 0 ? own : [] }))
      .filter(({ was, is }) => was.length !== is.length || was.some((letter, at) => letter !== is[at]))
      .map(({ element, is }) => ({ id: element?.id ?? null, runs: runsOf(is) }));
    const place = this.textOf(field).order.placeAt(first);
    return { writes, fresh: others.length === 0 ? null : { place, contents: others.map(runsOf) } };
  }

  /** Returns false, without any effect, if it names a paragraph that doesn't exist. */
  private perform(edit: Edit, { writes, fresh }: Change): boolean {
    const { order, latest } = this.textOf(fieldOf(edit.action));
    if (writes.some(({ id }) => id && !order.find(id)) || (fresh && !order.has(fresh.place))) return false;
    const write = (element: Element | null, runs: readonly Run[]): void => {
      const rival = latest.get(element)?.edit;
      const wins = !rival || compareStamps({ edit, at: null }, { edit: rival, at: null }) > 0;
      if (wins) latest.set(element, { edit, letters: lettersOf(runs) });
    };
    for (const { id, runs } of writes) write(id && order.find(id)!, runs);
    if (fresh) {
      const elements = order.insert(
        idOf(edit),
        fresh.place,
        fresh.contents.map(() => '\n'),
      );
      for (const [nth, element] of elements.entries()) write(element, fresh.contents[nth]!);
    }
    return true;
  }

  private paragraphsOf(field: string) {
    const { order, latest } = this.textOf(field);
    let end = 0;
    return [null, ...order.visible].map((element) => {
      const letters = latest.get(element)?.letters ?? [];
      end += letters.length;
      return { element, letters, start: end - letters.length };
    });
  }

  private textOf(field: string): Text {
    const text = this.texts.get(field) ?? { order: new Sequence(), latest: new Map() };
    this.texts.set(field, text);
    return text;
  }
}

/** @param hasOwnBreak whether the first letter is the line break that its paragraph began with */
function cutAtBreaks(letters: readonly Piece[], hasOwnBreak: boolean): Piece[][] {
  const paragraphs: Piece[][] = [[]];
  for (const [at, letter] of letters.entries()) {
    if (letter.content === '\n' && !(hasOwnBreak && at === 0)) paragraphs.push([]);
    paragraphs.at(-1)!.push(letter);
  }
  return paragraphs;
}

function runsOf(letters: readonly Piece[]): Run[] {
  const runs: (Atom & { text: string })[] = [];
  for (const { edit, index, content } of letters) {
    const run = runs.at(-1);
    if (run?.edit === edit && run.index + run.text.length === index) run.text += String(content);
    else runs.push({ edit, index, text: String(content) });
  }
  return runs.map((run) => ({ ...run, text: escaped(run.text) }));
}

function lettersOf(runs: readonly Run[]): Piece[] {
  return runs.flatMap(({ edit, index, text }) =>
    unescaped(text)
      .split('')
      .map((content, nth) => ({ edit, index: index + nth, content })),
  );
}
