import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { REPLAY, STUDENT, TEACHER, WATCH } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { press, putOnPhones } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { draws } from '../../support/tabs/class-labs.ts';

/** Each control of free play is wired. `slow/class/watching.test.ts` has what happens, and when. */

const PATIENT = { timeout: 60_000 };

const stopwatch = (page: Page, name: string) => page.getByRole('timer', { name });
const ownElection = ({ page }: Student) => page.getByRole('region', { name: WATCH.ownElection });

describe('the store’s election, by taps alone', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let students: [Student, Student, Student];
  let names: [string, string, string];
  let leader: number;
  let keptTime: string;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    students = (await classroom.join(3)) as typeof students;
    await fullMesh(students);
    await teacher.watches(3);
    // At the usual speed, a busy machine that holds up the leader's tab for 600 ms causes a real second election.
    await teacher.order('choose', { electionSlowness: 10 });
    names = (await Promise.all(students.map(async (student) => (await student.call('self')).name))) as typeof names;
  });
  afterAll(() => classroom?.close());

  /** Waits until these nodes agree on one of them, and the projector names it. @returns its index */
  async function shownLeader(among: readonly Student[]): Promise<number> {
    const ids = await idsOf(students);
    const agreed = async () => {
      const states = await Promise.all(among.map((student) => student.run((net) => net.election.state())));
      const index = ids.findIndex((id) => states.every((state) => state.leader === id));
      if (!among.includes(students[index]!) || states.some(({ role }) => role === 'learner')) return null;
      return (await part(projector, 'headline', names[index]!, states[0]!.term).count()) > 0 && { index };
    };
    return (await until(agreed, { what: 'one leader, and its name on the projector' })).index;
  }

  step(
    'on the phones, the class elects a leader, and every phone says what its node believes and how it voted',
    async () => {
      await putOnPhones(projector, TEACHER.leader);
      await part(projector, 'votes-needed', 2, 3).waitFor(PATIENT);
      leader = await shownLeader(students);
      await draws(projector, new RegExp(`votes? for ${names[leader]}`));
      for (const student of students.toSpliced(leader, 1)) {
        await words(ownElection(student).getByRole('status'), names[leader]!).waitFor();
        await sees(student.page, 'own-vote', names[leader]!);
      }
      expect(await projector.getByRole('timer').count()).toBe(0);
    },
  );

  step('the logs and the store are a click away', async () => {
    await students[0].run((net) => net.kv.put('colour', 'green'));
    await press(projector, WATCH.logs);
    await words(projector, '"green"').first().waitFor();
    await sees(projector, 'no-rule-broken');
    await press(projector, WATCH.votes);
  });

  step('the leader pulls its plug, and the stopwatch runs until the class has elected another', async () => {
    // A change of speed is a new election. This is still slow enough for this page's few frames to catch the stopwatch running.
    const slowness = projector.getByRole('spinbutton', { name: WATCH.slowness });
    await slowness.fill('7');
    await slowness.press('Enter');
    await stopwatch(projector, WATCH.stoppedWatch).waitFor(PATIENT);
    leader = await shownLeader(students);

    await press(students[leader]!.page, WATCH.pullOwnPlug);
    await words(stopwatch(projector, WATCH.runningWatch), names[leader]!).waitFor();
    const next = await shownLeader(students.toSpliced(leader, 1));
    await ownElection(students[next]!).getByRole('button', { name: WATCH.pullOwnPlug }).waitFor();
    keptTime = await stopwatch(projector, WATCH.stoppedWatch).innerText();
    expect(keptTime).toMatch(new RegExp(`${names[leader]}.*${names[next]}`));
    // No node stands before its shortest timeout of 7 × 600 ms, counted from a heartbeat up to 7 × 150 ms earlier.
    expect(Number.parseFloat(keptTime)).toBeGreaterThan(2.7);
  });

  step('a replay shows the same time, and the stopwatch runs there, too', async () => {
    await press(projector, TEACHER.takeAway);
    await students[0].page.getByRole('heading', { name: STUDENT.clocks }).waitFor();
    const replay = await classroom.replay(projector);
    await press(replay, TEACHER.leader);
    expect(await stopwatch(replay, WATCH.stoppedWatch).innerText()).toBe(keptTime);
    const running = words(stopwatch(replay, WATCH.runningWatch), names[leader]!);
    const stepBack = async () => {
      await replay.getByLabel(REPLAY.moment).evaluate((input: HTMLInputElement) => {
        input.valueAsNumber -= 500;
        input.dispatchEvent(new Event('input', { bubbles: true }));
      });
      return running.count();
    };
    await expect.poll(stepBack, { ...PATIENT, interval: 250 }).toBe(1);
    expect(students.flatMap(({ errors }) => errors)).toEqual([]);
  });
});
