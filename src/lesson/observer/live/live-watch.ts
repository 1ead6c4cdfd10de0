import type { Annotation } from '../../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { type Arrival, readArrival } from '../../../protocols/board/annotations.ts';
import type { LoggedEdit } from '../../../protocols/board/log.ts';
import { type ListEngine, thingOf } from '../../../protocols/board/shared-list.ts';
import { textEditOf } from '../../../protocols/board/shared-text.ts';
import type { WatchedBoards } from '../../../protocols/board/watched.ts';
import { type Edit, hasSeenEdit } from '../../../protocols/merge/edit.ts';
import type { EngineFactory } from '../../../protocols/merge/engines.ts';
import { GRID_RAFT, readStanding, type Standing } from '../../../protocols/raft/grid/standing.ts';
import type { Lens, LiveClass } from '../../../room/live/live-class.ts';
import { partitionsOf } from '../../../room/live/seating.ts';
import { type Addition, type LiveFacts, type Gap, isOldNews, type SeenArrival } from './live-facts.ts';
import { clocksLens } from './clocks-lens.ts';
import { gossipLens } from './gossip-lens.ts';
import { leaderLens } from './leader-lens.ts';
import { type ListReader, ReplayReader, UpdateReader } from './list-reader.ts';
import type { LensView, LiveView, TwoLeaders } from './live-view.ts';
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

/** A lens only shows recent things. If all 28 add one every five seconds, this is a minute's worth. */
const MAX_ARRIVALS_PER_NODE = 400;

/** Older partitions are forgotten, and losses from then get no cause. A restless class has a few a minute. */
const MAX_PERIODS = 500;

/** A second leader of a term is reported within seconds of the first. */
const MAX_REMEMBERED_TERMS = 100;

/** A stretch of time in which the same nodes could reach each other. */
interface Period {
  readonly since: Milliseconds;
  readonly partitions: readonly (readonly NodeId[])[];
  readonly partitionOf: ReadonlyMap<NodeId, number>;
}

/** What the teacher's page or a replay remembers of the live class, and which edits its lenses are showing. */
export class LiveWatch {
  readonly #boards: WatchedBoards;
  readonly #engine: (name: ListEngine) => EngineFactory | undefined;
  /** By the node that has reported them, the oldest first. */
  readonly #arrivals = new Map<NodeId, (Arrival & SeenArrival)[]>();
  #arrivalCount = 0;
  readonly #standings = new Map<NodeId, { readonly standing: Standing; readonly at: Milliseconds }>();
  /** By lineage and term: the first node that has reported to lead. */
  readonly #leaders = new Map<string, NodeId>();
  #twoLeaders: (TwoLeaders & Pick<Standing, 'lineage'>) | null = null;
  #activity: LiveClass | null = null;
  #periods: readonly Period[] = [];
  /** Everything that belongs to one list. It's dropped when the log of edits is replaced. */
  #list: {
    readonly records: readonly LoggedEdit[];
    readonly readers: Map<string, ListReader>;
    followed: { readonly lens: Lens; readonly addition: Addition; readonly since: Milliseconds } | null;
  } | null = null;

  /** @param engine returns undefined while the engine is being downloaded */
  constructor(boards: WatchedBoards, engine: (name: ListEngine) => EngineFactory | undefined) {
    this.#boards = boards;
    this.#engine = engine;
  }

  dispose(): void {
    for (const reader of this.#list?.readers.values() ?? []) reader.dispose();
    this.#list = null;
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

  /** A lens stays with its thing until that's old news. Otherwise a busy class would never see one arrive. */
  #followed(facts: LiveFacts): Addition | undefined {
    const [list, { lens }, newest] = [this.#list!, facts.activity, facts.additions.at(-1)];
    const followed = list.followed?.lens === lens ? list.followed : null;
    if (
      followed &&
      (followed.addition.edit === newest?.edit || !isOldNews(facts, followed.addition.edit, followed.since))
    )
      return followed.addition;
    list.followed = newest ? { lens, addition: newest, since: facts.now } : null;
    return newest;
  }

  add(event: Annotation): void {
    const standing = readStanding(event);
    if (standing !== null) this.#standings.set(event.node, { standing, at: event.at });
    if (standing?.role === 'leader') this.#addLeader(event.node, standing);
    const arrival = readArrival(event);
    if (arrival === null) return;
    const arrivals = this.#arrivals.get(event.node) ?? [];
    arrivals.push({ ...arrival, at: event.at, order: ++this.#arrivalCount });
    if (arrivals.length > MAX_ARRIVALS_PER_NODE) arrivals.shift();
    this.#arrivals.set(event.node, arrivals);
  }

  #addLeader(id: NodeId, { lineage, term }: Standing): void {
    const key = `${lineage} ${term}`;
    const first = this.#leaders.get(key) ?? id;
    if (first !== id) this.#twoLeaders = { lineage, term, ids: [first, id] };
    this.#leaders.set(key, first);
    if (this.#leaders.size > MAX_REMEMBERED_TERMS) this.#leaders.delete(this.#leaders.keys().next().value!);
  }

  #factsOf({ activity, edition, now, isReplay }: LiveMoment): LiveFacts {
    const [board, engine, until] = [this.#boards.edition(edition), this.#engine, isReplay ? now : Infinity];
    board.log.dropForked();
    const { records } = board.log.edits;
    if (this.#list?.records !== records) {
      this.dispose();
      this.#list = { records, readers: new Map(), followed: null };
    }
    const { readers } = this.#list;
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
      additions: records.flatMap(({ edit }) => {
        const thing = activity.shares === 'list' ? thingOf(edit) : textEditOf(edit);
        return thing && (!isReplay || board.madeAt(edit) <= now) ? { edit, thing } : [];
      }),
      text: { edits: board.edits, offers: this.#boards.offers.codeByNode(activity.seats.map(({ id }) => id)) },
      twoLeaders: this.#twoLeaders?.lineage === activity.election.lineage ? this.#twoLeaders : null,
      // A node reports an arrival at once, and all that it has a moment later.
      has: (node, edit) => hasSeenEdit(claims.get(node) ?? new Map(), edit) || arrivalOf(node, edit) !== null,
      arrivalOf: (node, edit) => (node === edit.author.node ? null : arrivalOf(node, edit)),
      seenBy: (nodes) => board.seenBy(nodes, until),
      madeAt: (edit) => board.madeAt(edit),
      gapBetween: (one, other) =>
        this.#gapBetween([one.author.node, other.author.node], [board.madeAt(one), board.madeAt(other)]),
      standingOf: (node) => {
        const report = this.#standings.get(node);
        return report?.standing.lineage === activity.election.lineage ? report : null;
      },
      replicaAfter(name, seen) {
        const factory = engine(name);
        if (factory === undefined) return null;
        const Reader = name === 'automerge' && !activity.phonesRunAutomerge ? ReplayReader : UpdateReader;
        const key = `${name} ${Reader === ReplayReader}`;
        if (!readers.has(key)) readers.set(key, new Reader(factory));
        return readers.get(key)!.read(records, seen);
      },
    };
  }

  #gapBetween([a, b]: readonly [NodeId, NodeId], times: readonly Milliseconds[]): Gap {
    const first = this.#periods.findLastIndex(({ since }) => since <= Math.min(...times));
    if (first === -1) return { kind: 'unknown' };
    const last = this.#periods.findLastIndex(({ since }) => since <= Math.max(...times));
    const gaps = this.#periods.slice(first, last + 1).map(({ partitions, partitionOf }): Gap => {
      if (!partitionOf.has(a) || !partitionOf.has(b)) return { kind: 'away' };
      return partitionOf.get(a) === partitionOf.get(b) ? { kind: 'hops' } : { kind: 'partition', partitions };
    });
    const latest = (kind: Gap['kind']) => gaps.findLast((gap) => gap.kind === kind);
    return latest('partition') ?? latest('away') ?? { kind: 'hops' };
  }
}
