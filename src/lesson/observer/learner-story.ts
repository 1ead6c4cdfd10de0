import type { AnyLab, AnyLabTypes, Group, Past, Story } from '../lab-kit/lab.ts';
import { drawnIn, storyOf, type TracedRound } from '../lab-kit/story.ts';
import { MAX_ROWS, type StoryView } from '../../room/lesson/story.ts';
import type { NodeId } from '../../node/vocabulary.ts';

/**
 * The story of a round for somebody who learns alone: that of their own group, with a row for their own node. If their
 * group has no picture, it's the one that a class would see.
 */
export function learnerStoryOf(
  round: TracedRound,
  groups: readonly Group<AnyLabTypes>[],
  learner: NodeId,
): StoryView | string | null {
  const story: AnyLab['story'] = (group, past, settings) => {
    const told = round.lab.story(group, past, settings);
    if (typeof told === 'string') return told;
    // The group with the most moments is chosen. The others may still lend a panel to its diagram.
    return group.some(({ id }) => id === learner) ? withRowOf(learner, told, past) : { ...told, moments: [] };
  };
  const hasPicture = (told: StoryView | string | null) => typeof told === 'object' && told !== null;
  const forLearner = { ...round, lab: { ...round.lab, story } };
  const own = groups.filter((group) => group.some(({ id }) => id === learner));
  return storyOf(hasPicture(storyOf(forLearner, own)) ? forLearner : round, groups);
}

/** More arrows than this, and than the story had, would bury its point. */
const MAX_ADDED_ARROWS = 6;

/** Adds a node at the bottom. If they're few, it adds its messages of those types that the story is about. */
function withRowOf(id: NodeId, story: Story<AnyLabTypes>, past: Past<AnyLabTypes>): Story<AnyLabTypes> {
  const rows = story.who.map((row) => (typeof row === 'string' ? row : row[0]));
  if (rows.includes(id) || rows.length >= MAX_ROWS) return story;
  const drawn = story.messages.filter(drawnIn(story));
  const withRow = { ...story, who: [...story.who, id] };
  const own = past.messages
    .filter(drawnIn(withRow))
    .filter(({ from, to, type }) => [from, to].includes(id) && drawn.some((message) => message.type === type));
  const areFew = own.length <= Math.max(MAX_ADDED_ARROWS, drawn.length);
  return {
    ...withRow,
    messages: [...story.messages.filter(({ from, to }) => from !== id && to !== id), ...(areFew ? own : [])],
  };
}
