import { meanOf, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { always, sometimes } from '../../../lesson/lab-kit/property.ts';
import { commit, type LabTypes } from './commit.ts';
import { concept, secondsBlocked, story, labels } from './story.ts';

/** How long the coordinator is down. */
const DOWN_MS = 10_000;

const paid = (all: Group<LabTypes>) => all.filter(({ reported }) => reported.commits);

export default {
  name: 'all-or-nothing',
  title: 'All or nothing',
  protocol: commit,
  settings: {
    keepsDisk: oneOf('The coordinator keeps its disk', [true, false], true),
    givesUp: oneOf('Simulated students who back out', [0, 0.05, 0.5], 0),
    // A single ‘no’ ends the round before anybody is blocked, and most classes have somebody who tries it.
    mayVoteNo: oneOf('You may vote no', [false, true], false),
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
    answers: ['Yes', 'Yes, if everyone you can reach agrees', right('No')],
  }),
  choices: {
    begin: { label: () => 'Ask everyone to pay' },
    vote: { label: (yes) => (yes ? 'Yes, I’ll pay' : 'No'), classmate: () => true },
    giveUp: {
      label: () => 'Back out',
      breaksRules: true,
      classmate: (_from, random, { givesUp }) => (random() < givesUp ? true : undefined),
    },
  },
  // If somebody leaves without a vote, the coordinator aborts, and nobody is blocked.
  needsEverybody: true,

  script: ({ keepsDisk }) => [
    {
      label: 'The coordinator asks everyone, tells one of you to pay, and crashes',
      does: (room, [{ id }]) => {
        room.choose(id, 'begin', true);
        room.crash(id, DOWN_MS, { keepDisk: keepsDisk, onceAnswered: 'outcome' });
      },
      // If everyone says no, nobody asks for the outcome, and there's no moment to crash.
      until: ([coordinator, ...others]) =>
        coordinator.downAt !== null || others.every(({ reported }) => reported.votes === false),
    },
    { label: 'The others are blocked', until: ([coordinator]) => coordinator.isUp },
    {
      label: 'The coordinator is back and tells the others',
      // If the coordinator's page was reloaded, some nodes may never have been asked
      // to vote. They wait for nothing.
      until: ([, ...others]) =>
        others.every(({ reported }) => reported.votes === undefined || reported.commits !== undefined),
    },
  ],
  live: (all) => [haveReported(all.slice(1), 'votes'), 'have promised to pay'],
  role: ({ place, group, reported }, _settings, nameOf) => {
    if (place === 0)
      return { title: 'The coordinator', text: 'You ask everyone to pay. If all say yes, you tell them to do it.' };
    const title = 'A participant';
    if (reported.commits !== undefined)
      return { title, text: reported.commits ? 'You have paid.' : 'You haven’t paid.' };
    const text = reported.votes
      ? `You promised to pay if everyone does. Only ${nameOf(group[0]!)} knows the outcome, so you’re blocked.`
      : 'Will you pay?';
    return { title, text };
  },
  badge: ({ votes, commits }) => (votes && commits === undefined ? 'lock' : null),
  result: ([all]) => {
    const [count, size, blocked] = [paid(all).length, all.length - 1, secondsBlocked(all)];
    if (count === 0)
      return all.slice(1).every(({ reported }) => reported.votes)
        ? 'Nobody paid, because the coordinator crashed before it had decided.'
        : 'Nobody paid, because not everyone voted yes.';
    if (count < size) return `All or nothing? ${count} of ${size} paid, and ${size - count} didn’t.`;
    const end = `${count} of ${size} paid`;
    return blocked.length === 0
      ? `${end}.`
      : `${end}, but one crash blocked ${blocked.length} of you for ${Math.round(meanOf(blocked))} seconds.`;
  },
  /** Somebody may already have paid, and you can't know that. So it's never safe to back out. */
  outcome: () => 'No',
  story,
  leavesOut: ([all]) => {
    const [count, size, blocked] = [paid(all).length, all.length - 1, secondsBlocked(all)];
    const rest =
      count < size
        ? `${size - count} didn’t`
        : `${blocked.length} had to wait, for ${Math.round(meanOf(blocked) || 0)} seconds on average`;
    return `In all, ${count} of ${size} paid, and ${rest}.`;
  },
  labels,
  concept,
  personalResult: ({ place, reported, at, downAt }, all) => {
    if (place === 0) return downAt === null ? null : 'You crashed before everyone knew the outcome.';
    const others = paid(all).length > 0 ? 'although others paid' : 'and neither did anyone else';
    if (!reported.commits) return `You didn’t pay, ${others}.`;
    const { votes: votedAt = Infinity, commits: paidAt = 0 } = at;
    const waited = Math.round((paidAt - votedAt) / 1_000);
    return waited > 1 ? `You promised to pay, waited ${waited} seconds for the outcome, and paid.` : 'You paid.';
  },
  properties: () => [
    always(
      'All pay, or nobody does',
      (all) =>
        paid(all).length === 0 || all.slice(1).every(({ reported }) => reported.votes && reported.commits !== false),
    ),
    sometimes('Somebody pays', (all) => paid(all).length > 0),
  ],
  measures: {
    paid: {
      label: 'Participants who paid',
      limits: () => ({}),
      theory: ({ keepsDisk, givesUp }, size) => 1 + (keepsDisk ? (size - 2) * (1 - givesUp) : 0),
      covers: (all) => paid(all).length > 0,
      mean: (all) => paid(all).length,
    },
    broken: {
      label: 'Rounds in which some paid and others didn’t',
      limits: () => ({ mayBeLower: true }),
      theory: ({ keepsDisk, givesUp }, size) => (keepsDisk ? 1 - (1 - givesUp) ** (size - 2) : 1),
      covers: (all) => paid(all).length > 0,
      share: (all) => paid(all).length > 0 && paid(all).length < all.length - 1,
    },
    locked: {
      label: 'Seconds that you were blocked, all together',
      theory: ({ givesUp }, size) => (givesUp === 0 ? ((size - 2) * DOWN_MS) / 1_000 : null),
      // Somebody knows the outcome, and can tell the others long before the coordinator is back.
      limits: () => ({ maxMean: 10 }),
      mean: (all) => {
        const [{ downAt, upAt }, ...others] = all;
        if (downAt === null || upAt === null) return undefined;
        // If it was back this soon, its page was only reloaded. That isn't the crash we measure.
        if (upAt - downAt < DOWN_MS / 2) return undefined;
        const lockedMs = others.map(({ at }) => Math.min(at.commits ?? upAt, upAt) - downAt);
        return lockedMs.reduce((sum, ms) => sum + Math.max(0, ms), 0) / 1_000;
      },
    },
  },
  explanation:
    'You promised to accept either outcome, and only the coordinator can tell you which. So you are blocked until it is back.',
} satisfies Lab<LabTypes>;
