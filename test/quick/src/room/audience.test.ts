import { expect, expectTypeOf, test } from 'vitest';
import type { RoomConnection } from '#client/session/connection/room-connection.ts';
import { BLANK_LAB, NO_RESULT } from '#src/room/activity/activity.ts';
import { roomStateFor, updateBetween } from '#src/room/audience.ts';
import { NO_LESSON, teamLabOf } from '#src/room/lesson.ts';
import { INITIAL_ROOM_STATE, type RoomState, withUpdate } from '#src/room/room-state.ts';
import type { Panel } from '#src/room/slides/slide.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../support/node-ids.ts';

const NEW = { newField: 'for the teacher' };

test.for([
  BLANK_LAB,
  { kind: 'live', seats: [{ id: testNodeId(1), thing: 0, ...NEW }], unplugged: [], links: [] },
  { kind: 'exercise', exercise: { kind: 'puzzle', name: 'one' } },
])('NET-13 no student gets a new field, with an activity of the kind $kind', (activity) => {
  const lesson = { ...NO_LESSON, ...NEW, activity: { ...activity, ...NEW } };
  const roomState = { ...INITIAL_ROOM_STATE, ...NEW, lesson, result: { ...NO_RESULT, ...NEW } } as RoomState;
  for (const role of ['node', 'observer'] as const) {
    const own = roomStateFor(testNodeId(1), roomState, role);
    expect(own.lesson.activity?.kind).toBe(activity.kind);
    expect(JSON.stringify(own)).not.toContain(NEW.newField);
  }
  expectTypeOf<RoomConnection['roomState']>().not.toHaveProperty('plan');
});

test('a phone forgets the students’ time to break a live class when the next live class has none', () => {
  const [before, after] = [{ id: 1, studentsUntil: 300_000 }, { id: 2 }].map((fields) => {
    const activity = { kind: 'live', seats: [], unplugged: [], links: [], ...fields } as never;
    return roomStateFor(testNodeId(1), { ...INITIAL_ROOM_STATE, lesson: { ...NO_LESSON, activity } });
  });
  expect(withUpdate(before!, updateBetween(before!, after!))).toEqual(after);
});

/** A round in pairs that every third student has left, and its result: a picture of one pair, and one of all. */
function roundOf(size: number): RoomState {
  const ids = Array.from({ length: size }, (_, i) => testNodeId(i + 1));
  const groups = ids.flatMap((id, i) => (i % 2 === 0 ? [[id, ids[i + 1]!]] : []));
  const gone = ids.filter((_, i) => i % 3 === 0);
  const tallyOf = (some: NodeId[][]): Panel => ({ picture: { kind: 'tally', rows: [{ of: {}, groups: some }] } });
  const slides = [{ says: ['All attacked.'], panels: [tallyOf(groups.slice(0, 1)), tallyOf(groups)] }];
  return {
    ...INITIAL_ROOM_STATE,
    lesson: { ...NO_LESSON, activity: { ...BLANK_LAB, phase: 'result', groups, gone, leftBehind: gone } },
    result: { ...NO_RESULT, slides, cast: ids.map((id) => ({ id, name: 'Otter' })) },
  } as RoomState;
}

test('NET-14 a phone in a class of 40 gets all groups and all pictures, and an observer gets all groups of a hall', () => {
  const [small, hall] = [roundOf(40), roundOf(400)];
  const own = roomStateFor(testNodeId(40), small);
  expect(teamLabOf(own.lesson)!.groups).toEqual(teamLabOf(small.lesson)!.groups);
  expect(own.result).toMatchObject({ slides: small.result!.slides, cast: small.result!.cast });
  const observed = roomStateFor(testNodeId(400), hall, 'observer');
  expect(teamLabOf(observed.lesson)!.groups).toEqual(teamLabOf(hall.lesson)!.groups);
});

test('NET-14 a phone in a hall hears of its own group and 40 others, and keeps the sentence and the small picture', () => {
  const hall = roundOf(400);
  const [self, mate] = [testNodeId(399), testNodeId(400)];
  const own = roomStateFor(self, hall);
  expect(teamLabOf(own.lesson)!.groups[199]).toEqual([self, mate]);
  expect(teamLabOf(own.lesson)!.gone).toContain(mate);
  expect(own.result!.slides).toEqual([{ says: ['All attacked.'], panels: [hall.result!.slides![0]!.panels[0]] }]);
  expect(hall.result!.cast.filter(({ id }) => JSON.stringify(own).includes(id))).toHaveLength(42);
});
