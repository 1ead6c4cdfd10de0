import { expect, test } from 'vitest';
import type { OtherClockView } from '#client/session/student/snapshot/other-clocks.ts';
import type { PeerView } from '#client/session/student/snapshot/peer-view.ts';
import { lookOfPeer } from '#client/views/marks/node-look.ts';
import { describePeer, driftWords, offsetWords, explainVerdict } from '#client/views/words/peer-words.ts';
import { STUDENTS } from '../../../../gallery/student-fixtures.ts';

const { peers, otherClocks } = STUDENTS.get('joined')!;
const peer = (change: Partial<PeerView>): PeerView => ({ ...peers[0]!, rttMs: 8, ...change });
const suspect = { verdict: 'suspect', state: 'suspect', silentMs: 1_240 } as const;
const dead = { verdict: 'dead', state: 'dead', silentMs: 9_400 } as const;

test.each<[string, string, Partial<PeerView>, boolean?]>([
  ['answers within 10 ms', 'joined', {}],
  ['answers in ~300 ms', 'joined', { rttMs: 312 }],
  ['answers within 10 ms, ◇ relayed by the server', 'joined', { path: 'relay' }],
  ['no link to it', 'dead', { link: 'closed' }],
  ['there, as I hear', 'joined', { link: 'closed' }, true],
  ['silent for 9.4 s: I have declared it dead', 'dead', { link: 'closed', ...dead }, true],
  ['connecting', 'joining', { link: 'connecting', ...suspect }],
  ['silent for 1.2 s: I suspect it', 'suspected', suspect],
  ['the link is cut: I suspect it', 'suspected', { link: 'cut', ...suspect }],
  ['is unplugged', 'unplugged', { plugged: false, ...dead }],
])('a node says of another: %s', (said, look, change, partial = false) => {
  expect([describePeer(peer(change), partial), lookOfPeer(peer(change), partial)]).toEqual([said, look]);
});

test('it says why, and who else thinks so, but only where there is something to explain', () => {
  const why = { reason: 'asked 1.2 s ago', suspectedBy: ['Lynx', 'Mole'] };
  expect(explainVerdict(peer({ ...suspect, ...why }))).toBe('Asked 1.2\u00a0s ago. Suspected by Lynx and Mole.');
  expect(explainVerdict(peer(why))).toBe('');
});

const clock = (change: Partial<OtherClockView>) => ({ ...otherClocks[0]!, ...change });

test.each([
  ['not measured yet', null],
  ['3 ms ahead, ± 1 ms', { ms: 3.2, errorMs: 1.4 }],
  ['1.8 s behind, ± 14 ms', { ms: -1_843, errorMs: 14 }],
])('of another clock it is said: %s', (said, offset) => {
  expect(offsetWords(clock({ offset }))).toBe(said);
});

test.each([
  ['no drift seen, ± 6.4 ppm', { ppm: 1, errorPpm: 6.4 }],
  ['gains 346 ms a day: 4.0 ± 1.2 ppm', { ppm: 4, errorPpm: 1.2 }],
  ['loses 35.6 s a day: 412 ± 3.0 ppm, more than a good clock', { ppm: -412, errorPpm: 3 }],
])('of its drift it is said: %s', (said, drift) => {
  expect(driftWords(clock({ drift, isDriftWithinBounds: drift.ppm !== -412 }))).toBe(said);
});
