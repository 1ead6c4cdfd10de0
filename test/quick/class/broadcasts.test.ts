import { expect, test } from 'vitest';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

const broadcast = async (writer: Student) => (await writer.act(({ netsplit }) => netsplit.broadcast('Hello'))).id;

test('a broadcast’s vector counts what its writer had delivered, and goes on counting after a reload', async () => {
  const room = await openClass();
  const [ada, ben, cem] = await room.join(3, { playsAlong: false });
  await room.isFullMesh();
  const vectorAt = async (reader: Student, id: string) => {
    const { vector } = await room.until(id, () => reader.content.netsplit.delivered().find((each) => each.id === id));
    return room.students.map((student) => vector[student.id] ?? 0);
  };
  await cem.act(({ session }) => session.unplug());

  expect(await vectorAt(ben, await broadcast(ada))).toEqual([1, 0, 0]);
  expect(await vectorAt(ada, await broadcast(ben))).toEqual([1, 1, 0]);
  // With both others unplugged, Ben can't get the earlier broadcasts back.
  await ada.act(({ session }) => session.unplug());
  await ben.reload();
  await ben.isInside();
  expect(await vectorAt(ben, await broadcast(ben))).toEqual([1, 2, 0]);
  const apart = await broadcast(cem);
  await cem.act(({ session }) => session.plug());
  expect(await vectorAt(ben, apart)).toEqual([0, 0, 1]);
});

test('broadcasts only run from the first one on, never load the board, and go with a removed student', async () => {
  const room = await openClass();
  const [mallory, ada] = await room.join(2, { playsAlong: false });
  await room.isFullMesh();
  const { netsplit } = ada.content;
  const gossipingProtocols = () => ['board', 'broadcast'].filter((name) => name in netsplit.metrics());
  expect([netsplit.delivered(), gossipingProtocols()]).toEqual([[], []]);
  for (const student of [mallory, ada]) await broadcast(student);
  await room.until('both', () => netsplit.delivered().length === 2);
  expect(gossipingProtocols()).toEqual(['broadcast']);
  await room.teacher.act(({ session }) => session.removeNodes([mallory.id]));
  await room.pass(1_000);
  expect(netsplit.delivered().map(({ from }) => from)).toEqual([ada.id]);
});
