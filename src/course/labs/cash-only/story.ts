import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import {
  type Concept,
  type Story,
  type StoryBuilder,
  type ArrowLabels,
  bodyIfType,
} from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { VERDICT_MOMENT } from '../../../room/activity/diagram.ts';
import { BANK_TIMEOUT_MS, TILL_COUNT, type LabTypes } from './tills.ts';

/**
 * Explains on the projector how a round of ‘Cash only’ went: a shop's tills get stuck waiting for a silent bank, unless
 * the `guard` setting protects them. The shop reports `hasSign` while its circuit breaker refuses cards. A story is a
 * timeline with up to three `moments`, numbered from 0, each [node, time, caption].
 */

/** Nodes' clocks differ a little, so a purchase can seem to be sent this long after an event that it caused. */
const TIME_TOLERANCE_MS: Milliseconds = 5;

/** Shows a card payment that the bank never answered, and what then became of a customer with cash. */
export const story: StoryBuilder<LabTypes> = (
  [shop, bank],
  { messages, reports, nameOf },
  { guard },
): Story<LabTypes> | string => {
  const isGuarded = guard !== 'none';
  // The first message between the shop and the bank that was lost.
  const lostCharge = messages.find(({ type, arrivesAt }) => type.startsWith('charge') && arrivesAt === null);
  const failedCardReport = reports.find(
    ({ at, reported }) =>
      lostCharge && at > lostCharge.sentAt && reported.payment === 'card' && reported.isServed === false,
  );
  // The shop's report that its ‘cash only’ sign went up, or that every till that takes cards is stuck.
  const stuckReport = reports.find(
    ({ reported }) => reported.hasSign || reported.stuckTillCount === (isGuarded ? 1 : TILL_COUNT),
  );
  if (!lostCharge || !failedCardReport || !stuckReport) return 'Too few of you paid by card this time. Play it again.';

  const isLaterCashPayer = (id: NodeId, at: Milliseconds) =>
    id !== failedCardReport.id &&
    at > stuckReport.at &&
    reports.findLast((each) => each.id === id && each.at <= at)?.reported.payment === 'cash';
  const cashSale = messages.find(({ type, to, sentAt }) => type === 'buy-answer' && isLaterCashPayer(to, sentAt));
  const cashRequest = messages.find(
    (each) =>
      bodyIfType(each, 'buy')?.payment === 'cash' && each.from !== failedCardReport.id && each.sentAt > stuckReport.at,
  );
  // A later customer with cash, and when it was served or, without a guard, asked in vain.
  const [cashPayer, cashAt = 0] = isGuarded
    ? [cashSale?.to, cashSale?.sentAt]
    : [cashRequest?.from, cashRequest?.sentAt];
  const lastPurchase = (id: NodeId | undefined, before: Milliseconds) =>
    messages.findLast(
      ({ type, from, sentAt }) => type === 'buy' && from === id && sentAt <= before + TIME_TOLERANCE_MS,
    ) ?? [];

  const [cardPayerName, cashPayerName] = [
    nameOf(failedCardReport.id),
    cashPayer === undefined ? '' : nameOf(cashPayer),
  ];
  const [tillsCaption, cashCaption] = {
    none: [
      `After two more card payments, all ${TILL_COUNT} tills were waiting for the bank.`,
      `${cashPayerName} had cash and didn’t need the bank, but no till was free.`,
    ],
    'a till for cards': [
      'The till for cards was stuck. The others never need the bank.',
      `So ${cashPayerName} could still pay cash.`,
    ],
    'a sign': [
      `After ${BANK_TIMEOUT_MS / 1_000} seconds, the till gave up, and a sign said ‘cash only’.`,
      `No till had to wait for the bank any more, and ${cashPayerName} could pay cash.`,
    ],
  }[guard] as [string, string];
  return {
    shownNodes: [
      [bank.id, 'the bank'],
      [shop.id, 'the shop'],
      failedCardReport.id,
      ...(cashPayer === undefined ? [] : [cashPayer]),
    ],
    messages: [
      lastPurchase(failedCardReport.id, lostCharge.sentAt),
      lostCharge,
      lastPurchase(cashPayer, cashAt),
      (isGuarded && cashSale) || [],
    ].flat(),
    diagram: isGuarded ? undefined : tillsDiagram(cashPayer === undefined ? VERDICT_MOMENT : 2),
    stateLabel: (id, reported) => {
      if (id === shop.id)
        return reported.hasSign
          ? 'cash only'
          : reported.stuckTillCount
            ? `${reported.stuckTillCount} of ${TILL_COUNT} stuck`
            : null;
      return reported.isServed === false ? 'not served' : null;
    },
    moments: [
      [
        shop.id,
        lostCharge.sentAt,
        `${cardPayerName} paid by card. The till asked the bank, and waited for an answer that never came.`,
      ],
      [shop.id, stuckReport.at, tillsCaption],
      ...(cashPayer === undefined ? [] : [[cashPayer, cashAt, cashCaption] as const]),
    ],
  };
};

/** A table of the tills getting stuck. At the story's `refusalMoment`, a customer with cash isn't served. */
function tillsDiagram(refusalMoment: number) {
  const waitingCell = wrongEntry('waits for the bank');
  const tillRows = Array.from({ length: TILL_COUNT }, (_, till) =>
    tableRow(
      `Till ${till + 1}`,
      shownFromMoment(0, till === 0 ? waitingCell : plainEntry('works')),
      shownFromMoment(1, waitingCell),
    ),
  );
  return tableDiagram({
    title: '',
    columns: ['After 1 card payment', `After ${TILL_COUNT} card payments`],
    rows: [
      ...tillRows,
      tableRow(
        'Customers with cash',
        shownFromMoment(0, highlightedEntry('are served')),
        shownFromMoment(refusalMoment, wrongEntry('aren’t served')),
      ),
    ],
    verdict:
      'A till that waits for the bank serves nobody else, and it never gives up. So each card blocks one more till.',
  });
}

const NYGARD = 'Nygard, Release It!, chapter 5, 2018';

const CONCEPTS: { readonly [guard in LabTypes['settings']['guard']]: Concept } = {
  none: {
    name: 'a cascading failure',
    definition: 'one part fails, and takes down the parts that wait for it',
    linkTitle: 'Site Reliability Engineering, chapter 22, 2016',
    href: 'https://sre.google/sre-book/addressing-cascading-failures/',
  },
  'a till for cards': {
    name: 'a bulkhead',
    definition: 'it’s named after the walls that keep a leaking ship afloat',
    linkTitle: 'Bulkhead pattern',
    href: 'https://learn.microsoft.com/en-us/azure/architecture/patterns/bulkhead',
    citation: NYGARD,
  },
  'a sign': {
    name: 'a circuit breaker',
    definition: 'for a while, you stop asking a service that doesn’t answer',
    linkTitle: 'Fowler, Circuit Breaker, 2014',
    href: 'https://martinfowler.com/bliki/CircuitBreaker.html',
    citation: NYGARD,
  },
};

export const concept = ({ guard }: LabTypes['settings']): Concept => CONCEPTS[guard];

export const labels: ArrowLabels<LabTypes> = {
  buy: ({ payment }) => (payment === 'cash' ? 'with cash' : 'by card'),
  'buy-answer': ({ isSold }) => (isSold ? 'sold' : 'not sold'),
  charge: 'is this card good?',
  'charge-answer': 'yes',
};
