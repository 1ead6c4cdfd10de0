import { expect, test } from 'vitest';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';
import { CLASS_LABS } from '#src/lesson/plan/plan.ts';
import { expectItsPoint } from '../../support/virtual/first-lesson.ts';

/** Whole rounds and plans, with something in their way. */

test('a class sees what last write wins has lost, while the teacher cuts and heals', async () => {
  const room = await openClass();
  const { teacher } = room;
  const students = await room.join(4);
  const ids = students.map(({ id }) => id);
  await teacher.startLab('count-the-goals');
  await room.until('the first step', () => teacher.shows.activity!.steps[0]!.isDone);
  await teacher.order(({ partition }) => partition([ids.slice(0, 2), ids.slice(2)]));
  await room.pass(1_000);
  await teacher.act(({ session }) => session.undo());
  expect(await teacher.reaches('result')).toMatchObject({ isDisturbed: true, isCounted: false, dropoutNames: [] });
  for (const student of students) {
    const { lww, siblings, crdt, automerge } = await student.act(({ netsplit }) => netsplit.board.ledger());
    expect(lww!.lost).toBeGreaterThan(0);
    expect([siblings, crdt, automerge].map((ledger) => ledger!.lost)).toEqual([0, 0, 0]);
  }
});

test('a student reloads while everybody waits for one lock, and the round starts over by itself', async () => {
  const room = await openClass();
  const { teacher } = room;
  const students = await room.join(7);
  const reportOf = ({ id }: Student) =>
    teacher.shows.activity!.groups.flat().find((player) => player.id === id)?.latestReport;
  await teacher.startLab('one-lock-for-all');
  await room.until('a holder', () => students.some((each) => reportOf(each)?.['holdsLock']));
  const student = students.findLast((each) => !reportOf(each)?.['holdsLock'] && !reportOf(each)?.['hasHadLock'])!;
  const { round } = teacher.shows.activity!;
  await student.reload();
  expect(await teacher.reaches('result')).toMatchObject({ round: round + 1, outcome: expect.any(String) });
  expect(reportOf(student)).toMatchObject({ hasHadLock: true });
  await student.reaches('result');
});

test('KV-19 each team has a store of its own, and none is left after the lab, even at a node that was down', async () => {
  const room = await openClass();
  const { teacher } = room;
  await teacher.order(({ choose }) => choose({ fullMeshUpTo: 5, activeView: 2 }));
  const students = await room.join(12);
  const [absent] = students;
  await teacher.startLab('the-last-seat');
  const { groups } = await teacher.reaches('result');
  expect(groups).toHaveLength(2);
  const ownerAt = ({ content }: Student) =>
    content.netsplit
      .trace({ limit: 100_000 })
      .flatMap((event) => (event.type === 'note' && event.detail['owner']) || []);
  for (const team of groups) {
    const ids = team.map(({ id }) => id);
    const owners = students.filter(({ id }) => ids.includes(id)).flatMap(ownerAt);
    expect([owners.length, ...new Set(owners)]).toEqual([ids.length, expect.toBeOneOf(ids)]);
  }

  const traffic = () => students.map(({ content }) => content.netsplit.metrics()['raft']);
  await absent!.reload();
  await room.pass(3_000);
  const duringResult = traffic();
  await room.pass(5_000);
  expect(traffic()).toEqual(duringResult);

  await absent!.act(({ netsplit }) => netsplit.crash());
  await teacher.order(({ close }) => close());
  await room.pass(1_000);
  await absent!.reload();
  await room.pass(3_000);
  const before = traffic();
  await room.pass(5_000);
  expect(traffic()).toEqual(before);
  const storedKeysOf = (student: Student) =>
    student.act(async ({ node }) => [...(await node.device.openDisk(student.id, () => {})).load()].map(([key]) => key));
  for (const student of students) {
    const keys = await storedKeysOf(student);
    expect([keys.length > 0, keys.filter((key) => key.startsWith('raft/'))]).toEqual([true, []]);
  }
});

test('a class that is too large for a full mesh plays in teams, and each has its own result', async () => {
  const room = await openClass();
  const { teacher } = room;
  await teacher.order(({ choose }) => choose({ fullMeshUpTo: 5, activeView: 2 }));
  const students = await room.join(13);
  await teacher.startLab('rumours');
  const { players, endings } = await teacher.reaches('result');
  // The question is about six nodes, so one of the class watches.
  expect(players.map((team) => team.length)).toEqual([6, 6]);
  for (const student of students) {
    const { isInTeam, names, result } = await student.reaches('result');
    const ending = endings.find((each) => each.names.includes(student.name));
    expect(isInTeam).toBe(ending !== undefined);
    if (ending) expect({ names, result }).toEqual({ names: ending.names, result: ending.result });
  }
});

test('‘Two kings’ ends with two leaders', async () => {
  const room = await openClass();
  await room.join(3);
  await room.teacher.startLab('two-kings');
  expect((await room.teacher.reaches('result')).outcome).toBe('2');
});

test('‘The lying leader’ takes 24 messages for an order, and breaks no rule', async () => {
  const room = await openClass();
  await room.join(4);
  await room.teacher.startLab('the-lying-leader');
  expect(await room.teacher.reaches('result')).toMatchObject({
    outcome: 'No',
    result: expect.stringContaining('24 messages'),
    broken: [],
  });
});

test('a variant’s result begins at its first step, although the last one was skipped to its end', async () => {
  const { teacher } = await openClass();
  for (const settings of [{}, { remembers: true }]) {
    await teacher.startLab('did-it-arrive', settings);
    expect((await teacher.reaches('result')).unfolding!.index).toBe(0);
    await teacher.skipResult();
  }
});

test('one key plays two labs and the board, and a reload in a round goes on where it was', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [student] = await room.join(1);
  const steps = [{ lab: 'did-it-arrive', settings: { remembers: true } }, { lab: 'two-generals' }, { watch: 'board' }];
  await teacher.order(({ plan }) => plan({ title: 'Week 3', steps }));
  for (const kind of ['step', 'answers', 'play'] as const) await teacher.next(kind);
  expect(await student.reaches('result')).toMatchObject({ settings: { remembers: true } });
  await teacher.skipResult();
  for (const kind of ['step', 'answers', 'play'] as const) await teacher.next(kind);
  await teacher.reload();
  // The simulated students were reloaded with the page, so the round may have to start over. It does that by itself.
  expect(await teacher.reaches('result')).toMatchObject({ name: 'two-generals' });
  expect(teacher.shows.plan!.itemIndex).toBe(1);
  await teacher.skipResult();

  await teacher.next('step');
  for (const name of CLASS_LABS) {
    if (name !== CLASS_LABS[0]) await teacher.next('sequel');
    await teacher.startRound();
    // The lead tells the simulated students to write.
    const result = await teacher.playClassSteps(10_000);
    expect([result.name, teacher.shows.plan!.itemIndex]).toEqual([name, 2]);
    expectItsPoint(result);
    await teacher.click('last slide');
  }
  await teacher.next('step');
  await room.until('a phone without the board', () => student.shows.activity === null);
  expect([teacher.shows.plan!.itemIndex, teacher.nextButton?.kind]).toEqual([steps.length, 'save']);
  expect(teacher.shows.rounds.map(({ name }) => name)).toEqual(['did-it-arrive', 'two-generals', ...CLASS_LABS]);
});
