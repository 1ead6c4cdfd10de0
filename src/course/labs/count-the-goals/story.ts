import { collisionStory } from '../../../lesson/lab-kit/board-lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  wrongEntry,
  shownFromMoment,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { Concept, PlayerGroup, GroupHistory, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { type CellEntry, VERDICT_MOMENT } from '../../../room/activity/diagram.ts';
import type { LabTypes } from './goals.ts';

/**
 * Explains on the projector how a round of ‘Count the goals’ went: students tap to raise a shared score, and either
 * updates are lost under last write wins (LWW), or duplicated messages count twice. A story is a timeline with up to
 * three `moments`, numbered from 0, each [node, time, caption]. VERDICT_MOMENT comes after them, with the conclusion.
 */

export const story: StoryBuilder<LabTypes> = (players, history, settings): Story<LabTypes> | string =>
  settings.messages === 'come twice' ? duplicateStory(players, history) : lostUpdateStory(players, history);

/** Shows two nodes that wrote the same score. The moments are the first write, the second, and their merge. */
function lostUpdateStory(players: PlayerGroup<LabTypes>, history: GroupHistory<LabTypes>): Story<LabTypes> | string {
  const writes = players.flatMap((writer) => (writer.reported.writtenScores ?? []).map((score) => ({ writer, score })));
  const [collision] = writes
    .flatMap(({ writer, score }) => {
      const other = writes.find((each) => each.score === score && each.writer !== writer);
      return other ? { score, writers: [writer, other.writer] as const } : [];
    })
    // Prefer a score above 1: reading something other than 0 shows better that each tap reads first.
    .sort((a, b) => Number(a.score === 1) - Number(b.score === 1) || a.score - b.score);
  if (!collision) return 'No two of you wrote the same score. Play it again, and tap at the same time.';
  const { score, writers } = collision;
  const { tapCount = 0, lwwScore = 0, crdtScore = 0 } = players[0].reported;
  return collisionStory(history, {
    writers,
    hasWritten: ({ reported }) => reported.writtenScores?.includes(score) === true,
    stateLabel: (_id, { writtenScores }) => (writtenScores ? `wrote ${writtenScores.at(-1)}` : null),
    sentences: (first, second) => [
      `${first} read the score ${score - 1}, added a goal, and wrote ${score}.`,
      `That hadn’t reached ${second} yet. So ${second} also read ${score - 1}, and also wrote ${score}.`,
      `One write replaced the other, so two goals only raised the score by 1.`,
    ],
    diagramOf: (first, second) => {
      const tapRow = ({ id }: typeof first, moment: number, readCell: CellEntry) =>
        tableRow(
          `${history.nameOf(id)} taps`,
          [shownFromMoment(moment, readCell), shownFromMoment(moment, plainEntry(`writes ${score}`))],
          shownFromMoment(VERDICT_MOMENT, plainEntry(`${history.nameOf(id)}’s count: +1`)),
        );
      return tableDiagram({
        title: '',
        columns: ['One shared number', 'Each phone counts its own taps'],
        rows: [
          tapRow(first, 0, plainEntry(`reads ${score - 1}`)),
          tapRow(second, 1, wrongEntry(`still reads ${score - 1}`)),
          tableRow(
            'Both taps',
            shownFromMoment(2, wrongEntry('add only 1')),
            shownFromMoment(VERDICT_MOMENT, highlightedEntry('add 2')),
          ),
          tableRow(
            `All ${tapCount} taps`,
            shownFromMoment(VERDICT_MOMENT, wrongEntry(`make ${lwwScore}`)),
            shownFromMoment(VERDICT_MOMENT, highlightedEntry(`make ${crdtScore}`)),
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

/** Shows the node with the highest `addOneScore`, which adds 1 for every message, and a message that it got twice. */
function duplicateStory(
  players: PlayerGroup<LabTypes>,
  { reports, messages, nameOf }: GroupHistory<LabTypes>,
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
  const scoreCell = (score = 0) => (score === tapCount ? highlightedEntry(`${score}`) : wrongEntry(`${score}`));
  const [senderName, receiverName] = [nameOf(senderReport.id), nameOf(id)];
  return {
    shownNodes: [senderReport.id, id],
    messages: messages.filter(
      (message) => message.type === 'goal' && message.from === senderReport.id && message.to === id,
    ),
    stateLabel: (_id, { addOneScore }) => (addOneScore === undefined ? null : `${addOneScore}`),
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
    diagram: tableDiagram({
      title: '',
      columns: ['Real taps', 'Add 1 for each message', 'Keep each fan’s highest number'],
      rows: phones.map((phone) =>
        tableRow(
          `${nameOf(phone.id)}’s phone`,
          shownFromMoment(0, plainEntry(`${tapCount}`)),
          shownFromMoment(1, scoreCell(phone.reported.addOneScore)),
          shownFromMoment(2, scoreCell(phone.reported.gCounterScore)),
        ),
      ),
      verdict: 'Adding twice counts twice. Taking the higher number twice changes nothing.',
    }),
  };
}

const FURTHER_READING = {
  linkTitle: 'Conflict-free replicated data type',
  href: 'https://en.wikipedia.org/wiki/Conflict-free_replicated_data_type',
};

export const concept = ({ messages }: LabTypes['settings']): Concept =>
  messages === 'come twice'
    ? { name: 'an idempotent merge', definition: 'doing it twice is the same as doing it once', ...FURTHER_READING }
    : {
        name: 'a lost update',
        definition: 'two of you change the same value at once, and one change overwrites the other',
        ...FURTHER_READING,
      };
