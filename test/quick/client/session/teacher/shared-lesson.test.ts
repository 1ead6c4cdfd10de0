import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { SharedLesson } from '#client/session/teacher/lesson/shared-lesson.ts';
import { applyChange } from '#src/room/change.ts';
import { UNTOUCHED } from '#src/room/room-state.ts';
import type { Lesson } from '#src/room/lesson/lesson.ts';

/** The server judges a change when it arrives, and the page sees its answer later. */
class Room {
  network = UNTOUCHED;
  #server = UNTOUCHED;

  async advanceLesson(lesson: Lesson) {
    await setImmediate();
    const changed = applyChange(this.#server, { do: 'choose', choices: { lesson } }, new Map(), 0);
    if (changed.ok) this.#server = changed.roomState;
    await setImmediate();
    if (!changed.ok) return { code: changed.code, message: changed.message };
    this.network = changed.roomState;
    return null;
  }
}

const inResult = ({ phase }: Lesson) => phase === 'result';

async function lessonWithResult() {
  const room = new Room();
  const lesson = new SharedLesson(room, () => {});
  await lesson.update({ lab: 'two-generals', phase: 'result' });
  return { room, lesson };
}

it('takes an order while something is added', async () => {
  const { lesson } = await lessonWithResult();
  await Promise.all([lesson.supplement({ recorded: 'a round' }, inResult), lesson.update({ size: 7 })]);
  expect(lesson.now).toMatchObject({ recorded: 'a round', size: 7 });
});

it('adds something while an order is on its way, unless it no longer belongs to the lesson', async () => {
  const { lesson } = await lessonWithResult();
  const ordered = lesson.update({ size: 7 });
  await Promise.all([ordered, lesson.supplement({ recorded: 'a round' }, inResult)]);
  expect(lesson.now).toMatchObject({ recorded: 'a round', size: 7 });

  const left = lesson.update({ phase: 'answers', recorded: null });
  await Promise.all([left, lesson.supplement({ recorded: 'a round' }, inResult)]);
  expect(lesson.now).toMatchObject({ phase: 'answers', recorded: null });
});

it('refuses the second of two orders for the same turn', async () => {
  const { lesson } = await lessonWithResult();
  const both = await Promise.allSettled([lesson.update({ size: 7 }), lesson.update({ size: 8 })]);
  expect(both.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
  expect(lesson.now.size).toBe(7);
});
