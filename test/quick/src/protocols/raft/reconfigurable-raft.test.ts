import { describe, expect, test } from 'vitest';
import { FOLLOW_ANYBODY_AFTER_MS } from '#src/protocols/raft/catch-up.ts';
import { withHash } from '#src/protocols/raft/configuration.ts';
import { RECONFIGURE_AT_LENGTH } from '#src/protocols/raft/member.ts';
import type { Configuration } from '#src/protocols/raft/messages.ts';
import { isOk, type KvOutcome } from '#src/protocols/store/commands.ts';
import type { Json, Milliseconds } from '#src/node/vocabulary.ts';
import { tries } from '../../../../support/tries.ts';
import {
  at,
  DELAY_MS,
  idOf,
  indexesOf,
  reload,
  runningOf,
  split,
  step,
} from '../../../../support/simulated/clusters.ts';
import {
  ask,
  get,
  leaderOf,
  outcomeOf,
  put,
  startPut,
  type StoreCluster,
  storeCluster,
} from '../../../../support/simulated/store-cluster.ts';

const DONE = { ok: true };
const found = (value: Json) => ({ ok: true, value });
const SEEDS = Array.from({ length: tries(3, 10) }, (_, seed) => seed + 1);

/** Longer than a silent member stays. */
const SETTLED_MS: Milliseconds = 8_000;

describe('the last entry of a log names the next configuration', () => {
  test('which goes on with the same state, if the log is long', () => {
    const cluster = storeCluster({ nodes: 3 });
    const { epoch } = at(cluster, 0).elections.configuration!;
    for (let i = 0; i <= RECONFIGURE_AT_LENGTH; i++) expect(put(cluster, 1, `k${i % 10}`, i)).toEqual(DONE);
    cluster.time.runFor(1_000);
    expect(at(cluster, 0).elections.configuration!.epoch).toBeGreaterThan(epoch);
    expect(get(cluster, 2, 'k0')).toEqual(found(RECONFIGURE_AT_LENGTH));
  });

  test.each([5, 4])('and who leads it, if somebody wants to, even without a vote so far (%i nodes)', (nodes) => {
    const cluster = storeCluster({ nodes });
    for (const heir of indexesOf(cluster)) {
      step(cluster, heir, ({ elections }) => elections.elect());
      cluster.time.runFor(500);
      expect(leaderOf(cluster)).toBe(heir);
    }
  });
});

describe('CONFIG-2 nothing is confirmed that lies on one disk alone', () => {
  test.each(SEEDS)('the founder closes its tab within a second of its first write (%i)', (seed) => {
    const cluster = storeCluster({ seed, founded: false });
    const ends = startPut(cluster, 0, 'x', 'first');
    cluster.time.runFor(seed * 100);
    cluster.members[0]!.crash();
    const wasConfirmed = ends.length > 0;
    expect(put(cluster, 1, 'y', 'second')).toEqual(DONE);
    const read = get(cluster, 2, 'x');
    if (wasConfirmed) expect(read).toEqual(found('first'));
  });

  test.each(SEEDS)('most members are gone, and two people press ‘Re-elect’ at once (%i)', (seed) => {
    const cluster = storeCluster({ nodes: 7, seed });
    expect(put(cluster, 1, 'x', 'before')).toEqual(DONE);
    for (const index of [0, 1, 2, 3]) cluster.members[index]!.crash();
    cluster.time.runFor(1_000);
    for (const index of [4, 6]) step(cluster, index, ({ elections }) => elections.elect());
    const puts = [4, 5, 6].map((index) => startPut(cluster, index, `by ${index}`, index));
    // If neither of the two new configurations gets a leader, the nodes wait before they follow anybody.
    cluster.time.runFor(FOLLOW_ANYBODY_AFTER_MS + SETTLED_MS);
    for (const [i, index] of [4, 5, 6].entries())
      if (isOk(puts[i]![0]!)) expect(get(cluster, 5, `by ${index}`)).toEqual(found(index));
    expect(get(cluster, 5, 'x')).toEqual(found('before'));
  });
});

test('CONFIG-2 whoever wanted to lead, and did, founds no configuration of its own when it’s cut off', () => {
  const cluster = storeCluster({ nodes: 6, founded: false });
  ask(cluster, 0, () => at(cluster, 0).elections.elect());
  while (leaderOf(cluster) === null) cluster.time.runFor(1);
  split(cluster, [0, 1], 'cut');
  const alone = startPut(cluster, 0, 'x', 'few');
  expect(put(cluster, 3, 'x', 'many')).toEqual(DONE);
  expect(outcomeOf(cluster, alone)).not.toEqual(DONE);
});

describe('everybody is a member, in an odd number', () => {
  test.each([
    [1, 1],
    [2, 2],
    [6, 5],
    [30, 25],
  ])('of %i nodes, %i are', (nodes, members) => {
    const cluster = storeCluster({ nodes });
    expect(at(cluster, 0).elections.configuration!.members).toHaveLength(members);
  });

  test('and whoever isn’t knows the same', () => {
    const cluster = storeCluster({ nodes: 4 });
    put(cluster, 0, 'x', 1);
    cluster.time.runFor(1_000);
    expect(indexesOf(cluster).map((index) => at(cluster, index).kv.stateMachine.get('/kv/x'))).toEqual([1, 1, 1, 1]);
  });
});

describe('whoever is gone leaves the configuration', () => {
  test('so five leaders can close their tabs, one after another', () => {
    const cluster = storeCluster({ nodes: 10 });
    for (const index of [5, 6, 7, 8, 9]) cluster.members[index]!.crash();
    cluster.time.runFor(SETTLED_MS);
    for (const newcomer of [5, 6, 7, 8, 9]) {
      cluster.members[leaderOf(cluster)!]!.crash();
      reload(cluster, newcomer, false);
      const [asking] = runningOf(cluster);
      expect(outcomeOf(cluster, startPut(cluster, asking!, 'x', newcomer), 4_000)).toEqual(DONE);
    }
  });

  test('but of three, nobody does: a pair couldn’t lose anybody else', () => {
    const cluster = storeCluster({ nodes: 3 });
    const [silent, gone] = indexesOf(cluster).filter((index) => index !== leaderOf(cluster));
    cluster.members[silent!]!.pause();
    cluster.time.runFor(SETTLED_MS);
    cluster.members[silent!]!.resume();
    cluster.members[gone!]!.crash();
    expect(put(cluster, silent!, 'x', 1)).toEqual(DONE);
  });

  test('and phones do so before they fall asleep: 8 of 20 within ten seconds', () => {
    const cluster = storeCluster({ nodes: 20 });
    cluster.time.runFor(SETTLED_MS);
    for (const index of [1, 3, 5, 7, 9, 11, 13, 15]) {
      at(cluster, index).elections.maySuspend = () => true;
      cluster.time.runFor(1_000);
      cluster.members[index]!.pause();
    }
    expect(outcomeOf(cluster, startPut(cluster, 0, 'x', 1), 4_000)).toEqual(DONE);
  });
});

describe('CONFIG-5 a node follows its own configuration', () => {
  const forged = (cluster: StoreCluster, epoch: number): Configuration => {
    const by = { id: idOf(cluster, 4), incarnation: 1 };
    const { configuration } = at(cluster, 4).elections;
    return {
      ...configuration!,
      epoch,
      by,
      lineage: `${epoch}.${by.id}.1`,
      members: [`${by.id}.1`],
      state: null,
      term: 1e6,
    };
  };

  test('not a tab that invents a newer one', () => {
    const cluster = storeCluster();
    put(cluster, 0, 'x', 'safe');
    const next = withHash(forged(cluster, 999_999));
    const before = at(cluster, 0).elections.configuration;
    for (let ms = 0; ms < SETTLED_MS; ms += 50) {
      for (const index of [0, 1, 2, 3])
        step(cluster, index, ({ elections }) => {
          const signs = { configuration: next, diskIncarnation: 1, incarnation: 1, mayStop: false };
          elections.receive(idOf(cluster, 4), { type: 'begin', ...signs, next });
        });
      cluster.time.runFor(50);
    }
    expect([0, 1, 2, 3].map((index) => at(cluster, index).elections.configuration!.lineage)).toEqual(
      Array(4).fill(before!.lineage),
    );
    expect(get(cluster, 1, 'x')).toEqual(found('safe'));
  });

  test.each([0, 2, 400_000])('and finds back to it if a wrong Raft has left it in another, %i turns ahead', (ahead) => {
    const cluster = storeCluster();
    cluster.time.runFor(SETTLED_MS);
    put(cluster, 0, 'x', 'by most');
    const configuration = at(cluster, 4).elections.configuration!;
    const next = withHash({ ...configuration, epoch: configuration.epoch + ahead, state: null });
    step(cluster, 4, ({ elections }) => elections['enter'](next, false));
    cluster.time.runFor(SETTLED_MS);
    expect(at(cluster, 4).elections.state().role).toBe('follower');
    expect(get(cluster, 4, 'x')).toEqual(found('by most'));
  });

  test('even if it was cut off while the others went on', () => {
    const cluster = storeCluster();
    split(cluster, [3, 4], 'cut');
    cluster.time.runFor(SETTLED_MS);
    expect(put(cluster, 0, 'x', 'by most')).toEqual(DONE);
    step(cluster, 4, ({ elections }) => elections.elect());
    cluster.time.runFor(1_000);
    cluster.setRules([]);
    cluster.time.runFor(SETTLED_MS);
    expect(get(cluster, 4, 'x')).toEqual(found('by most'));
    expect(new Set(indexesOf(cluster).map((index) => at(cluster, index).elections.configuration!.hash)).size).toBe(1);
  });
});

test('the first call founds a configuration, though all begin at once', () => {
  const cluster = storeCluster({ founded: false });
  cluster.time.runFor(100);
  const puts = indexesOf(cluster).map((index) => startPut(cluster, index, `k${index}`, index));
  expect(puts.map((ends) => outcomeOf(cluster, ends))).toEqual(Array(5).fill(DONE));
  cluster.time.runFor(1_000);
  for (const index of indexesOf(cluster)) expect(get(cluster, 0, `k${index}`)).toEqual(found(index));
});

test('on a machine that’s far too slow for so many, everybody writes at once', () => {
  let busyUntil = 0;
  /** All nodes run on one laptop, which takes a millisecond for each message. */
  const delay = (): Milliseconds => {
    busyUntil = Math.max(cluster.time.now(), busyUntil) + 1;
    return busyUntil - cluster.time.now() + DELAY_MS;
  };
  const cluster = storeCluster({ nodes: 24, founded: false, delay });
  put(cluster, 0, 'x', 'begun');
  const ends: KvOutcome[] = [];
  const writeOn = (index: number) =>
    at(cluster, index).elections.whenConfigured(() =>
      at(cluster, index).kv.put(`by ${index}`, ends.length, (end) => {
        ends.push(end);
        writeOn(index);
      }),
    );
  for (const index of indexesOf(cluster)) step(cluster, index, () => writeOn(index));
  cluster.time.runFor(4_000);
  expect(ends.filter((end) => !isOk(end))).toEqual([]);
  expect(ends.length).toBeGreaterThan(200);
});

describe('RAFT-2 a node never votes twice because it forgot', () => {
  test.each([
    ['with its disk, it votes again', true],
    ['without its disk, it has no vote in that configuration, even if nobody can be elected then', false],
  ])('%s', (_what, keepsDisk) => {
    const cluster = storeCluster({ nodes: 3 });
    const leader = leaderOf(cluster)!;
    const [forgetful, other] = indexesOf(cluster).filter((index) => index !== leader) as [number, number];
    cluster.members[leader]!.crash();
    reload(cluster, forgetful, keepsDisk);
    cluster.time.runFor(SETTLED_MS);

    const { elections } = at(cluster, forgetful);
    expect(elections.configuration).toEqual(at(cluster, other).elections.configuration);
    expect({ hasVote: elections.member !== null, hasLeader: leaderOf(cluster) !== null }).toEqual({
      hasVote: keepsDisk,
      hasLeader: keepsDisk,
    });
  });
});
