import { fieldsIn } from '#src/lesson/lab-kit/report.ts';
import { causalRelation, type ClockEvent, type WrittenNote } from '#src/protocols/notes/history.ts';
import type { Counts } from '#src/protocols/notes/notes.ts';
import type { NoteEvent } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

/** A space-time diagram of a few notes, and the comparison of two, as plain data. */

/** More rows and columns can't be read from the back of the room. */
export const MAX_ROWS = 5;
export const MAX_COLUMNS = 5;
/** A pair is picked among this many of the latest notes. */
const MAX_CANDIDATES = 20;

export type NotePair = readonly [earlier: WrittenNote, later: WrittenNote];

export interface NoteDiagram {
  /** The entries that are drawn and compared, in this order. Every writer of `notes` has one. */
  readonly rows: readonly { readonly id: NodeId; readonly before: Counts }[];
  /** One for each column: all that the rows wrote in a stretch of time. */
  readonly notes: readonly WrittenNote[];
  /** `column` is between two notes: after the one that was read, and before the reader's next. */
  readonly arrows: readonly { readonly note: WrittenNote; readonly to: NodeId; readonly column: number | null }[];
}

/**
 * The two notes that teach most, among those that one diagram can show together. While a diagram holds all notes, these
 * are the last two. Null if there's only one.
 *
 * @param mustEndWithLast whether the later of the two has to be the last note
 */
export function pairWorthComparing(history: readonly WrittenNote[], mustEndWithLast = false): NotePair | null {
  if (history.length < 2) return null;
  const lastTwo = [history.at(-2)!, history.at(-1)!] as const;
  if (history.length <= MAX_COLUMNS) return lastTwo;
  const recent = history.slice(-MAX_CANDIDATES);
  let best = { pair: lastTwo, worth: -Infinity };
  for (let last = mustEndWithLast ? recent.length - 1 : 1; last < recent.length; last++)
    for (let first = 0; first < last; first++) {
      const pair = [recent[first]!, recent[last]!] as const;
      const rows = rowsFor(recent.slice(first, last + 1));
      if (rows === null) continue;
      const isComplete = entriesOf(pair).every((id) => rows.has(id));
      const worth = worthOf(pair) + (isComplete ? WORTH.isComplete : 0);
      // Among equals, the latest wins.
      if (worth >= best.worth) best = { pair, worth };
    }
  return best.pair;
}

const WORTH = {
  sameWriter: 0,
  strangers: 2,
  answer: 4,
  /** Concurrent, although a Lamport clock puts one first. */
  misleadsLamport: 5,
  /** Concurrent with a common past, or ordered although the later writer never read the earlier note. */
  surprise: 6,
  /** Added if the diagram has a row for every entry of both vectors. */
  isComplete: 3.5,
};

function worthOf([a, b]: NotePair): number {
  if (a.by === b.by) return WORTH.sameWriter;
  if (causalRelation(a.vector, b.vector) !== 'concurrent') return a.readers.has(b.by) ? WORTH.answer : WORTH.surprise;
  if (Object.keys(a.vector).some((id) => id in b.vector)) return WORTH.surprise;
  return a.lamport === b.lamport ? WORTH.strangers : WORTH.misleadsLamport;
}

/** The nodes that have an entry in any of these notes' vectors. */
export const entriesOf = (notes: readonly WrittenNote[]): NodeId[] =>
  [...new Set(notes.flatMap(({ vector }) => Object.keys(vector)))] as NodeId[];

const writtenBy = (ids: ReadonlySet<NodeId>, notes: readonly WrittenNote[]) => notes.filter(({ by }) => ids.has(by));

/**
 * The rows for comparing the first of these notes with the last: their writers, whose entries alone decide the verdict,
 * and as many of their other entries as fit. Null if the two writers have written too much in between.
 */
function rowsFor(stretch: readonly WrittenNote[]): Set<NodeId> | null {
  const [a, b] = [stretch[0]!, stretch.at(-1)!];
  const rows = new Set([a.by, b.by]);
  if (writtenBy(rows, stretch).length > MAX_COLUMNS) return null;
  const entries = entriesOf([a, b]);
  for (const id of [...entries.filter((id) => a.vector[id] !== b.vector[id]), ...entries])
    addIfItFits(rows, id, stretch);
  return rows;
}

function addIfItFits(rows: Set<NodeId>, id: NodeId, stretch: readonly WrittenNote[]): void {
  const more = new Set([...rows, id]);
  if (more.size <= MAX_ROWS && writtenBy(more, stretch).length <= MAX_COLUMNS) rows.add(id);
}

/**
 * The diagram around a pair from `pairWorthComparing`, or else around the last note, with rows in the given `order`. An
 * arrow's column is null while its note hasn't been read.
 */
export function noteDiagram(
  history: readonly WrittenNote[],
  pair: NotePair | null,
  order: readonly NodeId[],
): NoteDiagram {
  if (history.length === 0) return { rows: [], notes: [], arrows: [] };
  let [start, end] = pair
    ? [history.indexOf(pair[0]), history.indexOf(pair[1]) + 1]
    : [history.length - 1, history.length];
  const ids = rowsFor(history.slice(start, end))!;
  // Earlier notes explain the pair's numbers. Notes of strangers only get rows if the diagram can hold all there are.
  if (history.length <= MAX_COLUMNS) for (const { by } of history) addIfItFits(ids, by, history);
  const hasRoom = () => writtenBy(ids, history.slice(start, end)).length < MAX_COLUMNS;
  while (start > 0 && hasRoom()) start--;
  while (end < history.length && hasRoom()) end++;
  const notes = writtenBy(ids, history.slice(start, end));
  const stretch = history.slice(history.indexOf(notes[0]!), history.indexOf(notes.at(-1)!) + 1);
  // A row that only receives adds an entry of zeros to every vector, so these don't fill the diagram.
  for (const { to } of [...(pair ?? []), ...notes])
    if (to !== null && ids.size < MAX_ROWS - 1) addIfItFits(ids, to, stretch);
  // A note for everybody has no receiver, so some of its readers get rows for its arrows to end at.
  for (const { readers } of notes) for (const id of readers.keys()) if (ids.size < 3) addIfItFits(ids, id, stretch);

  const place = (id: NodeId) => (order.includes(id) ? order.indexOf(id) : order.length);
  const rows = [...ids].sort((a, b) => place(a) - place(b));
  return drawn(history.slice(0, history.indexOf(stretch.at(-1)!) + 1), writtenBy(ids, stretch), rows);
}

function drawn(history: readonly WrittenNote[], notes: readonly WrittenNote[], ids: readonly NodeId[]): NoteDiagram {
  const undrawn = history.filter((note) => !notes.includes(note));
  const rows = ids.map((id) => ({
    id,
    before: mergedVector(undrawn.filter((note) => note.by === id || wasReadBefore(notes, note, id))),
  }));
  const arrows = rows.flatMap(({ id: to, before }) => {
    const arrowOf = (note: WrittenNote) => ({ note, to, column: columnOfReading(notes, note, to) });
    const direct = notes
      .filter((note) => note.by !== to && (note.to === null ? note.readers.has(to) : note.to === to))
      .map(arrowOf);
    const explainsAJump = ({ note, column }: NoteDiagram['arrows'][number]) => {
      const next = notes.findIndex(({ by }, nth) => by === to && nth > column!);
      const known = [
        ...notes.slice(0, next).filter(({ by }) => by === to),
        ...direct.flatMap((arrow) => ((arrow.column ?? Infinity) < next ? arrow.note : [])),
      ];
      const counts = mergedVector([{ vector: before }, ...known]);
      return next !== -1 && ids.some((id) => (note.vector[id] ?? 0) > (counts[id] ?? 0));
    };
    const fromOutside = undrawn.filter((note) => note.readers.has(to) && !wasReadBefore(notes, note, to)).map(arrowOf);
    return [...direct, ...mergeOutsideArrows(fromOutside.filter(explainsAJump))];
  });
  return { rows, notes, arrows };
}

/**
 * Notes from outside the diagram explain a jump in their reader's numbers: those of other writers, and earlier ones that
 * came late. Those that arrived between the same two columns become one arrow, with the largest of their entries.
 */
function mergeOutsideArrows(outside: NoteDiagram['arrows']): NoteDiagram['arrows'] {
  return [...new Set(outside.map(({ column }) => column))].map((column) => {
    const arrows = outside.filter((arrow) => arrow.column === column);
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

function mergedVector(notes: readonly Pick<WrittenNote, 'vector'>[]): Counts {
  const counts: { [node: string]: number } = {};
  for (const { vector } of notes)
    for (const [id, count] of Object.entries(vector)) counts[id] = Math.max(count, counts[id] ?? 0);
  return counts;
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

/** The reports of a round of 'Which came first?', in the form of the events of `src/protocols/notes/`. */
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

/** Writes a vector in the notes service's format, to be checked by the history of notes. */
function vectorTextOf(reported: unknown): string | null {
  if (typeof reported !== 'object' || reported === null) return null;
  return Object.entries(reported)
    .map(([id, count]) => `${id}:${JSON.stringify(count)}`)
    .join(' ');
}
