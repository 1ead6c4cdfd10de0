import type { MessageLooks, OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import type { LabTypes } from './ask-all.ts';

export const REQUEST: Thing = { sign: 'question', text: say`request` };
export const REPLY: Thing = { sign: 'letter', text: say`reply`, tone: 'blue' };
export const SLOW: Thing = { sign: 'wait', text: say`slow`, tone: 'bad' };
export const QUICK: Thing = { text: say`quick`, tone: 'good' };

export const pictures: OwnPictures<LabTypes> = {
  setUp: () => {
    const nodes: Actor[] = [
      { id: 'one', sign: 'server', role: say`A node` },
      { id: 'another', sign: 'server', role: say`A node` },
      { id: 'rest', sign: 'people', role: say`All the others` },
    ];
    return {
      kind: 'stage',
      rows: [[{ id: 'asker', sign: 'person', role: say`The asker` }], nodes],
      arrows: nodes.map(({ id }) => ({ from: id, to: 'asker', carries: REPLY })),
    };
  },
  topRowCount: 1,
  legend: [REQUEST, REPLY, { ...SLOW, text: say`was slow at least once` }],
  actorOf: ({ id, indexInGroup, reported: { slowRequestCount, slowReplyCount } }) => {
    const count = slowRequestCount ?? slowReplyCount;
    return {
      id,
      role: indexInGroup === 0 ? say`Asker` : undefined,
      holds: count ? [{ ...SLOW, text: say`${count} slow` }] : [],
    };
  },
  carriedBy: ({ type }) => (type.startsWith('prepare') ? null : type.endsWith('-answer') ? REPLY : REQUEST),
};

export const labels: MessageLooks<LabTypes> = {
  'question-answer': 'reply',
  extra: 'extra question',
  'extra-answer': 'reply',
};

export const stateLabel = (_id: string, { slowRequestCount }: Partial<LabTypes['reported']>) =>
  slowRequestCount ? `${slowRequestCount} slow` : null;
