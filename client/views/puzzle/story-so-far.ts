import type { StoryView } from '#src/room/lesson/story.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** A round until the moment when this message leaves: what comes next isn't decided yet. */
export function storySoFar(story: StoryView, number: number): StoryView {
  const next = story.arrows.find((arrow) => arrow.number === number);
  if (next === undefined) return story;
  const { sentAt: now } = next;
  const past = <Any extends { readonly from: Milliseconds; readonly to: Milliseconds }>(all: readonly Any[]): Any[] =>
    all.filter(({ from }) => from < now).map((one) => ({ ...one, to: Math.min(one.to, now) }));
  return {
    ...story,
    rows: story.rows.map((one) => ({ ...one, states: past(one.states), rests: past(one.rests) })),
    splits: past(story.splits),
    arrows: story.arrows.filter((arrow) => (arrow.number ?? Infinity) <= number),
    moments: story.moments.filter(({ at }) => at <= now),
  };
}
