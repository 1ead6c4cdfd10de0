import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { site } from '#client/route.ts';
import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { COURSE, LESSONS } from '#src/course/bundled-plans.ts';
import { LABS } from '#src/course/contents.ts';
import { sideOf } from '#src/lesson/lab-kit/class-play.ts';
import { CRDT_STEPS, type Law } from '#src/workshop/projects/build-crdt/steps.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { PHONE_SCREEN, Phone } from '../../support/phones/phone.ts';
import { ErrorProxy } from '../../support/phones/webkit/error-proxy.ts';
import { WebKit, whyNoWebKit } from '../../support/phones/webkit/webkit.ts';
import { REPOSITORY } from '../../support/repository.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { words } from '../../support/tabs/parts.ts';
import { labTitle, lessonOf, startRound } from '../../support/tabs/played-lab.ts';
import { playedPuzzle } from '../../support/tabs/played-puzzle.ts';
import { beginText, button, chooseLens, press, textOn } from '../../support/tabs/press.ts';
import { classRoundOn, clickThrough, slideOn } from '../../support/tabs/class-labs.ts';
import { click, ROUND_MS } from '../../support/tabs/taught-plan.ts';
import { PLAYS_ALL } from '../../support/tries.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { BOARD, EDITOR, HANDBOOK_PAGE, LAB, LIVE, LOBBY, REPLAY } from '../../support/tabs/controls.ts';

/** Half of a class has iPhones, and all browsers on those use WebKit. */

const PATIENT = { timeout: 60_000 };

/** What a library makes of the edits in the playground's first example. */
const MERGED = 'On Friday, bring cake.';

const BROKEN_LAW: Law = 'merging is idempotent';

/** A CSS selector, and a text that the element must have. */
type Sight = readonly [selector: string, text?: string];

interface Visit {
  /** The page's folder in `client/pages/`. */
  readonly folder: string;
  readonly path: string;
  readonly sight: Sight;
  /** Buttons that start the page's workers, sandbox or WebAssembly, each with what the page shows afterwards. */
  readonly clicks?: readonly (readonly [button: string, ...sights: Sight[]])[];
}

const rowOf = (engine: EngineName) => `article[aria-label="${ENGINE_WORDS[engine].name}"]`;

/** Every page but the student's, which has tests of its own. */
const VISITS: readonly Visit[] = [
  { folder: 'lobby', path: site.home, sight: ['main .about h1'] },
  // The first finding is about the connection to the server.
  { folder: 'lobby', path: site.check, sight: ['main ul > li.good:first-child'] },
  { folder: 'teacher', path: site.home, sight: ['#make'], clicks: [[LOBBY.makeRoom, ['[data-testid="empty-room"]']]] },
  { folder: 'teacher', path: site.home, sight: ['#make'], clicks: [[LOBBY.tryAlone, ['h2', '6 are here']]] },
  // No room has this key, and only the server can say so.
  { folder: 'remote', path: site.remote('ACDEFG', '0'.repeat(32)), sight: ['[data-testid="refusal-unknown-room"]'] },
  { folder: 'replay', path: site.replay, sight: ['main', REPLAY.open] },
  { folder: 'plan', path: site.plan, sight: ['main li', LESSONS[0]!.plan.title] },
  { folder: 'handbook', path: site.handbook('two-generals'), sight: ['main li button', HANDBOOK_PAGE.saveFirstSlide] },
  { folder: 'learn', path: site.learn, sight: ['[data-testid="course-progress"]', String(COURSE.steps.length)] },
  {
    folder: 'puzzles',
    path: `${site.puzzles}#empty-handed`,
    sight: ['[data-testid="puzzle-result-untouched"]', (await playedPuzzle('empty-handed')).result],
  },
  {
    folder: 'playground',
    path: site.playground,
    sight: ['main h2', EXAMPLES[0]!.title],
    clicks: [
      [BOARD.merge, [rowOf('crdt')]],
      [
        BOARD.allEngines,
        [`${rowOf('automerge')} [data-testid="verdict-kept"]`],
        [`${rowOf('loro')} [data-testid="verdict-kept"]`],
        [rowOf('automerge'), MERGED],
        [rowOf('loro'), MERGED],
      ],
    ],
  },
  { folder: 'write', path: site.write('two-generals'), sight: ['header h1', labTitle('two-generals')] },
  { folder: 'write', path: site.write('build-raft'), sight: ['.steps', RAFT_STEPS[0]!.title] },
  {
    folder: 'write',
    path: site.write('build-crdt'),
    sight: ['.steps', CRDT_STEPS[0]!.title],
    clicks: [[EDITOR.tryIt, ['[data-testid="broken-law"]', BROKEN_LAW]]],
  },
];

test('no page is left out of WebKit’s visits', () => {
  const entries = readdirSync(join(REPOSITORY, 'client', 'pages'), { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  expect(new Set(['student', ...VISITS.map(({ folder }) => folder)])).toEqual(new Set(folders));
});

const excuse = whyNoWebKit();

describe.skipIf(excuse !== null)(`WebKit, over plain http${excuse ? ` (skipped: ${excuse})` : ''}`, () => {
  const webkit = new WebKit();
  let classroom: Classroom;
  let proxy: ErrorProxy;

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
    proxy = await ErrorProxy.start(classroom.server.origin);
    await webkit.start(proxy);
  });
  afterAll(async () => {
    await webkit.stop();
    await proxy?.stop();
    await classroom?.close();
  });
  afterEach(async () => expect(await webkit.takeErrors()).toEqual([]));

  const open = (path: string) => webkit.goto(proxy.through(new URL(path, classroom.joinUrl).href));

  describe('a student without WebRTC, in a class of Chromiums', () => {
    let teacher: Teacher;
    let classmate: Student;
    const step = orderedSteps();

    beforeAll(async () => {
      teacher = await Teacher.in(classroom.browser, classroom.teachUrl, { reducedMotion: 'reduce' });
      const phone = await Phone.in(classroom.browser);
      await phone.scan(classroom.joinUrl);
      classmate = phone.student;
      await classmate.is('joined');
    });
    afterAll(async () => {
      for (const tab of [teacher, classmate]) await tab?.page.context().close();
    });

    step('it joins, is linked through the server, and has a disk', async () => {
      await open(classroom.joinUrl);
      await teacher.watches(2);
      await classmate.hasOpenLinks(1);
      await webkit.shows((await classmate.call('self')).name);
      const seen = await webkit.evaluate(() => ({
        vendor: navigator.vendor,
        width: innerWidth,
        isSecureContext,
        hasWebRtc: 'RTCPeerConnection' in window,
        paths: window.netsplit!.peers().map(({ path }) => path),
        disk: window.netsplit!.disk().state,
      }));
      const { width } = PHONE_SCREEN.viewport;
      expect(seen).toEqual({
        vendor: 'Apple Computer, Inc.',
        width,
        isSecureContext: false,
        hasWebRtc: false,
        paths: ['server'],
        disk: 'ready',
      });
    });

    /** Goes on to the lab's question, which WebKit answers, and then to its round. */
    async function predictAndPlay(lab: string): Promise<string> {
      const question = () =>
        webkit.evaluate(
          (name) => window.netsplit!.lab.state()?.name === name && window.netsplit!.lab.state()!.answers[1],
          lab,
        );
      const answer = await until(question, { what: `the question of ${lab}` });
      await webkit.press(answer);
      await until(async () => (await lessonOf(teacher))!.answered > 0, { what: 'WebKit’s answer' });
      await startRound(teacher);
      return answer;
    }

    /** No node picks for its student, so the round only ends if both phones' taps count. */
    async function tapToTheEnd(): Promise<Set<string>> {
      const offered = () => window.netsplit!.lab.state()?.choices[0]?.from[0]?.label;
      const tappers = new Set<string>();
      const playOn = async () => {
        const [inWebKit, inChromium] = [await webkit.evaluate(offered), await classmate.page.evaluate(offered)];
        if (inWebKit) await webkit.press(inWebKit).then(() => tappers.add('WebKit'));
        if (inChromium)
          await button(classmate.page, inChromium)
            .tap()
            .then(() => tappers.add('Chromium'));
        return webkit.evaluate(() => window.netsplit!.lab.state()?.own);
      };
      await webkit.shows(await until(playOn, { what: 'WebKit’s own result', everyMs: 500, deadlineMs: ROUND_MS }));
      return tappers;
    }

    async function goOnTo(lab: string): Promise<void> {
      await teacher.page.keyboard.press('End');
      await click(teacher, LABS.find(({ name }) => name === lab)!.title);
    }

    step(
      'it plays the first lab beside a phone with Chromium, both by their buttons, and sees its result',
      async () => {
        await teacher.order('choose', { choiceTime: 'unlimited' });
        await press(teacher.page, LAB.startFirstLesson);
        const answer = await predictAndPlay('spread-the-news');
        expect(await tapToTheEnd()).toEqual(new Set(['WebKit', 'Chromium']));
        expect((await lessonOf(teacher))!.result).toContain('After pulling, 7 had the news');
        expect(await webkit.evaluate(() => window.netsplit!.lab.state()?.chosen)).toBe(answer);
        await teacher.page.keyboard.press('End');
        await webkit.finds('[data-testid="own-answer"]', answer);
      },
    );

    if (PLAYS_ALL)
      step('it plays the other three labs of the first lesson', async () => {
        await goOnTo('who-knew-what');
        await predictAndPlay('who-knew-what');
        expect(await tapToTheEnd()).toContain('WebKit');

        await goOnTo('one-list-two-sides');
        await predictAndPlay('one-list-two-sides');
        const ownSide = sideOf(await classRoundOn(teacher), (await webkit.evaluate(() => window.netsplit!.self().id))!);
        for (const [side, next] of [
          ['blue', BOARD.pinkTurn],
          ['pink', BOARD.heal],
        ] as const) {
          if (side === ownSide) {
            await webkit.type('form input', 'lentils');
            await webkit.press(BOARD.add);
          } else {
            await classmate.page.getByRole('textbox').fill('rice');
            await press(classmate.page, BOARD.add);
          }
          await words(slideOn(teacher.page), side === ownSide ? 'lentils' : 'rice')
            .first()
            .waitFor();
          await clickThrough(teacher, next);
        }
        await webkit.shows(/(lost|kept) your ‘lentils’/);

        await goOnTo('one-decision');
        await predictAndPlay('one-decision');
        await tapToTheEnd();
        expect((await lessonOf(teacher))!.broken).toEqual([]);
      });

    step(
      'in the live class, it puts its thing on behind a partition, and has its classmate’s after the heal',
      async () => {
        await teacher.callConsole('close', []);
        await teacher.callConsole('plan', [null]);
        await teacher.watches(2);
        await press(teacher.page, LIVE.start);
        const state = () => webkit.evaluate(() => window.netsplit!.live.state());
        await expect
          .poll(state, PATIENT)
          .toMatchObject({ neighbours: { length: 1 }, replicas: { automerge: { length: 3 } } });
        await press(teacher.page, LIVE.split);
        await expect.poll(state, PATIENT).toMatchObject({ neighbours: [] });
        await webkit.click('button[aria-label^="Put the "]');
        await button(classmate.page, LIVE.ownThing).first().tap();
        await press(teacher.page, LIVE.heal);
        await expect.poll(state, PATIENT).toMatchObject({ replicas: { yjs: { length: 5 }, automerge: { length: 5 } } });
      },
    );

    step(
      'it writes in the live class’s text, reads what a classmate writes, and takes back its own last word',
      async () => {
        await beginText(teacher.page);
        await chooseLens(teacher.page, 'merge');
        await webkit.type('textarea', 'Hello from WebKit');
        await words(teacher.page, 'Hello from WebKit').first().waitFor(PATIENT);
        const note = textOn(classmate.page);
        await expect.poll(() => note.inputValue(), PATIENT).toBe('Hello from WebKit');
        await note.press('End');
        await note.pressSequentially(' and Chromium');
        const read = () => webkit.evaluate(() => document.querySelector('textarea')!.value);
        await expect.poll(read, PATIENT).toBe('Hello from WebKit and Chromium');
        await webkit.press(BOARD.undo);
        await expect.poll(() => note.inputValue(), PATIENT).toBe('Hello from  and Chromium');
      },
    );
  });

  test.for(VISITS)('it shows the $folder page from $path', async ({ path, sight, clicks = [] }) => {
    await open(path);
    await webkit.finds(...sight);
    for (const [label, ...sights] of clicks) {
      await webkit.press(label);
      for (const afterwards of sights) await webkit.finds(...afterwards);
    }
  });
});
