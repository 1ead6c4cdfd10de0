import type { Concept, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide } from '../../../lesson/lab-kit/telling.ts';
import type { Panel, Slide, Thing } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import type { VectorTime } from '../what-came-first/vector.ts';
import { answersOf, type Example, type NoteFacts } from './facts.ts';
import { countsOf, type LabTypes, type Note } from './notes.ts';
import { comparedRows, mergedRows, noteThing, vectorsOf } from './pictures.ts';

/** It only draws the way of the earlier note. Its times are the script's steps. */
function timeSlide({ earlier, informed, uninformed }: Example): Slide {
  const spanOf = (thing: Thing, from: number) => ({ thing, from, to: from + 1 });
  const laterLane = (note: Note, knew: Thing) => ({
    actor: { id: note.by, holds: [knew] },
    spans: [spanOf({ text: say`first note` }, 0), spanOf({ text: say`second note`, tone: 'pink' }, 2)],
  });
  return {
    says: say`Both second notes came after ${who(earlier.by)}’s first, but only ${who(informed.by)} had heard of it. Later doesn’t mean informed.`,
    panels: [
      {
        picture: {
          kind: 'time',
          until: 3,
          lanes: [
            { actor: { id: earlier.by }, spans: [spanOf({ text: say`first note`, tone: 'blue' }, 0)] },
            laterLane(informed, { sign: 'yes', text: say`had heard` }),
            laterLane(uninformed, { sign: 'no', text: say`had no idea` }),
          ],
          arrows: [{ from: earlier.by, to: informed.by, carries: noteThing(earlier), at: 1.02, arrivesAt: 1.9 }],
        },
      },
    ],
  };
}

function ruleSlides({ group, earlier, informed, firstReading, secondReading }: Example): Slide[] {
  const [writer, reader] = [who(informed.by), who(earlier.by)];
  const counts = (time: VectorTime) => countsOf(group, time);
  const writing = comparedRows(
    [say`${writer} knew of`, counts(firstReading.after)],
    [say`with its second note`, counts(informed.vector)],
  );
  const reading = mergedRows(
    [say`${reader} knew of`, counts(secondReading.before)],
    [say`${writer}’s second note`, counts(secondReading.note.vector)],
    [say`now ${reader} knows of`, counts(secondReading.after)],
  );
  return [
    {
      says: say`So each node counts the notes that it knows of, writer by writer. That’s its vector, and each note carries a copy.`,
      panels: [
        {
          picture: vectorsOf(group, writing),
          verdict: { says: say`To write: add one in your own column` },
        },
      ],
    },
    {
      says: say`A node that reads a note learns what its writer knew. Here, ${reader} merged two vectors.`,
      panels: [
        {
          picture: vectorsOf(group, reading),
          verdict: { says: say`To read: keep the larger number of each column` },
        },
      ],
    },
  ];
}

function comparisonSlides({ group, earlier, informed, uninformed }: Example): Slide[] {
  const pictureWith = (later: Note) =>
    vectorsOf(
      group,
      comparedRows(
        [say`${who(earlier.by)}’s first note`, countsOf(group, earlier.vector)],
        [say`${who(later.by)}’s second note`, countsOf(group, later.vector)],
      ),
    );
  return [
    {
      says: say`Had ${who(informed.by)} heard of ${who(earlier.by)}’s note? Yes: the later vector is at least as large in every column.`,
      panels: [
        {
          picture: pictureWith(informed),
          verdict: { says: say`The first could have influenced the second` },
        },
      ],
    },
    {
      says: say`Had ${who(uninformed.by)} heard of it? No: each vector is larger somewhere, so neither writer knew of the other note.`,
      panels: [
        {
          picture: pictureWith(uninformed),
          verdict: { says: say`‘Concurrent’, although one came later` },
        },
      ],
    },
  ];
}

const DEVICES: Panel = {
  isImagined: true,
  title: say`you edit a file on two devices`,
  picture: {
    kind: 'vectors',
    counting: say`edits by`,
    writers: [
      { id: 'laptop', sign: 'storage', role: say`Laptop` },
      { id: 'phone', sign: 'storage', role: say`Phone` },
    ],
    rows: comparedRows([say`One copy`, [4, 3]], [say`The other`, [3, 5]]),
  },
  verdict: { says: say`Concurrent: keep both copies` },
};

export function tell({ example }: NoteFacts): Slide[] {
  if (!example) return [];
  return [timeSlide(example), ...ruleSlides(example), ...comparisonSlides(example), ideaSlide(concept(), DEVICES)];
}

export function tellOne(_facts: NoteFacts, self: PlayerView<LabTypes>): Words {
  const answers = answersOf(self);
  if (answers.length === 0) return say`Your node worked out its vectors by itself.`;
  if (answers.length === 1)
    return answers[0] ? say`You got your vector question right.` : say`You got your vector question wrong.`;
  return say`You got ${answers.filter(Boolean).length} of your ${answers.length} vector questions right.`;
}

export const concept = (): Concept => ({
  name: 'a vector clock',
  definition:
    'two notes are concurrent exactly if each one’s vector is larger in some column. Then no chain of messages leads from one to the other',
  usedIn: 'Syncthing keeps such a vector for each file, to spot edits that didn’t know of each other.',
  linkTitle: 'Vector clock',
  href: 'https://en.wikipedia.org/wiki/Vector_clock',
  citation: 'Fidge, 1988, and Mattern, 1989',
});
