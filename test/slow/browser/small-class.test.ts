import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { ENGINES } from '#src/merge/engine.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { playLab, playToTheEnd, startLab, stepEnds } from '../../support/tabs/played-lab.ts';
import { story } from '../../support/story.ts';
import { Teacher, waitForNetwork } from '../../support/tabs/teacher.ts';

const AHEAD_MS = 5_000;

function pane(field: Locator, name: string): Locator {
  return field.getByRole('article', { name, exact: true });
}

/** Writes into a field of the kind that the bar has selected. */
async function write(page: Page, key: string, what: string, act: string): Promise<void> {
  await page.getByLabel('Field', { exact: true }).fill(key);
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
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    students = await classroom.join(2);
    nodes = [...students, ...(await teacher.classmates(2))];
    await fullMesh(nodes);
    await teacher.watches(4);
    [left, right] = students.map(({ page }) => page) as [Page, Page];
  });
  afterAll(() => classroom?.close());

  const toggle = () => left.getByRole('switch', { name: 'See everything' });
  const allow = (name: string) => teacher.page.getByRole('switch', { name: `${name} see the room from above` });

  const preset = async (name: string) => {
    await teacher.page.getByRole('button', { name: 'Presets' }).click();
    await teacher.page.getByRole('button', { name: new RegExp(`^${name}`) }).click();
  };
  const undo = () => teacher.page.getByRole('button', { name: 'Undo', exact: true }).click();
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

  step('a student may not look from above until the teacher allows it', async () => {
    expect(await toggle().count()).toBe(0);
    await teacher.page.getByRole('button', { name: /^Class/ }).click();
    await allow('Let students').click();
    await toggle().click();
  });

  step('it sees both sides of a split, and its node still knows only its own', async () => {
    const ids = await idsOf(nodes);
    const { version } = await teacher.order('partition', [ids.slice(0, 2), ids.slice(2)], { style: 'cut' });
    await waitForNetwork(nodes, version);
    const picture = left.getByRole('group', { name: 'The room from above' });
    for (const node of nodes) await picture.getByLabel(`${(await node.call('self')).name}:`).waitFor();
    // The wall comes from cuts between other nodes. This node wasn't told of those rules.
    await picture.locator('.wall').waitFor();
    const links = (await students[0]!.call('peers')).map(({ link }) => link).sort();
    expect(links).toEqual(['cut', 'cut', 'open']);
    // The view from above isn't a node, so the class hasn't grown.
    expect((await teacher.observe()).nodes).toHaveLength(4);
  });

  step('it is put out when the teacher ends that, and its node stays', async () => {
    await teacher.order('heal');
    await allow('Students may').click();
    await allow('Let students').waitFor();
    await toggle().waitFor({ state: 'hidden' });
    await left.getByRole('heading', { name: 'The mesh as I know it' }).waitFor();
    await fullMesh(nodes);
  });

  step('a preset sets a clock ahead, and Undo sets it right', async () => {
    const { name } = await nodes[1]!.call('self');
    await teacher.page
      .locator('aside')
      .getByRole('button', { name: new RegExp(`^${name}`) })
      .click();
    const isAhead = (wanted: boolean) =>
      nodes[1]!.until(
        `a clock that is ${wanted ? 'ahead' : 'right'}`,
        (net, [ms, ahead]) => Math.abs(net.clocks()!.wall - Date.now() - (ahead ? ms : 0)) < ms / 2,
        [AHEAD_MS, wanted] as [number, boolean],
      );
    await preset('Clock 5 s ahead');
    await isAhead(true);
    await undo();
    await isAhead(false);
    await teacher.page.keyboard.press('Escape');
  });

  step('a class sees what last write wins has lost, while the teacher cuts and heals', async () => {
    await teacher.page.getByRole('button', { name: /^Labs?$/ }).click();
    await startLab(teacher, students, 'the-shared-board');
    await stepEnds(teacher, 0);
    await preset('Clean cut');
    await haveCuts(true);
    await teacher.page.getByText('this round won’t count in the plots').waitFor();
    await undo();
    await haveCuts(false);
    const { result } = await playToTheEnd(teacher, students);
    expect(result).toMatch(/^‘The last write wins’ lost \d+ of \d+ edits\./);
    const ledgers = await Promise.all(
      nodes.map((node) =>
        node.run(async ({ board }) => {
          const { lww, siblings, crdt, automerge } = await board.ledger();
          return [lww, siblings, crdt, automerge].map((ledger) => ledger!.lost);
        }),
      ),
    );
    for (const [lww, ...others] of ledgers) {
      expect(lww).toBeGreaterThan(0);
      expect(others).toEqual([0, 0, 0]);
    }
    await teacher.page.getByText(result!).waitFor();
    await teacher.page.getByRole('button', { name: 'Details' }).click();
    const snacks = teacher.page.getByRole('region', { name: 'snacks' });
    await pane(snacks, 'Last write wins').getByText('Lost:').waitFor();
    await pane(snacks, 'Our CRDTs').locator('.parts').waitFor();
    expect(await pane(snacks, 'Our CRDTs').locator('del').count()).toBe(0);
    const download = teacher.page.waitForEvent('download');
    await teacher.page.getByRole('button', { name: 'Save the lesson' }).click();
    expect(await readFile(await (await download).path(), 'utf8')).toMatch(/aria-label="snacks"[^]*<del /);
  });

  step('VIEW-3 after that round, everybody can write on, and every engine shows it', async () => {
    await left.getByText('The whole class:').waitFor();
    await left.getByText('Add another field').click();
    await write(left, 'colour', 'green', 'Write');
    for (const page of [left, right]) {
      await page.getByRole('button', { name: 'All ways of merging' }).click();
      const shown = page.getByRole('region', { name: 'colour' }).getByRole('article').getByText('green');
      await expect.poll(() => shown.count(), { timeout: 30_000 }).toBe(ENGINES.length + ['loro'].length);
    }
  });

  step('a value is changed where it stands, and a text is typed into, from either tab', async () => {
    await right.getByRole('button', { name: 'green: change colour' }).click();
    await right.keyboard.type('blue');
    await right.keyboard.press('Enter');
    await pane(left.getByRole('region', { name: 'colour' }), 'Siblings')
      .getByText('blue')
      .waitFor();
    await left.getByRole('button', { name: 'Text', exact: true }).click();
    await write(left, 'report', 'at half time', 'Type at the end');
    await right.getByRole('textbox', { name: 'report' }).press('Home');
    await right.keyboard.type('we won ');
    await pane(left.getByRole('region', { name: 'report' }), 'Last write wins')
      .getByText('we won at half time')
      .waitFor();
  });

  step('a student reloads while everybody waits for one lock, and the round still ends', async () => {
    await startLab(teacher, students, 'one-lock-for-all');
    await stepEnds(teacher, 1);
    await left.reload();
    const { result } = await playToTheEnd(teacher, students);
    expect(result).toMatch(/^It took \d+ notifications?/);
    await students[0]!.is('joined');
    expect(await students[0]!.run((net) => net.election.state().algorithm)).toBe('raft');
  });

  step('a class that is too large for a full mesh plays in teams, and each has its own story', async () => {
    await teacher.callConsole('close', []);
    await fullMesh(nodes);
    await teacher.classmates(11);
    await teacher.watches(13);
    await teacher.order('choose', { fullMeshUpTo: 5, activeView: 2 });
    const { result, teams } = await playLab(teacher, students, 'did-it-arrive');
    // The question is about six buyers, so one of the class watches.
    expect(teams.map(({ members }) => members.length)).toEqual([6, 6]);
    expect(result).toContain('The shop sold');
    for (const student of students) {
      const { name } = await student.call('self');
      const team = teams.find(({ members }) => members.includes(name!));
      if (team === undefined) continue;
      await student.page.getByText('Your team:').waitFor();
      const names = team.members.map((each) => (each === name ? `${each} (you)` : each));
      // A story shows two of the six, unless nobody in the team bought twice.
      const rows = student.page.locator('figure .name');
      await rows.or(student.page.getByText('reached the shop twice this time')).first().waitFor();
      for (const row of await rows.allTextContents()) expect(names).toContain(row.split(',')[0]);
    }
  });

  step('no page has complained', async () => {
    expect(nodes.flatMap(({ errors }) => errors)).toEqual([]);
  });

  step(
    'students can write a lab’s protocol when it’s closed, and read why they can’t when the server is gone',
    async () => {
      const link = left.getByRole('link', { name: 'Write this protocol yourself' });
      await link.waitFor();
      await teacher.callConsole('close', []);
      await left.getByRole('heading', { name: 'My clocks' }).waitFor();
      await left.getByRole('heading', { name: 'Did it arrive?' }).waitFor();
      expect(await link.getAttribute('href')).toMatch(/\/write\/did-it-arrive$/);

      await classroom.server.kill();
      await left.getByText('When the server is back, you can write this protocol yourself.').waitFor();
      expect(await link.count()).toBe(0);
    },
  );
});
