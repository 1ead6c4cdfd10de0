import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { labTitle, playToTheEnd, startLab } from '../../support/tabs/played-lab.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BOARD, LAB, startingWith, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { skipResult } from '../../support/tabs/taught-plan.ts';
import { faces, press, showNetwork } from '../../support/tabs/press.ts';
import { ruleWords } from '#client/views/words/rule-words.ts';

const AHEAD_MS = 5_000;

describe('two tabs, some classmates and a teacher', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let students: Student[];
  let nodes: Student[];
  let left: Page;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    students = await classroom.join(2);
    nodes = [...students, ...(await teacher.classmates(2))];
    await fullMesh(nodes);
    await teacher.watches(4);
    await showNetwork(teacher.page);
    left = students[0]!.page;
  });
  afterAll(() => classroom?.close());

  const preset = async (name: string) => {
    await teacher.page.getByRole('button', { name: TEACHER.presets }).click();
    await teacher.page.getByRole('button', { name: startingWith(name) }).click();
  };
  const undo = () => teacher.page.getByRole('button', { name: TEACHER.undo, exact: true }).click();
  const haveCuts = (wanted: boolean) =>
    Promise.all(
      nodes.map((node) =>
        node.until(
          `${wanted ? 'a' : 'no'} link that is cut`,
          (net, wanted) => net.peers().some(({ link }) => link === 'cut') === wanted,
          wanted,
        ),
      ),
    );

  step('a phone and the projector draw the same face, and only fetch those of the class', async () => {
    const { name } = await students[0]!.call('self');
    const ownFace = await left.locator('image').first().getAttribute('href');
    const face = faces(teacher.page).getByRole('button', { name: TEACHER.node(name) });
    expect(await face.locator('image').getAttribute('href')).toBe(ownFace);
    const fetchedCount = () =>
      left.evaluate(() => {
        const files = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
        return new Set(
          files.flatMap(({ name, responseStatus }) => (name.includes('/faces-') && responseStatus === 200 ? name : [])),
        ).size;
      });
    await expect.poll(fetchedCount, { timeout: 60_000 }).toBe(nodes.length);
  });

  step('with the keyboard, two faces select their link, and one of its directions gets 30% loss', async () => {
    const { page } = teacher;
    const selves = await Promise.all(students.map((student) => student.call('self')));
    for (const { name } of selves)
      await faces(page)
        .getByRole('button', { name: TEACHER.node(name) })
        .press('Space');
    await page.getByLabel(TEACHER.loss, { exact: true }).pressSequentially('30');
    await page.keyboard.press('Enter');
    await words(page.getByRole('group', { name: TEACHER.faultyLinks }), ruleWords({ loss: 0.3 })).waitFor();
    expect((await teacher.observe()).rules).toMatchObject([{ from: selves[0]!.id, to: selves[1]!.id, loss: 0.3 }]);
    await undo();
    await page.getByRole('group', { name: TEACHER.faultyLinks }).waitFor({ state: 'detached' });
    await page.keyboard.press('Escape');
  });

  step('a preset sets a clock ahead, and Undo sets it right', async () => {
    const { name } = await nodes[1]!.call('self');
    await press(teacher.page, TEACHER.classPanel);
    await teacher.page
      .locator('aside')
      .getByRole('button', { name: startingWith(name) })
      .click();
    const isAhead = (wanted: boolean) =>
      nodes[1]!.until(
        `a clock that is ${wanted ? 'ahead' : 'right'}`,
        (net, [ms, ahead]) => Math.abs(net.clocks()!.wall - Date.now() - (ahead ? ms : 0)) < ms / 2,
        [AHEAD_MS, wanted] as [number, boolean],
      );
    await preset(TEACHER.clockAhead);
    await isAhead(true);
    await undo();
    await isAhead(false);
    await teacher.page.keyboard.press('Escape');
  });

  step('another preset cuts the class in two, and Undo joins it again', async () => {
    await preset(TEACHER.cleanCut);
    await haveCuts(true);
    await undo();
    await haveCuts(false);
  });

  step('after a round on the board, and not before, a phone compares the merges', async () => {
    await startLab(teacher, students, 'count-the-goals');
    const comparison = left.getByRole('heading', { name: BOARD.howRoundMerged });
    const { result } = await playToTheEnd(teacher, students);
    await sees(left, 'untold');
    // It would give the answer away.
    expect(await comparison.count()).toBe(0);
    await skipResult(teacher);
    await sees(left, 'result-of-class', result!);
    await comparison.waitFor();
  });

  step('no page has complained', async () => {
    expect(nodes.flatMap(({ errors }) => errors)).toEqual([]);
  });

  step(
    'students can write a lab’s protocol when it’s closed, and read why they can’t when the server is gone',
    async () => {
      const link = left.getByRole('link', { name: LAB.writeIt });
      await link.waitFor();
      await teacher.callConsole('close', []);
      await left.getByRole('heading', { name: STUDENT.clocks }).waitFor();
      await left.getByRole('heading', { name: labTitle('count-the-goals') }).waitFor();
      expect(await link.getAttribute('href')).toMatch(/\/write\/count-the-goals$/);

      await classroom.server.kill();
      await sees(left, 'editor-needs-server');
      expect(await link.count()).toBe(0);
    },
  );
});
