import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { playToTheEnd, startLab } from '../../support/tabs/played-lab.ts';
import { press } from '../../support/tabs/press.ts';
import { story } from '../../support/story.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

const TABS = 3;
const PATIENT = { timeout: 60_000 };

const says = (page: Page, sentence: RegExp) => page.locator('h2', { hasText: sentence }).waitFor(PATIENT);
const ownPart = ({ page }: Student) => page.getByRole('region', { name: 'My part in the election' });
const stoppedWatch = (page: Page) => page.getByRole('timer', { name: 'The stopwatch has stopped' });

describe('the Leader view, by clicks alone', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let students: Student[];
  let names: string[];
  let first: number;
  let keptTime: string;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    students = await classroom.join(TABS);
    await fullMesh(students);
    await teacher.watches(TABS);
    // At the usual speed, a busy machine that holds up the leader's tab for 600 ms causes a real second election.
    await teacher.order('choose', { electionSlowness: 10 });
    names = await Promise.all(students.map(async (student) => (await student.call('self')).name));
  });
  afterAll(() => classroom?.close());

  async function shownLeader(): Promise<number> {
    const sentence = await projector.locator('h2', { hasText: / leads in term / }).innerText();
    return names.findIndex((name) => sentence.startsWith(`${name} leads`));
  }

  step('one click elects a leader, and every phone says what its node believes and how it voted', async () => {
    await press(projector, 'Leader');
    await projector.getByText(`It takes 2 of the ${TABS} voters.`).waitFor(PATIENT);
    await says(projector, /leads in term \d+, and all 2 others follow/);
    first = await shownLeader();
    for (const [i, student] of students.entries()) {
      await ownPart(student)
        .getByText(i === first ? 'I lead in term' : `${names[first]} leads in term`)
        .waitFor();
      await ownPart(student)
        .getByText(`I voted for ${i === first ? 'myself' : names[first]} in term`)
        .waitFor();
    }
    expect(await projector.getByRole('timer').allInnerTexts()).toEqual([]);
  });

  step('the logs and the store are a click away', async () => {
    await students[0]!.run((net) => net.kv.put('colour', 'green'));
    await press(projector, 'Logs');
    await projector.getByText('"green"').first().waitFor();
    await projector.getByText('no rule of Raft was broken').waitFor();
    await press(projector, 'Votes');
  });

  step('the leader pulls its plug, and the stopwatch runs until the class has elected another', async () => {
    // A change of speed is a new election. This is still slow enough for this page's few frames to catch the stopwatch running.
    const slowness = projector.getByRole('spinbutton', { name: 'Slowed down' });
    await slowness.fill('4');
    await slowness.press('Enter');
    await stoppedWatch(projector).waitFor(PATIENT);
    await says(projector, /and all 2 others follow/);
    first = await shownLeader();

    await press(students[first]!.page, 'Pull my plug');
    await projector.getByRole('timer').getByText(`without a leader, since ${names[first]} was unplugged`).waitFor();
    await says(projector, /^Nobody leads: /);
    await says(projector, /leads in term \d+, and 1 of the 2 others follows/);
    const next = await shownLeader();
    expect(next).not.toBe(first);
    await ownPart(students[next]!).getByRole('button', { name: 'Pull my plug' }).waitFor();
    keptTime = await stoppedWatch(projector).innerText();
    expect(keptTime).toContain(`${names[first]} was unplugged, then ${names[next]} took over`);
    // No node stands before its shortest timeout of 4 × 600 ms, counted from a heartbeat up to 4 × 150 ms earlier.
    expect(Number.parseFloat(keptTime)).toBeGreaterThan(1.5);
  });

  step('a replay shows the same time, and the stopwatch runs there, too', async () => {
    await press(projector, 'Picture');
    const replay = await classroom.replay(projector);
    await press(replay, 'Leader');
    expect(await stoppedWatch(replay).innerText()).toBe(keptTime);
    await says(replay, /1 of the 2 others follows/);
    const running = replay.getByRole('timer').getByText(`without a leader, since ${names[first]} was unplugged`);
    const slider = replay.getByLabel('The moment that is shown');
    const stepBack = async () => {
      await slider.evaluate((input: HTMLInputElement) => {
        input.valueAsNumber -= (Number(input.max) - Number(input.min)) / 100;
        input.dispatchEvent(new Event('input', { bubbles: true }));
      });
      return running.count();
    };
    await expect.poll(stepBack, { ...PATIENT, interval: 250 }).toBe(1);
    await replay.close();
  });

  step('‘Two kings’ shows its own election there', async () => {
    await press(students[first]!.page, 'Plug me in');
    await fullMesh(students);
    await startLab(teacher, students, 'two-kings');
    await says(projector, /^Two leaders: \w+ has \d+ followers? and \w+ has \d+\.$/);
    await stoppedWatch(projector).getByText('was cut off').waitFor();
    expect(await projector.getByRole('button', { name: 'Re-elect' }).count()).toBe(0);
    expect((await playToTheEnd(teacher, students)).outcome).toBe('2');
    expect(students.flatMap(({ errors }) => errors)).toEqual([]);
  });
});
