import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CLASS_SIZES } from '#client/session/simulated/settings.ts';
import { labNamed, TEAM_LABS } from '#src/course/contents.ts';
import { Classroom, type Student, withoutFrames } from '../../support/tabs/classroom.ts';
import { playToTheEnd, startLab } from '../../support/tabs/played-lab.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

const CLASS = CLASS_SIZES.class;

/** Each step waits for the slowest of four teams, so a round can take two minutes. */
const HANGS_MS = 300_000;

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

  test.each(TEAM_LABS)('$name', async ({ name }) => {
    await startLab(teacher, [student], name);
    const { result, steps, teams } = await playToTheEnd(teacher, [student], { deadlineMs: HANGS_MS });
    // The whole class counts as one team if it plays over the overlay, or in the lab's own groups, such as pairs.
    const lab = (await labNamed(name))!;
    expect(teams.length > 1).toBe(lab.kind === 'teams' && lab.group.size === undefined);
    expect(result).toMatch(/\.$/);
    expect(steps.every(({ done }) => done)).toBe(true);
    await student.until('the result', (net) => net.lab.state()?.result);
    await teacher.callConsole('close', []);
    expect(student.errors).toEqual([]);
  });
});
