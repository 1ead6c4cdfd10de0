import { expect, test } from 'vitest';
import { changed, MODEL } from '../../support/student-code/raft-bugs.ts';
import { stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import { sandboxOf } from '../../support/virtual/stand-ins/sandbox.ts';

/** The live class's election, on a student's Raft. */

/** Six students who have elected a leader with our Raft, and then switch to this one. */
async function sixWhoRun(code: string) {
  const room = await openClass();
  for (const { content, page } of await room.join(6))
    Object.assign(content.node.device, { loadSandbox: async () => () => sandboxOf(page) });
  const live = await VirtualLiveClass.open(room);
  await live.look('leader');
  await live.leaderAmong();
  const useRaft = (code: string | null) =>
    room.teacher.order(({ choose }) => choose({ raft: code === null ? null : { by: 'Anna', code } }));
  await useRaft(code);
  await room.pass(2_000);
  const problems = () => [...live.view.standings.values()].map((standing) => standing!.problem);
  return { room, live, useRaft, problems };
}

test('a student’s Raft elects the leader, replaces it, and agrees on new voters', async () => {
  // Its terms show that it's this code that runs.
  const { room, live, problems } = await sixWhoRun(changed(MODEL, 'currentTerm += 1;', 'currentTerm += 100;'));
  const first = await live.leaderAmong();
  const { term } = stateOf(first);
  expect(term).toBeGreaterThan(100);

  await first.act(({ session }) => session.unplug());
  await live.change({ do: 'heal' });
  const sleeper = await live.leaderAmong();
  sleeper.sleep();
  const next = await live.leaderAmong(room.students.filter((student) => student !== sleeper));
  await room.until('five voters', () => live.sentence.endsWith('5 of 5 voters, and a quorum is 3.'));
  expect(stateOf(next).term).toBeGreaterThanOrEqual(term! + 100);
  expect([live.view.twoLeaders, problems()]).toEqual([null, Array(6).fill(null)]);
});

test('a Raft that needs no majority elects two leaders in one term, and the lens names them', async () => {
  const { room, live, useRaft } = await sixWhoRun(MODEL);
  await room.teacher.next('split');
  await live.isLinked();
  await useRaft(changed(MODEL, 'votesGranted > group.length / 2', 'votesGranted > 0'));
  await live.change({ do: 'new election' });

  const { term, ids } = await room.until('two leaders', () => live.view.twoLeaders, 120_000);
  expect(ids.map((id) => live.view.standings.get(id))).toMatchObject(Array(2).fill({ role: 'leader', term }));
  const [one, other] = ids.map((id) => live.placeOf(id));
  await live.says(
    `${one} and ${other} have both claimed to lead in term ${term}. Raft allows one leader in a term at most.`,
  );

  await useRaft(null);
  await live.change({ do: 'new election' });
  expect(live.view.twoLeaders).toBeNull();
});

test('a Raft that throws is reported with its line, and the class goes on with ours', async () => {
  const code = changed(MODEL, 'start: () => follow(null),', "start() { throw new Error('Not yet'); },");
  const line = code.split('\n').findIndex((text) => text.includes('Not yet')) + 1;
  const { room, live, useRaft, problems } = await sixWhoRun(code);
  await live.leaderAmong();
  expect(problems()).toEqual(Array(6).fill(`Line ${line}: Not yet`));

  await useRaft(null);
  await room.until('no problems', () => problems().every((problem) => problem === null), 5_000);
  await live.leaderAmong();
});
