import { expect } from 'vitest';
import { FIRST_LESSON } from '#src/course/bundled-plans.ts';
import { ANSWERS } from '#src/course/labs/spread-the-news/facts.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { VirtualClass } from './virtual-class.ts';

/** How long the teacher gives the class to write on the board. */
const WORKING_MS: Milliseconds = 6_000;
const PER_WRITER_MS: Milliseconds = 500;
const MAX_WORKING_MS: Milliseconds = 80_000;

/**
 * The round has shown the right answer, and no slide had to be played again by the simulator. Only gossip is left to
 * chance: if that has reached everybody, a simulated class has to show the point.
 */
export function expectItsPoint({ name, outcome, answers, slides, broken }: TeacherActivityView): void {
  if (name === 'spread-the-news' && outcome === ANSWERS.all)
    return expect(slides![1]!.panels).toMatchObject([{ isImagined: true, picture: { missed: {} } }]);
  expect({ name, outcome, broken }).toEqual({
    name,
    outcome: answers.find(({ isRight }) => isRight)!.text,
    broken: [],
  });
  expect(
    slides!.filter(({ panels }) => panels.length === 0),
    name,
  ).toEqual([]);
}

/**
 * Teaches the first lesson, which the teacher has chosen already, with one key. Each lab has to make its point.
 * @param onOpened is called at the first slide of each item
 */
export async function teachFirstLesson(room: VirtualClass, onOpened?: (index: number) => unknown): Promise<void> {
  const { teacher, students } = room;
  for (const [index, item] of FIRST_LESSON.steps.entries()) {
    await teacher.next('step');
    expect(teacher.shows.plan!.itemIndex).toBe(index);
    await onOpened?.(index);
    if ('watch' in item) continue;

    await room.until('all answers', () => {
      const { answeredCount = 0, expectedCount = 0 } = teacher.shows.activity ?? {};
      return answeredCount >= Math.max(students.length, expectedCount);
    });
    if ('question' in item) {
      for (const kind of ['answers', 'play'] as const) await teacher.next(kind);
      for (const student of students) await student.reaches('result');
      continue;
    }
    await teacher.startRound();
    if (teacher.shows.activity!.classRound)
      await teacher.playClassSteps(Math.min(WORKING_MS + students.length * PER_WRITER_MS, MAX_WORKING_MS));
    const result = await teacher.reaches('result');
    expect(result.dropoutNames, result.name).toEqual([]);
    expectItsPoint(result);
    for (const student of students) await student.reaches('result');
    while ((await teacher.offers()).kind !== 'step') await teacher.next();
  }
  await teacher.next('step');
}
