import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { SharedList } from '../../../protocols/list/shared-list.ts';
import type { Edit } from '../../../protocols/merge/edit.ts';
import type { VersionVector } from '../../../node/replica.ts';
import type { Standing } from '../../../protocols/raft/grid/standing.ts';
import type { ListLibrary, LiveClass } from '../../../room/live/live-class.ts';
import { placeOf } from '../../../room/live/seating.ts';
import type { Hop, ShownThing, TextsPanel, TwoLeaders, Winner } from './live-view.ts';

/** All that the lenses may know of the live class at one moment. It comes from signed edits and from the nodes' reports. */
export interface LiveFacts {
  readonly activity: LiveClass;
  readonly now: Milliseconds;
  /** The nodes that are awake, in groups that can reach each other, the largest first. */
  readonly partitions: readonly (readonly NodeId[])[];
  /** The edits that have moved a thing, or changed the text, in causal order. */
  readonly edits: readonly LiveEdit[];
  readonly text: Pick<TextsPanel, 'edits' | 'offers'>;
  /** Those of the latest elections, the oldest first. */
  readonly winners: readonly Winner[];
  readonly twoLeaders: TwoLeaders | null;
  /** Those of the nodes that have the edit. */
  holdersOf(edit: Edit, nodes: readonly NodeId[]): readonly NodeId[];
  /** Null for the author, and if this page hasn't heard how the node got the edit. */
  arrivalOf(node: NodeId, edit: Edit): SeenArrival | null;
  /** The edits that a group has. In all but the smallest, that takes two nodes' word. */
  seenBy(nodes: readonly NodeId[]): VersionVector;
  /** By the real time, whatever its author's clock said. */
  madeAt(edit: Edit): Milliseconds;
  /** The last partitions that lay between the two authors, from one edit to the other. Null if this page knows of none. */
  partitionsBetween(one: Edit, other: Edit): LiveFacts['partitions'] | null;
  /** What a node has last said about this election. */
  standingOf(node: NodeId): { readonly standing: Standing; readonly at: Milliseconds } | null;
  /** This page's replicas of the list. Null until they have caught up with these versions. */
  listWith(versions: readonly VersionVector[]): SharedList | null;
  /** The size of a library's document, as it was a moment ago. */
  storedBytesOf(library: ListLibrary): number;
}

export interface LiveEdit {
  readonly edit: Edit;
  readonly thing: ShownThing;
}

export interface SeenArrival {
  readonly from: NodeId;
  readonly at: Milliseconds;
  /** Rises with each of the node's arrivals. Several in one message have the same time. */
  readonly order: number;
  readonly isRepair: boolean;
}

/** A lens stays with an edit for this long after it has come to rest, so that the class can read what happened. */
const READING_MS: Milliseconds = 4_000;

/** An edit that stands still for this long has come to rest, whatever the links say. A node may be paused, or lie. */
const STALLED_MS: Milliseconds = 10_000;

/** A thing stays on its arrow for this long. */
const FRESH_MS: Milliseconds = 1_000;

/** Colours are dealt from left to right, so a side keeps its own after the heal. */
export const leftEdgeOf = ({ seats }: LiveClass, ids: readonly NodeId[]): number =>
  Math.min(...seats.flatMap(({ id }, seat) => (ids.includes(id) ? placeOf(seat).column : [])));

/** The links between a node that has the edit and one that hasn't. */
export function frontierOf(facts: LiveFacts, edit: Edit) {
  const { seats, links } = facts.activity;
  const ids = seats.map(({ id }) => id);
  const holders = new Set(facts.holdersOf(edit, ids));
  return links.flatMap((link) => {
    const [a, b] = link.ends;
    if (holders.has(a) === holders.has(b)) return [];
    return holders.has(a) ? { link, from: a, to: b } : { link, from: b, to: a };
  });
}

const isOnItsWay = (facts: LiveFacts, edit: Edit): boolean =>
  frontierOf(facts, edit).some(({ link }) => link.state === 'open');

/** The edit that a lens is showing. */
export class FollowedEdit {
  readonly followed: LiveEdit;
  #movedAt: Milliseconds;
  readonly #reachedNodes = new Set<NodeId>();

  constructor(followed: LiveEdit, since: Milliseconds) {
    this.followed = followed;
    this.#movedAt = since;
  }

  /** Whether the lens may go on to a newer one. Each node's word counts once, so none can hold the lens up. */
  isOldNews(facts: LiveFacts): boolean {
    const { edit } = this.followed;
    for (const id of facts.partitions.flat()) {
      const arrival = this.#reachedNodes.has(id) ? null : facts.arrivalOf(id, edit);
      if (arrival === null) continue;
      this.#reachedNodes.add(id);
      this.#movedAt = Math.max(this.#movedAt, Math.min(arrival.at, facts.now));
    }
    return facts.now - this.#movedAt > (isOnItsWay(facts, edit) ? STALLED_MS : READING_MS);
  }
}

/** The message that has brought the edit to this node, if that's known. */
export function hopTo(facts: LiveFacts, to: NodeId, edit: Edit, thing: ShownThing): Hop[] {
  const arrival = facts.arrivalOf(to, edit);
  if (arrival === null) return [];
  return [{ from: arrival.from, to, tone: thing.tone, ...(facts.now - arrival.at < FRESH_MS && { carries: thing }) }];
}

/** The nodes that the edit has come through, from this one back to its author, who is left out. Null if that isn't known. */
export function wayBack(facts: LiveFacts, node: NodeId, edit: Edit): NodeId[] | null {
  const way: NodeId[] = [];
  for (let at = node; at !== edit.author.node;) {
    const arrival = facts.arrivalOf(at, edit);
    if (arrival === null || way.includes(at)) return null;
    way.push(at);
    at = arrival.from;
  }
  return way;
}

export function waitingAtWalls(facts: LiveFacts, edit: Edit, thing: ShownThing): Hop[] {
  return frontierOf(facts, edit).flatMap(({ link, from, to }) =>
    link.state === 'cut' ? { from, to, tone: thing.tone, carries: thing } : [],
  );
}
