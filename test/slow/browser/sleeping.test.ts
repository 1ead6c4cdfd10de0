import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import type { NodeId } from '#src/vocabulary.ts';
import { Phone } from '../../support/phones/phone.ts';
import { story } from '../../support/story.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf, playToTheEnd } from '../../support/tabs/played-lab.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

/** What the projector says about phones that sleep, and how a lab goes on. The phones are emulated. */

describe('a class of four phones and a laptop', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let laptop: Student;
  const phones = new Map<NodeId, { readonly phone: Phone; readonly name: string }>();
  const step = story();

  const ids = () => [...phones.keys()];
  const phoneOf = (id: NodeId) => phones.get(id)!.phone;
  const nameOf = (id: NodeId) => phones.get(id)!.name;
  const next = () => teacher.callConsole('next', []);
  const sharedLesson = async () => (await teacher.observe()).choices.lesson!;
  const shows = (text: string | RegExp) => teacher.page.getByText(text).first().waitFor();

  async function areAsleep(...sleepers: NodeId[]): Promise<void> {
    const states = async () => (await teacher.observe()).nodes.map(({ id, state }) => ({ id, state }));
    const isRight = async () =>
      (await states()).every(({ id, state }) => state === (sleepers.includes(id) ? 'asleep' : 'joined'));
    await until(isRight, { what: `${sleepers.length} sleepers` }, states);
  }

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
    teacher = new Teacher(await classroom.teach());
    [laptop] = (await classroom.join(1)) as [Student];
    for (let i = 0; i < 4; i++) {
      const phone = await Phone.in(classroom.browser);
      await phone.scan(classroom.joinUrl);
      await phone.student.is('joined');
      const { id, name } = await phone.student.call('self');
      phones.set(id!, { phone, name });
    }
    await areAsleep();
  });
  afterAll(() => classroom?.close());

  step('SLEEP-1 a locked phone is marked and counted, and the board doesn’t claim that it has every edit', async () => {
    const [sleeper] = ids() as [NodeId];
    await teacher.order('choose', { watching: 'board' });
    await laptop.run(async ({ board }) => void (await board.add('snacks', 'apples')));
    await shows('Everybody has the same board.');
    await phoneOf(sleeper).freeze();
    await areAsleep(sleeper);
    await laptop.run(async ({ board }) => void (await board.add('snacks', 'pears')));
    await shows('4 here, 1 asleep');
    await shows('pears');
    await shows('Everybody who is awake has the same board.');
    await phoneOf(sleeper).thaw();
    await areAsleep();
  });

  step('SLEEP-2 a page that hangs without a word is asleep, too', async () => {
    const [id] = ids() as [NodeId];
    const devtools = await phoneOf(id).page.context().newCDPSession(phoneOf(id).page);
    await devtools.send('Debugger.enable');
    await devtools.send('Debugger.pause');
    await areAsleep(id);
    await devtools.detach();
    await areAsleep();
  });

  step('a leader that sleeps hasn’t crashed', async () => {
    await teacher.order('choose', { watching: 'leader' });
    // The projector begins the election. Until all five have a vote, the leader is still changing the configuration.
    await shows('It takes 3 of the 5 voters');
    const sentence = await teacher.page.getByText('and all 4 others follow').first().textContent();
    const name = sentence!.trim().split(' ')[0]!;
    const { page } = [...phones.values()].find((each) => each.name === name)?.phone ?? laptop;
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Debugger.enable');
    await devtools.send('Debugger.pause');
    await shows(`${name} fell asleep`);
    expect(await teacher.page.getByText(/crashed/).count()).toBe(0);
    await devtools.detach();
    await areAsleep();
    await teacher.order('choose', { watching: null });
  });

  step(
    'LEAD-4 sleepers are named apart from those who are still thinking, and a laptop’s hidden tab isn’t one',
    async () => {
      const sleepers = ids().slice(2);
      await laptop.page.evaluate(() => {
        Object.defineProperty(document, 'hidden', { value: true });
        document.dispatchEvent(new Event('visibilitychange'));
      });
      for (const id of sleepers) await phoneOf(id).freeze();
      await teacher.callConsole('open', ['rumours']);
      await areAsleep(...sleepers);
      const thinking = await teacher.page.getByText('Still thinking').textContent();
      expect(ids().filter((id) => thinking!.split(/[:,\s]+/).includes(nameOf(id)))).toEqual(ids().slice(0, 2));
      await shows(`Asleep: ${sleepers.map(nameOf).toSorted().join(' and ')}.`);
      for (const id of sleepers) await phoneOf(id).thaw();
      await areAsleep();
    },
  );

  step('LEAD-5 those who woke up play next, and if one falls asleep, the page names it and goes on', async () => {
    await teacher.callConsole('open', ['two-generals']);
    await next();
    await next();
    expect((await sharedLesson()).groups.flat()).toEqual(expect.arrayContaining(ids()));
    const [sleeper, ...others] = ids() as [NodeId, ...NodeId[]];
    await phoneOf(sleeper).freeze();
    await shows(`${nameOf(sleeper)} has fallen asleep.`);
    await playToTheEnd(teacher, [laptop, ...others.map((id) => phoneOf(id).student)]);
    await shows(`The round went on without ${nameOf(sleeper)}.`);
    expect((await lessonOf(teacher))!.result).not.toMatch('Ended early');
    await phoneOf(sleeper).thaw();
    await areAsleep();
  });

  step('‘Save a report’ tells of browsers, links and sleeps, without a name, an id or an address', async () => {
    const { page } = teacher;
    await page.keyboard.press('c');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save a report' }).click(),
    ]);
    const report = await readFile(await download.path(), 'utf8');
    expect(report).toMatch(/\d × Chrome \d+ on /);
    expect(report).toMatch(/\d × direct/);
    expect(report).toMatch(/Sleeps\n {2}\d+ ended/);
    const { nodes } = await teacher.observe();
    const secrets = [...nodes.flatMap(({ id, name }) => [id, name]), new URL(classroom.joinUrl).hostname];
    expect(secrets.filter((secret) => report.includes(secret))).toEqual([]);
    expect(report).not.toMatch(/\d+\.\d+\.\d+\.\d+/);
    expect([...phones.values()].flatMap(({ phone }) => phone.errors)).toEqual([]);
  });
});
