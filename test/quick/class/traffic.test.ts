import { expect, test } from 'vitest';
import { openClass } from '../../support/virtual/open-class.ts';
import { trafficDuring } from '../../support/virtual/traffic.ts';

test('a quiet class repeats no list, and a reloaded teacher’s page still gets every report', async () => {
  const room = await openClass();
  const { teacher } = room;
  await teacher.order(({ choose }) => choose({ fullMeshUpTo: 2, activeView: 2 }));
  const students = await room.join(5, { playsAlong: false });
  await room.pass(30_000);
  const { kinds } = await trafficDuring(room, () => room.pass(20_000));
  const countOf = (wanted: string) => kinds.find(({ kind }) => kind === wanted)?.messages ?? 0;
  expect(['membership roster', 'link device', 'link watch'].map(countOf)).toEqual([0, 0, 0]);
  // A packet that is held up changes a round trip, and that is news. Each node looks ten times.
  expect(countOf('link report')).toBeLessThan(3 * students.length);

  await teacher.reload();
  await room.until('all reports', () => students.every((student) => teacher.stateOf(student) === 'joined'));
});
