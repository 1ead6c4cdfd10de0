import type { Concept, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide } from '../../../lesson/lab-kit/telling.ts';
import type { ChartPicture, Panel, Slide } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import type { Fetch, LatencyFacts } from './facts.ts';
import { ITEM_COUNT, LATENCY_MS, type LabTypes } from './fallacies.ts';
import { FIRST_REQUESTS, request, roundTrips, THE_REST, allEight } from './pictures.ts';

const rounded = (seconds: number, digits: number) => Number(seconds.toFixed(digits));

function staircase({ id, oneByOneSeconds, arrivalsMs }: Fetch): Slide {
  const picture: ChartPicture = {
    kind: 'chart',
    x: { label: say`item`, max: ITEM_COUNT, unit: '' },
    y: { label: say`seconds until it was there`, max: oneByOneSeconds, unit: '' },
    series: [{ as: 'bars', tone: 'pink', points: arrivalsMs.map((ms, i) => [i + 1, ms / 1_000]) }],
    notes: [{ x: ITEM_COUNT, y: oneByOneSeconds, thing: { text: say`last item: ${rounded(oneByOneSeconds, 1)} s` } }],
  };
  return {
    says: say`In one fetch, each message took time, as in our question. ${who(id)} needed ${rounded(oneByOneSeconds, 1)} seconds for the ${ITEM_COUNT} items.`,
    panels: [{ picture }],
  };
}

export function tell({ shop, typical }: LatencyFacts): Slide[] {
  if (!typical || typical.singleCallSeconds >= typical.oneByOneSeconds) return [];
  const { id, singleCallSeconds } = typical;
  const tripSeconds = (2 * LATENCY_MS) / 1_000;
  const leastSeconds = rounded(ITEM_COUNT * tripSeconds, 1);
  const oneByOne: Panel = {
    picture: roundTrips(shop, { id, holds: [THE_REST] }, FIRST_REQUESTS, say`${tripSeconds} s`),
    title: say`Each way takes ${LATENCY_MS / 1_000} s at least`,
    verdict: { says: say`${ITEM_COUNT} × ${tripSeconds} s = ${leastSeconds} s at least` },
  };
  const wider: Panel = {
    ...oneByOne,
    isImagined: true,
    title: say`the link has endless bandwidth`,
    verdict: { says: say`The same trips: still ${leastSeconds} s at least`, tone: 'bad' },
  };
  const atOnce: Panel = {
    picture: roundTrips(
      shop,
      { id, holds: [{ text: say`all done` }] },
      [request(1, ITEM_COUNT)],
      say`${rounded(singleCallSeconds, 3)} s`,
    ),
    verdict: { says: say`One round trip`, tone: 'good' },
  };
  return [
    staircase(typical),
    {
      says: say`A message’s travel time is its latency. ${who(id)} waited for it twice per item. With real links and devices, it all took a bit longer.`,
      panels: [oneByOne],
    },
    {
      says: say`Wouldn’t a wider link (more ‘bandwidth’) help? It carries more at once, but a small message arrives hardly sooner.`,
      panels: [wider],
    },
    {
      says: say`Fewer round trips do help. ${who(id)} also asked for all ${ITEM_COUNT} items at once.`,
      panels: [atOnce],
    },
    {
      says: say`‘Latency is zero’ is one of eight false beliefs about networks. Each fault that you met disproves one.`,
      panels: [{ picture: allEight('latency') }],
    },
    ideaSlide(concept(), oneByOne),
  ];
}

export function tellOne(_facts: LatencyFacts, { reported }: PlayerView<LabTypes>): Words | null {
  const { isSure, rightGuessCount = 0, guessCount, batchSize, batchedSeconds } = reported;
  if (typeof isSure === 'boolean')
    return say`${isSure ? say`A` : say`You were right: a`} shop can’t be sure. A customer who got a changed price asks for the next item just the same.`;
  const score = guessCount
    ? say`You spotted ${rightGuessCount} of ${guessCount} ${guessCount === 1 ? say`fault` : say`faults`}.`
    : null;
  if (!batchSize || !batchedSeconds) return score;
  const batches = say`With ${batchSize} items per request, the list took ${rounded(batchedSeconds, 2)} seconds.`;
  return score ? say`${score} ${batches}` : batches;
}

export const concept = (): Concept => ({
  name: 'latency',
  definition:
    'latency is the time that even the smallest message takes to arrive. If each request waits for the last reply, each pays it twice, whatever the bandwidth',
  usedIn: 'Redis lets clients send many commands without waiting for each reply: pipelining.',
  linkTitle: 'Deutsch, The Eight Fallacies of Distributed Computing',
  href: 'https://nighthacks.com/jag/res/Fallacies.html',
});
