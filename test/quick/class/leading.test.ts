import { describe, expect, test } from 'vitest';
import { teamLabOf } from '#src/room/lesson.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** The teacher's page leads a lesson although replies are late, the class changes, or the server is gone. */

/** The page adds simulated students up to this number. */
const CLASS = 7;

async function classOfOne() {
  const room = await openClass();
  const [student] = await room.join(1);
  const sharedActivity = () => teamLabOf(room.server.roomState.lesson)!;
  return { room, teacher: room.teacher, student, sharedActivity };
}

describe('LEAD-1 a page that is out of step with the server catches up by itself', () => {
  test.each(['deliverHeld', 'loseHeld'] as const)('after it has given up on a reply (%s)', async (fate) => {
    const { room, teacher, student } = await classOfOne();
    await teacher.order(({ open }) => open('two-generals'));
    await student.reaches('ask');
    // This phone never gets the next lab, so the round waits for it, and only the teacher changes the activity.
    student.page.stallDownloads(/labs\/rumours/);
    await teacher.startLab('rumours');
    await room.pass(2_000);
    teacher.line.hold();
    await teacher.click('end early');
    await room.until(
      'the result on the phone',
      () => teamLabOf(student.content.node.roomConnection.roomState.lesson)!.phase === 'result',
    );
    teacher.line[fate]();
    await teacher.reaches('result');
    await teacher.order(({ close }) => close());
    await room.until('no lab', () => student.shows.activity === null);
  });

  test('after it went on alone, and the server’s state has the same version as its own', async () => {
    const { room, teacher, student } = await classOfOne();
    await teacher.order(({ open }) => open('two-generals'));
    const { version } = teacher.shows.roomState;
    teacher.line.hold();
    await teacher.act(
      ({ netsplit }) => void netsplit.teacher.node(student.id, { wallOffsetMs: 1_000 }).catch(() => {}),
    );
    await room.until('the change on the server', () => room.server.roomState.version > version);
    teacher.line.cut();
    await room.until('a page without its server', () => teacher.shows.server === 'gone');
    await teacher.next('answers');
    expect(teacher.shows.roomState.version).toBe(room.server.roomState.version);
    teacher.line.mend();
    await student.reaches('answers');
    await teacher.next('play');
    await student.reaches('play');
  });
});

/** A lab is open, and the three simulated students that it has called can't reach the server yet. */
async function waitingForSimulated() {
  const all = await classOfOne();
  const { teacher } = all;
  await teacher.order(({ classmates }) => classmates(3));
  const { line } = teacher.page.workers[0]!;
  line.refusesNewSockets = true;
  const opened = teacher.order(({ open }) => open('rumours'));
  await teacher.next('answers');
  const played = teacher.order(({ next }) => next());
  await all.room.pass(2_000);
  expect(all.sharedActivity().phase).toBe('answers');
  return { ...all, letThemJoin: () => (line.refusesNewSockets = false), done: Promise.all([opened, played]) };
}

test('a round doesn’t begin if the lab was closed while the page waited for a node', async () => {
  const { room, teacher, sharedActivity, letThemJoin, done } = await waitingForSimulated();
  await teacher.order(({ close }) => close());
  letThemJoin();
  await done;
  await room.pass(5_000);
  expect(sharedActivity()).toBeNull();
});

describe('as many play as the question says', () => {
  test('if simulated students are slow to join, the round waits for them', async () => {
    const { teacher, sharedActivity, letThemJoin, done } = await waitingForSimulated();
    letThemJoin();
    await done;
    expect([sharedActivity().size, sharedActivity().groups.flat().length]).toEqual([CLASS, CLASS]);
    expect((await teacher.reaches('result')).outcome).not.toBeNull();
  });

  test('a latecomer takes the place of a simulated student, and is counted when the teacher asks again', async () => {
    const { room, teacher, sharedActivity } = await classOfOne();
    await teacher.order(({ open }) => open('rumours'));
    await teacher.next('answers');
    const [late] = await room.join(1);
    await teacher.next('play');
    expect(sharedActivity().groups.flat()).toHaveLength(CLASS);
    expect(sharedActivity().groups.flat()).toContain(late.id);
    await teacher.order(({ open }) => open('rumours'));
    expect(teacher.shows.activity).toMatchObject({ phase: 'ask', size: CLASS + 1 });
  });

  test('a simulated student takes the place of somebody who has left', async () => {
    const { room, teacher, student, sharedActivity } = await classOfOne();
    await teacher.order(({ open }) => open('rumours'));
    await teacher.next('answers');
    await student.close();
    await room.until('a class without that student', () => teacher.stateOf(student) === undefined);
    await teacher.next('play');
    expect(sharedActivity().groups.flat()).toHaveLength(CLASS);
  });

  test('if nobody can take that place, the class is asked again', async () => {
    const { room, teacher, student } = await classOfOne();
    await teacher.order(({ open }) => open('rumours'));
    await teacher.next('answers');
    await student.close();
    await room.until('a class without that student', () => teacher.stateOf(student) === undefined);
    await room.killServer();
    await teacher.next('play');
    const { size, setup } = await teacher.reaches('ask');
    expect([size, setup]).toEqual([CLASS - 1, expect.stringContaining(`${CLASS - 1} of ${CLASS}`)]);
  });
});

test('a page that is reloaded while it opens a step isn’t one step behind its class', async () => {
  const { room, teacher, student } = await classOfOne();
  const steps = ['First?', 'Second?'].map((question) => ({ question, answers: ['Yes', 'No'] }));
  await teacher.order(({ plan }) => plan({ title: 'Two questions', steps }));
  for (const kind of ['step', 'answers', 'play'] as const) await teacher.next(kind);
  await teacher.offers('step');
  teacher.line.hold();
  await teacher.press('PageDown');
  await room.until('the second question', () => student.shows.activity?.question === 'Second?');
  teacher.line.loseHeld();
  await teacher.reload();
  await room.until('the second step', () => teacher.shows.plan?.itemIndex === 1);
  expect(await teacher.reaches('ask')).toMatchObject({ question: 'Second?' });
});

test('a page whose server goes just after a reload has its lesson again when the server is back', async () => {
  const { room, teacher } = await classOfOne();
  await teacher.order(({ plan }) => plan({ title: 'One lab', steps: [{ lab: 'did-it-arrive' }] }));
  await teacher.next('step');
  await teacher.reload();
  room.server.kill();
  await room.pass(5_000);
  expect(teacher.shows.plan).toBeNull();
  await room.server.start();
  await teacher.reaches('ask');
  expect(teacher.shows.plan!.itemIndex).toBe(0);
});

test('without the server, the open lab and its variants can be played, and the server catches up', async () => {
  const { room, teacher, student } = await classOfOne();
  await teacher.startLab('two-generals');
  await room.until('a role', () => student.shows.activity?.role);
  await room.killServer();
  await teacher.reaches('result');
  await teacher.skipResult();

  await teacher.startLab('two-generals', { messages: 2 });
  const { result } = await teacher.reaches('result');
  expect(await student.reaches('result')).toMatchObject({ result, settings: { messages: 2 } });
  await room.server.start();
  await room.until('the result on the server', () => room.server.roomState.result?.result === result);
  expect(teacher.shows.rounds.map(({ name }) => name)).toEqual(['two-generals', 'two-generals']);
});
