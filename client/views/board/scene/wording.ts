import type { Wording } from '#src/lesson/board-scene/picture.ts';
import { type Hidden, shownWords } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { timeToTheSecond, timeOfDay } from '../../words/time-words.ts';
import { safeToDraw } from '../drawn-text.ts';

/** Formats names, texts and times for the guided exercise on merging, and masks what the teacher has `hidden`. */
export function sceneWording(hidden: Hidden, nameOf: (id: NodeId) => string | undefined): Wording {
  return {
    nameOf: (id) => nameOf(id) ?? 'somebody',
    textOf: ({ by, text }) => safeToDraw(shownWords(hidden, by, text)),
    timeOf: (wallClockMs, isExact) => (isExact ? timeOfDay : timeToTheSecond)(wallClockMs),
  };
}
