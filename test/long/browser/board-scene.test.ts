import { expect, onTestFinished, test } from 'vitest';
import { STEPS } from '#src/board-scene/steps.ts';
import { boardOn, clickTo, misfitsOn, sceneOf } from '../../support/tabs/board-scene.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { press } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

const MINUTE_MS = 60_000;

test.each([
  { size: 28, writers: 28 },
  { size: 100, writers: 50 },
])(
  'with $size students and one key, every step of the board’s scene fits both projectors, and no thing goes uncounted',
  { timeout: 15 * MINUTE_MS },
  async ({ size, writers }) => {
    const classroom = await Classroom.open();
    onTestFinished(() => classroom.close());
    const teacher = await Teacher.in(classroom.browser, classroom.server.teachUrl);
    const { page } = teacher;
    const { errors } = new Student(page);
    await teacher.classmates(size, { alive: true });
    await press(page, 'Open the board');

    const sumOf = async (pattern: RegExp) =>
      [...(await boardOn(page).innerText()).matchAll(pattern)].reduce((sum, [, count]) => sum + Number(count), 0);
    const have = (verb: string, count: number) =>
      until(async () => (await sumOf(new RegExp(`(\\d+) of \\d+ ha(?:s|ve) ${verb}`, 'g'))) >= count, {
        what: `${count} who have ${verb}`,
        deadlineMs: 3 * MINUTE_MS,
        everyMs: 1_000,
      });

    for (const { name, act } of STEPS) {
      if (name !== 'together') await clickTo(teacher, name);
      if (name === 'together' || name === 'split' || name === 'pink last') await have('written', writers);
      if (name === 'predict' || name === 'predict again') await have('answered', 1);
      if (name === 'disagree') await boardOn(page).getByText('Captain:').nth(1).waitFor({ timeout: MINUTE_MS });
      if (name === 'blue first') {
        const statusOf = () => boardOn(page).getByRole('group', { name: 'Blue side' }).getByRole('heading').innerText();
        const blueWriters = (await sceneOf(teacher)).outcomes.split!.things.filter(({ place }) => place === 'blue');
        await until(async () => (await statusOf()).includes(` ${blueWriters.length} of`), {
          what: 'the blue side’s things',
          deadlineMs: 3 * MINUTE_MS,
        });
      }
      expect(await misfitsOn(page), name).toEqual([]);
      if (name === 'last write wins' || name === 'crdt' || name === 'clock wins') {
        expect((await sceneOf(teacher)).outcomes[act]!.things, name).toHaveLength(writers);
        const drawn = await boardOn(page).locator('.lists [data-words]:visible').count();
        const counted = (await boardOn(page).locator('.more:visible').allInnerTexts()).map((text) =>
          Number(/\d+/.exec(text)),
        );
        expect(counted.reduce((sum, count) => sum + count, drawn)).toBe(writers);
        if (size === 28) expect(drawn, name).toBe(size);
      }
    }
    expect(errors).toEqual([]);
  },
);
