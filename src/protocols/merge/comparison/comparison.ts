import type { NodeId } from '../../../node/vocabulary.ts';
import { atomKey, compareAtoms, type Atom, type FieldContent, type EngineName, type MergeEngine } from '../engine.ts';
import { areConcurrent, fieldId, fieldIdOf, type Edit, type EditId, type FieldKind } from '../edit.ts';
import type { Replica } from '../../../node/replica.ts';
import { areDuplicates, type AtomMark, type AtomMarks } from './ledger.ts';
import type { MergeResult } from './replay.ts';

/**
 * Compares what several merge engines (ways of merging, such as last write wins or Yjs) have made of the same edits, as
 * plain data that a page can draw. A field is one text, list, set, counter or value of the shared board. An atom is one
 * letter, item, value or increment, named by the edit that added it. Each engine's ledger (`ledger.ts`) gives every
 * atom a mark, such as lost or doubled. This file puts the marked atoms in order, and gives each field a verdict.
 */

/** What an engine has made of a field. The worst comes first, and if several apply, the first one counts. */
export const VERDICTS = [
  'lost',
  // The `siblings` engine keeps all concurrent versions, and somebody has to merge them.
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
  /** Who inserted a list item, if `author` has only moved it. */
  readonly originalAuthor?: NodeId;
  readonly mark: AtomMark;
  /** After a network split: whether it dates from before the split, so that all sides had it. */
  readonly isBeforeSplit: boolean;
}

/** Stands for `count` letters or items that are left out, because no engine has anything to mark there. */
export interface Fold {
  readonly count: number;
}

export interface FieldResult {
  /** The field's concurrent versions. Only the `siblings` engine has more than one. */
  readonly versions: readonly (readonly (ComparedPart | Fold)[])[];
  /** A counter's sum. Null for other fields. */
  readonly total: number | null;
  readonly verdict: MergeVerdict;
  /** The authors of the edits that the verdict is about. */
  readonly authors: readonly NodeId[];
  /** Whether a write was lost to one that its author had seen, which only a wrong clock can cause. */
  readonly isLostToClock: boolean;
}

export interface ComparedField {
  readonly kind: FieldKind;
  readonly key: string;
  /** One for each of `Comparison.engines`, in that order. */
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
  /** The fields with the worst verdicts come first. */
  readonly fields: readonly ComparedField[];
  /** Null unless the option `withCosts` was set. */
  readonly costs: readonly EngineCosts[] | null;
}

export interface EngineCosts extends Pick<MergeResult, 'sentBytes' | 'storedBytes'> {
  readonly engine: EngineName;
  readonly tombstoneCount: number | null;
}

export interface CompareOptions {
  /** Whether long texts and lists are cut down to the places where something is marked. By default they are. */
  readonly shouldFold?: boolean;
  /** After a split: whether all sides had this edit. Other edits are never folded away, even without a mark. */
  readonly precedesSplit?: (edit: Edit) => boolean;
  /** Whether to measure the engines' costs. That's slow, because libraries save their whole document for it. */
  readonly withCosts?: boolean;
  /** The ids of the fields to compare. By default, all. */
  readonly fieldIds?: ReadonlySet<string>;
}

/** Compares these engines on some edits. Null while one of them is still replaying the edits. */
export type Comparer = (engines: readonly EngineName[], options: CompareOptions) => Comparison | null;

/** A field with up to this many letters or items is never folded. */
export const MAX_UNFOLDED_LENGTH = { text: 160, list: 12, set: 12 };

/** How many letters or items stay on each side of a mark. */
export const CONTEXT_LENGTH = { text: 30, list: 2, set: 2 };

/** The order of fields with equal verdicts: the kinds with the most to look at come first. */
const KIND_ORDER: readonly FieldKind[] = ['text', 'list', 'set', 'counter', 'value'];

/** An atom with its text, author and mark. Below, it's called a piece. */
export interface MarkedAtom extends Omit<ComparedPart, 'isBeforeSplit'> {
  readonly atom: Atom;
  readonly edit: Edit;
}

/**
 * @param referenceEngine our own CRDT with the same edits. It keeps removed letters as tombstones, so it knows where a
 * lost one stood
 */
export function compare(
  mergeResults: readonly MergeResult[],
  referenceEngine: Pick<MergeEngine, 'atomsWithTombstones'>,
  { shouldFold = true, precedesSplit, withCosts = false, fieldIds }: CompareOptions = {},
): Comparison {
  // Reading an engine can make it fail, so all engines are read before their `failure` is checked.
  const readings = mergeResults.map((merged) => ({
    merged,
    fields: merged.engine.fields(),
    cost: withCosts ? [costsOf(merged)] : [],
  }));
  const workingReadings = readings.filter(({ merged }) => merged.failure === null);
  const ledgers = workingReadings.map(({ merged: { ledgerKeeper }, fields }) => {
    const contents = new Map(fields.map((field) => [fieldId(field), field]));
    // This brings the marks up to date.
    ledgerKeeper.ledger(fields);
    return { fields, contents, marks: ledgerKeeper.marks() };
  });
  const fieldsById = new Map(
    ledgers.flatMap(({ fields }) => fields.map(({ kind, key }) => [fieldId({ kind, key }), { kind, key }] as const)),
  );
  const wantedFields = [...fieldsById].filter(([field]) => fieldIds?.has(field) ?? true);

  const fields = wantedFields.map(([field, { kind, key }]): ComparedField => {
    const referenceOrder = () => referenceEngine.atomsWithTombstones(field);
    const results = ledgers.map(({ contents, marks }) => {
      const content = contents.get(field) ?? { contents: [], atoms: [] };
      const { versions, hidden } = piecesOf(field, kind, content, marks, referenceOrder);
      return { versions, content, ...verdictOf(field, kind, versions, hidden, marks) };
    });
    const marked = new AtomMap(results.flatMap(({ notable }) => notable.map(({ atom }) => [atom, true] as const)));
    const isNeverFolded = ({ atom, edit }: MarkedAtom) => precedesSplit?.(edit) === false || marked.get(atom) === true;
    return {
      kind,
      key,
      results: results.map(({ versions, content, verdict, authors, isLostToClock }) => ({
        versions: versions.map((pieces) =>
          joinIntoParts(kind, shouldFold ? foldUnmarked(kind, pieces, isNeverFolded) : pieces, precedesSplit),
        ),
        total:
          kind === 'counter'
            ? content.contents.reduce((sum: number, increment) => sum + (Number(increment) || 0), 0)
            : null,
        verdict,
        authors,
        isLostToClock,
      })),
    };
  });
  const rank = ({ results }: ComparedField) => VERDICTS.indexOf(worstVerdictOf(results));
  fields.sort(
    (a, b) => rank(a) - rank(b) || KIND_ORDER.indexOf(a.kind) - KIND_ORDER.indexOf(b.kind) || (a.key < b.key ? -1 : 1),
  );
  return {
    failures: mergeResults.flatMap(failureOf),
    engines: workingReadings.map(({ merged }) => merged.engine.name),
    fields,
    costs: withCosts ? workingReadings.flatMap(({ cost }) => cost) : null,
  };
}

function failureOf({ engine, failure }: MergeResult): EngineFailure[] {
  return failure === null ? [] : [{ engine: engine.name, reason: failure }];
}

/** Folds and joins pieces that the caller has marked itself, as for a student's own CRDT, which has no ledger. */
export function comparedPartsOf(
  kind: FieldKind,
  pieces: readonly MarkedAtom[],
  { shouldFold = true, precedesSplit }: CompareOptions,
): (ComparedPart | Fold)[] {
  const isNeverFolded = ({ mark, edit }: MarkedAtom) => mark !== 'kept' || precedesSplit?.(edit) === false;
  return joinIntoParts(kind, shouldFold ? foldUnmarked(kind, pieces, isNeverFolded) : pieces, precedesSplit);
}

function costsOf({ engine, sentBytes, storedBytes }: MergeResult): EngineCosts {
  return { engine: engine.name, sentBytes, storedBytes, tombstoneCount: engine.tombstoneCount };
}

export function worstVerdictOf(results: readonly Pick<FieldResult, 'verdict'>[]): MergeVerdict {
  return VERDICTS.find((candidate) => results.some(({ verdict }) => verdict === candidate)) ?? 'kept';
}

/**
 * Each version of the field, with what is lost put back in its place. `hidden` is what the engine keeps but doesn't
 * show: if two people move a list item at once, the place that lost.
 */
function piecesOf(
  field: string,
  kind: FieldKind,
  content: FieldContent,
  marks: AtomMarks,
  referenceOrder: () => readonly Atom[],
): { readonly versions: MarkedAtom[][]; readonly hidden: MarkedAtom[] } {
  const piecesFrom = (atoms: readonly Atom[]): MarkedAtom[] => {
    const pieces: MarkedAtom[] = [];
    for (const atom of atoms) {
      const edit = marks.editOf(atom);
      const origin = kind === 'list' ? marks.editOf(marks.originOf(atom)) : edit;
      if (!edit || !origin) continue;
      const [text, mark] = [textOf(origin, atom.index), marks.markOf(atom)];
      const [author, originalAuthor] = [edit.author.node, origin.author.node];
      pieces.push({ atom, edit, text, author, ...(originalAuthor !== author && { originalAuthor }), mark });
    }
    return pieces;
  };
  const hidden = new AtomMap(content.hidden?.map((atom) => [atom, true] as const));
  const lost = piecesFrom(marks.lostAtoms.filter((atom) => fieldIdOf(marks.editOf(atom)!.action) === field));
  const isVisible = (atom: Atom) => marks.markOf(atom) !== 'lost' && !hidden.get(atom);
  const versions = (kind === 'text' && content.versions ? content.versions : [content.atoms]).map((atoms, index) => {
    const visible = piecesFrom(content.hidden ? atoms.filter((atom) => !hidden.get(atom)) : atoms);
    if (index > 0) return visible;
    if (kind === 'text' || kind === 'list')
      return lost.length === 0 ? visible : withLostInPlace(visible, lost, referenceOrder(), isVisible);
    // Engines list increments and values in any order, and equal results should look equal.
    return [...visible, ...lost].sort(kind === 'set' ? byText : byAtom);
  });
  return { versions, hidden: piecesFrom(content.hidden ?? []) };
}

const byAtom = (a: MarkedAtom, b: MarkedAtom) => compareAtoms(a.atom, b.atom);
const byText = (a: MarkedAtom, b: MarkedAtom) => (a.text === b.text ? byAtom(a, b) : a.text < b.text ? -1 : 1);

function textOf({ action }: Edit, index: number): string {
  if (action.do === 'type') return action.text.charAt(index);
  if (action.do === 'set') return String(action.value);
  if (action.do === 'increment') return String(action.by);
  return 'item' in action ? action.item : '';
}

/**
 * Puts each lost piece back behind the nearest visible piece that precedes it in `referenceOrder`. Lost pieces that
 * aren't in that order come last.
 */
function withLostInPlace(
  visible: readonly MarkedAtom[],
  lost: readonly MarkedAtom[],
  referenceOrder: readonly Atom[],
  isVisible: (atom: Atom) => boolean,
): MarkedAtom[] {
  const lostByAtom = new AtomMap(lost.map((piece) => [piece.atom, piece] as const));
  const result: MarkedAtom[] = [];
  const lostBehind = new AtomMap<MarkedAtom[]>();
  let previous: Atom | null = null;
  for (const atom of referenceOrder) {
    const piece = lostByAtom.get(atom);
    if (!piece) previous = isVisible(atom) ? atom : previous;
    else if (previous === null) result.push(piece);
    else if (lostBehind.get(previous)) lostBehind.get(previous)!.push(piece);
    else lostBehind.set(previous, [piece]);
  }
  for (const piece of visible) {
    result.push(piece);
    // Only once, even if this piece is doubled.
    for (const following of lostBehind.get(piece.atom)?.splice(0) ?? []) result.push(following);
  }
  const placed = new Set(result.filter(({ mark }) => mark === 'lost'));
  return result.concat(lost.filter((piece) => !placed.has(piece)));
}

/** One engine's verdict on a field. `notable` has the pieces behind any verdict, which are never folded away. */
function verdictOf(
  field: string,
  kind: FieldKind,
  versions: readonly (readonly MarkedAtom[])[],
  hidden: readonly MarkedAtom[],
  marks: AtomMarks,
) {
  const pieces = versions.length === 1 ? versions[0]! : versions.flat();
  const visible = pieces.filter(({ mark }) => mark !== 'lost');
  const withMark = (wanted: AtomMark) => pieces.filter(({ mark }) => mark === wanted);
  const isInField = ({ action }: Edit) => fieldIdOf(action) === field;
  // Not even their authors' boards showed these edits, because a slow clock made them lose at once.
  const neverVisibleEdits = new Set(marks.neverVisibleEdits.filter(isInField));
  const visibleItems = new Set(kind === 'list' ? visible.map(({ atom }) => atomKey(marks.originOf(atom))) : []);
  // A register or a moved item has room for only one of two concurrent edits, so the other is no loss. `originOf` gives
  // the atom with which a moved item was first inserted.
  const isOverruled = ({ atom, edit }: MarkedAtom) =>
    !neverVisibleEdits.has(edit) &&
    (kind === 'value' || (edit.action.do === 'move' && visibleItems.has(atomKey(marks.originOf(atom)))));
  const hasOneVersion = versions.length === 1;

  const piecesByVerdict: { readonly [Verdict in Exclude<MergeVerdict, 'kept'>]: readonly MarkedAtom[] } = {
    lost: withMark('lost').filter((piece) => !isOverruled(piece)),
    unmerged: hasOneVersion ? [] : withMark('kept'),
    doubled: hasOneVersion ? withMark('doubled') : [],
    resurrected: withMark('resurrected'),
    interleaved: (kind === 'text' || kind === 'list') && hasOneVersion ? interleavedPieces(visible) : [],
    chosen: [...withMark('lost').filter(isOverruled), ...hidden],
    repeated: (kind === 'text' || kind === 'list') && hasOneVersion ? repeatedPieces(visible) : [],
    'all values': kind === 'value' && new Set(visible.map(({ text }) => text)).size > 1 ? visible : [],
  };
  const applies = (verdict: MergeVerdict) =>
    verdict === 'kept' || piecesByVerdict[verdict].length > 0 || (verdict === 'unmerged' && !hasOneVersion);
  const verdict = VERDICTS.find(applies)!;
  // For a resurrection, name the authors whose removal was undone, not those who typed it.
  const edits =
    verdict === 'resurrected'
      ? marks.undoneRemovals.filter(isInField)
      : verdict === 'kept'
        ? []
        : piecesByVerdict[verdict].map(({ edit }) => edit);
  return {
    verdict,
    authors: [...new Set(edits.map(({ author }) => author.node))],
    isLostToClock: neverVisibleEdits.size > 0,
    notable: Object.values(piecesByVerdict).flat(),
  };
}

/** Finds letters or items that stand in the middle of another author's, although neither had seen the other's. */
export function interleavedPieces(pieces: readonly MarkedAtom[]): MarkedAtom[] {
  const spans = groupConsecutive(pieces, (a, b) => a.author === b.author);
  const lastSpanIndexByAuthor = new Map<NodeId, number>();
  const mixed = new Set<MarkedAtom>();
  for (const [index, span] of spans.entries()) {
    const after = span[0]!;
    const previous = lastSpanIndexByAuthor.get(after.author);
    lastSpanIndexByAuthor.set(after.author, index);
    if (previous === undefined) continue;
    const before = spans[previous]!.at(-1)!;
    const isConcurrent = ({ edit, text }: MarkedAtom) =>
      text !== '\n' && areConcurrent(edit, before.edit) && areConcurrent(edit, after.edit);
    const between = spans.slice(previous + 1, index);
    if (!between.every((other) => other.every(isConcurrent))) continue;
    for (const piece of [before, ...between.flat(), after]) mixed.add(piece);
  }
  return [...mixed];
}

/** Finds pieces that two authors added by making the same edit. Such pieces end up next to each other. */
function repeatedPieces(pieces: readonly MarkedAtom[]): MarkedAtom[] {
  const duplicates = new Set<Edit>();
  for (let index = 1; index < pieces.length; index++) {
    const [previous, next] = [pieces[index - 1]!.edit, pieces[index]!.edit];
    if (!isSameReplica(previous.author, next.author) && areDuplicates(previous, next))
      duplicates.add(previous).add(next);
  }
  return duplicates.size === 0 ? [] : pieces.filter(({ edit }) => duplicates.has(edit));
}

function isSameReplica(a: Replica, b: Replica): boolean {
  return a.node === b.node && a.incarnation === b.incarnation;
}

/** Replaces long stretches without a mark in any engine. If nothing is marked, the beginning and the end stay. */
function foldUnmarked(
  kind: FieldKind,
  pieces: readonly MarkedAtom[],
  isMarked: (piece: MarkedAtom) => boolean,
): readonly (MarkedAtom | Fold)[] {
  if (kind === 'value' || kind === 'counter' || pieces.length <= MAX_UNFOLDED_LENGTH[kind]) return pieces;
  const stretches = groupConsecutive(pieces, (a, b) => isMarked(a) === isMarked(b));
  const context = stretches.length === 1 ? MAX_UNFOLDED_LENGTH[kind] / 2 : CONTEXT_LENGTH[kind];
  return stretches.flatMap((stretch, index): readonly (MarkedAtom | Fold)[] => {
    if (isMarked(stretch[0]!)) return stretch;
    const isOnlyStretch = stretches.length === 1;
    let from = index > 0 || isOnlyStretch ? context : 0;
    let to = stretch.length - (index < stretches.length - 1 || isOnlyStretch ? context : 0);
    // Don't fold a stretch that is shorter than the text that would announce the fold.
    if (to - from <= CONTEXT_LENGTH[kind]) return stretch;
    if (kind === 'text') [from, to] = [startOfWord(stretch, from), startOfWord(stretch, to)];
    return [...stretch.slice(0, from), { count: to - from }, ...stretch.slice(to)];
  });
}

/**
 * A fold moves back by less than this to the start of a word. Longer words are cut, but never between the two UTF-16
 * units of a character.
 */
const MAX_WORD_LENGTH = 12;

function startOfWord(letters: readonly MarkedAtom[], position: number): number {
  if (position === letters.length) return position;
  for (let index = position; index > position - MAX_WORD_LENGTH; index--)
    if (index === 0 || /\s/.test(letters[index - 1]!.text)) return index;
  return /[\udc00-\udfff]/.test(letters[position]!.text) ? position - 1 : position;
}

/** Joins letters in a row, adds up increments, and lists equal values and items of a set once. */
function joinIntoParts(
  kind: FieldKind,
  pieces: readonly (MarkedAtom | Fold)[],
  precedesSplit: CompareOptions['precedesSplit'],
): (ComparedPart | Fold)[] {
  const parts = pieces.map((piece): ComparedPart | Fold => {
    if ('count' in piece) return piece;
    const { text, author, originalAuthor, mark, edit } = piece;
    return {
      text,
      author,
      ...(originalAuthor && { originalAuthor }),
      mark,
      isBeforeSplit: mark === 'kept' && precedesSplit?.(edit) === true,
    };
  });
  if (kind === 'list') return parts;
  if (kind === 'text') {
    const styleOf = (part: ComparedPart | Fold) =>
      'count' in part ? null : `${part.author} ${part.mark} ${part.isBeforeSplit}`;
    return groupConsecutive(parts, (a, b) => styleOf(a) !== null && styleOf(a) === styleOf(b)).map(
      ([first, ...rest]) =>
        'count' in first!
          ? first
          : { ...first!, text: first!.text + rest.map((part) => (part as ComparedPart).text).join('') },
    );
  }
  const partsByKey = new Map<unknown, ComparedPart | Fold>();
  for (const part of parts) {
    if ('count' in part) {
      partsByKey.set(part, part);
      continue;
    }
    // Parts with the same key become one. A counter's increments from before the split all get the key `true`, whoever
    // made them, and their sum comes first.
    const owner = kind === 'counter' || part.mark === 'lost' ? part.author : '';
    const key =
      kind === 'counter' ? part.isBeforeSplit || `${part.mark} ${owner}` : `${part.mark} ${owner} ${part.text}`;
    const earlier = partsByKey.get(key) as ComparedPart | undefined;
    if (!earlier) partsByKey.set(key, part);
    else if (kind === 'counter')
      partsByKey.set(key, { ...earlier, text: String(Number(earlier.text) + Number(part.text)) });
  }
  const sumBeforeSplit = partsByKey.get(true);
  partsByKey.delete(true);
  return [...(sumBeforeSplit ? [sumBeforeSplit] : []), ...partsByKey.values()];
}

/** A map keyed by atom. It's read for every letter of a text, so it avoids building a string key for each lookup. */
class AtomMap<Value> {
  readonly #byEdit = new Map<EditId, Value[]>();

  constructor(entries: Iterable<readonly [Atom, Value]> = []) {
    for (const [atom, value] of entries) this.set(atom, value);
  }

  get({ edit, index }: Atom): Value | undefined {
    return this.#byEdit.get(edit)?.[index];
  }

  set({ edit, index }: Atom, value: Value): void {
    const values = this.#byEdit.get(edit) ?? [];
    this.#byEdit.set(edit, values);
    values[index] = value;
  }
}

/** Cuts a list wherever two neighbours don't belong together. */
function groupConsecutive<Item>(items: readonly Item[], belongTogether: (a: Item, b: Item) => boolean): Item[][] {
  const spans: Item[][] = [];
  for (const item of items) {
    const span = spans.at(-1);
    if (span && belongTogether(span.at(-1)!, item)) span.push(item);
    else spans.push([item]);
  }
  return spans;
}
