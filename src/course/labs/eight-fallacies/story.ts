import type { Concept, Group, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, withBar, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { THINGS, type LabTypes } from './fallacies.ts';

/** The mean of all customers; NaN if none has finished. */
export const meanOf = (all: Group<LabTypes>, field: 'latency' | 'oneCall') => {
  const each = all.slice(2).flatMap(({ reported }) => reported[field] ?? []);
  return each.reduce((sum, one) => sum + one, 0) / each.length;
};

/** How many requests are drawn. After three, everyone knows how it goes on. */
const SHOWN = 3;

/** A customer that only asks for the next item when the last one is there, while each message takes time. */
export const story: StoryBuilder<LabTypes> = (all, { messages, reports }): Story<LabTypes> | string => {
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
  const [each, single] = [meanOf(all, 'latency'), meanOf(all, 'oneCall')];
  return {
    who: [
      [id, 'a customer'],
      [shop.id, 'the shop'],
    ],
    messages: trips.flatMap(({ get, reply }) => [get, reply]),
    diagram: holdings({
      title: '',
      columns: ['Waits for a reply', 'Time in all'],
      rows: [
        row(
          `${THINGS} small requests`,
          shownAt(0, plain(`${THINGS} times`)),
          shownAt(0, withBar(wrong(`${each.toFixed(1)} s`), each, each)),
        ),
        row(
          'One large request',
          shownAt(1, plain('once')),
          shownAt(1, withBar(marked(`${single.toFixed(1)} s`), single, each)),
        ),
      ],
      verdict: 'Every request has to travel to the shop and back, however little it asks for. These waits add up.',
    }),
    moments: [
      [
        id,
        first.get.sentAt,
        `You asked for one item, waited for the reply, and only then asked for the next: ${THINGS} times.`,
      ],
      [id, third.get.sentAt, `With one request for all ${THINGS} items, you waited only once.`],
    ],
  };
};

export const concept = (): Concept => ({
  name: 'latency',
  more: 'it’s the time that a message takes to arrive, however small it is',
  read: 'Fallacies of distributed computing',
  href: 'https://en.wikipedia.org/wiki/Fallacies_of_distributed_computing',
});

export const labels: Labels<LabTypes> = {
  get: ({ from, count }) => (count === 1 ? `item ${from}?` : 'all items?'),
  'get-answer': 'here it is',
};
