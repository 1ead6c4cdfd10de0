import { type MessageLooks, bodyIfType, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import type { LabTypes } from './count-votes.ts';
import { SLOW_BOX_SECONDS } from './facts.ts';

export const boxNumber = (box: number): Thing => ({ sign: 'box', text: say`box ${box + 1}`, tone: 'blue' });
export const VOTES: Thing = { sign: 'letter', text: say`votes` };
export const IDLE: Thing = { sign: 'coffee', text: say`idle` };

export const office = (id: string): Actor => ({ id, sign: 'bank', role: say`Office` });

export const pictures: OwnPictures<LabTypes> = {
  setUp: () => ({
    kind: 'stage',
    rows: [
      [office('office')],
      [
        { id: 'fast', sign: 'people', role: say`Most phones: 1 s a box` },
        { id: 'slow', sign: 'person', role: say`One phone: ${SLOW_BOX_SECONDS} s a box` },
      ],
    ],
    arrows: ['fast', 'slow'].map((to) => ({
      from: 'office',
      to,
      carries: { sign: 'box', text: say`boxes`, tone: 'blue' },
    })),
  }),
  topRowCount: 1,
  legend: [
    { sign: 'box', text: say`a box to count`, tone: 'blue' },
    { ...VOTES, text: say`its result` },
    { ...IDLE, text: say`has nothing to do` },
  ],
  actorOf: ({ id, indexInGroup, reported: { box, countedBoxes = 0 } }) => {
    if (indexInGroup === 0) return { ...office(id), holds: [{ text: say`${countedBoxes} counted` }] };
    return { id, holds: [typeof box === 'number' ? boxNumber(box) : IDLE] };
  },
  carriedBy: (message) => {
    const body = bodyIfType(message, 'count');
    return body ? boxNumber(body.box) : message.type === 'count-answer' ? VOTES : null;
  },
};

export const labels: MessageLooks<LabTypes> = { count: ({ box }) => `box ${box + 1}`, 'count-answer': 'done' };

export const stateLabel = (_id: string, { box }: Partial<LabTypes['reported']>) =>
  box === undefined ? null : box === null ? 'no box left' : 'counting';
