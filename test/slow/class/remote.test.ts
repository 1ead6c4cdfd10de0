import { expect, test } from 'vitest';
import { HANDBOOK } from '#src/course/handbook/entries.ts';
import { CONFIRMATION_MS } from '#src/lesson/lead/next-and-back.ts';
import { teamLabOf, votedOf } from '#src/room/lesson.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import { Remote } from '../../support/virtual/remote.ts';

/** The teacher walks through the room, and leads from their phone. */

const QUESTION = {
  question: 'Is the network reliable?',
  answers: ['Yes', 'No'],
  right: 'No',
  notes: 'Wait for hands.',
};
const SECOND_QUESTION = { question: 'Is latency zero?', answers: ['Yes', 'No'], right: 'No' };

async function classWithRemote(steps: readonly object[] = [QUESTION, SECOND_QUESTION]) {
  const room = await openClass();
  const students = await room.join(2, { playsAlong: false });
  await room.teacher.order(({ plan }) => plan({ title: 'A plan', steps }));
  const remote = await Remote.scan(room);
  await remote.next('step');
  await students[0].reaches('ask');
  return { room, remote, students, phase: () => votedOf(room.server.roomState.lesson)!.phase };
}

test('the remote shows the notes, the next step and the votes, and its presses move the class', async () => {
  const { room, remote, students } = await classWithRemote();
  await students[0].act(({ netsplit }) => netsplit.lab.answer('No'));
  await room.until('a vote on the remote', () => remote.session.prompter!.votes?.answeredCount === 1);
  expect(remote.session.prompter).toMatchObject({
    title: QUESTION.question,
    planItem: { number: 1, count: 2, notes: QUESTION.notes },
    upcomingTitle: SECOND_QUESTION.question,
    votes: { expectedCount: 2 },
  });
  await remote.next('answers');
  await students[1].reaches('answers');
  await remote.tap('back');
  expect(remote.session.prompter!.controls.next!.kind).toBe('forward');
  await room.teacher.reaches('ask');
});

test('a double tap makes one move, whether or not the first has been answered', async () => {
  const { room, remote, phase } = await classWithRemote();
  await remote.offers('answers');
  await remote.act((session) => Promise.all([session.press('next'), session.press('next')]));
  await remote.tap('next');
  await room.pass(3_000);
  expect(phase()).toBe('answers');
});

test('cutting a round short takes a second tap, which the remote asks for', async () => {
  const { room, remote, phase } = await classWithRemote([{ lab: 'how-long' }]);
  for (const kind of ['answers', 'play', 'stop waiting'] as const) await remote.next(kind);
  await room.pass(CONFIRMATION_MS.min);
  const hurried = () => teamLabOf(room.server.roomState.lesson)!.hurried;
  expect([remote.session.prompter!.controls.confirmation, hurried()]).toMatchObject([{ isForNext: true }, []]);
  await remote.tap('next');
  await room.until('the hurry', () => hurried().length > 0, 3_000);

  await remote.next('end early');
  await room.pass(CONFIRMATION_MS.min);
  expect([remote.session.prompter!.controls.confirmation, phase()]).toMatchObject([{ isForNext: true }, 'play']);
  await remote.tap('next');
  await room.until('the result', () => phase() === 'result', 3_000);
});

test('a remote that is cut off says so, keeps the notes, and sends no press later', async () => {
  const { room, remote, phase } = await classWithRemote();
  await remote.offers('answers');
  remote.line.cut();
  await remote.tap('next');
  await remote.is('cut off');
  await remote.tap('next');
  expect(remote.session.prompter!.planItem!.notes).toBe(QUESTION.notes);
  remote.line.mend();
  await remote.is('connected');
  await room.pass(3_000);
  expect(phase()).toBe('ask');
});

test('a socket that has gone silent is replaced', async () => {
  const { room, remote } = await classWithRemote();
  const [silent] = remote.line.sockets;
  remote.line.hold();
  await remote.is('cut off');
  remote.line.loseHeld();
  await remote.is('connected');
  await room.pass(1_000);
  expect([...remote.line.sockets].map((socket) => socket === silent)).toEqual([false]);
});

test('a locked phone asks nothing, and catches up as soon as it wakes', async () => {
  const { room, remote } = await classWithRemote();
  await remote.setLocked(true);
  await room.teacher.next('answers');
  await room.pass(60_000);
  expect(remote.session.prompter!.controls.next!.kind).toBe('answers');
  await remote.setLocked(false);
  await room.until('an answer', () => remote.session.contact.status !== 'connecting', 900);
  expect([remote.session.contact.status, remote.session.prompter!.controls.next!.kind]).toEqual(['connected', 'play']);
});

test('while the laptop sleeps the remote says so, and it works again afterwards', async () => {
  const { room, remote, students } = await classWithRemote();
  room.closeLaptop();
  expect(await remote.is('refused')).toMatchObject({ refusal: { code: 'no-lead' } });
  await room.pass(120_000);
  room.openLaptop();
  await remote.is('connected');
  await remote.next('answers');
  await students[0].reaches('answers');
});

test('a revoked remote is out for good, and the new link works', async () => {
  const { room, remote, students } = await classWithRemote();
  await room.teacher.act(({ session }) => session.changeSettings({ remoteRevocations: 1 }));
  expect(await remote.is('out')).toMatchObject({ refusal: { code: 'remote-revoked' } });
  await room.pass(3_000);
  expect(remote.line.sockets.size).toBe(0);
  await (await Remote.scan(room)).next('answers');
  await students[0].reaches('answers');
});

test('the remote hides words and students, and its list stays in place', async () => {
  const { room, remote, students } = await classWithRemote();
  const [rude, other] = students;
  const insult = { by: rude.id, text: 'an insult' };
  await room.teacher.act(({ session }) => (session.wordsOnScreen = () => [insult]));
  await remote.act((session) => session.listWords());
  await room.teacher.act(({ session }) => (session.wordsOnScreen = () => []));
  await remote.act((session) => session.hide(session.hideables![0]!));
  for (const madeUp of [
    { by: other.id, words: 'never written' },
    { by: room.teacher.id, words: null },
  ]) {
    await remote.act((session) => session.hide(madeUp));
    expect(remote.session.hidingProblem).toContain('Update');
  }
  await remote.act((session) => session.hide({ by: other.id, words: null }));
  await room.pass(1_000);
  expect(room.server.roomState.choices.hidden).toMatchObject({ words: [insult], authors: [other.id] });
  expect(remote.session.hideables!.filter(({ isHidden }) => isHidden)).toMatchObject([
    { name: rude.name, words: insult.text },
    { by: other.id, words: null },
  ]);
});

test('the remote has the handbook’s notes for each phase of a lab', async () => {
  const { before, temptations, precisely, objection, discussion } = HANDBOOK.get('did-it-arrive')!;
  const { room, remote } = await classWithRemote([{ lab: 'did-it-arrive' }]);
  const texts = [
    before.knowledge,
    Object.values(temptations)[0]!,
    precisely.arranged,
    objection.answer,
    discussion[1].answer,
  ];
  const shown = async () => {
    await room.pass(2_000);
    return texts.flatMap((text, i) => (remote.session.prompter!.labNotes.join().includes(text) ? i : []));
  };
  expect(await shown()).toEqual([0]);
  await remote.next('answers');
  expect(await shown()).toEqual([1]);
  await remote.next('play');
  await room.teacher.reaches('play');
  expect(await shown()).toEqual([2]);
  await room.teacher.playWithoutWaiting();
  expect(await shown()).toEqual([3]);
  await room.teacher.skipResult();
  expect(await shown()).toEqual([4]);
});
