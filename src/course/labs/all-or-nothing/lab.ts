import { meanOf, settingWithDefault, markedRight, type PlayerGroup, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { reportedCountText } from '../../../lesson/lab-kit/live.ts';
import { always, sometimes } from '../../../lesson/lab-kit/property.ts';
import { commit, type LabTypes } from './commit.ts';
import { concept, secondsBlocked, story, labels } from './story.ts';

/**
 * Describes the lab ‘All or nothing’, in which two-phase commit (`commit.ts`) blocks because its coordinator crashes.
 * To commit is to pay. The first player is the coordinator, and the others are participants. A player's `reported` has
 * the latest values that its node has reported. Its `reportedAt` says when it reported each, and `downAt` and `upAt`
 * when its node last crashed and came back.
 */

/** How long the coordinator is down. */
const DOWN_MS = 10_000;

const payers = (players: PlayerGroup<LabTypes>) => players.filter(({ reported }) => reported.didCommit);

export default {
  name: 'all-or-nothing',
  title: 'All or nothing',
  protocol: commit,
  settings: {
    keepsDisk: settingWithDefault('The coordinator keeps its disk', [true, false], true),
    givesUp: settingWithDefault('Simulated students who back out', [0, 0.05, 0.5], 0),
    // This is off by default: in most classes somebody tries a ‘no’, which ends the round before anybody is blocked.
    mayVoteNo: settingWithDefault('You may vote no', [false, true], false),
  },
  variants: {
    'The coordinator loses its disk': { keepsDisk: false },
    'Some of you back out': { givesUp: 0.05 },
    'You may vote no': { mayVoteNo: true },
  },
  question: () => ({
    setup:
      'Everyone pays, or nobody does. A coordinator collects the votes, and you promise to pay. Then it crashes before you hear the outcome.',
    question: 'May you back out?',
    answers: ['Yes', 'Yes, if everyone you can reach agrees', markedRight('No')],
  }),
  choices: {
    begin: { label: () => 'Ask everyone to pay' },
    vote: { label: (yes) => (yes ? 'Yes, I’ll pay' : 'No'), simulatedChoice: () => true },
    giveUp: {
      label: () => 'Back out',
      breaksRules: true,
      simulatedChoice: (_from, random, { givesUp }) => (random() < givesUp ? true : undefined),
    },
  },
  // The round starts over if somebody leaves: without that vote, the coordinator aborts, and nobody is blocked.
  needsEverybody: true,

  script: ({ keepsDisk }) => [
    {
      label: 'The coordinator asks everyone, tells one of you to pay, and crashes',
      onStart: (orders, [{ id }]) => {
        orders.choose(id, 'begin', true);
        // The crash comes a second after the coordinator's first reply with the outcome.
        orders.crash(id, DOWN_MS, { keepDisk: keepsDisk, onceAnswered: 'outcome' });
      },
      // If everyone says no, nobody asks for the outcome, and there's no moment to crash.
      until: ([coordinator, ...others]) =>
        coordinator.downAt !== null || others.every(({ reported }) => reported.votedYes === false),
    },
    { label: 'The others are blocked', until: ([coordinator]) => coordinator.isUp },
    {
      label: 'The coordinator is back and tells the others',
      // The step doesn't wait for nodes that were never asked to vote, as after a reload of the coordinator's page.
      until: ([, ...others]) =>
        others.every(({ reported }) => reported.votedYes === undefined || reported.didCommit !== undefined),
    },
  ],
  live: (players) => [reportedCountText(players.slice(1), 'votedYes'), 'have promised to pay'],
  role: ({ indexInGroup, group, reported }, _settings, nameOf) => {
    if (indexInGroup === 0)
      return { title: 'The coordinator', text: 'You ask everyone to pay. If all say yes, you tell them to do it.' };
    const title = 'A participant';
    if (reported.didCommit !== undefined)
      return { title, text: reported.didCommit ? 'You have paid.' : 'You haven’t paid.' };
    const text = reported.votedYes
      ? `You promised to pay if everyone does. Only ${nameOf(group[0]!)} knows the outcome, so you’re blocked.`
      : 'Will you pay?';
    return { title, text };
  },
  badge: ({ votedYes, didCommit }) => (votedYes && didCommit === undefined ? 'lock' : null),
  result: ([players]) => {
    const [payerCount, participantCount, blockedSeconds] = [
      payers(players).length,
      players.length - 1,
      secondsBlocked(players),
    ];
    if (payerCount === 0)
      return players.slice(1).every(({ reported }) => reported.votedYes)
        ? 'Nobody paid, because the coordinator crashed before it had decided.'
        : 'Nobody paid, because not everyone voted yes.';
    if (payerCount < participantCount)
      return `All or nothing? ${payerCount} of ${participantCount} paid, and ${participantCount - payerCount} didn’t.`;
    const paidText = `${payerCount} of ${participantCount} paid`;
    return blockedSeconds.length === 0
      ? `${paidText}.`
      : `${paidText}, but one crash blocked ${blockedSeconds.length} of you for ${Math.round(meanOf(blockedSeconds))} seconds.`;
  },
  // The answer is always the same: somebody may already have paid, so it's never safe to back out.
  outcome: () => 'No',
  story,
  pictureFootnote: ([players]) => {
    const [payerCount, participantCount, blockedSeconds] = [
      payers(players).length,
      players.length - 1,
      secondsBlocked(players),
    ];
    const othersText =
      payerCount < participantCount
        ? `${participantCount - payerCount} didn’t`
        : `${blockedSeconds.length} had to wait, for ${Math.round(meanOf(blockedSeconds) || 0)} seconds on average`;
    return `In all, ${payerCount} of ${participantCount} paid, and ${othersText}.`;
  },
  labels,
  concept,
  personalResult: ({ indexInGroup, reported, reportedAt, downAt }, players) => {
    if (indexInGroup === 0) return downAt === null ? null : 'You crashed before everyone knew the outcome.';
    const aboutOthers = payers(players).length > 0 ? 'although others paid' : 'and neither did anyone else';
    if (!reported.didCommit) return `You didn’t pay, ${aboutOthers}.`;
    const { votedYes: votedAt = Infinity, didCommit: paidAt = 0 } = reportedAt;
    const waitedSeconds = Math.round((paidAt - votedAt) / 1_000);
    return waitedSeconds > 1
      ? `You promised to pay, waited ${waitedSeconds} seconds for the outcome, and paid.`
      : 'You paid.';
  },
  properties: () => [
    always(
      'All pay, or nobody does',
      (players) =>
        payers(players).length === 0 ||
        players.slice(1).every(({ reported }) => reported.votedYes && reported.didCommit !== false),
    ),
    sometimes('Somebody pays', (players) => payers(players).length > 0),
  ],
  measures: {
    paid: {
      label: 'Participants who paid',
      // The limits are empty, because a protocol that a student has written needn't match theory here.
      studentCodeLimits: () => ({}),
      // One participant hears before the crash. The other `size - 2` pay if the disk survives and they don't back out.
      theory: ({ keepsDisk, givesUp }, size) => 1 + (keepsDisk ? (size - 2) * (1 - givesUp) : 0),
      theoryApplies: (players) => payers(players).length > 0,
      mean: (players) => payers(players).length,
    },
    broken: {
      label: 'Rounds in which some paid and others didn’t',
      studentCodeLimits: () => ({ mayBeBelowTheory: true }),
      theory: ({ keepsDisk, givesUp }, size) => (keepsDisk ? 1 - (1 - givesUp) ** (size - 2) : 1),
      theoryApplies: (players) => payers(players).length > 0,
      share: (players) => payers(players).length > 0 && payers(players).length < players.length - 1,
    },
    locked: {
      label: 'Seconds that you were blocked, all together',
      theory: ({ givesUp }, size) => (givesUp === 0 ? ((size - 2) * DOWN_MS) / 1_000 : null),
      // The goal for a student's own protocol: one participant knows the outcome, and could tell the others long before
      // the coordinator is back.
      studentCodeLimits: () => ({ maxMean: 10 }),
      mean: (players) => {
        const [{ downAt, upAt }, ...others] = players;
        if (downAt === null || upAt === null) return undefined;
        // If the coordinator was back this soon, its page was only reloaded. That isn't the scripted crash.
        if (upAt - downAt < DOWN_MS / 2) return undefined;
        const blockedMs = others.map(({ reportedAt }) => Math.min(reportedAt.didCommit ?? upAt, upAt) - downAt);
        return blockedMs.reduce((sum, ms) => sum + Math.max(0, ms), 0) / 1_000;
      },
    },
  },
  explanation:
    'You promised to accept either outcome, and only the coordinator can tell you which. So you are blocked until it is back.',
} satisfies Lab<LabTypes>;
