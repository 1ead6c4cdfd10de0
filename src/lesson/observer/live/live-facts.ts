import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { ListEngine, ListThing } from '../../../protocols/board/shared-list.ts';
import type { Edit, EditId } from '../../../protocols/merge/edit.ts';
import type { VersionVector } from '../../../node/replica.ts';
import type { Standing } from '../../../protocols/raft/grid/standing.ts';
import type { LiveClass } from '../../../room/live/live-class.ts';
import type { Hop, ShownThing, TextsPanel, TwoLeaders } from './live-view.ts';

/** All that the lenses may know of the live class at one moment. It comes from signed edits and from the nodes' reports. */
export interface LiveFacts {
  readonly activity: LiveClass;
  readonly now: Milliseconds;
  /** The nodes that are awake, in groups that can reach each other, the largest first. */
  readonly partitions: readonly (readonly NodeId[])[];
  /** The edits that have added a thing, or changed the text, in causal order. */
  readonly additions: readonly Addition[];
  readonly text: Pick<TextsPanel, 'edits' | 'offers'>;
  readonly twoLeaders: TwoLeaders | null;
  has(node: NodeId, edit: Edit): boolean;
  /** Null for the author, and if this page hasn't heard how the node got the edit. */
  arrivalOf(node: NodeId, edit: Edit): SeenArrival | null;
  /** The edits that a group has. In all but the smallest, that takes two nodes' word. */
  seenBy(nodes: readonly NodeId[]): VersionVector;
  /** By the real time, whatever its author's clock said. */
  madeAt(edit: Edit): Milliseconds;
  /** What lay between the two authors from one edit to the other. */
  gapBetween(one: Edit, other: Edit): Gap;
  /** What a node has last said about this election. */
  standingOf(node: NodeId): { readonly standing: Standing; readonly at: Milliseconds } | null;
  /** The things that an engine has after these edits, in its order. Null if this page can't tell yet. */
  replicaAfter(engine: ListEngine, seen: VersionVector): ReadonlySet<EditId> | null;
}

/** Only `hops`, or for some time a `partition`, or one of them was `away`. It's `unknown` if this page wasn't watching. */
export type Gap =
  | { readonly kind: 'hops' | 'away' | 'unknown' }
  | { readonly kind: 'partition'; readonly partitions: LiveFacts['partitions'] };

export interface Addition {
  readonly edit: Edit;
  readonly thing: ListThing;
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

/** The links between a node that has the edit and one that hasn't. */
export function frontierOf(facts: LiveFacts, edit: Edit) {
  return facts.activity.links.flatMap((link) => {
    const [a, b] = link.ends;
    if (facts.has(a, edit) === facts.has(b, edit)) return [];
    return facts.has(a, edit) ? { link, from: a, to: b } : { link, from: b, to: a };
  });
}

export const isOnItsWay = (facts: LiveFacts, edit: Edit): boolean =>
  frontierOf(facts, edit).some(({ link }) => link.state === 'open');

/** Whether a lens that has shown this edit since then may go on to a newer one. */
export function isOldNews(facts: LiveFacts, edit: Edit, shownSince: Milliseconds): boolean {
  const arrivalTimes = facts.partitions.flat().map((id) => facts.arrivalOf(id, edit)?.at ?? -Infinity);
  const restingMs = facts.now - Math.max(shownSince, ...arrivalTimes);
  return restingMs > (isOnItsWay(facts, edit) ? STALLED_MS : READING_MS);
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
