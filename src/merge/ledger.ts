import type { Milliseconds } from '../vocabulary.ts';
import { packed, unpacked, type Effect } from './effect.ts';
import { atomKey, type Atom, type Content, type EngineName } from './engine.ts';
import { fieldOf, idOf, isRemoval, knows, type BoardAction, type Intent } from './intent.ts';

/**
 * Decides what happened to every edit in one engine, from its effect on its author's board and from
 * what the board consists of now. README.md has LEDGER-1 to LEDGER-7.
 */

export interface IntentRecord {
  readonly intent: Intent;
  readonly effects: readonly Effect[];
}

/**
 * Finds an edit's effect by comparing its field on its author's board before and after. So it works
 * for every engine.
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

function missingFrom(has: readonly Atom[], had: readonly Atom[]): Atom[] {
  // An edit leaves most of a long text alone, and comparing objects is quick.
  const same = new Set(has);
  const changed = had.filter((atom) => !same.has(atom));
  const here = new Set(changed.length > 0 ? has.map(atomKey) : []);
  return changed.filter((atom) => !here.has(atomKey(atom)));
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

export interface Ledger {
  readonly counts: Readonly<Record<Fate, number>>;
  /** Sorted by their authors' wall clocks. */
  readonly entries: readonly LedgerEntry[];
}

/** Atoms are listed by their keys. */
interface Write {
  readonly intent: Intent;
  readonly shown: boolean;
  readonly made: readonly string[];
  readonly took: readonly string[];
}

/** Ignores edits whose authors lack this engine. */
export function ledgerOf(
  engine: EngineName,
  records: Iterable<IntentRecord>,
  fields: readonly Pick<Content, 'atoms'>[],
  clockOff: ClockOff = () => null,
): Ledger {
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
          return { intent, shown, made, took: unpacked(took).map(atomKey) };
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

  const fateOf = ({ made, took }: Write): Fate => {
    const gone = made.filter((atom) => times(atom) === 0);
    if (gone.some((atom) => !takers.has(atom))) return 'lost';
    if (made.some((atom) => times(atom) > 1)) return 'doubled';
    if (took.some((atom) => times(atom) > 0)) return 'resurrected';
    return gone.length > 0 ? 'superseded' : 'visible';
  };
  const fates = new Map(writes.map((write) => [write, fateOf(write)]));
  const isLost = (write: Write) => fates.get(write) === 'lost';

  const byOf = (write: Write): Intent | null => {
    const { intent, made, shown } = write;
    const fate = fates.get(write)!;
    if (fate === 'visible' || fate === 'doubled') return null;
    if (fate === 'superseded') return takers.get(made.find((atom) => times(atom) === 0)!)!;
    const cell = cells.get(cellOf(intent.deed))!.filter((other) => other !== write);
    const rivals = cell.filter((other) => !knows(intent.seen, other.intent) && !knows(other.intent.seen, intent));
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
  return { counts, entries };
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
