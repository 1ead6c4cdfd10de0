import { isComplete, oneOf, right, type Group, type Lab } from '../../../lesson/lab-kit/lab.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { fencing, type LabTypes } from './fencing.ts';
import { concept, SESSION_S, story, labels } from './story.ts';

const text = (seconds: number) => (seconds === 1 ? 'a second' : `${seconds} seconds`);

/** If somebody has left or restarted, they may have had the lock, so theory doesn't apply. */
const isUndisturbed = (all: Group<LabTypes>) => isComplete(all) && all.every(({ reported }) => !reported.cameBack);

/** Whether the paused node has written since it woke up. */
const hasWoken = ([, ...workers]: Group<LabTypes>) =>
  workers.some(({ downAt, upAt, at }) => downAt !== null && upAt !== null && at.hasWritten! >= upAt);

/**
 * Whether nothing more will happen. If the lock was just changing hands, nobody has fallen asleep, and other teams
 * mustn't wait for this one.
 */
const isOver = (all: Group<LabTypes>) =>
  !isUndisturbed(all) || all.slice(1).every(({ reported }) => reported.hasWritten);

const ANSWERS = { saved: 'It is saved', depends: 'That depends on the storage' };

export default {
  name: 'sleeping-holder',
  title: 'Asleep with the lock',
  protocol: fencing,
  uses: { tree: true },
  settings: { sleepS: oneOf('Seconds asleep', [1, 14], 14) },
  variants: { 'Asleep for only a second': { sleepS: 1 } },
  question: ({ sleepS }) => {
    const keepsIt = sleepS <= SESSION_S;
    const { saved, depends } = ANSWERS;
    return {
      setup: `You hold a lock and fall asleep for ${text(sleepS)}. After ${text(SESSION_S)} of silence, the next node ${keepsIt ? 'would get it' : 'gets the lock, with a higher number, and writes'}. You wake up and write${keepsIt ? '' : ', too'}.`,
      question: `What happens to your ${keepsIt ? '' : 'late '}write?`,
      answers: [keepsIt ? right(saved) : saved, 'It is rejected', keepsIt ? depends : right(depends)],
    };
  },
  needsEverybody: true,
  hasDroppedOut: ({ reported }) => reported.cameBack === true,
  script: ({ sleepS }) => [
    { label: 'Somebody gets the lock', until: (all) => all.some(({ reported }) => reported.token) },
    {
      label: 'The holder falls asleep',
      does: (room, all) => {
        const holder = all.find(({ reported }) => reported.holds);
        if (holder) room.pause(holder.id, 1_000 * sleepS);
      },
      until: (all) => all.some(({ downAt }) => downAt !== null) || isOver(all),
    },
    { label: 'It wakes up and writes', until: (all) => hasWoken(all) || isOver(all) },
  ],
  live: (all) => [Math.max(...all.map(({ reported }) => reported.token ?? 0)), 'lock numbers were given out'],
  role: ({ place, reported }) => {
    if (place === 0)
      return {
        title: 'The storage',
        text: 'You save what the others write, in two files. Only one of them checks lock numbers.',
      };
    if (reported.holds)
      return {
        title: `The holder of lock number ${reported.token}`,
        text: 'You work, and then you write. On a phone, lock the screen now and see what happens.',
      };
    return {
      title: 'A writer',
      text: reported.hasWritten ? 'You have written.' : 'You are waiting for the lock.',
    };
  },
  badge: ({ holds }) => (holds ? 'lock' : null),
  result: ([all]) => {
    const { uncheckedLate = 0, checkedLate = 0 } = all[0].reported;
    if (uncheckedLate === 0)
      return hasWoken(all)
        ? 'Nobody else had written yet, so the sleeper’s write was saved.'
        : 'The round ended before anybody woke up and wrote.';
    return `One file accepted the late write. One that checks lock numbers ${checkedLate === 0 ? 'rejected it' : 'accepted it, too'}.`;
  },
  outcome: ([[{ reported }]]) =>
    (reported.uncheckedLate ?? 0) > (reported.checkedLate ?? 0) ? ANSWERS.depends : ANSWERS.saved,
  story,
  labels,
  concept,
  personalResult: ({ place, reported, at }, all) => {
    if (place === 0)
      return `You saved every write in two files. ${reported.uncheckedLate ? 'Only one of them rejected the late one.' : 'None was late.'}`;
    if (!reported.hasWritten)
      return `You ${reported.holds ? 'had just got' : 'were still waiting for'} the lock when the round ended.`;
    const isLate = all.some((other) => other.reported.token! > reported.token! && other.at.token! < at.hasWritten!);
    return isLate
      ? `You fell asleep with lock number ${reported.token}. When you wrote, somebody else already had a higher one.`
      : `You got lock number ${reported.token}, and wrote in time.`;
  },
  properties: () => [
    always(
      'The file that checks lock numbers accepts no late write',
      (all) => !isUndisturbed(all) || !all[0].reported.checkedLate,
    ),
  ],
  measures: {
    unchecked: {
      label: 'Late writes saved by the file that ignores lock numbers',
      theory: ({ sleepS }) => (sleepS > SESSION_S ? 1 : 0),
      covers: isUndisturbed,
      share: ([{ reported }]) => (reported.uncheckedLate ?? 0) > 0,
    },
    checked: {
      label: 'Late writes saved by the file that checks them',
      theory: () => 0,

      covers: isUndisturbed,
      share: ([{ reported }]) => (reported.checkedLate ?? 0) > 0,
    },
  },
  explanation:
    'Asleep, you can’t see your lock expire, and you may doze off right after checking. Only the storage can reject an old number.',
} satisfies Lab<LabTypes>;
