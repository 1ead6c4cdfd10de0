import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { countsOf } from '#src/lesson/lead/question.ts';
import { resultOf } from '#src/lesson/observer/lead-view.ts';
import { fetchLab } from '#client/session/loading/guarded-lab.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { LABS } from '#src/course/contents.ts';
import { type AnyLab, type AnyLabTypes, type Groups, startingSettings, textOf } from '#src/lesson/lab-kit/lab.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import { lessonSchema } from '#src/room/lesson/lesson-schema.ts';
import { type Lesson, NO_LESSON } from '#src/room/lesson/lesson.ts';
import { type Conditions, playRound } from '#src/simulator/rounds/lab-round.ts';
import { Random } from '#src/node/runtime/random.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';
import type { ReportedFields } from '#src/lesson/lab-kit/report.ts';

// Pages log what a lab couldn't handle, and go on.
vi.stubGlobal('reportError', () => {});

/** Some labs play in groups of four. One of two groups goes on. */
const CLASS = { nodes: 8, notesLost: 0, isBrief: true };

/** No field of any lab may hold these. In `npm test`, each lab gets one of them. */
const NONSENSE = ['x'.repeat(30_000), NaN, Infinity, Array(30_000).fill(0)];

/** Some fields may hold these, but no lab expects them. */
const UNLIKELY = [
  0,
  -1,
  0.5,
  1e308,
  true,
  false,
  null,
  '',
  'constructor',
  '1 '.repeat(900),
  testNodeId(99),
  [],
  [1e308, -1],
  ['constructor'],
  [null],
  {},
];

const changed = (reported: ReportedFields, to: (field: string) => ReportedFields[string]): ReportedFields =>
  Object.fromEntries(Object.keys(reported).map((field) => [field, to(field)]));

/** Plays a round, which the teacher ends if it takes too long. */
async function play(name: string, some: Partial<Conditions>) {
  const lab = withSystemModels((await fetchLab(name))!);
  const settings = startingSettings(lab);
  const played = playRound(lab, settings, 1, { ...CLASS, ...some });
  const question = { title: lab.title, before: '', ask: '', answers: answersOf(lab) };
  const lesson: Lesson = { ...NO_LESSON, lab: name, phase: 'result', settings, question };
  const result = resultOf(lab, lesson, played.groups as Groups<AnyLabTypes>, false);
  return { ...played, lesson: { ...lesson, ...result } };
}

const answersOf = (lab: AnyLab) => lab.question(startingSettings(lab), CLASS.nodes).answers.map(textOf);
const problemsOf = (lesson: Lesson) => v.safeParse(lessonSchema, lesson).issues?.map(({ message }) => message) ?? [];

test.each(LABS)('LAB-12 $name goes on without a node that reports nonsense', async ({ name }) => {
  const place = LABS.findIndex((lab) => lab.name === name);
  for (const nonsense of NONSENSE.filter((_, i) => (place + i) % tries(NONSENSE.length, 1) === 0)) {
    const { stuckAt, groups, lesson } = await play(name, { lies: (reported) => changed(reported, () => nonsense) });
    expect([stuckAt, problemsOf(lesson), groups.length > 0]).toEqual([null, [], true]);
  }
});

test.each(LABS)('$name has a result, whatever a node reports', async ({ name }) => {
  const { next } = new Random(name);
  const unlikely = () => UNLIKELY[Math.floor(next() * UNLIKELY.length)]!;
  const { lesson } = await play(name, { lies: (reported) => changed(reported, unlikely) });
  expect(problemsOf(lesson)).toEqual([]);
});

test('a node that says that it heard the rumour from itself doesn’t freeze the page', async () => {
  const lies = (reported: ReportedFields, self: string) => ({ ...reported, heardIn: 99, from: self });
  const { story } = await play('rumours', { lies, tellsStory: true });
  expect(story).not.toBeNull();
});

test('only answers on offer are counted', async () => {
  const lab = (await fetchLab('did-it-arrive'))!;
  const [offered] = answersOf(lab);
  const question = { title: lab.title, before: '', ask: '', answers: answersOf(lab) };
  const lesson: Lesson = { ...NO_LESSON, lab: lab.name, question };
  const notes = new RoundState(lab, lesson);
  [offered!, offered!, 'constructor', '__proto__', 'x'.repeat(30_000), 7].forEach((text, i) => {
    const detail = { round: 0, text };
    notes.add(
      new TracedIncarnation(testNodeId(i)).did(1, { type: 'note', protocol: lab.name, kind: 'answered', detail }),
    );
  });
  expect(countsOf(notes, lesson)).toEqual({ [offered!]: 2 });
});
