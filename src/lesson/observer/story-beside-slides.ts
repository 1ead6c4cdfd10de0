import { shortened } from '../../node/trace/shortened.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { MAX_ARROWS, type Timeline } from '../../room/activity/timeline.ts';
import type { Slide } from '../../room/slides/slide.ts';
import { changeStory, pageTextsOf } from '../lab-kit/change-story.ts';
import type { AnyLab, AnyLabTypes, PlayerGroup, PlayerGroups } from '../lab-kit/lab.ts';
import { storyOf, type TracedRound } from '../lab-kit/story.ts';
import { isQuote } from '../../room/slides/words.ts';

/** A moment quotes a student's page, and must leave room for the words around that. */
const MAX_QUOTED_LENGTH = 250;

/**
 * The timeline of a lab that has slides instead of a story: the real round, drawn as ‘What if …?’ draws a simulated one.
 * Rows go first to the nodes that the slides name, and to that of somebody who learns alone. Null if nothing was sent.
 */
export function storyBesideSlides(
  round: TracedRound,
  groups: PlayerGroups<AnyLabTypes>,
  slides: readonly Slide[],
  learner: NodeId | undefined,
): Timeline | null {
  const { lab } = round;
  const namedIds = slides.flatMap(({ says }) =>
    says.flatMap((part) => (typeof part === 'string' || isQuote(part) ? [] : part.node)),
  );
  const featuredIds = learner ? [learner, ...namedIds] : namedIds;
  const shownGroup = groups.find((group) => group.some(({ id }) => id === featuredIds[0])) ?? groups[0];
  // The first node has a special role, such as the server's, even if no sentence names it.
  const featured = shownGroup.filter(({ id }, index) => index === 0 || featuredIds.includes(id));
  const featuredFirst = [...new Set([...featured, ...shownGroup])] as unknown as PlayerGroup<AnyLabTypes>;

  const story: AnyLab['story'] = (group, history, settings) => {
    if (group !== shownGroup) return '';
    const pageTexts = pageTextsOf(lab, settings, group, history)
      .filter(({ id }) => featured.some((player) => player.id === id))
      .sort((a, b) => a.at - b.at)
      .map((page) => ({ ...page, text: shortened(page.text, MAX_QUOTED_LENGTH) }));
    const whole = changeStory(featuredFirst, history, pageTexts, null, null, lab.stateLabel);
    // If messages are left out, the picture ends where they do, or the nodes would seem to have fallen silent.
    const isCutShort = typeof whole !== 'string' && whole.messages.length === MAX_ARROWS;
    return isCutShort ? changeStory(featuredFirst, history, [], null, null, lab.stateLabel) : whole;
  };
  const timeline = storyOf({ ...round, lab: { ...lab, story } }, groups);
  if (timeline === null || typeof timeline === 'string') return null;
  const footnote = `The picture shows the first ${MAX_ARROWS} messages between these nodes.`;
  return timeline.arrows.length === MAX_ARROWS ? { ...timeline, footnote } : timeline;
}
