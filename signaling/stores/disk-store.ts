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
import type { Limits } from '../limits/limits.ts';
import { hasExpired, roomToDelete, type RoomUse, type RoomUses, useOf } from '../rooms/eviction.ts';
import { type Store, StoreError } from './store.ts';
import {
  afterRestart,
  assertRoomFormat,
  OtherRoomFormat,
  type RoomRecord,
  roomRecordSchema,
} from '../rooms/stored-room.ts';

export interface DiskOptions {
  readonly directory: string;
  readonly limits: Limits;
  readonly clock: () => Milliseconds;
  readonly report: (problem: string) => void;
}

/** Each room has a file of its own: `rooms/CODE.json`. Only the server's memory knows who is connected. */
export async function openDiskStore({ directory, limits, clock, report }: DiskOptions): Promise<Store> {
  const { folder, names, release } = await openLocked(directory);
  const fileOf = (code: RoomCode) => join(folder, `${code}.json`);
  const server = randomUUID();
  const now = clock();
  /** Every code with a file. Null if that can't be read, so that no new room gets the code. */
  const rooms = new Map<RoomCode, RoomUse | null>();
  let house: RoomCode | undefined;

  for (const name of names) {
    // A crash has interrupted this write, so nobody was told about it.
    if (name.endsWith(DRAFT_SUFFIX)) await rm(join(folder, name));
    const code = parse(name).name as RoomCode;
    if (name !== `${code}.json` || !ROOM_CODE_PATTERN.test(code)) continue;
    const record = await readRecord(fileOf(code), code).catch(({ message }: Error) => void report(message));
    if (record && hasExpired(record, limits, now)) await rm(fileOf(code));
    else rooms.set(code, record ? useOf(record) : null);
    if (record?.house && !record.ended) house = code;
  }

  /** The pending writes to each room's file. */
  const writing = new Map<RoomCode, { readonly queue: TaskQueue; pending: number }>();
  async function inTurn(code: RoomCode, act: () => Promise<void>): Promise<void> {
    const writes = writing.get(code) ?? { queue: new TaskQueue(), pending: 0 };
    writing.set(code, writes);
    writes.pending += 1;
    try {
      await writes.queue.add(act);
    } finally {
      writes.pending -= 1;
      if (writes.pending === 0) writing.delete(code);
    }
  }

  async function remove(code: RoomCode): Promise<void> {
    rooms.delete(code);
    await inTurn(code, () => rm(fileOf(code), { force: true }));
  }

  function usesOf(isWanted: (code: RoomCode) => boolean): RoomUses {
    return new Map([...rooms].flatMap(([code, use]) => (use && isWanted(code) ? [[code, use] as const] : [])));
  }

  /** A room that is being written may be in use again. */
  const deletable = () =>
    roomToDelete(
      usesOf((code) => !writing.has(code)),
      limits,
      clock(),
    );

  return {
    server,
    async read(code) {
      if (!rooms.has(code)) return undefined;
      return { room: afterRestart(await readRecord(fileOf(code), code), now), version: 1 };
    },
    async write(room, version) {
      if (room.changed !== 'record' && version > 0) return 'written';
      const { code } = room;
      const { record } = room.stored();
      const isNew = !rooms.has(code);
      if (version === 0 && !isNew) return 'outdated';
      const roomToReplace = isNew && rooms.size >= limits.rooms ? deletable() : null;
      if (roomToReplace === undefined) return 'full';
      // Somebody may join an expired room that has just been deleted. Then it's back.
      if (isNew) rooms.set(code, useOf(record));
      const writes = inTurn(code, async () => {
        await replaceFile(fileOf(code), JSON.stringify(record));
        rooms.set(code, useOf(record));
      });
      try {
        await Promise.all([writes, roomToReplace && remove(roomToReplace)]);
      } catch (error) {
        if (isNew) rooms.delete(code);
        throw error;
      }
      return 'written';
    },
    uses: async () => usesOf(() => true),
    house: async () => house,
    setHouse: async (code) => void (house = code),
    isAlive: async (other) => other === server,
    watch: () => undefined,
    async close() {
      await Promise.all([...writing.values()].map(({ queue }) => queue.add(() => {})));
      await release();
    },
  };
}

async function openLocked(directory: string) {
  const folder = join(directory, 'rooms');
  try {
    await makeFolder(folder);
    const release = await lockDirectory(await realpath(directory));
    if (release) return { folder, names: await readdir(folder), release };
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
async function readRecord(path: string, code: RoomCode): Promise<RoomRecord> {
  let why: string;
  try {
    const stored: unknown = JSON.parse(await readFile(path, 'utf8'));
    assertRoomFormat(code, stored);
    const result = v.safeParse(roomRecordSchema, stored, { abortEarly: true });
    if (result.success && result.output.code === code) return result.output;
    why = `its ${result.success ? 'code' : (v.getDotPath(result.issues[0]) ?? 'record')} is wrong`;
  } catch (error) {
    if (error instanceof OtherRoomFormat) throw error;
    why = (error as Error).message;
  }
  throw new Error(
    `Room ${code} can't be opened, because ${path} is damaged (${why}). ` +
      'Replace the file with a copy from your backup and start Netsplit again, or create a new room.',
  );
}

const DRAFT_SUFFIX = '.new';

/** Writes atomically and durably: after a crash, the file has either its old text or its new one. */
async function replaceFile(path: string, text: string): Promise<void> {
  const draft = path + DRAFT_SUFFIX;
  await writeFile(draft, text, { flush: true, mode: 0o600 });
  await renameWithRetry(draft, path);
  // Windows can't open a folder, and keeps its names by itself.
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
const MAX_SOCKET_PATH = 103;

/**
 * Locks a data directory by listening on a local socket in it. Unlike a file with a process id, this lock can't outlive
 * its process: after a crash, nobody answers there. Undefined if another process has it.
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
      if (attempt !== 'first' || (await answers(path))) return undefined;
      await rm(path, { force: true });
    }
  }
  return undefined;
}

function socketPath(directory: string): string {
  const name = `netsplit-${createHash('sha256').update(directory).digest('hex').slice(0, 16)}`;
  if (process.platform === 'win32') return `\\\\.\\pipe\\${name}`;
  const inside = join(directory, 'lock.sock');
  return Buffer.byteLength(inside) <= MAX_SOCKET_PATH ? inside : join(tmpdir(), `${name}.sock`);
}

async function answers(path: string): Promise<boolean> {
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
