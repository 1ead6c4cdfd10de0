import { anyOf, between, oneOf, right, type Group, type Lab, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { always, sometimes } from '../../../lesson/lab-kit/property.ts';
import { concept, story, labels } from './story.ts';
import { ATTEMPTS, FATES, ticketShop, type Fate, type LabTypes } from './ticket-shop.ts';

/** How long the shop is down. */
const DOWN_MS = 2_500;

/** Latency of a message: slow enough for a class to follow. */
const LATENCY_MS = 200;

/** A reply that takes this long arrives after the buyer's second request, and before its third. */
const SLOW_REPLY_MS = 1_200;

/**
 * In a class of seven, one round in eight would happen to sell no second ticket. So the first buyer's link loses nothing and is slow instead,
 * which makes it ask exactly twice. A smaller group has too few buyers to spare one.
 */
const hasSlowLink = ({ loss, falls }: LabTypes['settings'], size: number) => loss > 0 && !falls && size > 4;

const isOnSlowLink = ({ place, group }: PlayerView<LabTypes>, settings: LabTypes['settings']) =>
  place === 1 && hasSlowLink(settings, group.length);

/** The mean over all buyers, if one of them may be on the slow link. */
const meanOfBuyers = (settings: LabTypes['settings'], size: number, usual: number, onSlowLink: number) =>
  hasSlowLink(settings, size) ? (onSlowLink + (size - 2) * usual) / (size - 1) : usual;

const buyersOf = ([, ...buyers]: Group<LabTypes>) => buyers;
const soldTo = ([shop]: Group<LabTypes>, { place }: PlayerView<LabTypes>) => shop.reported.sold?.[place] ?? 0;
const allSold = (all: Group<LabTypes>) => buyersOf(all).reduce((sum, buyer) => sum + soldTo(all, buyer), 0);

/** What really happened to a first request that got no reply. */
function fateOf(all: Group<LabTypes>, buyer: PlayerView<LabTypes>, settings: LabTypes['settings']): Fate {
  if (!hasFirstArrived(all, buyer)) return 'request lost';
  return isOnSlowLink(buyer, settings) ? 'answer late' : 'answer lost';
}

const hasFirstArrived = ([shop]: Group<LabTypes>, { place }: PlayerView<LabTypes>) =>
  shop.reported.first?.[place] === true;

const FATE_LABELS: { readonly [fate in Fate]: string } = {
  'request lost': 'My request was lost',
  'shop down': 'The shop was down',
  'answer lost': 'The reply was lost',
  'answer late': 'The reply was late',
  'nobody can know': 'Nobody can know',
};

const times = (count = 0) => (count === 1 ? 'once' : `${count} times`);

const answersFor = (buyers: number) => [`Fewer than ${buyers}`, `${buyers}`, `More than ${buyers}`];

/** The index in `answersFor` of what most rounds show. */
function likeliestAnswer(settings: LabTypes['settings'], buyers: number): number {
  const { loss, remembers, falls } = settings;
  const hitsSomebody = (chance: number) => 1 - (1 - chance) ** buyers > 0.5;
  // With a crash, a buyer has one attempt before it, and one or two after it.
  const neverBuys = falls ? loss ** 2 : loss ** ATTEMPTS;
  // A lost reply makes a buyer buy twice.
  if (!remembers && (hitsSomebody(loss) || hasSlowLink(settings, buyers + 1)) && loss * (1 - loss) > neverBuys)
    return 2;
  return hitsSomebody(neverBuys) ? 0 : 1;
}

/** Whether every buyer has a ticket, or has made the last attempt. */
const haveAllEnded = (all: Group<LabTypes>) => buyersOf(all).every(({ reported }) => reported.hasTicket !== undefined);

export default {
  name: 'did-it-arrive',
  title: 'Did it arrive?',
  protocol: ticketShop,
  settings: {
    loss: oneOf('Messages lost each way', [0, 0.1, 0.3, 0.5], 0.3),
    remembers: oneOf('The shop recognises repeats', [false, true], false),
    falls: oneOf('The shop crashes', [false, true], false),
  },
  variants: {
    'The shop recognises repeats': { remembers: true },
    'The shop crashes and restarts': { falls: true, loss: 0.1 },
    'It crashes, but recognises repeats': { falls: true, loss: 0.1, remembers: true },
  },
  question: (settings, size) => {
    const { loss, remembers, falls } = settings;
    const crash = ` The shop soon crashes, and is back after ${DOWN_MS / 1_000} seconds.`;
    return {
      setup: `${size - 1} of you buy one ticket each. ${loss === 0 ? 'No messages' : `${100 * loss}% of messages`} get lost each way${hasSlowLink(settings, size) ? ', and one link is slow' : ''}. After a second without a reply, you try again, up to ${ATTEMPTS - 1} times.${falls ? crash : ''}${remembers ? ' The shop recognises buyers who try again.' : ''}`,
      question: 'How many tickets will the shop probably sell?',
      answers: answersFor(size - 1).map((text, i) => (i === likeliestAnswer(settings, size - 1) ? right(text) : text)),
    };
  },
  links: ([shop, ...buyers], settings) =>
    buyers.flatMap((buyer) => {
      const { id } = buyer;
      if (!isOnSlowLink(buyer, settings)) return between(shop.id, id, { latencyMs: LATENCY_MS, loss: settings.loss });
      return [
        { from: id, to: shop.id, latencyMs: LATENCY_MS },
        { from: shop.id, to: id, latencyMs: SLOW_REPLY_MS },
      ];
    }),
  choices: {
    fate: { label: (fate) => FATE_LABELS[fate], classmate: (_from, random) => anyOf(FATES, random) },
  },
  script: ({ falls }) => [
    { label: 'Everyone buys a ticket', until: (all) => allSold(all) > 0 || haveAllEnded(all) },
    ...(falls
      ? [
          {
            label: 'The shop crashes and restarts',
            does: (room, [shop]) => room.crash(shop.id, DOWN_MS, { keepDisk: true }),
            until: ([shop]) => shop.upAt !== null && shop.downAt !== null,
          } satisfies ReturnType<Lab<LabTypes>['script']>[number],
        ]
      : []),
    {
      label: 'Buyers without a ticket try again',
      until: haveAllEnded,
    },
    {
      label: 'What happened to your first request?',
      until: (all) => buyersOf(all).every(({ reported }) => reported.asked === 1 || reported.guess !== undefined),
    },
  ],
  live: ([shop]) => [(shop.reported.sold ?? []).reduce((sum, sold) => sum + sold, 0), 'tickets sold'],
  role: ({ place, reported: { asked = 0, hasTicket, guess } }) => {
    if (place === 0) return { title: 'The ticket shop', text: 'You sell a ticket to everyone who asks.' };
    const isAsked = hasTicket !== undefined && asked > 1 && guess === undefined;
    const text = hasTicket
      ? `You have your ticket${asked > 1 ? `, after you tried ${times(asked)}` : ''}.`
      : `You have tried ${times(asked)} and got no reply.`;
    return { title: 'A buyer', text: `${text}${isAsked ? ' What happened to your first request?' : ''}` };
  },
  badge: ({ hasTicket }) => (hasTicket === undefined ? null : hasTicket ? 'green' : 'red'),
  hasResult: (all) => allSold(all) > 0,
  result: ([all]) =>
    all ? `${buyersOf(all).length} of you wanted one ticket each. The shop sold ${allSold(all)}.` : '',
  outcome: ([all]) => answersFor(all[0].group.length - 1)[1 + Math.sign(allSold(all) - buyersOf(all).length)]!,
  story,
  leavesOut: ([all]) =>
    `The picture shows 1 of the ${buyersOf(all).length} buyers. All of them together were sold ${allSold(all)} ${allSold(all) === 1 ? 'ticket' : 'tickets'}.`,
  labels,
  concept,
  personalResult: (self, all) => {
    if (self.place === 0) return `You sold ${allSold(all)} tickets to ${buyersOf(all).length} buyers.`;
    const { asked = 1, hasTicket, guess } = self.reported;
    const got = `You tried ${times(asked)} and got ${hasTicket ? 'a' : 'no'} ticket.`;
    const sold = ` The shop sold you ${soldTo(all, self)}.`;
    const first = hasFirstArrived(all, self) ? 'arrived, but no reply came in time' : 'never arrived';
    const known = guess === 'nobody can know' ? 'You were right: nobody could know.' : 'You couldn’t have known that.';
    return asked === 1 ? got : `${got}${sold} Your first request ${first}. ${known}`;
  },
  properties: () => [
    // The lab's own shop only keeps this if it recognises repeats. A student's shop has to keep it with any settings.
    always('Nobody buys twice', (all) => buyersOf(all).every((buyer) => soldTo(all, buyer) <= 1)),
    sometimes('A buyer gets a ticket', (all) => buyersOf(all).some(({ reported }) => reported.hasTicket)),
  ],
  measures: {
    sold: {
      label: 'Tickets sold per buyer',
      theory: (settings, size) => {
        const { loss, remembers, falls } = settings;
        if (falls) return null;
        if (remembers) return meanOfBuyers(settings, size, 1 - loss ** ATTEMPTS, 1);
        const answered = (1 - loss) ** 2;
        return meanOfBuyers(settings, size, ((1 - loss) * (1 - (1 - answered) ** ATTEMPTS)) / answered, 2);
      },
      limits: () => ({ mayBeLower: true }),
      mean: (all) => buyersOf(all).map((buyer) => soldTo(all, buyer)),
    },
    got: {
      label: 'Buyers who got a ticket',
      theory: (settings, size) =>
        settings.falls ? null : meanOfBuyers(settings, size, 1 - (1 - (1 - settings.loss) ** 2) ** ATTEMPTS, 1),
      limits: ({ loss, falls }) => (falls || loss > 0.3 ? {} : { minMean: 0.9 }),
      share: (all) => buyersOf(all).flatMap(({ reported }) => reported.hasTicket ?? []),
    },
    guessed: {
      label: 'Right guesses about the first request, simulated students included',
      theory: ({ falls }) => (falls ? null : 1 / FATES.length),
      share: (all, settings) =>
        buyersOf(all).flatMap((buyer) => {
          const { guess } = buyer.reported;
          return guess === undefined || guess === 'nobody can know' ? [] : guess === fateOf(all, buyer, settings);
        }),
    },
  },
  explanation:
    'A lost request and a lost reply look the same. If you try again, you may buy twice, unless the shop recognises repeats.',
} satisfies Lab<LabTypes>;
