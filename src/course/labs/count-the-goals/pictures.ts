import { box, boxes, pill, repeated, turnTally } from '../../../lesson/lab-kit/board-pictures.ts';
import { bodyIfType, type MessageLooks, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { hasDuplicates } from './facts.ts';
import type { LabTypes } from './goals.ts';

export const goal = (count: number): Thing => pill(`my goal #${count}`, 'blue');

export const pictures: OwnPictures<LabTypes> = {
  ...turnTally<LabTypes>('finished tapping', ({ isDone }) => isDone === true),
  setUp: (settings) => ({
    kind: 'stage',
    rows: [
      [
        { id: 'you', sign: 'person', role: say`You tap`, holds: [pill('score: 4 + 1', 'blue')] },
        { id: 'others', sign: 'people', role: say`The others`, holds: [pill('score: 4')] },
      ],
    ],
    arrows: [
      {
        from: 'you',
        to: 'others',
        carries: pill(hasDuplicates(settings) ? 'add 1' : 'score: 5', 'blue'),
        fate: 'flying',
      },
    ],
  }),
  carriedBy: (message) => {
    const body = bodyIfType(message, 'goal');
    return body ? goal(body.count) : null;
  },
  ofNode: ({ reported: { writtenScores = [], lwwScore = 0, addOneScore } }) =>
    boxes([
      box(say`Your taps`, repeated(pill('+1', 'blue'), writtenScores.length)),
      box(say`The score`, [pill(`${addOneScore ?? lwwScore}`)]),
    ]),
};

export const labels: MessageLooks<LabTypes> = {
  goal: ({ count }) => `my goal number ${count}`,
  total: ({ count }) => `I counted ${count}`,
};

export function stateLabel(_id: string, { addOneScore, lwwScore }: Partial<LabTypes['reported']>): string | null {
  const score = addOneScore ?? lwwScore;
  return score === undefined ? null : `score ${score}`;
}
