import { replicaKeyOf } from '../../../node/replica.ts';
import type { Annotation } from '../../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { type Arrival, readArrival } from '../../../protocols/board/annotations.ts';
import { isTextEdit } from '../../../protocols/board/shared-text.ts';
import type { WatchedLog } from '../../../protocols/board/watched-log.ts';
import type { WatchedBoards } from '../../../protocols/board/watched.ts';
import type { LibraryListFactory } from '../../../protocols/list/library-list.ts';
import { moveOf } from '../../../protocols/list/moves.ts';
import { SharedList } from '../../../protocols/list/shared-list.ts';
import { READER_REPLICA } from '../../../protocols/merge/comparison/replay.ts';
import { type Edit, editIdOf, hasSeenEdit } from '../../../protocols/merge/edit.ts';
import { GRID_RAFT, readStanding, type Standing } from '../../../protocols/raft/grid/standing.ts';
import { enginesOf, type Lens, type ListLibrary, type LiveClass } from '../../../room/live/live-class.ts';
import { partitionsOf } from '../../../room/live/seating.ts';
import { FollowedEdit, type LiveEdit, type LiveFacts, type SeenArrival } from './live-facts.ts';
import { clocksLens } from './clocks-lens.ts';
import { gossipLens } from './gossip-lens.ts';
import { leaderLens } from './leader-lens.ts';
import type { LensView, LiveView, TwoLeaders, Winner } from './live-view.ts';
import { mergeLens } from './merge-lens.ts';

/** The protocols whose annotations a watch has to be given. */
export const WATCHED_PROTOCOLS: readonly string[] = ['board', GRID_RAFT];

/** The moment that is to be shown. */
export interface LiveMoment {
  readonly activity: LiveClass;
  /** The edition of the board that has the list or the text. */
  readonly edition: number;
  readonly now: Milliseconds;
  /** A recording's board has the later edits and reports, too. They must be left out. */
  readonly isReplay?: boolean;
}

/** A lens only shows recent edits. If all 28 make one every five seconds, this is a minute's worth. */
const MAX_ARRIVALS_PER_NODE = 400;

/** Older partitions are forgotten, and losses from then get no cause. A restless class has a few a minute. */
const MAX_PERIODS = 500;

/** A second leader of a term is reported within seconds of the first. */
const MAX_REMEMBERED_TERMS = 100;

/** To save a long document takes Automerge 50 ms, so it's measured no more often. */
const MEASURE_BYTES_EVERY_MS: Milliseconds = 2_000;

/** A stretch of time in which the same nodes could reach each other. */
interface Period {
  readonly since: Milliseconds;
  readonly partitions: readonly (readonly NodeId[])[];
  readonly partitionOf: ReadonlyMap<NodeId, number>;
}

/** Everything that belongs to one list or text. It's dropped when the log of edits is replaced. */
interface WatchedEdition {
  readonly log: WatchedLog;
  readonly list: SharedList;
  /** How many of the log's edits the list is to have. Null for all, as the log grows. */
  wantedCount: number | null;
  /** Of the log's edits, those that the lenses show, and how many have been looked at. */
  readonly edits: LiveEdit[];
  readCount: number;
  readonly storedBytes: Map<
    ListLibrary,
    { readonly bytes: number; readonly editCount: number; readonly at: Milliseconds }
  >;
  followed: { readonly lens: Lens; readonly edit: FollowedEdit } | null;
}

/** What the teacher's page or a replay remembers of the live class, and which edits its lenses are showing. */
export class LiveWatch {
  readonly #boards: WatchedBoards;
  readonly #library: (name: ListLibrary) => LibraryListFactory | undefined;
  /** By the node that has reported them, the oldest first. */
  readonly #arrivals = new Map<NodeId, (Arrival & SeenArrival)[]>();
  #arrivalCount = 0;
  readonly #standings = new Map<NodeId, { readonly standing: Standing; readonly at: Milliseconds }>();
  /** For each term, the first node that has reported to lead. The oldest come first. */
  readonly #winners: Winner[] = [];
  #twoLeaders: (TwoLeaders & Pick<Standing, 'lineage'>) | null = null;
  #activity: LiveClass | null = null;
  #periods: readonly Period[] = [];
  #edition: WatchedEdition | null = null;

  /** @param library returns undefined while the library is being downloaded */
  constructor(boards: WatchedBoards, library: (name: ListLibrary) => LibraryListFactory | undefined) {
    this.#boards = boards;
    this.#library = library;
  }

  dispose(): void {
    this.#edition?.list.dispose();
    this.#edition = null;
  }

  /**
   * Takes a step if the log or the list's engines are too far behind for one view to catch up, and returns whether it has. Call it
   * again and again, with pauses, so that ‘Merge’ opens at once.
   */
  catchUp(): boolean {
    if (this.#edition === null) return false;
    const { log, list, wantedCount } = this.#edition;
    if (log.catchUp()) return true;
    if (this.#activity?.shares !== 'list') return false;
    if (!list.isFarBehind(wantedCount ?? undefined)) return false;
    list.catchUp(wantedCount ?? undefined);
    return true;
  }

  /** Call it with every state of the live class, also while nothing is drawn. */
  follow(activity: LiveClass, since: Milliseconds): void {
    if (activity === this.#activity) return;
    this.#activity = activity;
    for (const reports of [this.#arrivals, this.#standings])
      for (const id of reports.keys()) if (!activity.seats.some((seat) => seat.id === id)) reports.delete(id);
    const partitions = partitionsOf(activity);
    if (partitions.join(' ') === this.#periods.at(-1)?.partitions.join(' ')) return;
    const partitionOf = new Map(partitions.flatMap((ids, index) => ids.map((id) => [id, index] as const)));
    this.#periods = [...this.#periods, { since, partitions, partitionOf }].slice(-MAX_PERIODS);
  }

  view(moment: LiveMoment): LiveView {
    const { activity } = moment;
    const facts = this.#factsOf(moment);
    const standings = new Map(activity.seats.map(({ id }) => [id, facts.standingOf(id)?.standing]));
    return { ...this.#lensView(facts), activity, standings, twoLeaders: facts.twoLeaders };
  }

  #lensView(facts: LiveFacts): LensView {
    switch (facts.activity.lens) {
      case 'gossip':
        return gossipLens(facts, this.#followed(facts));
      case 'clocks':
        return clocksLens(facts, this.#followed(facts));
      case 'merge':
        return mergeLens(facts);
      case 'leader':
        return leaderLens(facts);
    }
  }

  /** A lens stays with its edit until that's old news. Otherwise a busy class would never see one arrive. */
  #followed(facts: LiveFacts): LiveEdit | undefined {
    const [edition, { lens }, newest] = [this.#edition!, facts.activity, facts.edits.at(-1)];
    const shown = edition.followed?.lens === lens ? edition.followed.edit : null;
    if (shown && (!shown.isOldNews(facts) || shown.followed === newest)) return shown.followed;
    edition.followed = newest ? { lens, edit: new FollowedEdit(newest, facts.now) } : null;
    return newest;
  }

  add(event: Annotation): void {
    const standing = readStanding(event);
    if (standing !== null) this.#standings.set(event.node, { standing, at: event.at });
    if (standing?.role === 'leader') this.#addLeader(event, standing);
    const arrival = readArrival(event);
    if (arrival === null) return;
    const arrivals = this.#arrivals.get(event.node) ?? [];
    arrivals.push({ ...arrival, at: event.at, order: ++this.#arrivalCount });
    if (arrivals.length > MAX_ARRIVALS_PER_NODE) arrivals.shift();
    this.#arrivals.set(event.node, arrivals);
  }

  /** The node that has last won an election. */
  leaderOf({ election }: LiveClass): NodeId | null {
    return this.#winners.findLast(({ lineage }) => lineage === election.lineage)?.id ?? null;
  }

  #addLeader({ node: id, at }: Annotation, { lineage, epoch, term }: Standing): void {
    const first = this.#winners.findLast(
      (each) => each.lineage === lineage && each.epoch === epoch && each.term === term,
    );
    if (first === undefined) this.#winners.push({ id, lineage, epoch, term, since: at, until: at });
    else if (first.id === id) first.until = at;
    else this.#twoLeaders = { lineage, term, ids: [first.id, id] };
    if (this.#winners.length > MAX_REMEMBERED_TERMS) this.#winners.shift();
  }

  #factsOf({ activity, edition, now, isReplay }: LiveMoment): LiveFacts {
    const [board, until] = [this.#boards.edition(edition), isReplay ? now : Infinity];
    board.log.dropForked();
    const { records } = board.log.edits;
    if (this.#edition?.list.records !== records) {
      this.dispose();
      const list = new SharedList(records, READER_REPLICA);
      this.#edition = {
        log: board.log,
        list,
        wantedCount: isReplay ? 0 : null,
        edits: [],
        readCount: 0,
        storedBytes: new Map(),
        followed: null,
      };
    }
    const watched = this.#edition;
    const { list, edits, storedBytes } = watched;
    list.useLibraries((name) =>
      activity.shares === 'list' && enginesOf(activity).includes(name) ? this.#library(name) : undefined,
    );
    for (const { edit } of records.slice(watched.readCount)) edits.push(...liveEditsOf(edit, activity));
    watched.readCount = records.length;
    const claims = new Map(activity.seats.map(({ id }) => [id, board.claimOf(id, until)]));
    const arrivalOf = (node: NodeId, { author, number }: Edit) =>
      this.#arrivals
        .get(node)
        ?.findLast(
          (each) =>
            each.node === author.node &&
            each.incarnation === author.incarnation &&
            each.edition === board.edition &&
            each.first <= number &&
            number <= each.last,
        ) ?? null;
    return {
      activity,
      now,
      partitions: partitionsOf(activity),
      edits: isReplay ? edits.filter(({ edit }) => board.madeAt(edit) <= now) : edits,
      text: { edits: board.edits, offers: this.#boards.offers.codeByNode(activity.seats.map(({ id }) => id)) },
      winners: this.#winners.filter(({ lineage }) => lineage === activity.election.lineage),
      twoLeaders: this.#twoLeaders?.lineage === activity.election.lineage ? this.#twoLeaders : null,
      holdersOf(edit, nodes) {
        const author = replicaKeyOf(edit.author);
        // A node reports an arrival at once, and its version vector a moment later.
        return nodes.filter((node) => (claims.get(node)?.get(author) ?? 0) >= edit.number || arrivalOf(node, edit));
      },
      arrivalOf: (node, edit) => (node === edit.author.node ? null : arrivalOf(node, edit)),
      seenBy: (nodes) => board.seenBy(nodes, until),
      madeAt: (edit) => board.madeAt(edit),
      partitionsBetween: (one, other) =>
        this.#partitionsBetween([one.author.node, other.author.node], [board.madeAt(one), board.madeAt(other)]),
      standingOf: (node) => {
        const report = this.#standings.get(node);
        return report?.standing.lineage === activity.election.lineage ? report : null;
      },
      listWith(versions) {
        const isWanted = ({ edit }: (typeof records)[number]) => versions.some((seen) => hasSeenEdit(seen, edit));
        if (isReplay) watched.wantedCount = records.findLastIndex(isWanted) + 1;
        return list.catchUpIfNear(watched.wantedCount ?? records.length) ? list : null;
      },
      storedBytesOf(name) {
        const [last, editCount] = [storedBytes.get(name), watched.wantedCount ?? records.length];
        if (last && (last.editCount === editCount || (!isReplay && now - last.at < MEASURE_BYTES_EVERY_MS)))
          return last.bytes;
        const bytes = list.library(name)!.storedBytes;
        storedBytes.set(name, { bytes, editCount, at: now });
        return bytes;
      },
    };
  }

  #partitionsBetween([a, b]: readonly [NodeId, NodeId], times: readonly Milliseconds[]): Period['partitions'] | null {
    const [first, last] = [Math.min(...times), Math.max(...times)].map((time) =>
      this.#periods.findLastIndex(({ since }) => since <= time),
    ) as [number, number];
    const separates = ({ partitionOf }: Period) =>
      partitionOf.has(a) && partitionOf.has(b) && partitionOf.get(a) !== partitionOf.get(b);
    return this.#periods.slice(Math.max(0, first), last + 1).findLast(separates)?.partitions ?? null;
  }
}

/** None for an edit that only a student's console makes. */
function liveEditsOf(edit: Edit, { shares }: LiveClass): LiveEdit[] {
  const typing = isTextEdit(edit) ? ({ kind: 'typing', name: 'edit' } as const) : null;
  const what = shares === 'list' ? moveOf(edit) : typing;
  return what ? [{ edit, thing: { id: editIdOf(edit), name: what.name, kind: what.kind, by: edit.author.node } }] : [];
}
