import { expect, test } from 'vitest';
import { CONFIRMATION_MS } from '#src/lesson/lead/next-and-back.ts';
import { STUCK_AFTER_MS } from '#src/lesson/lead/step-clock.ts';
import { heldRound, hideRunningPage } from '../../support/virtual/held-round.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

/** Everybody is awake, but a node doesn't do its part. `src/lesson/lead/step-clock.ts` says how long the class waits. */

const LONG_MS = 3 * STUCK_AFTER_MS;

const idsOf = (students: readonly Student[]) => students.map(({ id }) => id);

/** Its node takes no further cue, and can't be hurried. */
function stopFollowing({ content }: Student): void {
  content.node.activity!.apply = () => {};
}

/** Of three groups, the first ones never get through the second step. The others just have, and all have moved. */
async function roundWithStuckGroups(stuckCount: number) {
  const all = await heldRound('who-knew-what', 9);
  const { room, teacher, groups, players, activity, letPlay } = all;
  for (const [student] of groups.slice(0, stuckCount)) stopFollowing(student!);
  await letPlay(players);
  await room.until('the second step', () => activity().step === 2 && teacher.nextButton?.kind === 'stop waiting');
  await room.until('all moves', () => teacher.nextButton?.kind === 'leave behind');
  return all;
}

test('the class goes on without a group that is stuck, ten seconds after the others', async () => {
  const { room, groups, activity } = await roundWithStuckGroups(1);
  await room.pass(STUCK_AFTER_MS - 1_000);
  expect(activity().gone).toEqual([]);
  await room.pass(2_000);
  expect(activity().leftBehind).toEqual(idsOf(groups[0]!));
});

test('no clock runs while fewer than half of the groups are through, and ‘Next’ goes on with those', async () => {
  const { room, teacher, groups, activity } = await roundWithStuckGroups(2);
  await room.pass(LONG_MS);
  expect(activity().gone).toEqual([]);
  await teacher.next('leave behind');
  await teacher.reaches('result');
  expect(activity().leftBehind).toEqual(idsOf(groups.slice(0, 2).flat()));
});

test('no group is left behind once the teacher has injected a fault', async () => {
  const { room, teacher, players, activity } = await roundWithStuckGroups(1);
  await teacher.act(({ session }) => session.act({ do: 'jump', id: players[0]!.id, byMs: 1_000 }));
  await room.pass(LONG_MS);
  expect(activity().gone).toEqual([]);
});

test('nor is one while a wall stands that the teacher has built before the round', async () => {
  const { room, players, activity, letPlay } = await heldRound('who-knew-what', 9, ({ teacher, students }) =>
    teacher.order(({ partition }) => partition([idsOf(students.slice(0, 1)), idsOf(students.slice(1))])),
  );
  // With some seeds, the round begins without the student behind the wall. Either way, exactly one group is stuck.
  stopFollowing(players.includes(room.students[0]!) ? room.students[0]! : players[0]!);
  await letPlay(players);
  await room.pass(2 * LONG_MS);
  expect(activity()).toMatchObject({ phase: 'play', isDisturbed: false, gone: [] });
});

test('the time for which the leading page has slept doesn’t count against a group', async () => {
  const { room, activity } = await roundWithStuckGroups(1);
  room.closeLaptop();
  await room.pass(STUCK_AFTER_MS);
  room.openLaptop({ areSocketsDead: false });
  await room.pass(STUCK_AFTER_MS - 1_000);
  expect(activity().gone).toEqual([]);
});

test('LEAD-14 a move may take any time, but a node’s claim to have one doesn’t hold the class past ‘Next’', async () => {
  const { room, teacher, groups, players, activity, letPlay } = await heldRound('who-knew-what', 9);
  stopFollowing(players[0]!);
  await letPlay(players.slice(1));
  await room.pass(LONG_MS);
  expect(activity().gone).toEqual([]);
  await teacher.next('stop waiting');
  await room.until('the next step', () => activity().step === 2, STUCK_AFTER_MS + 1_000);
  expect(activity().leftBehind).toEqual(idsOf(groups[0]!));
});

test('LEAD-7 LEAD-14 a hidden page that claims a move for ever costs the lead one write, within ten seconds', async () => {
  const { room, players, activity } = await heldRound('where-is-my-post', 7);
  const [student, { version }] = [players[0]!, room.server.roomState];
  stopFollowing(student);
  await hideRunningPage(student);
  await room.until('the hurry', () => activity().hurried.length > 0, 9_500);
  await room.pass(LONG_MS);
  expect(activity()).toMatchObject({ hurried: [student.id], gone: [] });
  expect(room.server.roomState.version).toBe(version + 1);
});

test('a lone group that is stuck ends at ‘Next’, and nobody is left out', async () => {
  const { room, teacher, players, activity } = await heldRound('where-is-my-post', 7);
  stopFollowing(players[0]!);
  await teacher.next('stop waiting');
  await room.pass(LONG_MS);
  await teacher.next('end early');
  expect(activity()).toMatchObject({ phase: 'result', gone: [] });
});

test('a second press confirms the first, although the last student has moved in between', async () => {
  const { room, teacher, players } = await heldRound('where-is-my-post', 7);
  await teacher.offers('stop waiting');
  await teacher.press('PageDown');
  for (const student of players) {
    const { question, value } = student.shows.activity!.choices[0]!;
    await student.act(({ session }) => session.decide(question, value));
  }
  await room.until('all moves', () => teacher.shows.activity!.chooserIds.length === 0, CONFIRMATION_MS.max / 2);
  await room.pass(CONFIRMATION_MS.min);
  expect(teacher.nextButton?.kind).toBe('stop waiting');
  await room.until('another offer', () => teacher.nextButton?.kind === 'end early', CONFIRMATION_MS.max);
});
