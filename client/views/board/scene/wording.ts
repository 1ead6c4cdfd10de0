import type { Wording } from '#src/lesson/board-scene/picture.ts';
import { type Hidden, shownWords } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { secondOfDay, timeOfDay } from '../../words/time-words.ts';
import { legible } from '../drawn-text.ts';

/** How a page words names, things and times in the board's scene. */
export function wordingOf(hidden: Hidden, nameOf: (id: NodeId) => string | undefined): Wording {
  return {
    nameOf: (id) => nameOf(id) ?? 'somebody',
    textOf: ({ by, text }) => legible(shownWords(hidden, by, text)),
    timeOf: (wall, isExact) => (isExact ? timeOfDay : secondOfDay)(wall),
  };
}
