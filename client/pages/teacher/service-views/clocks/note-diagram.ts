import { uncheckedFieldsIn, REPORT_KIND } from '#src/lesson/lab-kit/report.ts';
import { causalRelation, type ClockEvent, type WrittenNote } from '#src/protocols/notes/history.ts';
import type { NoteVector } from '#src/protocols/notes/notes.ts';
import type { Annotation } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { Panel } from '#src/room/slides/slide.ts';
import { quote, say, who, type Words } from '#src/room/slides/words.ts';

/**
 * Students send each other notes, which carry vector clocks. This file picks two notes that are worth comparing, and
 * lays out a small space-time diagram around them, as plain data. A row is a node, and a column is a note. A stretch is
 * a list of consecutive notes of the history.
 */

/** More rows and columns can't be read from the back of the room. */
export const MAX_ROWS = 5;
export const MAX_COLUMNS = 5;
/** Nodes that have only read a note are added until the diagram has this many rows. */
const MIN_ROWS_WITH_READERS = 3;
/** A pair is picked among this many of the latest notes. */
const MAX_CANDIDATES = 20;

export type NotePair = readonly [earlier: WrittenNote, later: WrittenNote];

export interface NoteDiagram {
  /**
   * The nodes that are drawn, each with its vector at the diagram's left edge. Vectors only show these nodes' entries,
   * in this order. Every writer of `notes` has a row.
   */
  readonly rows: readonly { readonly id: NodeId; readonly initialVector: NoteVector }[];
  /** One for each column: all that the rows' nodes wrote in a stretch of time. */
  readonly notes: readonly WrittenNote[];
  /**
   * An arrow leads from a note to a reader. `column` is where it ends: a half number, after the note that was read and
   * before the reader's next note. It's null while the note hasn't been read.
   */
  readonly arrows: readonly { readonly note: WrittenNote; readonly to: NodeId; readonly column: number | null }[];
}

/**
 * The two notes that teach most, among those that one diagram can show together. If the whole history fits into a
 * diagram, these are the last two. Null if there are fewer than two notes.
 *
 * @param mustEndWithLast whether the later of the two has to be the last note
 */
export function pairWorthComparing(history: readonly WrittenNote[], mustEndWithLast = false): NotePair | null {
  if (history.length < 2) return null;
  const lastTwo = [history.at(-2)!, history.at(-1)!] as const;
  if (history.length <= MAX_COLUMNS) return lastTwo;
  const recent = history.slice(-MAX_CANDIDATES);
  let best = { pair: lastTwo, score: -Infinity };
  for (let last = mustEndWithLast ? recent.length - 1 : 1; last < recent.length; last++)
    for (let first = 0; first < last; first++) {
      const pair = [recent[first]!, recent[last]!] as const;
      const rows = rowsFor(recent.slice(first, last + 1));
      if (rows === null) continue;
      const showsAllEntries = nodesInVectors(pair).every((id) => rows.has(id));
      const score = pairScore(pair) + (showsAllEntries ? SCORES.showsAllEntries : 0);
      // Among equals, the latest wins.
      if (score >= best.score) best = { pair, score };
    }
  return best.pair;
}

/** How instructive each kind of pair is. The pair with the highest score is shown. */
const SCORES = {
  sameWriter: 0,
  /** Concurrent, with no common past and equal Lamport clocks. */
  unrelated: 2,
  /** The later writer had read the earlier note. */
  reply: 4,
  /** Concurrent, although a Lamport clock puts one first. */
  misleadsLamport: 5,
  /** Concurrent with a common past, or ordered although the later writer never read the earlier note. */
  surprise: 6,
  /** Added if the diagram has a row for every entry of both vectors. */
  showsAllEntries: 3.5,
};

function pairScore([a, b]: NotePair): number {
  if (a.author === b.author) return SCORES.sameWriter;
  if (causalRelation(a.vector, b.vector) !== 'concurrent')
    return a.readers.has(b.author) ? SCORES.reply : SCORES.surprise;
  if (Object.keys(a.vector).some((id) => id in b.vector)) return SCORES.surprise;
  return a.lamport === b.lamport ? SCORES.unrelated : SCORES.misleadsLamport;
}

/** The nodes that have an entry in any of these notes' vectors. */
export const nodesInVectors = (notes: readonly WrittenNote[]): NodeId[] =>
  [...new Set(notes.flatMap(({ vector }) => Object.keys(vector)))] as NodeId[];

const writtenBy = (ids: ReadonlySet<NodeId>, notes: readonly WrittenNote[]) =>
  notes.filter(({ author }) => ids.has(author));

/**
 * The rows for comparing the first of these notes with the last: their writers, whose entries alone decide the order,
 * and as many of the other nodes in their vectors as fit. Null if the two writers' notes need too many columns.
 */
function rowsFor(stretch: readonly WrittenNote[]): Set<NodeId> | null {
  const [a, b] = [stretch[0]!, stretch.at(-1)!];
  const rows = new Set([a.author, b.author]);
  if (writtenBy(rows, stretch).length > MAX_COLUMNS) return null;
  const vectorNodes = nodesInVectors([a, b]);
  for (const id of [...vectorNodes.filter((id) => a.vector[id] !== b.vector[id]), ...vectorNodes])
    addIfItFits(rows, id, stretch);
  return rows;
}

function addIfItFits(rows: Set<NodeId>, id: NodeId, stretch: readonly WrittenNote[]): void {
  const extendedRows = new Set([...rows, id]);
  if (extendedRows.size <= MAX_ROWS && writtenBy(extendedRows, stretch).length <= MAX_COLUMNS) rows.add(id);
}

/** The diagram around a pair from `pairWorthComparing`, or else around the last note. */
export function noteDiagram(
  history: readonly WrittenNote[],
  pair: NotePair | null,
  rowOrder: readonly NodeId[],
): NoteDiagram {
  if (history.length === 0) return { rows: [], notes: [], arrows: [] };
  let [start, end] = pair
    ? [history.indexOf(pair[0]), history.indexOf(pair[1]) + 1]
    : [history.length - 1, history.length];
  const ids = rowsFor(history.slice(start, end))!;
  // Other writers only get rows if the diagram can hold the whole history. Then the stretch grows while there's room,
  // backwards first, because earlier notes explain the pair's numbers.
  if (history.length <= MAX_COLUMNS) for (const { author } of history) addIfItFits(ids, author, history);
  const hasRoom = () => writtenBy(ids, history.slice(start, end)).length < MAX_COLUMNS;
  while (start > 0 && hasRoom()) start--;
  while (end < history.length && hasRoom()) end++;
  const notes = writtenBy(ids, history.slice(start, end));
  const stretch = history.slice(history.indexOf(notes[0]!), history.indexOf(notes.at(-1)!) + 1);
  // Receivers get rows next, but stop one short of `MAX_ROWS`, because such a row only adds a zero to every vector.
  for (const { to } of [...(pair ?? []), ...notes])
    if (to !== null && ids.size < MAX_ROWS - 1) addIfItFits(ids, to, stretch);
  // A note for everybody has no receiver, so some of its readers get rows for its arrows to end at.
  for (const { readers } of notes)
    for (const id of readers.keys()) if (ids.size < MIN_ROWS_WITH_READERS) addIfItFits(ids, id, stretch);

  const rowRank = (id: NodeId) => (rowOrder.includes(id) ? rowOrder.indexOf(id) : rowOrder.length);
  const rows = [...ids].sort((a, b) => rowRank(a) - rowRank(b));
  return buildDiagram(history.slice(0, history.indexOf(stretch.at(-1)!) + 1), writtenBy(ids, stretch), rows);
}

/** Adds the rows' initial vectors and the arrows to the `notes` and the rows (`ids`) that were picked. */
function buildDiagram(
  history: readonly WrittenNote[],
  notes: readonly WrittenNote[],
  ids: readonly NodeId[],
): NoteDiagram {
  const undrawnNotes = history.filter((note) => !notes.includes(note));
  const rows = ids.map((id) => ({
    id,
    initialVector: mergedVector(undrawnNotes.filter((note) => note.author === id || wasReadBefore(notes, note, id))),
  }));
  const arrows = rows.flatMap(({ id: to, initialVector }) => {
    const arrowOf = (note: WrittenNote) => ({ note, to, column: columnOfReading(notes, note, to) });
    const directArrows = notes
      .filter((note) => note.author !== to && (note.to === null ? note.readers.has(to) : note.to === to))
      .map(arrowOf);
    // Whether this arrow is needed to explain the reader's next vector: it brings a higher entry than the reader's
    // initial vector, its own notes and the direct arrows do.
    const explainsAJump = ({ note, column }: NoteDiagram['arrows'][number]) => {
      const nextOwnColumn = notes.findIndex(({ author }, nth) => author === to && nth > column!);
      const knownNotes = [
        ...notes.slice(0, nextOwnColumn).filter(({ author }) => author === to),
        ...directArrows.flatMap((arrow) => ((arrow.column ?? Infinity) < nextOwnColumn ? arrow.note : [])),
      ];
      const counts = mergedVector([{ vector: initialVector }, ...knownNotes]);
      return nextOwnColumn !== -1 && ids.some((id) => (note.vector[id] ?? 0) > (counts[id] ?? 0));
    };
    const outsideArrows = undrawnNotes
      .filter((note) => note.readers.has(to) && !wasReadBefore(notes, note, to))
      .map(arrowOf);
    return [...directArrows, ...mergeOutsideArrows(outsideArrows.filter(explainsAJump))];
  });
  return { rows, notes, arrows };
}

/**
 * Notes outside the diagram (by writers without a row, or old and delayed) explain a jump in a reader's vector.
 * Those that arrived between the same two columns become one arrow, with the largest of their entries.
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

/** Where between the columns `reader` read `note`: 1.5 is between columns 1 and 2. Null if it hasn't read it. */
function columnOfReading(notes: readonly WrittenNote[], note: WrittenNote, reader: NodeId): number | null {
  const reading = note.readers.get(reader);
  if (reading === undefined) return null;
  // Times (`at`) of different nodes never agree exactly, but the order of the reader's own events (`tick`) is certain.
  const previousColumn = notes.findLastIndex(({ author, at, tick }) =>
    author === reader ? tick < reading.tick : at <= reading.at,
  );
  const nextOwnColumn = notes.findIndex(({ author, tick }) => author === reader && tick > reading.tick);
  return (
    Math.max(notes.indexOf(note), nextOwnColumn === -1 ? previousColumn : Math.min(previousColumn, nextOwnColumn - 1)) +
    0.5
  );
}

function mergedVector(notes: readonly Pick<WrittenNote, 'vector'>[]): NoteVector {
  const counts: { [node: string]: number } = {};
  for (const { vector } of notes)
    for (const [id, count] of Object.entries(vector)) counts[id] = Math.max(count, counts[id] ?? 0);
  return counts;
}

/** Says how two notes are causally related, and why. */
export function notesSentence(a: WrittenNote, b: WrittenNote): Words {
  const [one, other] = [noteWords(a), noteWords(b)];
  const verdict = causalRelation(a.vector, b.vector);
  if (verdict === 'concurrent') return say`${one} and ${other} are concurrent: neither writer knew of the other note.`;
  const later = verdict === 'before' ? b : a;
  const reason =
    a.author === b.author ? say`one person wrote both` : say`${who(later.author)} already knew of the other note`;
  return say`${one} happened ${[verdict]} ${other}: ${reason}.`;
}

export const noteWords = ({ author, text }: WrittenNote): Words => say`${who(author)}’s ${quote({ by: author, text })}`;

/** The vectors of one or two notes, with the larger number of each column marked. `ids` include both writers. */
export function vectorsPanel(notes: readonly WrittenNote[], ids: readonly NodeId[]): Panel {
  const counted = nodesInVectors(notes);
  const columns = ids.filter((id) => counted.includes(id));
  const rows = notes.map(({ author, vector }) => ({
    label: say`${who(author)}’s note`,
    entries: columns.map((id) => {
      const count = vector[id] ?? 0;
      return { count, tone: notes.some((other) => (other.vector[id] ?? 0) < count) ? ('pink' as const) : undefined };
    }),
  }));
  return {
    title: columns.length < counted.length ? say`${columns.length} of ${counted.length} columns` : undefined,
    picture: {
      kind: 'vectors',
      counting: say`notes by`,
      writers: columns.map((id) => ({ id })),
      rows,
      isCompared: notes.length === 2,
    },
  };
}

const MAX_TEXT_LETTERS = 14;

export function shortText(text: string): string {
  const letters = [...text];
  return letters.length > MAX_TEXT_LETTERS ? `${letters.slice(0, MAX_TEXT_LETTERS - 1).join('')}…` : text;
}

/**
 * Converts the trace events (annotations) of a round of the lab ‘Which came first?’ into events of writing and reading
 * notes. A writer reports the text in `sent`. A reader reports the writer in `heardFrom`, and in `heardEventNumber` the
 * writer's own entry in the note's vector.
 */
export function eventsInLab(
  annotations: readonly Annotation[],
  round: number,
  players: ReadonlySet<NodeId>,
): ClockEvent[] {
  return annotations.flatMap((annotation): ClockEvent[] => {
    const {
      sent = null,
      sentTo = null,
      lamport = null,
      wallClockMs,
      heardFrom,
      heardEventNumber = null,
    } = annotation.detail;
    if (annotation.kind !== REPORT_KIND || annotation.detail['round'] !== round || !players.has(annotation.node))
      return [];
    if (sent !== null) {
      const vector = vectorTextOf(uncheckedFieldsIn(annotation.detail)?.['vector']);
      return [
        {
          ...annotation,
          wallClockMs: Number(wallClockMs),
          kind: 'wrote',
          detail: { to: sentTo, text: sent, vector, lamport },
        },
      ];
    }
    return heardFrom ? [{ ...annotation, kind: 'read', detail: { from: heardFrom, number: heardEventNumber } }] : [];
  });
}

/** Writes a reported vector as `id:count id:count …`, the form that `writtenNotesOf` expects and validates. */
function vectorTextOf(reported: unknown): string | null {
  if (typeof reported !== 'object' || reported === null) return null;
  return Object.entries(reported)
    .map(([id, count]) => `${id}:${JSON.stringify(count)}`)
    .join(' ');
}
