import {
  hasAllMembers,
  pickRandom,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
  type PlayerView,
  youOrYourNode,
} from '../../../lesson/lab-kit/lab.ts';
import { reportedCountText } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { CAKE, chat, CLEANING, ME, type LabTypes } from './chat.ts';
import { concept, story, labels } from './story.ts';

/**
 * The lab ‘Who wants cake?’, whose nodes run `chat.ts`. The first node asks about cake, and the others call ‘Me!’. Each
 * phone gives the cake to its `firstCaller`. A phone is misled if a call arrives before the question, and so seems to
 * answer ‘Who cleans up?’. Its student then picks a `cleaner` from the callers.
 */

/** The usual latency. It's longer than students take to tap, so several call before they see each other's calls. */
const SLOW_MS = 2_500;
/** The latency from the first node to the back rows. The calls that answer its question get there sooner. */
const VERY_SLOW_MS = 12_000;

/** The ‘back rows’ are the last nodes in the group, which get the question about the cake very late. */
const backRowCount = (size: number) => Math.floor((size - 1) / 2);
const isInBackRow = ({ indexInGroup, group }: PlayerView<LabTypes>) =>
  indexInGroup >= group.length - backRowCount(group.length);

/** Whether no node has left, crashed or been paused. */
const isUndisturbed = (all: PlayerGroup<LabTypes>) => hasAllMembers(all) && all.every(({ downAt }) => downAt === null);

/** How many different people get the cake on somebody’s phone. */
const ownerCount = (all: PlayerGroup<LabTypes>) => new Set(all.map(({ reported }) => reported.firstCaller)).size;
const misledCount = (all: PlayerGroup<LabTypes>) => all.filter(({ reported }) => reported.isMisled).length;

const IT_DEPENDS = 'It depends on whose phone you look at';
const ALL_CALLERS = 'All who called';

const SETUPS: { readonly [order in LabTypes['settings']['order']]: string } = {
  'as it comes': 'Some messages are slow.',
  'causes first': 'Some messages are slow, but now each phone shows an answer only after its question.',
  'one list': 'Now one phone sorts all messages, and everyone shows its list.',
};

export default {
  name: 'who-wants-cake',
  title: 'Who wants cake?',
  protocol: chat,
  settings: {
    // As they arrive, in causal order, or in one total order.
    order: settingWithDefault('Messages are shown', ['as it comes', 'causes first', 'one list'], 'as it comes'),
  },
  variants: {
    'No answer before its question': { order: 'causes first' },
    'One list for all': { order: 'one list' },
  },
  question: ({ order }) => ({
    setup: `Your class chat says ‘${CLEANING}’, and then ‘${CAKE}’ You tap ‘${ME}’ ${SETUPS[order]}`,
    ...(order === 'as it comes'
      ? {
          question: 'What have you agreed to?',
          answers: ['The cake', 'Cleaning up', markedRight(IT_DEPENDS)],
        }
      : {
          question: 'How many of you think that the cake is theirs?',
          answers: order === 'one list' ? [markedRight('1'), '2', ALL_CALLERS] : ['1', '2', markedRight(ALL_CALLERS)],
        }),
  }),
  links: (all) =>
    all.flatMap((from) =>
      all.flatMap((to) =>
        from === to
          ? []
          : {
              from: from.id,
              to: to.id,
              latencyMs: from.indexInGroup === 0 && isInBackRow(to) ? VERY_SLOW_MS : SLOW_MS,
            },
      ),
    ),
  choices: {
    ask: { label: () => `Ask: ‘${CAKE}’`, simulatedChoice: pickRandom },
    cake: { label: () => ME, simulatedChoice: pickRandom },
    cleaner: { label: (id, nameOf) => `${nameOf(id)} cleans up`, simulatedChoice: pickRandom },
  },
  // The round starts over if somebody leaves: in a small class, their ‘Me!’ may be the only one.
  needsEverybody: true,

  script: () => [
    { label: 'Somebody asks about cake', until: ([asker]) => asker.reported.hasQuestion === true },
    {
      label: 'You call ‘Me!’',
      until: (all) =>
        all.every(
          ({ reported }) =>
            reported.hasQuestion &&
            reported.firstCaller !== undefined &&
            (!reported.isMisled || reported.cleaner !== undefined),
        ),
    },
  ],
  live: (all) => [reportedCountText(all, 'hasCalled'), 'have said ‘Me!’'],
  role: ({ indexInGroup, group, reported }, _settings, nameOf) => {
    const texts = (reported.chat ?? []).slice(1).map(({ author, text }) => `${nameOf(group[author]!)}: ‘${text}’`);
    return {
      title: indexInGroup === 0 ? 'The host' : 'A guest',
      text: [`Your chat: ‘${CLEANING}’`, ...texts].join('\n'),
    };
  },
  badge: ({ firstCaller, isMisled }) => (firstCaller === undefined ? null : isMisled ? 'red' : 'green'),
  result: ([all], { order }) => {
    const callerCount = all.filter(({ reported }) => reported.hasCalled).length;
    if (misledCount(all) > 0)
      return `${callerCount} of you said ‘${ME}’ to the cake. But on ${misledCount(all)} ${misledCount(all) === 1 ? 'phone' : 'phones'}, it looks like an offer to clean up.`;
    if (ownerCount(all) > 1)
      return `${ownerCount(all)} of you were first on some phone, and think that the cake is theirs.`;
    return order === 'one list'
      ? 'All phones show the same list, so everyone knows whose cake it is.'
      : 'By chance, the same person was first on all phones.';
  },
  // The answer to `question` that this round has shown.
  outcome: ([all], { order }) => {
    if (order === 'as it comes') return misledCount(all) > 0 ? IT_DEPENDS : 'The cake';
    if (ownerCount(all) === 1) return '1';
    return ownerCount(all) === all.filter(({ reported }) => reported.hasCalled).length ? ALL_CALLERS : '2';
  },
  story,
  pictureFootnote: ([all]) =>
    misledCount(all) > 0
      ? `The picture shows 1 ‘${ME}’ of ${all.filter(({ reported }) => reported.hasCalled).length}, and 1 misled phone of ${misledCount(all)}.`
      : null,
  labels,
  concept,
  personalResult: (self, all) => {
    const { id, indexInGroup, reported } = self;
    if (reported.isMisled)
      return `On your phone, they had offered to clean up, and ${youOrYourNode(self, 'cleaner').toLowerCase()} sent somebody to do it.`;
    if (indexInGroup === 0) return `${youOrYourNode(self, 'ask')} asked about the cake.`;
    if (reported.firstCaller !== id) return 'On your phone, somebody else was first.';
    const firstText = self.nodeChoices.cake === undefined ? 'You were first' : 'Your node was first';
    return ownerCount(all) === 1
      ? `${firstText}, and the cake is yours.`
      : `${firstText} on your phone, so the cake is yours. Others think the same.`;
  },
  // A property isn't required where the chosen `order` breaks it on purpose.
  properties: ({ order }) => [
    always('No answer is shown before its question', (all) => !isUndisturbed(all) || misledCount(all) === 0, {
      isRequired: order !== 'as it comes',
    }),
    ...(order === 'as it comes'
      ? []
      : [
          always<LabTypes>('Everybody agrees whose cake it is', (all) => !isUndisturbed(all) || ownerCount(all) <= 1, {
            isRequired: order === 'one list',
          }),
        ]),
  ],
  // With empty `studentCodeLimits`, a protocol that students write needn't match the `theory`.
  measures: {
    wrong: {
      label: 'Phones with ‘Me!’ under the wrong question',
      theory: ({ order }, size) => (order === 'as it comes' ? backRowCount(size) : 0),
      studentCodeLimits: () => ({}),
      theoryApplies: isUndisturbed,
      mean: misledCount,
    },
    owners: {
      label: 'People who think that the cake is theirs',
      theory: ({ order }, size) => (order === 'one list' ? 1 : size - 1 - backRowCount(size)),
      studentCodeLimits: () => ({}),
      theoryApplies: isUndisturbed,
      mean: ownerCount,
    },
  },
  explanation:
    'Messages overtake each other, so an answer can arrive before its question. If each message names those before it, phones can sort that out. But only a single list says who was first.',
} satisfies Lab<LabTypes>;
