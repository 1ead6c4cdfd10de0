import { expect, test } from 'vitest';
import { update } from '#src/lesson/lead/lead.ts';
import { CONFIRMATION_MS, offeredButtons } from '#src/lesson/lead/next-and-back.ts';
import { STUCK_AFTER_MS } from '#src/lesson/lead/step-clock.ts';
import { LedClass, MODEL_LABS } from '../../../support/simulated/led-class.ts';

/** A round in its first step, and the part that one student plays in it. */
function startRound(lab = MODEL_LABS.pairs) {
  const room = new LedClass(1, { people: 8 });
  room.open(lab);
  for (const phase of ['ask', 'answers']) {
    room.runUntil(() => room.history.length > 0 && room.activity.phase === phase);
    room.press('next');
  }
  room.runUntil(() => room.people.every(({ part }) => part !== null));
  const student = room.people[0]!;
  const ownGroup = room.activity.groups.find((ids) => ids.includes(student.id))!;
  const timeToResult = () => room.runUntil(() => room.activity.phase === 'result', 300_000);
  return { room, part: student.part!, ownGroup, timeToResult };
}

test('the class goes on without a group that is stuck, ten seconds after the others', () => {
  const { room, part, ownGroup } = startRound();
  // It never reports that it has heard.
  part.hasHeard = true;
  room.runUntil(() => room.people.filter((each) => each.part!.hasHeard).length === 8);
  const waitedMs = room.runUntil(() => room.activity.gone.length > 0);
  expect(waitedMs).toBeCloseTo(STUCK_AFTER_MS, -3.3);
  expect(room.activity.leftBehind).toEqual(ownGroup);
});

test('no clock runs while fewer than half of the groups are through, and ‘Next’ goes on with those', () => {
  const { room, timeToResult } = startRound();
  const [first, ...others] = room.activity.groups;
  for (const [id] of others) room.student(id!)!.part!.hasHeard = true;
  expect(timeToResult()).toBeNull();
  room.press('next');
  expect(timeToResult()).not.toBeNull();
  expect(room.activity.groups.flat().filter((id) => !room.activity.gone.includes(id))).toEqual(first);
});

test('a lone group that is stuck ends at ‘Next’, and nobody is left out', () => {
  const { room, part, timeToResult } = startRound(MODEL_LABS.anySize);
  part.hasHeard = true;
  expect(timeToResult()).toBeNull();
  room.press('next');
  expect(timeToResult()).not.toBeNull();
  expect(room.activity.gone).toEqual([]);
});

test('LEAD-14 a move may take any time, but a node’s claim to have one doesn’t hold the class past ‘Next’', () => {
  const { room, part, ownGroup, timeToResult } = startRound();
  // The choice stays open, even if the node is hurried.
  part.choosesAt = null;
  expect(timeToResult()).toBeNull();
  room.press('next');
  expect(timeToResult()).toBeLessThan(STUCK_AFTER_MS + 5_000);
  expect(room.activity.leftBehind).toEqual(ownGroup);
});

test('LEAD-14 a hidden page that claims a move for ever costs the lead one write', () => {
  const { room, part, timeToResult } = startRound(MODEL_LABS.anySize);
  part.choosesAt = null;
  room.time.runFor(8_000);
  const writeCount = room.history.length;
  room.put(room.people[0]!, 'hidden');
  expect(timeToResult()).toBeNull();
  expect(room.history.slice(writeCount).map(({ activity }) => activity.hurried)).toEqual([[room.people[0]!.id]]);
});

test('a second press confirms the first, although the last student has moved in between', () => {
  const { room, part } = startRound(MODEL_LABS.anySize);
  [part.choosesAt, part.hasHeard] = [Infinity, true];
  room.time.runFor(10_000);
  const { leader } = room;
  leader.state = update(leader.state, {
    type: 'press',
    press: { button: 'next', seen: leader.state.position.key },
  }).state;
  part.choosesAt = 0;
  room.time.runFor(CONFIRMATION_MS.min);
  expect(offeredButtons(leader.state).next?.kind).toBe('stop waiting');
  room.time.runFor(CONFIRMATION_MS.max);
  expect(offeredButtons(leader.state).next?.kind).toBe('end early');
});

test('no group is left behind once the teacher has injected a fault', () => {
  const { room, part, timeToResult } = startRound();
  part.hasHeard = true;
  room.leader.roomState = update(room.leader.state, { type: 'disturbed' }).state.room;
  expect(timeToResult()).toBeNull();
});

test('the time for which the leading page has slept doesn’t count against a group', () => {
  const { room, part } = startRound();
  part.hasHeard = true;
  room.runUntil(() => room.people.every((each) => each.part!.hasHeard));
  room.time.runFor(1_000);
  const { state } = room.leader;
  expect(update({ ...state, now: state.now + STUCK_AFTER_MS }, { type: 'tick' }).effects).toEqual([]);
});
