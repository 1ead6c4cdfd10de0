import { anyOf, between, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { bakery } from './bakery.ts';
import { PRICE, type Policy, type LabTypes, type Ware } from './clerk.ts';
import { concept, heardBy, story, labels } from './story.ts';

/** Latency between the clerks, and between a clerk and anyone else: slow enough for a class to follow. */
const LINE_MS = 500;
const TO_CLERK_MS = 250;

/** The line is cut when cake costs this much. */
const CUT_AT = PRICE + 3;

const WARES: readonly Ware[] = ['cake', 'bread'];

const clerksOf = ([first, second]: Group<LabTypes>) => [first, second];
const customersOf = (all: Group<LabTypes>) => all.slice(3);
/** The true price of cake, as the baker has last set it. */
const newest = (all: Group<LabTypes>) => all[2]!.reported.cake ?? PRICE;
/** Also true if one clerk was away for so long that the other one believes that the line is cut. */
const isCut = (all: Group<LabTypes>) => newest(all) >= CUT_AT || clerksOf(all).some(({ reported }) => reported.policy);

/** Which of the two clerks, 0 or 1, have this policy. */
const placesOf = (all: Group<LabTypes>, policy: Policy) =>
  clerksOf(all).flatMap(({ reported, place }) => (reported.policy === policy ? place : []));

/** For each customer: whether a clerk with this policy refused to name the price, or named an old one. */
const complaints = (all: Group<LabTypes>, policy: Policy, ware: Ware) => {
  const places = placesOf(all, policy);
  const costs = ware === 'cake' ? newest(all) : PRICE;
  const answers = (reported: Partial<LabTypes['reported']>) =>
    heardBy(reported).filter((heard) => heard.ware === ware && places.includes(heard.clerk));
  return places.length === 0
    ? []
    : customersOf(all).map(({ reported }) => answers(reported).some(({ price }) => price === null || price < costs));
};

const count = (all: Group<LabTypes>, policy: Policy, ware: Ware) =>
  complaints(all, policy, ware).filter(Boolean).length;

const REMEDY_ANSWERS = ['Both answer', 'Both refuse', 'One answers, one refuses', 'Nothing helps'];
const BETTER_CLERK_ANSWERS = ['The one who answers', 'The one who refuses', 'It depends on what you ask'];
const marked = (answers: readonly string[], truth: number) =>
  answers.map((text, i) => (i === truth ? right(text) : text));

export default {
  name: 'answer-or-refuse',
  title: 'Answer or refuse?',
  protocol: bakery,
  settings: {
    counts: oneOf('A new price counts', ['at once', 'when both have it'], 'at once'),
    alone: oneOf('When the line is cut', ['one answers', 'each decides'], 'one answers'),
  },
  variants: {
    'A new price counts once both clerks have it': { counts: 'when both have it' },
    'Each clerk decides whether to answer': { alone: 'each decides' },
  },
  question: ({ counts, alone }) => {
    const mayBeStale = counts === 'at once';
    const change = mayBeStale
      ? 'Then the baker raises the price of cake, but not of bread.'
      : 'Then the baker wants more for cake, but a new price counts only once both clerks have it.';
    const before = `Two clerks each have a price list, and pass new prices on to each other. The line between them is cut. ${change}`;
    return alone === 'each decides'
      ? {
          setup: `${before} Each clerk can refuse to answer, or use the old list.`,
          question: 'What must they do so that nobody complains?',
          answers: marked(REMEDY_ANSWERS, 3),
        }
      : {
          setup: `${before} One clerk refuses to answer customers, the other uses the old list.`,
          question: 'Whom would you rather ask?',
          answers: marked(BETTER_CLERK_ANSWERS, mayBeStale ? 2 : 0),
        };
  },
  reservedRoles: 3,
  links: (all) => {
    const [first, second, ...others] = all;
    const line = isCut(all) ? { blackhole: true } : { latencyMs: LINE_MS };
    const ways = others.flatMap(({ id }) =>
      clerksOf(all).flatMap((clerk) => between(clerk.id, id, { latencyMs: TO_CLERK_MS })),
    );
    return [...between(first.id, second.id, line), ...ways];
  },
  choices: {
    policy: {
      label: (policy) => (policy === 'answer' ? 'Answer from my own list' : 'Refuse to answer'),
      classmate: anyOf,
    },
    clerk: { label: (id, nameOf) => `Ask ${nameOf(id)}`, classmate: anyOf },
  },
  script: () => [
    { label: 'Cake gets dearer', until: isCut },
    {
      label: 'The line between the clerks is cut',
      until: (all) => clerksOf(all).every(({ reported }) => reported.policy),
    },
    {
      label: 'You ask what cake and bread cost',
      until: (all) => customersOf(all).every(({ reported }) => reported.isDone),
    },
  ],
  live: (all) => [
    all.flatMap(({ reported }) => reported.heard ?? []).filter(({ price }) => price === null).length,
    'questions refused',
  ],
  role: ({ place, group, reported }, _settings, nameOf) => {
    const cake = `Cake costs €${reported.cake ?? PRICE}.`;
    if (place === 2)
      return { title: 'The baker', text: `You raise the price of cake and tell ${nameOf(group[0]!)}. ${cake}` };
    if (place < 2) {
      const says = `You can’t reach the other clerk, so you ${reported.policy === 'answer' ? 'use your own list' : 'refuse to answer'}.`;
      return {
        title: 'A clerk',
        text: reported.policy ? says : `You have the price list. ${cake}`,
      };
    }
    const heard = heardBy(reported).map(({ ware, clerk, price }) => {
      const name = nameOf(group[clerk]!);
      return price ? `${name} says that ${ware} costs €${price}.` : `${name} refuses to answer.`;
    });
    const says = [...heard, reported.isDone ? '' : `What does ${reported.wants} cost?`].join(' ');
    return { title: 'A customer', text: reported.wants ? says : 'You’ll soon ask what cake and bread cost.' };
  },
  badge: (reported) => {
    const cake = reported.cake ?? heardBy(reported).find(({ ware, price }) => ware === 'cake' && price)?.price;
    return reported.policy === 'refuse' ? 'red' : cake ? `€${cake}` : null;
  },
  hasResult: (all) =>
    clerksOf(all).every(({ reported }) => reported.policy) && customersOf(all).some(({ reported }) => reported.isDone),
  result: ([all]) => {
    const [answer, refuse] = [placesOf(all, 'answer').length, placesOf(all, 'refuse').length];
    if (answer + refuse < 2) return 'The line between the clerks was never cut.';
    const isWrong = count(all, 'answer', 'cake') > 0;
    if (answer === 1)
      return `The clerk who answered was ${isWrong ? 'wrong about cake, but right about bread' : 'always right'}. The other gave no price, so never a wrong one.`;
    const [cake, bread] = WARES.map((ware) => count(all, answer ? 'answer' : 'refuse', ware));
    return `Both clerks ${answer ? 'answered' : 'refused'}. Complaints: ${cake} about cake, ${bread} about bread.`;
  },
  outcome: ([all], { alone }) => {
    if (alone === 'one answers') return BETTER_CLERK_ANSWERS[count(all, 'answer', 'cake') > 0 ? 2 : 0]!;
    const isFine = WARES.every((ware) => count(all, 'answer', ware) + count(all, 'refuse', ware) === 0);
    return REMEDY_ANSWERS[isFine ? [1, 2, 0][placesOf(all, 'answer').length]! : 3]!;
  },
  story,
  labels,
  concept,
  personalResult: ({ place, reported }, all) => {
    if (place === 2) return `You raised the price of cake to €${newest(all)}.`;
    if (place < 2)
      return `You were cut off, and ${reported.policy === 'answer' ? 'answered from your own list' : 'refused to answer'}.`;
    if (!reported.isDone) return null;
    const cake = heardBy(reported).find(({ ware, price }) => ware === 'cake' && price)?.price;
    return cake
      ? `You heard that cake costs €${cake}. ${cake < newest(all) ? `By then, it cost €${newest(all)}` : 'That was right'}.`
      : 'Both clerks turned you away.';
  },
  properties: ({ counts, alone }) => [
    always('Nobody is told an old price for cake', (all) => count(all, 'answer', 'cake') === 0, {
      isRequired: alone === 'one answers' && counts === 'when both have it',
    }),
    always('Nobody is told a wrong price for bread', (all) => count(all, 'answer', 'bread') === 0),
  ],
  measures: {
    cake: {
      label: 'Customers who were told an old price for cake',
      theory: ({ counts, alone }) => (alone === 'one answers' ? Number(counts === 'at once') : null),
      limits: () => ({}),
      share: (all) => complaints(all, 'answer', 'cake'),
    },
    bread: {
      label: 'Customers who were told an old price for bread',
      theory: ({ alone }) => (alone === 'one answers' ? 0 : null),

      share: (all) => complaints(all, 'answer', 'bread'),
    },
    refused: {
      label: 'Customers that a clerk turned away',
      theory: ({ alone }) => (alone === 'one answers' ? 1 / 2 : null),
      share: (all) => WARES.flatMap((ware) => complaints(all, 'refuse', ware)),
    },
    waited: {
      label: 'Seconds until a new price counted',
      theory: ({ counts }) => (2 * TO_CLERK_MS + (counts === 'at once' ? 0 : 2 * LINE_MS)) / 1_000,
      /**
       * Rounded down to half a second, because the class's own network adds a little. If the first clerk
       * answers on its own, it doesn't ask the other one, so that doesn't count.
       */
      mean: (all) => {
        const isUsual = all[0].reported.policy === 'refuse' && clerksOf(all).every(({ downAt }) => downAt === null);
        return isUsual ? Math.floor(all[2]!.reported.waitedMs! / 500) / 2 : undefined;
      },
    },
  },
  explanation:
    'A cut-off clerk can answer and risk being wrong, or refuse and help nobody. Even with a working line, a price that both must confirm takes longer.',
} satisfies Lab<LabTypes>;
