import type { Concept, Message, Story, StoryBuilder, Labels, PlayerView, Report } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './fencing.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Diagram } from '../../../room/lesson/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';

/** How many seconds a node can be silent without losing its lock. */
export const SESSION_S = 3;

/** The holder that fell asleep, the next one if there was any, and the storage that both wrote to. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { sleepS },
): Story<LabTypes> | string => {
  const [storage, ...workers] = all;
  const writes = messages.filter(({ type, arrivesAt }) => type === 'write' && arrivesAt !== null);
  const late = reports.find(({ id, reported }) => id === storage.id && (reported.uncheckedLate ?? 0) > 0);
  const isAfterWaking = ({ from, sentAt }: Message<LabTypes>) =>
    workers.some(({ id, upAt }) => id === from && upAt !== null && sentAt >= upAt);
  const write = late?.cause ?? writes.find(isAfterWaking);
  const sleeper = workers.find(({ id }) => id === write?.from);
  if (!write || !sleeper) return 'Somebody left, or reloaded their page. Play it again.';
  const { id, downAt, upAt, reported } = sleeper;
  // A phone that falls asleep by itself doesn't say when.
  const isKnown = downAt !== null && downAt < write.sentAt;
  const asleepAt = isKnown ? downAt : sleeper.at.token;
  if (asleepAt === undefined) return 'Some reports got lost, so nobody knows who held the lock. Play it again.';
  const next = reports.find((one) => one.reported.holds && one.id !== id && one.at > asleepAt && one.at < write.sentAt);
  const name = nameOf(id);
  return {
    who: [
      [id, `lock number ${reported.token}`],
      ...(next ? ([[next.id, `lock number ${next.reported.token}`]] as const) : []),
      [storage.id, 'the storage'],
    ],
    messages: writes.filter(({ from, sentAt }) => from === id || (from === next?.id && sentAt < write.sentAt)),
    wrongMessages: next ? [write] : [],
    diagram: next && filesDiagram(storage, sleeper, next, nameOf),
    shows: (one, { holds, checked, uncheckedLate = 0, checkedLate = 0 }) => {
      if (one !== storage.id) return holds ? 'has the lock' : null;
      return uncheckedLate > checkedLate ? 'one file overwritten' : checked ? 'both files written' : null;
    },
    moments: [
      [id, asleepAt, `${name} held lock number ${reported.token} and fell asleep${isKnown ? ` for ${sleepS} s` : ''}.`],
      next
        ? [
            next.id,
            next.at,
            `After ${SESSION_S} s of silence, ${nameOf(next.id)} got lock number ${next.reported.token}, and wrote.`,
          ]
        : [
            id,
            upAt ?? write.sentAt,
            `${name} woke up in time: only ${SESSION_S} s of silence would have cost the lock.`,
          ],
      [
        storage.id,
        write.arrivesAt!,
        next
          ? `${name} woke up and wrote with the old number. One file didn’t check it, and was overwritten.`
          : `So ${name}’s write was saved.`,
      ],
    ],
  };
};

/** Both files, after the newer write and after the late one. Undefined unless the sleeper's write was late. */
function filesDiagram(
  { reported: { uncheckedLate, checkedLate } }: PlayerView<LabTypes>,
  sleeper: PlayerView<LabTypes>,
  next: Report<LabTypes>,
  nameOf: (id: NodeId) => string,
): Diagram | undefined {
  if (!uncheckedLate) return undefined;
  const [old, newer] = [sleeper.reported.token, next.reported.token];
  const [name, other] = [nameOf(sleeper.id), nameOf(next.id)];
  const overwritten = wrong(`accepted: ${other}’s work is lost`);
  return holdings({
    title: '',
    columns: ['', 'A file that accepts any write', 'A file that checks lock numbers'],
    rows: [
      row(name, shownAt(0, plain(`falls asleep with number ${old}`)), null, null),
      row(
        other,
        ...[plain(`writes with number ${newer}`), plain('saved'), plain('saved')].map((item) => shownAt(1, item)),
      ),
      row(
        name,
        ...[
          plain(`wakes up, writes with number ${old}`),
          overwritten,
          checkedLate ? overwritten : marked(`rejected: ${old} is lower than ${newer}`),
        ].map((item) => shownAt(2, item)),
      ),
    ],
    verdict: `${name} couldn’t know that its lock was gone. Only the file can notice that a number is too old.`,
  });
}

const READ = {
  read: 'Kleppmann, How to do distributed locking, 2016',
  href: 'https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html',
};

export const concept = ({ sleepS }: LabTypes['settings']): Concept =>
  sleepS > SESSION_S
    ? { name: 'a stale write', more: 'storage that checks the lock’s number, a fencing token, rejects it', ...READ }
    : {
        name: 'a lease',
        more: 'a lock that expires if its holder is silent for too long',
        ...READ,
      };

export const labels: Labels<LabTypes> = { write: ({ token }) => `write, lock number ${token}`, 'write-answer': 'done' };
