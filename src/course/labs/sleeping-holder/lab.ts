import { isComplete, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { fencing, type LabTypes } from './fencing.ts';
import { concept, SESSION_TIMEOUT_S, story, labels } from './story.ts';

const secondsText = (seconds: number) => (seconds === 1 ? 'a second' : `${seconds} seconds`);

/** If somebody has left or restarted, they may have had the lock, so theory doesn't apply. */
const isUndisturbed = (players: Group<LabTypes>) =>
  isComplete(players) && players.every(({ reported }) => !reported.hasRestarted);

/** Whether the paused node has written since it woke up. */
const hasSleeperWritten = ([, ...workers]: Group<LabTypes>) =>
  workers.some(({ downAt, upAt, at }) => downAt !== null && upAt !== null && at.hasWritten! >= upAt);

/**
 * Whether nothing more will happen in this group. If the lock was just changing hands when the script looked for its
 * holder, nobody was paused, and the other teams of a large class mustn't wait for this one.
 */
const isOver = (players: Group<LabTypes>) =>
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
  uses: { tree: true },
  settings: { sleepS: oneOf('Seconds asleep', [1, 14], 14) },
  variants: { 'Asleep for only a second': { sleepS: 1 } },
  question: ({ sleepS }) => {
    const keepsLock = sleepS <= SESSION_TIMEOUT_S;
    const { saved, depends } = ANSWERS;
    return {
      setup: `You hold a lock and fall asleep for ${secondsText(sleepS)}. After ${secondsText(SESSION_TIMEOUT_S)} of silence, the next node ${keepsLock ? 'would get it' : 'gets the lock, with a higher number, and writes'}. You wake up and write${keepsLock ? '' : ', too'}.`,
      question: `What happens to your ${keepsLock ? '' : 'late '}write?`,
      answers: [keepsLock ? right(saved) : saved, 'It is rejected', keepsLock ? depends : right(depends)],
    };
  },
  needsEverybody: true,
  hasDroppedOut: ({ reported }) => reported.hasRestarted === true,
  script: ({ sleepS }) => [
    { label: 'Somebody gets the lock', until: (players) => players.some(({ reported }) => reported.token) },
    {
      label: 'The holder falls asleep',
      does: (room, players) => {
        const holder = players.find(({ reported }) => reported.holdsLock);
        if (holder) room.pause(holder.id, 1_000 * sleepS);
      },
      until: (players) => players.some(({ downAt }) => downAt !== null) || isOver(players),
    },
    { label: 'It wakes up and writes', until: (players) => hasSleeperWritten(players) || isOver(players) },
  ],
  live: (players) => [Math.max(...players.map(({ reported }) => reported.token ?? 0)), 'lock numbers were given out'],
  role: ({ place, reported }) => {
    if (place === 0)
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
  outcome: ([[{ reported }]]) =>
    (reported.uncheckedStaleCount ?? 0) > (reported.checkedStaleCount ?? 0) ? ANSWERS.depends : ANSWERS.saved,
  story,
  labels,
  concept,
  personalResult: ({ place, reported, at }, players) => {
    if (place === 0)
      return `You saved every write in two files. ${reported.uncheckedStaleCount ? 'Only one of them rejected the late one.' : 'None was late.'}`;
    if (!reported.hasWritten)
      return `You ${reported.holdsLock ? 'had just got' : 'were still waiting for'} the lock when the round ended.`;
    const isLate = players.some((other) => other.reported.token! > reported.token! && other.at.token! < at.hasWritten!);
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
      covers: isUndisturbed,
      share: ([{ reported }]) => (reported.uncheckedStaleCount ?? 0) > 0,
    },
    checked: {
      label: 'Late writes saved by the file that checks them',
      theory: () => 0,

      covers: isUndisturbed,
      share: ([{ reported }]) => (reported.checkedStaleCount ?? 0) > 0,
    },
  },
  explanation:
    'Asleep, you can’t see your lock expire, and you may doze off right after checking. Only the storage can reject an old number.',
} satisfies Lab<LabTypes>;
