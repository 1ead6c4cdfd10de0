import type { Concept, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import { messagesBetween } from '../../../lesson/lab-kit/story.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './ticket-shop.ts';

/**
 * Explains a round at the ticket shop with a timeline of three `moments`, each [node, time, caption]. A message's
 * `arrivesAt` is null if it was lost, and a reply's `cause` is its request.
 */

/** Shows a buyer who got no reply, and therefore asked again. If the shop `remembers`, it deduplicates the retry. */
export const story: StoryBuilder<LabTypes> = (players, history, { remembers }): Story<LabTypes> | string => {
  const [shop, ...buyers] = players;
  const candidates = buyers.flatMap(({ id }) => {
    const messages = messagesBetween(history, shop.id, id);
    const requests = messages.filter(({ type }) => type === 'buy');
    // The first three requests that reached the shop. The first of them made the sale.
    const [sale, secondArrival, thirdArrival] = requests.filter(({ arrivesAt }) => arrivesAt !== null);
    const retry = requests[requests.indexOf(sale!) + 1];
    if (!sale || !secondArrival || !retry) return [];
    const reply = messages.find(({ cause }) => cause === sale);
    return [{ id, messages, sale, reply, retry, secondArrival, thirdArrival }];
  });
  // Candidates with a lower rank come first. A reply that was lost is easier to see than one that was late.
  const replyRank = ({ reply }: (typeof candidates)[number]) => Number(reply?.arrivesAt !== null);
  // If the first sale came from a retry, the timeline would begin with ‘buy, again’.
  const saleRank = ({ messages, sale }: (typeof candidates)[number]) => Number(messages[0] !== sale);
  const [simplest] = candidates.sort(
    (a, b) => saleRank(a) - saleRank(b) || replyRank(a) - replyRank(b) || a.messages.length - b.messages.length,
  );
  if (!simplest) return 'Nobody’s request reached the shop twice this time. Play it again.';
  const { id, messages, sale, reply, retry, secondArrival, thirdArrival } = simplest;
  const name = history.nameOf(id);
  const whatFollowed = !reply
    ? 'then crashed before it could reply'
    : reply.arrivesAt === null
      ? 'but the reply was lost'
      : 'but the reply was late';
  const saleToRepeatMs = secondArrival.arrivesAt! - sale.sentAt;
  const secondReplyAt = messages.find(({ cause }) => cause === secondArrival)?.arrivesAt ?? 0;
  const endsAt = Math.max(secondArrival.arrivesAt! + 0.7 * saleToRepeatMs, secondReplyAt + 0.1 * saleToRepeatMs);
  return {
    // The range shows the second ticket arrive, but ends before a third sale, which would have no caption.
    timeRange: {
      from: sale.sentAt - 0.15 * saleToRepeatMs,
      to: Math.max(secondArrival.arrivesAt! + 1, Math.min(endsAt, thirdArrival?.arrivesAt ?? Infinity)),
    },
    shownNodes: [[shop.id, 'the ticket shop'], id],
    messages: messages.filter(
      ({ sentAt, cause }) => sentAt <= secondArrival.sentAt || cause === sale || cause === secondArrival,
    ),
    stateLabel: (nodeId, { ticketsSold, hasTicket }, shownIds) => {
      if (nodeId !== shop.id) return hasTicket ? 'has a ticket' : 'no ticket yet';
      const buyer = buyers.find((each) => shownIds.includes(each.id));
      const count = buyer ? (ticketsSold?.[buyer.indexInGroup] ?? 0) : 0;
      return count === 0 ? null : `sold: ${count}`;
    },
    moments: [
      [shop.id, reply?.sentAt ?? sale.arrivesAt!, `The shop sold ${name} a ticket, ${whatFollowed}.`],
      [
        id,
        retry.sentAt,
        `${name} heard nothing, so ${name} ${retry === secondArrival ? 'tried again' : 'kept trying'}.`,
      ],
      [
        shop.id,
        secondArrival.arrivesAt!,
        remembers
          ? `The shop recognised ${name} and sent the same ticket.`
          : `The shop can’t tell a retry from a new order, so it sold ${name} a second ticket.`,
      ],
    ],
  };
};

export const concept = ({ remembers }: LabTypes['settings']): Concept =>
  remembers
    ? {
        name: 'idempotence',
        definition: 'repeating a request changes nothing',
        ...FURTHER_READING,
        linkTitle: 'Idempotence',
        href: 'https://en.wikipedia.org/wiki/Idempotence',
      }
    : {
        name: 'at-least-once delivery',
        definition: 'you repeat a request until you get a reply, so it may arrive more than once',
        ...FURTHER_READING,
      };

const FURTHER_READING = {
  linkTitle: 'Reliable messaging',
  href: 'https://en.wikipedia.org/wiki/Reliable_messaging',
  citation: ddiaChapter(8),
};

export const labels: ArrowLabels<LabTypes> = { buy: ({ attempt }) => (attempt > 1 ? 'buy, again' : 'buy') };
