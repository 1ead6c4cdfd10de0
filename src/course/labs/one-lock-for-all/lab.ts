import {
  hasAllMembers,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { BARISTA_COUNT, queue, type LabTypes } from './queue.ts';
import { concept, story } from './story.ts';

/**
 * Describes the lab ‘One lock for all’, on ZooKeeper's recipes and the thundering herd (`queue.ts`). The setting
 * `about` picks a lock, leader election, or service discovery, in which customers watch a list of baristas. `watches`
 * says whether waiting nodes all watch the lock, or each its predecessor. The leader and the baristas report
 * `hasServingRole`, and also `holdsLock` until they crash. Baristas are the first players of the group.
 */

/** A crashed node is down for long enough to lose its place in the queue. */
const DOWN_MS = 4_500;

const totalNotifications = (players: PlayerGroup<LabTypes>) =>
  players.reduce((sum, { reported }) => sum + (reported.notificationCount ?? 0), 0);
const timesText = (count = 0) => (count === 0 ? 'never' : count === 1 ? 'once' : `${count} times`);
const isDone = ({ reported }: PlayerView<LabTypes>) => reported.hasHadLock === true || reported.hasRestarted === true;
const holders = (players: PlayerGroup<LabTypes>) => players.filter(({ reported, isUp }) => reported.holdsLock && isUp);
const customers = (players: PlayerGroup<LabTypes>) =>
  players.filter(({ indexInGroup }) => indexInGroup >= BARISTA_COUNT);

/** How many nodes were notified of a crash, and how many there were to notify. */
const notifiedCounts = (players: PlayerGroup<LabTypes>, { about }: LabTypes['settings']) => {
  if (about === 'a leader')
    return [players.filter(({ reported }) => reported.notificationCount).length, players.length - 1];
  const watchers = customers(players);
  return [watchers.filter(({ reported }) => reported.baristaCount! < BARISTA_COUNT).length, watchers.length];
};

/** Whether a node that led or made coffee has restarted. */
const isRestartedServer = ({ reported }: PlayerView<LabTypes>) =>
  reported.hasRestarted === true && reported.hasServingRole === true;

/** How many nodes lead or make coffee in the end. Undefined unless the crash in `script` was all that happened. */
const holdersAfterCrash = (players: PlayerGroup<LabTypes>) =>
  hasAllMembers(players) &&
  players.some(isRestartedServer) &&
  players.filter(({ downAt }) => downAt !== null).length === 1
    ? holders(players).length
    : undefined;

/** The numbers of notifications if only the next in line is told, and if everybody is, among two wrong answers. */
const answerOptions = (size: number) =>
  [...new Set([size - 1, 2 * size, herdNotificationCount(size), size * (size - 1)])].sort((a, b) => a - b);
/** The notifications of a thundering herd: each release wakes all who still wait. */
const herdNotificationCount = (size: number) => (size * (size - 1)) / 2;

/** If somebody has left or restarted, the number of notifications changes, so theory doesn't apply. */
const isUndisturbed = (players: PlayerGroup<LabTypes>) =>
  hasAllMembers(players) && players.every(({ reported }) => !reported.hasRestarted);

export default {
  name: 'one-lock-for-all',
  title: 'One lock for all',
  protocol: queue,
  // The nodes share a tree of names, as in ZooKeeper.
  uses: { tree: true },
  settings: {
    watches: settingWithDefault('What you watch while you wait', ['the lock', 'the one before'], 'the lock'),
    about: settingWithDefault('What you wait for', ['one lock', 'a leader', 'baristas'], 'one lock'),
  },
  variants: {
    'Only the next in line is notified': { watches: 'the one before' },
    'The first in line leads, and crashes': { about: 'a leader', watches: 'the one before' },
    'One of 3 baristas crashes': { about: 'baristas' },
  },
  question: ({ about, watches }, size) => {
    const isHerd = watches === 'the lock';
    if (about !== 'one lock') {
      const isElection = about === 'a leader';
      const rightAnswer = isElection && !isHerd ? '1' : 'All';
      return {
        setup: isElection
          ? `You wait in line, and the first one leads. ${isHerd ? 'You all watch the leader' : 'Each of you watches only the one before'}. Then the leader crashes.`
          : `${BARISTA_COUNT} of you make coffee. The others are customers, and watch the list of baristas. Then a barista crashes.`,
        question: isElection ? 'How many of you are notified?' : 'How many customers are notified?',
        answers: ['1', 'Half', 'All'].map((text) => (text === rightAnswer ? markedRight(text) : text)),
      };
    }
    const rightAnswer = isHerd ? herdNotificationCount(size) : size - 1;
    return {
      setup: `${size} of you take turns with one lock. Each time it is released, ${isHerd ? 'everyone still waiting' : 'only the next in line'} is notified.`,
      question: 'How many notifications are sent in total?',
      answers: answerOptions(size).map((count) => (count === rightAnswer ? markedRight(`${count}`) : `${count}`)),
    };
  },
  // The round starts over if a player leaves, or `hasDroppedOut`.
  needsEverybody: true,
  // The lab only crashes the leader or a barista. Any other node that restarts before its turn has dropped out.
  hasDroppedOut: ({ reported }) => reported.hasRestarted === true && !reported.hasServingRole && !reported.hasHadLock,
  script: ({ about }) => {
    if (about === 'one lock')
      return [
        {
          label: 'One of you gets the lock',
          until: (players) => players.some(({ reported }) => reported.holdsLock !== undefined),
        },
        { label: 'You take turns', until: (players) => players.every(isDone) },
      ];
    const isElection = about === 'a leader';
    return [
      {
        label: isElection ? 'The first in line leads' : 'Customers find the baristas',
        until: (players) =>
          isElection
            ? players.some(({ reported }) => reported.hasRestarted) || holders(players).length > 0
            : players.some(isRestartedServer) ||
              customers(players).every(
                ({ reported }) => reported.hasRestarted || reported.baristaCount === BARISTA_COUNT,
              ),
      },
      {
        label: isElection ? 'The leader crashes' : 'A barista crashes',
        onStart: (orders, players) => {
          // The leader may have just left, and baristas may not have reported yet.
          const serving = isElection
            ? holders(players)
            : players.filter(({ indexInGroup }) => indexInGroup < BARISTA_COUNT);
          orders.crash((serving.at(-1) ?? players.at(-1)!).id, DOWN_MS, { keepDisk: true });
        },
        until: (players) => players.some(isRestartedServer) || players.length < players[0].group.length,
      },
      {
        label: isElection ? 'The next in line leads' : 'Customers are notified',
        until: (players) =>
          isElection
            ? holders(players).length > 0
            : customers(players).every(
                ({ reported }) => reported.hasRestarted || reported.baristaCount! < BARISTA_COUNT,
              ),
      },
    ];
  },
  // The number that the projector shows during the round, and its label.
  live: (players) => [totalReported(players, 'notificationCount'), 'notifications'],
  role: ({ reported, indexInGroup }, { about }) => ({
    title: about === 'baristas' ? (indexInGroup < BARISTA_COUNT ? 'A barista' : 'A customer') : 'One of the queue',
    text: reported.holdsLock
      ? { 'one lock': 'You have the lock.', 'a leader': 'You lead.', baristas: 'You make coffee.' }[about]
      : `You’ve been notified ${timesText(reported.notificationCount)}.`,
  }),
  badge: ({ holdsLock }) => (holdsLock ? 'lock' : null),
  result: ([players], settings) => {
    const count = totalNotifications(players);
    if (settings.about === 'one lock')
      return `It took ${count} ${count === 1 ? 'notification' : 'notifications'} to pass one lock around ${players.length} of you.`;
    const [notifiedCount, notifiableCount] = notifiedCounts(players, settings);
    const isElection = settings.about === 'a leader';
    if (notifiableCount === 0) return 'All customers had left, so there was nobody to notify.';
    return `${isElection ? 'The leader' : 'A barista'} crashed. ${notifiedCount} of ${notifiableCount} ${isElection ? 'others' : 'customers'} ${notifiedCount === 1 ? 'was' : 'were'} notified${isElection && notifiedCount === 1 ? ' and took over' : ''}.`;
  },
  // Which of the question's answers came true.
  outcome: ([players], settings) => {
    // The nearest answer counts, because somebody may miss a notification if the lock is passed on quickly.
    const distanceTo = (guess: number) => Math.abs(guess - totalNotifications(players));
    if (settings.about === 'one lock')
      return `${answerOptions(players[0].group.length).sort((a, b) => distanceTo(a) - distanceTo(b))[0]}`;
    const [notifiedCount, notifiableCount] = notifiedCounts(players, settings);
    return notifiedCount === notifiableCount ? 'All' : notifiedCount === 1 ? '1' : 'Half';
  },
  story,
  concept,
  personalResult: ({ reported: { notificationCount, hasServingRole, hasHadLock, hasRestarted } }) => {
    if (hasServingRole)
      return hasRestarted ? 'You crashed, and the others went on without you.' : 'You served the others.';
    if (!notificationCount && hasHadLock) return 'You had the lock first, before anybody was notified.';
    return `You were notified ${timesText(notificationCount)}${hasHadLock ? ' before you got the lock' : ''}.`;
  },
  properties: ({ about }) =>
    about === 'a leader'
      ? [eventually('At most one node leads', (players) => (holdersAfterCrash(players) ?? 0) <= 1)]
      : [],
  measures: {
    flashes: {
      label: 'Notifications in total',
      theory: ({ about, watches }, size) => {
        if (about !== 'one lock') return null;
        return watches === 'the lock' ? (size * (size - 1)) / 2 : size - 1;
      },
      theoryApplies: isUndisturbed,
      mean: totalNotifications,
    },
    holders: {
      label: 'Nodes that serve the others in the end',
      theory: ({ about }) => ({ 'one lock': null, 'a leader': 1, baristas: BARISTA_COUNT - 1 })[about],
      studentCodeLimits: ({ about }) => (about === 'a leader' ? { mayBeBelowTheory: true } : {}),
      mean: holdersAfterCrash,
    },
  },
  explanation:
    'Only one can get the lock, so if everyone is notified, most wake up for nothing. In a queue, only the next in line is woken.',
} satisfies Lab<LabTypes>;
