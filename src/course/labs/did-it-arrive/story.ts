import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { messagesBetween } from '../../../lesson/lab-kit/story.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './ticket-shop.ts';

/** A buyer who got no reply, and therefore bought again. */
export const story: StoryBuilder<LabTypes> = (all, past, { remembers }): Story<LabTypes> | string => {
  const [shop, ...buyers] = all;
  const cases = buyers.flatMap(({ id }) => {
    const messages = messagesBetween(past, shop.id, id);
    const requests = messages.filter(({ type }) => type === 'buy');
    const [sale, second, third] = requests.filter(({ arrivesAt }) => arrivesAt !== null);
    const retry = requests[requests.indexOf(sale!) + 1];
    if (!sale || !second || !retry) return [];
    const reply = messages.find(({ cause }) => cause === sale);
    return [{ id, messages, sale, reply, retry, second, third }];
  });
  // A reply that was lost is easier to see than one that was late.
  const isLate = ({ reply }: (typeof cases)[number]) => Number(reply?.arrivesAt !== null);
  // If the first sale came from a retry, the picture would begin with ‘buy, again’.
  const beginsLater = ({ messages, sale }: (typeof cases)[number]) => Number(messages[0] !== sale);
  const [simplest] = cases.sort(
    (a, b) => beginsLater(a) - beginsLater(b) || isLate(a) - isLate(b) || a.messages.length - b.messages.length,
  );
  if (!simplest) return 'Nobody’s request reached the shop twice this time. Play it again.';
  const { id, messages, sale, reply, retry, second, third } = simplest;
  const name = past.nameOf(id);
  const whatFollowed = !reply
    ? 'then crashed before it could reply'
    : reply.arrivesAt === null
      ? 'but the reply was lost'
      : 'but the reply was late';
  const lengthMs = second.arrivesAt! - sale.sentAt;
  const lastReplyAt = messages.find(({ cause }) => cause === second)?.arrivesAt ?? 0;
  const endsAt = Math.max(second.arrivesAt! + 0.7 * lengthMs, lastReplyAt + 0.1 * lengthMs);
  return {
    // Long enough to read the second sale, and to see its ticket arrive. A third sale would have no sentence.
    span: {
      from: sale.sentAt - 0.15 * lengthMs,
      to: Math.max(second.arrivesAt! + 1, Math.min(endsAt, third?.arrivesAt ?? Infinity)),
    },
    who: [[shop.id, 'the ticket shop'], id],
    messages: messages.filter(({ sentAt, cause }) => sentAt <= second.sentAt || cause === sale || cause === second),
    shows: (one, { sold, hasTicket }, rows) => {
      if (one !== shop.id) return hasTicket ? 'has a ticket' : 'no ticket yet';
      const buyer = buyers.find((each) => rows.includes(each.id));
      const count = buyer ? (sold?.[buyer.place] ?? 0) : 0;
      return count === 0 ? null : `sold: ${count}`;
    },
    moments: [
      [shop.id, reply?.sentAt ?? sale.arrivesAt!, `The shop sold ${name} a ticket, ${whatFollowed}.`],
      [id, retry.sentAt, `${name} heard nothing, so ${name} ${retry === second ? 'tried again' : 'kept trying'}.`],
      [
        shop.id,
        second.arrivesAt!,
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
        more: 'repeating a request changes nothing',
        ...READ,
        read: 'Idempotence',
        href: 'https://en.wikipedia.org/wiki/Idempotence',
      }
    : {
        name: 'at-least-once delivery',
        more: 'you repeat a request until you get a reply, so it may arrive more than once',
        ...READ,
      };

const READ = {
  read: 'Reliable messaging',
  href: 'https://en.wikipedia.org/wiki/Reliable_messaging',
  source: ddiaChapter(8),
};

export const labels: Labels<LabTypes> = { buy: ({ attempt }) => (attempt > 1 ? 'buy, again' : 'buy') };
