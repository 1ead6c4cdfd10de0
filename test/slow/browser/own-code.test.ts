import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { PLAYS_ALL, tries } from '../../support/tries.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import {
  lessonOf,
  type LessonState,
  openLabOf,
  playLab,
  playToTheEnd,
  startLab,
} from '../../support/tabs/played-lab.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { LAB } from '../../support/tabs/controls.ts';
import { sees } from '../../support/tabs/parts.ts';

/** With up to six tabs, everybody plays even in labs with only one group. */
const STUDENTS = tries(2, 6);

describe('students’ own code in a class', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let students: Student[];
  let names: string[];

  /** Changes a lab's protocol in the first author's editor, and gives the others' browsers what that has stored. */
  const write = async (authors: readonly Student[], lab: string, change: readonly [was: string, is: string]) => {
    const editor = await classroom.openEditor(authors[0]!, lab);
    const isUsed = await editor.evaluate(`(() => {
      const { write } = netsplit;
      write.source(write.source().replace(${JSON.stringify(change[0])}, ${JSON.stringify(change[1])}));
      return write.use();
    })()`);
    expect(isUsed).toBe(true);
    const key = `netsplit.code.${lab}`;
    const stored = await editor.evaluate((key) => localStorage.getItem(key)!, key);
    await editor.close();
    for (const { page } of authors)
      await page.evaluate(([key, code]) => localStorage.setItem(key, code), [key, stored] as const);
  };
  const codeOf = (student: Student) => student.run((net) => net.lab.state()?.ownCode ?? null);

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    students = await classroom.join(STUDENTS);
    await teacher.watches(STUDENTS);
    names = await Promise.all(students.map(async (student) => (await student.call('self')).name!));
  }, 180_000);
  afterAll(() => classroom?.close());

  async function expectTwoAuthors(lesson: LessonState): Promise<void> {
    expect(lesson.result).toMatch(/\.$/);
    expect(new Set(lesson.authors)).toEqual(new Set(names.slice(0, 2)));
    expect(lesson.isCounted).toBe(false);
    for (const student of students.slice(0, 2)) expect(await codeOf(student)).toEqual({ problem: null });
    await sees(teacher.page, 'authors');
  }

  // Each of these rounds takes half a minute. In CI, `quick/browser/lesson.test.ts` plays a student's own code.
  if (PLAYS_ALL) {
    test('two students’ own code plays all-or-nothing with the others', async () => {
      await write(students.slice(0, 2), 'all-or-nothing', ['/**', '// mine\n/**']);
      await expectTwoAuthors(await playLab(teacher, students, 'all-or-nothing'));
      await teacher.callConsole('close', []);
    });

    test('LAB-20 in the-lying-leader, students’ code and the lab’s own protocol accept each other’s signatures', async () => {
      // Groups have four, so at least one has both kinds of node.
      await write(students.slice(0, 3), 'the-lying-leader', ['/**', '// mine\n/**']);
      const { authors, broken } = await playLab(teacher, students, 'the-lying-leader');
      expect(authors.length).toBeGreaterThan(0);
      // Every node has served the orders. A slow one may have given up on the leader, so the messages aren't counted here.
      expect({ ...(await openLabOf(teacher)), broken }).toMatchObject({ isDisturbed: false, broken: [] });
      await teacher.callConsole('close', []);
    });

    test('two students’ own code plays two-kings, also after a reload, and the teacher lets everybody play it', async () => {
      await write(students.slice(0, 2), 'two-kings', ['/**', '// mine\n/**']);
      await startLab(teacher, students, 'two-kings');
      const [author] = students as [Student];
      await until(() => codeOf(author), { what: 'own code' });
      await author.page.reload();
      await author.is('joined');
      await until(() => codeOf(author), { what: 'own code after the reload' });
      await expectTwoAuthors(await playToTheEnd(teacher, students));

      await teacher.page.getByRole('button', { name: LAB.playCodeOf(names[0]!) }).click();
      await until(async () => (await lessonOf(teacher))?.phase === 'play', { what: 'another round' });
      const { sharedBy, isCounted } = await playToTheEnd(teacher, students);
      expect({ sharedBy, isCounted }).toEqual({ sharedBy: names[0], isCounted: false });
      for (const student of students) expect(await codeOf(student)).toEqual({ problem: null });
      await teacher.page.getByRole('button', { name: LAB.playOwnProtocol }).click();
      await until(async () => (await lessonOf(teacher))?.phase === 'play', { what: 'another round' });
      expect((await lessonOf(teacher))!.sharedBy).toBeNull();
      await teacher.callConsole('close', []);
    });
  }

  test('an endless loop ends its own node, and the class goes on', async () => {
    const last = students.at(-1)!;
    await write([last], 'rumours', [
      'function create(host: LabHost<LabTypes>): Player<LabTypes> {',
      'function create(host: LabHost<LabTypes>): Player<LabTypes> { while (true) {}',
    ]);
    await startLab(teacher, students, 'rumours');
    const { result } = await playToTheEnd(teacher, students);
    expect(result).toMatch(/\.$/);
    expect((await codeOf(last))?.problem).toMatch(/never ends/);
  });
});
