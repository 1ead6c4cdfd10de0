import {
  hasAllMembers,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
} from '../../../lesson/lab-kit/lab.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { fencing, type LabTypes } from './fencing.ts';
import { concept, SESSION_TIMEOUT_S, story, labels } from './story.ts';

const secondsText = (seconds: number) => (seconds === 1 ? 'a second' : `${seconds} seconds`);

/** Whether nobody has left or restarted. Such a node may have had the lock, and then theory doesn't apply. */
const isUndisturbed = (players: PlayerGroup<LabTypes>) =>
  hasAllMembers(players) && players.every(({ reported }) => !reported.hasRestarted);

/** Whether the paused node has written since it woke up. `downAt` and `upAt` are when its pause began and ended. */
const hasSleeperWritten = ([, ...workers]: PlayerGroup<LabTypes>) =>
  workers.some(({ downAt, upAt, reportedAt }) => downAt !== null && upAt !== null && reportedAt.hasWritten! >= upAt);

/**
 * Whether nothing more will happen in this group. Nobody is paused if the lock was just changing hands at that step,
 * and then the other groups of a large class mustn't wait for this one.
 */
const isOver = (players: PlayerGroup<LabTypes>) =>
  !isUndisturbed(players) || players.slice(1).every(({ reported }) => reported.hasWritten);

const ANSWERS = { saved: 'It is saved', depends: 'That depends on the storage' };

/**
 * The lab ‘Asleep with the lock’: the holder of a lock is paused, wakes up, and writes with its old fencing token. A
 * group's first player is the storage, and the others are workers. `fencing.ts` has the protocol.
 */
export default {
  name: 'sleeping-holder',
  title: 'Asleep with the lock',
  protocol: fencing,
  // The tree is the class's coordination service, like ZooKeeper. It keeps the lock.
  uses: { tree: true },
  settings: { sleepS: settingWithDefault('Seconds asleep', [1, 14], 14) },
  variants: { 'Asleep for only a second': { sleepS: 1 } },
  question: ({ sleepS }) => {
    const keepsLock = sleepS <= SESSION_TIMEOUT_S;
    const { saved, depends } = ANSWERS;
    return {
      setup: `You hold a lock and fall asleep for ${secondsText(sleepS)}. After ${secondsText(SESSION_TIMEOUT_S)} of silence, the next node ${keepsLock ? 'would get it' : 'gets the lock, with a higher number, and writes'}. You wake up and write${keepsLock ? '' : ', too'}.`,
      question: `What happens to your ${keepsLock ? '' : 'late '}write?`,
      answers: [keepsLock ? markedRight(saved) : saved, 'It is rejected', keepsLock ? depends : markedRight(depends)],
    };
  },
  // The round starts over if a player leaves, or loses its place in the queue by restarting.
  needsEverybody: true,
  hasDroppedOut: ({ reported }) => reported.hasRestarted === true,
  script: ({ sleepS }) => [
    { label: 'Somebody gets the lock', until: (players) => players.some(({ reported }) => reported.token) },
    {
      label: 'The holder falls asleep',
      onStart: (actions, players) => {
        const holder = players.find(({ reported }) => reported.holdsLock);
        if (holder) actions.pause(holder.id, 1_000 * sleepS);
      },
      until: (players) => players.some(({ downAt }) => downAt !== null) || isOver(players),
    },
    { label: 'It wakes up and writes', until: (players) => hasSleeperWritten(players) || isOver(players) },
  ],
  // The number that the projector shows during the round, and its caption.
  live: (players) => [Math.max(...players.map(({ reported }) => reported.token ?? 0)), 'lock numbers were given out'],
  role: ({ indexInGroup, reported }) => {
    if (indexInGroup === 0)
      return {
        title: 'The storage',
        text: 'You save what the others write, in two files. Only one of them checks lock numbers.',
      };
    if (reported.holdsLock)
      return {
        title: `The holder of lock number ${reported.token}`,
        text: 'You work, and then you write. On a phone, lock the screen now and see what happens.',
      };
    return {
      title: 'A writer',
      text: reported.hasWritten ? 'You have written.' : 'You are waiting for the lock.',
    };
  },
  badge: ({ holdsLock }) => (holdsLock ? 'lock' : null),
  result: ([players]) => {
    const { uncheckedStaleCount = 0, checkedStaleCount = 0 } = players[0].reported;
    if (uncheckedStaleCount === 0)
      return hasSleeperWritten(players)
        ? 'Nobody else had written yet, so the sleeper’s write was saved.'
        : 'The round ended before anybody woke up and wrote.';
    return `One file accepted the late write. One that checks lock numbers ${checkedStaleCount === 0 ? 'rejected it' : 'accepted it, too'}.`;
  },
  // Which of the question's answers came true. The storage counts the late writes in each of its two files.
  outcome: ([[{ reported }]]) =>
    (reported.uncheckedStaleCount ?? 0) > (reported.checkedStaleCount ?? 0) ? ANSWERS.depends : ANSWERS.saved,
  story,
  labels,
  concept,
  personalResult: ({ indexInGroup, reported, reportedAt }, players) => {
    if (indexInGroup === 0)
      return `You saved every write in two files. ${reported.uncheckedStaleCount ? 'Only one of them rejected the late one.' : 'None was late.'}`;
    if (!reported.hasWritten)
      return `You ${reported.holdsLock ? 'had just got' : 'were still waiting for'} the lock when the round ended.`;
    // A write is late if somebody got a higher token before it.
    const isLate = players.some(
      (other) => other.reported.token! > reported.token! && other.reportedAt.token! < reportedAt.hasWritten!,
    );
    return isLate
      ? `You fell asleep with lock number ${reported.token}. When you wrote, somebody else already had a higher one.`
      : `You got lock number ${reported.token}, and wrote in time.`;
  },
  properties: () => [
    always(
      'The file that checks lock numbers accepts no late write',
      (players) => !isUndisturbed(players) || !players[0].reported.checkedStaleCount,
    ),
  ],
  measures: {
    unchecked: {
      label: 'Late writes saved by the file that ignores lock numbers',
      theory: ({ sleepS }) => (sleepS > SESSION_TIMEOUT_S ? 1 : 0),
      theoryApplies: isUndisturbed,
      share: ([{ reported }]) => (reported.uncheckedStaleCount ?? 0) > 0,
    },
    checked: {
      label: 'Late writes saved by the file that checks them',
      theory: () => 0,

      theoryApplies: isUndisturbed,
      share: ([{ reported }]) => (reported.checkedStaleCount ?? 0) > 0,
    },
  },
  explanation:
    'Asleep, you can’t see your lock expire, and you may doze off right after checking. Only the storage can reject an old number.',
} satisfies Lab<LabTypes>;
