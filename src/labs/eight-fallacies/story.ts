import type { Concept, Story, StoryBuilder, Labels } from '../../lab-kit/lab.ts';
import { THINGS, type LabTypes } from './fallacies.ts';

/** How many requests are drawn. After three, everyone knows how it goes on. */
const SHOWN = 3;

/** A customer that only asks for the next item when the last one is there, while each message takes time. */
export const story: StoryBuilder<LabTypes> = (all, { messages, reports, nameOf }): Story<LabTypes> | string => {
  const [shop, , ...customers] = all;
  const measured = customers.find(({ reported }) => reported.latency && reported.oneCall);
  const end = reports.find(({ id, reported }) => id === measured?.id && reported.was === 'latency')?.at ?? -Infinity;
  const gets = messages.filter(({ type, from, sentAt }) => type === 'get' && from === measured?.id && sentAt < end);
  const trips = gets
    .slice(-THINGS)
    .slice(0, SHOWN)
    .flatMap((get) => {
      const reply = messages.find(({ type, cause }) => type === 'get-answer' && cause === get);
      return reply?.arrivesAt ? [{ get, reply }] : [];
    });
  const [first, second, third] = trips;
  if (!measured || !first || !second || !third)
    return 'Nobody measured both ways to fetch the list this time. Play it again.';
  const { id } = measured;
  const name = nameOf(id);
  return {
    who: [
      [id, 'a customer'],
      [shop.id, 'the shop'],
    ],
    messages: trips.flatMap(({ get, reply }) => [get, reply]),
    moments: [
      [
        id,
        first.get.sentAt,
        `${name} requested the first item, and waited for the reply: ${Math.round((1_000 * measured.reported.latency!) / THINGS)} ms on average.`,
      ],
      [id, second.get.sentAt, `Then ${name} requested the next item, and waited again.`],
      [
        id,
        third.get.sentAt,
        `And so on, ${THINGS} times. With a single request for all items, ${name} would have waited only once.`,
      ],
    ],
  };
};

export const concept = (): Concept => ({
  name: 'latency',
  more: 'ignoring it is one of the eight fallacies of distributed computing',
  read: 'Fallacies of distributed computing',
  href: 'https://en.wikipedia.org/wiki/Fallacies_of_distributed_computing',
});

export const labels: Labels<LabTypes> = {
  get: ({ from, count }) => (count === 1 ? `item ${from}?` : 'all items?'),
  'get-answer': 'here it is',
};
