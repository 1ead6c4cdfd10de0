import type { Question } from '../lesson/lab-kit/kinds.ts';
import type { Plan } from '../lesson/plan/plan.ts';
import type { Panel, Thing } from '../room/slides/slide.ts';

/** The question that joins the first lesson's acts, and its answer: when to choose which way of handling writes. */

interface Choice {
  readonly name: string;
  /** Completes ‘Choose it …’. */
  readonly when: string;
  /** What becomes of a write from each side of a partition. */
  readonly picture: Panel['picture'];
  readonly cost: string;
}

const blue = (text: string): Thing => ({ text: [text], tone: 'blue' });
const pink = (text: string): Thing => ({ text: [text], tone: 'pink' });

export const CHOICES: readonly Choice[] = [
  {
    name: 'last write wins',
    when: 'if only the newest value matters, as with your status.',
    picture: {
      kind: 'places',
      places: [[{ things: [{ ...blue('busy'), isGone: true }] }, { things: [pink('free')] }]],
    },
    cost: 'It silently drops the other write, and trusts the clocks.',
  },
  {
    name: 'a CRDT list',
    when: 'if everybody’s edits should add up, even in a partition.',
    picture: { kind: 'places', places: [[{ things: [blue('map')] }], [{ things: [pink('rope')] }]] },
    cost: 'It grows, and can’t enforce a rule such as ‘only one’.',
  },
  {
    name: 'a quorum',
    when: 'if a rule must always hold, such as ‘only one bus’.',
    picture: {
      kind: 'lists',
      between: 'wall',
      lists: [
        { title: ['4 of 7'], tone: 'blue', things: [{ sign: 'bus', tone: 'blue' }], moreCount: 0, note: ['booked'] },
        { title: ['3 of 7'], tone: 'pink', things: [{ sign: 'wait', tone: 'pink' }], moreCount: 0, note: ['waits'] },
      ],
    },
    cost: 'A side without a majority has to wait.',
  },
];

const RIGHT_ANSWER = 'A second bus would break a rule';

export const CLOSING_QUESTION: Question = {
  question: 'Why could both sides add to the list, but only one book the bus?',
  answers: ['A CRDT can merge anything safely', RIGHT_ANSWER, 'The list’s edits got through the wall'],
  right: [RIGHT_ANSWER],
  // Phones, /learn and the saved lesson have no closing slide, so the explanation lists the choices, too.
  why: [
    'Two additions can be merged afterwards, but a merge comes too late to stop a second booking.',
    ...CHOICES.map(({ name, when }) => `Choose ${name} ${when}`),
  ].join('\n'),
};

/** It also holds for a teacher's own copy of the first lesson, as long as that keeps the question at its end. */
export function endsWithClosingQuestion({ steps }: Plan): boolean {
  const last = steps.at(-1);
  return last !== undefined && 'question' in last && last.question === CLOSING_QUESTION.question;
}
