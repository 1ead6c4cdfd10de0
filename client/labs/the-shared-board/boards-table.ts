import { ENGINES, type EngineName } from '#src/merge/engine.ts';
import { restOf } from '#src/services/board/tally.ts';
import { shortened } from '#src/trace/describe-event.ts';
import type { NoteDetail } from '#src/trace/state-notes.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { majorityOf } from './picture.ts';
import { listOf } from '../../ui/list.ts';
import { shortNameList } from '../../views/words.ts';

/** More names are counted. */
const MAX_NAMES = 5;

/** More boards are counted, because nobody compares that many. */
export const MAX_BOARDS_SHOWN = 6;

interface EngineRows {
  readonly engines: readonly EngineName[];
  /** The most common board comes first. */
  readonly boards: readonly BoardRow[];
  /** How many more boards there are. */
  readonly more: number;
}

interface BoardRow {
  readonly who: string;
  /** The beginning of each field, and whether it differs from the majority. Without one, all are lit. */
  readonly cells: readonly { readonly says: string; readonly isLit: boolean }[];
}

interface Told {
  readonly name: string;
  readonly notes: ReadonlyMap<string, NoteDetail>;
}

/**
 * What a class's boards show, by engine. Nodes with equal boards share a row, and engines with
 * equal results are grouped: in a split, that's all of them.
 *
 * @param notesOf what a node's board last reported for each field
 */
export function boardsTable(
  nodes: readonly { readonly id: NodeId; readonly name: string }[],
  notesOf: (node: NodeId) => readonly NoteDetail[],
) {
  const reported = nodes
    .map(({ id, name }): Told => {
      const notes = notesOf(id).map((note) => [String(note['field']), note] as const);
      return { name, notes: new Map(notes) };
    })
    .filter(({ notes }) => notes.size > 0);
  const ids = [...new Set(reported.flatMap(({ notes }) => [...notes.keys()]))];
  const fields = ids.map((id) => ({ id, key: shortened(id.slice(id.indexOf(' ') + 1)) }));
  const counts = reported.flatMap(({ notes }) => Array.from(notes.values(), (note) => Number(note['fields'])));
  const parts = alikeTogether(ENGINES.flatMap((name) => rowsOf(name, reported, ids)));
  const lit = fields.filter((_, n) => parts.some(({ boards }) => boards.some(({ cells }) => cells[n]!.isLit)));
  return {
    ...{ fields, parts, summary: summaryOf(reported.length, lit) },
    more: Math.max(0, ...counts.map((count) => count - ids.length)),
  };
}

function rowsOf(engine: EngineName, reported: readonly Told[], fields: readonly string[]): EngineRows[] {
  const having = reported.filter(({ notes }) => [...notes.values()].some((note) => engine in note));
  if (having.length === 0) return [];
  const shown = having.map((node) => {
    return { node, marks: fields.map((field) => markIn(node.notes.get(field), engine)) };
  });
  const usual = fields.map((_, n) => majorityOf(shown.map(({ marks }) => marks[n]!)));
  const boards = new Map<string, typeof shown>();
  for (const each of shown) {
    const all = JSON.stringify(each.marks);
    boards.set(all, [...(boards.get(all) ?? []), each]);
  }
  const sorted = [...boards.values()].sort((a, b) => b.length - a.length);
  const rows = sorted.slice(0, MAX_BOARDS_SHOWN).map((alike): BoardRow => {
    const { node, marks } = alike[0]!;
    const cells = fields.map((field, n) => ({
      says: textIn(node.notes.get(field), engine),
      isLit: marks[n] !== usual[n],
    }));
    return {
      who: shortNameList(
        alike.map((each) => each.node.name),
        MAX_NAMES,
      ),
      cells,
    };
  });
  return [{ engines: [engine], boards: rows, more: sorted.length - rows.length }];
}

function alikeTogether(parts: readonly EngineRows[]): EngineRows[] {
  const alike = new Map<string, EngineRows>();
  for (const { engines, ...reported } of parts) {
    const key = JSON.stringify(reported);
    alike.set(key, { ...reported, engines: [...(alike.get(key)?.engines ?? []), ...engines] });
  }
  return [...alike.values()];
}

/** With an ellipsis if it's longer. */
function textIn(note: NoteDetail | undefined, engine: EngineName): string {
  const text = note?.[engine];
  if (typeof text !== 'string') return '–';
  if (text === '') return '“”';
  return shortened(restOf(engine) in note! ? `${text}…` : text);
}

function markIn(note: NoteDetail | undefined, engine: EngineName): string {
  return JSON.stringify([note?.[engine] ?? null, note?.[restOf(engine)] ?? null]);
}

function summaryOf(boards: number, differing: readonly { readonly key: string }[]): string {
  if (boards === 0) return 'Nobody has written on the board yet.';
  if (differing.length === 0) return 'Every node shows the same as the others.';
  return `Nodes differ in ${listOf(differing.map(({ key }) => key))}.`;
}
