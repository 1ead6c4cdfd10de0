import { type MessageLooks, bodyIfType, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, Thing, TimePicture, ListsPicture } from '../../../room/slides/slide.ts';
import { say, type Words, who } from '../../../room/slides/words.ts';
import { ITEM_COUNT, type LabTypes, FALLACIES, type Fallacy } from './fallacies.ts';

export const request = (from: number, count: number): Thing => ({
  text: count === 1 ? say`item ${from}?` : say`${count} items?`,
  tone: 'blue',
});
const REPLY: Thing = { sign: 'box', tone: 'pink' };

export const shop = (id: string): Actor => ({ id, sign: 'shop', role: say`Shop` });

/** After two round trips, everyone knows how it goes on. */
export const FIRST_REQUESTS = [request(1, 1), request(2, 1)];
export const THE_REST: Thing = { text: say`${ITEM_COUNT - FIRST_REQUESTS.length} more` };

/** One request after the other. A round trip is one unit of time, and `wait` says how long that is. */
export const roundTrips = (shopId: string, customer: Actor, requests: readonly Thing[], wait: Words): TimePicture => ({
  kind: 'time',
  until: FIRST_REQUESTS.length,
  lanes: [
    { actor: shop(shopId), spans: [] },
    { actor: customer, spans: requests.map((_, i) => ({ from: i + 0.1, to: i + 0.9, thing: { text: wait } })) },
  ],
  arrows: requests.flatMap((carries, i) => [
    { from: customer.id, to: shopId, carries, at: i, arrivesAt: i + 0.5 },
    { from: shopId, to: customer.id, carries: REPLY, at: i + 0.5, arrivesAt: i + 1 },
  ]),
});

export const FALLACY_LABELS: { readonly [fallacy in Fallacy]: string } = {
  reliable: 'Messages get lost',
  latency: 'Each message takes time',
  bandwidth: 'Large messages take longer',
  secure: 'An attacker changes messages',
  topology: 'The shop has moved',
  administrator: 'Two administrators disagree',
  cost: 'Sending data costs too much',
  homogeneous: 'Some data has an old format',
};

const BELIEFS: { readonly [fallacy in Fallacy]: Words } = {
  reliable: say`The network is reliable`,
  latency: say`Latency is zero`,
  bandwidth: say`Bandwidth is infinite`,
  secure: say`The network is secure`,
  topology: say`Topology doesn’t change`,
  administrator: say`There is one administrator`,
  cost: say`Transport cost is zero`,
  homogeneous: say`The network is homogeneous`,
};

/** Each belief stands beside the fault that disproves it. */
export function allEight(marked: Fallacy | undefined): ListsPicture {
  const listOf = (title: Words, textOf: (fallacy: Fallacy) => Words) => ({
    title,
    things: FALLACIES.map((fallacy): Thing => ({
      text: textOf(fallacy),
      tone: fallacy === marked ? 'blue' : undefined,
    })),
    moreCount: 0,
  });
  return {
    kind: 'lists',
    lists: [
      listOf(say`Programmers assume …`, (fallacy) => BELIEFS[fallacy]),
      listOf(say`But …`, (fallacy) => [FALLACY_LABELS[fallacy]]),
    ],
  };
}

export const pictures: OwnPictures<LabTypes> = {
  setUp: () =>
    roundTrips('shop', { id: 'you', sign: 'person', role: say`You`, holds: [THE_REST] }, FIRST_REQUESTS, say`wait`),
  topRowCount: 2,
  actorOf: ({ id, indexInGroup, reported: { rightGuessCount } }) =>
    indexInGroup < 2
      ? shop(id)
      : { id, holds: rightGuessCount ? [{ sign: 'yes', text: say`${rightGuessCount} right`, tone: 'good' }] : [] },
  carriedBy: (message) => {
    const body = bodyIfType(message, 'get');
    return body ? request(body.from, body.count) : message.type === 'get-answer' ? REPLY : null;
  },
  // Messages on the projector would give the present fault away, so it only shows the one before.
  ofClass([players, ...otherTeams]) {
    const { lastFallacy: last, revealedCount = 1 } =
      players.findLast(({ reported }) => reported.lastFallacy)?.reported ?? {};
    const key =
      otherTeams.length > 0
        ? say`In blue: what fault ${revealedCount} was in ${who(players[0].id)}’s team`
        : say`In blue: what fault ${revealedCount} was`;
    return [
      {
        title: last ? key : say`The network has another fault each time you fetch. Which of these?`,
        picture: allEight(last),
      },
    ];
  },
};

export const labels: MessageLooks<LabTypes> = {
  get: ({ from, count }) => (count === 1 ? `item ${from}?` : `${count} items?`),
  'get-answer': 'here it is',
};

export const stateLabel = (_id: string, { itemCount }: Partial<LabTypes['reported']>) =>
  itemCount ? 'has the list' : null;
