import { readFile } from 'node:fs/promises';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { FIRST_LESSON } from '#src/course/bundled-plans.ts';
import { CHAPTERS, whyNoWhatIf } from '#src/course/contents.ts';
import { CHOICES } from '#src/course/first-lesson-ending.ts';
import { term } from '#src/course/glossary.ts';
import { entryOf } from '#src/course/handbook/entries.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { LENSES, LIST_ENGINES } from '#src/room/live/live-class.ts';
import { serveGallery } from '../../gallery/serve.ts';
import { packStill, unpackStill } from '../../gallery/still.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import type { ServedPage } from '../../support/browsers/served-page.ts';
import { sample } from '../../support/sample.ts';
import { SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';
import { castOf } from '../../support/simulated/told-rounds.ts';
import { faultsOn } from '../../support/tabs/camera.ts';
import { BOARD, LAB, LIVE, START, STUDENT, TEACHER, WHAT_IF } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { button, faces, press } from '../../support/tabs/press.ts';
import { until } from '../../support/until.ts';
import { add, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student, TeacherWindow } from '../../support/virtual/virtual-class.ts';
import { courseClassLab } from '../../support/simulated/course-lab.ts';
import { tries } from '../../support/tries.ts';

const oneList = await courseClassLab('one-list-two-sides');

/** What the real components draw at moments of a virtual lesson. No test here waits for a round in real time. */

const SMALL = { width: 1280, height: 720 };
const LARGE = { width: 1920, height: 1080 };

let gallery: ServedPage;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  gallery = await serveGallery();
  browser = await launchBrowser();
  page = await (await browser.newContext({ viewport: SMALL, reducedMotion: 'reduce' })).newPage();
  await page.goto(gallery.url);
});

afterAll(async () => {
  await browser?.close();
  await gallery?.close();
});

/** Shows in the gallery's page what this tab shows now. */
const draw = (tab: Pick<TeacherWindow | Student, 'still'>) =>
  page.evaluate((packed) => globalThis.showStillInGallery(packed), tab.still());

async function savedLesson(save = (): Promise<unknown> => press(page, TEACHER.saveLesson)): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), save()]);
  const html = await readFile(await download.path(), 'utf8');
  return html.slice(html.indexOf('<body>')).replace(/\s+/g, ' ');
}

/** The smallest text of the slide, and its heading's lines, as if the projector had 1280×720 pixels. */
const measureSlide = () =>
  page.locator('.slide').evaluate((slide) => {
    const sizes = [...slide.querySelectorAll('text, p, li')].map((element) => {
      const fontPx = parseFloat(getComputedStyle(element).fontSize);
      const svg = element.closest('svg');
      if (svg === null) return fontPx;
      const [box, drawn] = [svg.getBoundingClientRect(), svg.viewBox.baseVal];
      return (fontPx * Math.min(box.width / drawn.width, box.height / drawn.height) * 1_280) / innerWidth;
    });
    const heading = slide.querySelector<HTMLElement>(':not(.idea) > h2');
    const lines = heading ? heading.offsetHeight / parseFloat(getComputedStyle(heading).lineHeight) : 0;
    return { minPx: Math.min(...sizes), lines: Math.round(lines), heading: heading?.textContent };
  });

async function giveLongNames(students: readonly Student[]): Promise<void> {
  const cast = castOf(
    students.map(({ id }) => id),
    true,
  );
  for (const [i, student] of students.entries())
    await student.act(({ session }) => session.rename(`${cast[i]!.name.slice(0, -1)}${i}`));
}

async function fitsBothProjectors(): Promise<void> {
  const faults = async () => {
    const { minPx, lines, heading } = await measureSlide();
    const seen = await faultsOn(page, 'projector');
    return [
      ...seen,
      ...(minPx < 23 ? [`${minPx} px below ${heading}`] : []),
      ...(lines > 2 ? [`too long: ${heading}`] : []),
    ];
  };
  for (const size of page.viewportSize()!.width === SMALL.width ? [SMALL, LARGE] : [LARGE, SMALL]) {
    await page.setViewportSize(size);
    await until(
      async () => (await faults()).length === 0,
      { what: 'a slide without a fault', deadlineMs: 8_000 },
      faults,
    );
  }
}

const isInFirstChapter = (name: string) => CHAPTERS[0]!.labs.some((lab) => lab.name === name);

/** CI draws the first lesson's labs, and one other. `simulation/slides.test.ts` lays out all, without a browser. */
const DRAWN_LABS = sample([...SIMULATED_LABS, oneList], ({ name }) => [isInFirstChapter(name) && name]);

test.for(DRAWN_LABS)('$name fits both projectors from its question to its idea, with long names', async (lab) => {
  const room = await openClass();
  const { teacher } = room;
  await giveLongNames(await room.join(7));
  const check = async () => {
    // Slides are drawn from the snapshot alone, and copying the trace would take longer than checking them.
    await draw({ still: () => teacher.still({ hasTrace: false }) });
    await fitsBothProjectors();
  };
  const variants = lab.kind === 'teams' ? Object.values(lab.variants) : [];
  for (const settings of [{}, ...variants].slice(-tries(1, Infinity))) {
    await teacher.order(({ open }) => open(lab.name, settings));
    await room.pass(1_000);
    await check();
  }
  await teacher.order(({ open }) => open(lab.name));
  await teacher.next('answers');
  for (const _slide of lab.briefing ?? []) await teacher.next('brief').then(check);
  await teacher.next('play');
  await room.pass(1_000);
  await check();
  if (lab.kind === 'class') await teacher.playClassSteps(6_000);
  const { slides } = await teacher.reaches('result');
  for (const index of slides!.keys()) {
    if (index > 0) await teacher.next('unfold');
    await check();
  }
  await page.setViewportSize(SMALL);
});

test('each lens of a split live class fits the projector and a phone, with long names', async () => {
  const room = await openClass();
  const students = await room.join(7);
  await giveLongNames(students);
  const live = await VirtualLiveClass.open(room);
  const leader = await live.leaderAmong();
  const student = students.find((each) => each !== leader)!;
  await live.change({ do: 'split' });
  await live.isLinked();
  for (const each of students) await add(each);
  await room.pass(5_000);
  for (const lens of LENSES) {
    await live.look(lens);
    await draw({ still: () => room.teacher.still({ hasTrace: false }) });
    await sees(page, 'live-sentence');
    await fitsBothProjectors();
  }

  await live.change({ do: 'set', settings: { lens: 'merge', mayMove: true } });
  await room.pass(500);
  for (const each of students) await live.move(each, ({ move }) => move('umbrella'));
  await live.change({ do: 'heal' });
  await live.comesToRest();
  for (const why of [null, ...LIST_ENGINES]) {
    await live.change({ do: 'set', settings: { why } });
    await draw({ still: () => room.teacher.still({ hasTrace: false }) });
    await sees(page, 'live-sentence');
    await fitsBothProjectors();
  }

  const { name } = (await live.leaderAmong()).shows.self;
  await room.pass(1_000);
  await page.setViewportSize({ width: 375, height: 553 });
  await draw(student);
  await sees(page, 'own-live-sentence');
  const lastButton = (await button(page, LIVE.toFront('umbrella')).boundingBox())!;
  expect(lastButton.y + lastButton.height).toBeLessThanOrEqual(553);
  // A long name is shortened, so that the term stays in sight.
  const beginning = name === student.shows.self.name ? 'You' : name.slice(0, 3);
  expect(await part(page, 'own-live-leader').textContent()).toMatch(new RegExp(`${beginning}.*in term \\d+`));
  expect(await faultsOn(page, 'phone')).toEqual([]);
  await page.setViewportSize(SMALL);
});

test('the live class’s text fits the projector, while the class is split and once it has merged', async () => {
  const room = await openClass();
  const students = await room.join(4, { playsAlong: false });
  await giveLongNames(students);
  const live = await VirtualLiveClass.open(room);
  await live.change({ do: 'set', settings: { shares: 'text', lens: 'merge' } });
  await live.change({ do: 'split' });
  await live.isLinked();
  for (const [i, student] of students.entries())
    await student.act(({ netsplit }) => netsplit.board.type(TEXT_KEY, 0, `Sentence ${i} is mine. `));
  await room.pass(5_000);
  await draw({ still: () => room.teacher.still({ hasTrace: false }) });
  const sides = page.getByRole('article', { name: LIVE.textOfSide });
  for (const side of [sides.first(), sides.nth(1)]) await side.locator('.parts').waitFor();
  await fitsBothProjectors();

  await live.change({ do: 'heal' });

  await room.pass(10_000);
  await draw({ still: () => room.teacher.still({ hasTrace: false }) });
  await sees(page.getByRole('article', { name: BOARD.lastWriteWins }), 'verdict-lost');
  for (const name of ['Yjs', 'Automerge']) await sees(page.getByRole('article', { name }), 'verdict-kept');
  await fitsBothProjectors();
  await page.setViewportSize(SMALL);
});

test('a phone only says whether its answer was right once the projector has told it', async () => {
  const room = await openClass();
  const [student] = await room.join(1, { playsAlong: false });
  await room.teacher.order(({ open }) => open('two-generals'));
  const { answers } = await student.reaches('ask');
  await student.act(({ session }) => session.answer(answers[0]!));
  for (const kind of ['answers', 'play'] as const) await room.teacher.next(kind);
  await student.reaches('result');
  await draw(student);
  await sees(page, 'untold');
  expect(await part(page, 'own-answer').count()).toBe(0);

  await room.teacher.skipResult();

  await room.pass(1_000);
  await draw(student);
  await sees(page, 'own-answer');
});

test('a result with slides names what was broken', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [student] = await room.join(1);
  await teacher.startLab('traitors');
  const { broken } = await teacher.reaches('result');
  await student.reaches('result');
  for (const tab of [teacher, student]) {
    await draw(tab);
    await part(page, tab === teacher ? 'result-step' : 'untold').waitFor({ state: 'attached' });
    expect(await part(page, 'broken-properties').count()).toBe(0);
    // What a student's own code has broken gives no answer away.
    const still = unpackStill(tab.still());
    Object.assign(still.snapshot.activity!, { sharedBy: student.name, ownCode: { problem: null } });
    await draw({ still: () => packStill(still) });
    await sees(page, 'broken-properties', ...broken);
  }

  await teacher.skipResult();

  const disturbed = unpackStill(teacher.still());
  Object.assign(disturbed.snapshot.activity!, { isDisturbed: true });
  await draw({ still: () => packStill(disturbed) });
  await sees(page, 'broken-properties', ...broken);
  await draw(teacher);
  await press(page, LAB.details);
  await sees(page, 'broken-properties', ...broken);
});

test('a plain face stands in for one that can’t be fetched, until the server is back', async () => {
  const room = await openClass();
  await room.join(2);
  await room.pass(1_000);
  const fresh = await browser.newPage({ viewport: SMALL });
  await fresh.clock.install();
  await fresh.route('**/faces-*/*', (route) => route.abort());
  await fresh.goto(gallery.url);
  await fresh.evaluate((packed) => globalThis.showStillInGallery(packed), room.teacher.still());
  await sees(fresh, 'plain-face');
  await fresh.locator('image').first().waitFor({ state: 'detached' });

  await fresh.unrouteAll();
  await fresh.clock.fastForward('01:00');

  await part(fresh, 'plain-face').first().waitFor({ state: 'detached' });
  expect(await fresh.locator('image').count()).toBeGreaterThan(0);
  await fresh.close();
});

test('behind a lab’s slide are the faces of its players, with their roles', async () => {
  const room = await openClass();
  await room.teacher.startLab('two-generals');
  await room.pass(1_000);
  await draw(room.teacher);

  await press(page, LAB.showClass);

  const players = room.teacher.shows.activity!.groups.flat();
  expect(players.length).toBeGreaterThan(0);
  for (const { name, roleTitle } of players)
    await faces(page)
      .getByRole('button', { name: TEACHER.node(name) })
      .filter({ hasText: roleTitle })
      .waitFor();
});

describe('phones that sleep', () => {
  test('they are counted', async () => {
    const room = await openClass();
    const [sleeper] = await room.join(3, { playsAlong: false });

    sleeper.sleep();

    await room.pass(5_000);
    await draw(room.teacher);
    await sees(page, 'awake-and-asleep', 2, 1);
  });

  test('they are named apart from those who are still thinking, in a round, and after it', async () => {
    const room = await openClass();
    const { teacher } = room;
    const [thinker] = await room.join(1, { playsAlong: false });
    const [sleeper] = await room.join(1);
    sleeper.sleep();
    await teacher.order(({ open }) => open('two-generals'));
    await room.pass(2_000);
    await draw(teacher);
    await sees(page, 'sleepers', sleeper.name);
    await sees(page, 'missing-answers', thinker.name);
    expect(await part(page, 'missing-answers', sleeper.name).count()).toBe(0);

    sleeper.wake();
    await room.until('all awake', () => teacher.stateOf(sleeper) === 'joined');
    await teacher.next('answers');
    await teacher.next('play');
    sleeper.sleep();
    await room.until('a sleeping player', () => teacher.shows.activity!.sleeperNames.length > 0);
    await draw(teacher);
    await sees(page, 'sleeping-players', sleeper.name);
    await teacher.reaches('result');
    await draw(teacher);
    // The sleeper's partner couldn't go on either, so nobody is named.
    await sees(page, 'dropouts', 'teams');
  });
});

test('the projector counts who has moved and shows who is unplugged, and phones say why they are out', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [thinker, quitter] = await room.join(2, { playsAlong: false });
  await room.join(7);
  await teacher.startLab('how-long');
  await teacher.reaches('play');
  await room.pass(10_000);
  await draw(thinker);
  expect(
    await page
      .getByRole('timer')
      .or(page.getByRole('switch', { name: STUDENT.plug }))
      .count(),
  ).toBe(0);
  await quitter.act(({ session }) => session.unplug());
  await room.until('the plug', () => teacher.shows.activity!.unpluggedNames.length > 0);
  await draw(teacher);
  await sees(page, 'moved', '6 of 8');
  await sees(page, 'unplugged-players', quitter.name);
  await room.until('a round without it', () => quitter.shows.activity!.leftRound);
  await draw(quitter);
  await part(page, 'left-round').waitFor();
});

test('a round on the board says that the teacher has cut in, and its details show what was lost', async () => {
  const room = await openClass();
  const { teacher } = room;
  const ids = (await room.join(4)).map(({ id }) => id);
  await teacher.startLab('count-the-goals');
  await teacher.order(({ partition }) => partition([ids.slice(0, 2), ids.slice(2)]));
  await teacher.order(({ heal }) => heal());
  await draw(teacher);
  await part(page, 'disturbed').waitFor({ state: 'attached' });

  const { result } = await teacher.reaches('result');
  await draw(teacher);
  await press(page, LAB.details);
  await words(page, result!).first().waitFor();
  const rowOf = (engine: string) =>
    page.getByRole('region', { name: BOARD.goals }).getByRole('article', { name: engine, exact: true });
  const [lww, counter] = teacher.shows.activity!.focus!.comparedEngines.map(({ name }) => rowOf(name!));
  await sees(lww!, 'verdict-lost');
  await counter!.locator('.parts').waitFor();
  expect(await counter!.locator('del').count()).toBe(0);
  expect(await savedLesson()).toMatch(/aria-label="goals"[^]*<del /);
});

test('the projector says who has pulled a plug, in a class lab, on the start page and among the faces', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [ada, ben] = await room.join(4);
  await teacher.order(({ choose }) => choose({ studentsMayUnplug: true }));
  // Opening the lab would end the pull, so that comes first.
  await teacher.startLab('the-sides-disagree');
  await room.isFullMesh();
  expect(await ada.act(({ session }) => session.unplugClassmate(ben.id))).toBeNull();
  await room.pass(1_000);
  await draw(teacher);
  await button(page, LAB.anyNext).waitFor();
  await sees(page, 'pulled-plug', ada.name, ben.name);

  await teacher.order(({ close }) => close());

  await room.pass(1_000);
  await draw(teacher);
  await button(page, START.network).waitFor();
  await sees(page, 'pulled-plug', ada.name, ben.name);
  await press(page, START.network);
  await faces(page)
    .getByRole('button', { name: TEACHER.node(ben.name) })
    .filter({ hasText: ada.name })
    .waitFor();
});

test('in teams, a phone shows its own team’s result', async () => {
  const room = await openClass();
  await room.teacher.order(({ choose }) => choose({ inTeams: true }));
  const [student] = await room.join(12);
  await room.teacher.startLab('two-kings');
  await room.teacher.reaches('result');
  await room.teacher.skipResult();
  await room.pass(1_000);
  const { result } = await student.reaches('result');
  await draw(student);
  await sees(page, 'result-of-team', result!);
});

test('a lab without messages of its own says why it has no ‘What if?’', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [student] = await room.join(1);
  await teacher.startLab('one-lock-for-all');
  await teacher.reaches('result');
  await teacher.skipResult();
  await room.pass(1_000);
  for (const tab of [teacher, student]) {
    await draw(tab);
    if (tab === teacher) await press(page, LAB.details);
    await words(page, whyNoWhatIf('one-lock-for-all')!).waitFor();
    expect(await button(page, WHAT_IF.open).count()).toBe(0);
  }
});

test('PLAN-4 a plan ends with its lab’s term, and ‘Next’ saves the results, terms and a problem, but no speaker’s notes', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [student] = await room.join(1, { playsAlong: false });
  const asked = { question: 'Is it reliable?', answers: ['Yes', 'No'], right: 'No', why: 'Messages get lost.' };
  const notes = 'Ask the back row first.';
  const steps = [
    { ...asked, notes },
    { lab: 'did-it-arrive', settings: { remembers: true } },
  ];
  await teacher.order(({ plan }) => plan({ title: 'Week 3', steps }));
  await teacher.next('step');
  await student.reaches('ask');
  await student.act(({ session }) => session.answer('No'));
  await room.until('the answer', () => teacher.shows.activity!.answeredCount === 1);
  for (const kind of ['answers', 'play', 'step', 'answers', 'play'] as const) await teacher.next(kind);
  const { variant, result } = await teacher.playWithoutWaiting();
  await teacher.skipResult();
  await teacher.next('step');

  await draw(teacher);
  await sees(page, 'plan-over');
  await sees(page, 'lesson-idea', 'Deduplication');
  expect(await faultsOn(page, 'projector')).toEqual([]);
  await teacher.next('save');
  const saved = await savedLesson(() => draw(teacher));
  const forTheExam = [term('partial failure').definition, entryOf('did-it-arrive')!.problem.given];
  for (const text of [asked.question, '✓ No: 1', asked.why, variant!, result!, ...forTheExam])
    expect(saved).toContain(text);
  expect(saved).not.toContain(notes);
});

test('the first lesson ends on when to choose which, and the saved lesson says it, too', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.order(({ plan }) => plan({ ...FIRST_LESSON, steps: FIRST_LESSON.steps.slice(-1) }));

  for (const kind of ['step', 'answers', 'play', 'step'] as const) {
    await teacher.next(kind);
    await draw(teacher);
    await fitsBothProjectors();
  }

  for (const { when } of CHOICES) await sees(page, 'closing-choice', when);
  await teacher.next('save');
  const saved = await savedLesson(() => draw(teacher));
  for (const { when } of CHOICES) expect(saved).toContain(when);
  await page.setViewportSize(SMALL);
});
