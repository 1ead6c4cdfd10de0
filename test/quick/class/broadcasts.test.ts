import { expect, test } from 'vitest';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

test('a broadcast’s vector counts what its writer had delivered, and goes on counting after a reload', async () => {
  const room = await openClass();
  const [ada, ben, cem] = await room.join(3, { playsAlong: false });
  await room.isFullMesh();
  const broadcast = async (writer: Student) => (await writer.act(({ netsplit }) => netsplit.broadcast('Hello'))).id;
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
