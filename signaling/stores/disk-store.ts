import { createHash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, open, readdir, readFile, realpath, rename, rm, writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join, parse } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import * as v from 'valibot';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import { type Milliseconds, ROOM_CODE_PATTERN, type RoomCode } from '#src/node/vocabulary.ts';
import type { ServerLimits } from '../limits/limits.ts';
import { hasExpired, roomToDelete, type RoomUsage, type UsageByRoom, usageOf } from '../rooms/eviction.ts';
import { type Store, StoreError } from './store.ts';
import {
  roomAfterRestart,
  assertRoomFormat,
  RoomFormatError,
  type ServerRoomRecord,
  roomRecordSchema,
} from '../rooms/stored-room.ts';

export interface DiskOptions {
  readonly directory: string;
  readonly limits: ServerLimits;
  readonly clock: () => Milliseconds;
  readonly reportProblem: (problem: string) => void;
}

/**
 * The store of a single server. Each room has a file of its own, `rooms/CODE.json`. Who is connected is only kept in
 * the server's memory.
 */
export async function openDiskStore({ directory, limits, clock, reportProblem }: DiskOptions): Promise<Store> {
  const { folder, fileNames, releaseLock } = await lockRoomsFolder(directory);
  const fileOf = (code: RoomCode) => join(folder, `${code}.json`);
  const serverId = randomUUID();
  const openedAt = clock();
  /**
   * For each room with a file, a summary from which a full store chooses what to delete. Null if the file can't be
   * read: the code stays in the map, so that no new room gets it.
   */
  const usageByCode = new Map<RoomCode, RoomUsage | null>();
  let defaultRoomCode: RoomCode | undefined;

  for (const name of fileNames) {
    // A draft is left over from a write that a crash interrupted. Nobody was told of that change, so it can go.
    if (name.endsWith(DRAFT_SUFFIX)) await rm(join(folder, name));
    const code = parse(name).name as RoomCode;
    if (name !== `${code}.json` || !ROOM_CODE_PATTERN.test(code)) continue;
    const record = await readRecord(fileOf(code), code).catch(({ message }: Error) => void reportProblem(message));
    if (record && hasExpired(record, limits, openedAt)) await rm(fileOf(code));
    else usageByCode.set(code, record ? usageOf(record) : null);
    if (record?.isDefault && !record.ended) defaultRoomCode = code;
  }

  const writeQueues = new Map<RoomCode, { readonly queue: TaskQueue; pendingCount: number }>();
  async function enqueueWrite(code: RoomCode, write: () => Promise<void>): Promise<void> {
    const writes = writeQueues.get(code) ?? { queue: new TaskQueue(), pendingCount: 0 };
    writeQueues.set(code, writes);
    writes.pendingCount += 1;
    try {
      await writes.queue.add(write);
    } finally {
      writes.pendingCount -= 1;
      if (writes.pendingCount === 0) writeQueues.delete(code);
    }
  }

  async function remove(code: RoomCode): Promise<void> {
    usageByCode.delete(code);
    await enqueueWrite(code, () => rm(fileOf(code), { force: true }));
  }

  function usagesWhere(isWanted: (code: RoomCode) => boolean): UsageByRoom {
    return new Map(
      [...usageByCode].flatMap(([code, usage]) => (usage && isWanted(code) ? [[code, usage] as const] : [])),
    );
  }

  /** Skips rooms that are being written, because they may be in use again. */
  const findDeletableRoom = () =>
    roomToDelete(
      usagesWhere((code) => !writeQueues.has(code)),
      limits,
      clock(),
    );

  return {
    serverId,
    async read(code) {
      if (!usageByCode.has(code)) return undefined;
      // No other server writes here, so versions needn't be stored. Any version above 0 says that the room exists.
      return { room: roomAfterRestart(await readRecord(fileOf(code), code), openedAt), version: 1 };
    },
    async write(room, version) {
      // Only the room's record, the part that must survive a restart, is stored. A change of who is connected needs no
      // write. Version 0 means a new room.
      if (room.changeKind !== 'record' && version > 0) return 'written';
      const { code } = room;
      const { record } = room.toStored();
      const isNew = !usageByCode.has(code);
      if (version === 0 && !isNew) return 'outdated';
      // Null if there is space. Undefined if there is none, and no room can be deleted.
      const roomToReplace = isNew && usageByCode.size >= limits.rooms ? findDeletableRoom() : null;
      if (roomToReplace === undefined) return 'full';
      // This also restores an expired room that was deleted just as somebody joined it.
      if (isNew) usageByCode.set(code, usageOf(record));
      const fileWritten = enqueueWrite(code, async () => {
        await replaceFile(fileOf(code), JSON.stringify(record));
        usageByCode.set(code, usageOf(record));
      });
      try {
        await Promise.all([fileWritten, roomToReplace && remove(roomToReplace)]);
      } catch (error) {
        if (isNew) usageByCode.delete(code);
        throw error;
      }
      return 'written';
    },
    usages: async () => usagesWhere(() => true),
    defaultRoomCode: async () => defaultRoomCode,
    setDefaultRoomCode: async (code) => void (defaultRoomCode = code),
    isAlive: async (otherServerId) => otherServerId === serverId,
    // No other server writes rooms, so there is nothing to watch for.
    watch: () => undefined,
    async close() {
      await Promise.all([...writeQueues.values()].map(({ queue }) => queue.add(() => {})));
      await releaseLock();
    },
  };
}

async function lockRoomsFolder(directory: string) {
  const folder = join(directory, 'rooms');
  try {
    await makeFolder(folder);
    const releaseLock = await lockDirectory(await realpath(directory));
    if (releaseLock) return { folder, fileNames: await readdir(folder), releaseLock };
  } catch (error) {
    throw new StoreError(
      `The data directory ${directory} cannot be used (${(error as Error).message}). Give another with --data DIR.`,
    );
  }
  throw new StoreError(
    `Another Netsplit server uses the data directory ${directory}. Stop it, or give this one its own with --data DIR.`,
  );
}

/** Like `mkdir -p`. Node's own `recursive` option never returns for a path under /proc. */
async function makeFolder(path: string): Promise<void> {
  const make = () => mkdir(path, { mode: 0o700 });
  try {
    await make().catch(async (error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT' || dirname(path) === path) throw error;
      await makeFolder(dirname(path));
      await make();
    });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}

/** Rejects with a sentence for the person who runs the server. */
async function readRecord(path: string, code: RoomCode): Promise<ServerRoomRecord> {
  let reason: string;
  try {
    const stored: unknown = JSON.parse(await readFile(path, 'utf8'));
    assertRoomFormat(code, stored);
    const result = v.safeParse(roomRecordSchema, stored, { abortEarly: true });
    if (result.success && result.output.code === code) return result.output;
    reason = `its ${result.success ? 'code' : (v.getDotPath(result.issues[0]) ?? 'record')} is wrong`;
  } catch (error) {
    if (error instanceof RoomFormatError) throw error;
    reason = (error as Error).message;
  }
  throw new Error(
    `Room ${code} can't be opened, because ${path} is damaged (${reason}). ` +
      'Replace the file with a copy from your backup and start Netsplit again, or create a new room.',
  );
}

const DRAFT_SUFFIX = '.new';

/** Writes atomically and durably: after a crash, the file has either its old text or its new one. */
async function replaceFile(path: string, text: string): Promise<void> {
  const draft = path + DRAFT_SUFFIX;
  await writeFile(draft, text, { flush: true, mode: 0o600 });
  await renameWithRetry(draft, path);
  // Syncing the folder makes the rename durable. Windows can't open a folder, so there this is left to the file system.
  if (process.platform === 'win32') return;
  const folder = await open(dirname(path));
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

const RENAME_TRIES = 10;
const RENAME_RETRY_MS: Milliseconds = 50;

/** On Windows, a virus scanner may hold a file for a moment after it was written. */
async function renameWithRetry(from: string, to: string): Promise<void> {
  for (let tries = 1; ; tries++)
    try {
      return await rename(from, to);
    } catch (error) {
      if (tries === RENAME_TRIES) throw error;
      await delay(RENAME_RETRY_MS);
    }
}

/** The lowest limit for a socket's path on our systems is 104 bytes, including the final zero. */
const MAX_SOCKET_PATH_BYTES = 103;

/**
 * Locks a data directory by listening on a local socket in it. Unlike a file with a process id, this lock can't outlive
 * its process: after a crash, nobody answers there.
 *
 * @returns a function that releases the lock, or undefined if another process has it
 */
async function lockDirectory(directory: string): Promise<(() => Promise<void>) | undefined> {
  const path = socketPath(directory);
  const server = createServer((socket) => socket.destroy());
  for (const attempt of ['first', 'after a crash']) {
    try {
      server.listen(path);
      await once(server, 'listening');
      server.unref();
      return () => new Promise<void>((done) => server.close(() => done()));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
      if (attempt !== 'first' || (await isListening(path))) return undefined;
      await rm(path, { force: true });
    }
  }
  return undefined;
}

function socketPath(directory: string): string {
  const name = `netsplit-${createHash('sha256').update(directory).digest('hex').slice(0, 16)}`;
  if (process.platform === 'win32') return `\\\\.\\pipe\\${name}`;
  const pathInDirectory = join(directory, 'lock.sock');
  return Buffer.byteLength(pathInDirectory) <= MAX_SOCKET_PATH_BYTES ? pathInDirectory : join(tmpdir(), `${name}.sock`);
}

async function isListening(path: string): Promise<boolean> {
  const socket = connect(path);
  try {
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
