import { expect, test } from 'vitest';
import { tries } from '../../support/tries.ts';
import { expectItsPoint } from '../../support/virtual/first-lesson.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import { LINGER_MS } from '#src/protocols/membership/overlay.ts';

/** The labs of the first lesson, with something in their way. `long/class/first-lessons.test.ts` has larger classes. */

const CUED_LABS = ['one-decision', 'who-knew-what', 'spread-the-news'];

test.for(CUED_LABS.slice(0, tries(1, Infinity)))(
  '%s goes on if a phone naps through a cue, and the teacher reloads',
  async (name) => {
    const room = await openClass();
    const { teacher } = room;
    const [student] = await room.join(7);
    await teacher.startLab(name);
    // The server has the cue, and the phone hasn't got it yet.
    while (teamLabOf(room.server.roomState.lesson)!.step < 2) await room.pass(1);
    student.page.freeze();
    await room.pass(6_000);
    expect(teamLabOf(student.content.node.roomConnection.roomState.lesson)!.step).toBe(1);
    student.wake();
    await teacher.reload();
    expectItsPoint(await teacher.reaches('result'));
  },
);

test('simulated students fill the last group, and one that has lost its majority starts over', async () => {
  const room = await openClass();
  const { teacher } = room;
  const students = await room.join(7);
  await teacher.startLab('who-knew-what');
  expect((await teacher.reaches('play')).players.flat()).toHaveLength(9);
  await teacher.order(({ close }) => close());

  await teacher.startLab('one-decision');
  const { round } = await teacher.reaches('play');
  for (const student of students.slice(0, 3)) student.sleep();
  const result = await teacher.reaches('result');
  expect(result.round).toBe(round + 1);
  expectItsPoint(result);
});

test('a class that is too large for a full mesh spreads the news as one, over the links that it had', async () => {
  const room = await openClass();
  const { teacher } = room;
  await teacher.order(({ choose }) => choose({ fullMeshUpTo: 5, activeView: 6 }));
  const students = await room.join(13);
  await room.pass(30_000);
  const linksOf = () => students.map(({ openLinks }) => openLinks.toSorted());
  const before = linksOf();

  // From now on they would make do with fewer, as after a lab in teams. The others would close in the middle of the round.
  await teacher.order(({ choose }) => choose({ activeView: 2 }));
  await room.pass(LINGER_MS / 2);

  await teacher.startLab('spread-the-news');
  const { players, result } = await teacher.reaches('result');

  expect(players.map(({ length }) => length)).toEqual([13]);
  expect(result).toContain('After pulling, 13 had');
  expect(linksOf()).toEqual(before);
});

test('the wall of ‘One decision’ stands while the teacher reloads', async () => {
  const room = await openClass();
  await room.join(7);
  await room.teacher.startLab('one-decision');
  const lab = () => teamLabOf(room.server.roomState.lesson)!;
  await room.until('the wall', () => lab().links.length === 2 * 4 * 3);
  await room.teacher.reload();
  await room.until('its end', () => lab().links.length === 0);
  expect(Object.values(lab().cues)).toContain('heal');
});

test('the class goes on without a group in which a node never does its part', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [student] = await room.join(9);
  await teacher.startLab('who-knew-what');
  await room.until('the second cue', () => teacher.shows.activity!.steps[1]!.isDone);
  student.content.node.activity!.apply = () => {};
  const result = await teacher.reaches('result');
  expect(result).toMatchObject({ dropoutNames: [], groupsLeftBehind: 1 });
  expectItsPoint(result);
  const ownGroup = result.players.find((ids) => ids.includes(student.id))!;
  const mate = room.students.find((each) => each !== student && ownGroup.includes(each.id))!;
  expect((await mate.reaches('result')).leftRound).toBe('team was stuck');
});
