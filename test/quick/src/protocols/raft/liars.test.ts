import { describe, expect, test } from 'vitest';
import { MAX_EPOCH } from '#src/room/founding.ts';
import type { Raft } from '#src/protocols/raft/contract.ts';
import { withHash } from '#src/protocols/raft/configuration.ts';
import { MAX_LOG_LENGTH, MAX_TERM_JUMP } from '#src/protocols/raft/member.ts';
import { MAX_CARRIED_OVER, MAX_ENTRIES, memberName, type Configuration } from '#src/protocols/raft/messages.ts';
import { MAX_VALUE_DEPTH } from '#src/protocols/store/commands.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { at, DELAY_MS, idOf, indexesOf, runningOf, split, step } from '../../../../support/simulated/clusters.ts';
import {
  announceRemoval,
  get,
  leaderOf,
  put,
  type StoreCluster,
  storeCluster,
} from '../../../../support/simulated/store-cluster.ts';

const DONE = { ok: true };
const LIAR = 4;
const HONEST = [0, 1, 2, 3];

/** The liar sends an `append` to everybody else. */
function append(cluster: StoreCluster, some: object, to = HONEST): void {
  step(cluster, LIAR, ({ elections }) => {
    const usual = { what: 'append' as const, term: 1, prevIndex: 0, prevTerm: 0, entries: [], commit: 0 };
    for (const index of to) elections.rpc.ask(idOf(cluster, index), { ...usual, ...some }, () => {});
  });
  cluster.time.runFor(30);
}

function configurationOfLiar(cluster: StoreCluster, some: object): Configuration {
  const by = { id: idOf(cluster, LIAR), incarnation: 1 };
  const members = indexesOf(cluster).map((index) => memberName(idOf(cluster, index), 1));
  const usual = { epoch: 1, by, lineage: 'mine', term: 1, entriesBefore: 0, members, slowdown: 1, state: null };
  return withHash({ ...usual, ...some } as Configuration);
}

/** The liar tells everybody else of the class's first configuration. */
function begin(cluster: StoreCluster, some: object): void {
  const next = configurationOfLiar(cluster, some);
  step(cluster, LIAR, ({ elections }) =>
    HONEST.forEach((index) => elections.rpc.announceConfiguration(idOf(cluster, index), next)),
  );
  cluster.time.runFor(200);
}

function removeLiar(cluster: StoreCluster): void {
  cluster.members[LIAR]!.crash();
  for (const index of HONEST) cluster.unlink(LIAR, index);
  cluster.time.runFor(0);
  announceRemoval(cluster);
}

function expectWorkingStore(cluster: StoreCluster, indexes = HONEST): void {
  for (const index of indexes) {
    expect(put(cluster, index, 'x', index)).toEqual(DONE);
    expect(get(cluster, indexes[0]!, 'x')).toEqual({ ok: true, value: index });
  }
}

describe('CONFIG-11 no number from outside uses up a counter', () => {
  test('the highest term is ignored', () => {
    const cluster = storeCluster();
    append(cluster, { term: Number.MAX_SAFE_INTEGER });
    cluster.time.runFor(3_000);
    expectWorkingStore(cluster);
  });

  test('a student’s Raft that jumps to the highest term is stopped, and nothing of it is saved', () => {
    const cluster = storeCluster();
    const jumps: Raft = (host) => ({ start: () => host.persist({ term: Number.MAX_SAFE_INTEGER }) });
    for (const index of indexesOf(cluster)) {
      expect(() =>
        step(cluster, index, ({ elections }) => elections.useRaft(jumps)),
      ).toThrowErrorMatchingInlineSnapshot(`[Error: It jumped from term 3 to term 9007199254740991.]`);
      step(cluster, index, ({ elections }) => elections.useRaft());
    }
    expectWorkingStore(cluster);
  });

  test.each([
    ['epoch', { epoch: MAX_EPOCH }],
    ['term', { term: MAX_CARRIED_OVER }],
    ['index', { entriesBefore: MAX_CARRIED_OVER }],
  ])('after a configuration with the highest %s comes another', (_what, some) => {
    const cluster = storeCluster({ founded: false });
    begin(cluster, some);
    expect(at(cluster, 0).elections.configuration).toMatchObject(some);
    cluster.time.runFor(3_000);
    step(cluster, 1, ({ elections }) => elections.elect());
    cluster.time.runFor(1_000);
    expect(leaderOf(cluster)).toBe(1);
    expectWorkingStore(cluster);
  });
});

describe('CONFIG-11 what is saved has been checked', () => {
  test('a configuration whose state is no tree is refused', () => {
    const cluster = storeCluster({ founded: false });
    begin(cluster, { state: 5 });
    expect(at(cluster, 0).elections.configuration).toBeNull();
    expectWorkingStore(cluster);
  });

  test('the deepest value that the store takes also fits into the next configuration', () => {
    const cluster = storeCluster();
    const nested = (depth: number): Json => (depth === 0 ? 1 : [nested(depth - 1)]);
    expect(put(cluster, 0, 'deep', nested(MAX_VALUE_DEPTH + 1))).toMatchObject({ reason: 'bad-value' });
    expect(put(cluster, 0, 'deep', nested(MAX_VALUE_DEPTH))).toEqual(DONE);
    step(cluster, 1, ({ elections }) => elections.elect());
    cluster.time.runFor(1_000);
    expect(get(cluster, 2, 'deep')).toEqual({ ok: true, value: nested(MAX_VALUE_DEPTH) });
  });

  test('a liar can’t fill a disk with its log, and the class gets past a log that is full', () => {
    const cluster = storeCluster();
    const term = at(cluster, 0).elections.state().term + 1;
    const entry = { term, command: { client: 'liar', number: 1, does: 'put', key: '', value: '' } };
    const batch = MAX_LOG_LENGTH / Math.ceil(MAX_LOG_LENGTH / MAX_ENTRIES);
    for (let prevIndex = 0; prevIndex < 11_000; prevIndex += batch)
      append(cluster, { term, prevIndex, prevTerm: prevIndex === 0 ? 0 : term, entries: Array(batch).fill(entry) });
    cluster.members[LIAR]!.crash();
    cluster.time.runFor(5_000);
    expectWorkingStore(cluster);
  });

  test('a state that lies about a node’s last write doesn’t swallow that node’s next ones', () => {
    for (const number of [1_000, Number.MAX_SAFE_INTEGER]) {
      const cluster = storeCluster({ founded: false });
      const clients = [[`${idOf(cluster, 0)}.1.call`, { number, reply: { ok: true, value: null } }]];
      begin(cluster, { state: { ...at(cluster, 0).kv.stateMachine.snapshot(), clients } });
      expect(at(cluster, 0).elections.configuration!.lineage).toBe('mine');
      cluster.time.runFor(3_000);
      expectWorkingStore(cluster);
    }
  });
});

describe('after a removal, a class that can’t elect anybody founds a new configuration', () => {
  const onlyLiar = (cluster: StoreCluster) => [memberName(idOf(cluster, LIAR), 1)];

  test.each<[string, (cluster: StoreCluster) => void]>([
    [
      'the liar was its only member',
      (cluster) => begin(cluster, { members: onlyLiar(cluster), epoch: MAX_EPOCH, slowdown: 3 }),
    ],
    [
      'every node is in another configuration, and each of those is newer than the one before',
      (cluster) => {
        for (const index of HONEST) {
          const some = { members: onlyLiar(cluster), lineage: `lineage${index}`, epoch: 1 + (index * MAX_EPOCH) / 4 };
          step(cluster, LIAR, ({ elections }) =>
            elections.rpc.announceConfiguration(idOf(cluster, index), configurationOfLiar(cluster, some)),
          );
        }
        cluster.time.runFor(2 * DELAY_MS);
      },
    ],
    [
      'the members’ terms are too far apart',
      (cluster) => {
        begin(cluster, {});
        step(cluster, LIAR, ({ elections }) => elections['enter'](at(cluster, 0).elections.configuration!, false));
        for (const index of HONEST)
          for (let jumps = 1; jumps <= 2 * index; jumps++) append(cluster, { term: jumps * MAX_TERM_JUMP }, [index]);
      },
    ],
  ])('%s', (_how, attack) => {
    const cluster = storeCluster({ founded: false });
    attack(cluster);
    removeLiar(cluster);
    cluster.time.runFor(5_000);
    expect(leaderOf(cluster)).toBeNull();
    cluster.time.runFor(5_000);
    expectWorkingStore(cluster);
  });

  test('but not the smaller side of a split class', () => {
    const cluster = storeCluster({ nodes: 7 });
    split(cluster, [0, 1], 'cut');
    cluster.members[LIAR]!.crash();
    const { lineage } = at(cluster, 0).elections.configuration!;
    announceRemoval(cluster);
    cluster.time.runFor(40_000);
    expect(runningOf(cluster).map((index) => at(cluster, index).elections.configuration!.lineage)).toEqual(
      Array(6).fill(lineage),
    );
  });
});
