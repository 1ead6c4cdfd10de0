import { expect, test } from 'vitest';
import { BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
import { LESSONS } from '#src/course/bundled-plans.ts';
import { hasRounds, type Plan } from '#src/lesson/plan/plan.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import { teachFirstLesson } from '../../support/virtual/first-lesson.ts';
import { fatesOn, keptByLibraries } from '../../support/merge/listed-things.ts';

/** Pages download what a plan needs as soon as it's chosen, so the lesson outlives its server. */

const SERVER_DIES_AFTER_MS: Milliseconds = 8_000;

/** No lab of these plans needs more, so none has to wait for a newcomer. */
const [STUDENT_COUNT, SIMULATED_COUNT] = [4, 4];

async function classWithoutServer(plan: Plan) {
  const room = await openClass();
  const students = await room.join(STUDENT_COUNT);
  await room.teacher.order(({ classmates }) => classmates(SIMULATED_COUNT, { alive: true }));
  await room.teacher.order((orders) => orders.plan(plan));
  await room.pass(SERVER_DIES_AFTER_MS);
  await room.killServer();
  return { room, teacher: room.teacher, students };
}

test('the first lesson plays to its end, although the server dies just after it was chosen', async () => {
  const { plan } = LESSONS[0]!;
  const { room, teacher } = await classWithoutServer(plan);

  await teachFirstLesson(
    room,
    () =>
      teacher.shows.activity &&
      room.until('all answers', () => teacher.shows.activity!.answeredCount === STUDENT_COUNT + SIMULATED_COUNT),
  );

  const slides = teacher.shows.rounds.find(({ name }) => name === 'one-list-two-sides')!.slides!;
  const things = fatesOn(slides);
  expect(things.length).toBeGreaterThanOrEqual(STUDENT_COUNT);
  expect(keptByLibraries(slides)).toEqual([things.length, things.length]);
  expect(teacher.shows.rounds).toHaveLength(plan.steps.filter(hasRounds).length);
});

test('protocols that were fetched ahead only start when their step comes', async () => {
  const steps = [{ watch: 'leader' }, { lab: 'mend-the-typo' }] as const;
  const { room, teacher, students } = await classWithoutServer({ title: 'Services', steps });
  const nodes = students.map(({ content }) => content.node);
  const running = nodes.flatMap((node) => [node.live, node.stores, node.tabBoard, node.activity]);
  expect(running.filter(Boolean)).toEqual([]);

  await teacher.next('step');
  await room.until('a leader', () => nodes.every((node) => node.live?.leader));
  for (const kind of ['split', 'heal', 'step'] as const) await teacher.next(kind);
  await room.until('boards with Automerge', () => nodes.every((node) => node.activity?.boardEngines && node.board));
  expect(nodes.flatMap(({ tabBoard }) => BOARD_ENGINES.flatMap((name) => tabBoard!.failureOf(name) ?? []))).toEqual([]);
});
