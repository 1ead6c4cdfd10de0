import { expect, test } from 'vitest';
import type { ElectionPanel } from '#src/lesson/observer/live/live-view.ts';
import { Random } from '#src/node/runtime/random.ts';
import { HOP_TIMES_MS } from '#src/room/live/live-class.ts';
import { middleWall } from '#src/room/live/seating.ts';
import { tries } from '../../support/tries.ts';
import { hideRunningPage } from '../../support/virtual/held-round.ts';
import { stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

/** `quick/class/live-class.test.ts` has the election's shorter stories. */

test('GRID-2 a voter that returns waits a whole timeout for the leader, even if its page has kept running', async () => {
  const room = await openClass();
  await room.join(6);
  const live = await VirtualLiveClass.open(room);
  const leader = await live.leaderAmong();
  const firstTerm = stateOf(leader).term!;
  const follower = room.students.find((student) => student !== leader)!;
  for (let awayMs = 5_000; awayMs < 20_000; awayMs += 1_500) {
    await hideRunningPage(follower);
    await room.pass(awayMs);
    follower.wake();
    await room.pass(5_000);
    // Each change of voters takes one term, and nothing else may.
    const { epoch, term } = live.view.standings.get(leader.id)!;
    expect(term).toBeLessThanOrEqual(firstTerm + epoch);
  }
  expect(await live.leaderAmong()).toBe(leader);
});

test(
  'GRID-6 a class that taps all the time keeps its leader at every hop, and when the teacher changes the hop',
  { timeout: tries(60_000, 1_100_000) },
  async () => {
    const room = await openClass();
    const [student] = await room.join(6, { playsAlong: false, frameMs: 600_000 });
    const live = await VirtualLiveClass.open(room);
    await live.leaderAmong();
    const { leader, term } = stateOf(student);
    live.keepTapping('relentless', new Random(1));
    // The largest steps come first.
    for (const hopMs of [0, ...HOP_TIMES_MS.toReversed()]) {
      await live.change({ do: 'set', settings: { hopMs, shares: 'list' } });
      await room.pass(tries(20_000, 45 * 60_000));
      expect(stateOf(student), `${hopMs} ms`).toMatchObject({ leader, term });
    }
  },
);

test('GRID-4 phones that wake behind a wall leave the leader its quorum, and the lens says why they don’t vote', async () => {
  const room = await openClass();
  await room.join(6, { playsAlong: false });
  const live = await VirtualLiveClass.open(room);
  await live.look('leader');
  const [[a1, a2, a3], [b1, b2, b3]] = live.rows as [Student[], Student[]];
  const leader = await live.leaderAmong();
  const sleepers = [a1, a2, b1, b2].filter((each) => each !== leader).slice(0, 3);
  // Half of the voters can't leave at once.
  for (const [index, student] of sleepers.entries()) {
    student!.sleep();
    await room.until('fewer voters', () => live.sentence.includes(`${5 - index} of ${5 - index} voters`));
  }
  await live.change({ do: 'wires', fault: 'cuts', wires: middleWall(6), isOn: true });
  const { id } = await live.leaderAmong([a3!, b3!]);

  for (const student of sleepers) student!.wake();
  await room.pass(60_000);

  const { camps, note } = live.view.panel as ElectionPanel;
  expect([camps[0], note]).toMatchObject([{ head: id, role: 'leader', count: 2, voterCount: 3 }, 'not added']);
});
