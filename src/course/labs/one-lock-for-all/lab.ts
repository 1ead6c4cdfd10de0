import { isComplete, oneOf, right, type Group, type Lab, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { BARISTAS, queue, type LabTypes } from './queue.ts';
import { concept, story } from './story.ts';

/** How long a crashed node is down: long enough to lose its place in the queue. */
const AWAY_MS = 4_500;

const notifications = (all: Group<LabTypes>) => all.reduce((sum, { reported }) => sum + (reported.flashes ?? 0), 0);
const times = (count = 0) => (count === 0 ? 'never' : count === 1 ? 'once' : `${count} times`);
const isDone = ({ reported }: PlayerView<LabTypes>) => reported.hasHad === true || reported.cameBack === true;
const holders = (all: Group<LabTypes>) => all.filter(({ reported, isUp }) => reported.holds && isUp);
const customers = (all: Group<LabTypes>) => all.filter(({ place }) => place >= BARISTAS);

/** How many nodes were notified of a crash, and how many there were to notify. */
const notifiedOf = (all: Group<LabTypes>, { about }: LabTypes['settings']) => {
  if (about === 'a leader') return [all.filter(({ reported }) => reported.flashes).length, all.length - 1];
  const some = customers(all);
  return [some.filter(({ reported }) => reported.knows! < BARISTAS).length, some.length];
};

/** Whether a node that led or made coffee has restarted. */
const hasRestarted = ({ reported }: PlayerView<LabTypes>) => reported.cameBack === true && reported.serves === true;

/** Undefined unless the scripted crash was all that happened. */
const holdersAfterCrash = (all: Group<LabTypes>) =>
  isComplete(all) && all.some(hasRestarted) && all.filter(({ downAt }) => downAt !== null).length === 1
    ? holders(all).length
    : undefined;

/**
 * The answers to choose from: the number of notifications if only the next in line is told, if everybody is, and two
 * wrong ones.
 */
const guesses = (size: number) =>
  [...new Set([size - 1, 2 * size, herdSize(size), size * (size - 1)])].sort((a, b) => a - b);
/** The notifications of a thundering herd: each release wakes all who still wait. */
const herdSize = (size: number) => (size * (size - 1)) / 2;

/** If somebody has left or restarted, the number of notifications changes, so theory doesn't apply. */
const isUndisturbed = (all: Group<LabTypes>) => isComplete(all) && all.every(({ reported }) => !reported.cameBack);

export default {
  name: 'one-lock-for-all',
  title: 'One lock for all',
  protocol: queue,
  uses: { tree: true },
  settings: {
    watches: oneOf('What you watch while you wait', ['the lock', 'the one before'], 'the lock'),
    about: oneOf('What you wait for', ['one lock', 'a leader', 'baristas'], 'one lock'),
  },
  variants: {
    'Only the next in line is notified': { watches: 'the one before' },
    'The first in line leads, and crashes': { about: 'a leader', watches: 'the one before' },
    'One of 3 baristas crashes': { about: 'baristas' },
  },
  question: ({ about, watches }, size) => {
    const isHerd = watches === 'the lock';
    if (about !== 'one lock') {
      const isLeader = about === 'a leader';
      const correct = isLeader && !isHerd ? '1' : 'All';
      return {
        setup: isLeader
          ? `You wait in line, and the first one leads. ${isHerd ? 'You all watch the leader' : 'Each of you watches only the one before'}. Then the leader crashes.`
          : `${BARISTAS} of you make coffee. The others are customers, and watch the list of baristas. Then a barista crashes.`,
        question: isLeader ? 'How many of you are notified?' : 'How many customers are notified?',
        answers: ['1', 'Half', 'All'].map((text) => (text === correct ? right(text) : text)),
      };
    }
    const correct = isHerd ? herdSize(size) : size - 1;
    return {
      setup: `${size} of you take turns with one lock. Each time it is released, ${isHerd ? 'everyone still waiting' : 'only the next in line'} is notified.`,
      question: 'How many notifications are sent in total?',
      answers: guesses(size).map((count) => (count === correct ? right(`${count}`) : `${count}`)),
    };
  },
  needsEverybody: true,
  // The script only crashes nodes that serve the others.
  hasDroppedOut: ({ reported }) => reported.cameBack === true && !reported.serves && !reported.hasHad,
  script: ({ about }) => {
    if (about === 'one lock')
      return [
        { label: 'One of you gets the lock', until: (all) => all.some(({ reported }) => reported.holds !== undefined) },
        { label: 'You take turns', until: (all) => all.every(isDone) },
      ];
    const isLeader = about === 'a leader';
    return [
      {
        label: isLeader ? 'The first in line leads' : 'Customers find the baristas',
        until: (all) =>
          isLeader
            ? all.some(({ reported }) => reported.cameBack) || holders(all).length > 0
            : all.some(hasRestarted) ||
              customers(all).every(({ reported }) => reported.cameBack || reported.knows === BARISTAS),
      },
      {
        label: isLeader ? 'The leader crashes' : 'A barista crashes',
        does: (room, all) => {
          // The leader may have just left, and baristas may not have reported yet.
          const serving = isLeader ? holders(all) : all.filter(({ place }) => place < BARISTAS);
          room.crash((serving.at(-1) ?? all.at(-1)!).id, AWAY_MS, { keepDisk: true });
        },
        until: (all) => all.some(hasRestarted) || all.length < all[0].group.length,
      },
      {
        label: isLeader ? 'The next in line leads' : 'Customers are notified',
        until: (all) =>
          isLeader
            ? holders(all).length > 0
            : customers(all).every(({ reported }) => reported.cameBack || reported.knows! < BARISTAS),
      },
    ];
  },
  live: (all) => [totalReported(all, 'flashes'), 'notifications'],
  role: ({ reported, place }, { about }) => ({
    title: about === 'baristas' ? (place < BARISTAS ? 'A barista' : 'A customer') : 'One of the queue',
    text: reported.holds
      ? { 'one lock': 'You have the lock.', 'a leader': 'You lead.', baristas: 'You make coffee.' }[about]
      : `You’ve been notified ${times(reported.flashes)}.`,
  }),
  badge: ({ holds }) => (holds ? 'lock' : null),
  result: ([all], settings) => {
    const count = notifications(all);
    if (settings.about === 'one lock')
      return `It took ${count} ${count === 1 ? 'notification' : 'notifications'} to pass one lock around ${all.length} of you.`;
    const [some, of] = notifiedOf(all, settings);
    const isLeader = settings.about === 'a leader';
    if (of === 0) return 'All customers had left, so there was nobody to notify.';
    return `${isLeader ? 'The leader' : 'A barista'} crashed. ${some} of ${of} ${isLeader ? 'others' : 'customers'} ${some === 1 ? 'was' : 'were'} notified${isLeader && some === 1 ? ' and took over' : ''}.`;
  },
  outcome: ([all], settings) => {
    // If the lock is passed on quickly, somebody may miss a notification.
    const off = (guess: number) => Math.abs(guess - notifications(all));
    if (settings.about === 'one lock') return `${guesses(all[0].group.length).sort((a, b) => off(a) - off(b))[0]}`;
    const [some, of] = notifiedOf(all, settings);
    return some === of ? 'All' : some === 1 ? '1' : 'Half';
  },
  story,
  concept,
  personalResult: ({ reported: { flashes, serves, hasHad, cameBack } }) => {
    if (serves) return cameBack ? 'You crashed, and the others went on without you.' : 'You served the others.';
    if (!flashes && hasHad) return 'You had the lock first, before anybody was notified.';
    return `You were notified ${times(flashes)}${hasHad ? ' before you got the lock' : ''}.`;
  },
  properties: ({ about }) =>
    about === 'a leader' ? [eventually('At most one node leads', (all) => (holdersAfterCrash(all) ?? 0) <= 1)] : [],
  measures: {
    flashes: {
      label: 'Notifications in total',
      theory: ({ about, watches }, size) => {
        if (about !== 'one lock') return null;
        return watches === 'the lock' ? (size * (size - 1)) / 2 : size - 1;
      },
      covers: isUndisturbed,
      mean: notifications,
    },
    holders: {
      label: 'Nodes that serve the others in the end',
      theory: ({ about }) => ({ 'one lock': null, 'a leader': 1, baristas: BARISTAS - 1 })[about],
      limits: ({ about }) => (about === 'a leader' ? { mayBeLower: true } : {}),
      mean: holdersAfterCrash,
    },
  },
  explanation:
    'Only one can get the lock, so if everyone is notified, most wake up for nothing. In a queue, only the next in line is woken.',
} satisfies Lab<LabTypes>;
