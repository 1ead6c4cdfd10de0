import { expect, test } from 'vitest';
import { textOf } from '#src/room/slides/words.ts';
import { listsOn } from '../../support/merge/listed-things.ts';
import { openClass } from '../../support/virtual/open-class.ts';

test('a phone shows the slides when the projector has shown the last, and no slide sends it much', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [student] = await room.join(1);
  await teacher.startLab('traitors');
  const { slides } = await teacher.reaches('result');
  await room.pass(1_000);
  const bytesBefore = student.line.roomStateBytes;
  for (let shown = 1; shown < slides!.length; shown++) {
    await room.pass(1_000);
    expect(student.shows.activity).toMatchObject({ phase: 'result', slides: [] });
    await teacher.next('unfold');
  }
  await room.pass(1_000);
  expect(student.shows.activity!.slides).toEqual(slides);
  expect(slides!.some(({ seenBy }) => seenBy)).toBe(true);
  expect(student.line.roomStateBytes - bytesBefore).toBeLessThan(1_000);
});

test('a phone gets the data for ‘What if?’ when its student asks, and only the names on its slides', async () => {
  const room = await openClass();
  const { teacher, server } = room;
  const [student] = await room.join(6);
  await teacher.startLab('who-knew-what');
  await student.reaches('result');
  await room.until('the recording', () => server.roomState.recorded);
  await room.pass(1_000);
  expect(student.content.node.roomConnection.roomState).not.toHaveProperty('recorded');
  expect(student.content.node.roomConnection.roomState.result!.cast).toHaveLength(3);
  await student.act(({ session }) => session.fetchRecorded());
  const { names } = await room.until('‘What if?’', () => student.shows.activity!.recorded);
  expect(Object.values(names).sort()).toEqual(room.students.map(({ name }) => name).sort());
});

test.each(['two-generals', 'rumours'])(
  'the name under which a student played %s is gone once they are hidden',
  async (lab) => {
    const room = await openClass();
    const { teacher } = room;
    const [rude, kind] = await room.join(2);
    await rude.act(({ session }) => session.rename('Stinker'));
    await teacher.startLab(lab);
    await teacher.reaches('result');
    await teacher.skipResult();
    const shown = () =>
      [teacher.shows.activity, teacher.shows.rounds, kind.shows.activity].map((each) =>
        JSON.stringify(each).includes('Stinker'),
      );
    await rude.act(({ session }) => session.rename('Angel'));
    await room.pass(2_000);
    expect(shown()).toEqual([true, true, true]);

    await teacher.order(({ hide }) => hide(rude.id));

    await room.pass(2_000);
    expect(shown()).toEqual([false, false, false]);
  },
);

test('a reloaded teacher’s page counts the whole class, also before it has linked to everybody again', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(4, { playsAlong: false });
  await teacher.startLab('one-list-two-sides');
  await teacher.reaches('play');
  const countText = () => textOf(listsOn(teacher.shows.activity?.liveSlide ?? undefined)[0]?.note ?? [], String);
  const before = countText();

  await teacher.reload();
  await room.until('the count', () => countText() !== '');

  expect(teacher.shows.nodes.map(({ state }) => state)).toContain(null);
  expect(countText()).toBe(before);
});
