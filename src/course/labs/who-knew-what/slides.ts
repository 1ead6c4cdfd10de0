import type { Concept, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide } from '../../../lesson/lab-kit/telling.ts';
import type { Panel, Slide, Thing, TimePicture } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { answersOf, type Example, type NoteFacts } from './facts.ts';
import { countsOf, type LabTypes, type Note } from './notes.ts';
import { noteThing, vectorsOf, rowCountingBlueNote, plainRow, TWO_WORLDS } from './pictures.ts';

/** The blue note, and what its reader has written so far. The order is the round's, but the times aren't to scale. */
function timelineOf({ note, uninformed, quickerWriter }: Example, hasRead: boolean): TimePicture {
  const spanAt = (from: number, thing: Thing) => ({ thing, from, to: from + 1 });
  const startOf = ({ by }: Note) => (by === quickerWriter ? 0 : 0.6);
  const blue = spanAt(startOf(note), { text: say`note`, tone: 'blue' });
  const [first, second] = [spanAt(startOf(uninformed), { text: say`1st note` }), spanAt(2.3, { text: say`2nd note` })];
  const carries: Thing = { ...noteThing(note), tone: 'blue' };
  return {
    kind: 'time',
    until: second.to,
    lanes: [
      { actor: { id: note.by }, spans: [blue] },
      { actor: { id: uninformed.by }, spans: hasRead ? [first, second] : [first] },
    ],
    arrows: [{ from: note.by, to: uninformed.by, carries, at: blue.to, arrivesAt: 2.2 }],
  };
}

function comparisonSlides(example: Example): Slide[] {
  const { group, note, informed, uninformed } = example;
  const [writer, reader] = [who(note.by), who(informed.by)];
  const rowOf = (label: Words, { vector }: Note) =>
    rowCountingBlueNote([label, countsOf(group, vector)], group.indexOf(note.by));
  const comparedWith = (label: Words, other: Note, says: Words): Panel => ({
    picture: { ...vectorsOf(group, [rowOf(say`${writer}’s note`, note), rowOf(label, other)]), isCompared: true },
    verdict: { says },
  });
  return [
    {
      says: say`${reader} wrote its 1st note before it read ${writer}’s. Neither note knows of the other: that’s ‘concurrent’, whichever was earlier.`,
      panels: [
        { picture: timelineOf(example, false), verdict: { says: say`The blue note hadn’t arrived yet` } },
        comparedWith(say`${reader}’s 1st`, uninformed, say`Each lacks the other: concurrent`),
      ],
    },
    {
      says: say`${reader} wrote its 2nd note after it read ${writer}’s. The vector shows that: it counts the blue note.`,
      panels: [
        { picture: timelineOf(example, true), verdict: { says: say`Written after reading the blue note` } },
        comparedWith(say`${reader}’s 2nd`, informed, say`It counts all that the blue note counts`),
      ],
    },
  ];
}

const ANSWER_SLIDE: Slide = {
  says: say`So had Ben heard of Ada’s note? In both cases, he wrote a minute later. Only the vectors tell them apart.`,
  panels: TWO_WORLDS,
};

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
    rows: [plainRow([say`One copy`, [4, 3]]), plainRow([say`The other`, [3, 5]])],
    isCompared: true,
  },
  verdict: { says: say`Concurrent: keep both copies` },
};

export function tell({ example }: NoteFacts): Slide[] {
  if (!example) return [];
  return [...comparisonSlides(example), ANSWER_SLIDE, ideaSlide(concept(), DEVICES)];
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
    'it counts notes instead of seconds. If each of two vectors is larger somewhere, their notes are concurrent: neither writer knew of the other note',
  usedIn: 'Syncthing keeps a similar vector for each file, to spot edits that didn’t know of each other.',
  linkTitle: 'Mattern, Virtual Time and Global States of Distributed Systems, 1989',
  href: 'https://www.vs.inf.ethz.ch/publ/papers/VirtTimeGlobStates.pdf',
  citation: 'Fidge, 1988, and Mattern, 1989',
});
