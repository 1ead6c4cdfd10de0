import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { LOOK_WORDS } from '#client/views/marks/node-look.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { WhatIfResult } from '#src/simulator/what-if/what-if.ts';
import { Classroom, fullMesh, withoutFrames, type Student } from '../../support/tabs/classroom.ts';
import { labTitle, lessonOf, playLab, playToTheEnd } from '../../support/tabs/played-lab.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { waitForRoomState, Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { LAB, START, WHAT_IF } from '../../support/tabs/controls.ts';
import { chooseLab, press } from '../../support/tabs/press.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';

const TABS = 2;
const SIMULATED_COUNT = 3;
const CLASS = TABS + SIMULATED_COUNT;

/** How long a lab may take on a busy machine. */
const PLAYED_MS = 100_000;

const AHEAD_MS = 5_000;

/** A smaller class is filled up to this size. */
const NODES_IN_A_LAB = 7;

describe('a question, the console and a dying server, with two tabs and three simulated students', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let page: Page;
  let nodes: Student[];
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
      await waitForRoomState(nodes, (await teacher.order('node', id!, { wallOffsetMs: aheadMs })).version);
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
    const take = (student: Student, leaseMs: number) =>
      student.run(({ lock }, leaseMs) => lock.acquire('file', { leaseMs, waitMs: 60_000 }), leaseMs);
    await take(holder, 1_000);
    await holder.call('pause', 4_000);
    expect(await take(other, 60_000)).toMatchObject({ ok: true, token: 2 });
    await other.run(({ lock }) => lock.write('file', 2, 'in time'));
    await holder.is('joined');
    expect(await holder.run(({ lock }) => lock.write('file', 1, 'late'))).toMatchObject({
      ok: false,
      reason: 'stale-token',
      unchecked: { ok: true },
    });
  });

  step('no page has complained', async () => {
    expect([...classroom.students, ...nodes].flatMap(({ errors }) => errors)).toEqual([]);
  });

  step('the server dies in the middle of a lesson, which goes on without it', async () => {
    await chooseLab(page, labTitle('did-it-arrive'));
    const students = nodes.slice(0, TABS);
    const [first, second] = students as [Student, Student];
    const answer = (student: Student) =>
      student.until('a question', (net) => net.lab.answer(net.lab.state()!.answers[0]!));
    await answer(first);
    await sees(page, 'answered', 1, TABS);
    // The lab has added simulated students, who can't join once the server is gone.
    const joined = async () => (await teacher.observe()).nodes.filter(({ state }) => state === 'joined').length;
    await until(async () => (await joined()) === NODES_IN_A_LAB, { what: 'the simulated students' });
    await classroom.server.kill();
    await sees(page, 'server-gone');
    await answer(second);
    await sees(page, 'answered', TABS, TABS);
    await page.getByRole('button', { name: LAB.showAnswers }).click();
    await page.getByRole('button', { name: LAB.next(LAB.play), exact: true }).click();
    const { slides } = await playToTheEnd(teacher, students);
    await first.until('the result', (net) => net.lab.state()?.result);
    await classroom.server.restart();
    // A page that is opened before the leading one is back would take the lead.
    await part(page, 'server-gone').waitFor({ state: 'detached', timeout: PLAYED_MS });
    const other = await classroom.teach();
    await words(other, slides![0]!).waitFor({ timeout: PLAYED_MS });
    await other.close();
  });

  step('the class changes one message of that round, and sees the other ending', async () => {
    const again = (changes: readonly MessageAction[]) =>
      teacher.callConsole('whatIf', [changes]) as Promise<(WhatIfResult & { isSimulated: boolean }) | null>;
    // Few rounds can't be repeated. Then a simulated one takes their place.
    while ((await again([]))!.isSimulated) await playLab(teacher, nodes.slice(0, TABS), 'did-it-arrive');
    const { messages, ...same } = (await again([]))!;
    expect(same.result).toBe((await lessonOf(teacher))!.result);
    const { number } = messages.findLast(({ type, lost }) => type === 'ticket' && !lost)!;
    expect((await again([{ message: number, do: 'lose' }]))!.messages[number]!.lost).toBe(true);
    const replay = await classroom.replay(page);
    for (const each of [page, replay]) {
      await each.getByRole('button', { name: WHAT_IF.open }).click();
      const section = each.getByRole('region', { name: WHAT_IF.section });
      await section.getByRole('button', { name: WHAT_IF.nextMessage }).click();
      await section.getByRole('button', { name: WHAT_IF.change }).click();
      await section.getByRole('button', { name: WHAT_IF.goOn }).waitFor();
      expect(await part(each, 'simulated-round').count()).toBe(0);
    }
    // The lab's marker on the replay's track goes back to its question.
    await replay
      .getByRole('button', { name: labTitle('did-it-arrive') })
      .last()
      .click();
    await replay.getByRole('region', { name: WHAT_IF.section }).waitFor({ state: 'detached' });
  });
});
