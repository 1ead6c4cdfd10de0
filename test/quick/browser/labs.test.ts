import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import type * as Yjs from 'yjs';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import type { MessageAction } from '#src/lab-kit/action.ts';
import type { WhatIf } from '#src/simulator/what-if/what-if.ts';
import { Classroom, fullMesh, withoutFrames, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf, type LessonState, playLab, playToTheEnd } from '../../support/tabs/played-lab.ts';
import { story } from '../../support/story.ts';
import { waitForNetwork, Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

const TABS = 2;
const CLASSMATES = 3;
const CLASS = TABS + CLASSMATES;

/** How long a lab may take on a busy machine. */
const PLAYED_MS = 100_000;

const AHEAD_MS = 5_000;

/** A smaller class is filled up to this size. */
const NODES_IN_A_LAB = 7;

declare global {
  interface Window {
    testText?: Yjs.Text;
  }
}

describe('labs with two tabs, three classmates and a teacher', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let page: Page;
  let nodes: Student[];
  let told: NonNullable<LessonState['story']>;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    page = teacher.page;
    const [students, classmates] = await Promise.all([
      classroom.join(TABS, undefined, withoutFrames),
      teacher.classmates(CLASSMATES),
    ]);
    nodes = [...students, ...classmates];
    await fullMesh(nodes);
    await panel('Class').click();
    // A lab only takes nodes that the page watches.
    const seen = page.locator('aside').getByText('in the mesh');
    await until(async () => (await seen.count()) === CLASS, {
      what: `${CLASS} nodes`,
      deadlineMs: PLAYED_MS,
    });
    await panel('Lab').click();
  });
  afterAll(() => classroom?.close());

  const panel = (name: 'Lab' | 'Class') =>
    page.getByRole('group', { name: 'Beside the stage' }).getByRole('button', { name: new RegExp(`^${name}`) });

  const choose = async (lab: string) => {
    await panel('Lab').click();
    const labs = page.getByRole('navigation', { name: 'Labs' });
    await labs.getByRole('button', { name: lab }).click();
  };

  step('a plan asks a question of the teacher’s own, and says who was right', async () => {
    const question = 'Is the network reliable?';
    await teacher.callConsole('plan', [
      { title: 'Warm-up', steps: [{ question, answers: ['Yes', 'No'], right: 'No' }] },
    ]);
    await teacher.callConsole('next', []);
    await nodes[0]!.until('the question', (net) => net.lab.answer('No'));
    await until(async () => (await lessonOf(teacher))?.answered === 1, { what: 'the answer' });
    for (const _move of ['the answers', 'the solution']) await teacher.callConsole('next', []);
    expect(await lessonOf(teacher)).toMatchObject({ question, answers: { Yes: 0, No: 1 }, right: ['No'] });
    await teacher.callConsole('next', []);
    expect(await lessonOf(teacher)).toBeNull();
    await teacher.callConsole('plan', [null]);
  });

  step('last write wins keeps the later write, unless the clock of the other is ahead', async () => {
    const [one, other] = nodes as [Student, Student];
    const { id } = await one.call('self');
    for (const [aheadMs, kept] of [
      [0, 'later'],
      [AHEAD_MS, 'earlier'],
    ] as const) {
      await waitForNetwork(nodes, (await teacher.order('node', id!, { wallOffsetMs: aheadMs })).version);
      await one.call('unplug');
      await one.hasOpenLinks(0);
      await one.run(async ({ board }) => void (await board.set('goalkeeper', 'earlier')));
      await other.run(async ({ board }) => void (await board.set('goalkeeper', 'later')));
      await one.call('plug');
      await fullMesh(nodes);
      for (const node of nodes)
        await node.until(
          `both writes, and the ${kept} one kept`,
          async ({ board }, wanted) => {
            const both = (await board.state('siblings'))['goalkeeper'];
            const shown = (await board.state('lww'))['goalkeeper'];
            return Array.isArray(both) && both.length === 2 && shown === wanted;
          },
          kept,
        );
    }
    await teacher.order('node', id!, { wallOffsetMs: 0 });
  });

  step('a holder that slept finds its write refused by its token', async () => {
    const [holder, other] = nodes as [Student, Student];
    const take = (student: Student) =>
      student.run(({ lock }) => lock.acquire('file', { leaseMs: 1_000, waitMs: 60_000 }));
    await take(holder);
    await holder.call('pause', 4_000);
    expect(await take(other)).toMatchObject({ ok: true, token: 2 });
    await other.run(({ lock }) => lock.write('file', 2, 'in time'));
    await holder.is('joined');
    expect(await holder.run(({ lock }) => lock.write('file', 1, 'late'))).toMatchObject({
      ok: false,
      reason: 'stale-token',
      unchecked: { ok: true },
    });
  });

  step('a student changes a protocol, tries it, and wants to play it', async () => {
    const editor = await nodes[0]!.page.context().newPage();
    await editor.goto(new URL('/write/two-generals', classroom.server.joinUrl).href);
    await editor.waitForFunction(() => 'write' in (window.netsplit ?? {}));
    const found = await editor.evaluate(`(async () => {
      const { write } = netsplit;
      write.source('// mine\\n' + write.source());
      write.use();
      return write.try({ runs: 10 });
    })()`);
    expect(found).toMatchObject({ runs: 10, problem: null, shortest: null });
    const section = editor.getByRole('region', { name: 'What if?' });
    await editor.getByRole('button', { name: 'Start over' }).click();
    await section.locator('.arrow').first().click();
    await section.getByRole('button', { name: /^had (been lost|arrived)$/ }).click();
    await section.getByRole('button', { name: 'Go on from here' }).waitFor();
    await editor.close();
  });

  step('a lab asks first, is played in pairs, says who was right, and tells its story', async () => {
    const [student] = nodes as [Student, ...Student[]];
    await choose('Two generals');
    await page.getByRole('heading', { name: 'How many messages' }).waitFor();
    for (const node of nodes.slice(0, TABS))
      await node.until('a question', (net) => net.lab.answer('No number is enough'));
    await page.getByText('All have answered.').waitFor();
    await page.getByRole('button', { name: 'Show the answers' }).click();
    await student.until('its answers', (net) => net.lab.state()?.shown?.['No number is enough'] === 2);
    expect(await student.run((net) => net.lab.answer('4'))).toBe(false);
    await page.getByRole('button', { name: 'Next: Play', exact: true }).click();
    await page.getByText(/pairs attacked together/).waitFor({ timeout: PLAYED_MS });
    await page.getByText('2 of 2 of you were right.').waitFor();
    await student.until('the result', (net) => net.lab.state()?.result);
    expect(await student.run((net) => net.lab.state()?.ownCode)).toEqual({ problem: null });
    await page.getByText('used their own code').waitFor();
    expect((await teacher.observe()).rules).toEqual([]);
    told = (await lessonOf(teacher))!.story!;
    expect(told.who.length).toBeGreaterThan(1);
    // Also on a page that is opened later.
    const later = await classroom.teach();
    for (const each of [page, later]) {
      await each.getByRole('button', { name: 'Details' }).click();
      for (const { says } of told.moments) await each.getByText(says).first().waitFor();
    }
    await later.close();
    await page.getByRole('button', { name: 'Close the lab' }).click();
    await student.until('no lab', (net) => net.lab.state() === null);
  });

  step('what the class has played is a page that needs no server', async () => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save the lesson' }).click();
    const kept = await (await classroom.browser.newContext({ offline: true })).newPage();
    await kept.setContent(await readFile(await (await download).path(), 'utf8'));
    await kept.getByText('How many messages must arrive').waitFor();
    await kept.getByText('✓ No number is enough: 2').waitFor();
    await kept.getByRole('row', { name: /^Pairs that attacked together .* 24%/ }).waitFor();
    for (const { says } of told.moments) await kept.getByText(says).waitFor();
    await kept.context().close();
  });

  step('two nodes share a Yjs document, and what each typed alone is there when they meet again', async () => {
    const pair = nodes.slice(0, TABS);
    for (const node of pair)
      await node.run(async (net) => {
        const { Y, NetsplitProvider } = await net.apps();
        const doc = new Y.Doc();
        new NetsplitProvider('notes', doc);
        window.testText = doc.getText('text');
      });
    const type = (node: Student, text: string) =>
      node.run((_, written) => window.testText!.insert(window.testText!.length, written), text);
    const reads = (text: string) =>
      Promise.all(
        pair.map((node) =>
          node.until(
            `‘${text}’`,
            (_, wanted) => window.testText!.toString().split(' ').sort().join(' ').trim() === wanted,
            text,
          ),
        ),
      );
    await type(pair[0]!, 'one ');
    await reads('one');
    await pair[0]!.call('unplug');
    await pair[0]!.hasOpenLinks(0);
    await type(pair[0]!, 'left ');
    await type(pair[1]!, 'right ');
    await pair[0]!.call('plug');
    await reads('left one right');
  });

  step('no page has complained', async () => {
    expect([...classroom.students, ...nodes].flatMap(({ errors }) => errors)).toEqual([]);
  });

  step('the server dies in the middle of a lesson, which goes on without it', async () => {
    await choose('Did it arrive?');
    const students = nodes.slice(0, TABS);
    const [first, second] = students as [Student, Student];
    const answer = (student: Student) =>
      student.until('a question', (net) => net.lab.answer(net.lab.state()!.answers[0]!));
    await answer(first);
    await page.getByText('1 of 2').waitFor();
    // The lab has added simulated students, who can't join once the server is gone.
    const joined = async () => (await teacher.observe()).nodes.filter(({ state }) => state === 'joined').length;
    await until(async () => (await joined()) === NODES_IN_A_LAB, { what: 'the simulated students' });
    await classroom.server.kill();
    await page.getByText('The server is gone').first().waitFor();
    await answer(second);
    await page.getByText('All have answered.').waitFor();
    await page.getByRole('button', { name: 'Show the answers' }).click();
    await page.getByRole('button', { name: 'Next: Play', exact: true }).click();
    const { result } = await playToTheEnd(teacher, students);
    await first.until('the result', (net) => net.lab.state()?.result);
    await classroom.server.restart();
    const other = await classroom.teach();
    await other.getByText(result!).waitFor({ timeout: PLAYED_MS });
    await other.close();
  });

  step('the class changes one message of that round, and sees the other ending', async () => {
    const again = (changes: readonly MessageAction[]) =>
      teacher.callConsole('whatIf', [changes]) as Promise<(WhatIf & { isSimulated: boolean }) | null>;
    // Few rounds can't be repeated. Then a simulated one takes their place.
    while ((await again([]))!.isSimulated) await playLab(teacher, nodes.slice(0, TABS), 'did-it-arrive');
    const { messages, ...same } = (await again([]))!;
    expect(same.result).toBe((await lessonOf(teacher))!.result);
    const { number } = messages.findLast(({ type, lost }) => type === 'ticket' && !lost)!;
    expect((await again([{ message: number, do: 'lose' }]))!.messages[number]!.lost).toBe(true);
    for (const each of [page, await classroom.replay(page)]) {
      await each.getByRole('button', { name: 'What if …?' }).click();
      const section = each.getByRole('region', { name: 'What if?' });
      await section.getByRole('button', { name: 'The next message' }).click();
      await section.getByRole('button', { name: /^had (been lost|arrived)$/ }).click();
      await section.getByRole('button', { name: 'Go on from here' }).waitFor();
      expect(await each.getByText('This is a simulated round').count()).toBe(0);
    }
  });
});
