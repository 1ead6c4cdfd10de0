import type { Concept, Message, Story, StoryBuilder, Labels, PlayerView, Report } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './fencing.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Diagram } from '../../../room/activity/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';

/** Explains a finished round of ‘Asleep with the lock’ on the projector: a timeline with three moments, and a table. */

/** How many seconds a node can be silent without losing its lock: the session timeout of the shared tree. */
export const SESSION_TIMEOUT_S = 3;

/** Shows the holder that fell asleep, the next holder if there was one, and the storage that both wrote to. */
export const story: StoryBuilder<LabTypes> = (
  players,
  { messages, reports, nameOf },
  { sleepS },
): Story<LabTypes> | string => {
  const [storage, ...workers] = players;
  const writes = messages.filter(({ type, arrivesAt }) => type === 'write' && arrivesAt !== null);
  const staleWriteReport = reports.find(
    ({ id, reported }) => id === storage.id && (reported.uncheckedStaleCount ?? 0) > 0,
  );
  const isAfterWaking = ({ from, sentAt }: Message<LabTypes>) =>
    workers.some(({ id, upAt }) => id === from && upAt !== null && sentAt >= upAt);
  const write = staleWriteReport?.cause ?? writes.find(isAfterWaking);
  const sleeper = workers.find(({ id }) => id === write?.from);
  if (!write || !sleeper) return 'Somebody left, or reloaded their page. Play it again.';
  const { id, downAt, upAt, reported } = sleeper;
  // If a phone fell asleep by itself and not by the script, nobody knows when.
  const isSleepTimeKnown = downAt !== null && downAt < write.sentAt;
  const asleepAt = isSleepTimeKnown ? downAt : sleeper.at.token;
  if (asleepAt === undefined) return 'Some reports got lost, so nobody knows who held the lock. Play it again.';
  const nextHolder = reports.find(
    (report) => report.reported.holdsLock && report.id !== id && report.at > asleepAt && report.at < write.sentAt,
  );
  const name = nameOf(id);
  return {
    who: [
      [id, `lock number ${reported.token}`],
      ...(nextHolder ? ([[nextHolder.id, `lock number ${nextHolder.reported.token}`]] as const) : []),
      [storage.id, 'the storage'],
    ],
    messages: writes.filter(({ from, sentAt }) => from === id || (from === nextHolder?.id && sentAt < write.sentAt)),
    wrongMessages: nextHolder ? [write] : [],
    diagram: nextHolder && filesDiagram(storage, sleeper, nextHolder, nameOf),
    shows: (rowId, { holdsLock, checkedAuthor, uncheckedStaleCount = 0, checkedStaleCount = 0 }) => {
      if (rowId !== storage.id) return holdsLock ? 'has the lock' : null;
      return uncheckedStaleCount > checkedStaleCount
        ? 'one file overwritten'
        : checkedAuthor
          ? 'both files written'
          : null;
    },
    moments: [
      [
        id,
        asleepAt,
        `${name} held lock number ${reported.token} and fell asleep${isSleepTimeKnown ? ` for ${sleepS} s` : ''}.`,
      ],
      nextHolder
        ? [
            nextHolder.id,
            nextHolder.at,
            `After ${SESSION_TIMEOUT_S} s of silence, ${nameOf(nextHolder.id)} got lock number ${nextHolder.reported.token}, and wrote.`,
          ]
        : [
            id,
            upAt ?? write.sentAt,
            `${name} woke up in time: only ${SESSION_TIMEOUT_S} s of silence would have cost the lock.`,
          ],
      [
        storage.id,
        write.arrivesAt!,
        nextHolder
          ? `${name} woke up and wrote with the old number. One file didn’t check it, and was overwritten.`
          : `So ${name}’s write was saved.`,
      ],
    ],
  };
};

/**
 * A table of both files, after the newer write and after the late one. Undefined unless the sleeper's write was late.
 * The number in `shownAt` is the moment of the story at which a cell appears.
 */
function filesDiagram(
  { reported: { uncheckedStaleCount, checkedStaleCount } }: PlayerView<LabTypes>,
  sleeper: PlayerView<LabTypes>,
  nextHolder: Report<LabTypes>,
  nameOf: (id: NodeId) => string,
): Diagram | undefined {
  if (!uncheckedStaleCount) return undefined;
  const [oldToken, newToken] = [sleeper.reported.token, nextHolder.reported.token];
  const [name, nextHolderName] = [nameOf(sleeper.id), nameOf(nextHolder.id)];
  const overwritten = wrong(`accepted: ${nextHolderName}’s work is lost`);
  return holdings({
    title: '',
    columns: ['', 'A file that accepts any write', 'A file that checks lock numbers'],
    rows: [
      row(name, shownAt(0, plain(`falls asleep with number ${oldToken}`)), null, null),
      row(
        nextHolderName,
        ...[plain(`writes with number ${newToken}`), plain('saved'), plain('saved')].map((item) => shownAt(1, item)),
      ),
      row(
        name,
        ...[
          plain(`wakes up, writes with number ${oldToken}`),
          overwritten,
          checkedStaleCount ? overwritten : marked(`rejected: ${oldToken} is lower than ${newToken}`),
        ].map((item) => shownAt(2, item)),
      ),
    ],
    verdict: `${name} couldn’t know that its lock was gone. Only the file can notice that a number is too old.`,
  });
}

const FURTHER_READING = {
  read: 'Kleppmann, How to do distributed locking, 2016',
  href: 'https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html',
};

export const concept = ({ sleepS }: LabTypes['settings']): Concept =>
  sleepS > SESSION_TIMEOUT_S
    ? {
        name: 'a stale write',
        more: 'storage that checks the lock’s number, a fencing token, rejects it',
        ...FURTHER_READING,
      }
    : {
        name: 'a lease',
        more: 'a lock that expires if its holder is silent for too long',
        ...FURTHER_READING,
      };

export const labels: Labels<LabTypes> = { write: ({ token }) => `write, lock number ${token}`, 'write-answer': 'done' };
