import { expect, test } from 'vitest';
import { UNREADABLE_RESULT } from '#client/session/loading/guarded-lab.ts';
import { TEAM_LABS } from '#src/course/contents.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** Every lab in a class of nine: four phones, and five simulated students. */

/**
 * Opening a lab may found Raft, whose first members are the few that answer first. If those all fall asleep within two
 * seconds, no majority is left, however many others are awake. A real class reads the question meanwhile.
 */
const READING_MS: Milliseconds = 20_000;

test.for(TEAM_LABS.map(({ name }) => name))(
  '%s comes to a result with a third of the class asleep at ‘Play’, and one who falls asleep in the middle',
  async (name) => {
    const room = await openClass();
    const { teacher } = room;
    const [last, ...sleepers] = await room.join(4);
    await teacher.order(({ classmates }) => classmates(5));
    await teacher.order(({ open }) => open(name));
    await room.pass(READING_MS);
    for (const student of sleepers) student.sleep();
    await room.until('three sleepers', () => sleepers.every((student) => teacher.stateOf(student) === 'asleep'));
    await teacher.startRound();

    const players = (await teacher.reaches('play')).players.flat();
    expect(room.students.map(({ id }) => id).filter((id) => players.includes(id))).toEqual([last.id]);
    await room.until('the first step', () => teacher.shows.activity!.steps[0]!.isDone);
    last.sleep();

    const { result, isCounted } = await teacher.reaches('result');
    // A round that has ended early isn't counted.
    expect(isCounted).toBe(true);
    expect(result).not.toBe(UNREADABLE_RESULT);
    expect(result).not.toMatch(/undefined|NaN/);
  },
);
