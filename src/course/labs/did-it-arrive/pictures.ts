import { type MessageLooks, type OwnPictures, sumOf } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { FIRST_ORDER, type LabTypes } from './ticket-shop.ts';

export const TICKET: Thing = { sign: 'ticket', text: say`ticket`, tone: 'blue' };

/** Its number is only drawn if the shop looks at it. */
export const orderThing = ({ remembers }: LabTypes['settings'], number = FIRST_ORDER): Thing => ({
  sign: 'letter',
  text: remembers ? say`order #${number}` : say`order`,
});

export const shopActor = (id: string, ...holds: Thing[]): Actor => ({ id, sign: 'shop', role: say`Shop`, holds });

export const pictures: OwnPictures<LabTypes> = {
  setUp: (settings) => ({
    kind: 'stage',
    rows: [[{ id: 'you', sign: 'person', role: say`You` }, shopActor('shop')]],
    arrows: [
      { from: 'you', to: 'shop', carries: orderThing(settings) },
      { from: 'shop', to: 'you', carries: TICKET },
    ],
  }),
  topRowCount: 1,
  legend: [
    { sign: 'letter', text: say`an order` },
    { sign: 'wait', text: say`waits` },
    { ...TICKET, text: say`has a ticket` },
    { sign: 'no', text: say`gave up` },
  ],
  actorOf({ id, indexInGroup, isUp, reported: { attemptCount, hasTicket } }) {
    if (indexInGroup === 0) return { ...shopActor(id), state: isUp ? undefined : 'crashed' };
    if (hasTicket !== undefined) return { id, holds: [hasTicket ? TICKET : { sign: 'no', text: say`gave up` }] };
    return { id, holds: attemptCount ? [{ sign: 'wait', text: say`waits` }] : [] };
  },
  carriedBy: ({ type }, settings) => (type === 'buy' ? orderThing(settings) : TICKET),
  // A ticket on its way would tell a buyer that its order has arrived.
  inPublic: ({ type }) => (type === 'buy' ? { sign: 'letter', text: say`order` } : null),
};

export const labels: MessageLooks<LabTypes> = { buy: ({ attempt }) => (attempt > 1 ? 'buy, again' : 'buy') };

/** The label on a node's row in a timeline. The shop's counts all of its buyers. */
export function stateLabel(_id: string, { ticketsSold, hasTicket }: Partial<LabTypes['reported']>): string | null {
  if (ticketsSold) return `${sumOf(ticketsSold)} sold`;
  return hasTicket === undefined ? null : hasTicket ? 'has a ticket' : 'no ticket';
}
