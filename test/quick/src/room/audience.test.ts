import { expect, expectTypeOf, test } from 'vitest';
import type { RoomConnection } from '#client/session/connection/room-connection.ts';
import { BLANK_LAB, NO_RESULT } from '#src/room/activity/activity.ts';
import { roomStateFor } from '#src/room/audience.ts';
import { NO_LESSON } from '#src/room/lesson.ts';
import { INITIAL_ROOM_STATE, type RoomState } from '#src/room/room-state.ts';
import { testNodeId } from '../../../support/node-ids.ts';

const NEW = { newField: 'for the teacher' };

test.for([
  BLANK_LAB,
  { kind: 'live', unplugged: [], links: [] },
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
