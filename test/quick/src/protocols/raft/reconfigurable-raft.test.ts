import { describe, expect, test } from 'vitest';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { withHash } from '#src/protocols/raft/configuration.ts';
import { RECONFIGURE_AT_LENGTH } from '#src/protocols/raft/member.ts';
import type { Configuration } from '#src/protocols/raft/messages.ts';
import { isOk, type KvOutcome } from '#src/protocols/store/commands.ts';
import type { Json, Milliseconds } from '#src/node/vocabulary.ts';
import { StoreClass } from '../../../../support/simulated/store-class.ts';
import { tries } from '../../../../support/tries.ts';

const DONE = { ok: true };
const found = (value: Json) => ({ ok: true, value });
const SEEDS = Array.from({ length: tries(3, 10) }, (_, seed) => seed + 1);

/** Longer than a silent member stays. */
const SETTLED_MS: Milliseconds = 8_000;

describe('CONFIG-1 the last entry of a log names the next configuration', () => {
  test('which goes on with the same state, if the log is long', () => {
    const room = new StoreClass({ nodes: 3 });
    const { epoch } = room.of(0).elections.configuration!;
    for (let i = 0; i <= RECONFIGURE_AT_LENGTH; i++) expect(room.ended(room.put(1, `k${i % 10}`, i))).toEqual(DONE);
    room.runFor(1_000);
    expect(room.of(0).elections.configuration!.epoch).toBeGreaterThan(epoch);
    expect(room.ended(room.get(2, 'k0'))).toEqual(found(RECONFIGURE_AT_LENGTH));
  });

  test.each([5, 4])('and who leads it, if somebody wants to, even without a vote so far (%i nodes)', (nodes) => {
    const room = new StoreClass({ nodes });
    for (const heir of room.ranks) {
      room.step(heir, ({ elections }) => elections.elect());
      room.runFor(500);
      expect(room.leader).toBe(heir);
    }
  });
});

describe('CONFIG-2 nothing is confirmed that lies on one disk alone', () => {
  test.each(SEEDS)('the founder closes its tab within a second of its first write (%i)', (seed) => {
    const room = new StoreClass({ seed, founded: false });
    const put = room.put(0, 'x', 'first');
    room.runFor(seed * 100);
    room.crash(0);
    const wasConfirmed = put.length > 0;
    expect(room.ended(room.put(1, 'y', 'second'))).toEqual(DONE);
    const read = room.ended(room.get(2, 'x'));
    if (wasConfirmed) expect(read).toEqual(found('first'));
  });

  test.each(SEEDS)('most members are gone, and two people press ‘Re-elect’ at once (%i)', (seed) => {
    const room = new StoreClass({ nodes: 7, seed });
    expect(room.ended(room.put(1, 'x', 'before'))).toEqual(DONE);
    for (const rank of [0, 1, 2, 3]) room.crash(rank);
    room.runFor(1_000);
    for (const rank of [4, 6]) room.step(rank, ({ elections }) => elections.elect());
    const puts = [4, 5, 6].map((rank) => room.put(rank, `by ${rank}`, rank));
    room.runFor(SETTLED_MS);
    for (const [i, rank] of [4, 5, 6].entries())
      if (isOk(puts[i]![0]!)) expect(room.ended(room.get(5, `by ${rank}`))).toEqual(found(rank));
    expect(room.ended(room.get(5, 'x'))).toEqual(found('before'));
  });
});

test('CONFIG-2 whoever wanted to lead, and did, founds no configuration of its own when it’s cut off', () => {
  const room = new StoreClass({ nodes: 6, founded: false });
  room.ask(0, () => room.of(0).elections.elect());
  while (room.leader === null) room.runFor(1);
  room.split([0, 1], { cut: true });
  const alone = room.put(0, 'x', 'few');
  expect(room.ended(room.put(3, 'x', 'many'))).toEqual(DONE);
  expect(room.ended(alone)).not.toEqual(DONE);
});

describe('CONFIG-3 everybody is a member, in an odd number', () => {
  test.each([
    [1, 1],
    [2, 2],
    [6, 5],
    [30, 25],
  ])('of %i nodes, %i are', (nodes, members) => {
    const room = new StoreClass({ nodes });
    expect(room.membersAt(0)).toHaveLength(members);
  });

  test('and whoever isn’t knows the same', () => {
    const room = new StoreClass({ nodes: 4 });
    room.ended(room.put(0, 'x', 1));
    room.runFor(1_000);
    expect(room.ranks.map((rank) => room.of(rank).kv.stateMachine.get('/kv/x'))).toEqual([1, 1, 1, 1]);
  });
});

describe('CONFIG-4 whoever is gone leaves the configuration', () => {
  test('so five leaders can close their tabs, one after another', () => {
    const room = new StoreClass({ nodes: 10 });
    for (const rank of [5, 6, 7, 8, 9]) room.crash(rank);
    room.runFor(SETTLED_MS);
    for (const newcomer of [5, 6, 7, 8, 9]) {
      room.crash(room.leader!);
      room.restart(newcomer, false);
      const [asking] = room.living;
      expect(room.ended(room.put(asking!, 'x', newcomer), 4_000)).toEqual(DONE);
    }
  });

  test('but of three, nobody does: a pair couldn’t lose anybody else', () => {
    const room = new StoreClass({ nodes: 3 });
    const [silent, gone] = room.ranks.filter((rank) => rank !== room.leader);
    room.machine(silent!).pause();
    room.runFor(SETTLED_MS);
    room.machine(silent!).resume();
    room.crash(gone!);
    expect(room.ended(room.put(silent!, 'x', 1))).toEqual(DONE);
  });

  test('and phones do so before they fall asleep: 8 of 20 within ten seconds', () => {
    const room = new StoreClass({ nodes: 20 });
    room.runFor(SETTLED_MS);
    for (const rank of [1, 3, 5, 7, 9, 11, 13, 15]) {
      room.of(rank).elections.maySuspend = () => true;
      room.runFor(1_000);
      room.machine(rank).pause();
    }
    expect(room.ended(room.put(0, 'x', 1), 4_000)).toEqual(DONE);
  });
});

describe('CONFIG-5 a node follows its own configuration', () => {
  const forged = (room: StoreClass, epoch: number): Configuration => {
    const by = { id: room.id(4), incarnation: 1 };
    const { configuration } = room.of(4).elections;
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
    const room = new StoreClass();
    room.ended(room.put(0, 'x', 'safe'));
    const next = withHash(forged(room, 999_999));
    const before = room.of(0).elections.configuration;
    for (let ms = 0; ms < SETTLED_MS; ms += 50) {
      for (const rank of [0, 1, 2, 3])
        room.step(rank, ({ elections }) => {
          const signs = { configuration: next, diskIncarnation: 1, incarnation: 1, mayStop: false };
          elections.receive(room.id(4), { type: 'begin', ...signs, next });
        });
      room.runFor(50);
    }
    expect([0, 1, 2, 3].map((rank) => room.of(rank).elections.configuration!.lineage)).toEqual(
      Array(4).fill(before!.lineage),
    );
    expect(room.ended(room.get(1, 'x'))).toEqual(found('safe'));
  });

  test.each([0, 2, 400_000])('and finds back to it if a wrong Raft has left it in another, %i turns ahead', (ahead) => {
    const room = new StoreClass();
    room.runFor(SETTLED_MS);
    room.ended(room.put(0, 'x', 'by most'));
    const configuration = room.of(4).elections.configuration!;
    const next = withHash({ ...configuration, epoch: configuration.epoch + ahead, state: null });
    room.step(4, ({ elections }) => elections['enter'](next, false));
    room.runFor(SETTLED_MS);
    expect(room.of(4).elections.state().role).toBe('follower');
    expect(room.ended(room.get(4, 'x'))).toEqual(found('by most'));
  });

  test('even if it was cut off while the others went on', () => {
    const room = new StoreClass();
    room.split([3, 4], { cut: true });
    room.runFor(SETTLED_MS);
    expect(room.ended(room.put(0, 'x', 'by most'))).toEqual(DONE);
    room.step(4, ({ elections }) => elections.elect());
    room.runFor(1_000);
    room.heal();
    room.runFor(SETTLED_MS);
    expect(room.ended(room.get(4, 'x'))).toEqual(found('by most'));
    expect(new Set(room.ranks.map((rank) => room.of(rank).elections.configuration!.hash)).size).toBe(1);
  });
});

test('CONFIG-6 the first call founds a configuration, though all begin at once', () => {
  const room = new StoreClass({ founded: false });
  room.runFor(100);
  const puts = room.ranks.map((rank) => room.put(rank, `k${rank}`, rank));
  expect(puts.map((ends) => room.ended(ends))).toEqual(Array(5).fill(DONE));
  room.runFor(1_000);
  for (const rank of room.ranks) expect(room.ended(room.get(0, `k${rank}`))).toEqual(found(rank));
});

test('elections can run in slow motion', () => {
  const room = new StoreClass();
  for (const rank of room.ranks)
    room.step(rank, ({ elections }) => elections.setOptions({ ...DEFAULT_OPTIONS, electionSlowness: 10 }));
  room.runFor(30_000);
  const leader = room.leader!;
  expect(leader).not.toBeNull();
  room.crash(leader);
  room.runFor(3_000);
  expect(room.leader).toBeNull();
  room.runFor(30_000);
  expect(room.leader).not.toBeNull();
});

test('on a machine that’s far too slow for so many, everybody writes at once', () => {
  const room = new StoreClass({ nodes: 24, founded: false, messagesASecond: 1_000 });
  room.ended(room.put(0, 'x', 'begun'));
  const ends: KvOutcome[] = [];
  const writeOn = (rank: number) =>
    room.of(rank).elections.whenConfigured(() =>
      room.of(rank).kv.put(`by ${rank}`, ends.length, (end) => {
        ends.push(end);
        writeOn(rank);
      }),
    );
  for (const rank of room.ranks) room.step(rank, () => writeOn(rank));
  room.runFor(4_000);
  expect(ends.filter((end) => !isOk(end))).toEqual([]);
  expect(ends.length).toBeGreaterThan(200);
});

describe('RAFT-2 a node never votes twice because it forgot', () => {
  test.each([
    ['with its disk, it votes again', true],
    ['without its disk, it has no vote in that configuration, even if nobody can be elected then', false],
  ])('%s', (_what, keepsDisk) => {
    const room = new StoreClass({ nodes: 3 });
    const leader = room.leader!;
    const [forgetful, other] = room.ranks.filter((rank) => rank !== leader) as [number, number];
    room.crash(leader);
    room.crash(forgetful);
    room.restart(forgetful, keepsDisk);
    room.runFor(SETTLED_MS);

    const { elections } = room.of(forgetful);
    expect(elections.configuration).toEqual(room.of(other).elections.configuration);
    expect({ hasVote: elections.member !== null, hasLeader: room.leader !== null }).toEqual({
      hasVote: keepsDisk,
      hasLeader: keepsDisk,
    });
  });
});
