import { randomUUID } from 'node:crypto';
import { createClient } from '@redis/client';
import { createAdapter } from '@socket.io/redis-streams-adapter';
import * as v from 'valibot';
import { type Milliseconds, parseRoomCode, type RoomCode } from '#src/node/vocabulary.ts';
import type { DiskOptions } from './disk-store.ts';
import { roomToDelete, type RoomUses, roomUseSchema, useOf } from '../rooms/eviction.ts';
import { type Store, StoreError } from './store.ts';
import { parseStoredRoom, ROOM_FORMAT } from '../rooms/stored-room.ts';

/** A server that is silent for this long counts as crashed. */
const ALIVE_MS: Milliseconds = 5_000;
const HEARTBEAT_MS: Milliseconds = 1_000;

/** Redis restarts within a second or two, and tabs wait for it. */
const RECONNECT_MS: Milliseconds = 250;
const CONNECT_WITHIN_MS: Milliseconds = 5_000;
const ANSWER_WITHIN_MS: Milliseconds = 2_000;
/** How long a message to another server waits while Redis is down: longer than any tab's attempt to connect. */
const MESSAGE_WAITS_MS: Milliseconds = 60_000;

const WRITTEN = 'netsplit:written';
/** Has the code of the room that servers print at their start. */
const HOUSE = 'netsplit:house';
/**
 * A Redis hash with a `RoomUse` for each room, from which a full store chooses what to delete. Rooms of another format
 * aren't in it, and expire by themselves.
 */
const USES = `netsplit:uses:${ROOM_FORMAT}`;
const roomKey = (code: RoomCode): string => `netsplit:room:${code}`;
const serverKey = (server: string): string => `netsplit:server:${server}`;

/**
 * Writes a room, unless another server has written a newer version, and notifies all servers. Redis runs all of a
 * script or nothing. If it has lost its latest writes, the next server that writes restores them.
 */
const WRITE = `
local version = tonumber(redis.call('HGET', KEYS[1], 'version') or '0')
if version > tonumber(ARGV[1]) then return 0 end
redis.call('HSET', KEYS[1], 'version', ARGV[1] + 1, 'room', ARGV[2])
redis.call('HSET', KEYS[2], ARGV[5], ARGV[6])
redis.call('PEXPIRE', KEYS[1], ARGV[3])
redis.call('PUBLISH', '${WRITTEN}', ARGV[4])
return 1`;

type RedisOptions = Omit<DiskOptions, 'directory' | 'clock'> & { readonly url: string };

const REFUSALS_OF_REDIS: readonly (readonly [RegExp, string])[] = [
  [/^OOM/, 'it is full. Raise its maxmemory'],
  [/^READONLY/, 'it is a copy that takes no writes. Name the primary'],
  [/^(NOAUTH|WRONGPASS)/, 'it wants a password. Write it as redis://:PASSWORD@HOST:PORT'],
];

/** Never shows the address's password. */
function explainFailure(url: string, { message }: Error): string {
  const host = URL.canParse(url) ? new URL(url).host : url;
  const [, why = message] = REFUSALS_OF_REDIS.find(([pattern]) => pattern.test(message)) ?? [];
  return `The Redis of REDIS_URL, ${host}, cannot be used: ${why}. Without REDIS_URL rooms are kept on this disk.`;
}

type Client = Awaited<ReturnType<typeof connect>>;

/** Its commands fail immediately while Redis is down. */
async function connect(url: string, report: RedisOptions['report']) {
  let isOpen = false;
  let isAway = false;
  const client = createClient({
    url,
    disableOfflineQueue: true,
    commandOptions: { timeout: ANSWER_WITHIN_MS, rejectInFlight: true },
    socket: {
      connectTimeout: CONNECT_WITHIN_MS,
      reconnectStrategy: (_tries, cause) => (isOpen ? RECONNECT_MS : cause),
    },
  });
  client.on('ready', () => (isAway = false));
  client.on('error', ({ message }: Error) => {
    if (isOpen && !isAway)
      report(`Redis does not answer (${message}). Classes go on; changes of rooms are refused until it is back.`);
    isAway = true;
  });
  await client.connect();
  isOpen = true;
  return client;
}

/** Several servers share this Redis, which also connects their sockets. */
export async function openRedisStore({ url, limits, report }: RedisOptions): Promise<Store> {
  const server = randomUUID();
  const beat = (): Promise<unknown> => client.set(serverKey(server), '1', { PX: ALIVE_MS });
  let client: Client;
  try {
    client = await connect(url, report);
    await beat();
  } catch (error) {
    throw new StoreError(explainFailure(url, error as Error));
  }
  const subscriber = client.duplicate();
  // While Redis is down, messages wait here instead of getting lost.
  const messenger = client.duplicate({
    disableOfflineQueue: false,
    commandsQueueMaxLength: 10_000,
    commandOptions: { timeout: MESSAGE_WAITS_MS },
  });
  for (const each of [subscriber, messenger]) each.on('error', () => undefined);
  await Promise.all([subscriber.connect(), messenger.connect()]);

  /** After Redis restarts, the other servers need a moment to report that they're running. */
  let trustedFrom = 0;
  client.on('ready', () => (trustedFrom = performance.now() + ALIVE_MS));
  const aliveChecks = new Map<string, Promise<number>>();
  const beating = setInterval(() => {
    aliveChecks.clear();
    void beat().catch(() => undefined);
  }, HEARTBEAT_MS);

  async function uses(): Promise<RoomUses> {
    const all = Object.entries(await client.hGetAll(USES));
    return new Map(all.map(([code, use]) => [code as RoomCode, v.parse(roomUseSchema, JSON.parse(use))]));
  }

  /** Rooms that are made at the same moment can exceed the limit by their number. */
  async function makeSpace(): Promise<boolean> {
    if ((await client.hLen(USES)) < limits.sharedRooms) return true;
    const former = roomToDelete(await uses(), limits, Date.now());
    if (former === undefined) return false;
    await client.del(roomKey(former));
    return (await client.hDel(USES, former)) === 1;
  }

  return {
    server,
    uses,
    adapter: createAdapter(messenger, { streamName: 'netsplit:messages', blockTimeInMs: HEARTBEAT_MS }),
    async read(code) {
      const { version, room } = await client.hGetAll(roomKey(code));
      if (version === undefined || room === undefined) return undefined;
      return { version: Number(version), room: parseStoredRoom(code, JSON.parse(room)) };
    },
    async write(room, version) {
      if (version === 0 && !(await makeSpace())) return 'full';
      const stored = room.stored();
      const written = await client.eval(WRITE, {
        keys: [roomKey(room.code), USES],
        arguments: [
          String(version),
          JSON.stringify(stored),
          String(limits.forgetRoomAfterMs),
          `${server} ${room.code}`,
          room.code,
          JSON.stringify(useOf(stored.record)),
        ],
      });
      return written === 1 ? 'written' : 'outdated';
    },
    house: async () => parseRoomCode((await client.get(HOUSE)) ?? ''),
    setHouse: async (code) => void (await client.set(HOUSE, code)),
    async isAlive(other) {
      if (performance.now() < trustedFrom) return true;
      const exists = aliveChecks.get(other) ?? client.exists(serverKey(other)).catch(() => 1);
      aliveChecks.set(other, exists);
      return (await exists) === 1;
    },
    async watch(written) {
      // Notifications are lost while a connection is down, and the two don't return at the same time.
      for (const each of [client, subscriber]) each.on('ready', () => written());
      await subscriber.subscribe(WRITTEN, (message) => {
        const [from, code = ''] = message.split(' ');
        if (from !== server) written(parseRoomCode(code));
      });
    },
    async close() {
      clearInterval(beating);
      await client.del(serverKey(server)).catch(() => undefined);
      for (const each of [client, subscriber, messenger]) each.destroy();
    },
  };
}
