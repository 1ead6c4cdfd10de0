import { describe, expect, test, vi } from 'vitest';
import { faultsOf } from '#src/room/faults.ts';
import { NO_LESSON } from '#src/room/lesson.ts';
import { INITIAL_ROOM_STATE, type RoomState } from '#src/room/room-state.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../support/node-ids.ts';
import { MAX_EDITS_PER_AUTHOR } from '#src/course/class-labs/edits.ts';
import { fieldKey, firstOffered } from '#src/lesson/lab-kit/class-play.ts';
import type { Attendee } from '#src/lesson/lead/presence.ts';
import { NO_SIDES, sidesFor, withLatecomers } from '#src/lesson/lead/sides.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { MAX_THING_LENGTH } from '#src/room/activity/class-round.ts';
import { ClassLabTeacher } from '../../../support/merge/class-lab-teacher.ts';
import { fatesOn, listsOn, quotesIn } from '../../../support/merge/listed-things.ts';
import { runToEnd } from '#client/platform/time/slices.ts';
import { type Crdts, KeptReplays } from '#src/lesson/observer/kept-replays.ts';
import { courseClassLab } from '../../../support/simulated/course-lab.ts';
import { classLabQuestion } from '#src/lesson/lead/question.ts';
import { at, idOf, indexesOf } from '../../../support/simulated/clusters.ts';

const oneList = await courseClassLab('one-list-two-sides');
const sidesDisagree = await courseClassLab('the-sides-disagree');
const wrongClock = await courseClassLab('a-wrong-clock');

const [a, b, c, d, e] = [1, 2, 3, 4, 5].map(testNodeId) as [NodeId, NodeId, NodeId, NodeId, NodeId];
const here = (...ids: NodeId[]): Attendee[] => ids.map((id) => ({ id, isSimulated: false, availability: 'ready' }));
const SIDES = sidesFor(here(a, b, c), NO_SIDES);
function stateWith(blueAheadMs: number): RoomState {
  const classRound = {
    number: 1,
    edition: 0,
    task: '',
    sides: SIDES,
    wall: { blueAheadMs },
    given: null,
    phonesRunAutomerge: false,
    isInSeries: false,
  };
  return { ...INITIAL_ROOM_STATE, lesson: { ...NO_LESSON, activity: classLabQuestion(oneList, classRound, 1) } };
}
const cutsOf = (self: NodeId) =>
  faultsOf(stateWith(0), self).rules.flatMap(({ from, to }) => (from === self ? to : []));
/** Our own CRDT is enough here. `slow/simulation/class-labs.test.ts` has the libraries. */
const OWN_CRDT: Crdts = new Map([['crdt', LIGHT_ENGINES.crdt]]);

/** Both sides have had their turn. */
function splitClass(size = 4, gapMs = (_rank: number) => 1_000): ClassLabTeacher {
  const teacher = new ClassLabTeacher(size).open(oneList);
  for (const side of ['blue', 'pink']) {
    if (side === 'pink') teacher.next();
    for (const index of indexesOf(teacher.cluster)) {
      teacher.add(index, `thing ${index}`);
      teacher.cluster.time.runFor(gapMs(index));
    }
  }
  return teacher;
}

/** Each list as its title and its things, with a minus before those that are struck out. */
const read = (teacher: ClassLabTeacher, slide = teacher.liveSlide()) =>
  listsOn(slide).map(
    (list) =>
      `${teacher.text(list.title)}: ${quotesIn(list)
        .map(({ text, isGone }) => (isGone ? `-${text}` : text))
        .join(', ')}`,
  );

describe('the wall', () => {
  test('keeps each side from the other, and a latecomer from both until it has a side', () => {
    expect([a, b, c, d].map(cutsOf)).toEqual([[b], [a, c], [b], [a, c, b]]);
    const seated = withLatecomers(here(a, b, c, d, e), SIDES);
    expect(seated).toEqual({ blue: [a, c, e], pink: [b, d] });
    expect(withLatecomers(here(a, d), seated)).toBe(seated);
  });

  test('sets only the blue side’s clocks ahead, and keeps a node’s other faults', () => {
    const state = { ...stateWith(600), conditions: [{ id: a, slowMs: 5 }] };
    expect([a, b].map((id) => faultsOf(state, id).conditions)).toEqual([
      [{ id: a, slowMs: 5, wallOffsetMs: 600 }],
      [{ id: b }],
    ]);
  });

  test('parts the class anew if one side has left, is asleep, or is far too small', () => {
    const many = [6, 7, 8, 9, 10, 11].map(testNodeId);
    expect(sidesFor(here(a, ...many), { blue: many, pink: [a] }).pink).toHaveLength(3);
    expect(sidesFor(here(a, c), SIDES)).toEqual({ blue: [a], pink: [c] });
    expect(sidesFor(here(a, b, c).with(1, { id: b, isSimulated: false, availability: 'suspended' }), SIDES)).toEqual({
      blue: [a, b],
      pink: [c],
    });
  });
});

test('a page offers a few things, and one more to a student who is unplugged', () => {
  const teacher = new ClassLabTeacher(9).open(oneList);
  teacher.add(0, 'tent');
  expect(teacher.offers(0).add).toBeNull();
  teacher.setPlug(0, false);
  teacher.write(0, teacher.offers(0).add!('map'));
  expect(teacher.offers(0).add).toBeNull();
});

test('the first slide has every loss beside a CRDT, and tells those on one side from the partition’s', () => {
  const teacher = splitClass(7, (index) => (index < 2 ? 0 : 1_000));
  const [first] = teacher.conclude(OWN_CRDT).slides;
  expect([teacher.text(first!.says), ...read(teacher, first), teacher.text(first!.panels[0]!.verdict!.says)])
    .toMatchInlineSnapshot(`
    [
      "The partition has healed. Last write wins lost 4 of your 7 things. Our own CRDT lost none.",
      "Last write wins: -thing 0, thing 1, -thing 2, thing 3, -thing 4, thing 6, -thing 5",
      "Our own CRDT: thing 0, thing 1, thing 2, thing 3, thing 4, thing 6, thing 5",
      "Other writes on the same side caused 1 of those losses",
    ]
  `);
});

test('edits are replayed once, unless one of them turns out not to count', () => {
  const teacher = splitClass();
  const [{ edits }, replays, createEngine] = [teacher.seen(), new KeptReplays(), vi.fn(LIGHT_ENGINES.crdt)];
  const lengthAfter = (count: number) => {
    const merged = runToEnd(replays.merge(new Map([['crdt', createEngine]]), edits.slice(0, count)));
    return merged.get('crdt')!.engine.value().list.get(fieldKey(teacher.round, 'apart'))!.length;
  };
  expect([2, 4, 4].map(lengthAfter)).toEqual([2, 4, 4]);
  // One for each author, and one to read.
  expect(createEngine).toHaveBeenCalledTimes(5);
  expect(lengthAfter(3)).toBe(3);
});

test('a console can’t flood the picture, nor make a result that the server refuses', () => {
  const teacher = splitClass();
  const key = fieldKey(teacher.round, 'apart');
  for (let nth = 0; nth < 50; nth++) teacher.write(0, { do: 'insert', key, position: 0, item: 'x'.repeat(1_000) });
  teacher.write(0, { do: 'drop', key, position: 0 });
  const own = fatesOn(teacher.conclude(OWN_CRDT).slides).filter(({ by }) => by === idOf(teacher.cluster, 0));
  expect([own.length, Math.max(...own.map(({ text }) => text.length))]).toEqual([
    MAX_EDITS_PER_AUTHOR,
    MAX_THING_LENGTH,
  ]);
});

describe('SIDES-10', () => {
  test('last write wins is said to have what the phones have', () => {
    const teacher = new ClassLabTeacher(3).open(oneList);
    teacher.add(2, 'tent');
    teacher.cluster.time.runFor(3_000);
    // This student has seen the tent, but writes over an empty list.
    const { engine } = at(teacher.cluster, 0).engine('lww')!;
    Object.assign(engine['inner'], { currentVersions: new Map() });
    teacher.add(0, 'map');
    const [first] = teacher.conclude(OWN_CRDT).slides;
    const key = fieldKey(teacher.round, 'apart');
    expect(at(teacher.cluster, 2).engine('lww')!.engine.value().list.get(key)).toEqual(['map']);
    expect(read(teacher, first)[0]).toBe('Last write wins: -tent, map');
  });

  test('a thing that a console has removed isn’t blamed on the partition, nor said to be in a CRDT', () => {
    const teacher = splitClass();
    const key = fieldKey(teacher.round, 'apart');
    teacher.write(0, { do: 'insert', key, position: 0, item: 'tent' }, { do: 'drop', key, position: 0 });
    const [first] = teacher.conclude(OWN_CRDT).slides;
    expect([teacher.text(first!.says), listsOn(first).length]).toEqual([expect.stringContaining('console'), 1]);
  });
});

test.for([oneList, sidesDisagree, wrongClock])(
  'if nobody writes in $name, it confirms no answer, and still gets to its idea',
  (lab) => {
    const teacher = new ClassLabTeacher(2).open(lab);
    for (const _step of lab.steps.slice(1)) teacher.next();
    const { outcome, slides } = teacher.conclude(OWN_CRDT);
    expect([outcome, slides.at(-1)!.idea!.name]).toEqual([null, lab.concept.name]);
    expect(teacher.text(slides[0]!.says)).toMatch(/^No (things|two)/);
    expect(
      slides
        .slice(1)
        .flatMap(({ panels }) => panels)
        .filter(({ isImagined }) => !isImagined),
    ).toEqual([]);
  },
);

test('a captain that a console has named before the wall takes no side’s turn away', () => {
  const teacher = new ClassLabTeacher(4).open(sidesDisagree);
  teacher.write(0, { do: 'set', key: fieldKey(teacher.round, 'captain'), value: 'me' });
  teacher.cluster.time.runFor(1_000);
  teacher.next();
  for (const index of [2, 3]) teacher.write(index, firstOffered(teacher.offers(index), ''));
  expect(teacher.text(teacher.conclude(OWN_CRDT).slides[1]!.says)).toContain('2 captains');
});
