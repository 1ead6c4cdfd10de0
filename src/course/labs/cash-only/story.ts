import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { type Concept, type Story, type StoryBuilder, type Labels, bodyOf } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { WITH_VERDICT } from '../../../room/lesson/diagram.ts';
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
      `After two more card payments, all ${TILLS} tills were waiting for the bank.`,
      `${b} had cash and didn’t need the bank, but no till was free.`,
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
    diagram: isGuarded ? undefined : tillsDiagram(cashPayer === undefined ? WITH_VERDICT : 2),
    shows: (id, reported) => {
      if (id === shop.id)
        return reported.hasSign ? 'cash only' : reported.stuck ? `${reported.stuck} of ${TILLS} stuck` : null;
      return reported.isServed === false ? 'not served' : null;
    },
    moments: [
      [shop.id, charge.sentAt, `${a} paid by card. The till asked the bank, and waited for an answer that never came.`],
      [shop.id, stuck.at, whatTillsDid],
      ...(cashPayer === undefined ? [] : [[cashPayer, at, whatCashDid] as const]),
    ],
  };
};

/** @param refusedAt the moment at which somebody with cash isn't served */
function tillsDiagram(refusedAt: number) {
  const waits = wrong('waits for the bank');
  const tills = Array.from({ length: TILLS }, (_, till) =>
    row(`Till ${till + 1}`, shownAt(0, till === 0 ? waits : plain('works')), shownAt(1, waits)),
  );
  return holdings({
    title: '',
    columns: ['After 1 card payment', `After ${TILLS} card payments`],
    rows: [
      ...tills,
      row('Customers with cash', shownAt(0, marked('are served')), shownAt(refusedAt, wrong('aren’t served'))),
    ],
    verdict:
      'A till that waits for the bank serves nobody else, and it never gives up. So each card blocks one more till.',
  });
}

const NYGARD = 'Nygard, Release It!, chapter 5, 2018';

const CONCEPTS: { readonly [guard in LabTypes['settings']['guard']]: Concept } = {
  none: {
    name: 'a cascading failure',
    more: 'one part fails, and takes down the parts that wait for it',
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
    more: 'for a while, you stop asking a service that doesn’t answer',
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
