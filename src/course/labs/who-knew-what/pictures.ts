import {
  type MessageLooks,
  bodyIfType,
  hasAllMembers,
  type OwnPictures,
  type PlayerGroup,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { tallyOf } from '../../../lesson/lab-kit/telling.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, Panel, StagePicture, Thing, VectorsPicture, Slide } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { type VectorTime, tick } from '../what-came-first/vector.ts';
import { readingOf } from './facts.ts';
import { countsOf, type Cue, CUES, type LabTypes, neighboursOf, type Note, type Reading } from './notes.ts';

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

export const plainRow = ([label, counts]: Labelled): Rows[number] => ({
  label,
  entries: counts.map((count) => ({ count })),
});

const markedWhereLarger = ([label, counts]: Labelled, [, others]: Labelled): Rows[number] => ({
  label,
  entries: counts.map((count, column) => ({ count, tone: count > others[column]! ? 'pink' : undefined })),
});

/** Marks the larger number of each column. Pink never means anything else. */
const comparedRows = (upper: Labelled, lower: Labelled): Rows => [
  markedWhereLarger(upper, lower),
  markedWhereLarger(lower, upper),
];

/** Blue is the note that the picture is about. This marks a count of its writer's notes, unless that is 0. */
export const rowCountingBlueNote = ([label, counts]: Labelled, writersColumn: number): Rows[number] => ({
  label,
  entries: counts.map((count, column) => ({ count, tone: column === writersColumn && count > 0 ? 'blue' : undefined })),
});

const mergedRows = (own: Labelled, note: Labelled, result: Labelled): Rows => [
  ...comparedRows(own, note),
  { ...plainRow(result), isResult: true },
];

const stranger = (name: string): Actor => ({ id: name, sign: 'person', role: [name] });

/** A rule, with made-up numbers that nobody can copy. */
const ruleOf = (title: Words, rows: Rows, says: Words, names = ['Ada', 'Ben', 'Cleo']): Panel => ({
  title,
  isImagined: true,
  picture: { ...vectorsOf([], rows), writers: names.map(stranger) },
  verdict: { says },
});

const WRITING = ruleOf(
  say`Ben writes a note`,
  [plainRow([say`Ben, before`, [2, 0, 1]]), rowCountingBlueNote([say`Ben, after`, [2, 1, 1]], 1)],
  say`To write, add 1 in your own column`,
);
const READING = ruleOf(
  say`Ben reads Cleo’s note`,
  mergedRows([say`Ben, before`, [2, 1, 1]], [say`Cleo’s note`, [1, 0, 2]], [say`Ben, after`, [2, 1, 2]]),
  say`Keep the larger number of each column`,
);

export const briefing: readonly Slide[] = [
  {
    says: say`Did Ben overrule Ada, or miss her idea? To tell, each node counts the notes that it knows of: its ‘vector’.`,
    panels: [
      ruleOf(
        say`Ada, Ben and Cleo pass notes`,
        [plainRow([say`Ben’s vector`, [2, 0, 1]])],
        say`Ben knows of 2 by Ada, and 1 by Cleo`,
      ),
    ],
  },
  {
    says: say`When you write a note, you count it, too. The note carries a copy of your new vector.`,
    panels: [WRITING],
  },
  {
    says: say`When you read a note, you hear of all notes that its writer knew of. Don’t add up: you would count some twice.`,
    panels: [READING],
  },
];

/** The reading that a node has done in the present step. */
export function latestReadingOf(self: Omit<PlayerView<LabTypes>, 'secret'>): Reading | undefined {
  const { next, previous } = neighboursOf(self);
  if (self.reported.cue === 'read') return readingOf(self, previous);
  return self.reported.cue === 'read again' ? readingOf(self, next) : undefined;
}

/** What a node is merging, or has merged in the present step. Otherwise it's just the node's vector. */
function readingRows(self: PlayerView<LabTypes>, beforeLabel: Words, nowLabel: Words): Rows {
  const { vector = {}, opened } = self.reported;
  const labelled = (label: Words, time: VectorTime): Labelled => [label, countsOf(self.group, time)];
  const inputs = (own: VectorTime, note: Note) =>
    [labelled(beforeLabel, own), labelled(say`The note`, note.vector)] as const;
  if (opened)
    return [
      ...inputs(vector, opened).map(plainRow),
      { label: nowLabel, entries: self.group.map(() => ({ count: null })), isResult: true },
    ];
  const reading = latestReadingOf(self);
  return reading
    ? mergedRows(...inputs(reading.before, reading.note), labelled(nowLabel, reading.after))
    : [plainRow(labelled(nowLabel, vector))];
}

function ownRows(self: PlayerView<LabTypes>): Rows {
  const { compared, hasComparedRight } = self.reported;
  if (!compared) return readingRows(self, say`You knew of`, say`You know of`);
  const [earlier, later] = compared;
  const notes = [
    [say`Earlier, by ${who(earlier.by)}`, countsOf(self.group, earlier.vector)],
    [say`Later, by ${who(later.by)}`, countsOf(self.group, later.vector)],
  ] as const;
  return hasComparedRight === undefined ? notes.map(plainRow) : comparedRows(...notes);
}

/** A reader is done once it has its answer, even while its student reads the feedback. */
const isDone = (player: Omit<PlayerView<LabTypes>, 'secret'>, cue = player.reported.cue): boolean =>
  cue !== undefined &&
  (player.reported.finished?.includes(cue) === true ||
    player.reported.hasComparedRight !== undefined ||
    (player.reported.cue === cue && latestReadingOf(player) !== undefined));

const DONE: Thing = { sign: 'yes', text: say`done` };
const THINKING: Thing = { sign: 'wait', text: say`still thinking` };

const actorOf = (player: Omit<PlayerView<LabTypes>, 'secret'>): Actor => ({
  id: player.id,
  holds: isDone(player) ? [DONE] : [],
});

const isWriting = (cue: Cue) => cue === 'write' || cue === 'write again';
const isFirstLap = (cue: Cue) => cue === 'write' || cue === 'read';
const noteOf = ({ reported }: PlayerView<LabTypes>, cue: Cue) => reported.written?.[isFirstLap(cue) ? 0 : 1];

/** A group, and the one note of the present step that the projector follows. */
function circleOf(players: PlayerGroup<LabTypes>, writer: PlayerView<LabTypes>, cue: Cue): StagePicture {
  const note = noteOf(writer, cue);
  const to = neighboursOf(writer)[isFirstLap(cue) ? 'next' : 'previous'];
  const actors = players.map(({ id }): Actor => ({
    id,
    holds: id === writer.id && !note && isWriting(cue) ? [{ sign: 'wait', text: say`writing` }] : [],
  }));
  const isDrawn = note && players.some(({ id }) => id === to);
  return {
    kind: 'stage',
    rows: [actors.slice(0, 1), actors.slice(1)],
    arrows: isDrawn ? [{ from: writer.id, to, carries: noteThing(note) }] : [],
  };
}

/** One node's present step, drawn like the briefing's rule for it. Nobody can follow three nodes' vectors at once. */
function stepOf(player: PlayerView<LabTypes>, cue: Cue): Panel {
  const { group, indexInGroup } = player;
  const note = isWriting(cue) ? noteOf(player, cue) : undefined;
  const now = countsOf(group, note?.vector ?? tick(player.reported.vector ?? {}, player.id));
  const before = now.map((count, column) => (column === indexInGroup ? Math.max(0, count - 1) : count));
  // Writing is no riddle, so its result is shown while the student still picks a city.
  const rows = isWriting(cue)
    ? [plainRow([say`Before`, before]), rowCountingBlueNote([say`After`, now], indexInGroup)]
    : readingRows(player, say`Before`, player.reported.opened || latestReadingOf(player) ? say`After` : say`Before`);
  const [name, which] = [who(player.id), isFirstLap(cue) ? say`1st note` : say`2nd note`];
  const sender = neighboursOf(player).previous;
  const doing = isWriting(cue) ? say`${name} writes its ${which}` : say`${name} reads ${who(sender)}’s ${which}`;
  return {
    title: rows.length > 1 ? doing : say`${name} is about to read`,
    picture: vectorsOf(group, rows),
    verdict: (isWriting(cue) ? WRITING : READING).verdict,
  };
}

/** The two worlds that the question leaves open. They are also the rule for comparing. */
export const TWO_WORLDS = [
  worldIn(say`Ben had heard`, 1, say`Ben’s vector counts Ada’s note`),
  worldIn(say`Ben hadn’t heard`, 0, say`Ben’s vector lacks Ada’s note`),
];

function worldIn(title: Words, countOfAdasNotes: number, says: Words): Panel {
  const rows = [
    rowCountingBlueNote([say`Ada, at 10:01`, [1, 0]], 0),
    rowCountingBlueNote([say`Ben, at 10:02`, [countOfAdasNotes, 1]], 0),
  ];
  return ruleOf(title, rows, says, ['Ada', 'Ben']);
}

export const pictures: OwnPictures<LabTypes> = {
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
    const progress = say`Done in the class: ${doneCount} of ${players.length}`;
    if (cue === 'compare') return TWO_WORLDS;
    // By now, a vector counts more notes than a class can follow. So the projector only repeats the rule.
    if (cue === 'read again')
      return [
        {
          title: say`The same rule, on your phone`,
          picture: tallyOf(players, [DONE, THINKING], (player) => (isDone(player, cue) ? DONE : THINKING)),
        },
        READING,
      ];
    // The slides are about the second node's notes, too.
    const [first, second = first] = shown;
    return [
      {
        title: say`All do this. Let’s follow ${who(second.id)}`,
        picture: circleOf(shown, cue === 'read' ? first : second, cue),
        verdict: { says: progress },
      },
      stepOf(second, cue),
    ];
  },
};

export const labels: MessageLooks<LabTypes> = {
  note: ({ city }) => (city ? `${city}?` : 'an empty note'),
  'note-answer': 'got it',
};
