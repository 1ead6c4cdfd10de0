import type { Milliseconds, NodeId } from '../../vocabulary.ts';
import { type Concept, type Story, type StoryBuilder, type Labels, bodyOf } from '../../lab-kit/lab.ts';
import { TILL_WAITS_MS, TILLS, type LabTypes } from './tills.ts';

/** Events in the same step have almost the same time. */
const SAME_STEP_MS: Milliseconds = 5;

/** A card that the bank never answered, and what became of somebody with cash. */
export const story: StoryBuilder<LabTypes> = (
  [shop, bank],
  { messages, reports, nameOf },
  { guard },
): Story<LabTypes> | string => {
  const isGuarded = guard !== 'none';
  const charge = messages.find(({ type, arrivesAt }) => type.startsWith('charge') && arrivesAt === null);
  const card = reports.find(
    ({ at, reported }) => charge && at > charge.sentAt && reported.pays === 'card' && reported.isServed === false,
  );
  const stuck = reports.find(({ reported }) => reported.hasSign || reported.stuck === (isGuarded ? 1 : TILLS));
  if (!charge || !card || !stuck) return 'Too few of you paid by card this time. Play it again.';

  const hadCash = (id: NodeId, at: Milliseconds) =>
    id !== card.id &&
    at > stuck.at &&
    reports.findLast((one) => one.id === id && one.at <= at)?.reported.pays === 'cash';
  const sale = messages.find(({ type, to, sentAt }) => type === 'buy-answer' && hadCash(to, sentAt));
  const wait = messages.find(
    (one) => bodyOf(one, 'buy')?.pays === 'cash' && one.from !== card.id && one.sentAt > stuck.at,
  );
  const [cashPayer, at = 0] = isGuarded ? [sale?.to, sale?.sentAt] : [wait?.from, wait?.sentAt];
  const buy = (id: NodeId | undefined, before: Milliseconds) =>
    messages.findLast(({ type, from, sentAt }) => type === 'buy' && from === id && sentAt <= before + SAME_STEP_MS) ??
    [];

  const [a, b] = [nameOf(card.id), cashPayer === undefined ? '' : nameOf(cashPayer)];
  const [whatTillsDid, whatCashDid] = {
    none: [
      `After two more card payments, all ${TILLS} tills were stuck.`,
      `${b} had cash, but every till was waiting for a bank that ${b} didn’t need.`,
    ],
    'a till for cards': [
      'The till for cards was stuck. The others never need the bank.',
      `So ${b} could still pay cash.`,
    ],
    'a sign': [
      `After ${TILL_WAITS_MS / 1_000} seconds, the till gave up, and a sign said ‘cash only’.`,
      `No till had to wait for the bank any more, and ${b} could pay cash.`,
    ],
  }[guard] as [string, string];
  return {
    who: [[bank.id, 'the bank'], [shop.id, 'the shop'], card.id, ...(cashPayer === undefined ? [] : [cashPayer])],
    messages: [buy(card.id, charge.sentAt), charge, buy(cashPayer, at), (isGuarded && sale) || []].flat(),
    shows: (id, reported) => {
      if (id === shop.id)
        return reported.hasSign ? 'cash only' : reported.stuck ? `${reported.stuck} of ${TILLS} stuck` : null;
      return reported.isServed === false ? 'not served' : null;
    },
    moments: [
      [shop.id, charge.sentAt, `${a} paid by card, and the bank didn’t answer.`],
      [shop.id, stuck.at, whatTillsDid],
      ...(cashPayer === undefined ? [] : [[cashPayer, at, whatCashDid] as const]),
    ],
  };
};

const NYGARD = 'Nygard, Release It!, chapter 5, 2018';

const CONCEPTS: { readonly [guard in LabTypes['settings']['guard']]: Concept } = {
  none: {
    name: 'a cascading failure',
    read: 'Site Reliability Engineering, chapter 22, 2016',
    href: 'https://sre.google/sre-book/addressing-cascading-failures/',
  },
  'a till for cards': {
    name: 'a bulkhead',
    more: 'it’s named after the walls that keep a leaking ship afloat',
    read: 'Bulkhead pattern',
    href: 'https://learn.microsoft.com/en-us/azure/architecture/patterns/bulkhead',
    source: NYGARD,
  },
  'a sign': {
    name: 'a circuit breaker',
    read: 'Fowler, Circuit Breaker, 2014',
    href: 'https://martinfowler.com/bliki/CircuitBreaker.html',
    source: NYGARD,
  },
};

export const concept = ({ guard }: LabTypes['settings']): Concept => CONCEPTS[guard];

export const labels: Labels<LabTypes> = {
  buy: ({ pays }) => (pays === 'cash' ? 'with cash' : 'by card'),
  'buy-answer': ({ isSold }) => (isSold ? 'sold' : 'not sold'),
  charge: 'is this card good?',
  'charge-answer': 'yes',
};
