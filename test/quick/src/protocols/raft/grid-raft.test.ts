import { expect, test } from 'vitest';
import type { Host } from '#src/node/runtime/host.ts';
import { gridRaft } from '#src/protocols/raft/grid/grid-raft.ts';
import type { Flood, GridRaftMessage, Question } from '#src/protocols/raft/grid/messages.ts';
import { idOf, idsOf, line, orderedCluster, sendsOf, split, step } from '../../../../support/simulated/clusters.ts';
import { GridCluster } from '../../../../support/simulated/grid-cluster.ts';

/** The host of the live class's Raft. The scenario `election` has it under random faults. */

test('GRID-4 a leader only adds voters if it reaches a majority of them, and is then elected again', () => {
  const grid = new GridCluster({ nodes: 6, voters: [0, 1, 2] });
  const leader = grid.leaderAmong();
  const { term } = grid.standingAt(leader);
  // Seat 0 is beside both of the others.
  split(grid.cluster, [0, leader || 1]);
  grid.want([0, 1, 2, 3, 4, 5]);
  grid.cluster.time.runFor(60_000);
  expect(grid.standingAt(leader)).toMatchObject({ role: 'leader', term, voterCount: 3, logTerms: '' });

  grid.cluster.setRules([]);
  grid.cluster.time.runFor(60_000);
  const next = grid.leaderAmong();
  expect(grid.standingAt(next)).toMatchObject({ epoch: 1, voterCount: 6 });
  const before = grid.standingAt(next).term;
  grid.want([next, (next + 1) % 6, (next + 2) % 6]);
  grid.cluster.time.runFor(30_000);
  expect(grid.standingAt(next)).toMatchObject({ role: 'leader', term: before + 1, epoch: 2, voterCount: 3 });
});

test('GRID-4 a leader that can’t commit proposes nothing, which would take effect when its answers are long stale', () => {
  const grid = new GridCluster({ nodes: 6 });
  const leader = grid.leaderAmong();
  split(grid.cluster, [leader]);
  grid.want([leader]);
  grid.cluster.time.runFor(60_000);
  expect(grid.standingAt(leader)).toMatchObject({ role: 'leader', logTerms: '' });
});

/** Four voters in a line, of whom the first only sends what it's given. */
function lineWithLiar() {
  let liar!: Host<GridRaftMessage>;
  const silent = (host: Host<GridRaftMessage>) => {
    liar = host;
    return { start() {}, receive() {}, setElection() {} };
  };
  const cluster = orderedCluster({
    nodes: 4,
    links: line(4),
    protocols: (node, _, index) => (index === 0 ? node.add({ ...gridRaft, create: silent }) : node.add(gridRaft)),
  });
  const ids = idsOf(cluster);
  // Nobody times out during a test.
  const election = { lineage: 1, firstVoters: ids, wantedVoters: ids, removedCount: 0, hopMs: 0, crossingMs: 1e6 };
  for (const index of ids.keys()) step(cluster, index, (raft) => raft.setElection(election));
  cluster.time.runFor(1_000);
  /** What the honest nodes send because of these messages, which come within a second. */
  const costOf = (messages: readonly GridRaftMessage[]) => {
    const before = sendsOf(cluster).length;
    for (const message of messages) {
      step(cluster, 0, () => liar.send(idOf(cluster, 1), message));
      cluster.time.runFor(1_000 / messages.length);
    }
    cluster.time.runFor(100);
    const sends = sendsOf(cluster).filter(({ node }, index) => index >= before && node !== ids[0]);
    return { count: sends.length, bytes: sends.reduce((sum, { bytes }) => sum + bytes, 0) };
  };
  let floodCount = 0;
  const floodOf = (requests: Flood['requests']): GridRaftMessage => {
    const flood = { origin: ids[0]!, incarnation: 1, number: ++floodCount, lineage: 1, epoch: 0, requests };
    return { type: 'flood', flood, proof: liar.sign(JSON.stringify(flood)) };
  };
  return { ids, costOf, floodOf };
}

test.each([0, 1, 50])('GRID-5 a voter’s floods are charged by their bytes, with %i entries in each', (entryCount) => {
  const { ids, costOf, floodOf } = lineWithLiar();
  const command = { client: ids[0]!, number: 0, does: 'put', key: 'configuration', value: 'x'.repeat(1_000) } as const;
  const entries = Array.from({ length: entryCount }, () => ({ term: 1, command }));
  const question: Question = { type: 'append', body: { term: 0, prevIndex: 0, prevTerm: 0, entries, commit: 0 } };

  const { count, bytes } = costOf(Array.from({ length: 20 }, () => floodOf(Array(2).fill({ question, to: [] }))));

  // Two nodes pass a flood on, each for a second's quota on top of the burst.
  expect(bytes).toBeLessThan(2 * 27_000);
  expect(count).toBe({ 0: 40, 1: 20, 50: 0 }[entryCount]);
});

test('GRID-5 a node passes on no more replies than floods have asked for', () => {
  const { ids, costOf } = lineWithLiar();
  const reply: GridRaftMessage = {
    type: 'reply',
    reply: [ids[3]!, 1, 1, 0, ids[0]!, 0, true],
    proof: new Uint8Array(16),
  };
  expect(costOf(Array(100).fill(reply)).count).toBe(0);
});

test('a forged entry of term 0 is refused, because Raft would commit it without having stored it', () => {
  const { ids, costOf, floodOf } = lineWithLiar();
  const command = { client: ids[0]!, number: 0, does: 'put', key: 'configuration', value: '' } as const;
  const body = { term: 1, prevIndex: 0, prevTerm: 0, entries: [{ term: 0, command }], commit: 1 };
  expect(costOf([floodOf([{ question: { type: 'append', body }, to: [1] }])]).count).toBe(0);
});

test('a Raft that never cancels its timers has few of them under way, however long its leader lives', () => {
  const grid = new GridCluster({ nodes: 2 });
  const follower = 1 - grid.leaderAmong();
  let [setCount, firedCount] = [0, 0];
  step(grid.cluster, follower, (raft) =>
    raft.useRaft((host) => ({
      append(_leader, { term }, answer) {
        setCount += 1;
        host.after(600, () => (firedCount += 1));
        answer({ term, yes: true });
      },
    })),
  );
  grid.cluster.time.runFor(200_000);
  expect([setCount > 200, setCount - firedCount]).toEqual([true, expect.toSatisfy((count) => count <= 61)]);
});
