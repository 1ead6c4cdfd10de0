import { describe, expect, test } from 'vitest';
import { CONFIRM_WITHIN_MS, RESULT_GUARD_MS } from '#client/pages/teacher/presenting/clicker.svelte.ts';
import { STEPS } from '#src/lesson/board-scene/steps.ts';
import { LABS } from '#src/course/contents.ts';
import { shownScene } from '#src/room/shown-scene.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** What ‘Next’ and ‘Back’ do, by the clicker's keys. */

const QUESTION = { question: 'Is the network reliable?', answers: ['Yes', 'No'], right: 'No' };

describe('MOVE-1 whatever is open goes to its end, and then the plan or the course goes on', () => {
  test('a lab without a plan is followed by the next one of the course', async () => {
    const room = await openClass();
    const { teacher } = room;
    await room.join(2);
    await teacher.startLab(LABS[0]!.name);
    const { unfolding } = await teacher.reaches('result');
    await teacher.next('unfold');
    await teacher.back();
    expect(teacher.shows.activity).toMatchObject({ phase: 'result', unfolding: { index: 0 } });
    for (const _step of unfolding!.steps.slice(1)) await teacher.next('unfold');
    await teacher.next('step');
    expect(teacher.shows.activity).toMatchObject({ name: LABS[1]!.name, phase: 'ask' });
    expect(teacher.clicker.backMove).toBeNull();
  });

  test('a plan that is chosen during a lab begins after it', async () => {
    const room = await openClass();
    const { teacher } = room;
    await room.join(2);
    await teacher.startLab(LABS[0]!.name);
    await teacher.order(({ plan }) => plan({ title: 'Later', steps: [QUESTION] }));
    await teacher.skipResult();
    await teacher.next('step');
    expect(teacher.shows).toMatchObject({ plan: { itemIndex: 0 }, activity: { question: QUESTION.question } });
  });

  test('a plan goes through a question, an example, a puzzle and free play, and back again', async () => {
    const room = await openClass();
    const { teacher } = room;
    const [student] = await room.join(1);
    const steps = [QUESTION, { example: 'slow-clock' }, { puzzle: 'did-it-arrive' }, { watch: 'gossip' }];
    await teacher.order(({ plan }) => plan({ title: 'A bit of everything', steps }));
    const onPhone = async () => {
      await room.pass(1_500);
      const { activity, exercise, watching } = student.shows;
      return activity?.phase ?? exercise?.kind ?? watching;
    };
    const forwards = [];
    await room.until('the plan', () => teacher.clicker.nextMove);
    while (teacher.clicker.nextMove !== null) forwards.push(await teacher.next().then(onPhone));
    expect(forwards).toEqual(['ask', 'answers', 'result', 'example', 'merged example', 'puzzle', 'gossip', null]);
    const backwards = [];
    while (teacher.clicker.backMove !== null) backwards.push(await teacher.back().then(onPhone));
    expect(backwards).toEqual(['gossip', 'puzzle', 'example', 'ask', null]);
  });

  test('the board’s scene goes on while a plan hasn’t begun, and ends on the free board', async () => {
    const room = await openClass();
    const { teacher } = room;
    const [student] = await room.join(2);
    await teacher.press('m');
    await teacher.order(({ plan }) => plan({ title: 'Later', steps: [QUESTION] }));
    await room.pass(5_000);
    for (const _step of STEPS) await teacher.next('scene');
    await room.until('the free board', () => student.shows.watching === 'board' && student.shows.scene === null);
    expect(teacher.shows.plan!.itemIndex).toBe(-1);
    await teacher.next('step');
    await student.reaches('ask');
  });

  test('the clicker leaves the scene alone while the projector shows something else', async () => {
    const room = await openClass();
    const { teacher } = room;
    await room.join(2);
    await teacher.press('m');
    await teacher.offers('scene');
    await teacher.press('t');
    await teacher.press('PageDown');
    await room.pass(2_000);
    expect(room.server.roomState.choices.boardScene!.step).toBe(0);
  });
});

test('MOVE-2 ending a round early takes two presses in quick succession, and the next one skips nothing', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.startLab('eight-fallacies');
  await teacher.next('end early');
  await room.pass(CONFIRM_WITHIN_MS + 100);
  await teacher.next('end early');
  expect([teacher.shows.activity!.phase, teacher.clicker.isConfirming]).toEqual(['play', true]);
  await teacher.press('PageDown');
  const { round } = await teacher.reaches('result');
  await room.pass(RESULT_GUARD_MS / 2);
  await teacher.press('PageDown');
  await room.pass(2_000);
  expect(teacher.shows.activity).toMatchObject({ round, phase: 'result', isDisturbed: true, unfolding: { index: 0 } });
});

test('MOVE-2 one press goes on without a student who doesn’t choose, and the round isn’t spoilt', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(7, { playsAlong: false });
  await teacher.startLab('how-long');
  await teacher.next('stop waiting');
  await room.until('nobody who is waited for', () => teacher.shows.activity!.awaitedNames.length === 0, 2_000);
  expect(await teacher.reaches('result')).toMatchObject({ isDisturbed: false });
});

test('MOVE-3 a press for a move that is no longer on offer is dropped', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.order(({ plan }) => plan({ title: 'One question', steps: [QUESTION] }));
  await teacher.next('step');
  const seen = await teacher.offers('answers');
  await teacher.order(({ next }) => next());
  await teacher.act(({ session }) => session.move('next', seen));
  expect(teacher.shows.activity!.phase).toBe('answers');
  await teacher.order(({ back }) => back());
  expect(teacher.shows.activity!.phase).toBe('ask');
});

test('‘End it now’ keeps the result of a round that has just ended by itself', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.startLab('did-it-arrive');
  await teacher.reaches('result');
  await teacher.act(({ session }) => session.activity.endRound());
  await room.pass(1_000);
  expect(teacher.shows.activity?.phase).toBe('result');
});

test('notes that were shown for one plan are closed for the next', async () => {
  const room = await openClass();
  const { teacher } = room;
  async function choose(title: string | null): Promise<void> {
    await teacher.order(({ plan }) => plan(title === null ? null : { title, steps: [QUESTION] }));
    await room.pass(1_000);
  }
  const { presenter } = teacher.content.pageState;
  await choose('First');
  await teacher.press('n');
  expect(presenter.showsSpeakerNotes).toBe(true);
  await choose(null);
  await choose('Second');
  expect(presenter.showsSpeakerNotes).toBe(false);
});

test('a move that has failed isn’t complained about once the class is somewhere else', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(2);
  await teacher.act(({ pageState }) => pageState.clicker.request.track(Promise.resolve('No answer.')));
  expect(teacher.clicker.problem).toBe('No answer.');
  await teacher.act(({ session }) => session.scene.open());
  await teacher.offers('scene');
  expect(teacher.clicker.problem).toBeNull();
});

test('a page that is still loading its result doesn’t offer to skip it', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.order(({ plan }) => plan({ title: 'Two steps', steps: [{ lab: 'did-it-arrive' }, QUESTION] }));
  for (const kind of ['step', 'answers', 'play'] as const) await teacher.next(kind);
  await teacher.reaches('result');
  await teacher.reload();
  teacher.page.stallDownloads(/labs\/did-it-arrive/);
  await room.until('the plan', () => teacher.shows.plan && teacher.shows.phase.status === 'inside');
  expect([teacher.shows.activity, teacher.clicker.isBusy]).toEqual([null, true]);
});

test('on the free board the clicker does nothing, and the console’s ‘next’ opens the scene', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.order(({ choose }) => choose({ watching: 'board' }));
  await teacher.press('PageDown');
  await room.pass(1_000);
  expect(shownScene(teacher.shows.roomState.choices)).toBeNull();
  await teacher.order(({ next }) => next());
  expect(shownScene(teacher.shows.roomState.choices)).toMatchObject({ step: 0 });
});
