import { markedRight, type PlayerView, type Role, sumOf, defineLabWith } from '../../../lesson/lab-kit/lab.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { compare } from '../what-came-first/vector.ts';
import { analyse, ANSWERS, answersOf, doVectorsTell, pairsIn } from './facts.ts';
import { countsOf, type Cue, CUES, GROUP_SIZE, type LabTypes, notePassing, vectorText } from './notes.ts';
import { labels, latestReadingOf, pictures, briefing } from './pictures.ts';
import { concept, tell, tellOne } from './slides.ts';

/** The lab ‘Who knew what?’. In groups of three, students pass notes, and work out their vector clocks by hand. */

const STEP_LABELS: { readonly [cue in Cue]: string } = {
  write: 'Your turn: write a note to your neighbour',
  read: 'Read your note, and work out your new vector',
  'write again': 'Write a second note, to your other neighbour',
  'read again': 'Read again, and work out your new vector',
  compare: 'Had the later writer heard of the earlier note?',
};

function feedbackOn(isRight: boolean | null): string {
  if (isRight === null) return 'Your node has worked it out.';
  return isRight ? 'That’s right.' : 'Not quite.';
}

function roleOf(self: PlayerView<LabTypes>, nameOf: (id: NodeId) => string): Role {
  const { cue = 'write', written = [], opened, compared, hasComparedRight } = self.reported;
  const asReader = (text: string) => ({ title: 'A node that reads', text });
  if (cue === 'write' || cue === 'write again') {
    const hasWritten = written.length >= (cue === 'write' ? 1 : 2);
    const text = hasWritten
      ? 'Your own count has gone up by 1. Your note carries this vector.'
      : 'Where shall the trip go? Send a neighbour your idea.';
    return { title: 'A node that writes', text };
  }
  if (compared) {
    const [earlier, later] = compared;
    if (hasComparedRight === undefined)
      return asReader(`${nameOf(later.by)} wrote the later note. Had that node heard of the earlier one?`);
    const reason =
      compare(earlier.vector, later.vector) === 'before'
        ? 'It had: the later vector is equal or larger everywhere.'
        : 'It hadn’t: the later vector is smaller in that writer’s column.';
    return asReader(`${feedbackOn(hasComparedRight)} ${reason}`);
  }
  if (opened)
    return asReader(
      `${nameOf(opened.by)} sent ${opened.city ? `‘${opened.city}?’` : 'an empty note'}\nWhat is your vector now? Keep the larger number of each column.`,
    );
  const reading = latestReadingOf(self);
  return asReader(
    reading ? `${feedbackOn(reading.isRight)} Each column keeps its larger number.` : 'No note has come this time.',
  );
}

export default defineLabWith<LabTypes>({
  ...notePassing,
  question: {
    setup:
      'Nodes pass notes on where the trip should go. You get one from Ada, and one that Ben wrote a minute later. All clocks are right.',
    question: 'Had Ben heard of Ada’s note?',
    answers: [ANSWERS.yes, ANSWERS.no, markedRight(ANSWERS.unknown)],
  },
  briefing,
  group: {
    size: GROUP_SIZE,
    specialRoles: 1,
    // Two can still pass each other a note.
    needs: ({ length }) => length >= 2,
  },
  choices: {
    city: { label: (city) => `${city}?` },
    vector: { label: (text) => text },
    hadHeard: { label: (hadHeard) => (hadHeard ? 'It had heard' : 'It hadn’t heard') },
  },
  steps: () =>
    CUES.map((cue) => ({
      label: STEP_LABELS[cue],
      cue: () => cue,
      until: (group) => group.every(({ reported }) => reported.finished?.includes(cue)),
    })),
  look: {
    ...pictures,
    live: (group) => [sumOf(group.map(({ reported }) => reported.written?.length ?? 0)), 'notes so far'],
    role: (self, _settings, nameOf) => roleOf(self, nameOf),
    messages: labels,
    stateLabel: (_id, { vector = {} }, rows) => vectorText(countsOf(rows, vector)),
  },
  hasEarlyResult: (group) => group.every(({ reported }) => reported.finished?.includes('read again')),
  slides: { analyse, tell, tellOne },
  concept,
  properties: [always('Vectors tell who had heard of which note', (group) => pairsIn(group).every(doVectorsTell))],
  measures: {
    heard: {
      label: 'Pairs of notes whose later writer had heard of the earlier',
      share: (group) => pairsIn(group).map(({ hadHeard }) => hadHeard),
    },
    told: {
      label: 'Pairs whose vectors show that',
      theory: () => 1,
      share: (group) => pairsIn(group).map(doVectorsTell),
    },
    right: { label: 'Right answers about vectors', share: (group) => group.flatMap(answersOf) },
  },
  explanation:
    'A later time doesn’t mean that a node knew: news has to get there first. A vector counts the notes that a node knows of, so two vectors show whether one note could have influenced the other. Many textbooks also add 1 for reading, which gives larger numbers and the same verdicts. The lab decides who writes to whom, so that both cases occur.',
});
