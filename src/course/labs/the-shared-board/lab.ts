import { ENGINE_WORDS } from '../../../protocols/merge/words.ts';
import { ALL_APART, hasBegun, linksWith, TWO_SIDES } from '../../../lesson/lab-kit/board-lab.ts';
import { isComplete, anyOf, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { sharing, type LabTypes } from './sharing.ts';
import { concept, story } from './story.ts';
import { lossWords } from './words.ts';

/** Each student names a captain, adds a snack, and counts a goal. */
const EDITS_EACH = 3;

const haveWritten = (all: Group<LabTypes>) => all.every(({ reported }) => reported.written === EDITS_EACH);
const haveMerged = (all: Group<LabTypes>) =>
  all.every(
    ({ reported }) =>
      JSON.stringify(reported.shows) === JSON.stringify(all[0].reported.shows) &&
      reported.edits === all[0].reported.edits,
  );

/** Last write wins with hybrid clocks is left out: it only differs if a clock is wrong. */
const COMPARED = ['lww', 'siblings', 'crdt', 'yjs', 'automerge'] as const;

const lostBy = (name: (typeof COMPARED)[number], theory?: 0) => ({
  label: `Edits lost by ${ENGINE_WORDS[name].name}`,
  ...(theory === undefined ? {} : { theory: () => theory }),
  covers: haveMerged,
  mean: ([{ reported }]: Group<LabTypes>) => reported[name] ?? undefined,
});

const CORRECT_ANSWER = 'The last write wins';

export default {
  name: 'the-shared-board',
  title: 'The shared board',
  protocol: sharing,
  uses: { board: true },
  moreEngines: ['siblings', 'yjs', 'automerge'],
  settings: {
    apart: oneOf('Who is cut off', ['two sides', 'everybody'], 'two sides'),
  },
  variants: { 'You’re all cut off from each other': { apart: 'everybody' } },
  question: ({ apart }) => ({
    setup: `You all edit one board: your team’s list of snacks, its score and its captain’s name. ${apart === 'two sides' ? 'The class is split, and both sides' : 'You’re all cut off from each other, and'} keep writing. Then the copies are merged.`,
    question: 'Which way of merging loses some of your edits?',
    answers: [right(CORRECT_ANSWER), 'Keeping both versions', 'Merging every edit', 'None of them'],
  }),
  links: (all, { apart }) =>
    hasBegun(all) && !haveWritten(all) ? linksWith(all, apart === 'everybody' ? ALL_APART : TWO_SIDES) : [],
  choices: {
    captain: { label: (name) => `${name} is captain`, classmate: anyOf },
    snack: { label: (item) => `We need ${item}`, classmate: anyOf },
    goal: { label: () => 'We scored: +1', classmate: () => true },
  },
  script: () => [
    { label: 'You all open the board', until: hasBegun },
    {
      label: 'You can’t hear each other. Keep writing!',
      until: haveWritten,
      howFar: (all) => all.reduce((sum, { reported }) => sum + (reported.written ?? 0), 0) / (EDITS_EACH * all.length),
    },
    { label: 'You’re connected again, and the boards merge', until: haveMerged },
  ],
  live: (all) => [totalReported(all, 'made'), 'edits made'],
  role: ({ reported: { written = 0 } }) => ({
    title: 'A writer',
    text:
      written < EDITS_EACH
        ? 'Name a captain, add a snack and count a goal. Or write on the board yourself.'
        : 'Done. You can keep writing on the board.',
  }),
  result: ([all]) => {
    const { reported } = all[0];
    const lost = COMPARED.flatMap((name) => {
      const count = reported[name] ?? null;
      return count === null ? [] : [[name, count] as const];
    });
    return lossWords(lost, reported.edits ?? 0);
  },
  outcome: ([{ 0: first }]) => (first.reported.lww ? CORRECT_ANSWER : 'None of them'),
  story,
  leavesOut: ([all]) => {
    const { lww, edits = 0 } = all[0].reported;
    return `The picture shows one example. In all, ${lww ?? 0} of your ${edits} edits were lost like this.`;
  },
  concept,
  personalResult: ({ reported: { ownLost } }) => {
    if (ownLost === undefined) return null;
    return ownLost === 0
      ? 'Last write wins kept everything you wrote.'
      : `Last write wins lost ${ownLost} of your edits.`;
  },
  chart: {
    kind: 'bars',
    label: 'Edits lost',
    of: { lww: 'last write wins', siblings: 'siblings', crdt: 'our CRDTs', yjs: 'Yjs', automerge: 'Automerge' },
  },
  properties: () =>
    COMPARED.map((name) =>
      eventually(`${ENGINE_WORDS[name].name}: no edit is lost`, (all) => !haveMerged(all) || !all[0].reported[name], {
        isRequired: name !== 'lww',
      }),
    ),
  measures: {
    lww: lostBy('lww'),
    siblings: lostBy('siblings', 0),
    crdt: lostBy('crdt', 0),
    yjs: lostBy('yjs', 0),
    automerge: lostBy('automerge', 0),
    written: {
      label: 'Edits that the lab asked for',
      theory: (_settings, size) => EDITS_EACH * size,
      mean: (all) =>
        isComplete(all) ? all.reduce((sum, { reported }) => sum + (reported.written ?? 0), 0) : undefined,
    },
  },
  explanation:
    'While you’re apart, you can’t see each other’s edits. If the last write wins, one version of each field stays and the rest vanish silently. CRDTs are data types made for merging: they keep every snack and every goal. Of several captains, some choose one, and others keep all.',
} satisfies Lab<LabTypes>;
