import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { REPLAY, STUDENT, TEACHER, WATCH } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { button, press, putOnPhones } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { draws } from '../../support/tabs/class-labs.ts';

/** Each control of free play is wired. `slow/class/watching.test.ts` has what happens, and when. */

const PATIENT = { timeout: 60_000 };

const stopwatch = (page: Page, name: string) => page.getByRole('timer', { name });
const ownElection = ({ page }: Student) => page.getByRole('region', { name: WATCH.ownElection });

describe('gossip, clocks and the election, by taps alone', () => {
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

  async function startRumour({ page }: Student, text: string): Promise<void> {
    await page.getByRole('textbox', { name: WATCH.newRumour }).fill(text);
    await press(page, WATCH.startRumour);
  }

  async function sendNote(from: number, to: number, text: string): Promise<void> {
    const { page } = students[from]!;
    await page.getByRole('textbox', { name: WATCH.note }).fill(text);
    await page.getByRole('combobox', { name: WATCH.receiver }).selectOption((await idsOf(students))[to]!);
    await press(page, WATCH.sendNote);
    await words(students[to]!.page, text).first().waitFor();
  }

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
    'a look at gossip changes no phone, one more click does, and a rumour misses a student who is unplugged',
    async () => {
      const [first, second, third] = students;
      await press(projector, TEACHER.gossip);
      await button(projector, TEACHER.putOnPhones).waitFor();
      expect((await teacher.observe()).lesson.activity).toBeNull();
      await press(projector, TEACHER.putOnPhones);
      await sees(third.page, 'no-rumour');
      await press(third.page, STUDENT.unplug);
      await sees(first.page, 'own-reach', 1, 2);
      await startRumour(first, 'No exam');
      await sees(second.page, 'heard-rumour', 'No exam');
      await sees(second.page, 'rumour-route', names[0]);
      await sees(projector, 'headline', names[2]);
      await draws(projector, `${names[0]} told ${names[1]}. Not yet: 1: ${names[2]}`);
      await press(projector, WATCH.curves);
      await sees(projector, 'knowers', 2, 3);
      await press(third.page, STUDENT.plugIn);
      await sees(third.page, 'heard-rumour', 'No exam');
      await sees(projector, 'knowers', 3, 3);
    },
  );

  step(
    'the next rumour waits in the queue until the teacher picks it, and ‘Start again’ clears the phones',
    async () => {
      const [first, second] = students;
      await startRumour(second, 'Snow day');
      await words(second.page.getByRole('status'), 'Snow day').waitFor();
      const queue = projector.getByRole('region', { name: WATCH.rumourQueue });
      await queue.getByRole('button', { name: WATCH.pickRumour }).click();
      await sees(first.page, 'heard-rumour', 'Snow day');
      await queue.waitFor({ state: 'detached' });
      await press(projector, WATCH.startAgain);
      await sees(first.page, 'no-rumour');
      await startRumour(first, 'Free cake');
      await sees(second.page, 'heard-rumour', 'Free cake');
    },
  );

  step('the teacher sets the clocks back', async () => {
    await putOnPhones(projector, TEACHER.clocks);
    await sendNote(0, 1, 'Hello');
    await sees(projector, 'headline', names[0]);
    await press(projector, WATCH.startAgain);
    await part(projector, 'headline', names[0]).waitFor({ state: 'detached' });
    const own = students[1].page.getByLabel(WATCH.ownVector).getByRole('definition');
    await expect.poll(() => own.allTextContents(), PATIENT).toEqual(['0']);
  });

  step('any two notes are compared, beside what Lamport clocks and wall clocks would have said', async () => {
    await sendNote(0, 1, 'Lunch?');
    await sendNote(1, 0, 'Yes!');
    await sees(projector, 'headline', names[0], 'Lunch?', names[1], 'Yes!');
    await draws(projector, `${names[1]}’s note: 1, 1.`);
    await press(projector, WATCH.timeline);
    await sees(projector, 'order-before');
    await sendNote(2, 1, 'Tea?');
    for (const text of ['Tea?', 'Yes!']) await projector.getByRole('button', { name: WATCH.writtenNote(text) }).click();
    await sees(projector, 'headline', names[2], 'Tea?', names[1], 'Yes!');
    await sees(projector, 'order-concurrent');
    await sees(projector, 'other-order-0-before');
    await sees(projector, 'other-order-1-after');
  });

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

  step('a replay shows all three, with the same time, and the stopwatch runs there, too', async () => {
    await press(projector, TEACHER.takeAway);
    await students[0].page.getByRole('heading', { name: STUDENT.clocks }).waitFor();
    const replay = await classroom.replay(projector);
    await press(replay, TEACHER.gossip);
    await words(replay, 'Free cake').waitFor();
    await press(replay, TEACHER.clocks);
    await sees(replay, 'headline', names[2], 'Tea?');
    await press(replay, WATCH.timeline);
    await sees(replay, 'order-concurrent');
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
