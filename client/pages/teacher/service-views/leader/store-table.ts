import { shortened } from '#src/node/trace/shortened.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { AnnotationDetail } from '#src/node/trace/state-annotations.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { LogRow } from './log-table.ts';

/** Each node's copy of the key-value store that Raft replicates: a row for each node, and a column for each key. */
interface StoreTable {
  readonly keys: readonly string[];
  readonly rows: readonly StoreRow[];
  /** How many of the store's keys aren't shown, because nodes only report a limited number. */
  readonly omittedKeyCount: number;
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

const NO_VALUE = 'nothing';

/**
 * For each key that it holds, a node records an event in the trace (an annotation, listed in `holdings`): the `key`,
 * its value as `text`, a checksum of the value (`sum`), and how many `keys` its copy has in all.
 * @param rows the nodes, as the table of their logs has them
 */
export function storeTable(rows: readonly LogRow[], traceIndex: TraceIndex, time: Milliseconds): StoreTable {
  const copies = rows.map((row) => {
    const incarnation = traceIndex.incarnationAt(row.id, time);
    const ofAllIncarnations = traceIndex.elections.holdings.at(row.id, time);
    const annotations = ofAllIncarnations.filter((annotation) => annotation['incarnation'] === incarnation);
    return {
      row,
      annotations: new Map(annotations.map((annotation) => [shortened(String(annotation['key'])), annotation])),
    };
  });
  const keyCounts = copies.flatMap(({ annotations }) => [...annotations.values()].map(({ keys }) => Number(keys)));
  const keys = [...new Set(copies.flatMap(({ annotations }) => [...annotations.keys()]))].filter((key) =>
    copies.some(({ annotations }) => hasValue(annotations.get(key))),
  );
  const majorityChecksums = new Map(
    keys.map((key) => [
      key,
      majorityChecksum(copies.flatMap(({ row, annotations }) => (row.isUp ? [checksumOf(annotations.get(key))] : []))),
    ]),
  );
  const storeRows = copies.map(({ row: { id, name, isUp }, annotations }): StoreRow => {
    const cells = keys.map((key): StoreCell => {
      const annotation = annotations.get(key);
      const label = hasValue(annotation) ? shortened(String(annotation!['text'])) : NO_VALUE;
      return { label, isHighlighted: isUp && majorityChecksums.get(key) !== checksumOf(annotation) };
    });
    return { id, name, isStale: !isUp, cells };
  });
  const differingKeys = keys.filter((_, i) => storeRows.some(({ cells }) => cells[i]!.isHighlighted));
  const summary = differingKeys.length === 0 ? '' : `Copies differ in ${differingKeys.join(', ')}.`;
  return { keys, rows: storeRows, omittedKeyCount: Math.max(0, ...keyCounts.map((n) => n - keys.length)), summary };
}

function hasValue(annotation: AnnotationDetail | undefined): boolean {
  return typeof annotation?.['text'] === 'string';
}

function checksumOf(annotation: AnnotationDetail | undefined): string {
  return hasValue(annotation) ? String(annotation!['sum']) : NO_VALUE;
}

function majorityChecksum(checksums: readonly string[]): string | null {
  const counts = new Map<string, number>();
  for (const checksum of checksums) counts.set(checksum, (counts.get(checksum) ?? 0) + 1);
  return [...counts].find(([, count]) => 2 * count > checksums.length)?.[0] ?? null;
}
