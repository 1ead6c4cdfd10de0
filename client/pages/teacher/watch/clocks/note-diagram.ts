import { fieldsIn } from '#src/lab-kit/report.ts';
import { causalRelation, type ClockEvent, type WrittenNote } from '#src/services/notes/history.ts';
import type { Counts } from '#src/services/notes/notes.ts';
import type { NoteEvent } from '#src/trace/trace-index.ts';
import type { NodeId } from '#src/vocabulary.ts';

/** A space-time diagram of a few notes, and the comparison of two, as plain data. */

/** More rows and columns can't be read from the back of the room. */
export const MAX_ROWS = 4;
export const MAX_COLUMNS = 5;
/** How many entries of two vectors are compared side by side. */
const MAX_COMPARED_ENTRIES = 6;

export interface NoteDiagram {
  /** The writers and readers of the notes. Their entries are the ones that the diagram shows, in this order. */
  readonly rows: readonly { readonly id: NodeId; readonly before: Counts }[];
  /** One for each column. */
  readonly notes: readonly WrittenNote[];
  /** `column` is between two notes: after the one that was read, and before the reader's next. */
  readonly arrows: readonly { readonly note: WrittenNote; readonly to: NodeId; readonly column: number | null }[];
  /** How many other nodes have entries in these vectors. */
  readonly leftOut: number;
}

/**
 * The last few notes before `end`, as many as fit, with rows in the given `order`. An arrow's column is null while its
 * note hasn't been read.
 */
export function noteDiagram(history: readonly WrittenNote[], end: number, order: readonly NodeId[]): NoteDiagram {
  const ids = new Set<NodeId>();
  let start = end;
  for (; start > 0 && end - start < MAX_COLUMNS; start--) {
    const { by, to } = history[start - 1]!;
    const involved = new Set([...ids, by, to ?? by]);
    if (involved.size > MAX_ROWS) break;
    for (const id of involved) ids.add(id);
  }
  const notes = history.slice(start, end);
  // A note for everybody has no receiver, so some of its readers get rows for its arrows to end at.
  for (const { readers } of notes) for (const id of readers.keys()) if (ids.size < 3) ids.add(id);

  const earlier = history.slice(0, start);
  const arrowTo = (to: NodeId, note: WrittenNote) => ({ note, to, column: columnOfReading(notes, note, to) });
  const arrows = [...ids].flatMap((to) => [
    ...notes
      .filter((note) => note.by !== to && (note.to === null ? note.readers.has(to) : note.to === to))
      .map((note) => arrowTo(to, note)),
    ...mergeLateArrows(
      earlier
        .filter((note) => note.readers.has(to) && !wasReadBefore(notes, note, to))
        .map((note) => arrowTo(to, note)),
    ),
  ]);

  const place = (id: NodeId) => (order.includes(id) ? order.indexOf(id) : order.length);
  const rows = [...ids].sort((a, b) => place(a) - place(b));
  const others = new Set(notes.flatMap(({ vector }) => Object.keys(vector)).filter((id) => !ids.has(id as NodeId)));
  return {
    rows: rows.map((id) => ({
      id,
      before: mergedVector(earlier.filter((note) => note.by === id || wasReadBefore(notes, note, id))),
    })),
    notes,
    arrows,
    leftOut: others.size,
  };
}

/**
 * Earlier notes that were only read now, as after a split, explain a jump in their reader's numbers. Those that arrived
 * between the same two columns become one arrow, with the largest of their entries.
 */
function mergeLateArrows(late: NoteDiagram['arrows']): NoteDiagram['arrows'] {
  return [...new Set(late.map(({ column }) => column))].map((column) => {
    const arrows = late.filter((arrow) => arrow.column === column);
    const last = arrows.at(-1)!;
    return { ...last, note: { ...last.note, vector: mergedVector(arrows.map(({ note }) => note)) } };
  });
}

/** Whether `reader` read `note` before the first of `notes` was written. */
function wasReadBefore(notes: readonly WrittenNote[], note: WrittenNote, reader: NodeId): boolean {
  return (columnOfReading(notes, note, reader) ?? Infinity) < 0;
}

function columnOfReading(notes: readonly WrittenNote[], note: WrittenNote, reader: NodeId): number | null {
  const reading = note.readers.get(reader);
  if (reading === undefined) return null;
  // Clocks of different nodes never agree exactly, but the order of the reader's own events is certain.
  const after = notes.findLastIndex(({ by, at, tick }) => (by === reader ? tick < reading.tick : at <= reading.at));
  const next = notes.findIndex(({ by, tick }) => by === reader && tick > reading.tick);
  return Math.max(notes.indexOf(note), next === -1 ? after : Math.min(after, next - 1)) + 0.5;
}

function mergedVector(notes: readonly WrittenNote[]): Counts {
  const counts: { [node: string]: number } = {};
  for (const { vector } of notes)
    for (const [id, count] of Object.entries(vector)) counts[id] = Math.max(count, counts[id] ?? 0);
  return counts;
}

/**
 * The entries to compare. If there are too many, the two writers' come first, since they alone decide the verdict, and
 * then those that differ.
 */
export function entriesThatMatter(a: WrittenNote, b: WrittenNote, order: readonly NodeId[]) {
  const all = [...new Set([...Object.keys(a.vector), ...Object.keys(b.vector)])] as NodeId[];
  const differs = (id: NodeId) => a.vector[id] !== b.vector[id];
  const chosen =
    all.length <= MAX_COMPARED_ENTRIES
      ? all
      : [...new Set([a.by, b.by, ...all.filter(differs)])].slice(0, MAX_COMPARED_ENTRIES);
  const rest = all.filter((id) => !chosen.includes(id));
  return {
    ids: chosen.toSorted((one, other) => order.indexOf(one) - order.indexOf(other)),
    equal: rest.filter((id) => !differs(id)).length,
    different: rest.filter(differs).length,
  };
}

/** Says how two notes are causally related, and why. */
export function notesSentence(a: WrittenNote, b: WrittenNote, nameOf: (id: NodeId) => string): string {
  const [one, other] = [a, b].map(({ by, text }) => `${nameOf(by)}’s ‘${shortText(text)}’`);
  const verdict = causalRelation(a.vector, b.vector);
  if (verdict === 'concurrent') return `${one} and ${other} are concurrent: neither writer knew of the other note.`;
  const later = verdict === 'before' ? b : a;
  const reason = a.by === b.by ? 'one person wrote both' : `${nameOf(later.by)} already knew of the other note`;
  return `${one} happened ${verdict} ${other}: ${reason}.`;
}

export function shortText(text: string): string {
  const letters = [...text];
  return letters.length > 14 ? `${letters.slice(0, 13).join('')}…` : text;
}

/** The reports of a round of 'Which came first?', in the form of the events of `src/services/notes/`. */
export function eventsInLab(notes: readonly NoteEvent[], round: number, players: ReadonlySet<NodeId>): ClockEvent[] {
  return notes.flatMap((note): ClockEvent[] => {
    const { sent = null, sentTo = null, lamport = null, wall, heardFrom, heardEvent = null } = note.detail;
    if (note.kind !== 'told' || note.detail['round'] !== round || !players.has(note.node)) return [];
    if (sent !== null) {
      const vector = vectorTextOf(fieldsIn(note.detail)?.['vector']);
      return [{ ...note, wall: Number(wall), kind: 'wrote', detail: { to: sentTo, text: sent, vector, lamport } }];
    }
    return heardFrom ? [{ ...note, kind: 'read', detail: { from: heardFrom, number: heardEvent } }] : [];
  });
}

/**
 * Writes a vector in the notes service's format, to be checked by the history of notes. In old recordings, the lab's
 * vectors already have that format.
 */
function vectorTextOf(reported: unknown): string | null {
  if (typeof reported !== 'object' || reported === null) return typeof reported === 'string' ? reported : null;
  return Object.entries(reported)
    .map(([id, count]) => `${id}:${JSON.stringify(count)}`)
    .join(' ');
}
