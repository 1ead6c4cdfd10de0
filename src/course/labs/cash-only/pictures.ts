import { type MessageLooks, bodyIfType, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, StagePicture, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { type LabTypes, TILL_COUNT } from './tills.ts';

export const CASH: Thing = { sign: 'money', text: say`cash`, tone: 'blue' };
export const CARD: Thing = { sign: 'card', text: say`card`, tone: 'pink' };
export const CASH_ONLY: Thing = { text: say`cash only`, tone: 'blue' };
export const CARDS_ONLY: Thing = { text: say`cards only`, tone: 'pink' };
export const WORKS: Thing = { sign: 'yes', text: say`works`, tone: 'good' };

export const ANY_CASH_PAYER: Actor = { id: 'customer', sign: 'person', role: say`Customer`, holds: [CASH] };

const bank = (id: string): Actor => ({ id, sign: 'bank', role: say`Bank` });

/**
 * A customer beside the tills, below the silent bank. Each thing says how one till is doing.
 * @param waiting the tills that have asked the bank in vain
 */
export function shopFloor(
  bankId: string,
  customer: Actor,
  working: readonly Thing[],
  waiting: readonly Thing[],
): StagePicture {
  const tills = [...working, ...waiting].map((thing, i): Actor => ({
    id: `till ${i}`,
    sign: 'shop',
    role: say`Till`,
    holds: [thing],
  }));
  return {
    kind: 'stage',
    rows: [[{ ...bank(bankId), state: 'unplugged' }], [customer, ...tills]],
    arrows: tills.slice(working.length).map(({ id }) => ({ from: id, to: bankId, carries: CARD, fate: 'lost' })),
  };
}

export const withBulkhead = (floor: StagePicture): StagePicture => ({
  ...floor,
  wallBefore: floor.rows.flat().at(-1)?.id,
});

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ guard }) =>
    guard === 'a till for cards'
      ? shopFloor('bank', ANY_CASH_PAYER, [CASH_ONLY, CASH_ONLY], [CARDS_ONLY])
      : shopFloor('bank', ANY_CASH_PAYER, [WORKS, WORKS], [{ sign: 'wait', text: say`waits` }]),
  topRowCount: 2,
  legend: [
    { ...CASH, text: say`pays cash` },
    { ...CARD, text: say`pays by card` },
  ],
  actorOf: ({ id, indexInGroup, reported: { hasSign, stuckTillCount, payment, isServed } }) => {
    if (indexInGroup === 1) return bank(id);
    if (indexInGroup > 1)
      return { id, tone: isServed === false ? 'bad' : undefined, holds: payment && [payment === 'cash' ? CASH : CARD] };
    const tills: Thing = stuckTillCount
      ? { text: say`${stuckTillCount} stuck`, tone: 'bad' }
      : { text: say`${TILL_COUNT} tills` };
    return { id, sign: 'shop', role: say`Shop`, holds: [hasSign ? CASH_ONLY : tills] };
  },
  secretsOf: ({ reported }) => (reported.isSilent ? { state: 'unplugged' } : {}),
  carriedBy: (message) => {
    const payment = message.type === 'charge' ? 'card' : bodyIfType(message, 'buy')?.payment;
    return payment ? { cash: CASH, card: CARD }[payment] : null;
  },
};

export const labels: MessageLooks<LabTypes> = {
  buy: ({ payment }) => (payment === 'cash' ? 'with cash' : 'by card'),
  'buy-answer': ({ isSold }) => (isSold ? 'sold' : 'not sold'),
  charge: 'is this card good?',
  'charge-answer': 'yes',
};

export function stateLabel(_id: string, { hasSign, stuckTillCount, isServed }: Partial<LabTypes['reported']>) {
  if (hasSign) return 'cash only';
  if (stuckTillCount) return `${stuckTillCount} of ${TILL_COUNT} stuck`;
  return isServed === false ? 'not served' : null;
}
