import type { VersionVector } from '../../../node/replica.ts';
import { firstIndexWhere } from '../../../node/trace/by-time.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { Write } from '../../../protocols/list/lww-list.ts';
import { countOf, type MarkedList } from '../../../protocols/list/marks.ts';
import type { SharedList } from '../../../protocols/list/shared-list.ts';
import { isSharedThing, SHARED_THINGS } from '../../../protocols/list/things.ts';
import { type Edit, hasSeenEdit } from '../../../protocols/merge/edit.ts';
import { compareByWallClock } from '../../../protocols/merge/last-write-wins.ts';
import { ENGINE_WORDS } from '../../../protocols/merge/words.ts';
import { enginesOf, type LiveClass } from '../../../room/live/live-class.ts';
import { placeOf } from '../../../room/live/seating.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { counted, listed } from '../../lab-kit/wording.ts';
import { leftEdgeOf, type LiveEdit, type LiveFacts } from './live-facts.ts';
import { HOW_TO_EDIT, type LensView, type ReplicasPanel, type ShownConflict } from './live-view.ts';
import { whyView } from './why.ts';

/** The lens ‘Merge’ shows each partition's list or text while the class is split, and otherwise what each engine has kept. */

const MAX_SHOWN_SIDES = 3;

const SIDE_TONES = ['blue', 'pink', undefined] as const;

/** This page knows when an edit was made to within this time. Only a larger gap is blamed on a clock or a partition. */
const TIMING_ERROR_MS: Milliseconds = 500;

interface Side {
  readonly ids: readonly NodeId[];
  readonly seen: VersionVector;
}

export function mergeLens(facts: LiveFacts): LensView {
  const { shares, why } = facts.activity;
  const [largest = { ids: [], seen: new Map() }, ...others] = facts.partitions.map((ids): Side => ({
    ids,
    seen: facts.seenBy(ids),
  }));
  const explanation = shares === 'list' && why !== null && whyView(facts, why, largest.seen);
  if (explanation) return explanation;
  // A node that is alone only matters here once it has made an edit.
  const hasNews = ({ ids: [id], seen }: Side) =>
    facts.edits.some(
      ({ edit, thing }) => thing.by === id && hasSeenEdit(seen, edit) && !hasSeenEdit(largest.seen, edit),
    );
  const apart = others.filter((side) => side.ids.length > 1 || hasNews(side));
  if (apart.length > 0) return splitView(facts, [largest, ...apart]);
  return shares === 'list' ? mergedListView(facts, largest) : mergedTextView(facts, largest);
}

function splitView(facts: LiveFacts, apart: readonly Side[]): LensView {
  const { activity, edits, partitions, text } = facts;
  const shown = apart
    .slice(0, MAX_SHOWN_SIDES)
    .sort((a, b) => leftEdgeOf(activity, a.ids) - leftEdgeOf(activity, b.ids));
  const list = activity.shares === 'list' ? facts.listWith(shown.map(({ seen }) => seen)) : null;
  const sides = shown.map(({ ids, seen }, index) => {
    const tone = SIDE_TONES[index];
    const isOnlyHere = ({ edit }: LiveEdit) =>
      hasSeenEdit(seen, edit) && apart.every((other) => other.ids === ids || !hasSeenEdit(other.seen, edit));
    const news = edits.filter(isOnlyHere).map(({ thing }) => ({ ...thing, tone }));
    const moved = new Set(news.map(({ kind, name, by }) => (kind === 'front' ? name : by)));
    const things = list?.listAt('yjs', seen)?.present;
    return {
      ids,
      tone,
      news,
      things: things?.map(({ thing, name }) => ({ name, tone: moved.has(thing) ? tone : undefined })) ?? null,
    };
  });

  const moversOf = (name: string) => sides.flatMap(({ news }) => news.findLast((each) => each.name === name) ?? []);
  const [one, other] = SHARED_THINGS.map(moversOf).find(({ length }) => length > 1) ?? [];
  const [, second] = apart;
  const isOneAlone = apart.length === 2 && second!.ids.length === 1;
  const state = isOneAlone
    ? say`${who(second!.ids[0]!)} is cut off, and still accepts writes`
    : say`The class is in ${partitions.length} partitions. Each still accepts writes`;
  const sentence = (): Words => {
    if (one && other)
      return say`${who(one.by)} and ${who(other.by)} both moved the ${[one.name]} to the front, and neither knows. What will the list hold after the heal?`;
    if (activity.shares === 'list' && activity.mayMove)
      return say`${state}. Everybody: move the ${[SHARED_THINGS[0]]} to the front.`;
    return sides.some(({ news }) => news.length > 0)
      ? say`${state}, so the replicas of the ${[activity.shares]} diverge.`
      : say`${state}: ${[HOW_TO_EDIT[activity.shares]]}, on each side.`;
  };
  const newestOfEach = new Map(sides.flatMap(({ news }) => news.map((thing) => [thing.by, thing] as const)));
  return {
    says: sentence(),
    panel:
      activity.shares === 'list'
        ? { kind: 'sides', sides: sides.map(({ ids, tone, things }) => ({ ids, tone, things })) }
        : {
            kind: 'texts',
            ...text,
            sides: shown,
            rivals: shown.map(({ ids }) => ids),
            seenByRivals: shown.map(({ seen }) => seen),
          },
    regions: sides.map(({ ids, tone }) => ({ ids, tone })),
    held: one && other ? [one, other] : [...newestOfEach.values()].filter(({ kind, tone }) => tone && kind !== 'off'),
  };
}

function mergedTextView(facts: LiveFacts, side: Side): LensView {
  const { activity, text } = facts;
  const edits = facts.edits.flatMap(({ edit }) => (hasSeenEdit(side.seen, edit) ? edit : []));
  // The last write has replaced the whole text with its author's, which came from the last write that the author had seen.
  const kept: Edit[] = [];
  for (const edit of edits.toSorted(compareByWallClock).reverse())
    if (kept.length === 0 || hasSeenEdit(kept.at(-1)!.seen, edit)) kept.push(edit);
  const isKept = new Set(kept.reverse());
  const losses = edits.flatMap((lost) => {
    const winner = kept[firstIndexWhere(kept.length, (index) => compareByWallClock(kept[index]!, lost) > 0)];
    return winner && !isKept.has(lost) ? { lost, winner } : [];
  });
  // The words of each side of the latest partition that has cost any get its colour.
  const loss = losses.findLast(({ lost, winner }) => facts.partitionsBetween(lost, winner));
  const partitions = (loss && facts.partitionsBetween(loss.lost, loss.winner)) ?? [];
  const rivals = partitions.slice(0, MAX_SHOWN_SIDES).sort((a, b) => leftEdgeOf(activity, a) - leftEdgeOf(activity, b));
  const causes = causesOf(losses.map(({ lost, winner }) => conflictOf(facts, lost, winner)));
  const sentence = (): Words => {
    if (edits.length === 0) return say`Type into one text together, and see what three ways of merging make of it.`;
    if (losses.length === 0) return say`No writes were concurrent, so last write wins has lost nothing.`;
    return say`${[causes]} made last write wins lose ${[counted(losses.length, 'edit')]}. Yjs and Automerge merge concurrent edits.`;
  };
  const seenByRivals = loss ? [loss.lost.seen, loss.winner.seen] : [];
  return { says: sentence(), panel: { kind: 'texts', ...text, sides: [side], rivals, seenByRivals } };
}

function mergedListView(facts: LiveFacts, { ids, seen }: Side): LensView {
  const list = facts.listWith([seen]);
  const replicas = enginesOf(facts.activity).map((engine) => {
    const marked = list?.listAt(engine, seen) ?? null;
    if (!list || !marked) return { engine, list: null, storedBytes: 0 };
    const storedBytes = engine === 'lww' ? list.lww.storedBytesAt(seen) : facts.storedBytesOf(engine);
    return { engine, list: marked, storedBytes };
  });
  // A node that has an author's last edit has all of that author's.
  const edits = facts.edits.filter(({ edit }) => hasSeenEdit(seen, edit));
  const lastOfEach = [...new Map(edits.map(({ edit }) => [edit.author.node, edit])).values()];
  const upToDate = lastOfEach.reduce((holders, edit) => facts.holdersOf(edit, holders), ids);
  const behindCount = ids.length - upToDate.length;
  const panel: ReplicasPanel = { kind: 'replicas', replicas, behindCount, nodeCount: ids.length };
  const lww = replicas[0]!.list;
  if (!list || !lww) return { says: say`This page is catching up with the class’s edits.`, panel };
  if (edits.length === 0)
    return { says: say`Each node merges the same list in three ways. Put your thing on it.`, panel };

  const wrong = [...lww.present, ...lww.absent].filter(({ thing, mark }) => mark !== 'right' && !isSharedThing(thing));
  const conflicts = conflictsOf(facts, list, seen, new Set(wrong.map(({ thing }) => thing)));
  const conflict = conflicts.at(-1);
  return {
    says: sentenceOf(lww, conflicts, panel),
    panel,
    ...(conflict && { conflict }),
  };
}

/** For each of these things, how its owner's last move was lost. The newest comes last. */
function conflictsOf(facts: LiveFacts, list: SharedList, seen: VersionVector, things: ReadonlySet<string>) {
  const lostEdits = [...list.lastMovesAt(seen).values()].flatMap(({ thing, edit }) => (things.has(thing) ? edit : []));
  const conflicts: ShownConflict[] = [];
  // Each write builds on one with an earlier timestamp. So a move was beaten by the next write of those that have stayed.
  let winner: Write | null = list.lww.winnerAt(seen);
  for (const lost of lostEdits.sort(compareByWallClock).reverse()) {
    while (winner?.base && compareByWallClock(winner.base.move.edit, lost) > 0) winner = winner.base;
    if (winner && winner.move.edit !== lost) conflicts.unshift(conflictOf(facts, lost, winner.move.edit));
  }
  return conflicts;
}

function conflictOf(facts: LiveFacts, lost: Edit, winning: Edit): ShownConflict {
  const [loser, winner] = [lost.author.node, winning.author.node];
  const headStartMs = facts.madeAt(winning) - facts.madeAt(lost);
  if (headStartMs < -TIMING_ERROR_MS || hasSeenEdit(lost.seen, winning))
    return { loser, winner, cause: 'clock', partitions: [] };
  const wouldHaveArrived =
    headStartMs > hopsBetween(facts.activity, loser, winner) * facts.activity.hopMs + TIMING_ERROR_MS;
  const partitions = wouldHaveArrived ? facts.partitionsBetween(lost, winning) : null;
  return { loser, winner, cause: partitions ? 'partition' : 'concurrency', partitions: partitions ?? [] };
}

/** In a whole grid. Infinity if one of them has left. */
function hopsBetween({ seats }: LiveClass, one: NodeId, other: NodeId): number {
  const [a, b] = [one, other].flatMap((id) => seats.flatMap((seat, number) => (seat.id === id ? placeOf(number) : [])));
  return a && b ? Math.abs(a.column - b.column) + Math.abs(a.row - b.row) : Infinity;
}

/** A partition only makes more edits concurrent, so it's no cause of its own here. */
function causesOf(conflicts: readonly ShownConflict[]): string {
  const clockCount = conflicts.filter(({ cause }) => cause === 'clock').length;
  if (clockCount === 0) return 'Concurrent edits';
  return clockCount === conflicts.length ? 'A wrong clock' : 'Concurrency and a wrong clock';
}

function sentenceOf(lww: MarkedList, conflicts: readonly ShownConflict[], { replicas }: ReplicasPanel): Words {
  const faults = (['missing', 'back'] as const).flatMap((mark) =>
    countOf(lww, mark) > 0 ? `${countOf(lww, mark)} ${mark}` : [],
  );
  const first =
    faults.length === 0
      ? 'Last write wins has the right things on its list.'
      : `${causesOf(conflicts)} left last write wins with ${faults.join(', ')}.`;
  // It only names the libraries that have lost nothing, and agree with the first. The lists say the rest.
  const whole = replicas.flatMap(({ engine, list }) => {
    const isWhole = engine !== 'lww' && list?.absent.length === 0;
    if (!isWhole || countOf(list, 'back') + countOf(list, 'not given') > 0) return [];
    return { name: ENGINE_WORDS[engine].name, duplicateCount: countOf(list, 'duplicate') };
  });
  const duplicateCount = whole[0]?.duplicateCount;
  if (duplicateCount === undefined) return [first];
  const names = listed(whole.flatMap((each) => (each.duplicateCount === duplicateCount ? each.name : [])));
  return duplicateCount === 0
    ? [`${first} ${names} got all of it right${faults.length === 0 ? ', too' : ''}.`]
    : [`${first} ${names} lost nothing, but made ${counted(duplicateCount, 'duplicate')}.`];
}
