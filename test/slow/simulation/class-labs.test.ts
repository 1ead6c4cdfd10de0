import { expect, test } from 'vitest';
import { type Edit, hasSeenEdit } from '#src/protocols/merge/edit.ts';
import { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import { sample } from '../../support/sample.ts';
import { PLAYS_ALL } from '../../support/tries.ts';
import { lastWriteWins, latestOf, mergedBy } from '../../support/merge/library-oracle.ts';
import { timeOfDay } from '#client/platform/time-words.ts';
import { frameOf, FRAMES, layOut, layOutForPhone } from '#client/views/slides/layout/panels.ts';
import { LIBRARY_NAMES } from '#src/course/class-labs/merging.ts';
import { fieldKey, sideOf } from '#src/lesson/lab-kit/class-play.ts';
import type { ClassLab } from '#src/lesson/lab-kit/kinds.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { MAX_LISTED_THINGS, type Slide } from '#src/room/slides/slide.ts';
import { fatesOn, keptByLibraries, listsOn } from '../../support/merge/listed-things.ts';
import { ClassLabTeacher } from '../../support/merge/class-lab-teacher.ts';
import { faultsOf } from '../../support/simulated/drawing-faults.ts';
import { castOf, castsOf } from '../../support/simulated/told-rounds.ts';
import { courseClassLab } from '../../support/simulated/course-lab.ts';
import { at, idOf, idsOf, indexesOf } from '../../support/simulated/clusters.ts';

const oneList = await courseClassLab('one-list-two-sides');
const sidesDisagree = await courseClassLab('the-sides-disagree');
const wrongClock = await courseClassLab('a-wrong-clock');

/** SIDES-8: whatever a class does, each count and each sentence agrees with the oracle. */

const SIZES = [2, 4, 5, 9, 4, 6, 3, 12];
const CLASSES = [...Array.from({ length: 48 }, (_, seed) => [seed, SIZES[seed % SIZES.length]!]), [48, 28], [49, 28]];

/** The kinds of sentence that the classes have brought about. */
const told = new Set<string>();

const itemOf = ({ action }: Edit) => ('item' in action ? action.item : '');
const things = (count: number) => `${count} thing${count === 1 ? '' : 's'}`;

function expectToFit(teacher: ClassLabTeacher, slides: readonly Slide[]): void {
  for (const cast of castsOf(idsOf(teacher.cluster)))
    for (const slide of slides.filter(({ panels }) => panels.length > 0))
      for (const drawing of [layOut(slide.panels, frameOf(slide), { cast }), layOutForPhone(slide.panels, { cast })])
        expect(faultsOf(drawing), teacher.text(slide.says)).toEqual([]);
}

/** What the projector and each phone show while the class writes. */
function expectStepToFit(teacher: ClassLabTeacher): void {
  expectToFit(teacher, [teacher.liveSlide()]);
  const cast = castOf(idsOf(teacher.cluster), true);
  for (const index of indexesOf(teacher.cluster)) {
    const { says, panels } = teacher.ownSlide(index);
    expect(faultsOf(layOut(panels, FRAMES.ownList, { cast, isLive: true })), teacher.text(says)).toEqual([]);
  }
}

/** Students write in any order. Some write at the same moment, some don't write, and some unplug first. */
function takeTurns(teacher: ClassLabTeacher, random: Random, act: (index: number) => void): void {
  const laziness = random.next() < 0.2 ? 0.7 : 0.1;
  for (const index of shuffled([...indexesOf(teacher.cluster), ...indexesOf(teacher.cluster)], random.next)) {
    if (random.next() < laziness) continue;
    if (random.next() < 0.08) teacher.setPlug(index, false);
    else if (random.next() < 0.5) teacher.setPlug(index, true);
    act(index);
    teacher.cluster.time.runFor(random.next() < 0.15 ? 1 : 100 + random.below(1_500));
  }
}

function checkList(teacher: ClassLabTeacher, lab: ClassLab): void {
  const { slides, ownOf, outcome, summary } = teacher.conclude();
  expectToFit(teacher, slides);
  const key = fieldKey(teacher.round, 'apart');
  const all = [...teacher.made.keys()].filter(({ action }) => action.key === key);
  const kept = lastWriteWins(all);
  const placeOf = (edit: Edit) =>
    teacher.made.get(edit)!.wasUnplugged ? null : sideOf(teacher.round, edit.author.node);
  const onSide = (side: string | null) => all.filter((edit) => placeOf(edit) === side);
  const sideHas = (edit: Edit) =>
    lastWriteWins(all.filter((other) => onSide(placeOf(edit)).some(({ seen }) => hasSeenEdit(seen, other)))).includes(
      edit,
    );
  const gone = all.filter((edit) => !kept.includes(edit));
  const overwritten = gone.filter((edit) => placeOf(edit) !== null && !sideHas(edit));
  const lost = gone.filter((edit) => !overwritten.includes(edit));
  const winner = latestOf(all);
  const nameOf = ({ author }: Edit) => teacher.nameOf(author.node);
  const atOf = (edit: Edit) => teacher.made.get(edit)!.at;

  // The nodes' own engines have what the projector says.
  for (const index of indexesOf(teacher.cluster)) {
    const listIn = (engine: 'lww' | 'crdt') =>
      at(teacher.cluster, index).engine(engine)!.engine.value().list.get(key) ?? [];
    expect([listIn('lww'), listIn('crdt').length]).toEqual([kept.map(itemOf), all.length]);
  }

  const sideOfEdit = ({ author }: Edit) => sideOf(teacher.round, author.node);
  const rival = winner && latestOf(all.filter((edit) => sideOfEdit(edit) !== sideOfEdit(winner)));
  expect(teacher.text(slides[0]!.says)).toBe(
    winner
      ? `The partition has healed. Last write wins lost ${gone.length || 'none'} of your ${things(all.length)}. Yjs and Automerge lost none.`
      : 'No things from the partition have arrived, so there was nothing to merge.',
  );
  if (winner) expect(summary).toContain(`kept ${kept.length} of ${things(all.length)}.`);
  if (!rival) expect(outcome).toBeNull();
  told.add(gone.length === 0 ? 'lost nothing' : 'lost some');

  const fateOf = (edit: Edit) => (kept.includes(edit) ? 'kept' : lost.includes(edit) ? 'lost' : 'overwritten');
  const shownFateOf = (edit: Edit) => (kept.includes(edit) ? 'kept' : 'lost');
  const shown = fatesOn(slides);
  expect(all.map((edit) => ({ by: edit.author.node, text: itemOf(edit), fate: shownFateOf(edit) }))).toEqual(
    expect.arrayContaining(shown),
  );
  expect(new Set(shown.map(({ text }) => text)).size).toBe(Math.min(all.length, MAX_LISTED_THINGS));
  expect(teacher.text(slides[0]!.panels[0]?.verdict?.says).match(/\d+/)?.[0] ?? '0').toBe(`${overwritten.length}`);
  for (const { picture, isImagined } of slides.flatMap(({ panels }) => panels)) {
    if (picture.kind !== 'places' || picture.places.length > 1 || isImagined) continue;
    for (const { text, isGone } of picture.places.flat().flatMap((value) => value.things))
      expect((isGone ? lost : kept).map((edit) => `‘${itemOf(edit)}’`)).toContain(teacher.text(text));
    expect(picture.places[0]!.map(({ note }) => teacher.text(note))).toEqual(
      [rival!, winner!].map(({ wallClockMs }) => timeOfDay(wallClockMs)),
    );
  }

  const span = (ms: number) => {
    const [seconds, minutes] = [Math.round(ms / 1_000), Math.round(ms / 60_000)];
    if (seconds >= 120) return `${minutes} minutes`;
    return seconds === 0 ? 'a moment' : `${seconds} second${seconds > 1 ? 's' : ''}`;
  };
  if (lab === wrongClock && winner && rival && lost.includes(rival) && atOf(rival) > atOf(winner) + 1_000) {
    const skewMs = winner.wallClockMs - atOf(winner) - (rival.wallClockMs - atOf(rival));
    expect(slides.map(({ says }) => teacher.text(says))).toContain(
      `${nameOf(winner)} saved ${span(atOf(rival) - atOf(winner))} before ${nameOf(rival)}, but with a clock that was ${span(skewMs)} ahead.`,
    );
    told.add('lost to a clock');
  }
  for (const id of idsOf(teacher.cluster))
    expect(ownOf(id).includes('too late')).toBe(all.every(({ author }) => author.node !== id));
  for (const edit of all) {
    const ownResult = ownOf(edit.author.node);
    expect(ownResult).toContain(`${kept.includes(edit) ? 'kept' : 'lost'} your ‘${itemOf(edit)}’`);
    told.add(`${fateOf(edit)}${placeOf(edit) ? '' : ' unplugged'}`);
    if (edit !== latestOf(gone.filter(({ author }) => author.node === edit.author.node))) continue;
    if (overwritten.includes(edit)) expect(ownResult).toContain('on your own side');
    else if (atOf(edit) > atOf(winner!) + 1_000)
      expect(ownResult).toContain(`${nameOf(winner!)} saved ${span(atOf(edit) - atOf(winner!))} before you`);
    else
      expect(ownResult).toContain(
        `${nameOf(winner!)}’s list lacked it, and was stamped ${span(winner!.wallClockMs - edit.wallClockMs)} later`,
      );
  }
  for (const library of ['yjs', 'automerge', 'loro'] as const)
    expect(mergedBy(library, all).list).toHaveLength(all.length);
  if (winner) expect(keptByLibraries(slides)).toEqual([all.length, all.length]);
}

function checkDispute(teacher: ClassLabTeacher, before: ReadonlySet<Edit>): void {
  const { slides, ownOf, outcome } = teacher.conclude();
  expectToFit(teacher, slides);
  const thing = teacher.round.given?.text;
  const isOfThing = (edit: Edit) => edit.action.key === fieldKey(teacher.round, 'bag') && itemOf(edit) === thing;
  const all = [...teacher.made.keys()].filter(
    (edit) => isOfThing(edit) || edit.action.key === fieldKey(teacher.round, 'captain'),
  );
  const doing = (what: string) => all.filter((edit) => edit.action.do === what && !before.has(edit));
  const named = doing('set');
  const unreplaced = (some: readonly Edit[], by: readonly Edit[]) =>
    some.filter((edit) => !by.some((other) => other !== edit && hasSeenEdit(other.seen, edit)));
  const expected = {
    'Last write wins': {
      hasThing: latestOf(all.filter(isOfThing))?.action.do === 'add',
      captains: named.length > 0 ? [latestOf(named)!.author.node] : [],
    },
    Yjs: mergedBy('yjs', all),
    Automerge: mergedBy('automerge', all),
    Loro: mergedBy('loro', all),
  };

  const hasTwoCaptains = unreplaced(named, named).length > 1;
  const isDisputed = doing('remove').length > 0 && doing('add').length > 0;
  expect(outcome !== null).toBe(hasTwoCaptains);
  told
    .add(hasTwoCaptains ? 'two captains' : 'no two captains')
    .add(isDisputed ? 'a disputed thing' : 'no disputed thing');
  for (const [name, { hasThing, captains }] of Object.entries(expected)) {
    const isLibrary = Object.values(LIBRARY_NAMES).includes(name);
    const verbIn = (text: string) =>
      text
        .split(/\. ?/)
        .find((sentence) => sentence.includes(name))
        ?.replace(/.*(kept|dropped)/, '$1');
    const shownOn = (slide: Slide) =>
      listsOn(slide)
        .filter(({ title }) => teacher.text(title) === name)
        .map((list) => ({
          says: verbIn(teacher.text(slide.says)),
          has: list.things.flatMap(({ text, isGone }) => (isGone ? [] : teacher.text(text))).sort(),
        }));
    const stamp = name === 'Last write wins' ? ` at ${timeOfDay(latestOf(named)?.wallClockMs ?? 0)}` : '';
    const ofCaptains = {
      says: isLibrary ? (['kept only one', 'kept both'][captains.length - 1] ?? 'kept all') : undefined,
      has: captains.map((id) => `${teacher.nameOf(id as NodeId)}${stamp}`).sort(),
    };
    const ofThing = hasThing ? { says: 'kept it', has: [`‘${thing}’`] } : { says: 'dropped it', has: [] };
    expect(slides.slice(0, -1).flatMap(shownOn), name).toEqual([
      ...(hasTwoCaptains ? [ofCaptains] : []),
      ...(isDisputed && isLibrary ? [ofThing] : []),
    ]);
    for (const { has } of shownOn(slides.at(-1)!)) expect(has, name).toEqual(ofCaptains.has);
    if (isLibrary)
      for (const { author } of unreplaced(named, named))
        expect(verbIn(ownOf(author.node))).toBe(`${captains.includes(author.node) ? 'kept' : 'dropped'} your name`);
  }
}

test.each(sample(CLASSES, ([, size]) => [size!]))(
  'one-list-two-sides, the-sides-disagree and a-wrong-clock in class %i, of %i students',
  (seed, size) => {
    const random = new Random(`class ${seed}`);
    const teacher = new ClassLabTeacher(size!, seed);
    for (const index of indexesOf(teacher.cluster))
      if (random.next() < 0.15) teacher.setSkew(index, random.below(10_000) - 5_000);
    let written = 0;
    const addThings = () => {
      expectStepToFit(teacher);
      takeTurns(teacher, random, (index) => teacher.add(index, `thing ${written++}`));
      expectStepToFit(teacher);
    };
    const playList = (lab: ClassLab) => {
      teacher.open(lab);
      for (const index of lab.steps.keys()) {
        if (index > 0) teacher.next();
        addThings();
      }
      checkList(teacher, lab);
    };

    playList(oneList);
    teacher.open(sidesDisagree);
    addThings();
    const before = new Set(teacher.made.keys());
    teacher.next();
    takeTurns(teacher, random, (index) => teacher.write(index, teacher.offers(index).buttons![random.below(2)]?.edit));
    expectStepToFit(teacher);
    checkDispute(teacher, before);
    playList(wrongClock);
  },
);

if (PLAYS_ALL)
  test('these classes have brought about every kind of sentence of one-list-two-sides, the-sides-disagree and a-wrong-clock', () => {
    expect([...told]).toEqual(
      expect.arrayContaining([
        ...['lost nothing', 'lost some', 'lost to a clock'],
        ...['two captains', 'no two captains', 'a disputed thing', 'no disputed thing'],
        ...['kept', 'overwritten', 'lost', 'kept unplugged', 'lost unplugged'],
      ]),
    );
  });

test('a phone shows the slides of ‘One list, two sides’ in letters of 13 pixels or more', () => {
  const teacher = new ClassLabTeacher(28, 1).open(oneList);
  const random = new Random('phone');
  for (const turn of oneList.steps.keys()) {
    if (turn > 0) teacher.next();
    takeTurns(teacher, random, (index) => teacher.add(index, `thing ${index}`));
  }
  const cast = indexesOf(teacher.cluster).map((index) => ({
    id: idOf(teacher.cluster, index),
    name: `Student${index}`,
  }));
  const { slides } = teacher.conclude();
  const tooWide = slides.filter(({ panels }) => layOutForPhone(panels, { cast }).width > FRAMES.questionOnPhone.width);
  expect(tooWide.map(({ says }) => teacher.text(says))).toEqual([]);
});
