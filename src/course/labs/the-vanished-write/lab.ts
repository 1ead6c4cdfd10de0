import {
  isComplete,
  anyOf,
  oneOf,
  right,
  type Group,
  type Lab,
  type PlayerView,
  type Step,
} from '../../../lesson/lab-kit/lab.ts';
import { sideOf } from '../../../lesson/lab-kit/board-lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { AHEAD_MS, notebook, type LabTypes } from './notebook.ts';
import { concept, story, labels } from './story.ts';

/** Everyone writes three lines: the captain, who has paid, and how much. */
const WRITES = 3;

/** Only links with a rule are drawn, so links that work get a short delay. */
const WORKING_LINK = { latencyMs: 50 };

const AHEAD_TEXT = `${AHEAD_MS / 1_000} seconds`;

const side = ({ place, group }: PlayerView<LabTypes>) => sideOf(place, group.length);

/** Whether each of these nodes knows what all the others wrote. */
const haveCompared = (some: readonly PlayerView<LabTypes>[]) =>
  some.every(({ reported: { knows = [] } }) => some.every(({ place }) => (knows[place] ?? 0) > 0));
const haveWritten = (all: Group<LabTypes>) =>
  [0, 1].every((one) => haveCompared(all.filter((self) => side(self) === one)));

const isOneCaptain = (all: Group<LabTypes>) => all.every(({ reported }) => (reported.captain?.length ?? 0) <= 1);

/** How many writes are lost. Those of nodes that have left aren't counted. */
const lostOf = (all: Group<LabTypes>) => all.reduce((sum, { reported }) => sum + (reported.lost ?? 0), 0);

/** Whether the writes with the fast clock were kept. Undefined if nothing is lost. */
const isAheadKept = (all: Group<LabTypes>) =>
  lostOf(all) > 0 ? all.some(({ secret, reported }) => secret.isAhead && reported.lost === 0) : undefined;

const CHOOSING_STEP: Step<LabTypes> = { label: 'One of you chooses the captain', until: isOneCaptain };

const CAPTAIN_ANSWERS = ['The last writer’s', 'The first writer’s', 'The fast clock’s', 'Everyone’s'];

export default {
  name: 'the-vanished-write',
  title: 'The write that vanished',
  protocol: notebook,
  settings: {
    merge: oneOf('How copies merge', ['the last write wins', 'keep both', 'a CRDT'], 'the last write wins'),
  },
  variants: {
    'Keep all versions, and choose later': { merge: 'keep both' },
    'Merge the list and the money as CRDTs': { merge: 'a CRDT' },
  },
  question: ({ merge }, size) => {
    const writes = merge === 'a CRDT' ? 'name a captain, add €1 and tick off your name' : 'write in it who is captain';
    const before = `You all have a copy of one notebook. The class is split. You each ${writes}. Then the copies merge`;
    if (merge === 'a CRDT')
      return {
        setup: `${before}. They add up the money and keep every tick, but of the captains, the last write wins.`,
        question: `How many of your ${WRITES * size} writes are lost?`,
        answers: ['None', right(`${size - 1}`), `${WRITES * (size - 1)}`],
      };
    const isKept = merge === 'keep both';
    return {
      setup: `${before}${isKept ? ' and keep all versions, until one of you chooses' : ', and the last write wins'}. One clock is ${AHEAD_TEXT} fast.`,
      question: 'Whose captain is kept?',
      answers: CAPTAIN_ANSWERS.map((text, i) => (i === (isKept ? 3 : 2) ? right(text) : text)),
    };
  },
  secrets: (group, random) => {
    const ahead = anyOf(group, random);
    return group.map((id) => ({ isAhead: id === ahead }));
  },
  reveals: ({ isAhead }) => (isAhead ? `clock ${AHEAD_MS / 1_000} s fast` : null),
  links: (all) => {
    if (!all[0].reported.hasBegun || haveWritten(all)) return [];
    const rule = (from: PlayerView<LabTypes>, to: PlayerView<LabTypes>) => ({
      from: from.id,
      to: to.id,
      ...(side(from) === side(to) ? WORKING_LINK : { blackhole: true }),
    });
    return all.flatMap((from) => all.flatMap((to) => (to === from ? [] : rule(from, to))));
  },
  choices: { captain: { label: (name) => `${name} is captain`, classmate: anyOf } },
  needsEverybody: true,
  script: ({ merge }) => [
    { label: 'You each name a captain', until: (all) => all[0].reported.hasBegun === true },
    { label: 'The class is split, and both sides write', until: haveWritten },
    { label: 'The split is over, and the copies merge', until: haveCompared },
    ...(merge === 'keep both' ? [CHOOSING_STEP] : []),
  ],
  live: (all) => [haveReported(all, 'stampedAt'), 'have written'],
  role: ({ reported: { captain, money, hasPaid } }) => ({
    title: 'One of the team',
    text:
      captain === undefined
        ? 'You name a captain and pay €1. Both go into your copy of the notebook.'
        : `Your copy says: ${captain.join(' or ')} is captain, the team has €${money}, and you ${hasPaid ? 'have' : 'haven’t'} paid.`,
  }),
  badge: ({ captain: names = [] }) => (names.length > 1 ? `${names.length}?` : (names[0] ?? null)),
  result: ([all], { merge }) => {
    const paid = all.filter(({ reported }) => reported.money !== undefined).length;
    const [lost, written] = [lostOf(all), WRITES * paid];
    if (lost === 0) return `None of your ${written} writes was lost.`;
    if (merge === 'a CRDT')
      return `${lost} of ${written} writes are lost, all of them captains. You paid €${paid}, and the notebook says €${all[0].reported.money ?? 0}.`;
    const captain = all[0].reported.captain?.join(' or ') ?? 'nobody';
    const writer = isAheadKept(all) ? 'the fast clock' : 'one writer';
    // If the round was ended early, some copies may not have merged yet.
    const losers = all.filter(({ reported }) => reported.lost).length;
    const vanished = losers < paid - 1 ? `So far, what another ${losers}` : `What the other ${paid - 1}`;
    return `The captain is ${captain}, named by ${writer}. ${vanished} of you wrote has vanished.`;
  },
  outcome: ([all], { merge }) => {
    if (merge === 'a CRDT') return `${lostOf(all)}`;
    return CAPTAIN_ANSWERS[lostOf(all) === 0 ? 3 : isAheadKept(all) ? 2 : 0]!;
  },
  story,
  leavesOut: ([all], _shown, { merge }) =>
    merge === 'the last write wins'
      ? `The picture shows 1 of the ${all.filter(({ reported }) => reported.lost).length} of you whose writes vanished.`
      : null,
  labels,
  concept,
  personalResult: ({ secret, reported: { lost, hasPaid } }, all) => {
    if (lost === undefined) return null;
    if (!hasPaid) return 'You paid €1, but a write with a later timestamp replaced yours.';
    if (lost > 0) return 'The notebook kept your €1, but another write replaced your captain.';
    const why = secret.isAhead && lostOf(all) > 0 ? `: your clock was ${AHEAD_TEXT} fast` : '';
    return `The notebook kept everything you wrote${why}.`;
  },
  properties: ({ merge }) => [
    always('No write is lost', (all) => !isComplete(all) || lostOf(all) === 0, { isRequired: merge === 'keep both' }),
  ],
  measures: {
    lost: {
      label: 'Writes lost',
      theory: ({ merge }, size) => ({ 'the last write wins': WRITES, 'keep both': 0, 'a CRDT': 1 })[merge] * (size - 1),
      limits: () => ({}),
      covers: isComplete,
      mean: lostOf,
    },
    ahead: {
      label: 'Rounds that the fast clock won',
      /** The clock is fast by more than the time between any two writes. */
      theory: () => 1,
      covers: isComplete,
      share: isAheadKept,
    },
    equal: {
      label: 'Rounds that ended with equal copies',
      theory: () => 1,
      limits: () => ({ minMean: 1 }),
      share: (all) =>
        isComplete(all)
          ? new Set(all.map(({ reported }) => `${reported.captain} ${reported.money}`)).size === 1
          : undefined,
    },
  },
  explanation:
    'If the last write wins, ‘last’ means the latest timestamp. All other writes vanish silently. To keep them, keep all versions and choose later, or use CRDTs: lists and sums that merge by themselves.',
} satisfies Lab<LabTypes>;
