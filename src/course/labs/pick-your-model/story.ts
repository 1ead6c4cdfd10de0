import type { Concept, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { type Assumptions, isLive, isSafe, PROMISES } from '../../../lesson/lab-kit/system-models.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './trials.ts';

/** Only used if every run went well. Otherwise, the story of a run that went wrong is shown in its place. */
export const story: StoryBuilder<LabTypes> = (_all, _past, { algorithm }): Story<LabTypes> | string =>
  `Every run reached its goal: ${PROMISES[algorithm][1]}.`;

export const concept = (assumed: Assumptions): Concept => ({
  ...(isSafe(assumed) && !isLive(assumed)
    ? { name: 'safety without liveness', more: 'nothing bad ever happens, but the goal may never be reached' }
    : {
        name: 'a system model',
        more: 'it’s the delays and failures that you assume, and guarantees only hold within it',
      }),
  read: 'Safety and liveness properties',
  href: 'https://en.wikipedia.org/wiki/Safety_and_liveness_properties',
  source: ddiaChapter(8),
});
