import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RoomCode } from '#src/node/vocabulary.ts';
import { SIGNALING_VERSION } from '#src/node/wire/signaling-messages.ts';
import { classroom, makeFolder, openRoom, serve, tab, verdict } from '../../support/server/signaling.ts';

/** A server that starts with the data of an earlier one. */

const DAY_MS = 24 * 3_600_000;

test('a class comes back to its locked and full room, with all that was laid upon it', async () => {
  const data = await makeFolder();
  const first = await serve({ data });
  const { code, key, teacher, a, b, c } = await classroom(first);
  await teacher.ask('settings', { capacity: 3, locked: true });
  await teacher.change({ do: 'links', rules: [{ from: a.id, to: b.id, cut: true }] });
  const last = await teacher.change({ do: 'node', condition: { id: b.id, slowMs: 20 } });
  if (!last.ok) expect.fail(last.refusal.code);
  await first.close();

  const second = await serve({ data });
  expect(verdict(await tab(second).enter(code))).toBe('room-locked');
  const page = tab(second);
  const entered = await page.enter(code, { role: 'observer', key });
  expect(entered).toMatchObject({ members: [{ id: page.id }], roomState: teacher.roomState });
  // The other node isn't back yet, but its seat is kept, and so are its conditions.
  await page.change({ do: 'heal' });
  expect(page.roomState).toMatchObject({ version: 3, rules: [], conditions: [{ id: b.id, slowMs: 20 }] });
  for (const each of [a, b, c]) expect(verdict(await tab(second, each).enter(code))).toBe('ok');
});

test('the printed room stays the same, and is a new one once it was ended', async () => {
  const data = await makeFolder();
  const printed = async (mayEnd = false) => {
    const server = await serve({ data });
    const [, code, key] = /r\/(\w+)\/teach#(\w+)/.exec((await server.defaultRoomLinks()).teachUrl)!;
    const teacher = tab(server);
    await teacher.enter(code as never, { role: 'observer', key });
    if (mayEnd) await teacher.ask('end');
    await server.close();
    return { code, key };
  };
  const first = await printed();
  expect(await printed(true)).toEqual(first);
  expect((await printed()).code).not.toBe(first.code);
});

test('SIG-62 a damaged file costs one room, and stays as it is', async () => {
  const data = await makeFolder();
  const first = await serve({ data });
  const rooms = [await openRoom(first), await openRoom(first), await openRoom(first)] as const;
  await first.close();
  const [cut, mistaken, whole] = rooms.map(({ code }) => join(data, 'rooms', `${code}.json`)) as [
    string,
    string,
    string,
  ];
  const half = (await readFile(cut, 'utf8')).slice(0, 100);
  await writeFile(cut, half);
  await writeFile(mistaken, await readFile(whole));
  // A file that is no room is left alone.
  await writeFile(join(data, 'rooms', 'data.mdb'), 'x'.repeat(40_000));

  const problems: string[] = [];
  const second = await serve({ data, reportProblem: (problem) => problems.push(problem) });
  expect(problems).toHaveLength(2);
  for (const file of [cut, mistaken])
    expect(problems).toContainEqual(
      expect.stringMatching(
        new RegExp(`^Room \\w{6} can't be opened, because ${file} is damaged .* your backup .*\\.$`),
      ),
    );
  const entries = rooms.map(async ({ code }) => verdict(await tab(second).enter(code)));
  expect(await Promise.all(entries)).toEqual(['not-saved', 'not-saved', 'ok']);
  await second.close();
  expect(await readFile(cut, 'utf8')).toBe(half);
});

async function printedCode(server: Awaited<ReturnType<typeof serve>>): Promise<RoomCode> {
  return /r\/(\w+)\/teach/.exec((await server.defaultRoomLinks()).teachUrl)![1] as RoomCode;
}

test('a room in another format is reported and stays as it is, and the server prints a new one', async () => {
  const data = await makeFolder();
  const first = await serve({ data });
  const code = await printedCode(first);
  await first.close();
  const file = join(data, 'rooms', `${code}.json`);
  const { format: _format, ...other } = JSON.parse(await readFile(file, 'utf8'));
  await writeFile(file, JSON.stringify(other));

  const problems: string[] = [];
  const second = await serve({ data, reportProblem: (problem) => problems.push(problem) });
  expect(problems).toEqual([
    `Room ${code} can't be opened, because another version of Netsplit stored it. Create a new room.`,
  ]);
  expect(verdict(await tab(second).enter(code))).toBe('unknown-room');
  expect(await printedCode(second)).not.toBe(code);
  expect(await readFile(file, 'utf8')).toBe(JSON.stringify(other));
});

test('a page of another version is told to reload, whatever else it sends', async () => {
  const server = await serve();
  const { code } = await openRoom(server);
  for (const more of [{ version: undefined }, { version: SIGNALING_VERSION + 1, room: undefined }])
    expect(await tab(server).enter(code, more)).toMatchObject({
      refusal: { message: 'This page is from another version of Netsplit than the server. Reload it.' },
    });
});

test('a room that nobody used for thirty days is forgotten', async () => {
  const data = await makeFolder();
  const first = await serve({ data, clock: () => 100 * DAY_MS });
  const { code } = await openRoom(first);
  await first.close();
  const entryOn = async (day: number) => {
    const server = await serve({ data, clock: () => day * DAY_MS });
    const entered = verdict(await tab(server).enter(code));
    await server.close();
    return entered;
  };
  expect([await entryOn(129), await entryOn(158), await entryOn(189)]).toEqual(['ok', 'ok', 'unknown-room']);
});
