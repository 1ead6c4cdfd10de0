import { firstIndexWhere } from '../../../node/trace/by-time.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { LIST_ENGINES, summaryOf } from '../../../protocols/board/shared-list.ts';
import { type EditId, hasSeenEdit, areConcurrent } from '../../../protocols/merge/edit.ts';
import type { VersionVector } from '../../../node/replica.ts';
import { compareByWallClock } from '../../../protocols/merge/last-write-wins.ts';
import type { LiveClass } from '../../../room/live/live-class.ts';
import { placeOf } from '../../../room/live/seating.ts';
import type { Tone } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { counted, listed } from '../../lab-kit/wording.ts';
import type { Addition, LiveFacts } from './live-facts.ts';
import {
  type LossCause,
  type ShownConflict,
  type LensView,
  type ReplicasPanel,
  SHARED_WORDS,
  type ShownThing,
} from './live-view.ts';

/** The lens ‘Merge’ shows each partition's list or text while the class is split, and otherwise what each engine has kept. */

/** Two rows of a card, with room for the count of the rest. */
const MAX_SHOWN_THINGS = 12;

const MAX_SHOWN_SIDES = 3;

const SIDE_TONES = ['blue', 'pink', undefined] as const;

/** This page knows when an edit was made to within this time. Only a larger error is blamed on a clock. */
const TIMING_ERROR_MS: Milliseconds = 500;

interface Side {
  readonly ids: readonly NodeId[];
  readonly seen: VersionVector;
}

export function mergeLens(facts: LiveFacts): LensView {
  const [largest = { ids: [], seen: new Map() }, ...others] = facts.partitions.map((ids): Side => ({
    ids,
    seen: facts.seenBy(ids),
  }));
  // A node that is alone only matters here once it has added something.
  const hasNews = ({ ids: [id], seen }: Side) =>
    facts.additions.some(
      ({ edit, thing }) => thing.by === id && hasSeenEdit(seen, edit) && !hasSeenEdit(largest.seen, edit),
    );
  const apart = others.filter((side) => side.ids.length > 1 || hasNews(side));
  if (apart.length > 0) return splitView(facts, [largest, ...apart]);
  return facts.activity.shares === 'list' ? mergedListView(facts, largest) : mergedTextView(facts, largest);
}

/** Colours are dealt from left to right, so a side keeps its own after the heal. */
const leftEdgeOf = ({ seats }: LiveClass, ids: readonly NodeId[]) =>
  Math.min(...seats.flatMap(({ id }, seat) => (ids.includes(id) ? placeOf(seat).column : [])));

function splitView({ activity, additions, partitions, text }: LiveFacts, apart: readonly Side[]): LensView {
  const shown = apart
    .slice(0, MAX_SHOWN_SIDES)
    .sort((a, b) => leftEdgeOf(activity, a.ids) - leftEdgeOf(activity, b.ids));
  const sides = shown.map(({ ids, seen }, index) => {
    const tone = SIDE_TONES[index];
    const own = additions.filter(({ edit }) => hasSeenEdit(seen, edit));
    const isOnlyHere = ({ edit }: Addition) =>
      apart.every((other) => other.ids === ids || !hasSeenEdit(other.seen, edit));
    const newest = own
      .slice(-MAX_SHOWN_THINGS)
      .map((each) => ({ ...each.thing, tone: isOnlyHere(each) ? tone : undefined }));
    return { ids, tone, thingCount: own.length, newest, hasDiverged: own.some(isOnlyHere) };
  });
  const [, second] = apart;
  const isOneAlone = apart.length === 2 && second!.ids.length === 1;
  const state = isOneAlone
    ? say`${who(second!.ids[0]!)} is cut off, and still accepts writes`
    : say`The class is in ${partitions.length} partitions. Each still accepts writes`;
  return {
    says: sides.some(({ hasDiverged }) => hasDiverged)
      ? say`${state}, so the replicas of the ${[activity.shares]} diverge.`
      : say`${state}: ${[SHARED_WORDS[activity.shares].doIt]} on each side.`,
    panel:
      activity.shares === 'list'
        ? { kind: 'sides', sides }
        : {
            kind: 'texts',
            ...text,
            sides: shown,
            rivals: shown.map(({ ids }) => ids),
            seenByRivals: shown.map(({ seen }) => seen),
          },
    regions: sides,
    held: newestOfEachAuthor(sides.flatMap(({ newest }) => newest.filter(({ tone }) => tone !== undefined))),
  };
}

function mergedTextView(facts: LiveFacts, side: Side): LensView {
  const additions = facts.additions.filter(({ edit }) => hasSeenEdit(side.seen, edit));
  const losses = lossesAmong(facts, additions, keptByLastWrite(additions));
  const { activity, text } = facts;
  const loss = losses.findLast(({ cause }) => cause === 'partition');
  const partitions = loss?.partitions ?? [];
  const seenByRivals = loss?.winner ? [loss.edit.seen, loss.winner.edit.seen] : [];
  const rivals = partitions.slice(0, MAX_SHOWN_SIDES).sort((a, b) => leftEdgeOf(activity, a) - leftEdgeOf(activity, b));
  const merges = losses.length > 0 ? ' Yjs and Automerge merge concurrent edits.' : '';
  return {
    says:
      additions.length === 0
        ? say`Type into one text together, and see what three ways of merging make of it.`
        : say`${lossOf(losses, 'edit')}${[merges]}`,
    panel: { kind: 'texts', ...text, sides: [side], rivals, seenByRivals },
  };
}

/** The last write has replaced the whole text with its author's, which came from the last write that the author had seen. */
function keptByLastWrite(additions: readonly Addition[]): ReadonlySet<EditId> {
  const chain: Addition[] = [];
  for (const addition of additions.toSorted(byTimestamp).reverse())
    if (chain.length === 0 || hasSeenEdit(chain.at(-1)!.edit.seen, addition.edit)) chain.push(addition);
  return new Set(chain.map(({ thing }) => thing.id));
}

function mergedListView(facts: LiveFacts, { ids, seen }: Side): LensView {
  const additions = facts.additions.filter(({ edit }) => hasSeenEdit(seen, edit));
  const things = additions.map(({ thing }) => thing);
  const losses = lossesAmong(facts, additions, facts.replicaAfter('lww', seen) ?? new Set());
  const newestLoss = losses.at(-1);
  const tones = newestLoss?.winner
    ? rivalsOf(facts, additions, newestLoss, newestLoss.winner)
    : new Map<EditId, Tone>();
  const [lww, yjs, automerge] = LIST_ENGINES.map((engine) => {
    const replica = facts.replicaAfter(engine, seen);
    const summary = replica && summaryOf(things, engine, replica, MAX_SHOWN_THINGS);
    return summary && { ...summary, newest: summary.newest.map((each) => ({ ...each, tone: tones.get(each.id) })) };
  });
  // Whoever has an author's last edit has all of that author's.
  const lastOfEach = [...new Map(additions.map(({ edit }) => [edit.author.node, edit])).values()];
  const panel: ReplicasPanel = {
    kind: 'replicas',
    replicas: { lww: lww ?? null, yjs: yjs ?? null, automerge: automerge ?? null },
    isAutomergeReplayed: !facts.activity.phonesRunAutomerge,
    upToDateCount: ids.filter((id) => lastOfEach.every((edit) => facts.has(id, edit))).length,
    nodeCount: ids.length,
  };
  const conflict: ShownConflict | undefined = newestLoss?.winner && {
    loser: newestLoss.thing,
    winner: newestLoss.winner.thing,
    cause: newestLoss.cause,
    partitions: newestLoss.partitions,
  };
  const marked = lww?.newest.filter(({ fate, tone }) => fate === 'lost' || tone !== undefined) ?? [];
  return {
    says:
      things.length === 0
        ? say`Each node merges the same list in three ways. Add a thing, and see which of them keep it.`
        : say`${lossOf(losses, 'thing')}${librariesOf(panel, things.length)}`,
    panel,
    ...(conflict && { conflict }),
    held: newestOfEachAuthor(
      conflict ? [...marked, { ...conflict.winner, tone: tones.get(conflict.winner.id) }] : marked,
    ),
  };
}

/** Colours the things that the loser's side and the winner's have added without hearing of the other. */
function rivalsOf({ activity }: LiveFacts, additions: readonly Addition[], loss: Loss, winner: Addition) {
  const sideOf = ({ thing: { by } }: Addition) => loss.partitions.find((ids) => ids.includes(by)) ?? [by];
  const [losers, winners] = [sideOf(loss), sideOf(winner)];
  const isLoserLeft = leftEdgeOf(activity, losers) <= leftEdgeOf(activity, winners);
  const tones = new Map<EditId, Tone>();
  for (const { edit, thing } of additions) {
    if (losers.includes(thing.by) && areConcurrent(edit, winner.edit))
      tones.set(thing.id, isLoserLeft ? 'blue' : 'pink');
    if (winners.includes(thing.by) && areConcurrent(edit, loss.edit))
      tones.set(thing.id, isLoserLeft ? 'pink' : 'blue');
  }
  return tones;
}

const newestOfEachAuthor = (things: readonly ShownThing[]): ShownThing[] => [
  ...new Map(things.map((thing) => [thing.by, thing])).values(),
];

const CAUSES: { readonly [Name in LossCause]: string } = {
  partition: 'to a partition',
  clock: 'to a wrong clock',
  hops: 'to slow gossip',
  away: 'to a phone’s absence',
  unknown: 'to other writes',
};

/** The sentence has room for this many. */
const MAX_NAMED_CAUSES = 2;

/** A thing that last write wins lacks. */
interface Loss extends Addition, Pick<ShownConflict, 'cause' | 'partitions'> {
  /** The write that has beaten it. Only a liar's edit loses to none. */
  readonly winner?: Addition;
}

function lossesAmong(facts: LiveFacts, additions: readonly Addition[], replica: ReadonlySet<EditId>): Loss[] {
  const kept = additions.filter(({ thing }) => replica.has(thing.id)).sort(byTimestamp);
  return additions.filter(({ thing }) => !replica.has(thing.id)).map((lost) => explain(facts, lost, kept));
}

function lossOf(losses: readonly Loss[], unit: string): Words {
  const causes = losses.map(({ cause }) => cause);
  if (causes.length === 0) return say`No writes were concurrent, so last write wins has lost nothing.`;
  const lost = counted(causes.length, unit);
  const countOf = (cause: LossCause) => causes.filter((each) => each === cause).length;
  // It names the causes of the newest losses, which are those in sight.
  const named = [...new Set(causes.toReversed())].slice(0, MAX_NAMED_CAUSES);
  if (named.length === 1) return say`Last write wins lost ${[`${lost} ${CAUSES[named[0]!]}`]}.`;
  const shares = named.map((cause) => `${countOf(cause)} ${CAUSES[cause]}`).join(', ');
  const isAll = causes.every((cause) => named.includes(cause));
  return say`Last write wins lost ${[`${lost}${isAll ? ':' : ', among them'} ${shares}`]}.`;
}

const byTimestamp = (a: Addition, b: Addition) => compareByWallClock(a.edit, b.edit);

/** Each write appends to the list that its author had. So a lost thing was beaten by the next write that has stayed. */
function explain(facts: LiveFacts, lost: Addition, keptByTimestamp: readonly Addition[]): Loss {
  const next = firstIndexWhere(keptByTimestamp.length, (index) => byTimestamp(keptByTimestamp[index]!, lost) > 0);
  const winner = keptByTimestamp[next];
  // An honest author doesn't leave out the latest write that it has seen.
  if (winner === undefined || hasSeenEdit(winner.edit.seen, lost.edit))
    return { ...lost, cause: 'unknown', partitions: [] };
  const wasReallyLater = facts.madeAt(lost.edit) > facts.madeAt(winner.edit) + TIMING_ERROR_MS;
  if (wasReallyLater || hasSeenEdit(lost.edit.seen, winner.edit))
    return { ...lost, winner, cause: 'clock', partitions: [] };
  const gap = facts.gapBetween(lost.edit, winner.edit);
  return { ...lost, winner, cause: gap.kind, partitions: gap.kind === 'partition' ? gap.partitions : [] };
}

/** Only names the libraries that have every thing. The cards say what the others lack. */
function librariesOf({ replicas: { yjs, automerge } }: ReplicasPanel, thingCount: number): Words {
  const names = Object.entries({ Yjs: yjs, Automerge: automerge }).flatMap(([name, replica]) =>
    replica?.counts.kept === thingCount ? name : [],
  );
  if (names.length === 0) return [];
  return say` ${[listed(names)]} kept ${[thingCount === 1 ? 'it' : thingCount === 2 ? 'both' : `all ${thingCount}`]}.`;
}
