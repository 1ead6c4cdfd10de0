import type {
  Concept,
  Message,
  Story,
  StoryBuilder,
  ArrowLabels,
  PlayerView,
  Report,
} from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './fencing.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  wrongEntry,
  shownFromMoment,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { Diagram } from '../../../room/activity/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';

/**
 * Explains a finished round of ‘Asleep with the lock’ on the projector. The storage saves each write in two files, and
 * only the ‘checked’ one rejects old lock numbers (fencing tokens).
 */

/** How many seconds a node can be silent without losing its lock: the lock service's session timeout. */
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
  // A report's `cause` is the message that led to it.
  const sleeperWrite = staleWriteReport?.cause ?? writes.find(isAfterWaking);
  const sleeper = workers.find(({ id }) => id === sleeperWrite?.from);
  if (!sleeperWrite || !sleeper) return 'Somebody left, or reloaded their page. Play it again.';
  const { id, downAt, upAt, reported } = sleeper;
  const wroteAt = sleeperWrite.sentAt;
  // `downAt` and `upAt` are when the pause began and ended. If a phone fell asleep by itself, its beginning is unknown,
  // and the time at which the node reported its token is used.
  const isSleepTimeKnown = downAt !== null && downAt < wroteAt;
  const asleepAt = isSleepTimeKnown ? downAt : sleeper.reportedAt.token;
  if (asleepAt === undefined) return 'Some reports got lost, so nobody knows who held the lock. Play it again.';
  const nextHolder = reports.find(
    (report) => report.reported.holdsLock && report.id !== id && report.at > asleepAt && report.at < wroteAt,
  );
  const name = nameOf(id);
  return {
    shownNodes: [
      [id, `lock number ${reported.token}`],
      ...(nextHolder ? ([[nextHolder.id, `lock number ${nextHolder.reported.token}`]] as const) : []),
      [storage.id, 'the storage'],
    ],
    messages: writes.filter(({ from, sentAt }) => from === id || (from === nextHolder?.id && sentAt < wroteAt)),
    wrongMessages: nextHolder ? [sleeperWrite] : [],
    diagram: nextHolder && filesDiagram(storage, sleeper, nextHolder, nameOf),
    stateLabel: (rowId, { holdsLock, checkedAuthor, uncheckedStaleCount = 0, checkedStaleCount = 0 }) => {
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
            upAt ?? wroteAt,
            `${name} woke up in time: only ${SESSION_TIMEOUT_S} s of silence would have cost the lock.`,
          ],
      [
        storage.id,
        sleeperWrite.arrivesAt!,
        nextHolder
          ? `${name} woke up and wrote with the old number. One file didn’t check it, and was overwritten.`
          : `So ${name}’s write was saved.`,
      ],
    ],
  };
};

/** A table of both files, after the newer write and after the sleeper's. Undefined unless the latter was stale. */
function filesDiagram(
  { reported: { uncheckedStaleCount, checkedStaleCount } }: PlayerView<LabTypes>,
  sleeper: PlayerView<LabTypes>,
  nextHolder: Report<LabTypes>,
  nameOf: (id: NodeId) => string,
): Diagram | undefined {
  if (!uncheckedStaleCount) return undefined;
  const [oldToken, newToken] = [sleeper.reported.token, nextHolder.reported.token];
  const [name, nextHolderName] = [nameOf(sleeper.id), nameOf(nextHolder.id)];
  const overwritten = wrongEntry(`accepted: ${nextHolderName}’s work is lost`);
  return tableDiagram({
    title: '',
    columns: ['', 'A file that accepts any write', 'A file that checks lock numbers'],
    rows: [
      tableRow(name, shownFromMoment(0, plainEntry(`falls asleep with number ${oldToken}`)), null, null),
      tableRow(
        nextHolderName,
        ...[plainEntry(`writes with number ${newToken}`), plainEntry('saved'), plainEntry('saved')].map((item) =>
          shownFromMoment(1, item),
        ),
      ),
      tableRow(
        name,
        ...[
          plainEntry(`wakes up, writes with number ${oldToken}`),
          overwritten,
          checkedStaleCount ? overwritten : highlightedEntry(`rejected: ${oldToken} is lower than ${newToken}`),
        ].map((item) => shownFromMoment(2, item)),
      ),
    ],
    verdict: `${name} couldn’t know that its lock was gone. Only the file can notice that a number is too old.`,
  });
}

const FURTHER_READING = {
  linkTitle: 'Kleppmann, How to do distributed locking, 2016',
  href: 'https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html',
};

export const concept = ({ sleepS }: LabTypes['settings']): Concept =>
  sleepS > SESSION_TIMEOUT_S
    ? {
        name: 'a stale write',
        definition: 'storage that checks the lock’s number, a fencing token, rejects it',
        ...FURTHER_READING,
      }
    : {
        name: 'a lease',
        definition: 'a lock that expires if its holder is silent for too long',
        ...FURTHER_READING,
      };

export const labels: ArrowLabels<LabTypes> = {
  write: ({ token }) => `write, lock number ${token}`,
  'write-answer': 'done',
};
