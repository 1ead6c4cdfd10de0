import type { Concept, PlayerGroup, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  withBar,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { ITEM_COUNT, type LabTypes } from './fallacies.ts';

/**
 * Explains on the projector why fetching a list item by item is slow. The first two players are shops, and the rest are
 * customers. A story is a timeline with up to three `moments`, numbered from 0, each [node, time, caption].
 */

/** The customers' mean time for the list, fetched item by item or in a single call. NaN if none has finished. */
export const meanSecondsOf = (players: PlayerGroup<LabTypes>, field: 'highLatencySeconds' | 'singleCallSeconds') => {
  const times = players.slice(2).flatMap(({ reported }) => reported[field] ?? []);
  return times.reduce((sum, seconds) => sum + seconds, 0) / times.length;
};

/** After three requests, everyone knows how it goes on. */
const DRAWN_REQUEST_COUNT = 3;

/** Shows a customer that only asks for the next item when the last one is there, while latency is high. */
export const story: StoryBuilder<LabTypes> = (players, { messages, reports }): Story<LabTypes> | string => {
  const [shop, , ...customers] = players;
  const customer = customers.find(({ reported }) => reported.highLatencySeconds && reported.singleCallSeconds);
  const highLatencyEndAt =
    reports.find(({ id, reported }) => id === customer?.id && reported.lastFallacy === 'latency')?.at ?? -Infinity;
  const requests = messages.filter(
    ({ type, from, sentAt }) => type === 'get' && from === customer?.id && sentAt < highLatencyEndAt,
  );
  // The first few requests for the slow list, with their replies. A reply's `cause` is its request.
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
    shownNodes: [
      [id, 'a customer'],
      [shop.id, 'the shop'],
    ],
    messages: roundTrips.flatMap(({ get, reply }) => [get, reply]),
    // `withBar` takes an entry, its amount, and the amount that fills a whole bar.
    diagram: tableDiagram({
      title: '',
      columns: ['Waits for a reply', 'Time in all'],
      rows: [
        tableRow(
          `${ITEM_COUNT} small requests`,
          shownFromMoment(0, plainEntry(`${ITEM_COUNT} times`)),
          shownFromMoment(0, withBar(wrongEntry(`${oneByOneSeconds.toFixed(1)} s`), oneByOneSeconds, oneByOneSeconds)),
        ),
        tableRow(
          'One large request',
          shownFromMoment(1, plainEntry('once')),
          shownFromMoment(
            1,
            withBar(highlightedEntry(`${singleSeconds.toFixed(1)} s`), singleSeconds, oneByOneSeconds),
          ),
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
  definition: 'it’s the time that a message takes to arrive, however small it is',
  linkTitle: 'Fallacies of distributed computing',
  href: 'https://en.wikipedia.org/wiki/Fallacies_of_distributed_computing',
});

export const labels: ArrowLabels<LabTypes> = {
  get: ({ from, count }) => (count === 1 ? `item ${from}?` : 'all items?'),
  'get-answer': 'here it is',
};
