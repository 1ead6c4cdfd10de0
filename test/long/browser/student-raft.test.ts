import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { RULE_WORDS } from '#client/views/stage/raft-checks/election-problems.ts';
import { MODEL } from '../../support/student-code/raft-bugs.ts';
import { REFUSED_RAFTS, RIGHT_RAFTS } from '../../support/student-code/unusual-rafts.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { ElectingTabs } from '../../support/tabs/electing-tabs.ts';
import { get, put, putUntilOne } from '../../support/tabs/store-tabs.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { TEACHER, WATCH } from '../../support/tabs/controls.ts';
import { part, sees } from '../../support/tabs/parts.ts';

const STUDENTS = 6;

/** A leader doesn't wait for the others before it says that something is committed. */
const HASTY = MODEL.replace('longestFirst[Math.floor(group.length / 2)]!', 'longestFirst[0]!');

async function runStoreOn({ page }: Teacher, name: string, code: string): Promise<void> {
  await page.getByRole('button', { name: TEACHER.classPanel }).click();
  await page.getByLabel(WATCH.studentRaft).setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(code) });
  await sees(page, 'student-raft', name.replace('.ts', ''));
}

test('the class’s store runs on a student’s Raft, and the page says which rule that breaks', async ({
  onTestFinished,
}) => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const teacher = await Teacher.of(classroom);
  const { page } = teacher;
  const students = await classroom.join(STUDENTS);
  await fullMesh(students);
  await teacher.watches(STUDENTS);
  const tabs = new ElectingTabs(students);
  await put(students[0]!, 'before', 'kept');
  await tabs.voting();
  const { term } = await tabs.state(students[0]!);

  const run = (name: string, code: string) => runStoreOn(teacher, name, code);
  await run('anna.ts', MODEL);
  for (const student of students)
    await student.until('a leader elected by Anna’s Raft', (net, old) => net.election.state().term > old, term);
  expect(await students[0]!.page.locator('iframe').count()).toBe(1);
  await tabs.agree();
  expect(await get(students[1]!, 'before')).toMatchObject({ ok: true, value: 'kept' });

  // The leader dies.
  const ids = await idsOf(students);
  const old = students[ids.indexOf(await tabs.agree())]!;
  const rest = students.filter((student) => student !== old);
  const killedAt = Date.now();
  await old.page.close();
  await putUntilOne(rest[0]!, killedAt);

  // A wall is drawn and healed. Whatever was confirmed stays.
  const others = await idsOf(rest);
  await teacher.order('partition', [others.slice(0, 2), others.slice(2)]);
  const confirmed: number[] = [];
  for (let i = 0; i < 10; i++) {
    const outcome = await put(rest[2 + (i % 3)]!, `count ${i}`, i);
    if ('ok' in outcome && outcome.ok) confirmed.push(i);
  }
  expect(confirmed.length).toBeGreaterThan(0);
  await teacher.order('heal');
  await new ElectingTabs(rest).agree();
  for (const i of confirmed) expect(await get(rest[0]!, `count ${i}`)).toMatchObject({ ok: true, value: i });

  expect(await part(page, 'broken-raft-rule').count()).toBe(0);

  const { term: before } = await tabs.state(rest[0]!);
  await run('ben.ts', HASTY);
  for (const student of rest)
    await student.until('a leader elected by Ben’s Raft', (net, old) => net.election.state().term > old, before);
  const hasty = rest[others.indexOf(await new ElectingTabs(rest).agree())]!;
  await hasty.run(async (net) => {
    // It writes on while it's being cut off.
    void (async () => {
      for (let i = 0; i < 1_000; i++) await net.kv.put('hasty', i);
    })();
  });
  const left = await hasty.call('self');
  await teacher.order('partition', [[left.id!], others.filter((id) => id !== left.id)]);
  await part(page, 'broken-raft-rule', RULE_WORDS['the committed stays'])
    .or(part(page, 'broken-raft-rule', RULE_WORDS['logs match']))
    .first()
    .waitFor();
  await teacher.order('heal');

  // If the code stops, a tab goes on with ours by itself.
  await run('carl.ts', 'export default function raft(host) {\n  host.after(1, () => missing());\n  return {};\n}');
  // The line's number is followed by the browser's own message.
  await sees(page, 'election-problem-alarm', 2, 'missing is not defined');
  expect(await put(rest[0]!, 'meanwhile', 'works')).toMatchObject({ ok: true });
  await page.getByRole('button', { name: WATCH.ownRaft }).click();
  await part(page, 'student-raft').waitFor({ state: 'hidden' });
  await new ElectingTabs(rest).agree();
  expect(await put(rest[0]!, 'after', 'works')).toMatchObject({ ok: true });
}, 240_000);

describe('in a class of five', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let students: Student[];
  let fileCount = 0;
  const run = (code: string) => runStoreOn(teacher, `student${(fileCount += 1)}.ts`, code);

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    students = await classroom.join(5);
    await fullMesh(students);
    await teacher.watches(5);
    await put(students[0]!, 'raft', 'ours');
  }, 180_000);
  afterAll(() => classroom?.close());

  test.each(Object.entries(RIGHT_RAFTS))(
    'CONTRACT-2 a Raft that %s gets through a crashed leader',
    async (name, code) => {
      const tabs = new ElectingTabs(students);
      await tabs.voting();
      const { term } = await tabs.state(students[0]!);
      await run(code);
      for (const student of students)
        await student.until('an election by this Raft', (net, old) => net.election.state().term > old, term);
      await tabs.agree();
      expect(await put(students[0]!, 'raft', name)).toMatchObject({ ok: true });

      const [leader, ids] = [await tabs.agree(), await idsOf(students)];
      const rest = students.filter((_, i) => ids[i] !== leader);
      const victim = students[ids.indexOf(leader)]!;
      await victim.call('crash');
      // The new leader at once begins a configuration without the victim, which has to elect a leader again.
      await new ElectingTabs(rest).voting();
      await tabs.agree(rest);
      expect(await get(rest[0]!, 'raft')).toMatchObject({ ok: true, value: name });
      await victim.call('restart');
      await fullMesh(students);
      // A tab in which the code has stopped goes on with our Raft, and would pass all of the above.
      expect(await part(teacher.page, 'election-problem-alarm').allTextContents()).toEqual([]);
    },
  );

  test('CONTRACT-1 a refused call is told with its line, as in the page', async () => {
    await run(REFUSED_RAFTS['waits for NaN'][0]);
    await sees(teacher.page, 'election-problem-alarm', 2, 'host.after', 'NaN');
  });
});
