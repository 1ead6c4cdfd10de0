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

test.each<[string, Partial<PeerView>, boolean?]>([
  ['joined', {}],
  ['joined', { rttMs: 312 }],
  ['joined', { path: 'relay' }],
  ['dead', { link: 'closed' }],
  ['joined', { link: 'closed' }, true],
  ['dead', { link: 'closed', ...dead }, true],
  ['joining', { link: 'connecting', ...suspect }],
  ['suspected', suspect],
  ['suspected', { link: 'cut', ...suspect }],
  ['unplugged', { plugged: false, ...dead }],
])('a node draws another as %s, and says why: %j', (look, change, partial = false) => {
  expect(lookOfPeer(peer(change), partial)).toBe(look);
  expect(describePeer(peer(change), partial)).toMatchSnapshot();
});

test('it says why, and who else thinks so, but only where there is something to explain', () => {
  const why = { reason: 'asked 1.2 s ago', suspectedBy: ['Lynx', 'Mole'] };
  expect(explainVerdict(peer({ ...suspect, ...why })).replaceAll('\u00a0', '&nbsp;')).toMatchInlineSnapshot(
    `"Asked 1.2&nbsp;s ago. Suspected by Lynx and Mole."`,
  );
  expect(explainVerdict(peer(why))).toBe('');
});

const clock = (change: Partial<OtherClockView>) => ({ ...otherClocks[0]!, ...change });

test('of another clock it is said how far it is ahead or behind', () => {
  const offsets = [null, { ms: 3.2, errorMs: 1.4 }, { ms: -1_843, errorMs: 14 }];
  expect(offsets.map((offset) => offsetWords(clock({ offset })))).toMatchInlineSnapshot(`
    [
      "not measured yet",
      "3 ms ahead, ± 1 ms",
      "1.8 s behind, ± 14 ms",
    ]
  `);
});

test('of its drift it is said what that comes to in a day, and whether a good clock would do it', () => {
  const clocks = [
    clock({ drift: { ppm: 1, errorPpm: 6.4 }, isDriftWithinBounds: true }),
    clock({ drift: { ppm: 4, errorPpm: 1.2 }, isDriftWithinBounds: true }),
    clock({ drift: { ppm: -412, errorPpm: 3 }, isDriftWithinBounds: false }),
  ];
  expect(clocks.map((each) => driftWords(each))).toMatchInlineSnapshot(`
    [
      "no drift seen, ± 6.4 ppm",
      "gains 346 ms a day: 4.0 ± 1.2 ppm",
      "loses 35.6 s a day: 412 ± 3.0 ppm, more than a good clock",
    ]
  `);
});
