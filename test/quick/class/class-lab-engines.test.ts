import { expect, test } from 'vitest';
import { fieldKey } from '#src/lesson/lab-kit/class-play.ts';
import { LIST_ENGINES, type ListEngine } from '#src/room/live/live-class.ts';
import { classLabOf } from '#src/room/lesson.ts';
import { fatesOn } from '../../support/merge/listed-things.ts';
import { holdAutomerge } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student, VirtualClass } from '../../support/virtual/virtual-class.ts';

/** A class lab's phones run the same three engines as in the live class. */

const keyOf = ({ server }: VirtualClass, list: string) =>
  fieldKey(classLabOf(server.roomState.lesson)!.classRound, list);

/** Adds a thing as the page does. Returns a list that gets the reason if the thing waits in vain. */
async function add(student: Student, key: string, item: string): Promise<string[]> {
  const refusals: string[] = [];
  await student.act(({ node }) =>
    node.tabBoard!.write({ do: 'insert', key, position: 99, item }, (reason) => refusals.push(reason)),
  );
  await student.room.pass(2_000);
  return refusals;
}

const listOn = ({ content }: Student, engine: ListEngine, key: string) =>
  content.node.tabBoard!.running!.engine(engine)?.engine.value().list.get(key)?.toSorted();

test('SIDES-8 the phones’ replicas have what the slides say, also after the libraries were stopped in between', async () => {
  const room = await openClass();
  const { teacher } = room;
  const students = await room.join(4, { playsAlong: false });
  for (const _round of [1, 2]) {
    await teacher.startLab('one-list-two-sides');
    await room.pass(3_000);
    const key = keyOf(room, 'apart');
    for (const [nth, student] of students.entries()) await add(student, key, `thing ${nth}`);
    const things = fatesOn((await teacher.playClassSteps(0)).slides!);
    await room.pass(3_000);

    const all = things.map(({ text }) => text).sort();
    const kept = things.flatMap(({ text, fate }) => (fate === 'kept' ? text : [])).sort();
    expect([all.length, kept.length]).toEqual([4, 2]);
    for (const student of students)
      expect(LIST_ENGINES.map((engine) => listOn(student, engine, key))).toEqual([kept, all, all]);
    await teacher.order(({ close }) => close());
    await room.until('no Yjs', () => students.every((student) => !listOn(student, 'yjs', key)));
  }
});

test('a latecomer’s thing waits for Automerge, but not beyond its step', async () => {
  const room = await openClass();
  const [ada] = await room.join(4, { playsAlong: false });
  await room.teacher.startLab('one-list-two-sides');
  const [quick, slow] = [room.scan({ playsAlong: false }), room.scan({ playsAlong: false })];
  const [forQuick, forSlow] = [holdAutomerge(quick), holdAutomerge(slow)];
  await room.until('their boards', () =>
    [quick, slow].every((each) => each.isLoaded && each.content.node.tabBoard?.running),
  );
  const key = keyOf(room, 'apart');
  const refusals = [await add(quick, key, 'tent'), await add(slow, key, 'stove')];
  expect([quick, slow].map((each) => listOn(each, 'lww', key))).toEqual([undefined, undefined]);

  await forQuick.finish();
  await room.until('the tent', () => listOn(quick, 'automerge', key));
  await room.teacher.next('class step');
  await forSlow.finish();
  await room.teacher.playClassSteps(1_000);
  await room.pass(3_000);
  expect(LIST_ENGINES.map((engine) => listOn(ada, engine, key))).toEqual([['tent'], ['tent'], ['tent']]);
  expect(refusals).toEqual([[], [expect.stringContaining('didn’t arrive in time')]]);
});
