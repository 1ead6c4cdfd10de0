import type { Concept, Group, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, withBar, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { ITEM_COUNT, type LabTypes } from './fallacies.ts';

/**
 * Explains on the projector why fetching a list item by item is slow. The first two players are shops, and the rest are
 * customers. A story is a timeline with up to three captioned `moments`. `holdings` makes a table, in which
 * `shownAt(n, …)` reveals a cell at moment n.
 */

/** The customers' mean time for the list, fetched item by item or in a single call. NaN if none has finished. */
export const meanSecondsOf = (players: Group<LabTypes>, field: 'highLatencySeconds' | 'singleCallSeconds') => {
  const times = players.slice(2).flatMap(({ reported }) => reported[field] ?? []);
  return times.reduce((sum, seconds) => sum + seconds, 0) / times.length;
};

/** How many requests are drawn. After three, everyone knows how it goes on. */
const DRAWN_REQUEST_COUNT = 3;

/** Shows a customer that only asks for the next item when the last one is there, in the round with high latency. */
export const story: StoryBuilder<LabTypes> = (players, { messages, reports }): Story<LabTypes> | string => {
  const [shop, , ...customers] = players;
  const customer = customers.find(({ reported }) => reported.highLatencySeconds && reported.singleCallSeconds);
  const latencyRoundEndAt =
    reports.find(({ id, reported }) => id === customer?.id && reported.lastFallacy === 'latency')?.at ?? -Infinity;
  const requests = messages.filter(
    ({ type, from, sentAt }) => type === 'get' && from === customer?.id && sentAt < latencyRoundEndAt,
  );
  const roundTrips = requests
    .slice(-ITEM_COUNT)
    .slice(0, DRAWN_REQUEST_COUNT)
    .flatMap((get) => {
      const reply = messages.find(({ type, cause }) => type === 'get-answer' && cause === get);
      return reply?.arrivesAt ? [{ get, reply }] : [];
    });
  const [first, second, third] = roundTrips;
  if (!customer || !first || !second || !third)
    return 'Nobody measured both ways to fetch the list this time. Play it again.';
  const { id } = customer;
  const [oneByOneSeconds, singleSeconds] = [
    meanSecondsOf(players, 'highLatencySeconds'),
    meanSecondsOf(players, 'singleCallSeconds'),
  ];
  return {
    who: [
      [id, 'a customer'],
      [shop.id, 'the shop'],
    ],
    messages: roundTrips.flatMap(({ get, reply }) => [get, reply]),
    diagram: holdings({
      title: '',
      columns: ['Waits for a reply', 'Time in all'],
      rows: [
        row(
          `${ITEM_COUNT} small requests`,
          shownAt(0, plain(`${ITEM_COUNT} times`)),
          shownAt(0, withBar(wrong(`${oneByOneSeconds.toFixed(1)} s`), oneByOneSeconds, oneByOneSeconds)),
        ),
        row(
          'One large request',
          shownAt(1, plain('once')),
          shownAt(1, withBar(marked(`${singleSeconds.toFixed(1)} s`), singleSeconds, oneByOneSeconds)),
        ),
      ],
      verdict: 'Every request has to travel to the shop and back, however little it asks for. These waits add up.',
    }),
    moments: [
      [
        id,
        first.get.sentAt,
        `You asked for one item, waited for the reply, and only then asked for the next: ${ITEM_COUNT} times.`,
      ],
      [id, third.get.sentAt, `With one request for all ${ITEM_COUNT} items, you waited only once.`],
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
