import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { ANSWERS } from '#src/course/labs/sleeping-holder/facts.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { WhatIfResult } from '#src/simulator/what-if/what-if.ts';
import { Classroom, fullMesh, withoutFrames, type Student } from '../../support/tabs/classroom.ts';
import { labTitle, lessonOf, playLab } from '../../support/tabs/played-lab.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { holds } from '../../support/until.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { WHAT_IF } from '../../support/tabs/controls.ts';
import { part } from '../../support/tabs/parts.ts';

const TABS = 2;
const SIMULATED_COUNT = 3;
const CLASS = TABS + SIMULATED_COUNT;

describe('a lock and ‘What if?’, with two tabs and three simulated students', () => {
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
    // A lab only takes nodes that the page watches.
    await teacher.watches(CLASS);
  });
  afterAll(() => classroom?.close());

  step('a holder that slept finds its write refused by its token', async () => {
    const { outcome, broken } = await playLab(teacher, nodes.slice(0, TABS), 'sleeping-holder');
    expect([outcome, broken]).toEqual([ANSWERS.depends, []]);
  });

  step('no page has complained', async () => {
    expect([...classroom.students, ...nodes].flatMap(({ errors }) => errors)).toEqual([]);
  });

  step('the class changes one message of a round, and sees the other ending', async () => {
    const again = (changes: readonly MessageAction[]) =>
      teacher.callConsole('whatIf', [changes]) as Promise<(WhatIfResult & { isSimulated: boolean }) | null>;
    // Few rounds can't be repeated. Then a simulated one takes their place.
    do {
      await playLab(teacher, nodes.slice(0, TABS), 'did-it-arrive');
    } while ((await again([]))!.isSimulated);
    const { messages, ...same } = (await again([]))!;
    expect(same.result).toBe((await lessonOf(teacher))!.result);
    const { number } = messages.findLast(({ type, lost }) => type === 'ticket' && !lost)!;
    expect((await again([{ message: number, do: 'lose' }]))!.messages[number]!.lost).toBe(true);
    // A replay ends with its last event, and would miss the repeatable round if that was recorded later.
    const checkedAt = Date.now();
    await nodes[0]!.call('broadcast', 'Later');
    await holds(page, (time) => window.netsplit!.trace({ limit: Infinity }).some(({ at }) => at > time), checkedAt);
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
