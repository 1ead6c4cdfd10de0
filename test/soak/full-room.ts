import { FIRST_LESSON } from '#src/course/bundled-plans.ts';
import { MAX_ROOM_CAPACITY } from '#src/node/room-size.ts';
import { none, type Soak, told } from './soak.ts';

/** A full room has no seats for simulated students, so whoever is left over by the teams only watches. */
export const fullRoom: Soak = async ({ tell }) => {
  // Only here, because they compile the product.
  const { VirtualClass } = await import('../support/virtual/virtual-class.ts');
  const { teachFirstLesson } = await import('../support/virtual/first-lesson.ts');

  const room = await VirtualClass.open('a full room');
  const students = await room.join(MAX_ROOM_CAPACITY, { frameMs: 2_000 });
  await room.teacher.order(({ plan }) => plan(FIRST_LESSON));
  await teachFirstLesson(room, (index) => tell(`step ${index + 1} of ${FIRST_LESSON.steps.length}`));
  room.world.end();
  return [told('students who got to the end', students.length), none('errors in pages', room.world.errors.length)];
};
