import { expect, test } from 'vitest';
import { openClass } from '../../support/virtual/open-class.ts';

test('rounds in another format are named on the page, and stay until new ones replace them', async () => {
  const room = await openClass();
  const { teacher } = room;
  const { localStorage } = teacher.device;
  const plan = { title: 'Today', steps: [{ lab: 'did-it-arrive' }] };
  const rounds = JSON.stringify([{ round: 1, at: 0 }]);
  await teacher.close();
  localStorage.setItem(`netsplit.rounds.${room.server.code}.0`, rounds);

  teacher.open();
  await teacher.isInside();
  await room.pass(2_000);
  expect(teacher.shows).toMatchObject({
    rounds: [],
    storageProblems: [expect.stringContaining('this room’s rounds')],
  });
  expect(localStorage.getItem(`netsplit.rounds.${room.server.code}.0`)).toBe(rounds);

  await room.join(2);
  await teacher.order((console) => console.plan(plan));
  await teacher.startLab('did-it-arrive');
  await teacher.reaches('result');
  await room.pass(2_000);
  expect(teacher.shows.storageProblems).toEqual([]);
  await teacher.reload();
  await room.pass(2_000);
  expect(teacher.shows).toMatchObject({ plan: { plan }, rounds: [{ name: 'did-it-arrive' }], storageProblems: [] });
});
