import { isComplete, between, oneOf, right, type Group, type Lab, type Question } from '../../../lesson/lab-kit/lab.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { concept, story, labels } from './story.ts';
import { anyPayment, BY_CARD, SIGN_MS, TILL_WAITS_MS, TILLS, tills, type LabTypes } from './tills.ts';

type Settings = LabTypes['settings'];

const isNobodyServed = ([, , ...customers]: Group<LabTypes>) =>
  customers.every(({ reported }) => reported.isServed === false);
const stuckOf = ([shop]: Group<LabTypes>) => shop.reported.stuck ?? 0;

/**
 * Whether nobody has left, and somebody has paid by card since the bank went silent. Only such rounds are compared with
 * theory.
 */
const hasTestedTills = (all: Group<LabTypes>) =>
  isComplete(all) && (all[0].reported.stuck ?? all[0].reported.hasSign) !== undefined;

/** In smaller classes, the shop may close before enough of you have paid by card. */
const MIN_CLASS_FOR_THEORY = 6;

const SETUP_OF_GUARD: { readonly [guard in Settings['guard']]: string } = {
  none: 'Most of you pay cash, and some by card.',
  'a till for cards': 'One is only for cards, and the others are only for cash.',
  'a sign': `If the bank doesn’t answer within ${TILL_WAITS_MS / 1_000} seconds, a till gives up. Then a sign says ‘cash only’ for ${SIGN_MS / 1_000} seconds.`,
};

const NOBODY = 'Soon nobody is served';

const question = ({ guard }: Settings): Question => {
  const setup = `A shop has ${TILLS} tills. ${SETUP_OF_GUARD[guard]}`;
  if (guard === 'none')
    return {
      setup: `${setup} Then the bank stops answering.`,
      question: 'What happens to those who pay cash?',
      answers: ['Nothing', 'They wait a little', right(NOBODY)],
    };
  return {
    setup,
    question: 'The bank stops answering. How many tills are stuck in the end?',
    answers: guard === 'a sign' ? [right('None'), '1', '2', '3'] : ['None', right('1'), '2', '3'],
  };
};

const someTills = (count: number) =>
  count === TILLS ? `All ${TILLS} tills` : count > 1 ? `${count} tills` : count === 1 ? 'One till' : 'No till';
const things = (count: number) => `${count} ${count === 1 ? 'thing' : 'things'}`;

export default {
  name: 'cash-only',
  title: 'Cash only',
  protocol: tills,
  settings: {
    guard: oneOf('Against a silent bank', ['none', 'a till for cards', 'a sign'], 'none'),
  },
  variants: {
    'One till for cards': { guard: 'a till for cards' },
    'A sign says ‘cash only’': { guard: 'a sign' },
  },
  question,
  reservedRoles: 2,
  links: ([shop, bank]) => (bank.reported.isSilent ? between(shop.id, bank.id, { blackhole: true }) : []),
  choices: {
    pays: {
      label: (pays) => (pays === 'cash' ? 'Pay cash' : 'Pay by card'),
      classmate: (_from, random) => anyPayment(random),
    },
    unplug: { label: () => 'Pull the plug', classmate: () => true },
  },
  script: () => [
    { label: 'You all go shopping', until: ([, bank]) => bank.reported.isSilent === true },
    {
      label: 'The bank doesn’t answer',
      until: (all) => all[0].reported.isOpen === false || (stuckOf(all) === TILLS && isNobodyServed(all)),
    },
  ],
  live: ([shop]) => [shop.reported.stuck ?? 0, 'tills stuck'],
  role: ({ place, reported }) => {
    const { stuck, hasSign, isSilent, isServed, bought = 0 } = reported;
    if (place === 0) {
      const text = hasSign
        ? 'Your sign says ‘cash only’.'
        : stuck
          ? `The bank doesn’t answer. ${someTills(stuck)} got stuck.`
          : `You have ${TILLS} tills. For each card, they ask the bank.`;
      return { title: 'The shop', text };
    }
    if (place === 1)
      return {
        title: 'The bank',
        text: isSilent ? 'Nobody can reach you.' : 'You say yes to every card. In a moment, you can pull your plug.',
      };
    const text =
      isServed === false
        ? 'Nobody served you. Try again?'
        : bought > 0
          ? `You’ve bought ${things(bought)}. How do you pay for the next one?`
          : 'You go shopping. How do you pay?';
    return { title: 'A customer', text };
  },
  badge: ({ isServed, isSilent }) => (isServed === false || isSilent ? 'red' : isServed ? 'green' : null),
  hasResult: (all) => stuckOf(all) > 0 || all[0].reported.hasSign !== undefined,
  result: ([all]) => {
    const { stuck = 0, hasSign } = all[0].reported;
    if (hasSign !== undefined)
      return `No till got stuck. Each gave up after ${TILL_WAITS_MS / 1_000} seconds, and served those with cash.`;
    if (stuck === TILLS)
      return `${TILLS} card payments stopped the whole shop. Nobody was served any more, not even with cash.`;
    return stuck > 0
      ? `${someTills(stuck)} got stuck, because the bank didn’t answer. The others went on serving you.`
      : 'Nobody paid by card after the bank was gone, so no till got stuck.';
  },
  outcome: ([all], { guard }) => {
    if (guard !== 'none') return stuckOf(all) === 0 ? 'None' : `${stuckOf(all)}`;
    return stuckOf(all) === TILLS ? NOBODY : stuckOf(all) > 0 ? 'They wait a little' : 'Nothing';
  },
  story,
  leavesOut: () => 'The picture doesn’t show every customer.',
  labels,
  concept,
  personalResult: ({ place, reported: { bought = 0, isServed, pays } }, all) => {
    if (place === 0) return null;
    if (place === 1) return `${someTills(stuckOf(all))} got stuck while you were gone.`;
    const end = pays === 'cash' ? 'Then nobody served you, although you had cash.' : 'Then your card didn’t work.';
    return `You bought ${things(bought)}.${isServed === false ? ` ${end}` : ''}`;
  },
  properties: ({ guard }) => [
    guard === 'a sign'
      ? eventually('No till is stuck', (all) => !hasTestedTills(all) || stuckOf(all) === 0)
      : eventually('At most one till is stuck', (all) => !hasTestedTills(all) || stuckOf(all) <= 1, {
          isRequired: guard !== 'none',
        }),
  ],
  measures: {
    stuck: {
      label: 'Tills that got stuck',
      theory: ({ guard }, size) => {
        if (guard === 'none') return size < MIN_CLASS_FOR_THEORY ? null : TILLS;
        return guard === 'a sign' ? 0 : 1;
      },
      limits: ({ guard }) => (guard === 'none' ? {} : { mayBeLower: true }),
      covers: hasTestedTills,
      mean: stuckOf,
    },
    sales: {
      label: 'Cash sales between the first stuck till and the last',
      /** Each customer pays by card with the same probability, and two more have to. */
      theory: ({ guard }, size) =>
        guard === 'none' && size >= MIN_CLASS_FOR_THEORY ? ((TILLS - 1) * (1 - BY_CARD)) / BY_CARD : null,
      covers: isComplete,
      mean: (all) => (stuckOf(all) === TILLS ? all[0].reported.sales : undefined),
    },
  },
  explanation:
    'A till that waits for the bank serves nobody else. So a few cards can stop everyone, even those with cash, unless you limit how many tills may wait, or for how long.',
} satisfies Lab<LabTypes>;
