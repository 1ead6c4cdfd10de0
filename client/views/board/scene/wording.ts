import type { Wording } from '#src/lesson/board-scene/picture.ts';
import { type Hidden, shownWords } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { secondOfDay, timeOfDay } from '../../words/time-words.ts';
import { legible } from '../drawn-text.ts';

/**
 * How a page formats names, students' texts and times in the board's scene, the guided exercise about merging. `hidden`
 * has the words that the teacher has hidden.
 */
export function sceneWording(hidden: Hidden, nameOf: (id: NodeId) => string | undefined): Wording {
  return {
    nameOf: (id) => nameOf(id) ?? 'somebody',
    textOf: ({ by, text }) => legible(shownWords(hidden, by, text)),
    timeOf: (wallClockMs, isExact) => (isExact ? timeOfDay : secondOfDay)(wallClockMs),
  };
}
