import {
  pickRandom,
  linkRulesBetween,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
} from '../../../lesson/lab-kit/lab.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { bakery } from './bakery.ts';
import { INITIAL_PRICE, type Policy, type LabTypes, type Ware } from './clerk.ts';
import { concept, quotesOf, story, labels } from './story.ts';

/**
 * Describes the lab ‘Answer or refuse?’, on the CAP theorem. Two clerks replicate a price list, until the link between
 * them (‘the line’) is cut. Then each has a policy: to answer from its own list, or to refuse. The setting `alone` says
 * who picks the policies, and `counts` whether replication is asynchronous (‘at once’) or synchronous.
 *
 * Players 0 and 1 are the clerks, 2 is the baker, and the rest are customers. `reported.cake` is the price of cake.
 */

/** Latency between the clerks, and between a clerk and anyone else: slow enough for a class to follow. */
const LINE_LATENCY_MS = 500;
const TO_CLERK_LATENCY_MS = 250;

/** The line is cut when cake costs this much. */
const CUT_AT_PRICE = INITIAL_PRICE + 3;

const WARES: readonly Ware[] = ['cake', 'bread'];

const clerksOf = ([first, second]: PlayerGroup<LabTypes>) => [first, second];
const customersOf = (players: PlayerGroup<LabTypes>) => players.slice(3);
/** The true price of cake, as the baker has last set it. */
const newestPrice = (players: PlayerGroup<LabTypes>) => players[2]!.reported.cake ?? INITIAL_PRICE;
/** Whether the line is cut. That's also so if one clerk was away for so long that the other has chosen a policy. */
const isCut = (players: PlayerGroup<LabTypes>) =>
  newestPrice(players) >= CUT_AT_PRICE || clerksOf(players).some(({ reported }) => reported.policy);

/** Which of the two clerks, 0 or 1, have this policy. */
const clerkIndexesWith = (players: PlayerGroup<LabTypes>, policy: Policy) =>
  clerksOf(players).flatMap(({ reported, indexInGroup }) => (reported.policy === policy ? indexInGroup : []));

/** For each customer: whether a clerk with this policy refused to name the price, or named an old one. */
const complaints = (players: PlayerGroup<LabTypes>, policy: Policy, ware: Ware) => {
  const clerkIndexes = clerkIndexesWith(players, policy);
  const truePrice = ware === 'cake' ? newestPrice(players) : INITIAL_PRICE;
  const relevantQuotes = (reported: Partial<LabTypes['reported']>) =>
    quotesOf(reported).filter((quote) => quote.ware === ware && clerkIndexes.includes(quote.clerk));
  return clerkIndexes.length === 0
    ? []
    : customersOf(players).map(({ reported }) =>
        relevantQuotes(reported).some(({ price }) => price === null || price < truePrice),
      );
};

const complaintCount = (players: PlayerGroup<LabTypes>, policy: Policy, ware: Ware) =>
  complaints(players, policy, ware).filter(Boolean).length;

/** The answers to the two questions that the class may be asked. The code below picks them by index. */
const REMEDY_ANSWERS = ['Both answer', 'Both refuse', 'One answers, one refuses', 'Nothing helps'];
const BETTER_CLERK_ANSWERS = ['The one who answers', 'The one who refuses', 'It depends on what you ask'];
const withRightAnswer = (answers: readonly string[], rightIndex: number) =>
  answers.map((text, i) => (i === rightIndex ? markedRight(text) : text));

export default {
  name: 'answer-or-refuse',
  title: 'Answer or refuse?',
  protocol: bakery,
  settings: {
    counts: settingWithDefault('A new price counts', ['at once', 'when both have it'], 'at once'),
    alone: settingWithDefault('When the line is cut', ['one answers', 'each decides'], 'one answers'),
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
    const situation = `Two clerks each have a price list, and pass new prices on to each other. The line between them is cut. ${change}`;
    return alone === 'each decides'
      ? {
          setup: `${situation} Each clerk can refuse to answer, or use the old list.`,
          question: 'What must they do so that nobody complains?',
          answers: withRightAnswer(REMEDY_ANSWERS, 3),
        }
      : {
          setup: `${situation} One clerk refuses to answer customers, the other uses the old list.`,
          question: 'Whom would you rather ask?',
          answers: withRightAnswer(BETTER_CLERK_ANSWERS, mayBeStale ? 2 : 0),
        };
  },
  // The round has no result if a clerk or the baker leaves.
  specialRoleCount: 3,
  links: (players) => {
    const [first, second, ...others] = players;
    const lineFault = isCut(players) ? { blackhole: true } : { latencyMs: LINE_LATENCY_MS };
    const linksToClerks = others.flatMap(({ id }) =>
      clerksOf(players).flatMap((clerk) => linkRulesBetween(clerk.id, id, { latencyMs: TO_CLERK_LATENCY_MS })),
    );
    return [...linkRulesBetween(first.id, second.id, lineFault), ...linksToClerks];
  },
  choices: {
    policy: {
      label: (policy) => (policy === 'answer' ? 'Answer from my own list' : 'Refuse to answer'),
      simulatedChoice: pickRandom,
    },
    clerk: { label: (id, nameOf) => `Ask ${nameOf(id)}`, simulatedChoice: pickRandom },
  },
  script: () => [
    { label: 'Cake gets dearer', until: isCut },
    {
      label: 'The line between the clerks is cut',
      until: (players) => clerksOf(players).every(({ reported }) => reported.policy),
    },
    {
      label: 'You ask what cake and bread cost',
      until: (players) => customersOf(players).every(({ reported }) => reported.isDone),
    },
  ],
  // The number that the projector shows during the round, and its label.
  live: (players) => [
    players.flatMap(({ reported }) => reported.quotes ?? []).filter(({ price }) => price === null).length,
    'questions refused',
  ],
  role: ({ indexInGroup, group, reported }, _settings, nameOf) => {
    const cakeText = `Cake costs €${reported.cake ?? INITIAL_PRICE}.`;
    if (indexInGroup === 2)
      return { title: 'The baker', text: `You raise the price of cake and tell ${nameOf(group[0]!)}. ${cakeText}` };
    if (indexInGroup < 2) {
      const cutOffText = `You can’t reach the other clerk, so you ${reported.policy === 'answer' ? 'use your own list' : 'refuse to answer'}.`;
      return {
        title: 'A clerk',
        text: reported.policy ? cutOffText : `You have the price list. ${cakeText}`,
      };
    }
    const quoteTexts = quotesOf(reported).map(({ ware, clerk, price }) => {
      const name = nameOf(group[clerk]!);
      return price ? `${name} says that ${ware} costs €${price}.` : `${name} refuses to answer.`;
    });
    const shoppingText = [...quoteTexts, reported.isDone ? '' : `What does ${reported.wantedWare} cost?`].join(' ');
    return {
      title: 'A customer',
      text: reported.wantedWare ? shoppingText : 'You’ll soon ask what cake and bread cost.',
    };
  },
  badge: (reported) => {
    const cake = reported.cake ?? quotesOf(reported).find(({ ware, price }) => ware === 'cake' && price)?.price;
    return reported.policy === 'refuse' ? 'red' : cake ? `€${cake}` : null;
  },
  hasEarlyResult: (players) =>
    clerksOf(players).every(({ reported }) => reported.policy) &&
    customersOf(players).some(({ reported }) => reported.isDone),
  result: ([players]) => {
    const [answeringCount, refusingCount] = [
      clerkIndexesWith(players, 'answer').length,
      clerkIndexesWith(players, 'refuse').length,
    ];
    if (answeringCount + refusingCount < 2) return 'The line between the clerks was never cut.';
    const hadStalePrice = complaintCount(players, 'answer', 'cake') > 0;
    if (answeringCount === 1)
      return `The clerk who answered was ${hadStalePrice ? 'wrong about cake, but right about bread' : 'always right'}. The other gave no price, so never a wrong one.`;
    const [cakeComplaints, breadComplaints] = WARES.map((ware) =>
      complaintCount(players, answeringCount ? 'answer' : 'refuse', ware),
    );
    return `Both clerks ${answeringCount ? 'answered' : 'refused'}. Complaints: ${cakeComplaints} about cake, ${breadComplaints} about bread.`;
  },
  // Which of the question's answers came true.
  outcome: ([players], { alone }) => {
    if (alone === 'one answers') return BETTER_CLERK_ANSWERS[complaintCount(players, 'answer', 'cake') > 0 ? 2 : 0]!;
    const hasNoComplaints = WARES.every(
      (ware) => complaintCount(players, 'answer', ware) + complaintCount(players, 'refuse', ware) === 0,
    );
    // `[1, 2, 0]` maps the number of clerks who answer to an index in REMEDY_ANSWERS: 0 to ‘Both refuse’, and so on.
    return REMEDY_ANSWERS[hasNoComplaints ? [1, 2, 0][clerkIndexesWith(players, 'answer').length]! : 3]!;
  },
  story,
  labels,
  concept,
  personalResult: ({ indexInGroup, reported }, players) => {
    if (indexInGroup === 2) return `You raised the price of cake to €${newestPrice(players)}.`;
    if (indexInGroup < 2)
      return `You were cut off, and ${reported.policy === 'answer' ? 'answered from your own list' : 'refused to answer'}.`;
    if (!reported.isDone) return null;
    const cake = quotesOf(reported).find(({ ware, price }) => ware === 'cake' && price)?.price;
    return cake
      ? `You heard that cake costs €${cake}. ${cake < newestPrice(players) ? `By then, it cost €${newestPrice(players)}` : 'That was right'}.`
      : 'Both clerks turned you away.';
  },
  properties: ({ counts, alone }) => [
    always('Nobody is told an old price for cake', (players) => complaintCount(players, 'answer', 'cake') === 0, {
      isRequired: alone === 'one answers' && counts === 'when both have it',
    }),
    always('Nobody is told a wrong price for bread', (players) => complaintCount(players, 'answer', 'bread') === 0),
  ],
  measures: {
    cake: {
      label: 'Customers who were told an old price for cake',
      theory: ({ counts, alone }) => (alone === 'one answers' ? Number(counts === 'at once') : null),
      // No limits: a protocol that a student has written needn't match theory here.
      studentCodeLimits: () => ({}),
      share: (players) => complaints(players, 'answer', 'cake'),
    },
    bread: {
      label: 'Customers who were told an old price for bread',
      theory: ({ alone }) => (alone === 'one answers' ? 0 : null),

      share: (players) => complaints(players, 'answer', 'bread'),
    },
    refused: {
      label: 'Customers that a clerk turned away',
      theory: ({ alone }) => (alone === 'one answers' ? 1 / 2 : null),
      share: (players) => WARES.flatMap((ware) => complaints(players, 'refuse', ware)),
    },
    waited: {
      label: 'Seconds until a new price counted',
      theory: ({ counts }) => (2 * TO_CLERK_LATENCY_MS + (counts === 'at once' ? 0 : 2 * LINE_LATENCY_MS)) / 1_000,
      /**
       * Rounded down to half a second, because the class's own network adds a little. It's only measured if the first
       * clerk refuses: otherwise that clerk accepts the last price without asking the other clerk.
       */
      mean: (players) => {
        const isComparable =
          players[0].reported.policy === 'refuse' && clerksOf(players).every(({ downAt }) => downAt === null);
        return isComparable ? Math.floor(players[2]!.reported.waitedMs! / 500) / 2 : undefined;
      },
    },
  },
  explanation:
    'A cut-off clerk can answer and risk being wrong, or refuse and help nobody. Even with a working line, a price that both must confirm takes longer.',
} satisfies Lab<LabTypes>;
