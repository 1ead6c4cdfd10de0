import { type Edit, editIdOf } from '../merge/edit.ts';
import { merge } from '../../node/clocks/vector-clock.ts';
import { parseReplicaKey, type ReplicaKey, type VersionVector } from '../../node/replica.ts';
import { MAX_TRACKED_NODES } from '../../node/trace/metrics.ts';
import type { Annotation } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { readBoardAnnotation } from './annotations.ts';
import { CrdtOffers } from './offers.ts';
import { seenByTwo, type SeenReport, SeenReports, versionVectorOf } from './seen-reports.ts';
import { WatchedLog } from './watched-log.ts';

/**
 * What an observer, such as the teacher's page, knows of the shared board, a document that all nodes edit. It has the
 * signed edits, from any node or from a recording, and each node's reports of which edits it has. A report is only a
 * claim, so it takes two nodes' word to say what a group has. Each time the teacher clears the board, a new edition of
 * it begins.
 */

/** An edit counts as missing if an observer still lacks it this long after two nodes have reported it. */
export const FETCHED_WITHIN_MS: Milliseconds = 1_500;

/** In a smaller group, one silent node could hide all that the other has. So there, each node's word counts. */
const MIN_GROUP_FOR_TWO_WORDS = 3;

/** All editions of the board. */
export class WatchedBoards {
  /** The CRDTs that students have written and offered to the teacher. */
  readonly offers = new CrdtOffers();
  readonly #boardsByEdition = new Map<number, WatchedBoard>();
  readonly #reportsByNode = new Map<NodeId, SeenReports>();

  /** Each node's annotations must come in the order in which it recorded them. */
  add(event: Annotation): void {
    this.offers.add(event);
    const annotation = readBoardAnnotation(event);
    if (annotation === null) return;
    const { node, at, wallClockMs } = event;
    const reports = this.#reportsByNode.get(node) ?? new SeenReports(at - wallClockMs);
    reports.add(at, annotation);
    // The node that has been silent for longest comes first, and makes room.
    this.#reportsByNode.delete(node);
    this.#reportsByNode.set(node, reports);
    if (this.#reportsByNode.size > MAX_TRACKED_NODES)
      this.#reportsByNode.delete(this.#reportsByNode.keys().next().value!);
  }

  /** Frees what only this node has made the observer keep. */
  forget(node: NodeId): void {
    this.#reportsByNode.get(node)?.shrink();
    this.offers.forget(node);
    for (const { log } of this.editions) log.dropUnwitnessed(node);
  }

  get editions(): readonly WatchedBoard[] {
    return [...this.#boardsByEdition.values()];
  }

  edition(number: number): WatchedBoard {
    const board = this.#boardsByEdition.get(number) ?? new WatchedBoard(number, this.#reportsByNode);
    this.#boardsByEdition.set(number, board);
    return board;
  }

  /**
   * The edition that most nodes had by then, or null if none had one. A recording doesn't say which edition the teacher
   * had set, so the nodes' annotations decide.
   */
  editionAt(time: Milliseconds): number | null {
    const votes = new Map<number, number>();
    for (const reports of this.#reportsByNode.values()) {
      const edition = reports.editionAt(time);
      if (edition !== undefined) votes.set(edition, (votes.get(edition) ?? 0) + 1);
    }
    return [...votes].sort(([a, votesA], [b, votesB]) => votesB - votesA || b - a)[0]?.[0] ?? null;
  }
}

/** One edition of the board: its edits, and which node had which of them at any time. */
export class WatchedBoard {
  readonly edition: number;
  readonly log = new WatchedLog();
  /** The nodes that have answered this observer's digest. */
  readonly syncedNodes = new Set<NodeId>();
  readonly #reportsByNode: ReadonlyMap<NodeId, SeenReports>;

  constructor(edition: number, reportsByNode: ReadonlyMap<NodeId, SeenReports>) {
    this.edition = edition;
    this.#reportsByNode = reportsByNode;
  }

  /** In causal order. It's the same growing array each time, until an author's edits are dropped. */
  get edits(): readonly Edit[] {
    return this.log.shownEdits;
  }

  /** Whether this node has said that it has this board. */
  hasHeardFrom(node: NodeId): boolean {
    return this.#reportOf(node, Infinity) !== undefined;
  }

  /**
   * When the edit was really made, on the clock that all events share. If its author hasn't told this observer, that's
   * estimated from the author's wall clock, which may be wrong.
   */
  madeAt(edit: Edit): Milliseconds {
    const reports = this.#reportsByNode.get(edit.author.node);
    const estimate = edit.wallClockMs + (reports?.clockBehindMs ?? 0);
    return reports?.timeOf(this.edition, editIdOf(edit)) ?? (Number.isFinite(estimate) ? estimate : 0);
  }

  /** What this node had said by then that it has. */
  claimOf(node: NodeId, time: Milliseconds = Infinity): VersionVector {
    return versionVectorOf(this.#reportOf(node, time));
  }

  /** The edits in the log that this group had by then, with all that they depend on. */
  seenBy(nodes: readonly NodeId[], time: Milliseconds): VersionVector {
    const reports = nodes.flatMap((node) => this.#reportOf(node, time) ?? []);
    if (reports.length >= MIN_GROUP_FOR_TWO_WORDS) return this.log.edits.causalPastOf(seenByTwo(reports));
    const seen = new Map<ReplicaKey, number>();
    for (const report of reports) merge(seen, versionVectorOf(report));
    return this.log.edits.causalPastOf(seen);
  }

  /**
   * What two of these nodes had by then, even if the log lacks it. For a node that this observer only heard later, its
   * first report counts.
   */
  dueAt(nodes: readonly NodeId[], time: Milliseconds): VersionVector {
    const reports = nodes.flatMap(
      (node) => this.#reportOf(node, time) ?? this.#reportsByNode.get(node)?.firstReport(this.edition) ?? [],
    );
    return this.#withoutForked(seenByTwo(reports));
  }

  /** How many edits two of these nodes have had for a while, but that `edits` lacks. */
  missingEditCount(nodes: readonly NodeId[], time: Milliseconds): number {
    const reports = nodes.flatMap((node) => this.#reportOf(node, time - FETCHED_WITHIN_MS) ?? []);
    const seen = [...this.#withoutForked(seenByTwo(reports))];
    return seen.reduce((sum, [key, count]) => sum + Math.max(0, count - this.log.shownCountOf(key)), 0);
  }

  /** Whether this node claims edits that the log lacks, and would take from it. */
  isAhead(node: NodeId): boolean {
    return this.#claimsBeyond(node, this.log.edits.seen).some((author) => this.log.wants(author, node));
  }

  /** Whether this node is ahead, could witness another's edit, or knows of other forks than the log. */
  isWorthAsking(node: NodeId): boolean {
    const { forks, witnessed } = this.log;
    const forkCount = this.#reportOf(node, Infinity)?.forkCount ?? forks.count;
    const couldWitness = (author: NodeId) => author !== node && this.log.wants(author, node);
    return forkCount !== forks.count || this.isAhead(node) || this.#claimsBeyond(node, witnessed).some(couldWitness);
  }

  /** The authors of whom this node claims more edits than `seen` has. */
  #claimsBeyond(node: NodeId, seen: VersionVector): NodeId[] {
    const { authors = [], counts = [] } = this.#reportOf(node, Infinity) ?? {};
    return authors
      .filter((key, index) => counts[index]! > (seen.get(key) ?? 0))
      .map((key) => parseReplicaKey(key).node);
  }

  #reportOf(node: NodeId, time: Milliseconds): SeenReport | undefined {
    return this.#reportsByNode.get(node)?.reportAt(this.edition, time);
  }

  #withoutForked(seen: VersionVector): VersionVector {
    return new Map([...seen].filter(([key]) => !this.log.forks.hasForked(parseReplicaKey(key))));
  }
}
