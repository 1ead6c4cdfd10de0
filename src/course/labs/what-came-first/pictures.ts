import type { MessageLooks, OwnPictures, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import type { Panel, Thing } from '../../../room/slides/slide.ts';
import { say, type Words } from '../../../room/slides/words.ts';
import type { LabTypes } from './stamps.ts';
import type { QuizOrder } from './vector.ts';

export const QUESTION: Thing = { sign: 'question', text: say`question`, tone: 'blue' };
export const ANSWER: Thing = { sign: 'letter', text: say`answer`, tone: 'pink' };

export const ORDER_LABELS: { readonly [order in QuizOrder]: string } = {
  before: 'Mine',
  after: 'Theirs',
  'nobody can say': 'Neither',
};

const CLOCK_ERRORS = {
  'all right': { yours: say`right`, theirs: say`right` },
  'one ahead': { yours: say`1 s fast`, theirs: say`right` },
  'all off': { yours: say`±0.5 s`, theirs: say`±0.5 s` },
};

/** The vector clocks of the quiz's two events, and before and after the quiz, the node's two other clocks. */
function ofNode({ id, reported }: PlayerView<LabTypes>): Panel['picture'] {
  const { other, vectorCounts = [], guess, wallClockMs, lamport = 0 } = reported;
  if (other && guess === undefined) {
    const row = (label: Words, counts: number[]) => ({ label, entries: counts.map((count) => ({ count })) });
    return {
      kind: 'vectors',
      counting: say`events of`,
      writers: [{ id }, { id: other }],
      rows: [row(say`Yours`, vectorCounts.slice(0, 2)), row(say`Theirs`, vectorCounts.slice(2))],
    };
  }
  const stamps: Thing[] = wallClockMs === undefined ? [] : [{ sign: 'clock', text: [minutesAndSeconds(wallClockMs)] }];
  return { kind: 'stage', rows: [[{ id, holds: [...stamps, { text: say`counter ${lamport}` }] }]], arrows: [] };
}

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ clocks }) => ({
    kind: 'stage',
    rows: [
      [
        { id: 'you', sign: 'person', role: say`You`, holds: [{ sign: 'clock', text: CLOCK_ERRORS[clocks].yours }] },
        {
          id: 'others',
          sign: 'people',
          role: say`The others`,
          holds: [{ sign: 'clock', text: CLOCK_ERRORS[clocks].theirs }],
        },
      ],
    ],
    arrows: [
      { from: 'you', to: 'others', carries: QUESTION },
      { from: 'others', to: 'you', carries: ANSWER },
    ],
  }),
  topRowCount: 0,
  legend: [QUESTION, ANSWER],
  actorOf: ({ id, reported: { answerCount = 0 } }) => ({ id, holds: [{ ...ANSWER, text: say`got ${answerCount}` }] }),
  carriedBy: ({ type }) => {
    if (type === 'ask') return QUESTION;
    return type === 'ask-answer' ? ANSWER : null;
  },
  ofNode,
};

export const labels: MessageLooks<LabTypes> = {
  ask: ({ stamp }) => `question, at ${minutesAndSeconds(stamp.wallClockMs)}`,
  'ask-answer': ({ stamp }) => `answer, at ${minutesAndSeconds(stamp.wallClockMs)}`,
};

export const stateLabel = (_id: string, { wallClockReversals }: Partial<LabTypes['reported']>): string | null =>
  wallClockReversals ? 'answer seems early' : null;
