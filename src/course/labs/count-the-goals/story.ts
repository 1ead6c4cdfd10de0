import { collisionStory } from '../../../lesson/lab-kit/board-lab.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Concept, Group, Past, Story, StoryBuilder } from '../../../lesson/lab-kit/lab.ts';
import { type HoldingsItem, WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import type { LabTypes } from './goals.ts';

export const story: StoryBuilder<LabTypes> = (all, past, { messages }): Story<LabTypes> | string =>
  messages === 'come twice' ? repeated(all, past) : overwritten(all, past);

/** Two nodes that wrote the same score. */
function overwritten(all: Group<LabTypes>, past: Past<LabTypes>): Story<LabTypes> | string {
  const writes = all.flatMap((writer) => (writer.reported.wrote ?? []).map((score) => ({ writer, score })));
  const [pair] = writes
    .flatMap(({ writer, score }) => {
      const other = writes.find((each) => each.score === score && each.writer !== writer);
      return other ? { score, writers: [writer, other.writer] as const } : [];
    })
    // A score that isn't 0 shows better that it's read first.
    .sort((a, b) => Number(a.score === 1) - Number(b.score === 1) || a.score - b.score);
  if (!pair) return 'No two of you wrote the same score. Play it again, and tap at the same time.';
  const { score, writers } = pair;
  const { taps = 0, overwritten: end = 0, counter = 0 } = all[0].reported;
  return collisionStory(past, {
    writers,
    hasWritten: ({ reported }) => reported.wrote?.includes(score) === true,
    shows: (_id, { wrote }) => (wrote ? `wrote ${wrote.at(-1)}` : null),
    says: (first, second) => [
      `${first} read the score ${score - 1}, added a goal, and wrote ${score}.`,
      `That hadn’t reached ${second} yet. So ${second} also read ${score - 1}, and also wrote ${score}.`,
      `One write replaced the other, so two goals only raised the score by 1.`,
    ],
    draws: (first, second) => {
      const tapOf = ({ id }: typeof first, moment: number, read: HoldingsItem) =>
        row(
          `${past.nameOf(id)} taps`,
          [shownAt(moment, read), shownAt(moment, plain(`writes ${score}`))],
          shownAt(WITH_VERDICT, plain(`${past.nameOf(id)}’s count: +1`)),
        );
      return holdings({
        title: '',
        columns: ['One shared number', 'Each phone counts its own taps'],
        rows: [
          tapOf(first, 0, plain(`reads ${score - 1}`)),
          tapOf(second, 1, wrong(`still reads ${score - 1}`)),
          row('Both taps', shownAt(2, wrong('add only 1')), shownAt(WITH_VERDICT, marked('add 2'))),
          row(
            `All ${taps} taps`,
            shownAt(WITH_VERDICT, wrong(`make ${end}`)),
            shownAt(WITH_VERDICT, marked(`make ${counter}`)),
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

/** The node that has counted most, and a message that it got twice. */
function repeated(all: Group<LabTypes>, { reports, messages, nameOf }: Past<LabTypes>): Story<LabTypes> | string {
  const phones = all.toSorted((a, b) => (b.reported.added ?? 0) - (a.reported.added ?? 0)).slice(0, MAX_PHONES);
  const { id, reported } = phones[0]!;
  const own = reports.filter((report) => report.id === id);
  const again = own.find((report) => report.reported.twiceFrom !== undefined);
  const sender = reports.find((report) => report.id === reported.twiceFrom && report.reported.wrote !== undefined);
  const end = own.find((report) => report.reported.added === reported.added);
  if (!again || !sender || !end || sender.id === id) return 'No message came twice. Play it again.';
  const { taps = 0 } = all[0].reported;
  const judged = (score = 0) => (score === taps ? marked(`${score}`) : wrong(`${score}`));
  const [from, to] = [nameOf(sender.id), nameOf(id)];
  return {
    who: [sender.id, id],
    messages: messages.filter((message) => message.type === 'goal' && message.from === sender.id && message.to === id),
    shows: (_id, { added }) => (added === undefined ? null : `${added}`),
    moments: [
      [sender.id, sender.at, `For each tap, ${from} sent everybody a message, such as ‘my goal number 1’.`],
      [id, again.at, `One of them reached ${to} twice. ${to} added 1 both times.`],
      [
        id,
        Math.max(again.at, end.at),
        `The repeat had the same number, so ${to}’s count for ${from} stayed as it was.`,
      ],
    ],
    diagram: holdings({
      title: '',
      columns: ['Real taps', 'Add 1 for each message', 'Keep each fan’s highest number'],
      rows: phones.map((phone) =>
        row(
          `${nameOf(phone.id)}’s phone`,
          shownAt(0, plain(`${taps}`)),
          shownAt(1, judged(phone.reported.added)),
          shownAt(2, judged(phone.reported.entries)),
        ),
      ),
      verdict: 'Adding twice counts twice. Taking the higher number twice changes nothing.',
    }),
  };
}

const SOURCE = {
  read: 'Conflict-free replicated data type',
  href: 'https://en.wikipedia.org/wiki/Conflict-free_replicated_data_type',
};

export const concept = ({ messages }: LabTypes['settings']): Concept =>
  messages === 'come twice'
    ? { name: 'an idempotent merge', more: 'doing it twice is the same as doing it once', ...SOURCE }
    : {
        name: 'a lost update',
        more: 'two of you change the same value at once, and one change overwrites the other',
        ...SOURCE,
      };
