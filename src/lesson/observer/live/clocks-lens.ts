import { compare } from '../../../node/clocks/vector-clock.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { vectorByNode } from '../../../node/replica.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { type LiveEdit, type LiveFacts, hopTo, waitingAtWalls, wayBack } from './live-facts.ts';
import { type LensView, HOW_TO_EDIT, named, type VectorsPanel } from './live-view.ts';

/** The lens ‘Clocks’ compares the vector clocks of two things, and colours each node by the one that it got first. */

/** The first can't have seen the second, because they're in causal order. */
type Pair = readonly [LiveEdit, LiveEdit];

const MAX_ROWS = 4;

/** This many edits before the followed one, and after it, may be compared with it: a minute of an eager class. */
const MAX_COMPARED = 400;

/**
 * The thing to compare with is a concurrent one if there is any, also if that's reported later, as when two students tap
 * at once. In a split class, it's from another partition. Otherwise it's the one before, by another author.
 */
function pairWith({ edits, partitions }: LiveFacts, followed: LiveEdit): Pair | undefined {
  const index = edits.findLastIndex(({ edit }) => edit === followed.edit);
  const isByOther = ({ thing }: LiveEdit) => thing.by !== followed.thing.by;
  const [earlier, later] = [
    edits.slice(0, index).filter(isByOther).slice(-MAX_COMPARED),
    edits
      .slice(index + 1)
      .filter(isByOther)
      .slice(0, MAX_COMPARED),
  ];
  const isConcurrent = ({ edit }: LiveEdit) => compare(edit.seen, followed.edit.seen) === 'concurrent';
  const ownSide = partitions.find((ids) => ids.includes(followed.thing.by)) ?? [];
  const concurrent = [...earlier.filter(isConcurrent).reverse(), ...later.filter(isConcurrent)];
  const other =
    concurrent.find(({ thing }) => !ownSide.includes(thing.by)) ?? concurrent[0] ?? earlier.at(-1) ?? later[0];
  return other && (earlier.includes(other) ? [other, followed] : [followed, other]);
}

export function clocksLens(facts: LiveFacts, followed: LiveEdit | undefined): LensView {
  const pair = followed && pairWith(facts, followed);
  if (pair === undefined)
    return {
      says: say`A vector clock counts how many edits of each node have been seen. Two of you: ${[HOW_TO_EDIT[facts.activity.shares]]}.`,
      panel: null,
    };
  const [a, b] = pair;
  const things = [
    { ...a.thing, tone: 'blue' },
    { ...b.thing, tone: 'pink' },
  ] as const;
  const isOrdered = compare(a.edit.seen, b.edit.seen) === 'before';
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
    },
    tones: Object.fromEntries(gotFirst.flatMap((ids, index) => ids.map((id) => [id, things[index]!.tone]))),
    held: things,
    arrows,
    waiting: isOrdered ? [] : pair.flatMap(({ edit }, index) => waitingAtWalls(facts, edit, things[index]!)),
  };
}

function whyConcurrent(facts: LiveFacts, [a, b]: Pair): Words {
  return facts.partitionsBetween(a.edit, b.edit)
    ? say`they came from two sides of a partition`
    : say`neither author had seen the other’s edit`;
}

/** The index of the thing that this node got first. Null if it has neither, or if this page doesn't know. */
function firstAt(facts: LiveFacts, id: NodeId, [a, b]: Pair): number | null {
  const [hasA, hasB] = [a, b].map(({ edit }) => facts.holdersOf(edit, [id]).length > 0);
  if (!hasA || !hasB) return hasA ? 0 : hasB ? 1 : null;
  if (compare(a.edit.seen, b.edit.seen) === 'before' || id === a.thing.by) return 0;
  if (id === b.thing.by) return 1;
  const [ofA, ofB] = [facts.arrivalOf(id, a.edit), facts.arrivalOf(id, b.edit)];
  return ofA && ofB && (ofA.order < ofB.order ? 0 : 1);
}

/** The authors' entries decide the verdict, so they come first. Then come those that differ. */
function rowsOf({ activity }: LiveFacts, [a, b]: Pair): Pick<VectorsPanel, 'rows' | 'otherRowCount'> {
  const [ofA, ofB] = [vectorByNode(a.edit.seen), vectorByNode(b.edit.seen)];
  const counting = Object.keys({ ...ofA, ...ofB }) as NodeId[];
  const differing = counting.filter((id) => ofA[id] !== ofB[id]);
  const ids = [...new Set([a.thing.by, b.thing.by, ...differing, ...counting, ...activity.seats.map(({ id }) => id)])];
  return {
    rows: ids.slice(0, MAX_ROWS).map((id) => ({ id, counts: [ofA[id] ?? 0, ofB[id] ?? 0] })),
    otherRowCount: Math.max(0, ids.length - MAX_ROWS),
  };
}
