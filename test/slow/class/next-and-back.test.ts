import { describe, expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { CONFIRMATION_MS, PAUSE_MS } from '#src/lesson/lead/next-and-back.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import { CLASS_LABS } from '#src/lesson/plan/plan.ts';

/** What ‘Next’ and ‘Back’ do, by the clicker's keys. */

const QUESTION = { question: 'Is the network reliable?', answers: ['Yes', 'No'], right: 'No' };

describe('whatever is open goes to its end, and then the plan or the course goes on', () => {
  test('a lab without a plan is followed by the next one of the course', async () => {
    const room = await openClass();
    const { teacher } = room;
    await room.join(2);
    await teacher.startLab(TEAM_LABS[0]!.name);
    const { unfolding } = await teacher.reaches('result');
    await teacher.next('unfold');
    await teacher.back();
    expect(teacher.shows.activity).toMatchObject({ phase: 'result', unfolding: { index: 0 } });
    await teacher.next('forward');
    for (let shown = 2; shown < unfolding!.count; shown++) await teacher.next('unfold');
    await teacher.next('step');
    expect(teacher.shows.activity).toMatchObject({ name: TEAM_LABS[1]!.name, phase: 'ask' });
  });

  test('a plan that is chosen during a lab begins after it', async () => {
    const room = await openClass();
    const { teacher } = room;
    await room.join(2);
    await teacher.startLab(TEAM_LABS[0]!.name);
    await teacher.order(({ plan }) => plan({ title: 'Later', steps: [QUESTION] }));
    await teacher.skipResult();
    await teacher.next('step');
    expect(teacher.shows).toMatchObject({ plan: { itemIndex: 0 }, activity: { question: QUESTION.question } });
  });

  test('a plan goes through a question, an example, a puzzle and the live class, and ‘Back’ leaves the phones alone', async () => {
    const room = await openClass();
    const { teacher } = room;
    const [student] = await room.join(1);
    const steps = [QUESTION, { example: 'slow-clock' }, { puzzle: 'did-it-arrive' }, { watch: 'leader' }];
    await teacher.order(({ plan }) => plan({ title: 'A bit of everything', steps }));
    const onPhone = async () => {
      await room.pass(1_500);
      const { activity, exercise, live } = student.shows;
      return activity?.phase ?? exercise?.kind ?? (live && teacher.shows.live!.activity.lens);
    };
    const forwards = [];
    await room.until('the plan', () => teacher.nextButton);
    while (teacher.nextButton !== null) forwards.push(await teacher.next().then(onPhone));
    // The live class takes three presses: to open it, to split it and to heal it. The last one saves the lesson.
    const live = Array(3).fill('leader');
    expect(forwards).toEqual(['ask', 'answers', 'result', 'example', 'merged example', 'puzzle', ...live, null, null]);
    await teacher.back();
    expect([teacher.shows.exercise?.kind, teacher.controls!.back, await onPhone()]).toEqual(['puzzle', null, null]);
  });

  test('the board’s labs go on while a plan hasn’t begun, and then the plan begins', async () => {
    const room = await openClass();
    const { teacher } = room;
    const [student] = await room.join(2);
    await teacher.choose({ do: 'open', item: { watch: 'board' } });
    await teacher.reaches('ask');
    await teacher.order(({ plan }) => plan({ title: 'Later', steps: [QUESTION] }));
    await room.pass(5_000);
    for (const name of CLASS_LABS) {
      await teacher.startRound();
      expect((await teacher.playClassSteps(0)).name).toBe(name);
      await teacher.click('last slide');
      if (name !== CLASS_LABS.at(-1)) await teacher.next('sequel');
    }
    expect(teacher.shows.plan!.itemIndex).toBe(-1);
    await teacher.next('step');
    await student.reaches('ask');
  });
});

test('ending a round early takes two presses with a pause between them, and the next one skips nothing', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.startLab('eight-fallacies');
  await room.pass(PAUSE_MS);
  for (const gapMs of [CONFIRMATION_MS.max + 300, ...Array<number>(10).fill(CONFIRMATION_MS.min / 2)])
    await teacher.choose('end early').then(() => room.pass(gapMs));
  expect([teacher.shows.activity!.phase, teacher.controls!.confirmation !== null]).toEqual(['play', true]);
  await room.pass(CONFIRMATION_MS.min);
  await teacher.choose('end early');
  const { round } = await teacher.reaches('result');
  await room.pass(PAUSE_MS / 2);
  await teacher.press('PageDown');
  await room.pass(2_000);
  expect(teacher.shows.activity).toMatchObject({ round, phase: 'result', isDisturbed: true, unfolding: { index: 0 } });
});

test('the teacher can go on without a student who doesn’t choose, and the round isn’t spoilt', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(7, { playsAlong: false });
  await teacher.startLab('how-long');
  await teacher.next('stop waiting');
  await room.until('nobody who is waited for', () => teacher.shows.activity!.awaitedNames.length === 0, 2_000);
  expect(await teacher.reaches('result')).toMatchObject({ isDisturbed: false });
});

test('PRESS-1 a press of a button that is no longer on offer is dropped', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.order(({ plan }) => plan({ title: 'One question', steps: [QUESTION] }));
  await teacher.next('step');
  await teacher.offers('answers');
  // The page hasn't been drawn between these two.
  await teacher.act(({ netsplit, session }) => netsplit.teacher.next().then(() => session.press('next')));
  await room.pass(2_000);
  expect(teacher.shows.activity!.phase).toBe('answers');
});

test('‘End it now’ keeps the result of a round that has just ended by itself', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.startLab('did-it-arrive');
  await teacher.reaches('result');
  await teacher.choose('end early');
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
  await teacher.choose({ do: 'open', item: { lab: 'no-such-lab' } });
  await room.until('a complaint', () => teacher.controls!.problem?.includes('no-such-lab'));
  await teacher.choose({ do: 'open', item: { watch: 'board' } });
  await teacher.offers('answers');
  expect(teacher.controls!.problem).toBeNull();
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
  expect([teacher.shows.activity, teacher.controls!.waitsFor]).toEqual([null, 'a download']);
});

test('a wall from before ‘Play’ doesn’t skip a class lab’s first step', async () => {
  const room = await openClass();
  const ids = (await room.join(4, { playsAlong: false })).map(({ id }) => id);
  await room.teacher.order(({ open }) => open('the-sides-disagree'));
  await room.teacher.order(({ partition }) => partition([ids.slice(0, 2), ids.slice(2)]));
  await room.teacher.startRound();
  expect((await room.teacher.offers('class step')).label).toBe('Split in two');
});
