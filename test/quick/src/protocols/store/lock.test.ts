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
import { StoreClass } from '../../../../support/simulated/store-class.ts';

const LEASE_MS = 1_000;
const lease = { leaseMs: LEASE_MS };

/** A few writes, one after another. */
const CHANGE_MS = 400;

/** Longer than others wait for a lease that nobody renews. */
const OVER_MS = 2 * LEASE_MS;

/** Nodes with locks. Node 0 leads. */
class LockClass extends StoreClass {
  constructor() {
    super();
    this.step(0, ({ elections }) => elections.elect());
    this.runFor(1_000);
  }

  lock(rank: number): Lock {
    return this.of(rank).lock;
  }

  /** Each of these returns all outcomes that are ever reported. There must be exactly one. */
  acquire(rank: number, options: AcquireOptions = {}, name = 'door'): AcquireOutcome[] {
    return this.endsOf(rank, (lock, onEnd) => lock.acquire(name, options, onEnd));
  }

  write(rank: number, token: number, value: Json): FencedWriteOutcome[] {
    return this.endsOf(rank, (lock, onEnd) => lock.write('door', token, value, onEnd));
  }

  release(rank: number, token: number): ReleaseOutcome[] {
    return this.endsOf(rank, (lock, onEnd) => lock.release('door', token, onEnd));
  }

  /** Acquires a lock that is free, and returns the token. */
  held(rank: number, options: AcquireOptions = {}): number {
    const ends = this.acquire(rank, options);
    this.runFor(CHANGE_MS);
    return (ends[0] as { token: number }).token;
  }

  holders(): number[] {
    return this.ranks.filter((rank) => this.lock(rank).state('door').held !== null);
  }

  /** The node keeps running, but nobody hears it. */
  cutOff(rank: number): void {
    this.split([rank]);
  }

  private endsOf<End>(rank: number, call: (lock: Lock, onEnd: (end: End) => void) => void): End[] {
    const ends: End[] = [];
    this.machine(rank).node.step(() => call(this.lock(rank), (end) => ends.push(end)));
    return ends;
  }
}

describe('who holds the lock', () => {
  test('LOCK-1 each holder has a higher token, also after a release', () => {
    const room = new LockClass();
    expect(room.held(1, lease)).toBe(1);
    room.release(1, 1);
    room.runFor(CHANGE_MS);
    expect(room.held(2, lease)).toBe(2);
    room.crash(2);
    const ends = room.acquire(3);
    room.runFor(OVER_MS);
    expect(ends).toEqual([{ ok: true, token: 3 }]);
  });

  test('LOCK-2 if several nodes ask at once, one gets the lock and the others hear who has it', () => {
    const room = new LockClass();
    const ends = room.ranks.map((rank) => room.acquire(rank, { ...lease, waitMs: 300 }));
    room.runFor(LEASE_MS);
    const [holder, ...others] = room.holders();
    expect([others, ends[holder!]]).toEqual([[], [{ ok: true, token: 1 }]]);
    const why = `${room.id(holder!)} holds the lock with token 1.`;
    const refused = ends.flat().filter((end) => 'reason' in end);
    expect(refused).toEqual(Array(4).fill({ ok: false, reason: 'held', why }));
  });

  test('LOCK-3 a lock that is renewed stays with its holder', () => {
    const room = new LockClass();
    room.held(1, lease);
    const ends = room.acquire(2, { waitMs: 10 * LEASE_MS });
    room.runFor(9 * LEASE_MS);
    expect([ends, room.holders()]).toEqual([[], [1]]);
    room.runFor(2 * LEASE_MS);
    expect(ends).toMatchObject([{ reason: 'held' }]);
  });

  test('LOCK-3 one that nobody renews is taken over, but only when its lease is surely over', () => {
    const room = new LockClass();
    room.held(1, lease);
    room.crash(1);
    const ends = room.acquire(2, lease);
    room.runFor(LEASE_MS);
    expect(ends).toEqual([]);
    room.runFor(LEASE_MS / 2);
    expect(ends).toEqual([{ ok: true, token: 2 }]);
  });

  test.each([
    ['the holder’s is slow and the other’s fast', -50_000],
    ['the holder’s is fast and the other’s slow', 50_000],
  ])('LOCK-3 two clocks are wrong by 5%%, %s: never do two nodes hold the lock', (_, ppm) => {
    const room = new LockClass();
    const long = { leaseMs: 4 * LEASE_MS, waitMs: 15_000 };
    room.machine(1).drift(ppm);
    room.machine(2).drift(-ppm);
    room.acquire(1, long);
    room.acquire(2, long);
    while (room.holders().length === 0) room.runFor(1);
    const [holder] = room.holders();
    room.cutOff(holder!);
    let most = 0;
    for (let ms = 0; ms < 10_000; ms += 10) {
      room.runFor(10);
      most = Math.max(most, room.holders().length);
    }
    expect([most, room.holders()]).toEqual([1, [holder === 1 ? 2 : 1]]);
  });

  test('a lease counts from when it was asked for, by a clock that nobody sets', () => {
    const room = new LockClass();
    const begun = room.time.now();
    room.held(1, lease);
    const { leftMs } = room.lock(1).state('door');
    const askedAt = room.time.now() + leftMs - LEASE_MS;
    expect(askedAt).toBeGreaterThan(begun);
    expect(askedAt).toBeLessThan(room.time.now());
    for (const { wallClock } of room.cluster.members) wallClock.jump(-3_600_000);
    room.cutOff(1);
    room.runFor(leftMs - 1);
    expect(room.holders()).toEqual([1]);
    room.runFor(2);
    expect(room.holders()).toEqual([]);
  });

  test('a holder keeps its lock if one renewal fails, and loses it if all do', () => {
    const room = new LockClass();
    room.held(1, lease);
    room.cutOff(1);
    room.runFor(LEASE_MS / 2);
    room.heal();
    room.runFor(OVER_MS);
    expect(room.holders()).toEqual([1]);
    room.cutOff(1);
    room.runFor(OVER_MS);
    expect(room.annotations('lost')).toMatchObject([{ detail: { token: 1, why: 'expired' } }]);
  });

  test('a holder that slept looks at its clock before it does anything else', () => {
    const room = new LockClass();
    room.held(1, lease);
    room.machine(1).pause();
    room.runFor(OVER_MS);
    expect(room.annotations('lost')).toEqual([]);
    room.machine(1).resume();
    expect(room.annotations('lost')).toMatchObject([{ detail: { token: 1, why: 'expired' } }]);
  });

  test('a lock is free as soon as it is released; only its holder can release it', () => {
    const room = new LockClass();
    room.held(1);
    const ends = room.acquire(2);
    const others = [room.release(2, 1), room.release(1, 2)];
    room.runFor(LEASE_MS);
    expect([others, room.holders()]).toMatchObject([[[{ reason: 'not-held' }], [{ reason: 'not-held' }]], [1]]);
    const released = room.release(1, 1);
    expect(room.holders()).toEqual([]);
    room.runFor(2 * LEASE_MS);
    expect([released, ends]).toEqual([[{ ok: true }], [{ ok: true, token: 2 }]]);
  });

  test('LOCK-10 what a node held before it crashed it gets back at once, with a new token', () => {
    const room = new LockClass();
    room.held(1, { leaseMs: 60_000 });
    room.crash(1);
    room.restart(1);
    expect(room.holders()).toEqual([]);
    expect(room.held(1)).toBe(2);
  });

  test('LOCK-11 a node that was declared dead loses its locks, waits for none and writes nothing', () => {
    const room = new LockClass();
    room.held(1);
    const waiting = room.acquire(1, {}, 'window');
    room.of(1).kv.isDeclaredDead = () => true;
    room.lock(1).dropAllLocks();
    const refused = [waiting, room.write(1, 1, 'late'), room.acquire(1)];
    room.runFor(LEASE_MS);
    expect(refused).toMatchObject(Array(3).fill([{ reason: 'declared-dead' }]));
    expect(room.annotations('lost')).toMatchObject([{ detail: { token: 1, why: 'declared-dead' } }]);
  });
});

describe('what the lock guards', () => {
  test('LOCK-9 a holder that slept writes late: its token is refused, and without a check its write would stay', () => {
    const room = new LockClass();
    room.held(1, lease);
    room.machine(1).pause();
    room.acquire(2, lease);
    room.runFor(OVER_MS);
    const inTime = room.write(2, 2, 'in time');
    room.runFor(CHANGE_MS);
    room.machine(1).resume();
    const late = room.write(1, 1, 'late');
    room.runFor(CHANGE_MS);
    const answer = { newest: 2, unchecked: { ok: true } };
    expect(inTime).toEqual([{ ok: true, token: 2, ...answer }]);
    const why = 'Token 1 is stale: the lock has been given away with token 2.';
    expect(late).toEqual([{ ok: false, reason: 'stale-token', why, token: 1, ...answer }]);
    for (const rank of room.ranks)
      expect(room.lock(rank).state('door')).toMatchObject({ value: 'in time', unchecked: 'late' });
  });

  test('LOCK-9 a token that nobody has had is refused, too', () => {
    const room = new LockClass();
    const early = room.write(1, 1, 'early');
    room.runFor(CHANGE_MS);
    room.held(1);
    const wrong = room.write(1, 2, 'wrong');
    room.runFor(CHANGE_MS);
    expect([early, wrong]).toMatchObject([[{ reason: 'bad-token' }], [{ reason: 'bad-token' }]]);
    expect(room.lock(1).state('door')).toMatchObject({ value: null, unchecked: null });
  });
});

describe('every call ends', () => {
  test('and leaves nothing behind, however often a node gives up', () => {
    const room = new LockClass();
    room.held(1);
    for (let i = 0; i < 10; i++) {
      room.acquire(2, { waitMs: 300 });
      room.runFor(CHANGE_MS);
    }
    const before = room.sent(2);
    room.runFor(2_000);
    expect(room.sent(2) - before).toBeLessThan(50);
  });

  test('where nobody leads', () => {
    const room = new LockClass();
    room.held(1, { leaseMs: 60_000 });
    room.cutOff(1);
    room.runFor(2_000);
    const ends = [room.acquire(1, { waitMs: 100 }, 'window'), room.write(1, 1, 'x'), room.release(1, 1)];
    room.runFor(2 * CALL_TIMEOUT_MS + LEASE_MS);
    expect(ends).toMatchObject([[{ reason: 'no-leader' }], [{ reason: 'no-leader' }], [{ unknown: true }]]);
  });

  test('with a sentence, where it asks for too much', () => {
    const room = new LockClass();
    room.held(1);
    const refused = [
      room.acquire(1, {}, ''),
      room.acquire(1, {}, 'a'.repeat(65)),
      room.acquire(1, { leaseMs: 499 }, 'window'),
      room.acquire(1, { leaseMs: NaN }, 'window'),
      room.acquire(1, { waitMs: 60_001 }, 'window'),
      room.acquire(1),
      room.write(1, 1, 'a'.repeat(5_000)),
    ];
    const many = Array.from({ length: MAX_LOCKS }, (_, i) => room.acquire(1, { leaseMs: 60_000 }, `${i}`));
    room.runFor(2 * CALL_TIMEOUT_MS);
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
