import {
  type ClassFacts,
  type ClassSeen,
  type ComparedCrdt,
  type MergedCrdts,
  fieldKey,
  sideOf,
} from '../../lesson/lab-kit/class-play.ts';
import { counted } from '../../lesson/lab-kit/wording.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { type Edit, editIdOf, fieldKindOf, hasSeenEdit } from '../../protocols/merge/edit.ts';
import { merge } from '../../node/clocks/vector-clock.ts';
import { type ReplicaKey, replicaKeyOf } from '../../node/replica.ts';
import { editsIn } from '../../protocols/merge/engine.ts';
import { compareByWallClock } from '../../protocols/merge/last-write-wins.ts';
import type { ClassRound, Side } from '../../room/activity/class-round.ts';
import type { AuthoredText } from '../../room/hidden.ts';
import { phraseOf, thingEdits } from './edits.ts';
import { lastWriteWinsOf, readEach } from './merging.ts';

/** What became of the things that two sides have added to one list. */

export interface MergedThing extends AuthoredText {
  /** Null for a latecomer who wrote from the console, before they had a side. */
  readonly side: Side | null;
  readonly wasUnplugged: boolean;
  /** When it was written, by its author's clock. */
  readonly wallClockMs: Milliseconds;
  /** When it was really written. */
  readonly at: Milliseconds;
  /** Under last write wins. A `lost` thing disappeared in the merge, and an `overwritten` one on its own side. */
  readonly fate: 'kept' | 'lost' | 'overwritten';
}

export interface ListFacts extends ClassFacts {
  /** The oldest first, by their authors' clocks. */
  readonly things: readonly MergedThing[];
  /** The write whose list was kept. Undefined if nobody wrote, or if a console has done more than add things. */
  readonly winner: MergedThing | undefined;
  /** The write with the latest timestamp on the other side of the wall, if that was lost. */
  readonly rival: MergedThing | undefined;
  /** How many of the things each CRDT has kept. */
  readonly crdts: readonly { readonly engine: ComparedCrdt; readonly keptCount: number }[];
}

/** The real times of edits on different phones are only estimates, so smaller differences than this mean nothing. */
const CLEARLY_EARLIER_MS: Milliseconds = 1_000;

export const wonByClock = (winner: MergedThing, loser: MergedThing): boolean =>
  winner.at < loser.at - CLEARLY_EARLIER_MS;

export const withFate = (things: readonly MergedThing[], wanted: MergedThing['fate']) =>
  things.filter(({ fate }) => fate === wanted);

/** A console can also write to a set or a text with the list's key. */
const isOfList = (key: string, { action }: Edit) => action.key === key && fieldKindOf(action) === 'list';

export const editsBehindWall = (round: ClassRound, edits: readonly Edit[]) => thingEdits(round, 'apart', edits);

/** @param answerOf the answer to the lab's question that these two writes show, if any */
export function* analyseList(
  round: ClassRound,
  seen: ClassSeen,
  merged: MergedCrdts,
  answerOf: (winner: MergedThing, rival: MergedThing) => string | null,
): Generator<void, ListFacts> {
  const things = yield* mergedThingsOf(round, seen);
  const crdts = readEach(merged, (engine) => ({
    keptCount: editsIn(engine, 'list', fieldKey(round, 'apart')).size,
  }));
  // With the lab's own buttons, the thing with the latest timestamp is always kept.
  const winner = things.at(-1)?.fate === 'kept' ? things.at(-1) : undefined;
  const lastAcross = winner?.side ? things.findLast(({ side }) => side !== null && side !== winner.side) : undefined;
  const rival = lastAcross?.fate === 'lost' ? lastAcross : undefined;
  return {
    things,
    winner,
    rival,
    crdts,
    authors: things.map(({ by }) => by),
    outcome: winner && rival ? answerOf(winner, rival) : null,
    summary:
      things.length === 0
        ? 'No things from the partition have arrived, so there was nothing to merge.'
        : `Last write wins kept ${withFate(things, 'kept').length} of ${counted(things.length, 'thing')}.`,
  };
}

function* mergedThingsOf(round: ClassRound, seen: ClassSeen): Generator<void, MergedThing[]> {
  const key = fieldKey(round, 'apart');
  const edits = editsBehindWall(round, seen.edits);
  const records = seen.records.filter(({ edit }) => isOfList(key, edit));
  const sideOfEdit = ({ author }: Edit) => sideOf(round, author.node);
  const mergedList = editsIn(yield* lastWriteWinsOf(records), 'list', key);

  function* listOfSide(side: Side) {
    const known = new Map<ReplicaKey, number>();
    for (const edit of edits) if (sideOfEdit(edit) === side && !seen.wasUnplugged(edit)) merge(known, edit.seen);
    // No edit crosses the wall, whatever an author claims to have seen.
    const ofSide = records.filter(({ edit }) => sideOfEdit(edit) === side && hasSeenEdit(known, edit));
    return editsIn(yield* lastWriteWinsOf(ofSide), 'list', key);
  }
  const sideLists = { blue: yield* listOfSide('blue'), pink: yield* listOfSide('pink') };
  const firstEdits = [...new Map(records.toReversed().map(({ edit }) => [replicaKeyOf(edit.author), edit])).values()];

  const fateOf = (edit: Edit): MergedThing['fate'] => {
    const side = sideOfEdit(edit);
    if (mergedList.has(editIdOf(edit))) return 'kept';
    if (side === null || seen.wasUnplugged(edit) || sideLists[side].has(editIdOf(edit))) return 'lost';
    // A console can write to this list before the wall. A side's own edits then don't say what its list was.
    return firstEdits.some((other) => sideOfEdit(other) !== side && hasSeenEdit(edit.seen, other))
      ? 'lost'
      : 'overwritten';
  };
  return edits.toSorted(compareByWallClock).map((edit) => ({
    ...phraseOf(edit),
    side: sideOfEdit(edit),
    wasUnplugged: seen.wasUnplugged(edit),
    wallClockMs: edit.wallClockMs,
    at: seen.madeAt(edit),
    fate: fateOf(edit),
  }));
}
