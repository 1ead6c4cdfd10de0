import { expect, test } from 'vitest';
import { FIRST_LESSON } from '#src/course/bundled-plans.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { CONFIRMATION_MS } from '#src/lesson/lead/next-and-back.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import { sample } from '../../support/sample.ts';
import { SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';
import { PLAYS_ALL, tries } from '../../support/tries.ts';
import { expectItsPoint } from '../../support/virtual/first-lesson.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

/** Something happens to one student in the middle of a round. It costs their own group at most. */

/** Fourteen are two groups, even in the lab with the largest. */
const STUDENTS = tries(14, 28);
const MAX_DELAY_MS: Milliseconds = 15_000;
const MAX_ROUND_MS: Milliseconds = 300_000;
const LOOK_EVERY_MS: Milliseconds = 200;

const MISHAPS = {
  unplugs: (student: Student) => student.act(({ session }) => session.unplug()),
  'goes silent': (student: Student) => student.page.freeze(),
  'stops tapping': (student: Student) => student.act(({ session }) => void (session.decide = () => {})),
  reloads: (student: Student) => student.reload(),
  leaves: (student: Student) => student.close(),
};

const MISHAP_NAMES = Object.keys(MISHAPS) as (keyof typeof MISHAPS)[];

interface Mishap {
  readonly what: keyof typeof MISHAPS;
  readonly step: number;
}

/**
 * Plays a round in a new class. All classes of one lab have the same seed, so they only differ from the mishap on. The
 * teacher presses ‘Next’ once everybody else has moved.
 */
async function play(lab: string, mishap: Mishap | null) {
  const room = await openClass(lab);
  const { teacher, world } = room;
  const students = await room.join(STUDENTS);
  await teacher.startLab(lab);
  const { round, players } = await teacher.reaches('play');
  const startedAt = world.now;

  const step = mishap?.step ?? 1;
  await room.until('the step', () => teacher.shows.activity!.steps[step - 1]!.isDone, MAX_ROUND_MS);
  // Special roles have the first seats, so those are hit in every other step.
  const group = players[step % players.length]!;
  const seats = step % 2 === 0 && players.length > 1 ? group : group.toReversed();
  const culprit = seats.flatMap((id) => students.filter((student) => student.id === id))[0]!;
  if (mishap) await MISHAPS[mishap.what](culprit);

  while (teacher.shows.activity!.phase === 'play' && world.now < startedAt + MAX_ROUND_MS) {
    const { chooserIds } = teacher.shows.activity!;
    const isLastToMove = chooserIds.length > 0 && chooserIds.every((id) => id === culprit.id);
    // The culprit may move just before the first press. The teacher then confirms nothing else.
    const isPressed = mishap !== null && isLastToMove && teacher.nextButton?.kind === 'stop waiting';
    if (isPressed) await teacher.press('PageDown');
    await room.pass(isPressed ? CONFIRMATION_MS.min + LOOK_EVERY_MS : LOOK_EVERY_MS);
  }
  const tookMs = world.now - startedAt;

  await room.pass(1_000);
  const { phase, number, isDisturbed, gone } = teamLabOf(room.server.roomState.lesson)!;
  const ending = {
    phase,
    isSameRound: number === round,
    isDisturbed,
    lostOutsiders: gone.filter((id) => !group.includes(id)),
    blamedOthers: teacher.shows.activity!.dropoutNames.filter((name) => name !== culprit.name),
  };
  world.end();
  return { tookMs, ending };
}

const UNHARMED = { phase: 'result', isSameRound: true, isDisturbed: false, lostOutsiders: [], blamedOthers: [] };

/** Beside the first lesson's labs, CI has one in which a node crashes while the teams go in step. */
const LABS_IN_CI = [...FIRST_LESSON.steps.flatMap((item) => ('lab' in item ? item.lab : [])), 'how-long'];

const CASES = SIMULATED_LABS.filter(({ name }) => PLAYS_ALL || LABS_IN_CI.includes(name)).flatMap((lab) =>
  lab
    .steps(defaultSettings(lab))
    .flatMap((_, index) => MISHAP_NAMES.map((what) => ({ lab: lab.name, what, step: index + 1 }))),
);

/** By lab. */
const withoutMishap = new Map<string, ReturnType<typeof play>>();

test.for(sample(CASES, ({ lab, what, step }) => [lab, what, step]))(
  'in $lab, nobody waits long if a student $what in step $step',
  async ({ lab, ...mishap }) => {
    if (!withoutMishap.has(lab)) withoutMishap.set(lab, play(lab, null));
    const usual = await withoutMishap.get(lab)!;
    const { tookMs, ending } = await play(lab, mishap);
    expect(ending).toEqual(UNHARMED);
    expect(tookMs - usual.tookMs).toBeLessThanOrEqual(MAX_DELAY_MS);
  },
);

test('a group of seven elects and books with one node unplugged throughout', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [student] = await room.join(7);
  await teacher.startLab('one-decision');
  const { round } = await teacher.reaches('play');
  await student.reaches('play');
  await student.act(({ session }) => session.unplug());

  await room.until('the notice', () => teacher.shows.activity!.unpluggedNames.includes(student.name));
  const { picture } = teacher.shows.activity!.classPanels![0]!;
  const unplugged = picture.kind === 'stage' && picture.rows.flat().filter(({ state }) => state === 'unplugged');
  expect(unplugged).toMatchObject([{ id: student.id }]);

  const result = await teacher.reaches('result');
  expect(result).toMatchObject({ round, dropoutNames: [student.name], groupsLeftBehind: 0 });
  expectItsPoint(result);
  expect((await student.reaches('result')).leftRound).toBe('node was away');
});
