import type { NodeId } from '../../../node/vocabulary.ts';
import { vectorByNode } from '../../../protocols/board/shared-list.ts';
import { hasSeenEdit } from '../../../protocols/merge/edit.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { type Addition, type ClassFacts, hopTo, waitingAtWalls, wayBack } from './class-facts.ts';
import { type LensView, named, type VectorsPanel } from './live-view.ts';

/** The lens ‘Clocks’ compares the vector clocks of two things, and colours each node by the one that it got first. */

/** The first can't have seen the second, because they're in causal order. */
export type Pair = readonly [Addition, Addition];

const MAX_ROWS = 4;

/** The newest thing, and the newest of another author. In a split class, that's one from another partition if there is one. */
export function newestPair({ additions, partitions }: ClassFacts): Pair | undefined {
  const newest = additions.at(-1);
  if (newest === undefined) return undefined;
  const ownSide = partitions.find((ids) => ids.includes(newest.thing.by)) ?? [];
  const isAcross = ({ thing, edit }: Addition) => !ownSide.includes(thing.by) && !hasSeenEdit(newest.edit.seen, edit);
  const isByOther = ({ thing }: Addition) => thing.by !== newest.thing.by;
  const across = partitions.length > 1 ? additions.findLast((each) => isByOther(each) && isAcross(each)) : undefined;
  const other = across ?? additions.findLast(isByOther);
  return other && [other, newest];
}

export function clocksLens(facts: ClassFacts, pair: Pair | undefined): LensView {
  if (pair === undefined)
    return {
      says: say`A vector clock counts how many things of each node have been seen. Two of you: add a thing.`,
      panel: null,
    };
  const [a, b] = pair;
  const things = [
    { ...a.thing, tone: 'blue' },
    { ...b.thing, tone: 'pink' },
  ] as const;
  const isOrdered = hasSeenEdit(b.edit.seen, a.edit);
  const awake = facts.partitions.flat();
  const gotFirst = [0, 1].map((index) => awake.filter((id) => firstAt(facts, id, pair) === index));
  // Ordered things are joined by a chain of messages. Concurrent ones divide the class.
  const arrows = isOrdered
    ? (wayBack(facts, b.thing.by, a.edit) ?? []).flatMap((id) => hopTo(facts, id, a.edit, things[0]))
    : gotFirst.flatMap((ids, index) => ids.flatMap((id) => hopTo(facts, id, pair[index]!.edit, things[index]!)));
  return {
    says: isOrdered
      ? say`${named(a.thing)} happened before ${named(b.thing)}: ${who(b.thing.by)} had seen it. So all nodes get them in this order.`
      : say`${named(a.thing)} and ${named(b.thing)} are concurrent: ${whyConcurrent(facts, pair)}.`,
    panel: {
      kind: 'vectors',
      things,
      ...rowsOf(facts, pair),
      verdict: isOrdered ? 'happened before' : 'concurrent',
      firstCounts: [gotFirst[0]!.length, gotFirst[1]!.length],
    },
    tones: Object.fromEntries(gotFirst.flatMap((ids, index) => ids.map((id) => [id, things[index]!.tone]))),
    held: things,
    arrows,
    waiting: isOrdered ? [] : pair.flatMap(({ edit }, index) => waitingAtWalls(facts, edit, things[index]!)),
  };
}

function whyConcurrent(facts: ClassFacts, [a, b]: Pair): Words {
  return facts.gapBetween(a.edit, b.edit) === 'partition'
    ? say`they were added on two sides of a partition`
    : say`each was added before the other had arrived`;
}

/** The index of the thing that this node got first. Null if it has neither, or if this page doesn't know. */
function firstAt(facts: ClassFacts, id: NodeId, [a, b]: Pair): number | null {
  const [hasA, hasB] = [facts.has(id, a.edit), facts.has(id, b.edit)];
  if (!hasA || !hasB) return hasA ? 0 : hasB ? 1 : null;
  if (hasSeenEdit(b.edit.seen, a.edit) || id === a.thing.by) return 0;
  if (id === b.thing.by) return 1;
  const [ofA, ofB] = [facts.arrivalOf(id, a.edit), facts.arrivalOf(id, b.edit)];
  return ofA && ofB && (ofA.order < ofB.order ? 0 : 1);
}

/** The authors' entries decide the verdict, so they come first. Then come those that differ. */
function rowsOf({ activity }: ClassFacts, [a, b]: Pair): Pick<VectorsPanel, 'rows' | 'otherRowCount'> {
  const [ofA, ofB] = [vectorByNode(a.edit.seen), vectorByNode(b.edit.seen)];
  const counting = Object.keys({ ...ofA, ...ofB }) as NodeId[];
  const differing = counting.filter((id) => ofA[id] !== ofB[id]);
  const ids = [...new Set([a.thing.by, b.thing.by, ...differing, ...counting, ...activity.seats.map(({ id }) => id)])];
  return {
    rows: ids.slice(0, MAX_ROWS).map((id) => ({ id, counts: [ofA[id] ?? 0, ofB[id] ?? 0] })),
    otherRowCount: Math.max(0, ids.length - MAX_ROWS),
  };
}
