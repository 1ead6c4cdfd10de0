import { expect, test } from 'vitest';
import { hideRunningPage } from '../../support/virtual/held-round.ts';
import { stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** `quick/class/live-class.test.ts` has the election's shorter stories. */

test('GRID-2 a voter that returns waits a whole timeout for the leader, even if its page has kept running', async () => {
  const room = await openClass();
  await room.join(6);
  const live = await VirtualLiveClass.open(room);
  const leader = await live.leaderAmong();
  const { term } = stateOf(leader);
  const follower = room.students.find((student) => student !== leader)!;
  for (let awayMs = 5_000; awayMs < 20_000; awayMs += 1_500) {
    await hideRunningPage(follower);
    await room.pass(awayMs);
    follower.wake();
    await room.pass(5_000);
  }
  expect(stateOf(leader)).toMatchObject({ leader: leader.id, term });
});
