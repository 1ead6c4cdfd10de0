import { shortened } from '#src/node/trace/shortened.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NoteDetail } from '#src/node/trace/state-notes.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { LogRow } from './log-table.ts';

/** Each node's copy of the store, by key. */
interface StoreTable {
  readonly keys: readonly string[];
  readonly rows: readonly StoreRow[];
  /** How many other keys there are. */
  readonly hiddenKeys: number;
  /** A sentence about the highlighted differences. Empty if all copies are the same. */
  readonly summary: string;
}

interface StoreRow {
  readonly id: LogRow['id'];
  readonly name: string;
  readonly isStale: boolean;
  /** One for each key. */
  readonly cells: readonly StoreCell[];
}

interface StoreCell {
  /** The value as JSON, shortened if it's long. */
  readonly label: string;
  /** Whether this copy differs from the majority of the running nodes. Without a majority, all copies do. */
  readonly isHighlighted: boolean;
}

const NOTHING = 'nothing';

/** @param rows the nodes, as the table of their logs has them */
export function storeTable(rows: readonly LogRow[], traceIndex: TraceIndex, time: Milliseconds): StoreTable {
  const copies = rows.map((row) => {
    const incarnation = traceIndex.incarnationAt(row.id, time);
    const reported = traceIndex.elections.holdings.at(row.id, time);
    const notes = reported.filter((note) => note['incarnation'] === incarnation);
    return { row, notes: new Map(notes.map((note) => [shortened(String(note['key'])), note])) };
  });
  const counts = copies.flatMap(({ notes }) => [...notes.values()].map(({ keys }) => Number(keys)));
  const keys = [...new Set(copies.flatMap(({ notes }) => [...notes.keys()]))].filter((key) =>
    copies.some(({ notes }) => hasValue(notes.get(key))),
  );
  const majorityChecksums = new Map(
    keys.map((key) => [
      key,
      majorityValue(copies.flatMap(({ row, notes }) => (row.isUp ? [checksumOf(notes.get(key))] : []))),
    ]),
  );
  const storeRows = copies.map(({ row: { id, name, isUp }, notes }): StoreRow => {
    const cells = keys.map((key): StoreCell => {
      const note = notes.get(key);
      const label = hasValue(note) ? shortened(String(note!['text'])) : NOTHING;
      return { label, isHighlighted: isUp && majorityChecksums.get(key) !== checksumOf(note) };
    });
    return { id, name, isStale: !isUp, cells };
  });
  const differing = keys.filter((_, i) => storeRows.some(({ cells }) => cells[i]!.isHighlighted));
  const summary = differing.length === 0 ? '' : `Copies differ in ${differing.join(', ')}.`;
  return { keys, rows: storeRows, hiddenKeys: Math.max(0, ...counts.map((n) => n - keys.length)), summary };
}

function hasValue(note: NoteDetail | undefined): boolean {
  return typeof note?.['text'] === 'string';
}

function checksumOf(note: NoteDetail | undefined): string {
  return hasValue(note) ? String(note!['sum']) : NOTHING;
}

/** The checksum that a majority of the copies have, or null. */
function majorityValue(checksums: readonly string[]): string | null {
  const counts = new Map<string, number>();
  for (const checksum of checksums) counts.set(checksum, (counts.get(checksum) ?? 0) + 1);
  return [...counts].find(([, count]) => 2 * count > checksums.length)?.[0] ?? null;
}
