import { teamLabOf } from '#src/room/lesson.ts';
import { openClass } from './open-class.ts';
import type { Student, VirtualClass } from './virtual-class.ts';

/**
 * A virtual class whose round waits in its first step: no student taps until the test says so, and no choice runs out.
 * @param beforePlay is called at the lab's question
 */
export async function heldRound(lab: string, size: number, beforePlay?: (room: VirtualClass) => Promise<unknown>) {
  const room = await openClass();
  const { teacher } = room;
  const students = await room.join(size, { playsAlong: false, frameMs: 1_000 });
  const activity = () => teamLabOf(room.server.roomState.lesson)!;
  await teacher.order(({ choose }) => choose({ choiceTime: 'unlimited' }));
  await teacher.order(({ open }) => open(lab));
  await beforePlay?.(room);
  await teacher.startRound();
  await room.until('the first step', () => activity().step === 1);
  await room.pass(1_000);

  /** From now on, they tap by themselves. */
  async function letPlay(players: readonly Student[]): Promise<void> {
    for (const student of players)
      await student.act((page) => page.playAlong(students.indexOf(student), room.world.seed));
  }
  // Special roles have the first seats.
  const groups = activity().groups.map((ids) => ids.flatMap((id) => students.filter((student) => student.id === id)));
  return { room, teacher, groups, players: groups.flat(), round: activity().number, activity, letPlay };
}

/** Some phones keep running a hidden page. */
export async function hideRunningPage(student: Student): Promise<void> {
  student.sleep();
  await student.room.pass(500);
  student.page.thaw();
}
