import { shortened } from '#src/trace/describe-event.ts';
import type { TraceIndex } from '#src/trace/trace-index.ts';
import type { NoteDetail } from '#src/trace/state-notes.ts';
import type { Milliseconds } from '#src/vocabulary.ts';
import type { LogRow } from './log-table.ts';

/** Each node's copy of the store, by key. */
interface StoreTable {
  readonly keys: readonly string[];
  readonly rows: readonly StoreRow[];
  /** How many other keys there are. */
  readonly more: number;
  /** A sentence about the highlighted differences. Empty if all copies are the same. */
  readonly summary: string;
}

interface StoreRow {
  readonly id: LogRow['id'];
  readonly name: string;
  readonly isAway: boolean;
  /** One a key. */
  readonly cells: readonly StoreCell[];
}

interface StoreCell {
  /** JSON, cut where it is long. */
  readonly says: string;
  /** It is not what most of those that are there hold; where nothing has a majority, all of them. */
  readonly isLit: boolean;
}

const NOTHING = 'nothing';

/** @param rows the nodes, as the table of their logs has them */
export function storeTable(rows: readonly LogRow[], traceIndex: TraceIndex, time: Milliseconds): StoreTable {
  const held = rows.map((row) => {
    const life = traceIndex.incarnationAt(row.id, time);
    const said = traceIndex.elections.holdings.at(row.id, time);
    const notes = said.filter((note) => note['life'] === life);
    return { row, notes: new Map(notes.map((note) => [shortened(String(note['key'])), note])) };
  });
  const counts = held.flatMap(({ notes }) => [...notes.values()].map(({ keys }) => Number(keys)));
  const keys = [...new Set(held.flatMap(({ notes }) => [...notes.keys()]))].filter((key) =>
    held.some(({ notes }) => holds(notes.get(key))),
  );
  const usual = new Map(
    keys.map((key) => [key, majorityOf(held.flatMap(({ row, notes }) => (row.isUp ? [markOf(notes.get(key))] : [])))]),
  );
  const made = held.map(({ row: { id, name, isUp }, notes }): StoreRow => {
    const cells = keys.map((key): StoreCell => {
      const note = notes.get(key);
      const says = holds(note) ? shortened(String(note!['text'])) : NOTHING;
      return { says, isLit: isUp && usual.get(key) !== markOf(note) };
    });
    return { id, name, isAway: !isUp, cells };
  });
  const lit = keys.filter((_, i) => made.some(({ cells }) => cells[i]!.isLit));
  const summary = lit.length === 0 ? '' : `Copies differ in ${lit.join(', ')}.`;
  return { keys, rows: made, more: Math.max(0, ...counts.map((n) => n - keys.length)), summary };
}

function holds(note: NoteDetail | undefined): boolean {
  return typeof note?.['text'] === 'string';
}

function markOf(note: NoteDetail | undefined): string {
  return holds(note) ? String(note!['sum']) : NOTHING;
}

/** The value of more than half of them, or null. */
function majorityOf(marks: readonly string[]): string | null {
  const counts = new Map<string, number>();
  for (const mark of marks) counts.set(mark, (counts.get(mark) ?? 0) + 1);
  return [...counts].find(([, count]) => 2 * count > marks.length)?.[0] ?? null;
}
