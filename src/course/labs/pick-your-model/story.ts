import type { Concept, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { type Assumptions, isLive, isSafe, GUARANTEE_TEXTS } from '../../../lesson/lab-kit/system-models.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './trials.ts';

/**
 * What the projector says after the class has simulated an algorithm under a system model, and the idea that this
 * teaches. `GUARANTEE_TEXTS` has texts for each algorithm, the second of which is its liveness goal.
 */

/** Only used if every run went well. Otherwise, the story of a run that went wrong is shown in its place. */
export const story: StoryBuilder<LabTypes> = (_all, _past, { algorithm }): Story<LabTypes> | string =>
  `Every run reached its goal: ${GUARANTEE_TEXTS[algorithm][1]}.`;

export const concept = (assumptions: Assumptions): Concept => ({
  ...(isSafe(assumptions) && !isLive(assumptions)
    ? { name: 'safety without liveness', more: 'nothing bad ever happens, but the goal may never be reached' }
    : {
        name: 'a system model',
        more: 'it’s the delays and failures that you assume, and guarantees only hold within it',
      }),
  read: 'Safety and liveness properties',
  href: 'https://en.wikipedia.org/wiki/Safety_and_liveness_properties',
  source: ddiaChapter(8),
});
