import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { site } from '#client/route.ts';
import { PHONE_SCREEN } from '../../support/phones/phone.ts';
import { StandInProxy } from '../../support/phones/webkit/stand-in-proxy.ts';
import { WebKit, whyNoWebKit } from '../../support/phones/webkit/webkit.ts';
import { REPOSITORY } from '../../support/repository.ts';
import { story } from '../../support/story.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf } from '../../support/tabs/played-lab.ts';
import { openFreeBoard, press } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

/** Half of a class has iPhones, and all browsers on those use WebKit. */

const PATIENT = { timeout: 60_000 };

interface Visit {
  /** The page's folder in `client/pages/`. */
  readonly folder: string;
  readonly path: string;
  readonly shows: string | RegExp;
  /** Buttons that start the page's workers, sandbox or WebAssembly, each with what the page shows afterwards. */
  readonly clicks?: readonly (readonly [button: string, shows: string | RegExp])[];
}

/** Every page but the student's, which has a story of its own. */
const VISITS: readonly Visit[] = [
  { folder: 'lobby', path: site.home, shows: 'Your class becomes a distributed system.' },
  { folder: 'lobby', path: site.check, shows: 'The connection to the server holds.' },
  { folder: 'teacher', path: site.home, shows: 'Teach a class', clicks: [['Make a room', 'Nobody is here yet.']] },
  { folder: 'teacher', path: site.home, shows: 'Teach a class', clicks: [['Try it alone', 'Class (6)']] },
  { folder: 'replay', path: site.replay, shows: 'Open a recording' },
  { folder: 'plan', path: site.plan, shows: 'A first lesson' },
  { folder: 'learn', path: site.learn, shows: 'Learn distributed systems by breaking them' },
  { folder: 'puzzles', path: `${site.puzzles}#empty-handed`, shows: 'Without a move: The shop sold Ada one ticket.' },
  {
    folder: 'playground',
    path: site.playground,
    shows: 'Merge playground',
    clicks: [
      ['Merge', 'Our CRDTs'],
      ['All ways of merging', /Automerge[^.]*On Friday, bring cake\..*Loro[^.]*On Friday, bring cake\./],
    ],
  },
  { folder: 'write', path: site.write('two-generals'), shows: 'Write it yourself: Two generals' },
  { folder: 'write', path: site.write('build-raft'), shows: 'Elect a leader' },
  {
    folder: 'write',
    path: site.write('build-crdt'),
    shows: 'Build a CRDT',
    clicks: [['Try it', 'This broke the law ‘merging is idempotent’.']],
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
  let proxy: StandInProxy;

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
    proxy = await StandInProxy.start(classroom.server.origin);
    await webkit.start(proxy);
  });
  afterAll(async () => {
    await webkit.stop();
    await proxy?.stop();
    await classroom?.close();
  });
  afterEach(async () => expect(await webkit.takeErrors()).toEqual([]));

  const open = (path: string) => webkit.goto(proxy.through(new URL(path, classroom.joinUrl).href));

  describe('a student in a class of Chromiums', () => {
    let teacher: Teacher;
    let classmate: Student;
    const step = story();

    beforeAll(async () => {
      teacher = await Teacher.in(classroom.browser, proxy.through(classroom.teachUrl), { reducedMotion: 'reduce' });
      classmate = await classroom.enter(proxy.through(classroom.joinUrl));
    });
    afterAll(async () => {
      for (const tab of [teacher, classmate]) await tab?.page.context().close();
    });

    step('it joins, is linked, and has a disk', async () => {
      await open(classroom.joinUrl);
      await teacher.watches(2);
      await classmate.hasOpenLinks(1);
      await webkit.shows((await classmate.call('self')).name);
      const seen = await webkit.evaluate(() => ({
        vendor: navigator.vendor,
        width: innerWidth,
        isSecureContext,
        disk: window.netsplit!.disk().state,
      }));
      const { width } = PHONE_SCREEN.viewport;
      expect(seen).toEqual({ vendor: 'Apple Computer, Inc.', width, isSecureContext: false, disk: 'ready' });
    });

    step('it predicts, plays a lab by clicks, and sees its result', async () => {
      const answer = 'No, fewer';
      await teacher.callConsole('open', ['count-the-goals']);
      await webkit.press(answer);
      await until(async () => (await lessonOf(teacher))!.answered > 0, { what: 'WebKit’s answer' });
      await press(teacher.page, 'Next: Show the answers');
      await press(teacher.page, 'Next: Play');
      await webkit.press('Goal! +1');
      await webkit.shows('Your taps wrote these scores');
      await webkit.shows(`You said ‘${answer}’`);
      await press(teacher.page, 'Close the lab');
    });

    step('it writes on the board, reads what a classmate writes, and takes back its own last word', async () => {
      await openFreeBoard(teacher.page);
      await webkit.type('textarea', 'Hello from WebKit');
      await teacher.page.getByText('Hello from WebKit').first().waitFor(PATIENT);
      const note = classmate.page.getByRole('textbox', { name: 'note' });
      await expect.poll(() => note.inputValue(), PATIENT).toBe('Hello from WebKit');
      await note.press('End');
      await note.pressSequentially(' and Chromium');
      const read = () => webkit.evaluate(() => document.querySelector('textarea')!.value);
      await expect.poll(read, PATIENT).toBe('Hello from WebKit and Chromium');
      await webkit.press('Undo');
      await expect.poll(() => note.inputValue(), PATIENT).toBe('Hello from  and Chromium');
    });
  });

  test.for(VISITS)('it shows the $folder page from $path', async ({ path, shows, clicks = [] }) => {
    await open(path);
    await webkit.shows(shows);
    for (const [button, shownAfterwards] of clicks) {
      await webkit.press(button);
      await webkit.shows(shownAfterwards);
    }
  });
});
