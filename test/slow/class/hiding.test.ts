import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { LABS, whyNoWhatIf } from '#src/course/contents.ts';
import { firstOffered } from '#src/lesson/lab-kit/class-play.ts';
import { classLabOf } from '#src/room/lesson.ts';
import { DEFAULT_VARIANT } from '#src/simulator/rounds/lab-statistics.ts';
import { sample } from '../../support/sample.ts';
import { LAB_VARIANTS, SIMULATED_LABS } from '../../support/simulated/lab-variants.ts';
import { boardOf } from '../../support/virtual/board-cost.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student, VirtualClass } from '../../support/virtual/virtual-class.ts';
import { courseClassLab } from '../../support/simulated/course-lab.ts';

/** Hiding in whole rounds of every lab and variant. `slow/browser/hiding.test.ts` has what pages draw of them. */

const PLAYED = sample(LAB_VARIANTS, ({ lab, variant }) => [lab.uses?.board !== undefined, variant === DEFAULT_VARIANT]);

/** A phone makes its edits of a class round's `given`, and only draws it while the class plays, like any quotation. */
const withoutGiven = (key: string, value: unknown) => (key === 'given' ? undefined : value);

/** What each place is drawn from, as JSON. A result has all of its slides in there. */
const placesOf = ({ teacher, students }: VirtualClass, others = {}) =>
  Object.entries({
    projector: teacher.shows.activity,
    savedLesson: teacher.shows.rounds,
    phones: students.map(({ shows }) => shows.activity),
    ...others,
  }).map(([place, data]) => ({ place, json: JSON.stringify(data, withoutGiven) }));

async function joinAs(room: VirtualClass, names: readonly string[], options = {}): Promise<Student[]> {
  const students = await room.join(names.length, options);
  for (const [i, student] of students.entries()) await student.act(({ session }) => session.rename(names[i]!));
  return students;
}

async function hide(room: VirtualClass, students: readonly Student[]): Promise<void> {
  for (const { id } of students) await room.teacher.order((orders) => orders.hide(id));
  await room.pass(2_000);
}

/** Plays a round to its last slide, and then everybody takes another name. Returns how to look at each place. */
async function play(room: VirtualClass, { name: lab, settings }: (typeof LAB_VARIANTS)[number]) {
  const { teacher, students } = room;
  await teacher.startLab(lab, settings);
  expect(await teacher.reaches('result')).toMatchObject({ settings });
  await teacher.skipResult();
  for (const [i, student] of students.entries()) await student.act(({ session }) => session.rename(`Angel ${i}`));
  await room.pass(5_000);
  return async () => placesOf(room, whyNoWhatIf(lab) ? {} : { whatIf: await teacher.order(({ whatIf }) => whatIf()) });
}

/** The paths of the schemas in `value`, at any depth, that accept an insult. */
function freeTextsIn(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('~run' in value && v.is(value as v.GenericSchema, 'You stink')) return [path];
  // A pipe begins with its schema as it is without the checks.
  return Object.entries(value).flatMap(([key, inner]) => (key === 'pipe' ? [] : freeTextsIn(inner, `${path}.${key}`)));
}

describe.for(PLAYED)('in $name, $variant', (variant) => {
  test('hidden students’ names are nowhere, neither those they played under nor their new ones', async () => {
    const room = await openClass();
    // A result only names a few players, so every student gets a name that will be hidden.
    const students = await joinAs(room, ['Stinker A', 'Stinker B', 'Stinker C', 'Stinker D']);
    const shown = await play(room, variant);
    for (const { place, json } of await shown()) expect(json, place).toContain('Stinker');

    await hide(room, students);

    for (const { place, json } of await shown()) {
      expect.soft(json.match(/.{0,80}(Stinker|Angel)/)?.[0], place).toBeUndefined();
      expect(json, place).toMatch(/Student \d{3}/);
    }
  });

  test('hiding a student called ‘the’ changes no other word', async () => {
    // Both classes have the same seed, so they only differ in the name.
    const shownWithout = async (name: string) => {
      const room = await openClass();
      const [student] = await joinAs(room, [name, 'Ada']);
      const shown = await play(room, variant);
      await hide(room, [student!]);
      return shown();
    };
    expect(await shownWithout('the')).toEqual(await shownWithout('xyz'));
  });
});

/** These are two rounds, because a thing that is hidden while the class plays is no longer disputed. */
const CLASS_ROUNDS = LABS.flatMap((lab) =>
  lab.isClassLab ? (['each step', 'the result'] as const).map((moment) => ({ ...lab, moment })) : [],
);

test.for(CLASS_ROUNDS)('HIDE-1 hidden students’ names and things leave $moment of $name', async ({ name, moment }) => {
  const room = await openClass();
  const { teacher } = room;
  const students = await joinAs(room, ['Stinker A', 'Stinker B', 'Stinker C', 'Stinker D'], { playsAlong: false });
  await teacher.startLab(name);
  await room.until('all boards', () => students.every(({ content }) => content.node.board));

  async function expectHidingToClear(): Promise<void> {
    expect(JSON.stringify(teacher.shows.activity)).toContain('snot');
    await hide(room, students);
    for (const { place, json } of placesOf(room))
      expect.soft(json.match(/.{0,200}(Stinker|snot)/)?.[0], place).toBeUndefined();
    for (const { id } of students) await teacher.order(({ unhide }) => unhide(id));
  }

  let thingCount = 0;
  for (const { offers } of (await courseClassLab(name)).steps) {
    await room.pass(3_000);
    // A step offers two buttons at most, and everybody presses both.
    for (const student of [...students, ...students]) {
      const edits = boardOf(student).records.map(({ edit }) => edit);
      const own = { id: student.id, edits, isPlugged: true, classSize: students.length };
      const round = classLabOf(room.server.roomState.lesson)!.classRound;
      const action = firstOffered(offers(round, own), `snot ${thingCount++}`);
      if (action) await student.act(() => boardOf(student).edit(action));
      await room.pass(1_500);
    }
    if (moment === 'each step') await expectHidingToClear();
    await teacher.next('class step');
  }
  if (moment === 'each step') return;
  expect((await teacher.reaches('result')).outcome).not.toBeNull();
  await teacher.click('last slide');
  await room.pass(2_000);
  await expectHidingToClear();
});

/** No label prints this, so no trace has it. */
const SETUP_EDIT_ID = /^\.messages\.begin\.body\.setupEditId$/;

/** Signatures and PBFT's ids are never drawn, and `onMenu` replaces a dish that is made up. */
const NEVER_DRAWN: { readonly [lab: string]: RegExp } = {
  traitors: /^\.messages\.order\.body\.signature$/,
  'the-lying-leader': /\.(signature|signatures\..+|from|customer|dish)$/,
  'count-the-goals': SETUP_EDIT_ID,
  'mend-the-typo': SETUP_EDIT_ID,
  'the-playlist': SETUP_EDIT_ID,
  'the-last-seat': SETUP_EDIT_ID,
  // Its lost words are only drawn as a quotation, which the test below hides.
  'one-story': /\.(setupEditId|exampleLoss\..+\.text)$/,
  // Slides take captains from reports, which only have fixed names.
  'the-vanished-write': /^\.messages\.lacks\..+\.(line|text)$/,
};

test.for(SIMULATED_LABS)('no message or report of $name has room for a student’s words', ({ name, ...protocol }) => {
  const paths = freeTextsIn(protocol);
  expect(paths.filter((path) => !NEVER_DRAWN[name]?.test(path))).toEqual([]);
  expect(paths.length > 0).toBe(name in NEVER_DRAWN);
});

const STORIES = LAB_VARIANTS.filter(({ name }) => name === 'one-story');

test.for(STORIES)('hidden authors’ words leave every team’s slides of $name, $variant', async ({ name, settings }) => {
  const room = await openClass();
  const { teacher } = room;
  await teacher.order(({ choose }) => choose({ fullMeshUpTo: 5, activeView: 2 }));
  const students = await room.join(12);
  await teacher.startLab(name, { ...settings, writeS: 10 });
  await room.until('the text', () => students.every(({ shows }) => shows.activity?.role?.editableTextKey));
  for (const [i, student] of students.entries()) {
    const key = student.shows.activity!.role!.editableTextKey!;
    // The slides quote the longest loss, so this is longer than any suggested phrase.
    await student.act(({ netsplit }) => netsplit.board.type(key, 0, `You stink, says number ${i}`));
  }
  expect((await teacher.reaches('result')).endings).toHaveLength(2);
  await teacher.skipResult();
  await room.pass(2_000);
  const phones = Object.fromEntries(students.map(({ title, shows }) => [title, shows.activity]));
  for (const { place, json } of placesOf(room, phones)) expect(json, place).toContain('You stink');

  await hide(room, students);

  for (const { place, json } of placesOf(room)) expect(json.match(/.{0,200}You stink/)?.[0], place).toBeUndefined();
});

test('a made-up type of message reaches no result', async () => {
  const room = await openClass();
  const { teacher } = room;
  const students = await room.join(7);
  await teacher.order((orders) => orders.open('did-it-arrive'));
  await teacher.next('answers');
  for (const student of students) {
    // The activity is handed each event before it's reported. Only the shop's replies are changed.
    const activity = student.content.node.activity!;
    const onEvent = activity.onEvent.bind(activity);
    activity.onEvent = (event) =>
      onEvent(event.type === 'send' && event.kind !== 'buy' ? Object.assign(event, { kind: 'stinks' }) : event);
  }

  await teacher.next('play');

  const { slides } = await teacher.reaches('result');
  await teacher.skipResult();
  await room.pass(2_000);
  expect(slides).not.toBeNull();
  expect(teacher.classSnapshot.traceIndex.between(0, Infinity)).toContainEqual(
    expect.objectContaining({ kind: 'stinks' }),
  );
  for (const { place, json } of placesOf(room)) expect(json, place).not.toContain('stinks');
});
