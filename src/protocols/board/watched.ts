import {
  type Edit,
  type EditId,
  fieldOf,
  idOf,
  keyOf,
  knows,
  mergeSeen,
  type ReplicaKey,
  type Seen,
  sizeOf,
} from '../merge/edit.ts';
import { firstIndex } from '../../node/trace/by-time.ts';
import type { NoteEvent } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { NODE_LIMITS, readBoardNote, type BoardNote } from './notes.ts';
import { CrdtOffers } from './offers.ts';

/**
 * The class's board as an observer knows it from the nodes' notes, live or from a recording. Notes can come in any
 * order, twice, or not at all. README.md has WATCHED-1 to WATCHED-5.
 */

/** Notes of different nodes overtake each other by no more than this. An edit waits so long for those that it builds on. */
export const NOTE_DELAY_MS: Milliseconds = 1_500;

/** How many `Holding`s an observer keeps for each node. Beyond this, it forgets the oldest. */
const MAX_HOLDINGS = 20_000;

/** How many editions an observer accepts from each node. A lesson has a few dozen boards at most. */
const MAX_EDITIONS = 200;

interface NotedEdit {
  edit: Edit;
  readonly madeAt: Milliseconds;
}

/**
 * Which edits a node had at one time. A class that types reports 70 of these a second, so each only has numbers of its
 * own, and shares its list of authors with the one before it.
 */
interface Holding {
  readonly at: Milliseconds;
  readonly authors: readonly ReplicaKey[];
  readonly counts: readonly number[];
}

function holdingOf(at: Milliseconds, seen: Seen, before: Holding | undefined): Holding {
  const authors = [...seen.keys()];
  const areSame = before?.authors.length === authors.length && authors.every((key, nth) => key === before.authors[nth]);
  return { at, authors: areSame ? before.authors : authors, counts: [...seen.values()] };
}

const seenOf = ({ authors, counts }: Holding): Seen => new Map(authors.map((key, nth) => [key, counts[nth]!]));

/** How many of these rising numbers are at most `limit`. */
const countUpTo = (numbers: readonly number[], limit: number) =>
  firstIndex(numbers.length, (nth) => numbers[nth]! > limit);

export class WatchedBoards {
  readonly offers = new CrdtOffers();
  private readonly editions = new Map<number, WatchedBoard>();
  /** When each node first spoke of each edition. */
  private readonly firstNotes = new Map<NodeId, Map<number, Milliseconds>>();

  add(event: NoteEvent): void {
    this.offers.add(event);
    const note = readBoardNote(event);
    if (note === null) return;
    const firsts = this.firstNotes.get(event.node) ?? new Map<number, Milliseconds>();
    if (!firsts.has(note.edition) && firsts.size >= MAX_EDITIONS) return;
    this.firstNotes.set(event.node, firsts.set(note.edition, Math.min(event.at, firsts.get(note.edition) ?? Infinity)));
    this.edition(note.edition).add(event.node, event.at, note);
  }

  edition(number: number): WatchedBoard {
    const board = this.editions.get(number) ?? new WatchedBoard();
    this.editions.set(number, board);
    return board;
  }

  /** The edition that most nodes had by then, for a recording, which lacks the room's state. Null if none had one. */
  editionAt(time: Milliseconds): number | null {
    const votes = new Map<number, number>();
    for (const firsts of this.firstNotes.values()) {
      const had = [...firsts].flatMap(([edition, at]) => (at <= time ? edition : []));
      if (had.length > 0) votes.set(Math.max(...had), (votes.get(Math.max(...had)) ?? 0) + 1);
    }
    return [...votes].sort(([a, votesA], [b, votesB]) => votesB - votesA || b - a)[0]?.[0] ?? null;
  }
}

export class WatchedBoard {
  private readonly noted = new Map<EditId, NotedEdit>();
  /** By author: the numbers of its noted edits, rising. */
  private readonly numbers = new Map<ReplicaKey, number[]>();
  private readonly holdings = new Map<NodeId, Holding[]>();
  private readonly written = new Map<NodeId, { edits: NotedEdit[]; letters: number; readonly fields: Set<string> }>();
  private order = new CausalOrder([]);

  add(node: NodeId, at: Milliseconds, note: BoardNote): void {
    if ('seen' in note) {
      const holdings = this.holdings.get(node) ?? [];
      holdings.splice(
        holdings.findLastIndex((other) => other.at <= at) + 1,
        0,
        holdingOf(at, note.seen, holdings.at(-1)),
      );
      if (holdings.length > MAX_HOLDINGS) holdings.shift();
      this.holdings.set(node, holdings);
    } else if (!this.noted.has(idOf(note.edit)) && this.admitWithinLimits(node, note)) {
      this.noted.set(idOf(note.edit), note);
      const { author, number } = note.edit;
      const numbers = this.numbers.get(keyOf(author)) ?? [];
      numbers.splice(countUpTo(numbers, number), 0, number);
      this.numbers.set(keyOf(author), numbers);
      if (!this.order.add(note)) this.order = new CausalOrder([...this.noted.values()]);
    }
  }

  /**
   * All edits, in causal order. Each call returns the same array, which only grows. The exception is an edit that
   * arrives after edits that depend on it were placed: then the order is rebuilt in a new array.
   */
  edits(now: Milliseconds): readonly Edit[] {
    return this.order.settle(now);
  }

  /** Whether this node has said that it has this board. */
  hasHeardFrom(node: NodeId): boolean {
    return this.holdings.has(node);
  }

  /** True time. */
  madeAt(edit: Edit): Milliseconds {
    return this.noted.get(idOf(edit))!.madeAt;
  }

  /** The edits that any of these nodes had by then. */
  seenBy(nodes: readonly NodeId[], time: Milliseconds): Seen {
    const seen = new Map<ReplicaKey, number>();
    for (const node of nodes) {
      const holding = this.holdings.get(node)?.findLast(({ at }) => at <= time);
      mergeSeen(seen, holding && seenOf(holding));
      // A node reports its own edit at once, but which edits it has only a moment later.
      mergeSeen(seen, this.written.get(node)?.edits.findLast(({ madeAt }) => madeAt <= time)?.edit.seen);
    }
    return seen;
  }

  /** How many edits most of these nodes have had for a while, but that were never reported to this observer. */
  untold(nodes: readonly NodeId[], time: Milliseconds): number {
    const counts = nodes.map((node) => {
      const seen = this.seenBy([node], time - NOTE_DELAY_MS);
      return [...seen].reduce((sum, [key, count]) => sum + count - countUpTo(this.numbers.get(key) ?? [], count), 0);
    });
    return counts.sort((a, b) => a - b)[(counts.length - 1) >> 1] ?? 0;
  }

  private admitWithinLimits(node: NodeId, notedEdit: NotedEdit): boolean {
    const { action } = notedEdit.edit;
    const written = this.written.get(node) ?? { edits: [], letters: 0, fields: new Set<string>() };
    const letters = written.letters + (action.do === 'type' ? action.text.length : 0);
    const hasField = written.fields.has(fieldOf(action)) || written.fields.size < NODE_LIMITS.fields;
    if (written.edits.length >= NODE_LIMITS.edits || letters > NODE_LIMITS.letters || !hasField) return false;
    written.edits.splice(written.edits.findLastIndex(({ madeAt }) => madeAt <= notedEdit.madeAt) + 1, 0, notedEdit);
    written.letters = letters;
    written.fields.add(fieldOf(action));
    this.written.set(node, written);
    return true;
  }
}

/**
 * Sorts edits after their dependencies. An edit waits for missing ones for a while, and is then placed without them.
 */
class CausalOrder {
  private waiting: NotedEdit[];
  private readonly ordered: Edit[] = [];
  /** By author: its ordered edits, with rising numbers. */
  private readonly byAuthor = new Map<ReplicaKey, Edit[]>();
  /** Edits that were placed although a dependency was missing. */
  private readonly placedEarly: NotedEdit[] = [];

  constructor(edits: NotedEdit[]) {
    this.waiting = edits;
  }

  /** Returns false if the edit comes too late, because an edit that depends on it has already been placed. */
  add(notedEdit: NotedEdit): boolean {
    // Nobody can have seen an edit before it was made, whatever they claim.
    const wasSeenBy = ({ edit, madeAt }: NotedEdit) =>
      knows(edit.seen, notedEdit.edit) && notedEdit.madeAt < madeAt + NOTE_DELAY_MS;
    if (this.placedEarly.some(wasSeenBy)) return false;
    this.waiting.push(notedEdit);
    return true;
  }

  settle(now: Milliseconds): readonly Edit[] {
    // An edit's author has seen more edits than the author of any of its causes, so this sorts them causally.
    this.waiting.sort((a, b) => sizeOf(a.edit.seen) - sizeOf(b.edit.seen));
    this.waiting = this.waiting.filter((notedEdit) => {
      const { author, seen } = notedEdit.edit;
      const isReady = [...seen].every(([key, count]) => count - Number(key === keyOf(author)) <= this.countOf(key));
      if (!isReady && now < notedEdit.madeAt + NOTE_DELAY_MS) return true;
      if (!isReady) this.placedEarly.push(notedEdit);
      this.append(notedEdit);
      return false;
    });
    return this.ordered;
  }

  /**
   * Repairs the edit's `seen`, which is untrusted: it only names edits that are here, and includes all their
   * dependencies.
   */
  private append(notedEdit: NotedEdit): void {
    const { edit } = notedEdit;
    const own = keyOf(edit.author);
    if (edit.number <= this.countOf(own)) return;
    const seen = new Map<ReplicaKey, number>();
    for (const [key, count] of edit.seen)
      mergeSeen(seen, this.byAuthor.get(key)?.findLast(({ number }) => number <= count)?.seen);
    const repaired = { ...edit, seen: seen.set(own, edit.number) };
    // Most edits need no repair, and then one copy is enough.
    if (seen.size === edit.seen.size && [...seen].every(([key, count]) => edit.seen.get(key) === count))
      notedEdit.edit = repaired;
    this.ordered.push(repaired);
    const earlier = this.byAuthor.get(own) ?? [];
    earlier.push(repaired);
    this.byAuthor.set(own, earlier);
  }

  private countOf(key: ReplicaKey): number {
    return this.byAuthor.get(key)?.at(-1)?.number ?? 0;
  }
}
