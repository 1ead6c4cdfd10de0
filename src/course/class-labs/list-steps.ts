import { type ClassStep, fieldKey, sideOf } from '../../lesson/lab-kit/class-play.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { editIdOf } from '../../protocols/merge/edit.ts';
import type { ClassRound, Side } from '../../room/activity/class-round.ts';
import { quote, say, type Words } from '../../room/slides/words.ts';
import { offerToAdd, phraseOf, type ThingEdit, thingEdits } from './edits.ts';
import { isPlainList, keptBeforeWall } from './list-facts.ts';
import { listOf, listsOf, ownSlideOf, pillOf, SIDES, unpluggedList, WAYS, writersText } from './pictures.ts';

/** The steps in which a class adds things to a list. */

/** The class gets to know the list, and anybody may unplug, write and come back. */
export const TOGETHER: ClassStep = {
  label: 'Try the list',
  wall: null,
  offers: (round, own) => ({ add: offerToAdd(round, 'together', own) }),
  slide(round, seen) {
    const edits = thingEdits(round, 'together', seen.edits);
    const arrived = edits.filter((edit) => seen.hasArrived(edit));
    const away = edits.filter((edit) => !seen.hasArrived(edit) && seen.wasUnplugged(edit));
    const kept = keptBeforeWall(round, seen);
    const pillsOf = (some: readonly ThingEdit[]) => some.map((edit) => pillOf(phraseOf(edit)));
    const asOneValue = arrived.map((edit) => pillOf(phraseOf(edit), null, !kept?.has(editIdOf(edit))));
    const lostCount = asOneValue.filter(({ isGone }) => isGone).length;
    // The two ways are only compared once somebody has unplugged, written and come back.
    const isCompared = kept !== null && arrived.some((edit) => seen.wasUnplugged(edit));
    const lists = isCompared
      ? [
          listOf(
            WAYS.whole,
            asOneValue.toSorted((a, b) => Number(b.isGone) - Number(a.isGone)),
            {
              note:
                lostCount === 0
                  ? say`Lost: 0`
                  : say`Lost: ${lostCount}. Another node saved without ${[lostCount === 1 ? 'it' : 'them']}`,
            },
          ),
          listOf(WAYS.each, pillsOf(arrived), { note: say`Lost: 0` }),
        ]
      : [listOf(say`Added so far`, pillsOf(arrived))];
    return {
      says: [round.task],
      panels: [
        {
          title: isCompared ? say`A practice list, without a wall` : say`Practice, with a box for each thing`,
          picture: listsOf([...lists, ...unpluggedList(pillsOf(away))]),
          verdict: { says: writersText(seen.awake, edits) },
        },
      ],
    };
  },
  ownSlide(round, own, keptIn) {
    const edits = thingEdits(round, 'together', own.edits);
    const ownEdits = edits.filter(({ author }) => author.node === own.id);
    const kept = isPlainList(round, own.edits) ? keptIn(fieldKey(round, 'together')) : null;
    const lost = ownEdits.findLast((edit) => kept?.has(editIdOf(edit)) === false);
    const usual =
      ownEdits.length > 0
        ? say`Yours is in. What happens if you write while you’re unplugged?`
        : say`Your node passes it on to all that it can reach.`;
    return ownSlideOf(
      lost
        ? say`Where the whole list is one value, your ${quote(phraseOf(lost))} is gone: a list without it has a later time.`
        : usual,
      edits.map((edit) => pillOf(phraseOf(edit))),
    );
  },
};

/** Behind the wall, one side adds things to a new list while the other watches. */
export function turnOf(
  writers: Side,
  { label, says, blueAheadMs = 0 }: { label: string; says: Words; blueAheadMs?: Milliseconds },
): ClassStep {
  const offers: ClassStep['offers'] = (round, own) => ({
    add: sideOf(round, own.id) === writers ? offerToAdd(round, 'apart', own) : null,
  });
  const pillsOf = (round: ClassRound, edits: readonly ThingEdit[]) =>
    edits.map((edit) => pillOf(phraseOf(edit), sideOf(round, edit.author.node)));
  return {
    label,
    wall: { blueAheadMs },
    offers,
    slide(round, seen) {
      const edits = thingEdits(round, 'apart', seen.edits);
      const lists = SIDES.map((side) => {
        const isOnSide = (id: NodeId) => sideOf(round, id) === side;
        const theirs = edits.filter(({ author }) => isOnSide(author.node));
        const note =
          side === writers
            ? writersText(seen.awake.filter(isOnSide), theirs)
            : side === 'pink'
              ? say`Your turn comes next`
              : say`Done`;
        return listOf(
          say`Added on the ${[side]} side`,
          pillsOf(
            round,
            theirs.filter((edit) => !seen.wasUnplugged(edit)),
          ),
          { tone: side, note },
        );
      });
      const away = pillsOf(
        round,
        edits.filter((edit) => seen.wasUnplugged(edit)),
      );
      return {
        says,
        panels: [{ picture: listsOf([...lists, ...unpluggedList(away)], round.wall ? 'wall' : undefined) }],
      };
    },
    ownSlide(round, own) {
      const side = sideOf(round, own.id);
      const inTurn = offers(round, own).add ? say`It’s your side’s turn, on a new list.` : say`Yours is in.`;
      const outOfTurn =
        writers === 'blue' ? say`Think of a thing: the blue side adds first.` : say`Now it’s the pink side’s turn.`;
      const fault =
        side === 'blue' && blueAheadMs > 0
          ? say`Your node’s clock is ${blueAheadMs / 60_000} minutes fast.`
          : say`Your node can’t reach the other side.`;
      return ownSlideOf(
        say`${side === writers ? inTurn : outOfTurn} ${fault}`,
        pillsOf(round, thingEdits(round, 'apart', own.edits)),
        side,
      );
    },
  };
}
