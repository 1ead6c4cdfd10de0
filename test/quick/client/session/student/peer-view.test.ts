import { expect, test } from 'vitest';
import { viewPeer } from '#client/session/student/snapshot/peer-view.ts';
import { Peer } from '#src/protocols/membership/peer.ts';
import type { MemberState } from '#src/protocols/membership/messages.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

/** @param state the membership's view of it; null if no node has reported on it */
function seen(state: MemberState | null, { present = true, cut = false } = {}) {
  const [id, other] = [testNodeId(1), testNodeId(2)];
  const held = new Peer(id, 'others told of it', 0, 0);
  held.state = state ?? 'alive';
  held.accusers = [other];
  const member = { id, name: 'Owl', role: 'node', incarnation: 1, plugged: true, present } as const;
  return viewPeer(member, undefined, cut ? 'teacher' : null, state === null ? undefined : held.view(0), () => 'Heron');
}

test('what the membership holds counts, whatever the server says of its socket', () => {
  for (const present of [true, false]) {
    expect(seen('dead', { present }).verdict).toBe('dead');
    expect(seen('alive', { present }).verdict).toBe('alive');
    expect(seen('left', { present })).toMatchObject({ verdict: 'dead', state: 'left' });
  }
  expect(seen('suspect')).toMatchObject({ verdict: 'suspect', suspectedBy: ['Heron'] });
});

test('one that no node has told of lives by the word of the server, unless a cut lies between', () => {
  expect(seen(null).verdict).toBe('alive');
  expect(seen(null, { present: false }).verdict).toBe('suspect');
  expect(seen(null, { cut: true })).toMatchObject({ verdict: 'suspect', link: 'cut' });
});
