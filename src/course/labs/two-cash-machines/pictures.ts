import { bodyIfType, type MessageLooks, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import { tallyOf } from '../../../lesson/lab-kit/telling.ts';
import type { Actor, StagePicture, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { type LabTypes, ACCOUNT_EUROS, WITHDRAWAL_EUROS } from './account.ts';
import { customersOf } from './facts.ts';

const WAITING: Thing = { sign: 'wait', text: say`still asking` };
const DONE: Thing = { sign: 'yes', text: say`finished` };

export const paidOut = (euros = 0): Thing => ({ text: say`paid €${euros}`, tone: 'blue' });

export const machineWith = (id: string, ...holds: Thing[]): Actor => ({
  id,
  role: say`Cash machine`,
  holds,
});

/** The true balance, which neither machine can see, above the two machines. */
export function bankOf(balance: number, first: Actor, second: Actor): StagePicture {
  const money: Thing =
    balance < 0 ? { text: say`−€${-balance}`, tone: 'bad' } : { text: say`€${balance}`, tone: 'good' };
  return {
    kind: 'stage',
    rows: [[{ id: 'account', sign: 'money', role: say`Really left`, holds: [money] }], [first, second]],
    wallBefore: second.id,
    arrows: [],
  };
}

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ limit }) => {
    const machineOf = (id: string): Actor => ({ ...machineWith(id, { text: say`may pay €${limit}` }), sign: 'server' });
    return bankOf(ACCOUNT_EUROS, machineOf('first'), machineOf('second'));
  },
  topRowCount: 2,
  actorOf: ({ id, indexInGroup }) => (indexInGroup < 2 ? machineWith(id) : { id }),
  secretsOf: ({ indexInGroup, reported: { paid, receivedEuros = 0 } }) => ({
    holds: [indexInGroup < 2 ? paidOut(paid) : { text: say`has €${receivedEuros}` }],
  }),
  carriedBy: (message) => {
    const answer = bodyIfType(message, 'withdraw-answer');
    if (!answer) return null;
    return answer.pays ? { text: say`€${WITHDRAWAL_EUROS}`, tone: 'blue' } : { text: say`no`, tone: 'bad' };
  },
  // The projector shows no money, or a machine could work out what the other has paid.
  ofClass: (groups) => [
    {
      title: say`The customers`,
      picture: tallyOf(groups.flatMap(customersOf), [WAITING, DONE], ({ reported }) =>
        reported.isDone ? DONE : WAITING,
      ),
    },
  ],
};

export const labels: MessageLooks<LabTypes> = {
  withdraw: ({ visit }) => `visit ${visit + 1}: €${WITHDRAWAL_EUROS}?`,
  'withdraw-answer': ({ pays }) => (pays ? `€${WITHDRAWAL_EUROS}` : 'no'),
  compare: 'what did you pay?',
  'compare-answer': ({ paid }) => `I paid €${paid}`,
};

export function stateLabel(
  _id: string,
  { balance, paid, receivedEuros }: Partial<LabTypes['reported']>,
): string | null {
  if (paid === undefined && balance === undefined) return receivedEuros ? `has €${receivedEuros}` : null;
  const money = balance ?? ACCOUNT_EUROS - (paid ?? 0);
  return money < 0 ? `−€${-money}` : `€${money} left`;
}
