import type { Annotation, TraceIndex } from '../../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { type Arrival, readArrival } from '../../../protocols/board/annotations.ts';
import type { LoggedEdit } from '../../../protocols/board/log.ts';
import { type ListEngine, thingOf } from '../../../protocols/board/shared-list.ts';
import { type Edit, hasSeenEdit } from '../../../protocols/merge/edit.ts';
import type { EngineFactory } from '../../../protocols/merge/engines.ts';
import { GRID_RAFT, readStanding, type Standing } from '../../../protocols/raft/grid/standing.ts';
import type { Lens, LiveClass } from '../../../room/live/live-class.ts';
import { partitionsOf } from '../../../room/live/seating.ts';
import { boardsOf } from '../class-boards.ts';
import { type Addition, type ClassFacts, type Gap, isOldNews, type SeenArrival } from './class-facts.ts';
import { clocksLens } from './clocks-lens.ts';
import { gossipLens } from './gossip-lens.ts';
import { leaderLens } from './leader-lens.ts';
import { type ListReader, ReplayReader, UpdateReader } from './list-reader.ts';
import type { LensView, LiveView } from './live-view.ts';
import { mergeLens } from './merge-lens.ts';

export interface LiveWatchOptions {
  readonly traceIndex: TraceIndex;
  /** The edition of the board that has the list. */
  readonly edition: () => number;
  readonly trueTime: () => Milliseconds;
  /** Undefined while the engine is being downloaded. */
  readonly engine: (name: ListEngine) => EngineFactory | undefined;
}

/** A lens only shows recent things. If all 28 add one every five seconds, this is a minute's worth. */
const MAX_ARRIVALS_PER_NODE = 400;

/** Older partitions are forgotten, and losses from then get no cause. A restless class has a few a minute. */
const MAX_PERIODS = 500;

/** A stretch of time in which the same nodes could reach each other. */
interface Period {
  readonly since: Milliseconds;
  readonly partitions: readonly (readonly NodeId[])[];
  readonly partitionOf: ReadonlyMap<NodeId, number>;
}

/** What the teacher's page remembers of the live class, and which edits its lenses are showing. */
export class LiveWatch {
  readonly #options: LiveWatchOptions;
  /** By the node that has reported them, the oldest first. */
  readonly #arrivals = new Map<NodeId, (Arrival & SeenArrival)[]>();
  #arrivalCount = 0;
  readonly #standings = new Map<NodeId, { readonly standing: Standing; readonly at: Milliseconds }>();
  #activity: LiveClass | null = null;
  #periods: readonly Period[] = [];
  /** Everything that belongs to one list. It's dropped when the log of edits is replaced. */
  #list: {
    readonly records: readonly LoggedEdit[];
    readonly readers: Map<string, ListReader>;
    followed: { readonly lens: Lens; readonly addition: Addition; readonly since: Milliseconds } | null;
  } | null = null;

  constructor(options: LiveWatchOptions) {
    this.#options = options;
    for (const protocol of ['board', GRID_RAFT])
      for (const annotation of options.traceIndex.annotationsOf(protocol)) this.#add(annotation);
    options.traceIndex.follow((event) => void (event.type === 'annotation' && this.#add(event)));
  }

  /** Call it with every state of the live class, also while nothing is drawn. */
  follow(activity: LiveClass): void {
    if (activity === this.#activity) return;
    this.#activity = activity;
    for (const reports of [this.#arrivals, this.#standings])
      for (const id of reports.keys()) if (!activity.seats.some((seat) => seat.id === id)) reports.delete(id);
    const partitions = partitionsOf(activity);
    if (partitions.join(' ') === this.#periods.at(-1)?.partitions.join(' ')) return;
    const partitionOf = new Map(partitions.flatMap((ids, index) => ids.map((id) => [id, index] as const)));
    this.#periods = [...this.#periods, { since: this.#options.trueTime(), partitions, partitionOf }].slice(
      -MAX_PERIODS,
    );
  }

  view(activity: LiveClass): LiveView {
    const facts = this.#factsOf(activity);
    const standings = new Map(activity.seats.map(({ id }) => [id, facts.standingOf(id)?.standing]));
    return { ...this.#lensView(facts), activity, standings };
  }

  #lensView(facts: ClassFacts): LensView {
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
  #followed(facts: ClassFacts): Addition | undefined {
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

  #add(event: Annotation): void {
    const standing = readStanding(event);
    if (standing !== null) this.#standings.set(event.node, { standing, at: event.at });
    const arrival = readArrival(event);
    if (arrival === null) return;
    const arrivals = this.#arrivals.get(event.node) ?? [];
    arrivals.push({ ...arrival, at: event.at, order: ++this.#arrivalCount });
    if (arrivals.length > MAX_ARRIVALS_PER_NODE) arrivals.shift();
    this.#arrivals.set(event.node, arrivals);
  }

  #factsOf(activity: LiveClass): ClassFacts {
    const { traceIndex, edition, trueTime, engine } = this.#options;
    const board = boardsOf(traceIndex).edition(edition());
    board.log.dropForked();
    const { records } = board.log.signed.edits;
    if (this.#list?.records !== records) {
      for (const reader of this.#list?.readers.values() ?? []) reader.dispose();
      this.#list = { records, readers: new Map(), followed: null };
    }
    const { readers } = this.#list;
    const claims = new Map(activity.seats.map(({ id }) => [id, board.claimOf(id)]));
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
      now: trueTime(),
      partitions: partitionsOf(activity),
      additions: records.flatMap(({ edit }) => {
        const thing = thingOf(edit);
        return thing ? { edit, thing } : [];
      }),
      // A node reports an arrival at once, and all that it has a moment later.
      has: (node, edit) => hasSeenEdit(claims.get(node) ?? new Map(), edit) || arrivalOf(node, edit) !== null,
      arrivalOf: (node, edit) => (node === edit.author.node ? null : arrivalOf(node, edit)),
      seenBy: (nodes) => board.seenBy(nodes, Infinity),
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
