import { hasAllMembers, setting, markedRight, type PlayerGroup, defineLabWith } from '../../../lesson/lab-kit/lab.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { fencing, type LabTypes, WORK_MS } from './fencing.ts';
import { analyse, ANSWERS, hasSleeperWritten, SESSION_TIMEOUT_S } from './facts.ts';
import { labels, pictures, stateLabel } from './pictures.ts';
import { concept, tell, tellOne } from './slides.ts';

const BELIEF_LABELS = { yes: 'Yes', no: 'No', unknown: 'My node can’t tell' };

const secondsText = (seconds: number) => (seconds === 1 ? 'a second' : `${seconds} seconds`);

/** Whether nobody has left or restarted. Such a node may have had the lock, and then theory doesn't apply. */
const isUndisturbed = (players: PlayerGroup<LabTypes>) =>
  hasAllMembers(players) && players.every(({ reported }) => !reported.hasRestarted);

/**
 * Whether nothing more will happen in this group. Nobody is paused if the lock was just changing hands at that step,
 * and then the other groups of a large class mustn't wait for this one.
 */
const isOver = (players: PlayerGroup<LabTypes>) =>
  !isUndisturbed(players) || players.slice(1).every(({ reported }) => reported.hasWritten);

/**
 * The lab ‘Asleep with the lock’: the holder of a lock is paused, wakes up, and writes with its old fencing token. A
 * group's first player is the storage, and the others are workers. `fencing.ts` has the protocol.
 */
export default defineLabWith<LabTypes>({
  ...fencing,
  // The tree is the group's coordination service, like ZooKeeper. It keeps the lock.
  uses: { tree: true },
  settings: { sleepS: setting('Seconds asleep', [1, 14], 14) },
  variants: { 'Asleep for only a second': { sleepS: 1 } },
  question: ({ sleepS }) => {
    const keepsLock = sleepS <= SESSION_TIMEOUT_S;
    const { saved, depends } = ANSWERS;
    return {
      setup: `A lock says who may write. You hold it, and sleep for ${secondsText(sleepS)}. After a ${SESSION_TIMEOUT_S}-second timeout, the next node ${keepsLock ? 'would get it' : 'gets the lock, with a higher token, and writes'}. You wake up and write${keepsLock ? '' : ', too'}.`,
      question: `What happens to your ${keepsLock ? '' : 'late '}write?`,
      answers: [keepsLock ? markedRight(saved) : saved, 'It is rejected', keepsLock ? depends : markedRight(depends)],
    };
  },
  group: {
    specialRoles: 1,
    // The round starts over if a player leaves, or loses its place in the queue by restarting.
    needs: 'everybody',
    hasDroppedOut: ({ reported }) => reported.hasRestarted === true,
  },
  choices: {
    workMs: {
      countdown: 'adjustable',
      label: (ms) => `${ms === WORK_MS ? 'All my work' : 'Only what’s urgent'}: ${secondsText(ms / 1_000)}`,
      simulatedChoice: () => WORK_MS,
    },
    belief: { isOpinion: true, label: (belief) => BELIEF_LABELS[belief] },
  },
  steps: ({ sleepS }) => [
    { label: 'Somebody gets the lock', until: (players) => players.some(({ reported }) => reported.token) },
    {
      label: 'The holder falls asleep',
      onStart: (actions, players) => {
        const holder = players.find(({ reported }) => reported.holdsLock);
        if (holder) actions.pause(holder.id, 1_000 * sleepS);
      },
      until: (players) => players.some(({ downAt }) => downAt !== null) || isOver(players),
    },
    {
      label: 'The holder sleeps. Then it wakes up and writes',
      until: (players) => hasSleeperWritten(players) || isOver(players),
    },
    {
      label: 'What could the holder and the storage know?',
      until: (players) =>
        !isUndisturbed(players) || players.every(({ reported }) => reported.openQuestion !== 'belief'),
    },
  ],
  look: {
    ...pictures,
    // The number that the projector shows during the round, and its caption.
    live: (players) => [Math.max(...players.map(({ reported }) => reported.token ?? 0)), 'tokens were given out'],
    role: ({ indexInGroup, reported }) => {
      if (reported.openQuestion === 'workMs')
        return {
          title: 'A writer',
          text: 'You queue for the lock. How much will you do with it, while the others wait?',
        };
      if (reported.openQuestion === 'belief')
        return indexInGroup === 0
          ? {
              title: 'The storage',
              text: 'A write has arrived, with a fencing token. Does its writer still hold the lock?',
            }
          : {
              title: 'A writer',
              text: 'You worked and wrote. Going only by what your node has heard, was the lock still yours when your write arrived?',
            };
      if (indexInGroup === 0)
        return {
          title: 'The storage',
          text: 'You save what the others write, in two files. Only one of them checks fencing tokens.',
        };
      if (reported.holdsLock)
        return {
          title: `The lock’s holder, with token ${reported.token}`,
          text: 'You work, and then you write. On a phone, lock the screen now and see what happens.',
        };
      return {
        title: 'A writer',
        text: reported.hasWritten ? 'You have written.' : 'You are waiting for the lock.',
      };
    },
    messages: labels,
    stateLabel,
  },
  slides: { analyse, tell, tellOne },
  concept,
  properties: [
    always(
      'The file that checks lock numbers accepts no late write',
      (players) => !isUndisturbed(players) || !players[0].reported.checkedStaleCount,
    ),
  ],
  measures: {
    unchecked: {
      label: 'Stale writes saved by the file that ignores fencing tokens',
      theory: ({ sleepS }) => (sleepS > SESSION_TIMEOUT_S ? 1 : 0),
      theoryApplies: isUndisturbed,
      share: ([{ reported }]) => (reported.uncheckedStaleCount ?? 0) > 0,
    },
    checked: {
      label: 'Stale writes saved by the file that checks them',
      theory: () => 0,

      theoryApplies: isUndisturbed,
      share: ([{ reported }]) => (reported.checkedStaleCount ?? 0) > 0,
    },
  },
  explanation:
    'During a process pause, you can’t see your lease expire, and the pause may come right after you check. Only the storage can reject a stale write, by checking the write’s fencing token.',
});
