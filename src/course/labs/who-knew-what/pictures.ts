import {
  type ArrowLabels,
  bodyIfType,
  hasAllMembers,
  type Pictures,
  type PlayerGroup,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, Arrow, Panel, StagePicture, Thing, Tone, VectorsPicture } from '../../../room/slides/slide.ts';
import { say, type Words } from '../../../room/slides/words.ts';
import type { VectorTime } from '../what-came-first/vector.ts';
import { readingOf } from './facts.ts';
import { countsOf, type Cue, CUES, type LabTypes, neighboursOf, type Note, type Reading, vectorText } from './notes.ts';

type Rows = VectorsPicture['rows'];
type Labelled = readonly [label: Words, counts: readonly number[]];

export const noteThing = ({ city }: Pick<Note, 'city'>): Thing => ({
  sign: 'letter',
  text: city ? [`${city}?`] : say`empty`,
});

export const vectorsOf = (writers: readonly (NodeId | Actor)[], rows: Rows): VectorsPicture => ({
  kind: 'vectors',
  counting: say`notes by`,
  writers: writers.map((writer) => (typeof writer === 'string' ? { id: writer } : writer)),
  rows,
});

export const plainRow = ([label, counts]: Labelled): Rows[number] => ({
  label,
  entries: counts.map((count) => ({ count })),
});

/** In each column, the larger number has its row's colour. */
export function comparedRows(upper: Labelled, lower: Labelled): [Rows[number], Rows[number]] {
  const rowOf = ([label, counts]: Labelled, [, others]: Labelled, tone: Tone) => ({
    label,
    entries: counts.map((count, i) => ({ count, tone: count > others[i]! ? tone : undefined })),
  });
  return [rowOf(upper, lower, 'blue'), rowOf(lower, upper, 'pink')];
}

/** Each number of the result has the colour of the row that it came from. */
export function mergedRows(own: Labelled, note: Labelled, [label, counts]: Labelled): Rows {
  const [upper, lower] = comparedRows(own, note);
  const entries = counts.map((count, i) => ({ count, tone: upper.entries[i]?.tone ?? lower.entries[i]?.tone }));
  return [upper, lower, { label, entries, isResult: true }];
}

const stranger = (name: string): Actor => ({ id: name, sign: 'person', role: [name] });
const STRANGERS = ['Ada', 'Ben', 'Cleo'].map(stranger);

/** The rule that the class needs for a step, with other numbers than its own. */
function ruleFor(cue: Cue): Panel {
  const example = (title: Words, rows: Rows, says: Words) => ({
    title,
    isImagined: true,
    picture: vectorsOf(STRANGERS, rows),
    verdict: { says },
  });
  switch (cue) {
    case 'write':
    case 'write again':
      return example(
        say`Ben writes a note`,
        comparedRows([say`Ben, before`, [2, 0, 1]], [say`Ben, after`, [2, 1, 1]]),
        say`Add 1 in your own column`,
      );
    case 'read':
    case 'read again':
      return example(
        say`Ben reads Cleo’s note`,
        mergedRows([say`Ben, before`, [2, 1, 1]], [say`Cleo’s note`, [1, 0, 2]], [say`Ben, after`, [2, 1, 2]]),
        say`Keep the larger number of each column`,
      );
    case 'compare':
      return example(
        say`Ben hadn’t heard of it`,
        comparedRows([say`Ada’s note`, [2, 0, 0]], [say`Ben’s later note`, [1, 1, 0]]),
        say`Then Ben’s is smaller in some column`,
      );
  }
}

/** The reading that a node has done in the present step. */
export function latestReadingOf(self: PlayerView<LabTypes>): Reading | undefined {
  const { next, previous } = neighboursOf(self);
  if (self.reported.cue === 'read') return readingOf(self, previous);
  return self.reported.cue === 'read again' ? readingOf(self, next) : undefined;
}

function ownRows(self: PlayerView<LabTypes>): Rows {
  const { vector = {}, opened, compared, hasComparedRight } = self.reported;
  const labelled = (label: Words, time: VectorTime): Labelled => [label, countsOf(self.group, time)];
  if (compared) {
    const notes = [
      labelled(say`Earlier note`, compared[0].vector),
      labelled(say`Later note`, compared[1].vector),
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

const actorOf = ({ id, group, reported }: Omit<PlayerView<LabTypes>, 'secret'>): Actor => ({
  id,
  holds: [{ text: [vectorText(countsOf(group, reported.vector ?? {}))] }],
});

/** A group with its vectors, and the notes that are going around. */
function circleOf(players: PlayerGroup<LabTypes>, cue: Cue): StagePicture {
  const isFirstLap = cue === 'write' || cue === 'read';
  const arrows = players
    .filter(({ reported }) => reported.written?.[isFirstLap ? 0 : 1])
    .map((writer): Arrow => ({
      from: writer.id,
      to: neighboursOf(writer)[isFirstLap ? 'next' : 'previous'],
      carries: { sign: 'letter' },
    }));
  const actors = players.map(actorOf);
  return { kind: 'stage', rows: [actors.slice(0, 1), actors.slice(1)], arrows };
}

export const pictures: Pictures<LabTypes> = {
  setUp: () => ({
    kind: 'stage',
    rows: [STRANGERS.slice(0, 2), [stranger('You')]],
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
    const doneCount = players.filter(({ reported }) => reported.finished?.includes(cue)).length;
    return [
      ruleFor(cue),
      {
        title: say`One of your groups`,
        picture: circleOf(shown, cue),
        verdict: { says: say`Done in the class: ${doneCount} of ${players.length}` },
      },
    ];
  },
};

export const labels: ArrowLabels<LabTypes> = {
  note: ({ city }) => (city ? `${city}?` : 'an empty note'),
  'note-answer': 'got it',
};
