import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { DEFAULT_KEYS } from '#client/session/student/board/default-board-fields.ts';
import { BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { labTitle, playToTheEnd, startLab } from '../../support/tabs/played-lab.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher, waitForRoomState } from '../../support/tabs/teacher.ts';
import { BOARD, LAB, ROOM, startingWith, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { skipResult } from '../../support/tabs/taught-plan.ts';
import { press, showNetwork } from '../../support/tabs/press.ts';

const AHEAD_MS = 5_000;

const field = (page: Page, key: string) => page.getByRole('region', { name: key });
const pane = (within: Locator, name: string) => within.getByRole('article', { name, exact: true });

/** Writes into a field of the kind that the bar has selected. */
async function write(page: Page, key: string, what: string, act: string): Promise<void> {
  await page.getByLabel(BOARD.fieldKey, { exact: true }).fill(key);
  await page.getByRole('form').locator('.what').fill(what);
  await page.getByRole('button', { name: act, exact: true }).click();
}

describe('two tabs, some classmates and a teacher', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let students: Student[];
  let nodes: Student[];
  let left: Page;
  let right: Page;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    students = await classroom.join(2);
    nodes = [...students, ...(await teacher.classmates(2))];
    await fullMesh(nodes);
    await teacher.watches(4);
    await showNetwork(teacher.page);
    [left, right] = students.map(({ page }) => page) as [Page, Page];
  });
  afterAll(() => classroom?.close());

  const toggle = () => left.getByRole('switch', { name: STUDENT.seeEverything });
  const allow = (checked: boolean) => teacher.page.getByRole('switch', { name: ROOM.godView, checked });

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

  step('SIG-84 a phone and the projector draw the same face, and only fetch those of the class', async () => {
    const { id } = await students[0]!.call('self');
    const ownFace = await left.locator('image').first().getAttribute('href');
    expect(await teacher.page.locator(`[data-node="${id}"] image`).getAttribute('href')).toBe(ownFace);
    const fetchedCount = () =>
      left.evaluate(() => {
        const files = performance.getEntriesByType('resource') as PerformanceResourceTiming[];
        return new Set(
          files.flatMap(({ name, responseStatus }) => (name.includes('/faces-') && responseStatus === 200 ? name : [])),
        ).size;
      });
    await expect.poll(fetchedCount, { timeout: 60_000 }).toBe(nodes.length);
  });

  step('MESH-10 healthy links are one key away', async () => {
    const links = teacher.page.locator('.link-open');
    expect(await links.count()).toBe(0);
    await teacher.page.keyboard.press('d');
    await links.waitFor();
    await teacher.page.keyboard.press('d');
    await links.waitFor({ state: 'detached' });
  });

  step('a student may not look from above until the teacher allows it', async () => {
    expect(await toggle().count()).toBe(0);
    await teacher.page.getByRole('button', { name: TEACHER.classPanel }).click();
    await allow(false).click();
    await toggle().click();
  });

  step('it sees both sides of a split, and its node still knows only its own', async () => {
    const ids = await idsOf(nodes);
    const { version } = await teacher.order('partition', [ids.slice(0, 2), ids.slice(2)], { style: 'cut' });
    await waitForRoomState(nodes, version);
    const picture = left.getByRole('group', { name: STUDENT.fromAbove });
    for (const node of nodes) await picture.getByLabel(TEACHER.node((await node.call('self')).name)).waitFor();
    // The wall comes from cuts between other nodes. This node wasn't told of those rules.
    await part(picture, 'wall').waitFor({ state: 'attached' });
    const links = (await students[0]!.call('peers')).map(({ link }) => link).sort();
    expect(links).toEqual(['cut', 'cut', 'open']);
    // The view from above isn't a node, so the class hasn't grown.
    expect((await teacher.observe()).nodes).toHaveLength(4);
  });

  step('it is put out when the teacher ends that, and its node stays', async () => {
    await teacher.order('heal');
    await allow(true).click();
    await allow(false).waitFor();
    await toggle().waitFor({ state: 'hidden' });
    await left.getByRole('heading', { name: STUDENT.ownMesh }).waitFor();
    await fullMesh(nodes);
  });

  step('a preset sets a clock ahead, and Undo sets it right', async () => {
    const { name } = await nodes[1]!.call('self');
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

  step('a student adds a field to the free board, and every engine shows it', async () => {
    await teacher.callConsole('choose', [{ watching: 'board' }]);
    // There's only something to merge once two have written.
    await right.getByRole('textbox', { name: DEFAULT_KEYS.text }).fill('Hello ');
    await words(left, BOARD.addField).click();
    await write(left, 'colour', 'green', BOARD.write);
    for (const page of [left, right]) {
      // The comparison is only drawn once it's in sight.
      await page.getByRole('heading', { name: BOARD.howMerged }).evaluate((heading) => heading.scrollIntoView());
      await press(page, BOARD.allEngines);
      const shown = words(field(page, 'colour').getByRole('article'), 'green');
      await expect.poll(() => shown.count(), { timeout: 30_000 }).toBe(BOARD_ENGINES.length + ['loro'].length);
    }
  });

  step('a value is changed where it stands, and a text is typed into, from either tab', async () => {
    await right.getByRole('button', { name: BOARD.change('colour') }).click();
    await right.keyboard.type('blue');
    await right.keyboard.press('Enter');
    await words(pane(field(left, 'colour'), BOARD.siblings), 'blue').waitFor();
    const key = 'report';
    await press(left, BOARD.textKind);
    await write(left, key, 'at half time', BOARD.typeAtEnd);
    await right.getByRole('textbox', { name: key }).press('Home');
    await right.keyboard.type('we won ');
    await words(pane(field(left, key), BOARD.lastWriteWins), 'we won at half time').waitFor();
  });

  step('after a round on the board, and not before, a phone compares the merges', async () => {
    await teacher.callConsole('choose', [{ watching: null }]);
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
