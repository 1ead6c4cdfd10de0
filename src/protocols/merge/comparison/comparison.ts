import type { NodeId } from '../../../node/vocabulary.ts';
import { atomKey, compareAtoms, type Atom, type Content, type EngineName, type MergeEngine } from '../engine.ts';
import { areConcurrent, fieldId, fieldOf, type Edit, type EditId, type FieldKind, type Replica } from '../edit.ts';
import { areDuplicates, type Mark, type Marks } from './ledger.ts';
import type { Merged } from './replay.ts';

/**
 * What several engines have made of the same edits, as plain data that a page can draw. The ledger decides every mark,
 * and this only puts the pieces in order. README.md has COMPARE-1 to COMPARE-6.
 */

/** The worst first. If several apply, the first one counts. */
export const VERDICTS = [
  'lost',
  // Siblings: all versions are there, and somebody has to merge them.
  'unmerged',
  'doubled',
  'resurrected',
  // Words that were typed at the same time have their letters mixed, or the same happened to items of a list.
  'interleaved',
  // Of two values, or of two places for one item, only one can count.
  'chosen',
  // Two people made the same edit, and both are there.
  'repeated',
  // A register that holds all concurrent values.
  'all values',
  'kept',
] as const;
export type MergeVerdict = (typeof VERDICTS)[number];

/** Letters in a row, an item, a value, or somebody's increments. */
export interface ComparedPart {
  readonly text: string;
  readonly author: NodeId;
  /** Who wrote an item that `author` has only moved. */
  readonly writer?: NodeId;
  readonly mark: Mark;
  /** Whether all sides had it before a split. */
  readonly isShared: boolean;
}

/** Stands for letters or items in which no engine has anything to mark. */
export interface Fold {
  readonly count: number;
}

export interface FieldResult {
  /** Only siblings have more than one. */
  readonly versions: readonly (readonly (ComparedPart | Fold)[])[];
  /** Only for counters. */
  readonly total: number | null;
  readonly verdict: MergeVerdict;
  /** The authors of the edits that the verdict is about. */
  readonly authors: readonly NodeId[];
  /** Whether a write was lost to one that its author had seen, which only a wrong clock can cause. */
  readonly byClock: boolean;
}

export interface ComparedField {
  readonly kind: FieldKind;
  readonly key: string;
  /** The author of its first edit, who has chosen its key. */
  readonly begunBy?: NodeId | undefined;
  /** One for each engine, in their order. */
  readonly results: readonly FieldResult[];
}

export interface EngineFailure {
  readonly engine: EngineName;
  readonly reason: string;
}

export interface Comparison {
  /** The engines that have thrown. They have no results and no costs. */
  readonly failures: readonly EngineFailure[];
  /** The engines that haven't thrown. */
  readonly engines: readonly EngineName[];
  /** Those with the worst verdicts first. */
  readonly fields: readonly ComparedField[];
  /** Null unless they were asked for. */
  readonly costs: readonly EngineCosts[] | null;
}

export interface EngineCosts extends Pick<Merged, 'sentBytes' | 'storedBytes'> {
  readonly engine: EngineName;
  readonly tombstones: number | null;
}

export interface CompareOptions {
  /** Whether long texts and lists are cut down to the places where something is marked. By default they are. */
  readonly folds?: boolean;
  /**
   * After a split: whether all sides had this edit. Edits that weren't shared are never folded away, even if they have
   * no mark.
   */
  readonly wasShared?: (edit: Edit) => boolean;
  /** Whether to measure the engines' costs. That's slow, because libraries save their whole document for it. */
  readonly costs?: boolean;
  /** The ids of the fields to compare. By default, all. */
  readonly only?: ReadonlySet<string>;
}

/** Compares these engines on some edits. Null while one of them is still replaying the edits. */
export type Comparer = (engines: readonly EngineName[], options: CompareOptions) => Comparison | null;

/** Up to this many letters or items are always shown whole. */
export const UNFOLDED = { text: 160, list: 12, set: 12 };

/** How many letters or items stay on each side of a mark. */
export const CONTEXT = { text: 30, list: 2, set: 2 };

/** Among fields with equal verdicts, those that show the most come first. */
const KIND_ORDER: readonly FieldKind[] = ['text', 'list', 'set', 'counter', 'value'];

export interface MarkedAtom extends Omit<ComparedPart, 'isShared'> {
  readonly atom: Atom;
  readonly edit: Edit;
}

/**
 * @param order our own CRDT with the same edits. It never forgets a letter's place, so it knows where a lost one stood
 */
export function compare(
  all: readonly Merged[],
  order: Pick<MergeEngine, 'everyPlace'>,
  { folds = true, wasShared, costs = false, only }: CompareOptions = {},
): Comparison {
  const read = all.map((merged) => ({ merged, fields: merged.engine.fields(), cost: costs ? [costsOf(merged)] : [] }));
  const working = read.filter(({ merged }) => merged.failure === null);
  const ledgers = working.map(({ merged: { keeper }, fields }) => {
    const contents = new Map(fields.map((field) => [fieldId(field), field]));
    keeper.ledger(fields);
    return { fields, contents, marks: keeper.marks() };
  });
  const names = new Map(
    ledgers.flatMap(({ fields }) => fields.map(({ kind, key }) => [fieldId({ kind, key }), { kind, key }] as const)),
  );
  const wanted = [...names].filter(([field]) => only?.has(field) ?? true);

  const fields = wanted.map(([field, { kind, key }]): ComparedField => {
    const places = () => order.everyPlace(field);
    const results = ledgers.map(({ contents, marks }) => {
      const content = contents.get(field) ?? { contents: [], atoms: [] };
      const { versions, hidden } = piecesOf(field, kind, content, marks, places);
      return { versions, content, ...verdictOf(field, kind, versions, hidden, marks) };
    });
    const marked = new AtomMap(results.flatMap(({ notable }) => notable.map(({ atom }) => [atom, true] as const)));
    const stays = ({ atom, edit }: MarkedAtom) => wasShared?.(edit) === false || marked.get(atom) === true;
    return {
      kind,
      key,
      begunBy: all[0]?.records.find(({ edit }) => fieldOf(edit.action) === field)?.edit.author.node,
      results: results.map(({ versions, content, verdict, authors, byClock }) => ({
        versions: versions.map((pieces) => joined(kind, folds ? folded(kind, pieces, stays) : pieces, wasShared)),
        total: kind === 'counter' ? content.contents.reduce((sum: number, by) => sum + (Number(by) || 0), 0) : null,
        verdict,
        authors,
        byClock,
      })),
    };
  });
  const rank = ({ results }: ComparedField) => VERDICTS.indexOf(worstOf(results));
  fields.sort(
    (a, b) => rank(a) - rank(b) || KIND_ORDER.indexOf(a.kind) - KIND_ORDER.indexOf(b.kind) || (a.key < b.key ? -1 : 1),
  );
  return {
    failures: all.flatMap(failureOf),
    engines: working.map(({ merged }) => merged.engine.name),
    fields,
    costs: costs ? working.flatMap(({ cost }) => cost) : null,
  };
}

function failureOf({ engine, failure }: Merged): EngineFailure[] {
  return failure === null ? [] : [{ engine: engine.name, reason: failure }];
}

/** The parts of a field that no engine of ours has merged, and whose pieces somebody else has marked. */
export function partsOf(
  kind: FieldKind,
  pieces: readonly MarkedAtom[],
  { folds = true, wasShared }: CompareOptions,
): (ComparedPart | Fold)[] {
  const stays = ({ mark, edit }: MarkedAtom) => mark !== 'kept' || wasShared?.(edit) === false;
  return joined(kind, folds ? folded(kind, pieces, stays) : pieces, wasShared);
}

function costsOf({ engine, sentBytes, storedBytes }: Merged): EngineCosts {
  return { engine: engine.name, sentBytes, storedBytes, tombstones: engine.tombstones };
}

export function worstOf(results: readonly Pick<FieldResult, 'verdict'>[]): MergeVerdict {
  return VERDICTS.find((each) => results.some(({ verdict }) => verdict === each)) ?? 'kept';
}

/** Each version of the field, with what is lost put back in its place. */
function piecesOf(
  field: string,
  kind: FieldKind,
  content: Content,
  marks: Marks,
  places: () => readonly Atom[],
): { readonly versions: MarkedAtom[][]; readonly hidden: MarkedAtom[] } {
  const piecesFrom = (atoms: readonly Atom[]): MarkedAtom[] => {
    const pieces: MarkedAtom[] = [];
    for (const atom of atoms) {
      const edit = marks.editOf(atom);
      const origin = kind === 'list' ? marks.editOf(marks.originOf(atom)) : edit;
      if (!edit || !origin) continue;
      const [text, mark] = [textOf(origin, atom.index), marks.markOf(atom)];
      const [author, writer] = [edit.author.node, origin.author.node];
      pieces.push({ atom, edit, text, author, ...(writer !== author && { writer }), mark });
    }
    return pieces;
  };
  const hidden = new AtomMap(content.hidden?.map((atom) => [atom, true] as const));
  const lost = piecesFrom(marks.lostAtoms.filter((atom) => fieldOf(marks.editOf(atom)!.action) === field));
  const isShown = (atom: Atom) => marks.markOf(atom) !== 'lost' && !hidden.get(atom);
  const versions = (kind === 'text' && content.versions ? content.versions : [content.atoms]).map((atoms, nth) => {
    const shown = piecesFrom(content.hidden ? atoms.filter((atom) => !hidden.get(atom)) : atoms);
    if (nth > 0) return shown;
    if (kind === 'text' || kind === 'list') return lost.length === 0 ? shown : inPlace(shown, lost, places(), isShown);
    // Engines list increments and values in any order, and equal results should look equal.
    return [...shown, ...lost].sort(kind === 'set' ? byText : byAuthor);
  });
  return { versions, hidden: piecesFrom(content.hidden ?? []) };
}

const byAuthor = (a: MarkedAtom, b: MarkedAtom) => compareAtoms(a.atom, b.atom);
const byText = (a: MarkedAtom, b: MarkedAtom) => (a.text === b.text ? byAuthor(a, b) : a.text < b.text ? -1 : 1);

function textOf({ action }: Edit, index: number): string {
  if (action.do === 'type') return action.text.charAt(index);
  if (action.do === 'set') return String(action.value);
  if (action.do === 'increment') return String(action.by);
  return 'item' in action ? action.item : '';
}

/** Puts each lost piece behind the nearest shown one that is before it among all places. Without a place, it comes last. */
function inPlace(
  shown: readonly MarkedAtom[],
  lost: readonly MarkedAtom[],
  places: readonly Atom[],
  isShown: (atom: Atom) => boolean,
): MarkedAtom[] {
  const lostAt = new AtomMap(lost.map((piece) => [piece.atom, piece] as const));
  const all: MarkedAtom[] = [];
  const behind = new AtomMap<MarkedAtom[]>();
  let previous: Atom | null = null;
  for (const place of places) {
    const piece = lostAt.get(place);
    if (!piece) previous = isShown(place) ? place : previous;
    else if (previous === null) all.push(piece);
    else if (behind.get(previous)) behind.get(previous)!.push(piece);
    else behind.set(previous, [piece]);
  }
  for (const piece of shown) {
    all.push(piece);
    // Only once, even if this piece is doubled.
    for (const following of behind.get(piece.atom)?.splice(0) ?? []) all.push(following);
  }
  const placed = new Set(all.filter(({ mark }) => mark === 'lost'));
  return all.concat(lost.filter((piece) => !placed.has(piece)));
}

/** One engine's verdict on a field. `notable` lists the pieces that any verdict is about, which no fold may hide. */
function verdictOf(
  field: string,
  kind: FieldKind,
  versions: readonly (readonly MarkedAtom[])[],
  hidden: readonly MarkedAtom[],
  marks: Marks,
) {
  const pieces = versions.length === 1 ? versions[0]! : versions.flat();
  const shown = pieces.filter(({ mark }) => mark !== 'lost');
  const withMark = (wanted: Mark) => pieces.filter(({ mark }) => mark === wanted);
  const isInField = ({ action }: Edit) => fieldOf(action) === field;
  const neverShown = new Set(marks.neverShown.filter(isInField));
  const shownItems = new Set(kind === 'list' ? shown.map(({ atom }) => atomKey(marks.originOf(atom))) : []);
  const isOverruled = ({ atom, edit }: MarkedAtom) =>
    !neverShown.has(edit) &&
    (kind === 'value' || (edit.action.do === 'move' && shownItems.has(atomKey(marks.originOf(atom)))));
  const isSingle = versions.length === 1;

  const found: { readonly [One in Exclude<MergeVerdict, 'kept'>]: readonly MarkedAtom[] } = {
    lost: withMark('lost').filter((piece) => !isOverruled(piece)),
    unmerged: isSingle ? [] : withMark('kept'),
    doubled: isSingle ? withMark('doubled') : [],
    resurrected: withMark('resurrected'),
    interleaved: (kind === 'text' || kind === 'list') && isSingle ? interleaved(shown) : [],
    chosen: [...withMark('lost').filter(isOverruled), ...hidden],
    repeated: (kind === 'text' || kind === 'list') && isSingle ? repeated(shown) : [],
    'all values': kind === 'value' && new Set(shown.map(({ text }) => text)).size > 1 ? shown : [],
  };
  const applies = (each: MergeVerdict) =>
    each === 'kept' || found[each].length > 0 || (each === 'unmerged' && !isSingle);
  const verdict = VERDICTS.find(applies)!;
  // For a resurrection, name the authors whose removal was undone, not those who typed it.
  const edits =
    verdict === 'resurrected'
      ? marks.undone.filter(isInField)
      : verdict === 'kept'
        ? []
        : found[verdict].map(({ edit }) => edit);
  return {
    verdict,
    authors: [...new Set(edits.map(({ author }) => author.node))],
    byClock: neverShown.size > 0,
    notable: Object.values(found).flat(),
  };
}

/** Letters or items that stand in the middle of another author's, although neither had seen the other's. */
export function interleaved(pieces: readonly MarkedAtom[]): MarkedAtom[] {
  const runs = runsOf(pieces, (a, b) => a.author === b.author);
  /** For each author, the latest of their runs so far. */
  const latest = new Map<NodeId, number>();
  const mixed = new Set<MarkedAtom>();
  for (const [nth, run] of runs.entries()) {
    const after = run[0]!;
    const previous = latest.get(after.author);
    latest.set(after.author, nth);
    if (previous === undefined) continue;
    const before = runs[previous]!.at(-1)!;
    const isConcurrent = ({ edit, text }: MarkedAtom) =>
      text !== '\n' && areConcurrent(edit, before.edit) && areConcurrent(edit, after.edit);
    const between = runs.slice(previous + 1, nth);
    if (!between.every((other) => other.every(isConcurrent))) continue;
    for (const piece of [before, ...between.flat(), after]) mixed.add(piece);
  }
  return [...mixed];
}

/** Finds pieces that two authors added by making the same edit. Such pieces end up next to each other. */
function repeated(pieces: readonly MarkedAtom[]): MarkedAtom[] {
  const duplicates = new Set<Edit>();
  for (let at = 1; at < pieces.length; at++) {
    const [each, next] = [pieces[at - 1]!.edit, pieces[at]!.edit];
    if (!isSameReplica(each.author, next.author) && areDuplicates(each, next)) duplicates.add(each).add(next);
  }
  return duplicates.size === 0 ? [] : pieces.filter(({ edit }) => duplicates.has(edit));
}

function isSameReplica(a: Replica, b: Replica): boolean {
  return a.node === b.node && a.incarnation === b.incarnation;
}

/** Replaces long stretches without a mark in any engine. If nothing is marked, the beginning and the end stay. */
function folded(
  kind: FieldKind,
  pieces: readonly MarkedAtom[],
  isMarked: (piece: MarkedAtom) => boolean,
): readonly (MarkedAtom | Fold)[] {
  if (kind === 'value' || kind === 'counter' || pieces.length <= UNFOLDED[kind]) return pieces;
  const stretches = runsOf(pieces, (a, b) => isMarked(a) === isMarked(b));
  const context = stretches.length === 1 ? UNFOLDED[kind] / 2 : CONTEXT[kind];
  return stretches.flatMap((stretch, nth): readonly (MarkedAtom | Fold)[] => {
    if (isMarked(stretch[0]!)) return stretch;
    const isAlone = stretches.length === 1;
    let from = nth > 0 || isAlone ? context : 0;
    let to = stretch.length - (nth < stretches.length - 1 || isAlone ? context : 0);
    // Don't fold a stretch that is shorter than the text that would announce the fold.
    if (to - from <= CONTEXT[kind]) return stretch;
    if (kind === 'text') [from, to] = [startOfWord(stretch, from), startOfWord(stretch, to)];
    return [...stretch.slice(0, from), { count: to - from }, ...stretch.slice(to)];
  });
}

/**
 * A fold moves back by less than this to the start of a word. Longer words are cut, but never between the two UTF-16
 * units of a character.
 */
const LONGEST_WORD = 12;

function startOfWord(letters: readonly MarkedAtom[], position: number): number {
  if (position === letters.length) return position;
  for (let at = position; at > position - LONGEST_WORD; at--)
    if (at === 0 || /\s/.test(letters[at - 1]!.text)) return at;
  return /[\udc00-\udfff]/.test(letters[position]!.text) ? position - 1 : position;
}

/** Joins letters in a row, adds up increments, and lists equal values and items of a set once. */
function joined(
  kind: FieldKind,
  pieces: readonly (MarkedAtom | Fold)[],
  wasShared: CompareOptions['wasShared'],
): (ComparedPart | Fold)[] {
  const parts = pieces.map((piece): ComparedPart | Fold => {
    if ('count' in piece) return piece;
    const { text, author, writer, mark, edit } = piece;
    return { text, author, ...(writer && { writer }), mark, isShared: mark === 'kept' && wasShared?.(edit) === true };
  });
  if (kind === 'list') return parts;
  if (kind === 'text') {
    const styleOf = (part: ComparedPart | Fold) =>
      'count' in part ? null : `${part.author} ${part.mark} ${part.isShared}`;
    return runsOf(parts, (a, b) => styleOf(a) !== null && styleOf(a) === styleOf(b)).map(([first, ...rest]) =>
      'count' in first!
        ? first
        : { ...first!, text: first!.text + rest.map((part) => (part as ComparedPart).text).join('') },
    );
  }
  const merged = new Map<unknown, ComparedPart | Fold>();
  for (const part of parts) {
    if ('count' in part) {
      merged.set(part, part);
      continue;
    }
    // What a counter had before the split is one number, whoever counted it.
    const whose = kind === 'counter' || part.mark === 'lost' ? part.author : '';
    const key = kind === 'counter' ? part.isShared || `${part.mark} ${whose}` : `${part.mark} ${whose} ${part.text}`;
    const earlier = merged.get(key) as ComparedPart | undefined;
    if (!earlier) merged.set(key, part);
    else if (kind === 'counter')
      merged.set(key, { ...earlier, text: String(Number(earlier.text) + Number(part.text)) });
  }
  const before = merged.get(true);
  merged.delete(true);
  return [...(before ? [before] : []), ...merged.values()];
}

/**
 * A map keyed by atom. It's looked up for every letter of a text, so it avoids building a string key for each lookup.
 */
class AtomMap<Value> {
  private readonly byEdit = new Map<EditId, Value[]>();

  constructor(entries: Iterable<readonly [Atom, Value]> = []) {
    for (const [atom, value] of entries) this.set(atom, value);
  }

  get({ edit, index }: Atom): Value | undefined {
    return this.byEdit.get(edit)?.[index];
  }

  set({ edit, index }: Atom, value: Value): void {
    const values = this.byEdit.get(edit) ?? [];
    this.byEdit.set(edit, values);
    values[index] = value;
  }
}

/** Cuts a list wherever two neighbours don't belong together. */
function runsOf<Item>(items: readonly Item[], belongTogether: (a: Item, b: Item) => boolean): Item[][] {
  const runs: Item[][] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run && belongTogether(run.at(-1)!, item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}
