import type { Concept, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { type Assumptions, isLive, isSafe, GUARANTEE_TEXTS } from '../../../lesson/lab-kit/system-models.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './trials.ts';

/** What the projector says after the class has simulated an algorithm under a system model, and what that teaches. */

/** Only used if every run went well. Otherwise, the projector shows the timeline of a run that went wrong. */
export const story: StoryBuilder<LabTypes> = (_players, _history, { algorithm }): Story<LabTypes> | string => {
  const [, livenessGoal] = GUARANTEE_TEXTS[algorithm];
  return `Every run reached its goal: ${livenessGoal}.`;
};

export const concept = (assumptions: Assumptions): Concept => ({
  ...(isSafe(assumptions) && !isLive(assumptions)
    ? { name: 'safety without liveness', definition: 'nothing bad ever happens, but the goal may never be reached' }
    : {
        name: 'a system model',
        definition: 'it’s the delays and failures that you assume, and guarantees only hold within it',
      }),
  linkTitle: 'Safety and liveness properties',
  href: 'https://en.wikipedia.org/wiki/Safety_and_liveness_properties',
  citation: ddiaChapter(8),
});
