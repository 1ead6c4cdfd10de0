import {
  type Edit,
  type EditId,
  fieldIdOf,
  editIdOf,
  replicaKeyOf,
  hasSeenEdit,
  mergeSeen,
  type ReplicaKey,
  type VersionVector,
  seenEditCount,
} from '../merge/edit.ts';
import { firstIndexWhere } from '../../node/trace/by-time.ts';
import type { Annotation } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { OBSERVED_NODE_LIMITS, readBoardAnnotation, type BoardAnnotation } from './annotations.ts';
import { CrdtOffers } from './offers.ts';

/**
 * What an observer, such as the teacher's page, knows of the shared board, a document that all nodes edit. It only has
 * annotations: events in which a node reports an edit of its own, or which edits it has (`seen`, a version vector).
 * They come live or from a recording, in any order, twice, or not at all. Each time the teacher clears the board, a new
 * edition of it begins.
 */

/**
 * Annotations of different nodes overtake each other by no more than this. So an edit waits this long for the edits
 * that it depends on.
 */
export const ANNOTATION_DELAY_MS: Milliseconds = 1_500;

/** How many `SeenReport`s an observer keeps for each node. Beyond this, it forgets the oldest. */
const MAX_SEEN_REPORTS = 20_000;

/** How many editions an observer accepts from each node. A lesson has a few dozen boards at most. */
const MAX_EDITIONS = 200;

interface RecordedEdit {
  edit: Edit;
  readonly madeAt: Milliseconds;
}

/**
 * Which edits a node had at one time: a version vector as two parallel lists. A typing class sends 70 of these a
 * second, so to save memory, a report shares `authors` with the previous one if they're equal.
 */
interface SeenReport {
  readonly at: Milliseconds;
  readonly authors: readonly ReplicaKey[];
  readonly counts: readonly number[];
}

function seenReportOf(at: Milliseconds, seen: VersionVector, previous: SeenReport | undefined): SeenReport {
  const authors = [...seen.keys()];
  const areSame =
    previous?.authors.length === authors.length && authors.every((key, index) => key === previous.authors[index]);
  return { at, authors: areSame ? previous.authors : authors, counts: [...seen.values()] };
}

const versionVectorOf = ({ authors, counts }: SeenReport): VersionVector =>
  new Map(authors.map((key, index) => [key, counts[index]!]));

/** How many of these rising numbers are at most `limit`, by binary search. */
const countUpTo = (numbers: readonly number[], limit: number) =>
  firstIndexWhere(numbers.length, (index) => numbers[index]! > limit);

/** All editions of the board. */
export class WatchedBoards {
  /** The CRDTs that students have written and offered to the teacher. */
  readonly offers = new CrdtOffers();
  private readonly editions = new Map<number, WatchedBoard>();
  /** By node, and then by edition: the time of the node's first annotation about that edition. */
  private readonly firstTimesByNode = new Map<NodeId, Map<number, Milliseconds>>();

  add(event: Annotation): void {
    this.offers.add(event);
    const annotation = readBoardAnnotation(event);
    if (annotation === null) return;
    const firstTimes = this.firstTimesByNode.get(event.node) ?? new Map<number, Milliseconds>();
    if (!firstTimes.has(annotation.edition) && firstTimes.size >= MAX_EDITIONS) return;
    this.firstTimesByNode.set(
      event.node,
      firstTimes.set(annotation.edition, Math.min(event.at, firstTimes.get(annotation.edition) ?? Infinity)),
    );
    this.edition(annotation.edition).add(event.node, event.at, annotation);
  }

  edition(number: number): WatchedBoard {
    const board = this.editions.get(number) ?? new WatchedBoard();
    this.editions.set(number, board);
    return board;
  }

  /**
   * The edition that most nodes had by then, or null if none had one. A recording doesn't say which edition the teacher
   * had set, so the nodes' annotations decide.
   */
  editionAt(time: Milliseconds): number | null {
    const votes = new Map<number, number>();
    for (const firstTimes of this.firstTimesByNode.values()) {
      const editions = [...firstTimes].flatMap(([edition, at]) => (at <= time ? edition : []));
      if (editions.length > 0) votes.set(Math.max(...editions), (votes.get(Math.max(...editions)) ?? 0) + 1);
    }
    return [...votes].sort(([a, votesA], [b, votesB]) => votesB - votesA || b - a)[0]?.[0] ?? null;
  }
}

/** One edition of the board: its edits, and which node had which of them at any time. */
export class WatchedBoard {
  private readonly editsById = new Map<EditId, RecordedEdit>();
  /** By author: the numbers of its recorded edits, rising. */
  private readonly numbersByAuthor = new Map<ReplicaKey, number[]>();
  /** By node, sorted by time. */
  private readonly seenReports = new Map<NodeId, SeenReport[]>();
  /** By node: its edits, sorted by time, and its typed letters and edited fields, for `OBSERVED_NODE_LIMITS`. */
  private readonly writesByNode = new Map<
    NodeId,
    { edits: RecordedEdit[]; letters: number; readonly fields: Set<string> }
  >();
  private causalOrder = new CausalOrder([]);

  add(node: NodeId, at: Milliseconds, annotation: BoardAnnotation): void {
    if ('seen' in annotation) {
      const seenReports = this.seenReports.get(node) ?? [];
      seenReports.splice(
        seenReports.findLastIndex((other) => other.at <= at) + 1,
        0,
        seenReportOf(at, annotation.seen, seenReports.at(-1)),
      );
      if (seenReports.length > MAX_SEEN_REPORTS) seenReports.shift();
      this.seenReports.set(node, seenReports);
    } else if (!this.editsById.has(editIdOf(annotation.edit)) && this.admitWithinLimits(node, annotation)) {
      this.editsById.set(editIdOf(annotation.edit), annotation);
      const { author, number } = annotation.edit;
      const numbers = this.numbersByAuthor.get(replicaKeyOf(author)) ?? [];
      numbers.splice(countUpTo(numbers, number), 0, number);
      this.numbersByAuthor.set(replicaKeyOf(author), numbers);
      if (!this.causalOrder.add(annotation)) this.causalOrder = new CausalOrder([...this.editsById.values()]);
    }
  }

  /**
   * All edits, in causal order. Each call returns the same array, which only grows. The exception is an edit that
   * arrives after edits that depend on it were placed: then the order is rebuilt in a new array.
   */
  edits(now: Milliseconds): readonly Edit[] {
    return this.causalOrder.placeDue(now);
  }

  /** Whether this node has said that it has this board. */
  hasHeardFrom(node: NodeId): boolean {
    return this.seenReports.has(node);
  }

  /** When the edit was really made, on the clock that all events share. Its author's wall clock may be wrong. */
  madeAt(edit: Edit): Milliseconds {
    return this.editsById.get(editIdOf(edit))!.madeAt;
  }

  /** The edits that any of these nodes had by then. */
  seenBy(nodes: readonly NodeId[], time: Milliseconds): VersionVector {
    const seen = new Map<ReplicaKey, number>();
    for (const node of nodes) {
      const report = this.seenReports.get(node)?.findLast(({ at }) => at <= time);
      mergeSeen(seen, report && versionVectorOf(report));
      // A node reports its own edit at once, but which edits it has only a moment later.
      mergeSeen(seen, this.writesByNode.get(node)?.edits.findLast(({ madeAt }) => madeAt <= time)?.edit.seen);
    }
    return seen;
  }

  /**
   * How many edits these nodes have had for a while, but that were never reported to this observer. It's the median
   * over the nodes, so that a few lying nodes can't raise it.
   */
  unreportedEditCount(nodes: readonly NodeId[], time: Milliseconds): number {
    const counts = nodes.map((node) => {
      const seen = this.seenBy([node], time - ANNOTATION_DELAY_MS);
      return [...seen].reduce(
        (sum, [key, count]) => sum + count - countUpTo(this.numbersByAuthor.get(key) ?? [], count),
        0,
      );
    });
    return counts.sort((a, b) => a - b)[Math.floor((counts.length - 1) / 2)] ?? 0;
  }

  private admitWithinLimits(node: NodeId, recordedEdit: RecordedEdit): boolean {
    const { action } = recordedEdit.edit;
    const nodeWrites = this.writesByNode.get(node) ?? { edits: [], letters: 0, fields: new Set<string>() };
    const letters = nodeWrites.letters + (action.do === 'type' ? action.text.length : 0);
    const isFieldAllowed =
      nodeWrites.fields.has(fieldIdOf(action)) || nodeWrites.fields.size < OBSERVED_NODE_LIMITS.fields;
    if (
      nodeWrites.edits.length >= OBSERVED_NODE_LIMITS.edits ||
      letters > OBSERVED_NODE_LIMITS.letters ||
      !isFieldAllowed
    )
      return false;
    nodeWrites.edits.splice(
      nodeWrites.edits.findLastIndex(({ madeAt }) => madeAt <= recordedEdit.madeAt) + 1,
      0,
      recordedEdit,
    );
    nodeWrites.letters = letters;
    nodeWrites.fields.add(fieldIdOf(action));
    this.writesByNode.set(node, nodeWrites);
    return true;
  }
}

/** Puts edits in causal order. An edit waits for missing dependencies for a while, and is then placed without them. */
class CausalOrder {
  private waiting: RecordedEdit[];
  private readonly placed: Edit[] = [];
  /** By author: its placed edits, with rising numbers. */
  private readonly byAuthor = new Map<ReplicaKey, Edit[]>();
  /** Edits that were placed although a dependency was missing. */
  private readonly placedWithGaps: RecordedEdit[] = [];

  constructor(edits: RecordedEdit[]) {
    this.waiting = edits;
  }

  /** Returns false if the edit comes too late, because an edit that depends on it has already been placed. */
  add(recordedEdit: RecordedEdit): boolean {
    // Nobody can have seen an edit before it was made, whatever they claim.
    const wasSeenBy = ({ edit, madeAt }: RecordedEdit) =>
      hasSeenEdit(edit.seen, recordedEdit.edit) && recordedEdit.madeAt < madeAt + ANNOTATION_DELAY_MS;
    if (this.placedWithGaps.some(wasSeenBy)) return false;
    this.waiting.push(recordedEdit);
    return true;
  }

  /** Places the waiting edits that are ready or have waited long enough, and returns all placed edits. */
  placeDue(now: Milliseconds): readonly Edit[] {
    // An edit's author has seen more edits than the author of any of its causes, so this sorts them causally.
    this.waiting.sort((a, b) => seenEditCount(a.edit.seen) - seenEditCount(b.edit.seen));
    this.waiting = this.waiting.filter((recordedEdit) => {
      const { author, seen } = recordedEdit.edit;
      // The author's own count includes this edit, hence 1 less.
      const isReady = [...seen].every(
        ([key, count]) => count - Number(key === replicaKeyOf(author)) <= this.lastNumberOf(key),
      );
      if (!isReady && now < recordedEdit.madeAt + ANNOTATION_DELAY_MS) return true;
      if (!isReady) this.placedWithGaps.push(recordedEdit);
      this.append(recordedEdit);
      return false;
    });
    return this.placed;
  }

  /**
   * Places an edit. Its `seen` is untrusted, so it's repaired first: afterwards it only names edits that have been
   * placed, and includes all their dependencies.
   */
  private append(recordedEdit: RecordedEdit): void {
    const { edit } = recordedEdit;
    const authorKey = replicaKeyOf(edit.author);
    if (edit.number <= this.lastNumberOf(authorKey)) return;
    const seen = new Map<ReplicaKey, number>();
    for (const [key, count] of edit.seen)
      mergeSeen(seen, this.byAuthor.get(key)?.findLast(({ number }) => number <= count)?.seen);
    const repaired = { ...edit, seen: seen.set(authorKey, edit.number) };
    // Most edits need no repair. Then the record takes the equal copy, so that only one stays in memory.
    if (seen.size === edit.seen.size && [...seen].every(([key, count]) => edit.seen.get(key) === count))
      recordedEdit.edit = repaired;
    this.placed.push(repaired);
    const earlier = this.byAuthor.get(authorKey) ?? [];
    earlier.push(repaired);
    this.byAuthor.set(authorKey, earlier);
  }

  private lastNumberOf(key: ReplicaKey): number {
    return this.byAuthor.get(key)?.at(-1)?.number ?? 0;
  }
}
