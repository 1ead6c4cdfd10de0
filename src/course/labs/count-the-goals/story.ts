import { collisionStory } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Concept, Group, Past, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { type HoldingsItem, WITH_VERDICT } from '../../../room/activity/diagram.ts';
import type { LabTypes } from './goals.ts';

/**
 * Explains on the projector how a round of ‘Count the goals’ went: students tap to raise a shared score, and either
 * updates are lost under last write wins (LWW), or duplicated messages count twice. A story is a timeline with up to
 * three captioned `moments`. `holdings` makes a table, in which `shownAt(n, …)` reveals a cell at moment n.
 */

export const story: StoryBuilder<LabTypes> = (players, past, { messages }): Story<LabTypes> | string =>
  messages === 'come twice' ? duplicateStory(players, past) : lostUpdateStory(players, past);

/** Shows two nodes that wrote the same score. */
function lostUpdateStory(players: Group<LabTypes>, past: Past<LabTypes>): Story<LabTypes> | string {
  const writes = players.flatMap((writer) => (writer.reported.writtenScores ?? []).map((score) => ({ writer, score })));
  const [pair] = writes
    .flatMap(({ writer, score }) => {
      const other = writes.find((each) => each.score === score && each.writer !== writer);
      return other ? { score, writers: [writer, other.writer] as const } : [];
    })
    // Prefer a score above 1: reading something other than 0 shows better that each tap reads first.
    .sort((a, b) => Number(a.score === 1) - Number(b.score === 1) || a.score - b.score);
  if (!pair) return 'No two of you wrote the same score. Play it again, and tap at the same time.';
  const { score, writers } = pair;
  const { tapCount = 0, lwwScore = 0, crdtScore = 0 } = players[0].reported;
  return collisionStory(past, {
    writers,
    hasWritten: ({ reported }) => reported.writtenScores?.includes(score) === true,
    shows: (_id, { writtenScores }) => (writtenScores ? `wrote ${writtenScores.at(-1)}` : null),
    sentences: (first, second) => [
      `${first} read the score ${score - 1}, added a goal, and wrote ${score}.`,
      `That hadn’t reached ${second} yet. So ${second} also read ${score - 1}, and also wrote ${score}.`,
      `One write replaced the other, so two goals only raised the score by 1.`,
    ],
    diagramOf: (first, second) => {
      const tapRow = ({ id }: typeof first, moment: number, readCell: HoldingsItem) =>
        row(
          `${past.nameOf(id)} taps`,
          [shownAt(moment, readCell), shownAt(moment, plain(`writes ${score}`))],
          shownAt(WITH_VERDICT, plain(`${past.nameOf(id)}’s count: +1`)),
        );
      return holdings({
        title: '',
        columns: ['One shared number', 'Each phone counts its own taps'],
        rows: [
          tapRow(first, 0, plain(`reads ${score - 1}`)),
          tapRow(second, 1, wrong(`still reads ${score - 1}`)),
          row('Both taps', shownAt(2, wrong('add only 1')), shownAt(WITH_VERDICT, marked('add 2'))),
          row(
            `All ${tapCount} taps`,
            shownAt(WITH_VERDICT, wrong(`make ${lwwScore}`)),
            shownAt(WITH_VERDICT, marked(`make ${crdtScore}`)),
          ),
        ],
        verdict:
          'If each phone only counts its own taps, and the score is the sum of these counts, nothing is overwritten.',
      });
    },
  });
}

/** The diagram has room for this many phones. */
const MAX_PHONES = 3;

/** Shows the node whose ‘add 1’ score is highest, and a message that it got twice. */
function duplicateStory(
  players: Group<LabTypes>,
  { reports, messages, nameOf }: Past<LabTypes>,
): Story<LabTypes> | string {
  const phones = players
    .toSorted((a, b) => (b.reported.addOneScore ?? 0) - (a.reported.addOneScore ?? 0))
    .slice(0, MAX_PHONES);
  const { id, reported } = phones[0]!;
  const nodeReports = reports.filter((report) => report.id === id);
  const duplicateReport = nodeReports.find((report) => report.reported.firstDuplicateFrom !== undefined);
  const senderReport = reports.find(
    (report) => report.id === reported.firstDuplicateFrom && report.reported.writtenScores !== undefined,
  );
  const finalReport = nodeReports.find((report) => report.reported.addOneScore === reported.addOneScore);
  if (!duplicateReport || !senderReport || !finalReport || senderReport.id === id)
    return 'No message came twice. Play it again.';
  const { tapCount = 0 } = players[0].reported;
  const scoreCell = (score = 0) => (score === tapCount ? marked(`${score}`) : wrong(`${score}`));
  const [senderName, receiverName] = [nameOf(senderReport.id), nameOf(id)];
  return {
    who: [senderReport.id, id],
    messages: messages.filter(
      (message) => message.type === 'goal' && message.from === senderReport.id && message.to === id,
    ),
    shows: (_id, { addOneScore }) => (addOneScore === undefined ? null : `${addOneScore}`),
    moments: [
      [
        senderReport.id,
        senderReport.at,
        `For each tap, ${senderName} sent everybody a message, such as ‘my goal number 1’.`,
      ],
      [id, duplicateReport.at, `One of them reached ${receiverName} twice. ${receiverName} added 1 both times.`],
      [
        id,
        Math.max(duplicateReport.at, finalReport.at),
        `The repeat had the same number, so ${receiverName}’s count for ${senderName} stayed as it was.`,
      ],
    ],
    diagram: holdings({
      title: '',
      columns: ['Real taps', 'Add 1 for each message', 'Keep each fan’s highest number'],
      rows: phones.map((phone) =>
        row(
          `${nameOf(phone.id)}’s phone`,
          shownAt(0, plain(`${tapCount}`)),
          shownAt(1, scoreCell(phone.reported.addOneScore)),
          shownAt(2, scoreCell(phone.reported.gCounterScore)),
        ),
      ),
      verdict: 'Adding twice counts twice. Taking the higher number twice changes nothing.',
    }),
  };
}

const FURTHER_READING = {
  read: 'Conflict-free replicated data type',
  href: 'https://en.wikipedia.org/wiki/Conflict-free_replicated_data_type',
};

export const concept = ({ messages }: LabTypes['settings']): Concept =>
  messages === 'come twice'
    ? { name: 'an idempotent merge', more: 'doing it twice is the same as doing it once', ...FURTHER_READING }
    : {
        name: 'a lost update',
        more: 'two of you change the same value at once, and one change overwrites the other',
        ...FURTHER_READING,
      };
