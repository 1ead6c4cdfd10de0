import { describe, expect, test } from 'vitest';
import { CALL_TIMEOUT_MS } from '#src/protocols/store/client.ts';
import {
  type AcquireOptions,
  type AcquireOutcome,
  type Lock,
  MAX_LOCKS,
  type ReleaseOutcome,
  type FencedWriteOutcome,
} from '#src/protocols/store/lock.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { annotationsOf, at, indexesOf, reload, sendsOf, split, step } from '../../../../support/simulated/clusters.ts';
import { leaderOf, type StoreCluster, storeCluster } from '../../../../support/simulated/store-cluster.ts';

const LEASE_MS = 1_000;
const lease = { leaseMs: LEASE_MS };

/** A few writes, one after another. */
const CHANGE_MS = 400;

/** Longer than others wait for a lease that nobody renews. */
const OVER_MS = 2 * LEASE_MS;

/** Nodes with locks. Node 0 leads. */
function lockCluster(): StoreCluster {
  for (let seed = 1; ; seed++) {
    const cluster = storeCluster({ seed });
    if (leaderOf(cluster) !== 0) continue;
    // The others hear of it with its next heartbeat.
    cluster.time.runFor(200);
    return cluster;
  }
}

/** All outcomes that are ever reported for this call. There must be exactly one. */
function endsOf<End>(cluster: StoreCluster, index: number, call: (lock: Lock, onEnd: (end: End) => void) => void) {
  const ends: End[] = [];
  step(cluster, index, ({ lock }) => call(lock, (end) => ends.push(end)));
  return ends;
}

const acquire = (cluster: StoreCluster, index: number, options: AcquireOptions = {}, name = 'door') =>
  endsOf<AcquireOutcome>(cluster, index, (lock, onEnd) => lock.acquire(name, options, onEnd));

const write = (cluster: StoreCluster, index: number, token: number, value: Json) =>
  endsOf<FencedWriteOutcome>(cluster, index, (lock, onEnd) => lock.write('door', token, value, onEnd));

const release = (cluster: StoreCluster, index: number, token: number) =>
  endsOf<ReleaseOutcome>(cluster, index, (lock, onEnd) => lock.release('door', token, onEnd));

/** Acquires a lock that is free, and returns the token. */
function hold(cluster: StoreCluster, index: number, options: AcquireOptions = {}): number {
  const ends = acquire(cluster, index, options);
  cluster.time.runFor(CHANGE_MS);
  return (ends[0] as { token: number }).token;
}

const holdersOf = (cluster: StoreCluster) =>
  indexesOf(cluster).filter((index) => at(cluster, index).lock.state('door').held !== null);

describe('who holds the lock', () => {
  test('LOCK-1 each holder has a higher token, also after a release', () => {
    const cluster = lockCluster();
    expect(hold(cluster, 1, lease)).toBe(1);
    release(cluster, 1, 1);
    cluster.time.runFor(CHANGE_MS);
    expect(hold(cluster, 2, lease)).toBe(2);
    cluster.members[2]!.crash();
    const ends = acquire(cluster, 3);
    cluster.time.runFor(OVER_MS);
    expect(ends).toEqual([{ ok: true, token: 3 }]);
  });

  test('LOCK-2 if several nodes ask at once, one gets the lock and the others hear that it’s held', () => {
    const cluster = lockCluster();
    const ends = indexesOf(cluster).map((index) => acquire(cluster, index, { ...lease, waitMs: 300 }));
    cluster.time.runFor(LEASE_MS);
    const [holder, ...others] = holdersOf(cluster);
    expect([others, ends[holder!]]).toEqual([[], [{ ok: true, token: 1 }]]);
    const refused = ends.flat().filter((end) => 'reason' in end);
    expect(refused).toEqual(Array(4).fill({ ok: false, reason: 'held' }));
  });

  test('a lock that is renewed stays with its holder', () => {
    const cluster = lockCluster();
    hold(cluster, 1, lease);
    const ends = acquire(cluster, 2, { waitMs: 10 * LEASE_MS });
    cluster.time.runFor(9 * LEASE_MS);
    expect([ends, holdersOf(cluster)]).toEqual([[], [1]]);
    cluster.time.runFor(2 * LEASE_MS);
    expect(ends).toMatchObject([{ reason: 'held' }]);
  });

  test('one that nobody renews is taken over, but only when its lease is surely over', () => {
    const cluster = lockCluster();
    hold(cluster, 1, lease);
    cluster.members[1]!.crash();
    const ends = acquire(cluster, 2, lease);
    cluster.time.runFor(LEASE_MS);
    expect(ends).toEqual([]);
    cluster.time.runFor(LEASE_MS / 2);
    expect(ends).toEqual([{ ok: true, token: 2 }]);
  });

  test.each([
    ['the holder’s is slow and the other’s fast', -50_000],
    ['the holder’s is fast and the other’s slow', 50_000],
  ])('two clocks are wrong by 5%%, %s: never do two nodes hold the lock', (_, ppm) => {
    const cluster = lockCluster();
    const long = { leaseMs: 4 * LEASE_MS, waitMs: 15_000 };
    cluster.members[1]!.drift(ppm);
    cluster.members[2]!.drift(-ppm);
    acquire(cluster, 1, long);
    acquire(cluster, 2, long);
    while (holdersOf(cluster).length === 0) cluster.time.runFor(1);
    const [holder] = holdersOf(cluster);
    split(cluster, [holder!]);
    let most = 0;
    for (let ms = 0; ms < 10_000; ms += 10) {
      cluster.time.runFor(10);
      most = Math.max(most, holdersOf(cluster).length);
    }
    expect([most, holdersOf(cluster)]).toEqual([1, [holder === 1 ? 2 : 1]]);
  });

  test('a lease counts from when it was asked for, by a clock that nobody sets', () => {
    const cluster = lockCluster();
    const begun = cluster.time.now();
    hold(cluster, 1, lease);
    const { leftMs } = at(cluster, 1).lock.state('door');
    const askedAt = cluster.time.now() + leftMs - LEASE_MS;
    expect(askedAt).toBeGreaterThan(begun);
    expect(askedAt).toBeLessThan(cluster.time.now());
    for (const { wallClock } of cluster.members) wallClock.jump(-3_600_000);
    split(cluster, [1]);
    cluster.time.runFor(leftMs - 1);
    expect(holdersOf(cluster)).toEqual([1]);
    cluster.time.runFor(2);
    expect(holdersOf(cluster)).toEqual([]);
  });

  test('a holder keeps its lock if one renewal fails, and loses it if all do', () => {
    const cluster = lockCluster();
    hold(cluster, 1, lease);
    split(cluster, [1]);
    cluster.time.runFor(LEASE_MS / 2);
    cluster.setRules([]);
    cluster.time.runFor(OVER_MS);
    expect(holdersOf(cluster)).toEqual([1]);
    split(cluster, [1]);
    cluster.time.runFor(OVER_MS);
    expect(annotationsOf(cluster, 'lost')).toMatchObject([{ detail: { token: 1 } }]);
  });

  test('a holder that slept looks at its clock before it does anything else', () => {
    const cluster = lockCluster();
    hold(cluster, 1, lease);
    cluster.members[1]!.pause();
    cluster.time.runFor(OVER_MS);
    expect(annotationsOf(cluster, 'lost')).toEqual([]);
    cluster.members[1]!.resume();
    expect(annotationsOf(cluster, 'lost')).toMatchObject([{ detail: { token: 1 } }]);
  });

  test('a lock is free as soon as it is released; only its holder can release it', () => {
    const cluster = lockCluster();
    hold(cluster, 1);
    const ends = acquire(cluster, 2);
    const others = [release(cluster, 2, 1), release(cluster, 1, 2)];
    cluster.time.runFor(LEASE_MS);
    expect([others, holdersOf(cluster)]).toMatchObject([[[{ reason: 'not-held' }], [{ reason: 'not-held' }]], [1]]);
    const released = release(cluster, 1, 1);
    expect(holdersOf(cluster)).toEqual([]);
    cluster.time.runFor(2 * LEASE_MS);
    expect([released, ends]).toEqual([[{ ok: true }], [{ ok: true, token: 2 }]]);
  });

  test('what a node held before it crashed it gets back at once, with a new token', () => {
    const cluster = lockCluster();
    hold(cluster, 1, { leaseMs: 60_000 });
    reload(cluster, 1);
    expect(holdersOf(cluster)).toEqual([]);
    expect(hold(cluster, 1)).toBe(2);
  });
});

describe('what the lock guards', () => {
  test('LOCK-9 a holder that slept writes late: its token is refused, and without a check its write would stay', () => {
    const cluster = lockCluster();
    hold(cluster, 1, lease);
    cluster.members[1]!.pause();
    acquire(cluster, 2, lease);
    cluster.time.runFor(OVER_MS);
    const inTime = write(cluster, 2, 2, 'in time');
    cluster.time.runFor(CHANGE_MS);
    cluster.members[1]!.resume();
    const late = write(cluster, 1, 1, 'late');
    cluster.time.runFor(CHANGE_MS);
    const answer = { newest: 2, unchecked: { ok: true } };
    expect(inTime).toEqual([{ ok: true, token: 2, ...answer }]);
    expect(late).toEqual([{ ok: false, reason: 'stale-token', token: 1, ...answer }]);
    for (const index of indexesOf(cluster))
      expect(at(cluster, index).lock.state('door')).toMatchObject({ value: 'in time', unchecked: 'late' });
  });

  test('LOCK-9 a token that nobody has had is refused, too', () => {
    const cluster = lockCluster();
    const early = write(cluster, 1, 1, 'early');
    cluster.time.runFor(CHANGE_MS);
    hold(cluster, 1);
    const wrong = write(cluster, 1, 2, 'wrong');
    cluster.time.runFor(CHANGE_MS);
    expect([early, wrong]).toMatchObject([[{ reason: 'bad-token' }], [{ reason: 'bad-token' }]]);
    expect(at(cluster, 1).lock.state('door')).toMatchObject({ value: null, unchecked: null });
  });
});

describe('every call ends', () => {
  test('and leaves nothing behind, however often a node gives up', () => {
    const cluster = lockCluster();
    hold(cluster, 1);
    for (let i = 0; i < 10; i++) {
      acquire(cluster, 2, { waitMs: 300 });
      cluster.time.runFor(CHANGE_MS);
    }
    const before = sendsOf(cluster, 2).length;
    cluster.time.runFor(2_000);
    expect(sendsOf(cluster, 2).length - before).toBeLessThan(50);
  });

  test('where nobody leads', () => {
    const cluster = lockCluster();
    hold(cluster, 1, { leaseMs: 60_000 });
    split(cluster, [1]);
    cluster.time.runFor(2_000);
    const ends = [acquire(cluster, 1, { waitMs: 100 }, 'window'), write(cluster, 1, 1, 'x'), release(cluster, 1, 1)];
    cluster.time.runFor(2 * CALL_TIMEOUT_MS + LEASE_MS);
    expect(ends).toMatchObject([[{ reason: 'no-leader' }], [{ reason: 'no-leader' }], [{ unknown: true }]]);
  });

  test('with a reason, where it asks for too much', () => {
    const cluster = lockCluster();
    hold(cluster, 1);
    const refused = [
      acquire(cluster, 1, {}, ''),
      acquire(cluster, 1, {}, 'a'.repeat(65)),
      acquire(cluster, 1, { leaseMs: 499 }, 'window'),
      acquire(cluster, 1, { leaseMs: NaN }, 'window'),
      acquire(cluster, 1, { waitMs: 60_001 }, 'window'),
      acquire(cluster, 1),
      write(cluster, 1, 1, 'a'.repeat(5_000)),
    ];
    const many = Array.from({ length: MAX_LOCKS }, (_, i) => acquire(cluster, 1, { leaseMs: 60_000 }, `${i}`));
    cluster.time.runFor(2 * CALL_TIMEOUT_MS);
    expect(refused.map(([end]) => (end as { reason: string }).reason)).toEqual([
      'bad-name',
      'bad-name',
      'bad-lease',
      'bad-lease',
      'bad-lease',
      'yours',
      'bad-value',
    ]);
    expect(many.at(-1)).toMatchObject([{ reason: 'busy' }]);
  });
});
