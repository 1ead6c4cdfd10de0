import { describe, expect, test } from 'vitest';
import { LinkAttempts } from '#signaling/rooms/link-attempts.ts';
import { DEFAULT_LIMITS } from '#signaling/limits/limits.ts';
import { type SeatRequest, Room } from '#signaling/rooms/room.ts';
import { roomAfterRestart, newRoom, type StoredRoom } from '#signaling/rooms/stored-room.ts';
import { FACES } from '#src/node/faces.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import { MAX_STUDENT_OBSERVERS, MAX_TEACHERS } from '#src/node/wire/signaling-limits.ts';
import { testNodeId } from '../../support/node-ids.ts';

/** One room, without sockets. Time only passes when a test says so. */

const GRACE = DEFAULT_LIMITS.awayGraceMs;
const limits = { ...DEFAULT_LIMITS, rememberedTabs: 20, rememberedRemovals: 3 };
const onlooker = { role: 'observer' } as const;
const teacher = { role: 'observer', keyCheck: 'right' } as const;
const stranger = { publicKey: 'other' };

function makeRoom(stored: StoredRoom = newRoom('ACDEFG' as RoomCode, '0'.repeat(32), false, 0)) {
  const room = new Room(stored, limits);
  const enter = (index: number, more: Partial<SeatRequest> = {}, at = 0) => {
    const claim: SeatRequest = {
      id: testNodeId(index),
      publicKey: `key-${index}`,
      ticket: 'A'.repeat(128),
      name: 'Otter',
      role: 'node',
      incarnation: 1,
      plugged: true,
      keyCheck: 'none',
      ...more,
    };
    return room.admit(claim, { serverId: 'here', socketId: `s${index}` }, at) ?? 'ok';
  };
  const lose = (index: number, at = 0) => room.markDisconnected(testNodeId(index), `s${index}`, at);
  const leave = (index: number) => room.leave(testNodeId(index));
  /** Only the record survives. */
  const restart = (at = 0) => makeRoom(roomAfterRestart(structuredClone(room.toStored().record), at));
  return { room, enter, lose, leave, restart };
}

describe('who comes in', () => {
  test('once all faces have been used, a newcomer gets that of the tab that left first', () => {
    const { room, enter, leave } = makeRoom();
    for (const index of FACES.keys()) enter(index);
    leave(5);
    leave(0);
    enter(99);
    expect(room.seat(testNodeId(99))?.member?.face).toBe(FACES[5]);
  });

  test('capacity counts nodes, also those away, and not observers', () => {
    const { room, enter, lose } = makeRoom();
    room.applySettings({ capacity: 2 });
    expect([enter(1, teacher), enter(2), enter(3)]).toEqual(['ok', 'ok', 'ok']);
    lose(3);
    expect([enter(4), enter(3)]).toEqual(['room-full', 'ok']);
  });

  test('SIG-2 observers need the teacher’s key, or the teacher’s leave to watch, on seats of their own', () => {
    const { room, enter, lose } = makeRoom();
    expect(enter(1, onlooker)).toBe('god-view-off');
    expect(enter(1, { ...onlooker, keyCheck: 'wrong' })).toBe('wrong-key');
    room.applySettings({ godView: true });
    for (let i = 0; i < MAX_STUDENT_OBSERVERS; i++) expect(enter(i, onlooker)).toBe('ok');
    for (let i = 0; i < MAX_TEACHERS; i++) expect(enter(50 + i, teacher)).toBe('ok');
    expect([enter(90, onlooker), enter(91, teacher)]).toEqual(Array(2).fill('too-many-observers'));
    // A disconnected page gives up its seat to the next of its kind, and to no other.
    lose(3);
    expect(enter(91, teacher)).toBe('too-many-observers');
    expect(enter(92, onlooker)).toBe('ok');
    lose(50);
    expect(enter(91, teacher)).toBe('ok');
    expect(room.departedIds).toEqual([3, 50].map(testNodeId));
  });

  test('who comes back with the key is no onlooker any longer; once it is not allowed, only onlookers go', () => {
    const { room, enter, restart } = makeRoom();
    room.applySettings({ godView: true });
    for (const index of [1, 2]) enter(index, onlooker);
    enter(1, teacher);
    enter(3);

    const after = restart();
    expect([after.room.info().godView, after.room.countSeats('onlooker')]).toEqual([true, 1]);
    after.room.applySettings({ locked: true });
    expect([after.enter(2, onlooker), after.enter(4, onlooker)]).toEqual(['ok', 'room-locked']);

    room.applySettings({ name: 'Physics' });
    expect(room.departedIds).toEqual([]);
    room.applySettings({ godView: false });
    expect(room.departedIds).toEqual([testNodeId(2)]);
    expect(room.members().map(({ id }) => id)).toEqual([1, 3].map(testNodeId));
  });

  test('SIG-3 an id belongs to its first key, even while its tab reloads', () => {
    const { enter, lose, leave } = makeRoom();
    enter(1);
    expect(enter(1, stranger)).toBe('id-taken');
    lose(1);
    expect(enter(1, stranger)).toBe('id-taken');
    leave(1);
    expect(enter(1, stranger)).toBe('id-taken');
    expect(enter(1)).toBe('ok');
  });

  test('a lost socket keeps its seat for the grace; so does everyone after a restart', () => {
    const { room, enter, lose, restart } = makeRoom();
    room.applySettings({ capacity: 1 });
    enter(1);
    const after = restart(5_000);
    expect(after.room.members()).toEqual([]);
    expect([after.enter(2), after.enter(1, stranger)]).toEqual(['room-full', 'id-taken']);
    after.room.freeExpiredSeats(5_000 + GRACE);
    expect(after.enter(2)).toBe('ok');

    room.markDisconnected(testNodeId(1), 'an older socket of this tab', 0);
    expect(room.members()).toMatchObject([{ present: true }]);
    lose(1, 1_000);
    expect(room.members()).toMatchObject([{ present: false }]);
    room.freeExpiredSeats(1_000 + GRACE - 1);
    expect(enter(2)).toBe('room-full');
    room.freeExpiredSeats(1_000 + GRACE);
    expect([room.departedIds, enter(2)]).toEqual([[], 'ok']);
  });

  test('a sleeper keeps its seat for half an hour, unless the room is full or the teacher’s page has gone', () => {
    const { room, enter, lose } = makeRoom();
    for (const index of [1, 2, 3]) enter(index);
    enter(50, teacher);
    room.updateMember(testNodeId(50), { asleep: [testNodeId(1)] });
    for (const index of [1, 2]) lose(index);
    const [both, awake] = [[1, 2].map(testNodeId), [testNodeId(2)]];
    expect([GRACE, limits.sleepGraceMs - 1, limits.sleepGraceMs].map((at) => room.expiredSeatIds(at))).toEqual([
      awake,
      awake,
      both,
    ]);
    room.applySettings({ capacity: 3 });
    expect(room.expiredSeatIds(GRACE)).toEqual(both);
    room.applySettings({ capacity: 4 });
    lose(50, GRACE);
    expect(room.expiredSeatIds(GRACE)).toEqual(both);
  });

  test('a node that no teacher’s page is linked to makes way for a newcomer, and nobody makes way for it', () => {
    const { room, enter, lose } = makeRoom();
    const say = (page: number, ...unlinked: number[]) =>
      room.updateMember(testNodeId(page), { unlinked: unlinked.map(testNodeId) });
    room.applySettings({ capacity: 3 });
    for (const index of [1, 2, 3]) enter(index);
    expect([enter(4), room.full]).toEqual(['room-full', true]);
    enter(50, teacher);
    say(50, 3, 2);
    expect([room.full, enter(4), room.departedIds]).toEqual([false, 'ok', [testNodeId(3)]]);
    expect(enter(3)).toBe('room-full');

    // Another page may be linked to a node that this one can't reach.
    enter(51, teacher);
    expect(enter(5)).toBe('room-full');
    say(51, 1, 2);
    expect(enter(5)).toBe('ok');
    expect(room.members().map(({ id }) => id)).toEqual([1, 50, 4, 51, 5].map(testNodeId));

    say(50, 1);
    lose(50);
    lose(51);
    expect(enter(6)).toBe('room-full');
  });

  test('SIG-6 a lock keeps strangers out, but neither the class, which may reload, nor the teacher', () => {
    const { room, enter, leave, restart } = makeRoom();
    enter(1);
    room.applySettings({ locked: true });
    leave(1);
    expect([restart().enter(1), enter(1), enter(2), enter(3, teacher)]).toEqual(['ok', 'ok', 'room-locked', 'ok']);
    leave(1);
    expect(enter(1, stranger)).toBe('id-taken');
  });

  test('SIG-6 ids that have left or expired before the lock stay out, unless the teacher’s page still shows them', () => {
    const { room, enter, leave, lose, restart } = makeRoom();
    for (const index of [1, 2, 3]) enter(index);
    leave(1);
    lose(2);
    lose(3);
    room.freeExpiredSeats(GRACE);
    room.applySettings({ locked: true, listed: [testNodeId(3), testNodeId(4)] });
    for (const each of [restart().enter, enter])
      expect([1, 2, 3, 4].map((index) => each(index))).toEqual(['room-locked', 'room-locked', 'ok', 'room-locked']);
    room.applySettings({ locked: false });
    expect(enter(1)).toBe('ok');
  });

  test('SIG-6 a page that only watched the class doesn’t return to a locked room as a node', () => {
    const { room, enter, leave } = makeRoom();
    room.applySettings({ godView: true });
    enter(1, onlooker);
    room.applySettings({ locked: true });
    leave(1);
    expect([enter(1), enter(1, onlooker), enter(1)]).toEqual(['room-locked', 'ok', 'room-locked']);
  });

  test('SIG-8 a removed id stays out, an ended room ended, over a restart too', () => {
    const { room, enter, restart } = makeRoom();
    for (const index of [1, 2, 3, 4]) enter(index);
    room.remove(testNodeId(1));
    expect([enter(1), restart().enter(1)]).toEqual(['removed', 'removed']);
    for (const index of [2, 3, 4]) room.remove(testNodeId(index));
    expect(room.toStored().record.removedIds).toHaveLength(limits.rememberedRemovals);
    enter(5);
    room.end();
    expect([enter(5), restart().enter(6)]).toEqual(['room-ended', 'room-ended']);
  });

  test('SIG-8 a node can be removed even after it has made the room forget it', () => {
    const { room, enter, lose, leave } = makeRoom();
    enter(0);
    lose(0);
    room.freeExpiredSeats(GRACE);
    for (let visit = 1; visit <= limits.rememberedTabs; visit++) {
      enter(visit);
      leave(visit);
    }
    room.remove(testNodeId(0));
    expect([room.departedIds.at(-1), enter(0)]).toEqual([testNodeId(0), 'removed']);
  });

  test('who was ever let in is remembered up to a limit, and those with a seat always', () => {
    const { room, enter, leave } = makeRoom();
    enter(0);
    for (let i = 1; i < 3 * limits.rememberedTabs; i++) {
      enter(i);
      leave(i);
    }
    const { admitted } = room.toStored().record;
    expect(admitted).toHaveLength(limits.rememberedTabs);
    const animal = { face: 'Fox', name: 'Fox' };
    expect(admitted[0]).toEqual({ id: testNodeId(0), publicKey: 'key-0', animal, seatedAs: 'node', joinedAt: 0 });
  });

  test('coming back changes no record, but for the first use in an hour', () => {
    const { room } = makeRoom();
    const hour = limits.recordUseEveryMs;
    let stored = room.toStored();
    const changes = [0, 1, hour, hour + 1].map((at) => {
      const next = makeRoom(stored);
      next.enter(1, {}, at);
      stored = next.room.toStored();
      return next.room.changeKind;
    });
    expect(changes).toEqual(['record', 'presence', 'presence', 'record']);
  });
});

describe('signals of one attempt', () => {
  const [low, high] = [testNodeId(1), testNodeId(2)];
  const call = (attempts: LinkAttempts, nonce: string, type: 'offer' | 'candidate') =>
    attempts.admitSignal(low, high, nonce, type);
  const reply = (attempts: LinkAttempts, nonce: string, type: 'answer' | 'candidate' | 'knock' | 'never-mind') =>
    attempts.admitSignal(high, low, nonce, type);

  test('an offer begins it, and others are stale; a knock makes none so', () => {
    const attempts = new LinkAttempts();
    expect([call(attempts, 'n1', 'offer'), reply(attempts, 'n1', 'answer')]).toEqual([true, true]);
    call(attempts, 'n2', 'offer');
    expect([reply(attempts, 'k1', 'knock'), reply(attempts, 'k1', 'never-mind')]).toEqual([true, true]);
    expect([reply(attempts, 'n1', 'answer'), call(attempts, 'n1', 'candidate')]).toEqual([false, false]);
    expect(reply(attempts, 'n2', 'candidate')).toBe(true);
  });

  test('a pair without a record lets all pass, as one does again of which one was away', () => {
    const attempts = new LinkAttempts();
    expect(reply(attempts, 'n9', 'answer')).toBe(true);
    call(attempts, 'n1', 'offer');
    attempts.forget(high);
    expect(call(attempts, 'n7', 'candidate')).toBe(true);
  });

  test('there is one record for each pair, and none for who has gone', () => {
    const attempts = new LinkAttempts();
    const ids = Array.from({ length: 10 }, (_, i) => testNodeId(i));
    for (const a of ids)
      for (const b of ids) for (const nonce of ['1', '2']) if (a !== b) attempts.admitSignal(a, b, nonce, 'offer');
    expect(attempts.size).toBe((10 * 9) / 2);
    for (const id of ids.slice(1)) attempts.forget(id);
    expect(attempts.size).toBe(0);
  });
});
