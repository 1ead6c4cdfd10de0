import { expect, test } from 'vitest';
import { FIRST_LESSON } from '#src/course/bundled-plans.ts';
import { CLASS_LABS } from '#src/lesson/plan/plan.ts';
import { teachFirstLesson } from '../../support/virtual/first-lesson.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** `npm run soak -- full-room` teaches 400, which takes too long for a piece. */

const LAB_NAMES = FIRST_LESSON.steps.flatMap((item) => ('lab' in item ? item.lab : []));

/** In a lecture, only some of the virtual students write on the board, as only some simulated ones do. */
test('150 get to the end of the first lesson, and each has a move in every team lab', async () => {
  const room = await openClass();
  await room.join(150);
  await room.teacher.order(({ plan }) => plan(FIRST_LESSON));
  await teachFirstLesson(room);
  for (const { content } of room.students)
    expect(content.moves).toEqual(expect.arrayContaining(LAB_NAMES.filter((name) => !CLASS_LABS.includes(name))));
});
