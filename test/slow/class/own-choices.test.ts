import { expect, test, vi } from 'vitest';
import { nodeChoicesText } from '#client/pages/student/lab/own-result.ts';
import { MIN_NODES } from '#src/lesson/lead/casting.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';
import { EPOCH } from '../../support/virtual/world.ts';

/**
 * What happens if students don't tap in a round, and how much time they have. In a class of `MIN_NODES`, no
 * simulated students join.
 */

const IDLE = { playsAlong: false };

const noticeOf = ({ shows }: Student) => shows.activity && nodeChoicesText(shows.activity);
const hasButtons = ({ shows }: Student) => (shows.activity?.choices.length ?? 0) > 0;

/** Presses a button. */
function tap(student: Student, label: string): Promise<void> {
  const { question, value } = student.shows.activity!.choices.find((choice) => choice.label === label)!;
  return student.act(({ session }) => session.decide(question, value));
}

test('only a student who has guessed is told that they were right', async () => {
  const room = await openClass();
  const students = await room.join(MIN_NODES, IDLE);
  await room.teacher.startLab('did-it-arrive', { loss: 0.5 });
  const buyers = await room.until(
    'the buyers’ choices',
    () => students.filter(hasButtons).length === MIN_NODES - 1 && students.filter(hasButtons),
  );
  for (const buyer of buyers) await tap(buyer, 'Yes, once');
  const [guesser, idler] = await room.until('two who may guess', () => {
    const asked = students.filter(({ shows }) => shows.activity?.choices[0]?.question === 'fate');
    return asked.length > 1 && asked;
  });

  await tap(guesser!, 'My node can’t know');
  await room.teacher.playWithoutWaiting();

  expect((await guesser!.reaches('result')).own).toContain('You were right');
  expect((await idler!.reaches('result')).own).toContain('Your node couldn’t have known that.');
  expect([guesser!, idler!].map(noticeOf)).toEqual([null, 'You left a choice open, so your node went on without it.']);
});

test('a quiz that no student answers has no guesses', async () => {
  const room = await openClass();
  const students = await room.join(MIN_NODES, IDLE);
  await room.teacher.startLab('what-came-first');
  const { measures } = await room.teacher.playWithoutWaiting();

  await room.until('all results', () => students.every(({ shows }) => shows.activity?.own));
  expect(students.filter(({ shows }) => shows.activity!.own!.includes('You said'))).toHaveLength(0);
  expect(measures.find(({ label }) => label === 'Right guesses')?.value ?? null).toBeNull();
});

test('a phone says what its node chose when the teacher went on, even after a reload', async () => {
  const room = await openClass();
  const students = await room.join(MIN_NODES, IDLE);
  await room.teacher.startLab('who-is-there');
  await room.until('the vote', () => students.every(hasButtons));
  const [voter, idler] = students.filter(({ shows }) => shows.activity!.role?.title === 'A follower') as [
    Student,
    Student,
  ];
  await tap(voter, 'The leader is dead');

  await room.teacher.next('stop waiting');

  expect((await voter.reaches('result')).own).toMatch(/^You (heard|couldn’t)/);
  expect((await idler.reaches('result')).own).toMatch(/^Your node /);
  await idler.reload();
  await room.until('the notice', () => noticeOf(idler), 10_000);
  expect(noticeOf(idler)).toMatch(/^You hadn’t chosen yet, so your node chose ‘The leader is (dead|alive)’\.$/);
  expect(noticeOf(voter)).toBeNull();
});

test('the script’s choice isn’t the student’s, and nobody is waited for to break the rules', async () => {
  const room = await openClass();
  const students = await room.join(MIN_NODES, IDLE);
  await room.teacher.startLab('all-or-nothing');
  await room.until(
    'the vote',
    () =>
      students.filter(
        ({ shows }) => shows.activity?.role?.text === 'Will you pay?' && shows.activity.choices.length > 0,
      ).length ===
      MIN_NODES - 1,
  );
  expect(students.flatMap((student) => noticeOf(student) ?? [])).toEqual([
    'You hadn’t chosen yet, so your node chose ‘Ask everyone to pay’.',
  ]);
  for (const student of students.filter(hasButtons))
    await tap(student, student.shows.activity!.role!.title === 'The coordinator' ? 'Yes' : 'Yes, I’ll pay');

  await room.until('a way out', () => students.some(({ shows }) => shows.activity?.choices[0]?.label === 'Back out'));
  await room.pass(2_000);

  expect(room.teacher.shows.activity).toMatchObject({ phase: 'play', awaitedNames: [] });
});

test.for([
  ['rumours', 20_000],
  ['the-duel', 8_000],
] as const)('with double time, a choice in %s is open for %i ms', async ([lab, limitMs]) => {
  const room = await openClass();
  const students = await room.join(MIN_NODES, IDLE);
  await room.teacher.order(({ choose }) => choose({ choiceTime: 'double' }));
  await room.teacher.startLab(lab);
  const chooser = await room.until('a choice', () =>
    students.find(({ shows }) => shows.activity?.choices.some(({ question }) => question !== 'opinion')),
  );
  const { choicesEndAt } = chooser.shows.activity!;
  const askedAt = EPOCH + room.world.now;

  await room.pass(limitMs - 2_000);
  expect(hasButtons(chooser)).toBe(true);
  await room.until('the node’s choice', () => noticeOf(chooser), 2_500);

  expect(choicesEndAt! - askedAt).toBeCloseTo(limitMs, -3.5);
});

test('without a limit, a round waits until the teacher goes on, but not for a hidden page', async () => {
  const room = await openClass();
  const students = await room.join(MIN_NODES, IDLE);
  await room.teacher.order(({ choose }) => choose({ choiceTime: 'unlimited' }));
  await room.teacher.startLab('where-is-my-post');
  await room.until('the choices', () => students.every(hasButtons));

  students[0].sleep();
  await room.pass(500);
  // Some phones keep running a hidden page.
  students[0].page.thaw();
  await room.pass(20_000);
  students[0].wake();
  await room.pass(1_000);

  expect(students.map(hasButtons)).toEqual(students.map((_student, seat) => seat > 0));
  expect(students[1].shows.activity!.choicesEndAt).toBeNull();
  await room.teacher.next('stop waiting');
  await room.teacher.reaches('result');
});

test('LEAD-14 a node gets the script’s order once, even if its student has already made that move', async () => {
  const room = await openClass();
  const students = await room.join(4, IDLE);
  await room.teacher.startLab('undo-the-coffee');
  const desk = await room.until('the desk’s move', () =>
    students.find(({ shows }) => shows.activity?.choices[0]?.question === 'order'),
  );
  const carryOut = vi.spyOn(desk.content.node.teacherOrders, 'carryOut');
  await tap(desk, 'Take the order');
  await room.until('its next move', () => desk.shows.activity!.choices[0]?.question === 'where');
  await tap(desk, 'Where is my order?');

  await room.teacher.playWithoutWaiting();

  expect(carryOut.mock.calls.filter(([order]) => order.do === 'decide')).toHaveLength(1);
});
