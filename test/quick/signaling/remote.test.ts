import { expect, test } from 'vitest';
import { CONTROL_PACKET_RATE, REMOTE_CHANGE_RATE_PER_ROOM } from '#signaling/limits/limits.ts';
import type { LeadQuestion } from '#src/room/control-plane.ts';
import { remoteKeyOf } from '#src/room/remote.ts';
import { SIGNALING_VERSION } from '#src/node/wire/signaling-messages.ts';
import { classroom, serveAll, tab, verdict } from '../../support/server/signaling.ts';

/** Anybody on the Wi-Fi may overhear the remote's key, so it must be worth little. */

const server = await serveAll();

const LOOK = { do: 'look' };

async function ledRoom() {
  const room = await classroom(server);
  const questions: LeadQuestion[] = [];
  room.teacher.socket.on('ask-lead', (question: LeadQuestion, reply: (answer: string) => void) => {
    questions.push(question);
    reply('an answer');
  });
  await room.teacher.takeLead();
  const remoteKey = remoteKeyOf(room.key, 0);
  const phone = tab(server);
  const ask = (request: object, { key = remoteKey, from = phone } = {}) =>
    from.ask('remote', { version: SIGNALING_VERSION, room: room.code, key, request });
  return { ...room, questions, remoteKey, phone, ask };
}

test('the leading page gets the remote’s request, and the remote gets its answer', async () => {
  const { ask, questions } = await ledRoom();
  const press = { do: 'press', button: 'next', seen: 'here' };
  expect(await ask(press)).toEqual({ ok: true, answer: 'an answer' });
  expect(questions).toEqual([{ from: 'remote', request: press }]);
});

test('the remote’s key doesn’t let anybody in as a teacher', async () => {
  const { code, remoteKey } = await ledRoom();
  expect(verdict(await tab(server).enter(code, { role: 'observer', key: remoteKey }))).toBe('wrong-key');
});

test.for([
  ['network', { do: 'heal' }],
  ['settings', { locked: true }],
  ['ask-lead', LOOK],
  ['take-lead', { isOffer: false, unconfirmed: null }],
  ['end'],
] as const)('neither a remote nor a student with its key may send ‘%s’', async ([event, ...payload]) => {
  const { ask, phone, a: student, questions } = await ledRoom();
  for (const from of [phone, student]) await ask(LOOK, { from });
  const replies = [await phone.ask(event, ...payload), await student.ask(event, ...payload)];
  expect(replies.map(verdict)).toEqual(['not-entered', 'not-teacher']);
  expect(questions.map(({ from }) => from)).toEqual(['remote', 'remote']);
});

test.for([
  { do: 'simulate', changes: { count: 100 } },
  { do: 'press', button: 'new class', seen: '' },
  { do: 'press', button: { do: 'use plan', plan: null }, seen: '' },
  // Without a position, a press would skip the pause and the confirmation.
  { do: 'press', button: 'next', seen: null },
  { do: 'look', from: 'window' },
])('the leading page never gets %j from a remote', async (request) => {
  const { ask, questions } = await ledRoom();
  expect([verdict(await ask(request)), questions]).toEqual(['bad-message', []]);
});

test('revoking ends the old key, and nobody can bring it back', async () => {
  const { ask, teacher, key } = await ledRoom();
  for (const remoteRevocations of [1, 0]) await teacher.ask('settings', { remoteRevocations });
  const replies = [await ask(LOOK), await ask(LOOK, { key: remoteKeyOf(key, 1) })];
  expect(replies.map(verdict)).toEqual(['remote-revoked', 'ok']);
});

test('a flood from many remotes doesn’t get the leading page disconnected', async () => {
  const { ask, teacher, questions } = await ledRoom();
  const phones = Array.from({ length: 12 }, () => tab(server));
  const replies = await Promise.all(phones.flatMap((from) => Array.from({ length: 40 }, () => ask(LOOK, { from }))));
  expect(new Set(replies.map(verdict))).toEqual(new Set(['ok', 'too-fast']));
  expect(questions.length).toBeLessThan(CONTROL_PACKET_RATE.burst);
  expect(verdict(await teacher.ask('settings', { locked: true }))).toBe('ok');
});

test('a flood of presses is refused before the remote’s looks are', async () => {
  const { ask } = await ledRoom();
  const { burst } = REMOTE_CHANGE_RATE_PER_ROOM;
  const presses = Array.from({ length: 1.5 * burst }, () => ask({ do: 'press', button: 'next', seen: 'here' }));
  const [look, ...replies] = (await Promise.all([ask(LOOK), ...presses])).map(verdict);
  expect([new Set(replies), look]).toEqual([new Set(['ok', 'too-fast']), 'ok']);
});
