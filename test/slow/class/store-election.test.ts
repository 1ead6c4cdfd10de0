import { expect, test } from 'vitest';
import { openClass } from '../../support/virtual/open-class.ts';

/** The election of the store's Raft, which a student begins in the console. */

test('if nobody can be elected after a student’s Raft, going back to ours brings a leader', async () => {
  const room = await openClass();
  const [ada, ben, ...others] = await room.join(5, { playsAlong: false });
  await room.isFullMesh();
  await room.elect();
  await room.pass(10_000);
  // There is no sandbox here. The majority leaves instead, which is as bad as what a wrong Raft can do.
  for (const { page } of room.students) page.stallDownloads(/sandbox/);
  await room.teacher.order(({ choose }) => choose({ raft: { by: 'Anna', code: '' } }));
  await Promise.all(others.map((student) => student.close()));
  await room.pass(10_000);
  expect([ada, ben].map(({ content }) => content.netsplit.election.state().role)).not.toContain('leader');

  await room.teacher.order(({ choose }) => choose({ raft: null }));
  await room.leaderAmong([ada, ben]);
});

test('where each node has two neighbours, a leader is elected', async () => {
  const room = await openClass();
  await room.teacher.order(({ choose }) => choose({ fullMeshUpTo: 2, activeView: 2 }));
  await room.join(8, { playsAlong: false });
  await room.pass(10_000);
  expect((await room.elect()).openLinks.length).toBeGreaterThan(0);
});
