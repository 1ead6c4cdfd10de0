import { expect, test } from 'vitest';
import { openClass } from '../../support/virtual/open-class.ts';

/** What the projector knows about phones that sleep, and how a lab goes on. */

test('a locked phone is asleep at once, and a laptop’s hidden tab isn’t', async () => {
  const room = await openClass();
  const [[phone], [laptop]] = [await room.join(1), await room.join(1, { hasLaptop: true })];
  phone.sleep();
  laptop.sleep();
  await room.until('a sleeper', () => room.teacher.stateOf(phone) === 'asleep', 1_000);
  await room.pass(10_000);
  expect([phone, laptop].map((student) => room.teacher.stateOf(student))).toEqual(['asleep', 'joined']);
  phone.wake();
  await room.until('a phone that is awake', () => room.teacher.stateOf(phone) === 'joined', 3_000);
});

test('a page that hangs without a word is asleep within five seconds', async () => {
  const room = await openClass();
  const [student] = await room.join(2);
  student.page.freeze();
  await room.until('a sleeper', () => room.teacher.stateOf(student) === 'asleep', 5_000);
  student.page.thaw();
  await room.until('a page that is awake', () => room.teacher.stateOf(student) === 'joined', 3_000);
});

test('a phone that has slept until the server gave up on it is back within seconds', async () => {
  const room = await openClass();
  const [sleeper, ...others] = await room.join(3);
  await room.pass(1_000);
  sleeper.sleep();
  await room.pass(150_000);
  await room.teacher.order(({ open }) => open('did-it-arrive'));
  sleeper.wake();
  // It also links to the simulated students that the lab brings, in any order.
  const isBack = () =>
    sleeper.shows.activity?.phase === 'ask' && others.every(({ id }) => sleeper.openLinks.includes(id));
  await room.until('a phone that has caught up', isBack, 5_000);
});

test('a page that was only hidden keeps the links that answer', async () => {
  const room = await openClass();
  const [student] = await room.join(3);
  await room.isFullMesh();
  student.sleep();
  await room.pass(20);
  student.wake();
  await room.pass(10_000);
  expect(student.content.netsplit.trace({ limit: 100_000 }).filter(({ type }) => type === 'down')).toEqual([]);
});

test('sleepers aren’t waited for and get no role, but a laptop’s hidden tab does', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [ada, ben, ...sleepers] = await room.join(4, { playsAlong: false });
  const [laptop] = await room.join(1, { hasLaptop: true, playsAlong: false });
  for (const student of [...sleepers, laptop]) student.sleep();
  await teacher.order(({ open }) => open('rumours'));
  await room.pass(1_000);
  const names = (students: readonly { name: string }[]) => students.map(({ name }) => name).sort();
  expect(teacher.shows.activity).toMatchObject({
    unansweredNames: names([ada, ben, laptop]),
    otherSleeperNames: names(sleepers),
  });

  await teacher.next('answers');
  await teacher.next('play');
  const players = teacher.shows.activity!.players.flat();
  expect(players).toHaveLength(7);
  expect(room.students.filter(({ id }) => players.includes(id))).toEqual([ada, ben, laptop]);
  expect(await teacher.reaches('result')).toMatchObject({ dropoutNames: [], isCounted: true });
});

test('those who woke up play next, and if one falls asleep, the page names it and goes on', async () => {
  const room = await openClass();
  const { teacher } = room;
  const students = [...(await room.join(1, { playsAlong: false })), ...(await room.join(3))] as const;
  for (const student of students) student.sleep();
  await teacher.order(({ open }) => open('two-generals'));
  for (const student of students) student.wake();
  await room.until('all awake', () => students.every((student) => teacher.stateOf(student) === 'joined'));
  await teacher.next('answers');
  await teacher.next('play');
  expect(teacher.shows.activity!.players.flat()).toEqual(expect.arrayContaining(students.map(({ id }) => id)));

  const [sleeper] = students;
  sleeper.sleep();
  await room.until('the sleeper’s name', () => teacher.shows.activity!.sleeperNames.includes(sleeper.name));
  expect(await teacher.reaches('result')).toMatchObject({ dropoutNames: [sleeper.name], isDisturbed: false });
});
