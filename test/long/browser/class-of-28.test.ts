import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CLASS_SIZES } from '#client/session/classmates/settings.ts';
import { LABS } from '#src/course/contents.ts';
import { Classroom, type Student, withoutFrames } from '../../support/tabs/classroom.ts';
import { playLab } from '../../support/tabs/played-lab.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

const CLASS = CLASS_SIZES.class;

describe('every lab comes to its result, in teams, with a real tab among simulated students', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let student: Student;

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    [student] = (await classroom.join(1, undefined, withoutFrames)) as [Student];
    await teacher.classmates(CLASS - 1, { alive: true });
    await teacher.watches(CLASS);
  });
  afterAll(() => classroom?.close());

  test.each(LABS)('$name', async ({ name }) => {
    const { result, steps, teams } = await playLab(teacher, [student], name);
    console.log('TEAMS', name, teams.map(({ members }) => members.length).join(), result);
    expect(result).toMatch(/\.$/);
    expect(steps.every(({ done }) => done)).toBe(true);
    await student.until('the result', (net) => net.lab.state()?.result);
    await teacher.callConsole('close', []);
    expect(student.errors).toEqual([]);
  });
});
