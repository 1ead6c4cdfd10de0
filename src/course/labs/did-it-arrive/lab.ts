import {
  pickRandom,
  linkRulesBetween,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { always, sometimes } from '../../../lesson/lab-kit/property.ts';
import { concept, story, labels } from './story.ts';
import { MAX_ATTEMPTS, SILENCE_CAUSES, ticketShop, type SilenceGuess, type LabTypes } from './ticket-shop.ts';

/**
 * Describes the lab ‘Did it arrive?’, on retries and idempotence (`ticket-shop.ts`). Buyers ask a shop for a ticket
 * over lossy links. The shop may deduplicate requests (the setting `remembers`), and may crash (`falls`). Player 0 is
 * the shop, and the rest are buyers. `size` counts them all.
 */

const SHOP_DOWN_MS = 2_500;

/** Latency of a message: slow enough for a class to follow. */
const LATENCY_MS = 200;

/** A reply that takes this long arrives after the buyer's second request, and before its third. */
const SLOW_REPLY_MS = 1_200;

/**
 * The lab is meant to show a ticket that is sold twice, but with random loss alone, a class of seven would see none in
 * one round out of eight. So the first buyer's link loses nothing and is slow instead, which makes that buyer ask
 * exactly twice. A group of up to four has too few buyers to spare one.
 */
const hasSlowLink = ({ loss, falls }: LabTypes['settings'], size: number) => loss > 0 && !falls && size > 4;

const isOnSlowLink = ({ indexInGroup, group }: PlayerView<LabTypes>, settings: LabTypes['settings']) =>
  indexInGroup === 1 && hasSlowLink(settings, group.length);

/** The mean over all buyers, if one of them may be on the slow link. */
const meanOfBuyers = (settings: LabTypes['settings'], size: number, onNormalLink: number, onSlowLink: number) =>
  hasSlowLink(settings, size) ? (onSlowLink + (size - 2) * onNormalLink) / (size - 1) : onNormalLink;

const buyersOf = ([, ...buyers]: PlayerGroup<LabTypes>) => buyers;
const soldTo = ([shop]: PlayerGroup<LabTypes>, { indexInGroup }: PlayerView<LabTypes>) =>
  shop.reported.ticketsSold?.[indexInGroup] ?? 0;
const totalSold = (players: PlayerGroup<LabTypes>) =>
  buyersOf(players).reduce((sum, buyer) => sum + soldTo(players, buyer), 0);

/** What really happened to a first request that got no reply. */
function trueCauseOf(
  players: PlayerGroup<LabTypes>,
  buyer: PlayerView<LabTypes>,
  settings: LabTypes['settings'],
): SilenceGuess {
  if (!hasFirstRequestArrived(players, buyer)) return 'request lost';
  return isOnSlowLink(buyer, settings) ? 'answer late' : 'answer lost';
}

const hasFirstRequestArrived = ([shop]: PlayerGroup<LabTypes>, { indexInGroup }: PlayerView<LabTypes>) =>
  shop.reported.firstRequestArrived?.[indexInGroup] === true;

const GUESS_LABELS: { readonly [guess in SilenceGuess]: string } = {
  'request lost': 'My request was lost',
  'shop down': 'The shop was down',
  'answer lost': 'The reply was lost',
  'answer late': 'The reply was late',
  'nobody can know': 'Nobody can know',
};

const timesText = (count = 0) => (count === 1 ? 'once' : `${count} times`);

const answersFor = (buyerCount: number) => [`Fewer than ${buyerCount}`, `${buyerCount}`, `More than ${buyerCount}`];

/** The answer that most rounds show: 0 for fewer tickets than buyers, 1 for as many, and 2 for more. */
function likeliestAnswer(settings: LabTypes['settings'], buyerCount: number): number {
  const { loss, remembers, falls } = settings;
  const probablyHitsSomebody = (chance: number) => 1 - (1 - chance) ** buyerCount > 0.5;
  // With a crash, a buyer has one attempt before it, and one or two after it.
  const noSaleChance = falls ? loss ** 2 : loss ** MAX_ATTEMPTS;
  // A lost reply makes a buyer buy twice.
  if (
    !remembers &&
    (probablyHitsSomebody(loss) || hasSlowLink(settings, buyerCount + 1)) &&
    loss * (1 - loss) > noSaleChance
  )
    return 2;
  return probablyHitsSomebody(noSaleChance) ? 0 : 1;
}

/** Whether every buyer has a ticket, or has made the last attempt. */
const haveAllEnded = (players: PlayerGroup<LabTypes>) =>
  buyersOf(players).every(({ reported }) => reported.hasTicket !== undefined);

export default {
  name: 'did-it-arrive',
  title: 'Did it arrive?',
  protocol: ticketShop,
  settings: {
    loss: settingWithDefault('Messages lost each way', [0, 0.1, 0.3, 0.5], 0.3),
    remembers: settingWithDefault('The shop recognises repeats', [false, true], false),
    falls: settingWithDefault('The shop crashes', [false, true], false),
  },
  variants: {
    'The shop recognises repeats': { remembers: true },
    'The shop crashes and restarts': { falls: true, loss: 0.1 },
    'It crashes, but recognises repeats': { falls: true, loss: 0.1, remembers: true },
  },
  question: (settings, size) => {
    const { loss, remembers, falls } = settings;
    const crashText = ` The shop soon crashes, and is back after ${SHOP_DOWN_MS / 1_000} seconds.`;
    return {
      setup: `${size - 1} of you buy one ticket each. ${loss === 0 ? 'No messages' : `${100 * loss}% of messages`} get lost each way${hasSlowLink(settings, size) ? ', and one link is slow' : ''}. After a second without a reply, you try again, up to ${MAX_ATTEMPTS - 1} times.${falls ? crashText : ''}${remembers ? ' The shop recognises buyers who try again.' : ''}`,
      question: 'How many tickets will the shop probably sell?',
      answers: answersFor(size - 1).map((text, i) =>
        i === likeliestAnswer(settings, size - 1) ? markedRight(text) : text,
      ),
    };
  },
  links: ([shop, ...buyers], settings) =>
    buyers.flatMap((buyer) => {
      const { id } = buyer;
      if (!isOnSlowLink(buyer, settings))
        return linkRulesBetween(shop.id, id, { latencyMs: LATENCY_MS, loss: settings.loss });
      return [
        { from: id, to: shop.id, latencyMs: LATENCY_MS },
        { from: shop.id, to: id, latencyMs: SLOW_REPLY_MS },
      ];
    }),
  choices: {
    // A buyer's guess at what became of its first request.
    fate: {
      label: (guess) => GUESS_LABELS[guess],
      simulatedChoice: (_from, random) => pickRandom(SILENCE_CAUSES, random),
    },
  },
  script: ({ falls }) => [
    { label: 'Everyone buys a ticket', until: (players) => totalSold(players) > 0 || haveAllEnded(players) },
    ...(falls
      ? [
          {
            label: 'The shop crashes and restarts',
            onStart: (orders, [shop]) => orders.crash(shop.id, SHOP_DOWN_MS, { keepDisk: true }),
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
      until: (players) =>
        buyersOf(players).every(({ reported }) => reported.attemptCount === 1 || reported.guess !== undefined),
    },
  ],
  // The number that the projector shows during the round, and its label.
  live: ([shop]) => [(shop.reported.ticketsSold ?? []).reduce((sum, count) => sum + count, 0), 'tickets sold'],
  role: ({ indexInGroup, reported: { attemptCount = 0, hasTicket, guess } }) => {
    if (indexInGroup === 0) return { title: 'The ticket shop', text: 'You sell a ticket to everyone who asks.' };
    const mustGuess = hasTicket !== undefined && attemptCount > 1 && guess === undefined;
    const text = hasTicket
      ? `You have your ticket${attemptCount > 1 ? `, after you tried ${timesText(attemptCount)}` : ''}.`
      : `You have tried ${timesText(attemptCount)} and got no reply.`;
    return { title: 'A buyer', text: `${text}${mustGuess ? ' What happened to your first request?' : ''}` };
  },
  badge: ({ hasTicket }) => (hasTicket === undefined ? null : hasTicket ? 'green' : 'red'),
  hasEarlyResult: (players) => totalSold(players) > 0,
  result: ([players]) =>
    players ? `${buyersOf(players).length} of you wanted one ticket each. The shop sold ${totalSold(players)}.` : '',
  // Which of the question's answers came true.
  outcome: ([players]) =>
    answersFor(players[0].group.length - 1)[1 + Math.sign(totalSold(players) - buyersOf(players).length)]!,
  story,
  pictureFootnote: ([players]) =>
    `The picture shows 1 of the ${buyersOf(players).length} buyers. All of them together were sold ${totalSold(players)} ${totalSold(players) === 1 ? 'ticket' : 'tickets'}.`,
  labels,
  concept,
  personalResult: (self, players) => {
    if (self.indexInGroup === 0) return `You sold ${totalSold(players)} tickets to ${buyersOf(players).length} buyers.`;
    const { attemptCount = 1, hasTicket, guess } = self.reported;
    const attemptsText = `You tried ${timesText(attemptCount)} and got ${hasTicket ? 'a' : 'no'} ticket.`;
    const soldText = ` The shop sold you ${soldTo(players, self)}.`;
    const firstRequestText = hasFirstRequestArrived(players, self)
      ? 'arrived, but no reply came in time'
      : 'never arrived';
    const guessText =
      guess === 'nobody can know'
        ? 'You were right: nobody could know.'
        : `${guess ? 'You couldn’t' : 'Nobody could'} have known that.`;
    return attemptCount === 1
      ? attemptsText
      : `${attemptsText}${soldText} Your first request ${firstRequestText}. ${guessText}`;
  },
  properties: () => [
    // With the built-in shop, this only holds if it deduplicates. With a student's shop, it must hold in every variant.
    always('Nobody buys twice', (players) => buyersOf(players).every((buyer) => soldTo(players, buyer) <= 1)),
    sometimes('A buyer gets a ticket', (players) => buyersOf(players).some(({ reported }) => reported.hasTicket)),
  ],
  measures: {
    sold: {
      label: 'Tickets sold per buyer',
      theory: (settings, size) => {
        const { loss, remembers, falls } = settings;
        if (falls) return null;
        // A shop that deduplicates sells one ticket, unless every request is lost.
        if (remembers) return meanOfBuyers(settings, size, 1 - loss ** MAX_ATTEMPTS, 1);
        // Otherwise it sells one for each request that arrives, and a buyer tries until a round trip succeeds. The
        // buyer on the slow link always gets 2.
        const roundTripChance = (1 - loss) ** 2;
        return meanOfBuyers(
          settings,
          size,
          ((1 - loss) * (1 - (1 - roundTripChance) ** MAX_ATTEMPTS)) / roundTripChance,
          2,
        );
      },
      studentCodeLimits: () => ({ mayBeBelowTheory: true }),
      mean: (players) => buyersOf(players).map((buyer) => soldTo(players, buyer)),
    },
    got: {
      label: 'Buyers who got a ticket',
      theory: (settings, size) =>
        settings.falls ? null : meanOfBuyers(settings, size, 1 - (1 - (1 - settings.loss) ** 2) ** MAX_ATTEMPTS, 1),
      // A student's protocol must get tickets to 90% of the buyers, except with a crash or heavy loss.
      studentCodeLimits: ({ loss, falls }) => (falls || loss > 0.3 ? {} : { minMean: 0.9 }),
      share: (players) => buyersOf(players).flatMap(({ reported }) => reported.hasTicket ?? []),
    },
    guessed: {
      label: 'Right guesses about the first request, simulated students included',
      theory: ({ falls }) => (falls ? null : 1 / SILENCE_CAUSES.length),
      share: (players, settings) =>
        buyersOf(players).flatMap((buyer) => {
          const { guess } = buyer.reported;
          return !guess || guess === 'nobody can know' ? [] : guess === trueCauseOf(players, buyer, settings);
        }),
    },
  },
  explanation:
    'A lost request and a lost reply look the same. If you try again, you may buy twice, unless the shop recognises repeats.',
} satisfies Lab<LabTypes>;
