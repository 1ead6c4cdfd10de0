import { expect, test } from 'vitest';
import { MAX_STEP_MS } from '#src/lesson/lab-kit/director.ts';
import { update } from '#src/lesson/lead/lead.ts';
import { LedClass, MODEL_LABS } from '../../../support/simulated/led-class.ts';

/** A round in its first step, and the part that one student plays in it. */
function startRound() {
  const room = new LedClass(1);
  room.open(MODEL_LABS.anySize);
  for (const phase of ['ask', 'answers']) {
    room.runUntil(() => room.history.length > 0 && room.activity.phase === phase);
    room.press('next');
  }
  const part = () => room.people[0]!.part!;
  room.runUntil(() => part() !== null);
  const timeToResult = () => room.runUntil(() => room.activity.phase === 'result', 2 * MAX_STEP_MS);
  return { room, part: part(), timeToResult };
}

test('LEAD-13 a round ends although a node never reports that it has finished, and leaves nobody out', () => {
  const { room, part, timeToResult } = startRound();
  part.hasHeard = true;
  expect(timeToResult()).toBeGreaterThan(MAX_STEP_MS);
  expect(room.activity.gone).toEqual([]);
});

test('LEAD-13 a choice may take any time, until the teacher goes on without waiting', () => {
  const { room, part, timeToResult } = startRound();
  // The choice stays open, and the node refuses the order to make it.
  part.choosesAt = null;
  expect(timeToResult()).toBeNull();
  room.press('stop waiting');
  expect(timeToResult()).not.toBeNull();
});

test('LEAD-13 a round has no time limit once the teacher has injected a fault', () => {
  const { room, part, timeToResult } = startRound();
  part.hasHeard = true;
  room.leader.roomState = update(room.leader.state, { type: 'disturbed' }).state.room;
  expect(timeToResult()).toBeNull();
});

test('LEAD-12 the time for which the leading page has slept doesn’t count against a step', () => {
  const { room, part } = startRound();
  part.hasHeard = true;
  room.time.runFor(20_000);
  const { state } = room.leader;
  expect(update({ ...state, now: state.now + MAX_STEP_MS }, { type: 'tick' }).effects).toEqual([]);
});
