import { describe, expect, test } from 'vitest';
import { replayMoment } from '#src/lesson/observer/class-moment.ts';
import { nextElectionOrder } from '#client/pages/teacher/service-views/leader/next-election.ts';
import { latestBallot, logTable, mostUpToDate } from '#client/pages/teacher/service-views/leader/log-table.ts';
import { storeTable } from '#client/pages/teacher/service-views/leader/store-table.ts';
import { problemLines } from '#client/views/stage/raft-checks/election-problems.ts';
import { MAX_EPOCH } from '#src/room/founding.ts';
import { NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { ElectionWatch } from '#client/views/stage/raft-checks/election-watch.ts';
import { partition } from '#src/node/network/link-rule.ts';
import { addRaftStore } from '#src/protocols/store/client.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';

test('of a real class, the logs, the copies of the store and the votes are told by name', () => {
  const traceIndex = new TraceIndex();
  const cluster = new Cluster({
    nodes: 5,
    seed: 4,
    maxWriteMs: 5,
    delay: () => 5,
    protocols: (node) => addRaftStore(node),
    trace: (event) => traceIndex.add(event),
  });
  const { members, time } = cluster;
  const nodes = members.map(({ id }, i) => ({ id, name: `N${i}` }));
  const logs = () => logTable(nodes, traceIndex, time.now(), 8);
  const copies = () => storeTable(logs().rows, traceIndex, time.now());
  const leader = () =>
    members.findIndex(
      ({ isRunningOrPaused, protocols }) => isRunningOrPaused && protocols.elections.state().role === 'leader',
    );
  const put = (value: string) => {
    const { node, protocols } = members[leader()]!;
    node.step(() => protocols.kv.put('captain', value, () => {}));
    time.runFor(1_000);
  };
  cluster.linkAll();
  members[0]!.node.step(() => members[0]!.protocols.elections.foundConfiguration());
  time.runFor(5_000);

  put('Noor');
  const first = leader();
  expect(logs().summary.replace(`N${first}`, '<leader>')).toMatchInlineSnapshot(
    `"<leader> leads. Of 5 voters 3 decide."`,
  );
  expect(copies()).toMatchObject({ keys: ['captain'], summary: '', omittedKeyCount: 0 });

  const behind = nodes[(first + 1) % 5]!;
  const others = nodes.filter((node) => node !== behind).map(({ id }) => id);
  cluster.setRules(partition([[behind.id], others], 'blackhole'));
  put('Ida');
  expect(copies().summary).toMatchInlineSnapshot(`"Copies differ in captain."`);
  const lit = copies().rows.filter(({ cells }) => cells[0]!.isHighlighted);
  expect(lit).toMatchObject([{ name: behind.name, cells: [{ label: '"Noor"' }] }]);

  cluster.setRules([]);
  members[first]!.crash();
  time.runFor(3_000);
  const { needed, candidates } = latestBallot(logs().rows, traceIndex.elections, time.now())!;
  const elected = candidates.find(({ isElected }) => isElected)!;
  expect([needed, elected.name, elected.voters[0]]).toEqual([2, `N${leader()}`, `N${leader()}`]);
  expect(elected.voters.length).toBeGreaterThanOrEqual(needed);
});

const [A, B, C] = [testNodeId(1), testNodeId(2), testNodeId(3)];
const NODES = [A, B, C].map((id, i) => ({ id, name: ['Owl', 'Fox', 'Elk'][i]! }));

/** What the members of a Raft configuration report about themselves, one event per millisecond. */
class Members extends TraceBuilder {
  /** The epoch in which the current configuration was founded, and its voters. */
  epoch = 1;
  voters = [A, B, C];

  says(node: typeof A, kind: string, detail: Record<string, string | number | null>): this {
    const configuration = `${this.epoch}.${A}.1`;
    return this.annotate(node, this.events.length, 'election', kind, { configuration, ...detail });
  }

  /** Its log has this many entries, all of one term. */
  has(node: typeof A, to: number, term: number, role = 'follower'): this {
    this.says(node, 'log', { from: 1, to, term, digest: 0 });
    this.says(node, 'members', { voters: this.voters.join(' '), learners: 0, entriesBefore: 0 });
    return this.says(node, 'role', { algorithm: 'raft', role, term, leader: null });
  }

  logs(nodes: Parameters<typeof logTable>[0] = NODES) {
    return logTable(nodes, this.traceIndex(), this.events.length, 8);
  }
}

describe('the logs of a class side by side', () => {
  test('tell what is committed, what a snapshot stands for, and what a candidate wants', () => {
    const told = new Members().has(A, 4, 1, 'leader').has(B, 4, 1, 'candidate');
    told.says(A, 'committed', { index: 3, term: 1, digest: 0 });
    told.says(A, 'snapshot', { index: 2, term: 1, digest: 0 });
    // It's still writing the new term to its disk.
    told.says(B, 'count', { term: 2, granted: 1 });
    const [owl, fox] = told.logs().rows;
    expect(owl!.cells.map(({ isCommitted }) => isCommitted)).toEqual([true, true, true, false]);
    expect(owl!.cells.map(({ term }) => term)).toEqual([null, null, 1, 1]);
    expect([owl!.roleText, fox!.roleText]).toMatchInlineSnapshot(`
      [
        "leads term 1",
        "wants term 2: 1 of 2 votes",
      ]
    `);
  });

  test('where too few are left, whoever has the newest term can found a new configuration, however long other logs are', () => {
    const told = new Members().has(A, 9, 1);
    told.voters.push(testNodeId(4));
    told.has(B, 7, 2).has(C, 9, 3, 'leader');
    expect(mostUpToDate(told.logs())?.id).toBe(C);
    const here = (state: string | null) =>
      told.logs(NODES.map((node) => (node.id === C ? { ...node, present: false, state } : node)));
    // Only the server has lost it; its node still runs.
    expect(here('joined').lacksMajority).toBe(false);
    const stuck = here(null);
    expect(stuck.rows.map(({ roleText }) => roleText)).toMatchInlineSnapshot(`
      [
        "hears no leader, term 1",
        "hears no leader, term 2",
        "gone",
      ]
    `);
    expect(stuck.summary).toMatchInlineSnapshot(
      `"Nobody leads. Of 4 voters 3 decide. But only 2 are there: nothing can be decided."`,
    );
    expect(mostUpToDate(stuck)?.name).toBe('Fox');
    told.did(C, 99, { type: 'crash' });
    expect(logTable(NODES, told.traceIndex(), 99, 8).lacksMajority).toBe(true);
  });

  test('decide who forms the next configuration: whoever knows most, so that an election loses nothing', () => {
    const told = new Members().has(A, 4, 1).has(B, 9, 1, 'leader').has(C, 4, 1);
    const { nodes } = replayMoment(told.traceIndex(), new Map(), told.events.length);
    expect(nextElectionOrder(nodes, mostUpToDate(told.logs()), null)).toMatchObject({
      epoch: 1,
      by: { id: B },
    });
    const last = { algorithm: 'raft', epoch: MAX_EPOCH, by: { id: A, incarnation: 1 } } as const;
    expect(nextElectionOrder(nodes, null, last)).toMatchObject({ epoch: 1 });
    expect(nextElectionOrder(nodes, null, null)).toMatchObject({ by: { id: A } });
    expect(nextElectionOrder([], null, null)).toBeNull();
  });

  test('are those of the newest configuration, whatever terms the lost ones of the old configuration had', () => {
    const told = new Members().has(A, 1, 7, 'leader');
    Object.assign(told, { epoch: 2, voters: [B] });
    told.has(B, 1, 1, 'leader');
    expect(told.logs()).toMatchObject({ lacksMajority: false, rows: [{ name: 'Fox', isVoter: true }] });
  });

  test('where nobody is left of the configuration that decided, it says so and what to do', () => {
    const told = new Members();
    told.says(B, 'role', { algorithm: 'raft', role: 'learner', term: 0, leader: null });
    expect(told.logs()).toMatchObject({ rows: [], lacksMajority: true });
    expect(told.logs().summary).toMatchInlineSnapshot(
      `"Nobody of the group that decides is here, so nothing can be decided. Elect again, and those who are here form a new group."`,
    );
  });
});

test.each([
  [2, true],
  [3, false],
])('of two that lead in terms 2 and %i the page says it', (term, isAlarm) => {
  const told = new TraceBuilder();
  const role = { configuration: 'g', diskIncarnation: 1, algorithm: 'raft', role: 'leader', leader: null };
  told.annotate(A, 0, 'election', 'role', { ...role, term: 2 });
  told.annotate(B, 1_000, 'election', 'role', { ...role, term });
  const watch = new ElectionWatch(told.traceIndex());
  watch.start();
  const nameOf = (id: string) => NODES.find((node) => node.id === id)!.name;
  const linesAt = (now: number) =>
    problemLines(replayMoment(told.traceIndex(), new Map(), now), watch, nameOf, NOTHING_HIDDEN);
  expect(linesAt(500)).toEqual([]);
  expect(linesAt(5_000)).toMatchObject([{ isAlarm, since: 1_000, events: [{ node: A }, { node: B }] }]);
  expect(linesAt(5_000).map(({ text, rule }) => ({ text, rule }))).toMatchSnapshot();
});

test('HIDE-1 the error that stopped a student’s Raft counts as the words of the node that has reported it', () => {
  const told = new TraceBuilder();
  told.annotate(A, 0, 'election', 'gave up', { problem: 'You stink' });
  const watch = new ElectionWatch(told.traceIndex());
  watch.start();
  const [withOtherHidden, withReporterHidden] = [B, A].map(
    (author) => problemLines({ nodes: [], at: 1 }, watch, String, { ...NOTHING_HIDDEN, authors: [author] })[0]!.text,
  );
  expect(withOtherHidden).toContain('You stink');
  expect(withReporterHidden).not.toContain('stink');
});
