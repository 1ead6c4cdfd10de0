import {
  hasAllMembers,
  linkRulesBetween,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { concept, story, labels } from './story.ts';
import { randomPayment, CARD_SHARE, SIGN_MS, BANK_TIMEOUT_MS, TILL_COUNT, tills, type LabTypes } from './tills.ts';

/**
 * Describes the lab ‘Cash only’, on cascading failures (`tills.ts`). A shop's tills get stuck waiting for a silent
 * bank, unless a guard helps: a till for cards is a bulkhead, and a ‘cash only’ sign is a circuit breaker.
 *
 * Player 0 is the shop, 1 is the bank, and the rest are customers. The shop reports `hasSign`, which is undefined until
 * the sign first goes up, and `isOpen`, which turns false at closing time.
 */

type Settings = LabTypes['settings'];

const isNobodyServed = ([, , ...customers]: PlayerGroup<LabTypes>) =>
  customers.every(({ reported }) => reported.isServed === false);
const stuckTillCountOf = ([shop]: PlayerGroup<LabTypes>) => shop.reported.stuckTillCount ?? 0;

/**
 * Whether nobody has left, and somebody has paid by card since the bank went silent. Only such rounds are compared with
 * theory.
 */
const wasSilentBankAsked = (players: PlayerGroup<LabTypes>) =>
  hasAllMembers(players) && (players[0].reported.stuckTillCount ?? players[0].reported.hasSign) !== undefined;

/** In smaller classes, the shop may close before enough customers have paid by card. */
const MIN_CLASS_FOR_THEORY = 6;

const SETUP_OF_GUARD: { readonly [guard in Settings['guard']]: string } = {
  none: 'Most of you pay cash, and some by card.',
  'a till for cards': 'One is only for cards, and the others are only for cash.',
  'a sign': `If the bank doesn’t answer within ${BANK_TIMEOUT_MS / 1_000} seconds, a till gives up. Then a sign says ‘cash only’ for ${SIGN_MS / 1_000} seconds.`,
};

const NOBODY_SERVED_ANSWER = 'Soon nobody is served';

const question = ({ guard }: Settings): Question => {
  const setup = `A shop has ${TILL_COUNT} tills. ${SETUP_OF_GUARD[guard]}`;
  if (guard === 'none')
    return {
      setup: `${setup} Then the bank stops answering.`,
      question: 'What happens to those who pay cash?',
      answers: ['Nothing', 'They wait a little', markedRight(NOBODY_SERVED_ANSWER)],
    };
  return {
    setup,
    question: 'The bank stops answering. How many tills are stuck in the end?',
    answers: guard === 'a sign' ? [markedRight('None'), '1', '2', '3'] : ['None', markedRight('1'), '2', '3'],
  };
};

const tillsText = (count: number) =>
  count === TILL_COUNT
    ? `All ${TILL_COUNT} tills`
    : count > 1
      ? `${count} tills`
      : count === 1
        ? 'One till'
        : 'No till';
const thingsText = (count: number) => `${count} ${count === 1 ? 'thing' : 'things'}`;

export default {
  name: 'cash-only',
  title: 'Cash only',
  protocol: tills,
  settings: {
    guard: settingWithDefault('Against a silent bank', ['none', 'a till for cards', 'a sign'], 'none'),
  },
  variants: {
    'One till for cards': { guard: 'a till for cards' },
    'A sign says ‘cash only’': { guard: 'a sign' },
  },
  question,
  // The round has no result if the shop or the bank leaves.
  specialRoleCount: 2,
  links: ([shop, bank]) => (bank.reported.isSilent ? linkRulesBetween(shop.id, bank.id, { blackhole: true }) : []),
  // The shop closes after a fixed time. By then, the bank must be silent, and customers must have paid by card.
  choices: {
    pays: {
      hasFixedLimit: true,
      label: (payment) => (payment === 'cash' ? 'Pay cash' : 'Pay by card'),
      simulatedChoice: (_from, random) => randomPayment(random),
    },
    unplug: { hasFixedLimit: true, label: () => 'Pull the plug', simulatedChoice: () => true },
  },
  script: () => [
    { label: 'You all go shopping', until: ([, bank]) => bank.reported.isSilent === true },
    {
      label: 'The bank doesn’t answer',
      until: (players) =>
        players[0].reported.isOpen === false || (stuckTillCountOf(players) === TILL_COUNT && isNobodyServed(players)),
    },
  ],
  live: ([shop]) => [shop.reported.stuckTillCount ?? 0, 'tills stuck'],
  role: ({ indexInGroup, reported }) => {
    const { stuckTillCount, hasSign, isSilent, isServed, purchaseCount = 0 } = reported;
    if (indexInGroup === 0) {
      const text = hasSign
        ? 'Your sign says ‘cash only’.'
        : stuckTillCount
          ? `The bank doesn’t answer. ${tillsText(stuckTillCount)} got stuck.`
          : `You have ${TILL_COUNT} tills. For each card, they ask the bank.`;
      return { title: 'The shop', text };
    }
    if (indexInGroup === 1)
      return {
        title: 'The bank',
        text: isSilent ? 'Nobody can reach you.' : 'You say yes to every card. In a moment, you can pull your plug.',
      };
    const text =
      isServed === false
        ? 'Nobody served you. Try again?'
        : purchaseCount > 0
          ? `You’ve bought ${thingsText(purchaseCount)}. How do you pay for the next one?`
          : 'You go shopping. How do you pay?';
    return { title: 'A customer', text };
  },
  badge: ({ isServed, isSilent }) => (isServed === false || isSilent ? 'red' : isServed ? 'green' : null),
  hasEarlyResult: (players) => stuckTillCountOf(players) > 0 || players[0].reported.hasSign !== undefined,
  result: ([players]) => {
    const { stuckTillCount = 0, hasSign } = players[0].reported;
    if (hasSign !== undefined)
      return `No till got stuck. Each gave up after ${BANK_TIMEOUT_MS / 1_000} seconds, and served those with cash.`;
    if (stuckTillCount === TILL_COUNT)
      return `${TILL_COUNT} card payments stopped the whole shop. Nobody was served any more, not even with cash.`;
    return stuckTillCount > 0
      ? `${tillsText(stuckTillCount)} got stuck, because the bank didn’t answer. The others went on serving you.`
      : 'Nobody paid by card after the bank was gone, so no till got stuck.';
  },
  // Which of the question's answers came true.
  outcome: ([players], { guard }) => {
    if (guard !== 'none') return stuckTillCountOf(players) === 0 ? 'None' : `${stuckTillCountOf(players)}`;
    return stuckTillCountOf(players) === TILL_COUNT
      ? NOBODY_SERVED_ANSWER
      : stuckTillCountOf(players) > 0
        ? 'They wait a little'
        : 'Nothing';
  },
  story,
  pictureFootnote: () => 'The picture doesn’t show every customer.',
  labels,
  concept,
  personalResult: ({ indexInGroup, reported: { purchaseCount = 0, isServed, payment } }, players) => {
    if (indexInGroup === 0) return null;
    if (indexInGroup === 1) return `${tillsText(stuckTillCountOf(players))} got stuck while you were gone.`;
    const failureText =
      payment === 'cash' ? 'Then nobody served you, although you had cash.' : 'Then your card didn’t work.';
    return `You bought ${thingsText(purchaseCount)}.${isServed === false ? ` ${failureText}` : ''}`;
  },
  properties: ({ guard }) => [
    guard === 'a sign'
      ? eventually('No till is stuck', (players) => !wasSilentBankAsked(players) || stuckTillCountOf(players) === 0)
      : eventually(
          'At most one till is stuck',
          (players) => !wasSilentBankAsked(players) || stuckTillCountOf(players) <= 1,
          {
            isRequired: guard !== 'none',
          },
        ),
  ],
  measures: {
    stuck: {
      label: 'Tills that got stuck',
      theory: ({ guard }, size) => {
        if (guard === 'none') return size < MIN_CLASS_FOR_THEORY ? null : TILL_COUNT;
        return guard === 'a sign' ? 0 : 1;
      },
      // Without a guard, a student's own protocol needn't match theory. With one, it may also do better.
      studentCodeLimits: ({ guard }) => (guard === 'none' ? {} : { mayBeBelowTheory: true }),
      theoryApplies: wasSilentBankAsked,
      mean: stuckTillCountOf,
    },
    sales: {
      label: 'Cash sales between the first stuck till and the last',
      // Each further till takes one card to block, and the cash sales before each card follow a geometric distribution.
      theory: ({ guard }, size) =>
        guard === 'none' && size >= MIN_CLASS_FOR_THEORY ? ((TILL_COUNT - 1) * (1 - CARD_SHARE)) / CARD_SHARE : null,
      theoryApplies: hasAllMembers,
      mean: (players) => (stuckTillCountOf(players) === TILL_COUNT ? players[0].reported.cashSaleCount : undefined),
    },
  },
  explanation:
    'A till that waits for the bank serves nobody else. So a few cards can stop everyone, even those with cash, unless you limit how many tills may wait, or for how long.',
} satisfies Lab<LabTypes>;
