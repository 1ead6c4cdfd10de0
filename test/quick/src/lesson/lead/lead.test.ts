import { describe, expect, test } from 'vitest';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { MAX_START_OVERS } from '#src/lesson/lead/playing.ts';
import { WAIT_FOR_ARRIVALS_MS } from '#src/lesson/lead/starting.ts';
import type { Phase } from '#src/room/activity/activity.ts';
import { LedClass, MODEL_LABS } from '../../../../support/simulated/led-class.ts';

/** One example for each rule. `slow/simulation/lead-model.test.ts` has them all at once, by chance. */

const TEN_SECONDS = 10_000;

const reach = (room: LedClass, phase: Phase) =>
  expect(room.runUntil(() => room.activity.phase === phase)).not.toBeNull();

function ask(room: LedClass, lab: TeamLab): LedClass {
  room.open(lab);
  room.time.runFor(1_000);
  room.press('next');
  reach(room, 'answers');
  return room;
}

function play(room: LedClass): LedClass {
  room.press('next');
  reach(room, 'play');
  return room;
}

const players = (room: LedClass) => room.activity.groups.flat().map((id) => room.student(id)!);

describe('sleepers get no role', () => {
  test.each(Object.values(MODEL_LABS))('and everybody who is awake plays, with a third asleep in $name', (lab) => {
    const room = ask(new LedClass(1, { people: 28 }), lab);
    for (const student of room.people.slice(0, 9)) room.put(student, 'suspended');
    play(room);
    expect(new Set(players(room).filter(({ home }) => home === null))).toEqual(new Set(room.people.slice(9)));
    reach(room, 'result');
    expect([room.violations, room.activity.gone]).toEqual([[], []]);
  });

  test('but count for the question, and play the next round if they wake up', () => {
    const room = new LedClass(1, { people: 9 });
    const sleepers = room.people.slice(0, 3);
    for (const student of sleepers) room.put(student, 'suspended');
    reach(play(ask(room, MODEL_LABS.counted)), 'result');
    expect(players(room).filter(({ home }) => home !== null)).toHaveLength(3);
    for (const student of sleepers) room.put(student, 'awake');
    play(ask(room, MODEL_LABS.counted));
    expect(new Set(players(room))).toEqual(new Set(room.people));
    room.press('close');
    reach(room, 'ask');
    expect(room.students).toHaveLength(9);
  });
});

describe('a round goes on within ten seconds if a player falls asleep', () => {
  test('with a default choice, if the node still runs', () => {
    const room = play(ask(new LedClass(1), MODEL_LABS.anySize));
    const [first] = players(room);
    room.put(first!, 'hidden');
    expect(room.runUntil(() => first!.part?.choosesAt === null)).toBeLessThanOrEqual(TEN_SECONDS);
    reach(room, 'result');
    expect(room.activity.gone).toEqual([]);
  });

  test('without the node, if the others can do without it', () => {
    const room = play(ask(new LedClass(1), MODEL_LABS.anySize));
    const { number } = room.activity;
    const last = players(room).at(-1)!;
    room.put(last, 'suspended');
    expect(room.runUntil(() => room.activity.gone.includes(last.id))).toBeLessThanOrEqual(TEN_SECONDS);
    reach(room, 'result');
    expect(room.activity.number).toBe(number);
  });

  test('from the start with a simulated student, if it had a special role', () => {
    const room = play(ask(new LedClass(1), MODEL_LABS.counted));
    const { number } = room.activity;
    room.put(players(room)[0]!, 'suspended');
    expect(room.runUntil(() => room.activity.phase === 'answers')).toBeLessThanOrEqual(TEN_SECONDS);
    reach(room, 'result');
    expect([room.activity.number, players(room)[0]!.home !== null, room.students.length]).toEqual([
      number + 1,
      true,
      8,
    ]);
  });

  test.each([MODEL_LABS.allNeeded, MODEL_LABS.compared])('from the start, if $name would miss its point', (lab) => {
    const room = play(ask(new LedClass(1), lab));
    const { number } = room.activity;
    const last = players(room).at(-1)!;
    room.put(last, 'suspended');
    expect(room.runUntil(() => room.activity.phase === 'answers')).toBeLessThanOrEqual(TEN_SECONDS);
    reach(room, 'play');
    expect(room.leader.state.startOvers?.lostPlayers).toEqual([last.id]);
    reach(room, 'result');
    expect(room.activity).toMatchObject({ number: number + 1, gone: [] });
  });

  test('unless it wakes up in time', () => {
    const room = play(ask(new LedClass(1), MODEL_LABS.anySize));
    const { number } = room.activity;
    const [first] = players(room);
    room.put(first!, 'suspended');
    room.time.runFor(8_000);
    room.put(first!, 'awake');
    reach(room, 'result');
    expect(room.activity).toMatchObject({ number, gone: [] });
  });

  test('and a pair that had finished keeps its result', () => {
    const room = play(ask(new LedClass(1, { people: 8 }), MODEL_LABS.pairs));
    const [done, late] = [players(room)[0]!, players(room).at(-1)!];
    while (room.activity.step < 2) room.time.runFor(1);
    // This one is noticed later, so the round lasts longer than its patience with the other.
    room.put(late, 'suspended', { isAnnounced: false });
    room.runUntil(() => done.part!.hasHeard);
    room.time.runFor(400);
    room.put(done, 'suspended');
    reach(room, 'result');
    expect(room.activity.gone).toEqual(room.activity.groups.at(-1)!.toSorted());
  });

  test('but after a few new starts in a row, it ends', () => {
    const room = play(ask(new LedClass(1), MODEL_LABS.anySize));
    room.canSimulatedJoin = false;
    for (let start = 0; start <= MAX_START_OVERS; start++) {
      const { number } = room.activity;
      room.put(players(room)[0]!, 'suspended');
      expect(room.runUntil(() => room.activity.number > number) !== null).toBe(start < MAX_START_OVERS);
    }
    expect(room.activity.phase).toBe('result');
  });
});

describe('‘Play’ waits', () => {
  test('for a student who is joining', () => {
    const room = ask(new LedClass(1), MODEL_LABS.anySize);
    const late = room.join(3_000);
    expect(players(play(room))).toContain(late);
  });

  test('only briefly for one who never gets a link', () => {
    const room = ask(new LedClass(1), MODEL_LABS.anySize);
    room.join(Infinity);
    room.press('next');
    expect(room.runUntil(() => room.activity.phase === 'play')).toBeLessThan(WAIT_FOR_ARRIVALS_MS + 1_000);
  });

  test('not for simulated students who can’t be loaded', () => {
    const room = new LedClass(1, { people: 4 });
    room.canSimulatedJoin = false;
    ask(room, MODEL_LABS.anySize).press('next');
    expect(room.runUntil(() => room.activity.phase === 'play')).toBeLessThan(2_000);
  });
});

test('LEAD-8 a reloaded page sends the orders that the page before it owed', () => {
  const room = play(ask(new LedClass(1), MODEL_LABS.anySize));
  while (room.activity.step < 2) room.time.runFor(0.5);
  room.reload();
  expect(room.runUntil(() => room.activity.phase === 'result')).toBeLessThan(TEN_SECONDS);
  expect(room.carriedOut).toHaveLength(1);
});

test('LEAD-8 so does a page that takes the lead', () => {
  const room = play(ask(new LedClass(1), MODEL_LABS.anySize));
  while (room.activity.step < 2) room.time.runFor(0.5);
  room.takeOver();
  expect(room.runUntil(() => room.activity.phase === 'result')).toBeLessThan(TEN_SECONDS);
  expect(room.carriedOut).toHaveLength(1);
});

test('LEAD-7 the activity isn’t changed while nothing happens', () => {
  const room = play(ask(new LedClass(1), MODEL_LABS.anySize));
  room.put(players(room)[0]!, 'hidden');
  room.runUntil(() => room.activity.step === 1);
  const { activity } = room;
  room.time.runFor(5_000);
  expect(room.activity).toBe(activity);
});
