import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Phone } from '../../support/phones/phone.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { ROOM } from '../../support/tabs/controls.ts';
import { sees } from '../../support/tabs/parts.ts';
import { download } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

/** The projector notices how a real browser puts a page to sleep. `quick/class/sleeping.test.ts` has what follows. */

describe('a phone and a laptop', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let laptop: Student;
  let phone: Phone;
  const step = orderedSteps();

  async function areAsleep(...sleepers: Student[]): Promise<void> {
    const states = async () => (await teacher.observe()).nodes.map(({ id, state }) => ({ id, state }));
    const sleeping = sleepers.map((student) => ids.get(student));
    const isRight = async () =>
      (await states()).every(({ id, state }) => state === (sleeping.includes(id) ? 'asleep' : 'joined'));
    await until(isRight, { what: `${sleepers.length} sleepers` }, states);
  }

  /** A page that sleeps can't be asked for its id. */
  const ids = new Map<Student, string>();

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
    teacher = new Teacher(await classroom.teach());
    [laptop] = (await classroom.join(1)) as [Student];
    phone = await Phone.in(classroom.browser);
    await phone.scan(classroom.joinUrl);
    await fullMesh([laptop, phone.student]);
    for (const student of [laptop, phone.student]) ids.set(student, (await student.call('self')).id);
    await teacher.watches(2);
  });
  afterAll(() => classroom?.close());

  step('a locked phone is asleep, and a laptop’s hidden tab isn’t', async () => {
    await laptop.page.evaluate(() => {
      Object.defineProperty(document, 'hidden', { value: true });
      document.dispatchEvent(new Event('visibilitychange'));
    });
    await phone.freeze();
    await areAsleep(phone.student);
    await sees(teacher.page, 'awake-and-asleep', 1, 1);
    await phone.thaw();
    await areAsleep();
  });

  step('‘Save a report’ tells of browsers, links and sleeps, without a name, an id or an address', async () => {
    const { page } = teacher;
    await page.keyboard.press('c');
    // A device that had no link to this page at its first report is only known from its next one.
    const withBothDevices = async () => {
      const text = await download(page, ROOM.saveReport);
      return text.match(/\d(?= × Chrome \d+ on )/g)?.reduce((sum, count) => sum + Number(count), 0) === 2 && text;
    };
    const report = await until(withBothDevices, { what: 'a report about both devices', everyMs: 500 });
    expect(report).toMatch(/\d × direct/);
    expect(report).toMatch(/Sleeps\n {2}\d+ ended/);
    const { nodes } = await teacher.observe();
    const secrets = [...nodes.flatMap(({ id, name }) => [id, name]), new URL(classroom.joinUrl).hostname];
    expect(secrets.filter((secret) => report.includes(secret))).toEqual([]);
    expect(report).not.toMatch(/\d+\.\d+\.\d+\.\d+/);
    expect(phone.errors).toEqual([]);
  });
});
