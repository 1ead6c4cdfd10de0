import { turnTally } from '../../../lesson/lab-kit/board-pictures.ts';
import type { MessageLooks, OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import type { LabTypes } from './gossip.ts';

export const RUMOUR: Thing = { sign: 'news', text: say`rumour`, tone: 'blue' };
export const ANY_NEWS: Thing = { sign: 'question', text: say`Any news?` };

export const informed = (id: string): Actor => ({ id, tone: 'blue' });

export const pictures: OwnPictures<LabTypes> = {
  setUp: () => ({
    kind: 'stage',
    rows: [
      [{ ...informed('first'), sign: 'person', role: say`knows it` }],
      ['a', 'b', 'c', 'd', 'e', 'f'].map((id) => ({ id, sign: 'person' })),
    ],
    arrows: [{ from: 'first', to: 'b', carries: RUMOUR }],
  }),
  topRowCount: 0,
  ofClass: turnTally<LabTypes>('heard it', ({ rumour }) => Boolean(rumour)).ofClass,
  actorOf: ({ id, reported }) => (reported.rumour ? informed(id) : { id }),
  carriedBy({ type }) {
    if (type === 'tell') return RUMOUR;
    return type === 'ask' ? ANY_NEWS : null;
  },
};

export const labels: MessageLooks<LabTypes> = { ask: 'any news?', tell: ({ round }) => `rumour, round ${round}` };

export function stateLabel(_id: string, { heardInRound, currentRound }: Partial<LabTypes['reported']>): string | null {
  if (typeof heardInRound === 'number') return 'knows it';
  return currentRound ? 'no idea' : null;
}
