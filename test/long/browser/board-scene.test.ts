import { expect, onTestFinished, test } from 'vitest';
import { listKey } from '#src/lesson/board-scene/edits.ts';
import { STEPS } from '#src/lesson/board-scene/steps.ts';
import type { Side } from '#src/room/board-scene.ts';
import { boardOn, captainsOn, clickTo, misfitsOn, sceneOf } from '../../support/tabs/board-scene.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { press } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { BOARD } from '../../support/tabs/controls.ts';
import { part } from '../../support/tabs/parts.ts';

const MINUTE_MS = 60_000;

test.each([
  { size: 28, writers: 28 },
  { size: 100, writers: 25 },
])(
  'with $size students and one key, every step of the board’s scene fits both projectors, and no thing goes uncounted',
  { timeout: 15 * MINUTE_MS },
  async ({ size, writers }) => {
    const classroom = await Classroom.open();
    onTestFinished(() => classroom.close());
    const teacher = await Teacher.in(classroom.browser, classroom.server.teachUrl);
    const { page } = teacher;
    const { errors } = new Student(page);
    const simulatedStudents = await teacher.classmates(size, { alive: true });
    const isWriter = (seat: number) => seat % (size / writers) === 0;
    const ids = await Promise.all(simulatedStudents.map(async (student) => (await student.call('self')).id!));
    // Sides are dealt by name, so in a lecture one of them may get most of the writers.
    const writersOn = async (side: Side) =>
      (await sceneOf(teacher)).sides[side].filter((id) => isWriter(ids.indexOf(id))).length;
    await press(page, BOARD.open);

    const tallies = { written: part(boardOn(page), 'writers'), answered: part(boardOn(page), 'score') };
    /** A tally has two numbers: how many have done it, and how many could. */
    const countIn = (tally: string) => Number(/(\d+)\D+\d/.exec(tally)?.[1] ?? 0);
    const sumOf = async (verb: keyof typeof tallies) =>
      (await tallies[verb].allInnerTexts()).reduce((sum, tally) => sum + countIn(tally), 0);
    const have = (verb: keyof typeof tallies, count: number) =>
      until(async () => (await sumOf(verb)) >= count, {
        what: `${count} who have ${verb}`,
        deadlineMs: 3 * MINUTE_MS,
        everyMs: 1_000,
      });

    for (const { name, act } of STEPS) {
      if (name !== 'together') await clickTo(teacher, name);
      if (name === 'together' || name === 'split') await have('written', writers);
      if (name === 'pink last') await have('written', writers);
      // In a lecture, most simulated students only watch. The others' things are added here, so that the lists are full.
      if (name === 'split' && writers < size) {
        for (const [seat, student] of simulatedStudents.entries())
          if (!isWriter(seat))
            await student.run(
              ({ board }, [key, thing]) => void board.insert(key!, 0, thing!),
              [listKey('split'), `thing ${seat}`],
            );
        await have('written', size);
      }
      if (name === 'predict' || name === 'predict again') await have('answered', 1);
      if (name === 'disagree') await captainsOn(page).nth(1).waitFor({ timeout: MINUTE_MS });
      if (name === 'blue first') await have('written', await writersOn('blue'));
      expect(await misfitsOn(page), name).toEqual([]);
      if (name === 'last write wins' || name === 'crdt' || name === 'clock wins') {
        const { things } = (await sceneOf(teacher)).outcomes[act]!;
        const drawn = await boardOn(page).locator('.lists [data-words]:visible').count();
        const counted = (await boardOn(page).locator('.more:visible').allInnerTexts()).map((text) =>
          Number(/\d+/.exec(text)),
        );
        expect(counted.reduce((sum, count) => sum + count, drawn)).toBe(things.length);
        if (act === 'split') expect([things.length, drawn < size], name).toEqual([size, writers < size]);
      }
    }
    expect(errors).toEqual([]);
  },
);
