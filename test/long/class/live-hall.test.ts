import { expect, test } from 'vitest';
import { MAX_PHONES_FOR_AUTOMERGE, MAX_VOTERS } from '#src/room/live/live-class.ts';
import { add, stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';

test('GRID-2 in a hall, nobody runs Automerge until a smaller class begins a list, and those without a vote learn the leader', async () => {
  const room = await openClass();
  const students = await room.join(MAX_PHONES_FOR_AUTOMERGE + 1);
  const live = await VirtualLiveClass.open(room, 'yjs');
  await live.look('merge');
  for (const student of [students[0]!, students.at(-1)!]) await add(student);
  await live.says('Concurrent edits left last write wins with 1 missing. Yjs got all of it right.');
  expect(live.view.panel).toMatchObject({ replicas: [{ engine: 'lww' }, { engine: 'yjs' }] });
  expect(students.filter((student) => stateOf(student).replicas.automerge)).toEqual([]);
  expect(students[0]!.shows.live!.lists.automerge).toBe('not in a hall');

  await live.look('leader');
  await live.leaderAmong();
  expect(live.view.markedVoters).toHaveLength(MAX_VOTERS);

  await students.at(-1)!.close();
  await room.pass(5_000);
  await live.change({ do: 'set', settings: { shares: 'list' } });
  await room.until('Automerge', () => stateOf(students[0]!).replicas.automerge);
});

test('a class lab that began in a hall goes on without Automerge when somebody leaves', async () => {
  const room = await openClass();
  const [leaver, ...others] = await room.join(MAX_PHONES_FOR_AUTOMERGE + 1, { playsAlong: false });
  await room.teacher.startLab('one-list-two-sides');
  await leaver!.close();
  await room.pass(5_000);
  await room.teacher.next('class step');
  await room.pass(1_000);
  const engines = others.map(({ content }) => content.node.board?.engineNames.join());
  expect(new Set(engines)).toEqual(new Set(['lww,crdt,yjs']));
});
