import { randomUUID } from 'node:crypto';
import { createClient } from '@redis/client';
import { createAdapter } from '@socket.io/redis-streams-adapter';
import * as v from 'valibot';
import { type Milliseconds, parseRoomCode, type RoomCode } from '#src/node/vocabulary.ts';
import type { DiskOptions } from './disk-store.ts';
import { roomToDelete, type UsageByRoom, roomUsageSchema, usageOf } from '../rooms/eviction.ts';
import { type Store, StoreError } from './store.ts';
import { parseStoredRoom, ROOM_FORMAT } from '../rooms/stored-room.ts';

/** Keeps rooms in a Redis, so that several signaling servers can share them. */

/** A server that is silent for this long counts as crashed. */
const SERVER_TTL_MS: Milliseconds = 5_000;
const HEARTBEAT_MS: Milliseconds = 1_000;

/** Redis restarts within a second or two, and tabs wait for it. */
const RECONNECT_MS: Milliseconds = 250;
const CONNECT_WITHIN_MS: Milliseconds = 5_000;
const ANSWER_WITHIN_MS: Milliseconds = 2_000;
/** How long a message to another server waits while Redis is down: longer than any tab's attempt to connect. */
const MESSAGE_TIMEOUT_MS: Milliseconds = 60_000;

/** The pub/sub channel on which a server announces each room that it has written, as `SERVER_ID ROOM_CODE`. */
const WRITTEN_CHANNEL = 'netsplit:written';
/** Has the code of the default room, whose links the servers print at their start. */
const DEFAULT_ROOM_KEY = 'netsplit:house';
/**
 * A Redis hash with a `RoomUsage` for each room, from which a full store chooses what to delete. Rooms that Netsplit
 * stored in another ROOM_FORMAT aren't in it, and expire by themselves.
 */
const USAGES_KEY = `netsplit:uses:${ROOM_FORMAT}`;
const roomKey = (code: RoomCode): string => `netsplit:room:${code}`;
const serverKey = (serverId: string): string => `netsplit:server:${serverId}`;

/**
 * A compare-and-set: writes a room unless another server has written a newer version, and notifies all servers. An
 * older version is overwritten, so if Redis has lost its latest writes, the next server that writes restores them.
 *
 * KEYS: the room's key, and USAGES_KEY. ARGV: the version that the change was based on, the room as JSON, its time to
 * live in ms, the notification, the room's code, and its usage as JSON.
 */
const WRITE_SCRIPT = `
local version = tonumber(redis.call('HGET', KEYS[1], 'version') or '0')
if version > tonumber(ARGV[1]) then return 0 end
redis.call('HSET', KEYS[1], 'version', ARGV[1] + 1, 'room', ARGV[2])
redis.call('HSET', KEYS[2], ARGV[5], ARGV[6])
redis.call('PEXPIRE', KEYS[1], ARGV[3])
redis.call('PUBLISH', '${WRITTEN_CHANNEL}', ARGV[4])
return 1`;

type RedisOptions = Omit<DiskOptions, 'directory' | 'clock'> & { readonly url: string };

const ADVICE_BY_REDIS_ERROR: readonly (readonly [RegExp, string])[] = [
  [/^OOM/, 'it is full. Raise its maxmemory'],
  [/^READONLY/, 'it is a copy that takes no writes. Name the primary'],
  [/^(NOAUTH|WRONGPASS)/, 'it wants a password. Write it as redis://:PASSWORD@HOST:PORT'],
];

/** Never shows the address's password. */
function explainFailure(url: string, { message }: Error): string {
  const host = URL.canParse(url) ? new URL(url).host : url;
  const [, reason = message] = ADVICE_BY_REDIS_ERROR.find(([pattern]) => pattern.test(message)) ?? [];
  return `The Redis of REDIS_URL, ${host}, cannot be used: ${reason}. Without REDIS_URL rooms are kept on this disk.`;
}

type RedisClient = Awaited<ReturnType<typeof connect>>;

/** The client's commands fail immediately while Redis is down. */
async function connect(url: string, reportProblem: RedisOptions['reportProblem']) {
  let hasConnected = false;
  let isDown = false;
  const client = createClient({
    url,
    disableOfflineQueue: true,
    commandOptions: { timeout: ANSWER_WITHIN_MS, rejectInFlight: true },
    socket: {
      connectTimeout: CONNECT_WITHIN_MS,
      reconnectStrategy: (_tries, cause) => (hasConnected ? RECONNECT_MS : cause),
    },
  });
  client.on('ready', () => (isDown = false));
  client.on('error', ({ message }: Error) => {
    if (hasConnected && !isDown)
      reportProblem(
        `Redis does not answer (${message}). Classes go on; changes of rooms are refused until it is back.`,
      );
    isDown = true;
  });
  await client.connect();
  hasConnected = true;
  return client;
}

/** The Redis also carries the messages between the servers' sockets. */
export async function openRedisStore({ url, limits, reportProblem }: RedisOptions): Promise<Store> {
  const serverId = randomUUID();
  const sendHeartbeat = (): Promise<unknown> => client.set(serverKey(serverId), '1', { PX: SERVER_TTL_MS });
  let client: RedisClient;
  try {
    client = await connect(url, reportProblem);
    await sendHeartbeat();
  } catch (error) {
    throw new StoreError(explainFailure(url, error as Error));
  }
  const subscriber = client.duplicate();
  // While Redis is down, messages to other servers wait in this client instead of getting lost.
  const adapterClient = client.duplicate({
    disableOfflineQueue: false,
    commandsQueueMaxLength: 10_000,
    commandOptions: { timeout: MESSAGE_TIMEOUT_MS },
  });
  for (const connection of [subscriber, adapterClient]) connection.on('error', () => undefined);
  await Promise.all([subscriber.connect(), adapterClient.connect()]);

  /** After Redis restarts, all servers count as alive for a while, until they've had time to send a heartbeat. */
  let assumeAliveUntil = 0;
  client.on('ready', () => (assumeAliveUntil = performance.now() + SERVER_TTL_MS));
  /** Caches until the next heartbeat whether each server's key exists (1) or not (0). */
  const aliveChecks = new Map<string, Promise<number>>();
  const heartbeatTimer = setInterval(() => {
    aliveChecks.clear();
    void sendHeartbeat().catch(() => undefined);
  }, HEARTBEAT_MS);

  async function readUsages(): Promise<UsageByRoom> {
    const entries = Object.entries(await client.hGetAll(USAGES_KEY));
    return new Map(
      entries.map(([code, usageJson]) => [code as RoomCode, v.parse(roomUsageSchema, JSON.parse(usageJson))]),
    );
  }

  /** Deletes an ended or expired room if the store is full. Concurrent creations can still exceed the limit. */
  async function makeSpace(): Promise<boolean> {
    if ((await client.hLen(USAGES_KEY)) < limits.redisRooms) return true;
    const codeToDelete = roomToDelete(await readUsages(), limits, Date.now());
    if (codeToDelete === undefined) return false;
    await client.del(roomKey(codeToDelete));
    return (await client.hDel(USAGES_KEY, codeToDelete)) === 1;
  }

  return {
    serverId,
    usages: readUsages,
    adapter: createAdapter(adapterClient, { streamName: 'netsplit:messages', blockTimeInMs: HEARTBEAT_MS }),
    async read(code) {
      const { version, room } = await client.hGetAll(roomKey(code));
      if (version === undefined || room === undefined) return undefined;
      return { version: Number(version), room: parseStoredRoom(code, JSON.parse(room)) };
    },
    async write(room, version) {
      // Version 0 means a new room.
      if (version === 0 && !(await makeSpace())) return 'full';
      const stored = room.toStored();
      const written = await client.eval(WRITE_SCRIPT, {
        keys: [roomKey(room.code), USAGES_KEY],
        arguments: [
          String(version),
          JSON.stringify(stored),
          String(limits.forgetRoomAfterMs),
          `${serverId} ${room.code}`,
          room.code,
          JSON.stringify(usageOf(stored.record)),
        ],
      });
      return written === 1 ? 'written' : 'outdated';
    },
    defaultRoomCode: async () => parseRoomCode((await client.get(DEFAULT_ROOM_KEY)) ?? ''),
    setDefaultRoomCode: async (code) => void (await client.set(DEFAULT_ROOM_KEY, code)),
    async isAlive(otherServerId) {
      if (performance.now() < assumeAliveUntil) return true;
      // If Redis doesn't answer, the other server counts as alive.
      const exists = aliveChecks.get(otherServerId) ?? client.exists(serverKey(otherServerId)).catch(() => 1);
      aliveChecks.set(otherServerId, exists);
      return (await exists) === 1;
    },
    async watch(onWritten) {
      // Notifications are lost while a connection is down, so any room may have changed by the time it's back.
      for (const connection of [client, subscriber]) connection.on('ready', () => onWritten());
      await subscriber.subscribe(WRITTEN_CHANNEL, (message) => {
        const [writerId, code = ''] = message.split(' ');
        if (writerId !== serverId) onWritten(parseRoomCode(code));
      });
    },
    async close() {
      clearInterval(heartbeatTimer);
      await client.del(serverKey(serverId)).catch(() => undefined);
      for (const connection of [client, subscriber, adapterClient]) connection.destroy();
    },
  };
}
