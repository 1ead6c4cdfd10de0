import type { Concept, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide } from '../../../lesson/lab-kit/telling.ts';
import type { Panel, Slide, Thing } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { answersOf, type Example, type NoteFacts } from './facts.ts';
import { countsOf, type LabTypes, type Note } from './notes.ts';
import { comparedRows, noteThing, rowsCounting, vectorsOf } from './pictures.ts';

/** It only draws what led to the two later notes. Its times are the script's steps. */
function timeSlide({ earlier, informed, uninformed, unrelated }: Example): Slide {
  const spanOf = (thing: Thing, from: number) => ({ thing, from, to: from + 1 });
  const laterLane = (note: Note, knew: Thing) => ({
    actor: { id: note.by, holds: [knew] },
    spans: [spanOf({ text: say`first note` }, 0), spanOf({ text: say`second note` }, 2)],
  });
  return {
    says: say`Follow ${who(earlier.by)}’s blue note. Both others wrote again later, but only ${who(informed.by)} had heard of it. Times can’t show that.`,
    panels: [
      {
        picture: {
          kind: 'time',
          until: 3,
          lanes: [
            { actor: { id: earlier.by }, spans: [spanOf({ text: say`first note`, tone: 'blue' }, 0)] },
            laterLane(informed, { sign: 'yes', text: say`had heard`, tone: 'blue' }),
            laterLane(uninformed, { sign: 'no', text: say`had no idea` }),
          ],
          arrows: [
            {
              from: earlier.by,
              to: informed.by,
              carries: { ...noteThing(earlier), tone: 'blue' },
              at: 1.02,
              arrivesAt: 1.9,
            },
            { from: informed.by, to: uninformed.by, carries: noteThing(unrelated), at: 1.02, arrivesAt: 1.9 },
          ],
        },
      },
    ],
  };
}

function ruleSlides({ group, earlier, informed, reading: { before, after } }: Example): Slide[] {
  const [writer, reader, column] = [who(earlier.by), who(informed.by), group.indexOf(earlier.by)];
  const note = [say`${writer}’s first note`, countsOf(group, earlier.vector)] as const;
  const writing = rowsCounting(column, [[say`${writer} at the start`, countsOf(group, {})], note]);
  const reading = rowsCounting(column, [
    [say`${reader}, before`, countsOf(group, before)],
    note,
    [say`${reader}, after`, countsOf(group, after)],
  ]).map((row, i, { length }) => ({ ...row, isResult: i === length - 1 }));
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
      says: say`${reader} read the blue note, and merged that note’s vector into its own.`,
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
  const first = [say`${who(earlier.by)}’s first note`, countsOf(group, earlier.vector)] as const;
  const second = ({ by, vector }: Note) => [say`${who(by)}’s second note`, countsOf(group, vector)] as const;
  return [
    {
      says: say`Now the vectors show who had heard of ${who(earlier.by)}’s blue note: ${who(informed.by)} counts it, and ${who(uninformed.by)} doesn’t.`,
      panels: [
        {
          picture: vectorsOf(
            group,
            rowsCounting(group.indexOf(earlier.by), [first, second(informed), second(uninformed)]),
          ),
        },
      ],
    },
    {
      says: say`In general, mark the larger number of each column. If only one vector has marks, its writer knew of the other note.`,
      panels: [
        {
          picture: vectorsOf(group, comparedRows(first, second(informed))),
          verdict: { says: say`${who(informed.by)} knew all that ${who(earlier.by)} knew` },
        },
      ],
    },
    {
      says: say`If both have marks, neither writer knew of the other note. That’s called ‘concurrent’, whatever the clocks say.`,
      panels: [
        {
          picture: vectorsOf(group, comparedRows(first, second(uninformed))),
          verdict: { says: say`Each knew something that the other didn’t` },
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
    'it counts notes instead of seconds. Neither of two notes could have influenced the other exactly if each one’s vector is larger in some column',
  usedIn: 'Syncthing keeps such a vector for each file, to spot edits that didn’t know of each other.',
  linkTitle: 'Vector clock',
  href: 'https://en.wikipedia.org/wiki/Vector_clock',
  citation: 'Fidge, 1988, and Mattern, 1989',
});
