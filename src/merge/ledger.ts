import type { Milliseconds } from '../vocabulary.ts';
import { packed, unpacked, type Effect } from './effect.ts';
import { atomKey, missingFrom, type Atom, type Content, type EngineName } from './engine.ts';
import {
  areConcurrent,
  fieldOf,
  idOf,
  isRemoval,
  keyOf,
  knows,
  knowsId,
  type BoardAction,
  type Intent,
  type ReplicaKey,
} from './intent.ts';

/**
 * Decides what happened to every edit in one engine, from its effect on its author's board and from
 * what the board consists of now. README.md has LEDGER-1 to LEDGER-10.
 */

export interface IntentRecord {
  readonly intent: Intent;
  readonly effects: readonly Effect[];
}

/**
 * Finds an edit's effect by comparing its field on its author's board before and after. The lists may leave out what
 * the edit didn't touch (`Difference`).
 */
export function effectOf(
  intent: Intent,
  bytes: Effect['bytes'],
  before: readonly Atom[],
  after: readonly Atom[],
): Omit<Effect, 'engine'> {
  const own = idOf(intent);
  const shown = new Set(after.filter((atom) => atom.intent === own).map(({ index }) => index));
  const isShown = bytes === null || shown.size >= atomsBy(intent.deed);
  return { bytes, shown: isShown, took: packed(missingFrom(after, before)) };
}

/** How many atoms an edit makes. Typed text has one for each UTF-16 unit, like positions. */
function atomsBy(deed: BoardAction): number {
  return isRemoval(deed) ? 0 : deed.do === 'type' ? deed.text.length : 1;
}

/** The worst first. If several apply, the first one counts. */
export const FATES = ['lost', 'doubled', 'resurrected', 'superseded', 'visible'] as const;
export type Fate = (typeof FATES)[number];

/** How far ahead its author's clock was at this edit. Null if nobody knows. */
export type ClockOff = (intent: Intent) => Milliseconds | null;

export interface LedgerEntry {
  readonly intent: Intent;
  readonly fate: Fate;
  /** Whether its author's own board ever showed it. */
  readonly shown: boolean;
  readonly clockOffMs: Milliseconds | null;
  /** The edit that erased it, replaced it, or brought back what it removed. */
  readonly by: Intent | null;
  readonly byClockOffMs: Milliseconds | null;
}

/** What happened to one letter, item, value or increment. `resurrected`: somebody removed it, and it's there anyway. */
export type Mark = 'lost' | 'doubled' | 'resurrected' | 'kept';

export interface Ledger {
  readonly counts: Readonly<Record<Fate, number>>;
  /** Sorted by their authors' wall clocks. */
  readonly entries: readonly LedgerEntry[];
}

/** The same findings atom by atom, for a page that marks them. */
export interface Marks {
  /** In the order of the ledger's entries. */
  readonly lostAtoms: readonly Atom[];
  /** For an atom that is on the board, or one of `lostAtoms`. */
  markOf(atom: Atom): Mark;
  /** A move makes a new atom. This gives the one with which its item was inserted; for all others, the atom itself. */
  originOf(atom: Atom): Atom;
}

/** Atoms are listed by their keys. */
interface Write {
  readonly intent: Intent;
  readonly shown: boolean;
  readonly made: readonly string[];
  readonly took: readonly string[];
  /** For a move: where the item was before. */
  readonly from: Atom | null;
}

/**
 * Whether two people did the same at the same time. Two increments are never the same: each was meant to count. An edit
 * at a position only means the same as another if both began with the same board.
 */
export function areTwins(a: Intent, b: Intent): boolean {
  if (a.deed.do === 'increment' || !areConcurrent(a, b) || JSON.stringify(a.deed) !== JSON.stringify(b.deed))
    return false;
  if (a.deed.do === 'set' || a.deed.do === 'add') return true;
  const before = ({ seen, author }: Intent, key: ReplicaKey) => (seen.get(key) ?? 0) - Number(key === keyOf(author));
  return [...a.seen.keys(), ...b.seen.keys()].every((key) => before(a, key) === before(b, key));
}

/** Ignores edits whose authors lack this engine. */
export function ledgerOf(...what: Parameters<typeof judgeEdits>): Ledger {
  return judgeEdits(...what).ledger;
}

export function judgeEdits(
  engine: EngineName,
  records: Iterable<IntentRecord>,
  fields: readonly Pick<Content, 'atoms' | 'hidden'>[],
  clockOff: ClockOff = () => null,
): { readonly ledger: Ledger; readonly marks: Marks } {
  const board = new Map<string, number>();
  const times = (atom: string) => board.get(atom) ?? 0;
  for (const atom of fields.flatMap(({ atoms }) => atoms.map(atomKey))) board.set(atom, times(atom) + 1);

  const writes = [...records]
    .flatMap(({ intent, effects }) => {
      const id = idOf(intent);
      return effects
        .filter((effect) => effect.engine === engine)
        .map(({ bytes, shown, took }): Write => {
          const length = bytes === null ? 0 : atomsBy(intent.deed);
          const made = Array.from({ length }, (_, index) => atomKey({ intent: id, index }));
          const taken = unpacked(took);
          // Only an earlier edit's atom, so that no forged move leads in a circle.
          const isEarlier = (atom: Atom) => atom.intent !== id && knowsId(intent.seen, atom.intent);
          const from = intent.deed.do === 'move' ? (taken.find(isEarlier) ?? null) : null;
          return { intent, shown, made, took: taken.map(atomKey), from };
        });
    })
    .sort((a, b) => byWall(a.intent, b.intent));
  /** The first edit, by clock, that knowingly removed each atom. */
  const takers = new Map<string, Intent>();
  const cells = new Map<string, Write[]>();
  for (const write of writes) {
    const { intent, took } = write;
    for (const atom of took) if (!takers.has(atom)) takers.set(atom, intent);
    const cell = cells.get(cellOf(intent.deed));
    if (cell) cell.push(write);
    else cells.set(cellOf(intent.deed), [write]);
  }

  const origins = originsOf(writes);
  const itemOf = (atom: string) => (origins.has(atom) ? atomKey(origins.get(atom)!) : atom);
  /** How often each item is shown, in whichever of its places. */
  const items = new Map<string, number>();
  const hidden = new Set(fields.flatMap(({ hidden = [] }) => hidden.map(atomKey)));
  for (const [atom, count] of board)
    if (!hidden.has(atom)) items.set(itemOf(atom), (items.get(itemOf(atom)) ?? 0) + count);
  const dropped = new Set(writes.flatMap(({ intent, took }) => (intent.deed.do === 'drop' ? took.map(itemOf) : [])));
  const isDoubled = (atom: string) => times(atom) > 0 && (items.get(itemOf(atom)) ?? 0) > 1;
  const isGoneUnseen = (atom: string) => times(atom) === 0 && !takers.has(atom);

  const fateOf = ({ intent, made, took }: Write): Fate => {
    if (made.some(isGoneUnseen)) return 'lost';
    if (made.some(isDoubled)) return 'doubled';
    const isBack = (atom: string) => times(atom) > 0 || (intent.deed.do === 'drop' && items.has(itemOf(atom)));
    if (took.some(isBack)) return 'resurrected';
    return made.some((atom) => times(atom) === 0) ? 'superseded' : 'visible';
  };
  const fates = new Map(writes.map((write) => [write, fateOf(write)]));
  /** A twin that was replaced only stands for another write if the person who replaced it had seen both. */
  const standsFor = (twin: Write, { intent }: Write) =>
    areTwins(twin.intent, intent) &&
    twin.made.every((atom) => times(atom) > 0 || knows(takers.get(atom)!.seen, intent));
  const twins = twinsOf(writes, (write) => fates.get(write) === 'lost', standsFor);
  for (const [write, twin] of twins)
    fates.set(write, twin.made.some((atom) => times(atom) === 0) ? 'superseded' : 'visible');
  const isLost = (write: Write) => fates.get(write) === 'lost';

  const byOf = (write: Write): Intent | null => {
    const { intent, made, shown } = write;
    const fate = fates.get(write)!;
    if (fate === 'visible' || fate === 'doubled') return null;
    if (fate === 'superseded') return takers.get((twins.get(write)?.made ?? made).find((atom) => times(atom) === 0)!)!;
    const cell = cells.get(cellOf(intent.deed))!.filter((other) => other !== write);
    const rivals = cell.filter((other) => areConcurrent(intent, other.intent));
    const rival = nearest(
      intent,
      rivals.filter((other) => other.made.length + other.took.length > 0 && !isLost(other)),
    );
    if (fate === 'resurrected') return rival;
    // A write that never showed on its author's own board lost because of a clock, to a write that its
    // author had seen. That may be a removal that found nothing to remove.
    const older = nearest(
      intent,
      cell.filter((other) => knows(intent.seen, other.intent) && !isLost(other)),
    );
    const eraser = rival ?? nearest(intent, rivals);
    return shown ? (eraser ?? older) : (older ?? eraser);
  };

  const counts = { lost: 0, doubled: 0, resurrected: 0, superseded: 0, visible: 0 };
  const entries = writes.map((write): LedgerEntry => {
    const { intent, shown } = write;
    const fate = fates.get(write)!;
    counts[fate] += 1;
    let by: Intent | null | undefined;
    return {
      ...{ intent, fate, shown, clockOffMs: clockOff(intent) },
      // Only computed when needed, because it searches all edits of the same cell.
      get by() {
        return by === undefined ? (by = byOf(write)) : by;
      },
      get byClockOffMs() {
        return this.by && clockOff(this.by);
      },
    };
  });
  const lostAtoms = writes
    .filter(isLost)
    .flatMap(({ intent, made }) =>
      made.flatMap((atom, index) => (isGoneUnseen(atom) ? [{ intent: idOf(intent), index }] : [])),
    );
  const markOf = (atom: Atom): Mark => {
    const key = atomKey(atom);
    if (times(key) === 0) return 'lost';
    if (isDoubled(key)) return 'doubled';
    return takers.has(key) || dropped.has(itemOf(key)) ? 'resurrected' : 'kept';
  };
  const originOf = (atom: Atom) => origins.get(atomKey(atom)) ?? atom;
  return { ledger: { counts, entries }, marks: { lostAtoms, markOf, originOf } };
}

/** For the atom of each move, the atom with which its item was inserted. */
function originsOf(writes: readonly Write[]): ReadonlyMap<string, Atom> {
  // An author has seen more edits at a later one, so this is a causal order.
  const known = ({ intent }: Write) => [...intent.seen.values()].reduce((sum, count) => sum + count, 0);
  const moves = writes.filter(({ from }) => from !== null).sort((a, b) => known(a) - known(b));
  const origins = new Map<string, Atom>();
  for (const { made, from } of moves) for (const atom of made) origins.set(atom, origins.get(atomKey(from!)) ?? from!);
  return origins;
}

/** For each write that is gone although nobody took it: one that did the same, and stands for it. */
function twinsOf(
  writes: readonly Write[],
  isGone: (write: Write) => boolean,
  standsFor: (twin: Write, gone: Write) => boolean,
): ReadonlyMap<Write, Write> {
  const gone = writes.filter(isGone);
  const stayed = new Map<string, Write[]>(gone.map(({ intent }) => [JSON.stringify(intent.deed), []]));
  if (gone.length > 0)
    for (const write of writes)
      if (!isGone(write) && write.made.length > 0) stayed.get(JSON.stringify(write.intent.deed))?.push(write);
  const twins = new Map<Write, Write>();
  for (const write of gone) {
    const twin = stayed.get(JSON.stringify(write.intent.deed))!.find((other) => standsFor(other, write));
    if (twin) twins.set(write, twin);
  }
  return twins;
}

/** What a write can overwrite as a whole in some engine: a field, or one item of a set. */
function cellOf(deed: BoardAction): string {
  return JSON.stringify([fieldOf(deed), deed.do === 'add' || deed.do === 'remove' ? deed.item : '']);
}

/**
 * The first edit with a later clock, or else the last one: most engines decide by clocks.
 *
 * @param writes sorted by clock
 */
function nearest(intent: Intent, writes: readonly Write[]): Intent | null {
  const later = writes.find((other) => byWall(other.intent, intent) > 0);
  return (later ?? writes.at(-1))?.intent ?? null;
}

function byWall(a: Intent, b: Intent): number {
  if (a.wall !== b.wall) return a.wall - b.wall;
  const [idA, idB] = [idOf(a), idOf(b)];
  return idA < idB ? -1 : idA > idB ? 1 : 0;
}
