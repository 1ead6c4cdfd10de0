import { bodyIfType, type MessageLooks, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import { tallyOf } from '../../../lesson/lab-kit/telling.ts';
import type { Actor, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { type LabTypes, SHARED_PRICE, NEW_PRICE } from './clerk.ts';
import { customersOf } from './facts.ts';

const REFUSED: Thing = { sign: 'no', text: say`refused`, tone: 'bad' };
const SERVED: Thing = { sign: 'cake', text: say`heard a price` };
const WAITING: Thing = { sign: 'wait', text: say`yet to ask` };

/** Null is a refusal. */
export const priceTag = (price: number | null): Thing =>
  price === null ? REFUSED : { text: say`€${price}`, tone: price === NEW_PRICE ? 'pink' : 'blue' };

export const clerkWith = (id: string, price?: number): Actor => ({
  id,
  role: say`Clerk`,
  holds: price === undefined ? [] : [priceTag(price)],
});

export const pictures: OwnPictures<LabTypes> = {
  setUp: () => ({
    kind: 'stage',
    rows: [
      [
        { id: 'baker', sign: 'cake', role: say`Baker` },
        { id: 'customer', sign: 'person', role: say`Customer` },
      ],
      ['first', 'second'].map((id) => ({ ...clerkWith(id, SHARED_PRICE), sign: 'shop' })),
    ],
    wallBefore: 'second',
    arrows: [
      { from: 'baker', to: 'first', carries: priceTag(NEW_PRICE), fate: 'flying' },
      { from: 'customer', to: 'second', carries: { text: say`price?` }, fate: 'flying' },
    ],
  }),
  topRowCount: 2,
  actorOf: ({ id, indexInGroup }) =>
    indexInGroup < 2 ? clerkWith(id) : { id, role: indexInGroup === 2 ? say`Baker` : say`Customer` },
  secretsOf: ({ reported: { cake } }) => ({ holds: cake === undefined ? [] : [priceTag(cake)] }),
  carriedBy: (message) => {
    const price = bodyIfType(message, 'raise')?.cake ?? bodyIfType(message, 'price-answer')?.price;
    if (price !== undefined) return priceTag(price);
    return bodyIfType(message, 'raise-answer')?.isAccepted === false ? REFUSED : null;
  },
  // The projector shows no price, or a clerk could read there that its own is old.
  ofClass: (groups) => [
    {
      title: say`The customers`,
      picture: tallyOf(
        groups.flatMap(customersOf),
        [WAITING, SERVED, REFUSED],
        ({ reported: { quotes = [], isAsked } }) => {
          if (isAsked || quotes.length === 0) return WAITING;
          return quotes.some(({ price }) => price === null) ? REFUSED : SERVED;
        },
      ),
    },
  ],
};

export const labels: MessageLooks<LabTypes> = {
  raise: ({ cake }) => `cake: €${cake}`,
  'raise-answer': ({ isAccepted }) => (isAccepted ? 'confirmed' : 'I refuse'),
  copy: ({ cake }) => `cake: €${cake}`,
  price: 'price?',
  'price-answer': ({ price }) => (price === null ? 'I refuse' : `€${price}`),
};

export function stateLabel(_id: string, { policy, cake, quotes }: Partial<LabTypes['reported']>): string | null {
  const price = cake ?? quotes?.at(-1)?.price;
  if (policy === 'refuse' || price === null) return 'no answer';
  return price === undefined ? null : `cake: €${price}`;
}
