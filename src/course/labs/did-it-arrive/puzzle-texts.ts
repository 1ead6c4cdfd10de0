import { sumOf } from '../../../lesson/lab-kit/lab.ts';
import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './ticket-shop.ts';

/** How this lab's puzzles describe a round. */

const tickets = (count: number) => (count === 1 ? 'one ticket' : `${count || 'no'} tickets`);

export const salesOf: Required<Puzzle<LabTypes>>['result'] = ([[shop, ...buyers]], nameOf) =>
  buyers
    .map(({ id, place, reported }) => {
      const sold = `The shop sold ${nameOf(id)} ${tickets(shop.reported.sold?.[place] ?? 0)}.`;
      return reported.hasTicket ? sold : `${sold} ${nameOf(id)} gave up without one.`;
    })
    .join(' ');

export const showsTickets: Required<Puzzle<LabTypes>>['shows'] = (_id, { sold, hasTicket }) => {
  if (sold) return `${sumOf(sold)} sold`;
  return hasTicket === undefined ? null : hasTicket ? 'has a ticket' : 'no ticket';
};
