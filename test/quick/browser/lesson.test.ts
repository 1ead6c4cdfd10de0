import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { UNREADABLE_RESULT } from '#client/session/loading/guarded-lab.ts';
import { LOOK_WORDS } from '#client/views/marks/node-look.ts';
import { defaultSettings, answerTextOf } from '#src/lesson/lab-kit/question.ts';
import { Classroom, fullMesh, withoutFrames, type Student } from '../../support/tabs/classroom.ts';
import { labTitle, lessonOf } from '../../support/tabs/played-lab.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { EDITOR, LAB, LIVE, START, startingWith, TEACHER, WHAT_IF } from '../../support/tabs/controls.ts';
import { chooseLab, chooseLens, download, press } from '../../support/tabs/press.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';

const TABS = 2;
const SIMULATED_COUNT = 3;
const CLASS = TABS + SIMULATED_COUNT;

/** How long a lab may take on a busy machine. */
const PLAYED_MS = 100_000;

/** A smaller class is filled up to this size. */
const NODES_IN_A_LAB = 7;

const GENERALS = await courseLab('two-generals');
const QUESTION = GENERALS.question(defaultSettings(GENERALS), NODES_IN_A_LAB);
const RIGHT_ANSWER = answerTextOf(QUESTION.answers.find((answer) => typeof answer !== 'string')!);
const WRONG_ANSWER = answerTextOf(QUESTION.answers.find((answer) => typeof answer === 'string')!);

describe('a lesson with two tabs, three simulated students and a teacher', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let page: Page;
  let nodes: Student[];
  let told: readonly string[];
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    page = teacher.page;
    const [students, simulatedStudents] = await Promise.all([
      classroom.join(TABS, undefined, withoutFrames),
      teacher.classmates(SIMULATED_COUNT),
    ]);
    nodes = [...students, ...simulatedStudents];
    await fullMesh(nodes);
    await press(page, START.network);
    // A lab only takes nodes that the page watches.
    const seen = words(page.locator('aside'), LOOK_WORDS.joined);
    await until(async () => (await seen.count()) === CLASS, {
      what: `${CLASS} nodes`,
      deadlineMs: PLAYED_MS,
    });
    await press(page, START.back);
  });
  afterAll(() => classroom?.close());

  step('a student changes a protocol, tries it, and wants to play it', async () => {
    const editor = await classroom.openEditor(nodes[0]!, 'two-generals');
    const found = await editor.evaluate(`(async () => {
      const { write } = netsplit;
      write.source('// mine\\n' + write.source());
      write.use();
      return write.try({ runs: 10 });
    })()`);
    expect(found).toMatchObject({ runs: 10, problem: null, shortest: null });
    const section = editor.getByRole('region', { name: WHAT_IF.section });
    await editor.getByRole('button', { name: EDITOR.startOver }).click();
    await section.locator('.target').first().click();
    await section.getByRole('button', { name: WHAT_IF.change }).click();
    await section.getByRole('button', { name: WHAT_IF.goOn }).waitFor();
    await editor.close();
  });

  step('a lab asks first, is played in pairs, says who was right, and tells its story', async () => {
    const [student] = nodes as [Student, ...Student[]];
    await chooseLab(page, labTitle('two-generals'));
    await page.getByRole('heading', { name: QUESTION.question }).waitFor();
    for (const node of nodes.slice(0, TABS))
      await node.until('a question', (net, text) => net.lab.answer(text), RIGHT_ANSWER);
    await sees(page, 'answered', TABS, TABS);
    await page.getByRole('button', { name: LAB.showAnswers }).click();
    await student.until('its answers', (net, text) => net.lab.state()?.shown?.[text] === 2, RIGHT_ANSWER);
    expect(await student.run((net, text) => net.lab.answer(text), WRONG_ANSWER)).toBe(false);
    await page.getByRole('button', { name: LAB.next(LAB.play), exact: true }).click();
    const result = await until(async () => (await lessonOf(teacher))?.result, {
      what: 'the result',
      deadlineMs: PLAYED_MS,
    });
    expect(result).not.toBe(UNREADABLE_RESULT);
    told = (await lessonOf(teacher))!.slides!;
    await words(page, told[0]!).waitFor();
    await sees(page, 'right-answers', TABS, TABS);
    await student.until('the result', (net) => net.lab.state()?.result);
    expect(await student.run((net) => net.lab.state()?.ownCode)).toEqual({ problem: null });
    await sees(page, 'authors');
    expect((await teacher.observe()).rules).toEqual([]);
    // Also on a page that is opened later.
    const later = await classroom.teach();
    for (const each of [page, later]) {
      await words(each, told[0]!).waitFor();
      await each.getByRole('button', { name: LAB.details }).click();
      await each.getByRole('article').getByRole('link').waitFor();
      await words(each, result).first().waitFor();
      // The details don't tell the round a second time.
      expect(await each.getByRole('article').getByRole('img').count()).toBe(0);
    }
    await later.close();
    await page.getByRole('button', { name: LAB.close }).click();
    await student.until('no lab', (net) => net.lab.state() === null);
  });

  step('what the class has played is a page that needs no server', async () => {
    const saved = await download(page, TEACHER.saveLesson);
    const kept = await (await classroom.browser.newContext({ offline: true })).newPage();
    await kept.setContent(saved);
    await words(kept, QUESTION.question).waitFor();
    await sees(kept, 'saved-answer-right', RIGHT_ANSWER, TABS);
    const measure = kept.getByRole('row', { name: startingWith(GENERALS.measures['together']!.label) });
    expect(await measure.getByRole('cell').last().innerText()).toBe('24%');
    for (const says of told) await words(kept, says).first().waitFor();
    const face = (await kept.locator('image').first().getAttribute('href'))!;
    expect(await (await fetch(face)).text()).toContain('<path');
    await kept.context().close();
  });

  step(
    'in the live class, two put their things on while one is unplugged, and only last write wins loses one',
    async () => {
      const [away, other] = nodes as [Student, Student];
      const has = (student: Student, things: readonly string[]) =>
        student.until(
          'the things',
          ({ live }, wanted) => {
            const { yjs, automerge } = live.state().replicas;
            return (
              yjs &&
              automerge &&
              wanted.every((id) => [yjs, automerge].every((list) => list.some((each) => each === id)))
            );
          },
          things,
        );
      await teacher.callConsole('open', ['live']);
      await chooseLens(page, 'merge');
      for (const node of nodes) await has(node, []);
      const { name } = await away.call('self');
      await press(page, LIVE.unplug(name));
      await away.hasOpenLinks(0);
      const things = await Promise.all([away, other].map((student) => student.run(({ live }) => live.add())));
      await press(page, LIVE.heal);
      for (const node of nodes) await has(node, things);
      const { lww } = (await other.run(({ live }) => live.state())).replicas;
      expect(things.filter((id) => lww!.includes(id))).toHaveLength(1);
      await sees(page, 'live-sentence', 1);
    },
  );

  step('no page has complained', async () => {
    expect([...classroom.students, ...nodes].flatMap(({ errors }) => errors)).toEqual([]);
  });
});
