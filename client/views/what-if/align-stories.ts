import type { StoryView } from '#src/room/lesson/story.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Two endings of one round, on the same scale: the same moment has the same place in both pictures. */
export function alignStories(one: StoryView, other: StoryView): readonly [StoryView, StoryView] {
  // They are the same until the first change, so a message that's in both left at the same time.
  const gaps = one.arrows.flatMap(({ number, sentAt }) => {
    const same = number === undefined ? undefined : other.arrows.find((arrow) => arrow.number === number);
    return same ? [{ number: number!, gap: sentAt - same.sentAt }] : [];
  });
  const { gap } = gaps.sort((a, b) => a.number - b.number)[0] ?? { gap: 0 };
  const moved = [shiftedBy(one, Math.max(0, -gap)), shiftedBy(other, Math.max(0, gap))] as const;
  const lastsMs = Math.max(...moved.map((story) => story.lastsMs));
  return [
    { ...moved[0], lastsMs },
    { ...moved[1], lastsMs },
  ];
}

function shiftedBy(story: StoryView, ms: Milliseconds): StoryView {
  const interval = <Any extends { readonly from: Milliseconds; readonly to: Milliseconds }>(one: Any): Any => ({
    ...one,
    from: one.from + ms,
    to: one.to + ms,
  });
  return {
    ...story,
    lastsMs: story.lastsMs + ms,
    rows: story.rows.map((row) => ({
      ...row,
      states: row.states.map((state) => interval(state)),
      rests: row.rests.map((rest) => interval(rest)),
    })),
    arrows: story.arrows.map((arrow) => ({
      ...arrow,
      sentAt: arrow.sentAt + ms,
      arrivesAt: arrow.arrivesAt === null ? null : arrow.arrivesAt + ms,
    })),
    splits: story.splits.map((split) => interval(split)),
    moments: story.moments.map((moment) => ({ ...moment, at: moment.at + ms })),
  };
}
