import { expect, onTestFinished, test } from 'vitest';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { setTimeout as delay } from 'node:timers/promises';
import { CLASS_LABS } from '#src/lesson/plan/plan.ts';
import { clickThrough, misfitsOn } from '../../support/tabs/class-labs.ts';
import { lessonOf, startRound } from '../../support/tabs/played-lab.ts';

const MINUTE_MS = 60_000;

test.each([
  { size: 28, writers: 28 },
  { size: 100, writers: 25 },
])(
  'with $size students and one key, every step of the board’s labs fits both projectors, and no thing goes uncounted',
  { timeout: 15 * MINUTE_MS },
  async ({ size, writers }) => {
    const classroom = await Classroom.open();
    onTestFinished(() => classroom.close());
    const teacher = await Teacher.in(classroom.browser, classroom.server.teachUrl);
    const { page } = teacher;
    const { errors } = new Student(page);
    await teacher.classmates(size, { alive: true });
    for (const name of CLASS_LABS) {
      await teacher.callConsole('open', [name]);
      await startRound(teacher);
      while ((await lessonOf(teacher))!.phase === 'play') {
        // Simulated students take turns, and nothing on the page says when the last of a lecture has had theirs.
        await delay(3_000 + size * 600);
        expect(await misfitsOn(page), name).toEqual([]);
        await clickThrough(teacher, '');
      }
      const { moment, outcome, result } = (await lessonOf(teacher))!;
      expect(outcome, name).not.toBeNull();
      if (name !== 'the-sides-disagree') expect(result).toContain(`of ${writers} things`);
      for (let slide = 0; slide < moment!.count; slide++) {
        if (slide > 0) await clickThrough(teacher, '');
        expect(await misfitsOn(page), `${name}, slide ${slide}`).toEqual([]);
      }
    }
    expect(errors).toEqual([]);
  },
);
