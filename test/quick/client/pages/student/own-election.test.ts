import { expect, test } from 'vitest';
import { ownPlugSuggestion } from '#client/pages/student/service-views/own-election.ts';

function taskOf(role: string, plugged: boolean, mayUnplug: boolean): string | null {
  const snapshot = { election: { role }, self: { plugged }, imposedFaults: { unplugged: false }, mayUnplug };
  return ownPlugSuggestion(snapshot as Parameters<typeof ownPlugSuggestion>[0]);
}

test('a follower is offered the leader’s plug if it may pull it, and everybody else their own', () => {
  expect(taskOf('follower', true, true)).toBeNull();
  expect(taskOf('follower', true, false)).toMatchInlineSnapshot(
    `"See what your node does when it no longer hears a leader."`,
  );
  expect(taskOf('leader', true, true)).toMatchInlineSnapshot(
    `"You lead. How long will the class be without a leader?"`,
  );
  expect(taskOf('follower', false, true)).toMatchInlineSnapshot(`"Plug yourself in again. What has your node missed?"`);
});
