import { expect, test } from 'vitest';
import { LobbyForm } from '#client/pages/lobby/lobby-form.svelte.ts';
import { site } from '#client/route.ts';
import type { FoundRoom } from '#client/session/connection/lobby.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import { REFUSALS } from '#src/node/wire/refusals.ts';

const CODE = 'K7MHTA' as RoomCode;
const KEY = '0123456789abcdef0123456789abcdef';

test.each([
  ['/', '', { page: 'lobby' }],
  ['/r/k7mhta/', '', { page: 'student', code: CODE }],
  ['/r/K7MHTA/teach', `#${KEY}`, { page: 'teacher', code: CODE, key: KEY }],
  ['/r/K7MHTA/teach', `#${KEY}0`, { page: 'keyless', code: CODE }],
  ['/r/K7M0TH', '', { page: 'nowhere' }],
  ['/r/K7MHTA/else', '', { page: 'nowhere' }],
])('the address %s%s means a page', (pathname, hash, route) => {
  expect(site.routeOf({ pathname, hash })).toEqual(route);
});

/** The lobby of a server that has this room. `gone` lists the pages to which it has led. */
function lobby(room: Partial<FoundRoom> = {}) {
  const gone: string[] = [];
  const found = { code: CODE, name: 'Class', locked: false, full: false, ended: false, ...room };
  const brought: [RoomCode, object][] = [];
  const actions = {
    addSimulatedStudents: (room: RoomCode, simulatedSettings: object) => void brought.push([room, simulatedSettings]),
    createRoom: () => Promise.resolve({ ok: true as const, value: { code: CODE, key: KEY } }),
    findRoom: () => Promise.resolve({ ok: true as const, value: found }),
  };
  return { form: new LobbyForm(actions, (path) => gone.push(path)), gone, brought };
}

test('the lobby takes a code in lower case, with spaces and dashes, and says what cannot be one', async () => {
  const { form, gone } = lobby();
  form.typedCode = 'k7m0th';
  await form.join();
  expect([gone, form.joinProblem]).toEqual([[], expect.stringContaining('k7m0th')]);
  expect(form.joinProblem).toMatchInlineSnapshot(
    `"“k7m0th” is not a code. A code has six letters and digits, and never 0, 1, 2, 5, 8, B, I, L, O, Q, S or Z."`,
  );
  form.typedCode = ' k7m-h ta';
  await form.join();
  await form.createRoom();
  expect(gone).toEqual([`/r/${CODE}`, `/r/${CODE}/teach#${KEY}`]);
});

test.each([
  [{ ended: true }, REFUSALS['room-ended']],
  [{ locked: true }, REFUSALS['room-locked']],
  [{ full: true }, REFUSALS['room-full']],
])('it stays and says why when the room is %o', async (room, sentence) => {
  const { form, gone } = lobby(room);
  form.typedCode = CODE;
  await form.join();
  expect([gone, form.joinProblem]).toEqual([[], sentence]);
});

test('whoever tries it alone finds the class that they chose in the new room', async () => {
  const { form, gone, brought } = lobby();
  await form.createRoom({ count: 28, habits: true });
  expect([gone, brought]).toEqual([[`/r/${CODE}/teach#${KEY}`], [[CODE, { count: 28, habits: true }]]]);
});
