import { expect, test } from 'vitest';
import { MAX_SDP_LENGTH } from '#src/node/wire/signaling-limits.ts';
import { classroom, OFFER, openRoom, serveAll, settled, tab, type Tab } from '../../support/server/signaling.ts';

/** Signals between tabs, through the server, to set up a connection. */

const server = await serveAll();

const ANSWER = { type: 'answer', sdp: 'v=0\r\n' };
const CANDIDATE = {
  type: 'candidate',
  candidate: {
    candidate: 'candidate:1 1 udp 1 10.0.0.1 9 typ host',
    sdpMid: '0',
    sdpMLineIndex: 0,
  },
};

test('signals of one attempt arrive in order, with the true sender, and nothing else in them', async () => {
  const { a, b } = await classroom(server);
  a.signal(b, 'a1', { ...OFFER, extra: 'x' });
  a.signal(b, 'a1', CANDIDATE);
  await settled(a, b);
  b.signal(a, 'a1', ANSWER);
  await settled(b, a);
  expect(b.heard.signal).toEqual([
    { from: a.id, nonce: 'a1', signal: OFFER },
    { from: a.id, nonce: 'a1', signal: CANDIDATE },
  ]);
  expect(a.heard.signal).toEqual([{ from: b.id, nonce: 'a1', signal: ANSWER }]);
});

test.each<[string, (own: Tab, other: Tab) => unknown]>([
  ['not-you', (_a, b) => ({ to: b.id, nonce: 'a', signal: OFFER, from: b.id })],
  ['unknown-node', () => ({ to: '0000000000', nonce: 'a', signal: OFFER })],
  ['stale-nonce', (_a, b) => ({ to: b.id, nonce: 'old', signal: ANSWER })],
  [
    'too-large',
    (_a, b) => ({
      to: b.id,
      nonce: 'a',
      signal: { ...OFFER, sdp: 'x'.repeat(MAX_SDP_LENGTH + 1) },
    }),
  ],
  ['bad-message', (_a, b) => ({ to: b.id, nonce: 'A!', signal: OFFER })],
  ['bad-message', (_a, b) => ({ to: b.id, nonce: 'a', signal: { type: 'poke' } })],
  ['bad-message', () => null],
])('SIG-23 %s comes back as `refused`, and nothing arrives', async (why, make) => {
  const { a, b } = await classroom(server);
  b.signal(a, 'new');
  await settled(b);
  a.socket.emit('signal', make(a, b));
  await settled(a, b);
  expect(a.refusals()).toEqual([why]);
  expect(b.heard.signal).toEqual([]);
});

test('SIG-23 who has not entered cannot signal, and nobody signals into another room', async () => {
  const { a } = await classroom(server);
  const outside = tab(server);
  outside.signal(a, 'x');
  await outside.enter((await openRoom(server)).code);
  outside.signal(a, 'x');
  await settled(outside, a);
  expect(outside.refusals()).toEqual(['not-entered', 'unknown-node']);
  expect(a.heard.signal).toEqual([]);
});

test('the burst of a full mesh of 60 passes', async () => {
  const { a, b } = await classroom(server);
  for (let i = 0; i < 59 * 8; i++) a.signal(b, 'a', CANDIDATE);
  await settled(a, b);
  expect([b.heard.signal.length, a.refusals()]).toEqual([59 * 8, []]);
});

test('between two nodes that are cut off both ways no signal passes, until it heals', async () => {
  const { teacher, a, b, c } = await classroom(server);
  const halves = { do: 'partition', groups: [[a.id], [b.id]] };
  // The server only stops signals if both directions are cut. The mesh deals with black holes and one-way
  // faults.
  await teacher.change({ do: 'links', rules: [{ from: a.id, to: b.id, cut: true }] });
  a.signal(b, 'passes1');
  await settled(a);
  await teacher.change({ ...halves, style: 'blackhole' });
  a.signal(b, 'passes2');
  await settled(a);

  await teacher.change({ ...halves, style: 'cut' });
  a.signal(b, 'x');
  a.signal(b, 'x', { type: 'knock' });
  b.signal(a, 'x');
  for (const other of [c, teacher]) a.signal(other, 'x');
  await settled(a, b, c, teacher);
  expect([a.refusals(), b.refusals()]).toEqual([['link-cut', 'link-cut'], ['link-cut']]);
  expect([a, c, teacher].map(({ heard }) => heard.signal.length)).toEqual([0, 1, 1]);

  await teacher.change({ do: 'heal' });
  a.signal(b, 'passes3');
  await settled(a, b);
  expect(b.heard.signal.map(({ nonce }) => nonce)).toEqual(['passes1', 'passes2', 'passes3']);
});
