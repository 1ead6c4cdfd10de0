import type { TimeFormat } from '../../lesson/lab-kit/class-play.ts';
import { counted, listed } from '../../lesson/lab-kit/wording.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Side } from '../../room/activity/class-round.ts';
import type { Slide, Thing } from '../../room/slides/slide.ts';
import { quote, say, who, type Words } from '../../room/slides/words.ts';
import { type ListFacts, type MergedThing, withFate, wonByClock } from './list-facts.ts';
import { LIBRARY_NAMES } from './merging.ts';
import { countOfThings, listOf, listsOf, pillOf, SIDE_NAMES, SIDES, unpluggedList, WAYS } from './pictures.ts';

/** Tells what became of a list when the wall fell. */

export function durationText(ms: Milliseconds): Words {
  const seconds = Math.round(ms / 1_000);
  if (seconds < 1) return say`a moment`;
  return [seconds < 120 ? counted(seconds, 'second') : counted(Math.round(seconds / 60), 'minute')];
}

export const fatedPill = (thing: MergedThing): Thing => pillOf(thing, thing.side, thing.fate !== 'kept');

const isCutOff = ({ side, wasUnplugged }: MergedThing) => side === null || wasUnplugged;

function headlineOf({ things, winner, rival, summary }: ListFacts): Words {
  if (things.length === 0) return [summary];
  if (!winner)
    return say`Somebody has changed the list from a console, so the wall alone doesn’t explain what is left.`;
  const { length } = withFate(things, 'lost');
  const loss = say`${countOfThings(length)} ${[length === 1 ? 'is' : 'are']} gone.`;
  if (length === 0) return say`The wall fell, and the merge lost nothing: only one list had anything new.`;
  if (!rival || isCutOff(winner) || isCutOff(rival))
    return say`The wall fell. ${who(winner.by)}’s list had the latest time, so it replaced all others. ${loss}`;
  const [winners, losers] = [SIDE_NAMES[winner.side!], [rival.side!]];
  return wonByClock(winner, rival)
    ? say`The wall fell. ${winners} saved first, and its list still replaced the ${losers} one. ${loss}`
    : say`The wall fell. ${winners}’s list had the later time, so it replaced the ${losers} one. ${loss}`;
}

/** The lists that met, and then any things that had been overwritten before. */
export function lastWriteSlides(facts: ListFacts, timeOf: TimeFormat): Slide[] {
  const { things, winner, rival } = facts;
  const met = things.filter(({ fate }) => !winner || fate !== 'overwritten');
  const onSide = (some: readonly MergedThing[], side: Side) =>
    some.filter((thing) => thing.side === side && !isCutOff(thing));
  const isClose = winner !== undefined && rival !== undefined && winner.wallClockMs - rival.wallClockMs < 1_000;
  const lists = SIDES.map((side) => {
    const theirs = onSide(met, side);
    // After tampering, the last thing's time may not be the list's.
    const last = winner && theirs.at(-1);
    const status = !last ? [] : last === winner ? say`: kept` : say`: replaced`;
    return listOf(say`${SIDE_NAMES[side]} list${status}`, theirs.map(fatedPill), {
      tone: side,
      note: last && say`Saved at ${[timeOf(last.wallClockMs, isClose)]}`,
    });
  });
  const arrow = winner?.side === 'blue' ? 'arrow right' : 'arrow left';
  const picture = listsOf(
    [...lists, ...unpluggedList(met.filter(isCutOff).map(fatedPill))],
    winner && rival && !isCutOff(winner) ? arrow : undefined,
  );
  const merge = { says: headlineOf(facts), panels: [{ title: WAYS.whole, picture }] };
  const overwritten = things.filter((thing) => !met.includes(thing));
  if (overwritten.length === 0) return [merge];
  const ownLosses = SIDES.map((side) =>
    listOf(say`Lost within the ${[side]} side`, onSide(overwritten, side).map(fatedPill), { tone: side }),
  );
  return [
    merge,
    {
      says: say`Even before that, you had lost ${countOfThings(overwritten.length)}. If neighbours save at once, or a clock is off, one list replaces the other, too.`,
      panels: [{ title: WAYS.whole, picture: listsOf(ownLosses, 'wall') }],
    },
  ];
}

/** The same edits, merged thing by thing. There's no slide if a console has made that untrue. */
export function eachThingSlides({ things, winner, crdts }: ListFacts): Slide[] {
  const keepers = crdts.filter(({ keptCount }) => keptCount === things.length).map(({ engine }) => engine);
  if (!winner || !keepers.includes('crdt')) return [];
  const libraries = keepers.flatMap((engine) => (engine === 'crdt' ? [] : LIBRARY_NAMES[engine]));
  const note =
    libraries.length > 0
      ? say`Real apps use libraries for this. Given your edits, ${[listed(libraries)]} lost nothing`
      : undefined;
  // The sides alternate, so a list that is cut short shows both.
  const rankOf = (thing: MergedThing) => things.filter(({ side }) => side === thing.side).indexOf(thing);
  const pills = things
    .map((thing) => ({ thing, rank: rankOf(thing) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ thing }) => pillOf(thing, thing.side));
  return [
    {
      says: say`Your nodes also stored each thing as its own value. Merged that way, the same edits lost nothing.`,
      panels: [
        {
          title: WAYS.each,
          picture: listsOf([listOf(say`Kept: ${things.length} of ${countOfThings(things.length)}`, pills, { note })]),
        },
      ],
    },
  ];
}

export function tellOneOfList({ things, winner }: ListFacts, id: NodeId): Words {
  const own = things.filter(({ by }) => by === id);
  if (own.length === 0) return say`You added nothing behind the wall, or it came too late to be counted.`;
  const reasonFor = (thing: MergedThing): Words => {
    if (!winner || thing.fate === 'kept') return [];
    if (thing.fate === 'overwritten') return say`: it lost to another save on your own side`;
    return wonByClock(winner, thing)
      ? say`: ${who(winner.by)} saved ${durationText(thing.at - winner.at)} before you, but that clock showed a later time`
      : say`: ${who(winner.by)}’s list lacked it, and was stamped ${durationText(winner.wallClockMs - thing.wallClockMs)} later`;
  };
  // One reason is enough for a phone's headline.
  const explained = own.findLast(({ fate }) => fate !== 'kept');
  const sentences = own.map(
    (thing) =>
      say`Your ${quote(thing)} is ${[thing.fate === 'kept' ? 'still there' : 'gone']}${thing === explained ? reasonFor(thing) : []}.`,
  );
  return sentences.reduce((all, sentence) => say`${all} ${sentence}`);
}
