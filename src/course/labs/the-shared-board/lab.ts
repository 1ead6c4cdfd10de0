import { ENGINE_WORDS } from '../../../protocols/merge/words.ts';
import { ALL_ISOLATED, hasBegun, linkRulesFor, SPLIT_IN_TWO } from '../../../lesson/lab-kit/board-lab.ts';
import {
  hasAllMembers,
  pickRandom,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
} from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { toldBy } from '../../../lesson/lab-kit/telling.ts';
import { sharing, type LabTypes } from './sharing.ts';
import { analyse, ANSWERS, COMPARED_ENGINES } from './facts.ts';
import { pictures, stateLabel } from './pictures.ts';
import { concept, tell, tellOne } from './slides.ts';

/**
 * The lab ‘The shared board’: the class edits one document, the board, while it's split. Several engines merge the same
 * edits side by side, and the lab counts how many each one loses. `sharing.ts` has the protocol.
 */

/** Each student names a captain, adds a snack, and counts a goal. */
const EDITS_EACH = 3;

/** Whether every student has answered all three prompts for an edit, or run out of time for them. */
const haveAllChosen = (players: PlayerGroup<LabTypes>) =>
  players.every(({ reported }) => reported.choiceCount === EDITS_EACH);
/** Whether all boards are equal. `fingerprints` has a checksum of each engine's state. */
const haveMerged = (players: PlayerGroup<LabTypes>) =>
  players.every(
    ({ reported }) =>
      JSON.stringify(reported.fingerprints) === JSON.stringify(players[0].reported.fingerprints) &&
      reported.editCount === players[0].reported.editCount,
  );

/** The measure of the edits that one engine has lost. `theory` is 0 for the engines that should lose none. */
const lossMeasure = (name: (typeof COMPARED_ENGINES)[number], theory?: 0) => ({
  label: `Snacks and goals lost by ${ENGINE_WORDS[name].name}`,
  ...(theory === undefined ? {} : { theory: () => theory }),
  theoryApplies: haveMerged,
  mean: ([{ reported }]: PlayerGroup<LabTypes>) => reported[name] ?? undefined,
});

export default {
  name: 'the-shared-board',
  title: 'The shared board',
  protocol: sharing,
  uses: { board: true },
  // Every node runs these engines beside 'lww' and 'crdt', which are built in.
  extraMergeEngines: ['siblings', 'yjs', 'automerge'],
  settings: {
    apart: settingWithDefault('Who is cut off', ['two sides', 'everybody'], 'two sides'),
  },
  variants: { 'You’re all cut off from each other': { apart: 'everybody' } },
  question: ({ apart }) => ({
    setup: `You all edit one board, with your team’s list of snacks and its score. ${apart === 'two sides' ? 'The class is split, and both sides' : 'You’re all cut off from each other, and'} keep writing. Then the copies are merged.`,
    question: 'Which way of merging loses some of your snacks or goals?',
    answers: [markedRight(ANSWERS.newest), 'Keeping all versions', 'Merging edit by edit', ANSWERS.none],
  }),
  // The split lasts from when every node has opened the board until everybody has written.
  links: (players, { apart }) =>
    hasBegun(players) && !haveAllChosen(players)
      ? linkRulesFor(players, apart === 'everybody' ? ALL_ISOLATED : SPLIT_IN_TWO)
      : [],
  choices: {
    captain: { label: (name) => `${name} is captain`, simulatedChoice: pickRandom },
    snack: { label: (item) => `We need ${item}`, simulatedChoice: pickRandom },
    goal: { label: () => 'We scored: +1', simulatedChoice: () => true },
  },
  script: () => [
    { label: 'You all open the board', until: hasBegun },
    {
      label: 'You can’t hear each other. Keep writing!',
      until: haveAllChosen,
      progress: (players) => totalReported(players, 'choiceCount') / (EDITS_EACH * players.length),
    },
    { label: 'You’re connected again, and the boards merge', until: haveMerged },
  ],
  live: (players) => [totalReported(players, 'ownEditCount'), 'edits made'],
  role: ({ reported: { choiceCount = 0 } }) => ({
    title: 'A writer',
    text:
      choiceCount < EDITS_EACH
        ? 'Name a captain, add a snack and count a goal. Or write on the board yourself.'
        : 'Done. You can keep writing on the board.',
  }),
  ...toldBy({ analyse, tell, tellOne }),
  pictures,
  stateLabel,
  concept,
  chart: {
    kind: 'bars',
    label: 'Snacks and goals lost',
    barNames: { lww: 'last write wins', siblings: 'siblings', crdt: 'our CRDTs', yjs: 'Yjs', automerge: 'Automerge' },
  },
  properties: () =>
    COMPARED_ENGINES.map((name) =>
      eventually(
        `${ENGINE_WORDS[name].name}: no snack or goal is lost`,
        (players) => !haveMerged(players) || !players[0].reported[name],
        {
          // Last write wins is expected to lose edits.
          isRequired: name !== 'lww',
        },
      ),
    ),
  measures: {
    lww: lossMeasure('lww'),
    siblings: lossMeasure('siblings', 0),
    crdt: lossMeasure('crdt', 0),
    yjs: lossMeasure('yjs', 0),
    automerge: lossMeasure('automerge', 0),
    written: {
      label: 'Edits that the lab asked for',
      theory: (_settings, size) => EDITS_EACH * size,
      mean: (players) => (hasAllMembers(players) ? totalReported(players, 'choiceCount') : undefined),
    },
  },
  explanation:
    'While you’re apart, you can’t see each other’s edits. If the last write wins, one version of each field stays and the rest vanish silently. CRDTs for lists and counters keep every snack and every goal. Of several captains, some choose one, and others keep all.',
} satisfies Lab<LabTypes>;
