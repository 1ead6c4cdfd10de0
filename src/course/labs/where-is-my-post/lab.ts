import {
  meanOf,
  sumOf,
  anyOf,
  oneOf,
  right,
  type Group,
  type Lab,
  type Measure,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { quorum, RELOADS, REPAIR_ASKS, REPLICAS, type LabTypes } from './quorum.ts';
import { authorsOf, concept, story, labels } from './story.ts';

type Settings = LabTypes['settings'];

/** How many nodes keep each post in a class of this size, and how many of them have it at first. */
const replicasIn = (size: number) => Math.min(REPLICAS, size - 1);
const firstHoldersIn = ({ has }: Settings, size: number) => Math.min(has, replicasIn(size));

const reloadsOf = ({ reported: { found = [] } }: PlayerView<LabTypes>) => found.length;
const missesOf = ({ reported: { found = [] } }: PlayerView<LabTypes>) => found.filter((count) => count === 0).length;

/** How often a reload missed the post, although the one before had found it. */
const disappeared = ({ reported: { found = [] } }: PlayerView<LabTypes>) =>
  found.filter((count, i) => count === 0 && (found[i - 1] ?? 0) > 0).length;
/** How many of its replicas have each post. */
const holdersOf = (all: Group<LabTypes>) =>
  authorsOf(all).map(({ id }) => all.filter(({ reported }) => reported.keeps?.includes(id)).length);

/** The smallest number of nodes to ask that was always enough. */
function enoughFor(all: Group<LabTypes>): number {
  const authors = authorsOf(all);
  const missed = Math.max(0, ...authors.map((one) => (missesOf(one) > 0 ? one.reported.count! : 0)));
  const found = authors.flatMap(({ reported }) => (reported.count! > missed ? reported.count! : []));
  return found.length > 0 ? Math.min(...found) : missed + 1;
}

/** The probability that none of those asked has the post, if 'has' of 'of' have it. */
const chanceToMiss = (asked: number, has: number, of: number): number =>
  asked === 0 ? 1 : (Math.max(0, of - has) / of) * chanceToMiss(asked - 1, has, of - 1);

/** With read repair: how many reloads miss the post on average, and how many nodes have it in the end. */
function repaired(has: number, of: number, reloads = RELOADS): { missed: number; holders: number } {
  const none = chanceToMiss(REPAIR_ASKS, has, of);
  const both = chanceToMiss(REPAIR_ASKS, of - has, of);
  if (reloads === 1) return { missed: none, holders: has };
  const same = repaired(has, of, reloads - 1);
  const more = has < of ? repaired(has + 1, of, reloads - 1) : same;
  const mean = (a: number, b: number) => (none + both) * a + (1 - none - both) * b;
  return {
    missed: none + mean(same.missed, more.missed),
    holders: mean(same.holders, more.holders),
  };
}

const missedBy = (count: number): Measure<LabTypes> => ({
  label: `Reloads out of ${RELOADS} that missed the post, asking ${count}`,
  theory: (settings, size) => {
    const [has, of] = [firstHoldersIn(settings, size), replicasIn(size)];
    if (count > of) return null;
    if (settings.reloads === 'repair') return repaired(has, of).missed;
    const chance = chanceToMiss(count, has, of);
    // If reloads ask at random, the first one misses the post whenever it can.
    return settings.reloads === 'ask any' ? Number(chance > 0) + (RELOADS - 1) * chance : RELOADS * chance;
  },
  limits: () => ({}),
  mean: (all) => authorsOf(all).flatMap((one) => (one.reported.count === count ? missesOf(one) : [])),
});

export default {
  name: 'where-is-my-post',
  title: 'Where is my post?',
  protocol: quorum,
  settings: {
    has: oneOf('How many have the post at first', [1, 2, 3], 2),
    reloads: oneOf('Reloads', ['ask any', 'ask the same', 'repair'], 'ask any'),
  },
  variants: {
    'Three have the post at first': { has: 3 },
    'Each reload asks the same ones': { reloads: 'ask the same' },
    'If only one has it, you pass it on': { reloads: 'repair' },
  },
  question: (settings, size) => {
    const [of, has] = [replicasIn(size), firstHoldersIn(settings, size)];
    const before = `You post something. ${of} others will keep it, but so far it has only reached ${has} of them.`;
    const counts = (marked: number) =>
      Array.from({ length: of }, (_, i) => (i + 1 === marked ? right(`${marked}`) : `${i + 1}`));
    return {
      'ask any': {
        setup: `${before} Each time you reload, you ask some of the ${of}, at random.`,
        question: 'How many must you ask, to be sure to find your post?',
        // One more than those that don't have it.
        answers: counts(of - has + 1),
      },
      'ask the same': {
        setup: `${before} You choose some of the ${of} at random, and ask the same ones each time you reload.`,
        question: 'Can your post be there at one reload, and gone at the next?',
        answers: ['Yes', right('No')],
      },
      repair: {
        setup: `${before} Each time you reload, you ask ${REPAIR_ASKS} of the ${of}. If only one has your post, you pass it on to the other.`,
        question: `How many have your post after ${RELOADS} reloads?`,
        answers: counts(of),
      },
    }[settings.reloads];
  },
  reservedRoles: 0,
  choices: { count: { label: (count) => `Ask ${count}`, classmate: anyOf } },
  needsEverybody: true,
  script: ({ reloads }) => [
    {
      label: reloads === 'repair' ? 'You post something' : 'You post something. How many do you ask for it?',
      until: (all) => all.every(({ reported }) => reported.count !== undefined),
    },
    {
      label: `You reload ${RELOADS} times`,
      until: (all) => all.every(({ reported }) => reported.found?.length === RELOADS),
      howFar: (all) => meanOf(all.map(({ reported }) => (reported.found?.length ?? 0) / RELOADS)),
    },
  ],
  live: (all) => [
    all.flatMap(({ reported }) => reported.found ?? []).filter((copies) => copies === 0).length,
    'reloads missed the post',
  ],
  role: ({ group, reported: { count, found } }, { has }) => {
    const title = 'The author of a post';
    const of = replicasIn(group.length);
    if (count === undefined)
      return {
        title,
        text: `At first, ${Math.min(has, of)} of ${of} others have your post. How many do you ask when you reload? As few as you dare.`,
      };
    if (!found?.length) return { title, text: 'You’ve posted something.' };
    return { title, text: `Reload ${found.length}: your post is ${found.at(-1) === 0 ? 'gone' : 'there'}.` };
  },
  badge: ({ found }) => (found?.length ? (found.at(-1) === 0 ? 'red' : 'green') : null),
  /** The class needn’t wait for somebody who hasn’t begun. */
  hasResult: (all, { reloads }) => {
    const begun = all.filter(({ reported }) => reported.count !== undefined);
    return reloads !== 'repair' && begun.length > 0 && begun.every((self) => reloadsOf(self) === RELOADS);
  },
  result: ([all], settings) => {
    const authors = authorsOf(all);
    const missed = sumOf(all.map(missesOf));
    const count = sumOf(all.map(reloadsOf));
    const reloads = `${missed || 'None'} of your ${count} reloads missed the post`;
    if (count === 0) return 'Nobody had reloaded yet.';
    if (authors.length === 0) return `${reloads}.`;
    if (settings.reloads === 'repair')
      return `After ${RELOADS} reloads, your posts had spread from ${firstHoldersIn(settings, all[0].group.length)} to ${Number(meanOf(holdersOf(all)).toFixed(1))} others, on average.`;
    if (settings.reloads === 'ask any') {
      const enough = enoughFor(all);
      return `${reloads}. ${authors.some(({ reported }) => reported.count! >= enough) ? `Those who asked ${enough} or more always found theirs` : `Even asking ${enough - 1} wasn’t always enough`}.`;
    }
    const never = authors.filter((one) => missesOf(one) === RELOADS).length;
    return `No post disappeared once it was there.${never > 0 ? ` But ${never} of you never saw theirs.` : ''}`;
  },
  outcome: ([all], settings) => {
    const authors = authorsOf(all);
    if (authors.length === 0) return '';
    if (settings.reloads === 'ask any') return `${enoughFor(all)}`;
    if (settings.reloads === 'ask the same') return authors.some(disappeared) ? 'Yes' : 'No';
    return `${Math.round(meanOf(holdersOf(all)))}`;
  },
  story,
  leavesOut: ([all], _shown, { reloads }) =>
    reloads === 'ask any'
      ? `The picture shows one post. Of all ${sumOf(all.map(reloadsOf))} reloads, ${sumOf(all.map(missesOf))} missed theirs.`
      : null,
  labels,
  concept,
  personalResult: (self) =>
    reloadsOf(self) === 0
      ? null
      : `You asked ${self.reported.count} each time, and found your post in ${reloadsOf(self) - missesOf(self)} of ${reloadsOf(self)} reloads.`,
  chart: {
    kind: 'bars',
    label: `Reloads out of ${RELOADS} that missed the post`,
    of: { ask1: 'ask 1', ask2: 'ask 2', ask3: 'ask 3', ask4: 'ask 4', ask5: 'ask 5' },
  },
  properties: ({ has, reloads }) => [
    always(`A reload that asks more than ${REPLICAS - has} finds the post`, (all) =>
      authorsOf(all).every((author) => author.reported.count! + has <= REPLICAS || missesOf(author) === 0),
    ),
    ...(reloads === 'ask the same'
      ? [always<LabTypes>('A post that was there never disappears', (all) => !authorsOf(all).some(disappeared))]
      : []),
  ],
  measures: {
    ask1: missedBy(1),
    ask2: missedBy(2),
    ask3: missedBy(3),
    ask4: missedBy(4),
    ask5: missedBy(5),
    disappeared: {
      label: 'Times that a post was there, and gone at the next reload',
      theory: ({ reloads }) => (reloads === 'ask the same' ? 0 : null),
      limits: () => ({}),
      mean: (all) => authorsOf(all).map(disappeared),
    },
    holders: {
      label: 'Nodes that have the post in the end',
      theory: (settings, size) => {
        const [has, of] = [firstHoldersIn(settings, size), replicasIn(size)];
        return settings.reloads === 'repair' ? repaired(has, of).holders : has;
      },
      mean: holdersOf,
    },
  },
  explanation:
    'If 3 of 5 don’t have your post, you may happen to ask just those 3. Ask one more, and one of them must have it. Enough to be sure is called a quorum.',
} satisfies Lab<LabTypes>;
