import 'fake-indexeddb/auto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rmdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { openBrowserStore } from '../../../signaling/in-page/browser-store.ts';
import { PageChannel } from '../../../signaling/in-page/channel.ts';
import { openDiskStore } from '#signaling/stores/disk-store.ts';
import { DEFAULT_LIMITS, type ServerLimits } from '#signaling/limits/limits.ts';
import { openRedisStore } from '#signaling/stores/redis-store.ts';
import { Room } from '#signaling/rooms/room.ts';
import { type Store } from '#signaling/stores/store.ts';
import { newRoom } from '#signaling/rooms/stored-room.ts';
import { makeRoomCode, type RoomCode } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../support/node-ids.ts';
import { Redis, whyWithout } from '../../support/server/programs.ts';
import { until } from '../../support/until.ts';
import { makeFolder } from '../../support/server/signaling.ts';
import { Device, Network, Page } from '../../support/virtual/browser.ts';
import { World } from '../../support/virtual/world.ts';

/** The guarantees of all stores, and those that only matter if several servers share one. */

const noRedis = whyWithout('redis-server');
let redis: Redis;
if (noRedis === null) {
  beforeAll(async () => void (redis = await Redis.start()));
  afterAll(() => redis.stop());
}

let drawn = 0;
function makeRoom(): Room {
  const code = makeRoomCode(Uint8Array.of(0, 0, 0, 0, ++drawn >> 4, drawn & 15));
  return new Room(newRoom(code, 'a'.repeat(32), false, 0), DEFAULT_LIMITS);
}

function admit(room: Room, index: number): void {
  const who = { id: testNodeId(index), publicKey: `key-${index}`, ticket: 'A'.repeat(128), name: 'Otter' };
  const usual = { role: 'node', incarnation: 1, plugged: true, keyCheck: 'none' } as const;
  room.admit({ ...who, ...usual }, { serverId: 'here', socketId: `s${index}` }, 0);
}

async function stored(store: Store, code: RoomCode) {
  const found = await store.read(code);
  if (!found) throw new Error(`${code} is not there`);
  return { ...found, room: new Room(found.room, DEFAULT_LIMITS) };
}

type Open = (limits?: Partial<ServerLimits>, reportProblem?: (problem: string) => void) => Promise<Store>;

const onRedis: Open = async (limits = {}, reportProblem = () => undefined) => {
  const store = await openRedisStore({
    url: redis.url,
    limits: { ...DEFAULT_LIMITS, ...limits },
    reportProblem,
  });
  onTestFinished(() => store.close());
  return store;
};

/** @returns a function that closes the previous store, then opens the same disk again */
async function aDisk(): Promise<Open> {
  const directory = await makeFolder();
  const opened: Store[] = [];
  onTestFinished(() => opened.at(-1)?.close());
  return async (limits = {}, reportProblem = () => undefined) => {
    await opened.at(-1)?.close();
    const options = { directory, clock: () => 0, reportProblem, limits: { ...DEFAULT_LIMITS, ...limits } };
    opened.push(await openDiskStore(options));
    return opened.at(-1)!;
  };
}

/** Like a browser that keeps the data of its pages. */
async function aBrowser(): Promise<Open> {
  const name = `rooms ${++drawn}`;
  const clock = () => performance.timeOrigin + performance.now();
  return async (limits = {}) => {
    const channel = new PageChannel(name, crypto.randomUUID());
    onTestFinished(() => channel.close());
    const options = { name, channel, clock, limits: { ...DEFAULT_LIMITS, ...limits } };
    return openBrowserStore(options);
  };
}

/** The real store of a virtual class's server, on the stand-in for its files. */
async function aVirtualDisk(): Promise<Open> {
  const machine = new Device(new Network(new World('store')));
  let starts = 0;
  return async (limits = {}, reportProblem = () => undefined) => {
    const server = new Page(machine, `server ${++starts}`);
    const options = { directory: '/data', clock: () => 0, reportProblem, limits: { ...DEFAULT_LIMITS, ...limits } };
    const { openDiskStore } = server.run<typeof import('../../support/virtual/pages/server.ts')>('server');
    const store = await server.call(() => openDiskStore(options));
    return {
      ...store,
      read: (code) => server.call(() => store.read(code)),
      write: (room, version) => server.call(() => store.write(room, version)),
    };
  };
}

describe.for([
  ['on the disk', aDisk, null],
  ['on a virtual class’s disk', aVirtualDisk, null],
  ['on Redis', async () => onRedis, noRedis],
  ['in the browser', aBrowser, null],
] as const)('SIG-80 a store %s', ([, makeOpen, excuse]) => {
  const title = (what: string) => (excuse === null ? what : `${what} (skipped: ${excuse})`);
  const check = test.skipIf(excuse !== null);

  check(title('neither reads nor replaces a room in another format'), async () => {
    const open = await makeOpen();
    const room = makeRoom();
    const { record, ...rest } = room.toStored();
    const other = new Room({ ...rest, record: { ...record, format: 0 as never } }, DEFAULT_LIMITS);
    await (await open()).write(other, 0);
    const store = await open();
    await expect(store.read(room.code)).rejects.toThrow('another version of Netsplit stored it');
    expect(await store.write(room, 0)).toBe('outdated');
  });

  check(title('gives back what was written, also to a server that starts later'), async () => {
    const open = await makeOpen();
    const store = await open();
    const room = makeRoom();
    expect(await store.read(room.code)).toBeUndefined();
    expect(await store.write(room, 0)).toBe('written');
    const draft = (await stored(store, room.code)).room;
    admit(draft, 1);
    admit(draft, 2);
    draft.remove(testNodeId(2));
    draft.applySettings({ name: 'Physics', locked: true });
    draft.applyRoomChange({ do: 'node', condition: { id: testNodeId(1), slowMs: 5 } }, 7);
    expect(await store.write(draft, 1)).toBe('written');

    const { room: later } = await stored(await open(), room.code);
    expect(later.toStored().record).toEqual(draft.toStored().record);
    expect([later.isRemoved(testNodeId(2)), later.seat(testNodeId(1))?.publicKey]).toEqual([true, 'key-1']);
  });

  check(title('gives a code to one room alone'), async () => {
    const store = await (await makeOpen())();
    const room = makeRoom();
    const outcomes = await Promise.all([store.write(room, 0), store.write(room, 0)]);
    expect(outcomes.sort()).toEqual(['outdated', 'written']);
  });

  check(title('knows the room that is printed'), async () => {
    const open = await makeOpen();
    const store = await open();
    const room = new Room(newRoom(makeRoom().code, 'a'.repeat(32), true, 0), DEFAULT_LIMITS);
    await store.write(room, 0);
    await store.setDefaultRoomCode(room.code);
    expect([await store.defaultRoomCode(), await (await open()).defaultRoomCode()]).toEqual([room.code, room.code]);
  });

  check(title('forgets a room that nobody uses'), async () => {
    const open = await makeOpen();
    const room = makeRoom();
    await (await open({ forgetRoomAfterMs: 50 })).write(room, 0);
    const isForgotten = async () => (await (await open({ forgetRoomAfterMs: -1 })).read(room.code)) === undefined;
    await until(isForgotten, { what: 'the end of a room' });
  });
});

describe('SIG-60 a disk', () => {
  async function rooms() {
    const directory = await makeFolder();
    const options = { directory, clock: () => 0, reportProblem: () => undefined, limits: DEFAULT_LIMITS };
    return { folder: join(directory, 'rooms'), open: () => openDiskStore(options) };
  }

  test('keeps the last of many writes at once', async () => {
    const { open } = await rooms();
    const store = await open();
    const room = makeRoom();
    await store.write(room, 0);
    const names = Array.from({ length: 30 }, (_, i) => `Class ${i}`);
    const writes = names.map((name) => {
      const draft = room.copy();
      draft.applySettings({ name });
      return store.write(draft, 1);
    });
    await Promise.all(writes);
    await store.close();
    const later = await open();
    onTestFinished(() => later.close());
    expect((await stored(later, room.code)).room.info().name).toBe(names.at(-1));
  });

  test('gives the code of a damaged room to no other', async () => {
    const { folder, open } = await rooms();
    const room = makeRoom();
    await mkdir(folder);
    await writeFile(join(folder, `${room.code}.json`), 'damaged');
    const store = await open();
    onTestFinished(() => store.close());
    expect(await store.write(room, 0)).toBe('outdated');
    expect(await readFile(join(folder, `${room.code}.json`), 'utf8')).toBe('damaged');
  });

  test('waits while another program holds a file', async () => {
    const { folder, open } = await rooms();
    const store = await open();
    onTestFinished(() => store.close());
    const room = makeRoom();
    const file = join(folder, `${room.code}.json`);
    // No file can replace a folder, as no file can replace one that's in use on Windows.
    await mkdir(file);
    const written = store.write(room, 0);
    await until(() => existsSync(`${file}.new`), { what: 'the new file', everyMs: 1 });
    await rmdir(file);
    expect(await written).toBe('written');
  });
});

describe.for([
  ['disk', aDisk, null],
  ['Redis', async () => onRedis, noRedis],
] as const)('a full %s', ([, makeOpen, excuse]) => {
  const title = `deletes a room that has ended, and no other${excuse === null ? '' : ` (skipped: ${excuse})`}`;
  test.skipIf(excuse !== null)(title, async () => {
    if (noRedis === null) redis.ask('FLUSHALL');
    const store = await (await makeOpen())({ rooms: 2, redisRooms: 2, forgetRoomAfterMs: 2 * Date.now() });
    const [kept, ended, third] = [makeRoom(), makeRoom(), makeRoom()];
    for (const room of [kept, ended]) expect(await store.write(room, 0)).toBe('written');
    expect(await store.write(third, 0)).toBe('full');
    ended.end();
    await store.write(ended, 1);
    expect(await store.write(third, 0)).toBe('written');
    expect(await store.read(ended.code)).toBeUndefined();
    expect(new Set((await store.usages!()).keys())).toEqual(new Set([kept.code, third.code]));
  });
});

test('a browser always has space for another room: the oldest makes way', async () => {
  const store = await (await aBrowser())({ rooms: 2 });
  const rooms = [makeRoom(), makeRoom(), makeRoom()];
  for (const room of rooms) expect(await store.write(room, 0)).toBe('written');
  const areThere = await Promise.all(rooms.map(async ({ code }) => Boolean(await store.read(code))));
  expect(areThere).toEqual([false, true, true]);
});

describe.skipIf(noRedis !== null)(
  `servers that share a Redis${noRedis === null ? '' : ` (skipped: ${noRedis})`}`,
  () => {
    test('write one after the other: who was slower is told so, and the others hear of it', async () => {
      const [one, other] = [await onRedis(), await onRedis()];
      const heard: unknown[][] = [[], []];
      for (const [i, store] of [one, other].entries()) store.watch((code) => heard[i]!.push(code));
      const room = makeRoom();
      await one.write(room, 0);
      const [mine, theirs] = [await stored(one, room.code), await stored(other, room.code)];
      admit(mine.room, 1);
      admit(theirs.room, 2);
      expect(await one.write(mine.room, mine.version)).toBe('written');
      expect(await other.write(theirs.room, theirs.version)).toBe('outdated');
      const now = await stored(other, room.code);
      expect(now.room.members().map(({ id }) => id)).toEqual([testNodeId(1)]);
      const hears = () => heard[1]!.filter((code) => code === room.code).length === 2;
      await until(hears, { what: 'news of both writes' });
      expect(heard[0]).not.toContain(room.code);
    });

    test('know which of them lives', async () => {
      const one = await onRedis();
      const other = await openRedisStore({
        url: redis.url,
        limits: DEFAULT_LIMITS,
        reportProblem: () => undefined,
      });
      const isAlive = () => one.isAlive(other.serverId);
      expect(await isAlive()).toBe(true);
      await other.close();
      const isDead = async () => !(await isAlive());
      await until(isDead, { what: 'the end of a server' });
      expect(await one.isAlive(one.serverId)).toBe(true);
    });
  },
);

describe.skipIf(noRedis !== null)(
  `a Redis that cannot be used${noRedis === null ? '' : ` (skipped: ${noRedis})`}`,
  () => {
    const opening = (url: string) => openRedisStore({ url, limits: DEFAULT_LIMITS, reportProblem: () => undefined });

    test.each([
      ['http://127.0.0.1:1', /not a valid Redis protocol/],
      ['nonsense', /Invalid URL/],
      ['redis://:secret@127.0.0.1:1', /^The Redis of REDIS_URL, 127\.0\.0\.1:1, .*ECONNREFUSED/],
    ])('is named at the start, without its password: %s', async (url, sentence) => {
      const error = await opening(url).then(
        () => expect.fail('it was opened'),
        (error: Error) => error,
      );
      expect([error.name, error.message]).toEqual(['StoreError', expect.stringMatching(sentence)]);
      expect(error.message).not.toContain('secret');
    });

    test('and that fills up later refuses by name, and keeps no half of a room', async () => {
      const store = await onRedis();
      const room = makeRoom();
      await store.write(room, 0);
      const draft = (await stored(store, room.code)).room;
      admit(draft, 1);
      redis.ask('CONFIG', 'SET', 'maxmemory', '1');
      onTestFinished(() => void redis.ask('CONFIG', 'SET', 'maxmemory', '0'));
      await expect(store.write(draft, 1)).rejects.toThrow(/OOM/);
      expect((await stored(store, room.code)).room.members()).toEqual([]);
    });
  },
);
