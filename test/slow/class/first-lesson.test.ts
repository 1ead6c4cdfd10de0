import { expect, test } from 'vitest';
import { CLASS_SIZES } from '#client/session/simulated/settings.ts';
import { LESSONS } from '#src/course/bundled-plans.ts';
import { CLOSING_QUESTION } from '#src/course/first-lesson-ending.ts';
import type { ButtonKind } from '#src/lesson/lead/press.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import { expectItsPoint } from '../../support/virtual/first-lesson.ts';
import { fatesOn, keptByLibraries } from '../../support/merge/listed-things.ts';

/** How long the teacher gives the class to answer, or to write on the board. */
const [ANSWERING_MS, WRITING_MS]: [Milliseconds, Milliseconds] = [20_000, 18_000];

test('28 students get through the first lesson with one key, while another third of them sleeps in each step', async () => {
  const room = await openClass();
  const { teacher } = room;
  const students = await room.join(CLASS_SIZES.class);
  const { plan } = LESSONS.find(({ name }) => name === 'first-lesson')!;
  await teacher.order((orders) => orders.plan(plan));

  /** Presses ‘Next’. Unless that brings a result, it costs no phone more than 3 kB. */
  async function next(kind?: ButtonKind): Promise<void> {
    await teacher.offers(kind);
    const [{ result }, before] = [room.server.roomState, students.map(({ line }) => line.roomStateBytes)];
    await teacher.next(kind);
    const { roomState } = room.server;
    const bringsResult = roomState.result !== null && result === null;
    const mostBytes = Math.max(...students.map(({ line }, seat) => line.roomStateBytes - before[seat]!));
    if (!bringsResult) expect(mostBytes, roomState.title).toBeLessThanOrEqual(3_000);
  }

  const labs = plan.steps.filter((item) => 'lab' in item);
  for (const index of labs.keys()) {
    const asleep = students.filter((_, seat) => seat % 3 === index % 3);
    const awake = students.filter((student) => !asleep.includes(student));
    for (const student of awake) student.wake();
    for (const student of asleep) student.sleep();
    await room.until('a projector that knows who sleeps', () =>
      students.every((student) => teacher.stateOf(student) === (asleep.includes(student) ? 'asleep' : 'joined')),
    );
    await next('step');
    expect(teacher.shows.plan!.itemIndex).toBe(index);

    await room.until('all answers', () => teacher.shows.activity!.answeredCount === awake.length, ANSWERING_MS);
    expect(teacher.shows.activity).toMatchObject({ unansweredNames: [], awayCount: asleep.length });
    await next('answers');
    while ((await teacher.offers()).kind === 'brief') await next('brief');
    await next('play');
    while (teacher.nextButton?.kind === 'class step') await room.pass(WRITING_MS).then(() => next('class step'));
    const { name, players, isDisturbed, dropoutNames } = await teacher.reaches('result');
    expect({ name, isDisturbed, dropoutNames }).toEqual({ name, isDisturbed: false, dropoutNames: [] });
    expectItsPoint(teacher.shows.activity!);
    expect(
      awake.filter(({ content }) => !content.moves.includes(name)).map(({ title }) => title),
      name,
    ).toEqual([]);
    expect(asleep.filter(({ id }) => players.flat().includes(id))).toEqual([]);
    for (const student of awake) await student.reaches('result');
    while (!['step', undefined].includes(teacher.nextButton?.kind)) await next();
  }

  // The students get the live class: they may pull plugs although the switch is off, and ‘Next’ splits nothing.
  await teacher.next('step');
  const [puller, victim] = students.filter((_, seat) => seat % 3 === 1);
  await room.until('the right to pull', () => puller!.shows.mayUnplug);
  expect(await puller!.act(({ session }) => session.unplugClassmate(victim!.id))).toBeNull();
  await teacher.next('step');
  await room.until('the end of that right', () => !puller!.shows.mayUnplug && victim!.shows.self.plugged);

  // The lesson ends with the question that joins its acts.
  for (const kind of ['answers', 'play', 'step', 'save'] as const) await teacher.next(kind);
  expect(teacher.shows.rounds.at(-1)).toMatchObject({
    question: CLOSING_QUESTION.question,
    story: CLOSING_QUESTION.why,
  });
  expect(teacher.controls).toMatchObject({ isSaved: true, next: null });

  const slides = teacher.shows.rounds.find(({ name }) => name === 'one-list-two-sides')!.slides!;
  const things = fatesOn(slides);
  expect(things.length).toBeGreaterThanOrEqual(18);
  expect(things.filter(({ fate }) => fate === 'kept').length).toBeLessThan(things.length);
  expect(keptByLibraries(slides)).toEqual([things.length, things.length]);
  expect(teacher.shows.rounds).toHaveLength(labs.length + 1);
});
