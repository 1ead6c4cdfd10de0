import { countText } from '../../../lesson/lab-kit/board-lab.ts';
import { box, boxes, pill, turnTally } from '../../../lesson/lab-kit/board-pictures.ts';
import type { OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { say } from '../../../room/slides/words.ts';
import type { LabTypes } from './typing.ts';

export const OLD_TEXT = pill('the story so far');

const AUTHORS = turnTally<LabTypes>('added to the story', ({ ownLetterCount = 0 }) => ownLetterCount > 0);

export const pictures: OwnPictures<LabTypes> = {
  ...AUTHORS,
  ofClass: (groups, settings) => {
    const title = say`${[countText(totalReported(groups.flat(), 'ownLetterCount'), 'letter')]} typed so far`;
    return AUTHORS.ofClass(groups, settings).map((panel) => ({ ...panel, title }));
  },
  setUp: () =>
    boxes([
      box(say`You save`, [OLD_TEXT, pill('a fox sang', 'blue')]),
      box(say`Another phone saves`, [OLD_TEXT, pill('the king hid', 'pink')]),
    ]),
  ofNode: ({ reported: { ownLetterCount = 0 } }) =>
    boxes([box(say`You have typed`, [pill(countText(ownLetterCount, 'letter'), 'blue')])]),
};

export function stateLabel(
  _id: string,
  { ownLetterCount, ownLostInLww }: Partial<LabTypes['reported']>,
): string | null {
  if (ownLostInLww) return `${ownLostInLww} lost`;
  return ownLetterCount ? `${ownLetterCount} typed` : null;
}
