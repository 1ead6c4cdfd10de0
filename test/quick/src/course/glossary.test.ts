import { expect, test } from 'vitest';
import { describeSlide } from '#client/views/slides/describe.ts';
import { FRAMES } from '#client/views/slides/layout/panels.ts';
import { linesOf } from '#client/views/slides/layout/pieces.ts';
import { LABS } from '#src/course/contents.ts';
import { GLOSSARY, splitAtTerms, termsOf } from '#src/course/glossary.ts';
import { loadAllPages } from '#src/course/handbook/page.ts';
import type { Slide } from '#src/room/slides/slide.ts';
import { ClassLabTeacher } from '../../../support/merge/class-lab-teacher.ts';
import { courseClassLab, courseLab } from '../../../support/simulated/course-lab.ts';
import { tellRound } from '../../../support/simulated/told-rounds.ts';

/** The words that an exam on each lab's subject uses. */
const EXAM_WORDS = {
  'spread-the-news': ['push', 'pull', 'anti-entropy', 'log n rounds'],
  'who-knew-what': ['happens before', 'concurrent'],
  'one-list-two-sides': [
    ...['network partition', 'replica', 'converge', 'eventual consistency'],
    ...['last-write-wins register', 'trusts the clocks', 'Yjs', 'Automerge'],
  ],
  'one-decision': ['heartbeat', 'timeout', 'quorum', 'term', 'split brain'],
  'the-duel': ['consensus', 'agreement', 'validity', 'termination'],
  'two-kings': ['consensus', 'state-machine replication'],
  traitors: ['consensus'],
  'where-is-my-post': ['read-your-writes', 'monotonic reads', 'eventual consistency'],
  'answer-or-refuse': ['linearizability', 'PACELC'],
  'two-cash-machines': ['ACID', 'BASE'],
  'fool-the-inspector': ['marker', 'consistent cut'],
  'pick-your-model': [
    ...['omission', 'crash-stop', 'crash-recovery'],
    ...['synchronous', 'partially synchronous', 'asynchronous'],
  ],
};

async function* roundsOf(name: string): AsyncGenerator<readonly Slide[]> {
  if (name === 'one-list-two-sides') {
    const teacher = new ClassLabTeacher(2).open(await courseClassLab(name));
    teacher.add(0, 'tent');
    const blueTurn = teacher.liveSlide();
    teacher.next();
    teacher.add(1, 'rope');
    return yield [blueTurn, teacher.liveSlide(), ...teacher.conclude().slides];
  }
  const lab = await courseLab(name);
  yield lab.briefing ?? [];
  for (const changes of [{}, ...Object.values(lab.variants)])
    yield tellRound(lab, { nodes: 7, seed: 1, changes }).teams[0]!.slides;
}

test.for(Object.entries(EXAM_WORDS))('the slides of %s say the words of its subject', async ([name, words]) => {
  let missing = words;
  for await (const slides of roundsOf(name)) {
    const text = slides.flatMap((slide) => describeSlide(slide, [])).join(' ');
    missing = missing.filter(
      (word) => !new RegExp(`\\b${word}(s|d)?\\b`, word === word.toUpperCase() ? '' : 'i').test(text),
    );
    if (missing.length === 0) break;
  }
  expect(missing).toEqual([]);
});

test('every lab and variant takes its main term from the glossary', async () => {
  const concepts = [...(await loadAllPages()).values()].flatMap((page) => [page, ...page.variants]);
  const isInGlossary = ({ concept }: (typeof concepts)[number]) =>
    GLOSSARY.some(({ name, definition }) => name === concept.name && definition === concept.definition);
  expect(concepts.filter((each) => !isInGlossary(each)).map(({ concept }) => concept.name)).toEqual([]);
});

test('a term is defined once, names a lab, and fits below a picture in two lines', () => {
  const [fontPx, paddingPx] = [28, 42];
  const faulty = GLOSSARY.filter(
    ({ name, definition, lab }, index) =>
      GLOSSARY[index - 1]?.name === name ||
      !LABS.some((listed) => listed.name === lab) ||
      linesOf(`${name}. ${definition}`, FRAMES.defining.width - paddingPx, fontPx).length > 2,
  );
  expect(faulty.map(({ name }) => name)).toEqual([]);
});

test('a sentence is cut at whole terms, in any of their forms, and loses nothing', () => {
  const sentence = 'Replicas converged, but the terminal’s tail latency rose in the partition.';
  const pieces = splitAtTerms(sentence);
  expect(pieces.map(({ text }) => text).join('')).toBe(sentence);
  expect(pieces.flatMap(({ term }) => term?.name ?? [])).toEqual([
    'replica',
    'convergence',
    'tail latency',
    'network partition',
  ]);
});

test('a lab’s terms are each listed once, with a lecturer’s own, and without what a student has typed', () => {
  const slides: Slide[] = [
    { says: ['One replica has ', { by: 'aaaaaaaaaa' as never, text: 'gossip' }], panels: [] },
    { says: ['Each replica passes it on.'], panels: [], idea: { name: 'chain' } },
  ];
  expect(termsOf('a-wrong-clock', slides).map(({ name }) => name)).toEqual(['clock skew', 'replica', 'chain']);
});
