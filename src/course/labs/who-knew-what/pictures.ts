import {
  type ArrowLabels,
  bodyIfType,
  hasAllMembers,
  type Pictures,
  type PlayerGroup,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, Panel, StagePicture, Thing, Tone, VectorsPicture, Slide } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import type { VectorTime } from '../what-came-first/vector.ts';
import { readingOf } from './facts.ts';
import { countsOf, type Cue, CUES, type LabTypes, neighboursOf, type Note, type Reading, vectorText } from './notes.ts';

type Rows = VectorsPicture['rows'];
type Labelled = readonly [label: Words, counts: readonly number[]];

export const noteThing = ({ city }: Pick<Note, 'city'>): Thing => ({
  sign: 'letter',
  text: city ? [`${city}?`] : say`empty`,
});

export const vectorsOf = (writers: readonly NodeId[], rows: Rows): VectorsPicture => ({
  kind: 'vectors',
  counting: say`notes by`,
  writers: writers.map((id) => ({ id })),
  rows,
});

const plainRow = ([label, counts]: Labelled): Rows[number] => ({
  label,
  entries: counts.map((count) => ({ count })),
});

const markedRow = (
  [label, counts]: Labelled,
  tone: Tone,
  isMarked: (count: number, column: number) => boolean,
): Rows[number] => ({
  label,
  entries: counts.map((count, column) => ({ count, tone: isMarked(count, column) ? tone : undefined })),
});

/** Marks the larger number of each column. */
export const comparedRows = (upper: Labelled, lower: Labelled): Rows => [
  markedRow(upper, 'pink', (count, column) => count > lower[1][column]!),
  markedRow(lower, 'pink', (count, column) => count > upper[1][column]!),
];

const mergedRows = (own: Labelled, note: Labelled, result: Labelled): Rows => [
  ...comparedRows(own, note),
  { ...plainRow(result), isResult: true },
];

const stranger = (name: string): Actor => ({ id: name, sign: 'person', role: [name] });

/** A rule, with made-up numbers that nobody can copy. */
const ruleOf = (title: Words, rows: Rows, says: Words): Panel => ({
  title,
  isImagined: true,
  picture: { ...vectorsOf([], rows), writers: ['Ada', 'Ben', 'Cleo'].map(stranger) },
  verdict: { says },
});

const WRITING = ruleOf(
  say`Ben writes a note`,
  comparedRows([say`Ben, before`, [2, 0, 1]], [say`Ben, after`, [2, 1, 1]]),
  say`Add 1 in your own column`,
);
const READING = ruleOf(
  say`Ben reads Cleo’s note`,
  mergedRows([say`Ben, before`, [2, 1, 1]], [say`Cleo’s note`, [1, 0, 2]], [say`Ben, after`, [2, 1, 2]]),
  say`Keep the larger number of each column`,
);

export const briefing: readonly Slide[] = [
  {
    says: say`To find out who knew what, each node counts the notes that it knows of. That row of counts is its ‘vector’.`,
    panels: [
      ruleOf(
        say`Ada, Ben and Cleo pass notes`,
        [plainRow([say`Ben’s vector`, [2, 0, 1]])],
        say`Ben knows of 2 by Ada, and 1 by Cleo`,
      ),
    ],
  },
  {
    says: say`When you write a note, you know of one more by yourself. The note carries a copy of your new vector.`,
    panels: [WRITING],
  },
  {
    says: say`When you read a note, you learn all that its writer knew. Don’t add up: you would count the same notes twice.`,
    panels: [READING],
  },
];

/** The reading that a node has done in the present step. */
export function latestReadingOf(self: Omit<PlayerView<LabTypes>, 'secret'>): Reading | undefined {
  const { next, previous } = neighboursOf(self);
  if (self.reported.cue === 'read') return readingOf(self, previous);
  return self.reported.cue === 'read again' ? readingOf(self, next) : undefined;
}

function ownRows(self: PlayerView<LabTypes>): Rows {
  const { vector = {}, opened, compared, hasComparedRight } = self.reported;
  const labelled = (label: Words, time: VectorTime): Labelled => [label, countsOf(self.group, time)];
  if (compared) {
    const notes = [
      labelled(say`Earlier, by ${who(compared[0].by)}`, compared[0].vector),
      labelled(say`Later, by ${who(compared[1].by)}`, compared[1].vector),
    ] as const;
    return hasComparedRight === undefined ? notes.map(plainRow) : comparedRows(...notes);
  }
  const inputs = (own: VectorTime, note: Note) =>
    [labelled(say`You knew of`, own), labelled(say`The note`, note.vector)] as const;
  const label = say`You know of`;
  if (opened)
    return [
      ...inputs(vector, opened).map(plainRow),
      { label, entries: self.group.map(() => ({ count: null })), isResult: true },
    ];
  const reading = latestReadingOf(self);
  return reading
    ? mergedRows(...inputs(reading.before, reading.note), labelled(label, reading.after))
    : [plainRow(labelled(label, vector))];
}

/** A reader is done once it has its new vector, even while its student reads the feedback. */
const isDone = (player: Omit<PlayerView<LabTypes>, 'secret'>, cue = player.reported.cue): boolean =>
  cue !== undefined &&
  (player.reported.finished?.includes(cue) === true ||
    (player.reported.cue === cue && latestReadingOf(player) !== undefined));

const actorOf = (player: Omit<PlayerView<LabTypes>, 'secret'>): Actor => ({
  id: player.id,
  holds: isDone(player) ? [{ sign: 'yes', text: say`done` }] : [],
});

/** A group, and the notes that are going around it. */
function circleOf(players: PlayerGroup<LabTypes>, cue: Cue): StagePicture {
  const isFirstLap = cue === 'write' || cue === 'read';
  const arrows = players.flatMap((writer) => {
    const note = writer.reported.written?.[isFirstLap ? 0 : 1];
    return note
      ? {
          from: writer.id,
          to: neighboursOf(writer)[isFirstLap ? 'next' : 'previous'],
          carries: { text: [vectorText(countsOf(writer.group, note.vector))] },
        }
      : [];
  });
  const actors = players.map(actorOf);
  return { kind: 'stage', rows: [actors.slice(0, 1), actors.slice(1)], arrows };
}

/** A node's vector, with a mark on each count that it has raised in the present step. */
function rowWithChanges(player: PlayerView<LabTypes>): Rows[number] {
  const {
    id,
    group,
    indexInGroup,
    reported: { cue, vector = {}, written = [] },
  } = player;
  const before = countsOf(group, latestReadingOf(player)?.before ?? vector);
  const hasWritten = (cue === 'write' && written.length === 1) || (cue === 'write again' && written.length === 2);
  return markedRow(
    [who(id), countsOf(group, vector)],
    'pink',
    (count, column) => count > before[column]! || (hasWritten && column === indexInGroup),
  );
}

/** One node's first note, and another's second. Each phone has such a pair of its own. */
function comparisonIn([one, other]: PlayerGroup<LabTypes>): Panel {
  const rows = comparedRows(
    [say`Earlier, by ${who(one.id)}`, countsOf(one.group, one.reported.written?.[0]?.vector ?? {})],
    [say`Later, by ${who(other.id)}`, countsOf(one.group, other.reported.written?.[1]?.vector ?? {})],
  );
  return {
    title: say`Your phone has two notes like these`,
    picture: { ...vectorsOf(one.group, rows), isCompared: true },
    verdict: { says: say`If no column of the later note is smaller, its writer had heard` },
  };
}

export const pictures: Pictures<LabTypes> = {
  setUp: () => ({
    kind: 'stage',
    rows: [['Ada', 'Ben'].map(stranger), [stranger('You')]],
    arrows: [
      { from: 'Ada', to: 'You', carries: { text: say`10:01 Oslo?` } },
      { from: 'Ben', to: 'You', carries: { text: say`10:02 Rome?` } },
    ],
  }),
  topRowCount: 0,
  actorOf,
  carriedBy(message) {
    const body = bodyIfType(message, 'note');
    return body ? noteThing(body) : null;
  },
  ofNode: (self) => vectorsOf(self.group, ownRows(self)),
  ofClass(groups) {
    const shown = groups.find(hasAllMembers) ?? groups[0];
    const players = groups.flat();
    const cue = CUES.findLast((each) => players.filter(({ reported }) => reported.cue === each).length > 1) ?? 'write';
    const doneCount = players.filter((player) => isDone(player, cue)).length;
    if (cue === 'compare') return [comparisonIn(shown)];
    const { group } = shown[0];
    const isWriting = cue === 'write' || cue === 'write again';
    const rows = shown.map(rowWithChanges);
    return [
      {
        title: isWriting ? say`One group’s notes, not yet read` : say`The notes, with their vectors`,
        picture: circleOf(shown, cue),
        verdict: { says: say`Done in the class: ${doneCount} of ${players.length}` },
      },
      {
        title: say`Their vectors. Pink has just changed`,
        picture: vectorsOf(group, rows),
        verdict: (isWriting ? WRITING : READING).verdict,
      },
    ];
  },
};

export const labels: ArrowLabels<LabTypes> = {
  note: ({ city }) => (city ? `${city}?` : 'an empty note'),
  'note-answer': 'got it',
};
