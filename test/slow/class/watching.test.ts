import { describe, expect, test } from 'vitest';
import { electionCommentary } from '#client/pages/teacher/service-views/leader/election-commentary.ts';
import { classElectorate } from '#client/pages/teacher/service-views/leader/electorate.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { VirtualClass } from '../../support/virtual/virtual-class.ts';

/** The store's election as free play. `slow/browser/watching.test.ts` has the buttons. */

async function threeWhoWatch(): Promise<VirtualClass> {
  const room = await openClass();
  await room.join(3, { playsAlong: false });
  await room.isFullMesh();
  await room.teacher.choose({ do: 'open free play', service: 'leader' });
  await room.until('the phones', () => room.students.every(({ shows }) => shows.watching === 'leader'));
  return room;
}

function electionOn(room: VirtualClass) {
  const { classMoment, traceIndex } = room.teacher.classSnapshot;
  return electionCommentary(classElectorate(traceIndex, traceIndex.nodes()), traceIndex, classMoment);
}

describe('the election', () => {
  test('the stopwatch runs from the moment when the leader pulls its plug until another one leads', async () => {
    const room = await threeWhoWatch();
    const first = await room.elect();
    await room.until('the votes', () => electionOn(room).tallies[0]?.voterCount === 3);
    expect(electionOn(room)).toMatchObject({ stopwatch: null, tallies: [{ id: first.id, neededCount: 2 }] });

    await room.pass(5_000);
    const pulledAt = room.world.trueTime;
    await first.act(({ session }) => session.unplug());
    const next = await room.leaderAmong(room.students.filter((student) => student !== first));
    const agreedAt = room.world.trueTime;
    await room.until('a stopwatch that has stopped', () => electionOn(room).stopwatch?.stoppedAt);
    const { startedAt, stoppedAt, caption } = electionOn(room).stopwatch!;
    expect(Math.abs(startedAt - pulledAt)).toBeLessThan(100);
    expect(Math.abs(stoppedAt! - agreedAt)).toBeLessThan(500);
    expect(caption).toMatch(new RegExp(`${first.name}.*${next.name}`));
  });

  test('CONFIG-12 if nobody can be elected after a student’s Raft, going back to ours brings a leader', async () => {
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
    expect([ada, ben].map(({ shows }) => shows.election!.role)).not.toContain('leader');

    await room.teacher.order(({ choose }) => choose({ raft: null }));
    await room.leaderAmong([ada, ben]);
  });

  test('a leader that sleeps hasn’t crashed', async () => {
    const room = await threeWhoWatch();
    const leader = await room.elect();
    // A page that freezes takes the reports with it that it hasn't sent yet.
    await room.until('the votes', () => electionOn(room).tallies[0]?.voterCount === 3);
    // To add voters, a leader steps down and is elected again. That must be over, and reported.
    await room.pass(5_000);
    leader.page.freeze();
    await room.until('a sleeper', () => room.teacher.stateOf(leader) === 'asleep');
    await room.until('a stopwatch that has stopped', () => electionOn(room).stopwatch?.stoppedAt);
    const { caption } = electionOn(room).stopwatch!;
    const withoutNames = room.students.reduce((text, { name }) => text.replace(name, 'NAME'), caption);
    expect(withoutNames).toMatchInlineSnapshot(`"passed without a leader: NAME fell asleep, then NAME took over"`);
  });
});

test('where each node has two neighbours, a leader is elected', async () => {
  const room = await openClass();
  await room.teacher.order(({ choose }) => choose({ fullMeshUpTo: 2, activeView: 2 }));
  await room.join(8, { playsAlong: false });
  await room.pass(10_000);
  expect((await room.elect()).openLinks.length).toBeGreaterThan(0);
});
