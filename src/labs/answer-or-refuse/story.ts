import type { NodeId } from '../../vocabulary.ts';
import type { Concept, Message, Report, Story, StoryBuilder } from '../lab.ts';
import { PRICE, type LabTypes } from './clerk.ts';

/** Each answer that a customer got. The price is NaN if the clerk refused. */
export const heardBy = ({ heard }: Report<LabTypes>['reported']) =>
  (heard?.split(', ') ?? []).map((answer) => {
    const [ware, place, price] = answer.split(' ');
    return { ware, place: Number(place), price: Number(price) };
  });
type Heard = ReturnType<typeof heardBy>[number];

/** A customer who was told an old price by one clerk, and turned away by the other. */
export const story: StoryBuilder<LabTypes> = (all, { messages, reports, nameOf }): Story<LabTypes> | string => {
  const [one, other, baker, ...customers] = all;
  const cut = reports.findLast(({ id, reported }) => reported.policy && (id === one.id || id === other.id));
  const newest = baker!.reported.cake ?? PRICE;
  const isOld = ({ ware, price }: Heard) => ware === 'cake' && price < newest;
  const [best] = customers
    .filter(({ reported }) => reported.isDone)
    .map(({ id, reported }) => {
      const heard = heardBy(reported).sort((a, b) => Number(isOld(b)) - Number(isOld(a)));
      const [answered, refused] = [heard.find(({ price }) => price), heard.findLast(({ price }) => !price)];
      const shown = answered && refused ? [answered, refused] : heard.slice(0, 2);
      const complaints = shown.filter((each) => isOld(each) || !each.price).length;
      return { id, reported, shown, complaints, all: heard.length };
    })
    .sort((a, b) => b.complaints - a.complaints || a.all - b.all);
  if (!cut) return 'The line between the clerks was never cut. Play it again.';
  if (!best) return 'No customer had finished asking. Play it again.';

  const customer = nameOf(best.id);
  const last = (type: Message<LabTypes>['type'], from: NodeId, to: NodeId, before: number) =>
    messages.findLast(
      (each) =>
        each.type === type &&
        each.from === from &&
        each.to === to &&
        each.arrivesAt !== null &&
        each.arrivesAt < before + 5,
    );
  const answers = best.shown.flatMap((each) => {
    const nth = heardBy(best.reported).findIndex(({ ware, place }) => ware === each.ware && place === each.place);
    const at = reports.find(({ id, reported }) => id === best.id && heardBy(reported).length > nth)?.at;
    const clerk = all[each.place]?.id;
    if (at === undefined || clerk === undefined) return [];
    const name = nameOf(clerk);
    const answer = last('price-answer', clerk, best.id, at);
    const says = each.price
      ? `${name} tells ${customer} that ${each.ware} costs €${each.price}${isOld(each) ? `. By now, it’s €${newest}` : ', which is right'}.`
      : `${name} refuses to tell ${customer} what ${each.ware} costs${each.ware === 'bread' ? ', though that never changed' : ''}.`;
    return { at, says, messages: [last('price', best.id, clerk, answer?.sentAt ?? 0) ?? [], answer ?? []].flat() };
  });
  const [does, doesOther] = [one, other].map(({ reported }) =>
    reported.policy === 'refuse' ? 'refuses to answer' : 'uses its own list',
  );
  return {
    who: [
      [one.id, 'a clerk'],
      [best.id, 'a customer'],
      [other.id, 'a clerk'],
    ],
    messages: answers.flatMap((each) => each.messages),
    words: { 'price-answer': 'answer' },
    shows: (id, reported) => {
      const { ware = 'cake', price } =
        id === best.id ? (heardBy(reported).at(-1) ?? {}) : { price: reported.policy === 'refuse' ? 0 : reported.cake };
      return price ? `${ware}: €${price}` : price === undefined ? null : 'no answer';
    },
    moments: [
      [
        cut.id,
        cut.at,
        `The line is cut. ${nameOf(one.id)} ${does}, ${does === doesOther ? `and so does ${nameOf(other.id)}` : `${nameOf(other.id)} ${doesOther}`}.`,
      ],
      ...answers.map(({ at, says }) => [best.id, at, says] as const),
    ],
  };
};

export const concept = (): Concept => ({
  name: 'the CAP theorem',
  more: 'PACELC is its longer form, and adds what copies cost while the line works',
  read: 'Abadi, Consistency Tradeoffs in Modern Distributed Database System Design, 2012',
  href: 'https://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf',
});
