import { expect, test } from 'vitest';
import { NAME_TAKEN_TEXT } from '#src/node/wire/refusal-texts.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** Who gets into a room, and who can't stay. `slow/browser/door.test.ts` has the buttons. */

const IDENTITY_KEY = 'netsplit.node';

test('a locked room lets nobody new in, and a student who is inside comes back after a reload', async () => {
  const room = await openClass();
  const [inside] = await room.join(1);
  const { id } = inside;
  await room.teacher.act(({ session }) => session.changeSettings({ locked: true }));
  const outside = room.scan();
  await outside.isRefused('room-locked');
  await inside.reload();
  await inside.isInside();
  expect(inside.id).toBe(id);

  await room.teacher.act(({ session }) => session.changeSettings({ locked: false }));
  await outside.act(({ session }) => session.retry());
  await room.isFullMesh();
});

test('a full room takes neither a student nor a simulated one, until the teacher makes it larger', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(1);
  await teacher.act(({ session }) => session.changeSettings({ capacity: 1 }));
  const outside = room.scan();
  await outside.isRefused('room-full');
  await expect(teacher.order(({ classmates }) => classmates(1))).rejects.toThrow(/^room-full: /);
  await expect(teacher.order(({ classmates }) => classmates(101))).rejects.toThrow(/\b100\b/);

  await teacher.act(({ session }) => session.changeSettings({ capacity: 12 }));
  await outside.act(({ session }) => session.retry());
  await outside.isInside();
  expect(teacher.shows.room!.capacity).toBe(12);
});

test('a name belongs to one student: another is told so, or joins with a number', async () => {
  const room = await openClass();
  const [ada, other] = await room.join(2, { hasLaptop: true });
  const before = other.name;
  expect(await ada.act(({ session }) => session.rename('Ada'))).toBeNull();
  await room.until('the new name', () => other.shows.peers.some(({ name }) => name === 'Ada'));
  expect(await other.act(({ session }) => session.rename(' ada '))).toBe(NAME_TAKEN_TEXT);
  expect(other.name).toBe(before);

  // It chose the name in a room where it was free.
  const identity = JSON.parse(other.sessionStorage.getItem(IDENTITY_KEY)!) as object;
  other.sessionStorage.setItem(IDENTITY_KEY, JSON.stringify({ ...identity, chosenName: 'Ada' }));
  await other.reload();
  await room.until('the name with a number', () => room.teacher.shows.nodes.some(({ name }) => name === 'Ada 2'));
  expect([ada.name, other.name]).toEqual(['Ada', 'Ada 2']);
});

test('a student whom the teacher removes is out, and stays out over a reload', async () => {
  const room = await openClass();
  const [staying, removed] = await room.join(2, { hasLaptop: true });
  await room.isFullMesh();
  await room.teacher.act(({ pageState }) => pageState.removeNodes([removed.id]));
  await removed.isRefused('removed');
  await room.until('no link', () => staying.openLinks.length === 0);
  await removed.reload();
  await removed.isRefused('removed');
});

test('a second tab of the same node sends the first one out, if that doesn’t answer', async () => {
  const room = await openClass();
  const [first] = await room.join(1, { hasLaptop: true });
  first.line.loses = /\["there"\]$/;
  // It's on another device, so only the server can notice.
  const second = room.scan({ hasLaptop: true });
  Object.assign(second.sessionStorage, first.sessionStorage);
  await second.isInside();
  expect(second.id).toBe(first.id);
  await first.isRefused('superseded');
});
