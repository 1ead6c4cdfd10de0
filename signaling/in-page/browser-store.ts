import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { ServerLimits } from '../limits/limits.ts';
import type { Room } from '../rooms/room.ts';
import type { Store } from '../stores/store.ts';
import { parseStoredRoom, type StoredRoom } from '../rooms/stored-room.ts';
import { type Milliseconds, parseRoomCode, type RoomCode } from '#src/node/vocabulary.ts';
import type { PageChannel } from './channel.ts';

/** Two stores for a signaling server that runs inside a page, as in the demo: in IndexedDB, and in memory. */

interface RoomRow {
  readonly room: StoredRoom;
  readonly version: number;
  readonly writtenAt: Milliseconds;
}

interface Schema extends DBSchema {
  rooms: { key: string; value: RoomRow };
  /** Has one entry: the code of the default room, which a server opens by itself. */
  house: { key: 'code'; value: RoomCode };
}

/** An open page answers at once, even if it's hidden. One that is silent for this long is closed or frozen. */
const ALIVE_TIMEOUT_MS: Milliseconds = 2_000;

export interface BrowserStoreOptions {
  /** The database's name. Pages that use the same name share their rooms. */
  readonly name: string;
  readonly channel: PageChannel;
  readonly limits: Pick<ServerLimits, 'rooms' | 'forgetRoomAfterMs'>;
  readonly clock: () => Milliseconds;
}

/**
 * Stores rooms in IndexedDB. All pages of the browser share them, as several servers share a Redis, and each page
 * counts as a server. The store is never full, because it deletes the oldest room. Rejects if the browser blocks
 * storage.
 */
export async function openBrowserStore(options: BrowserStoreOptions): Promise<Store> {
  const { name, channel, limits, clock } = options;
  const db = await openDB<Schema>(name, 1, {
    upgrade(database) {
      database.createObjectStore('rooms');
      database.createObjectStore('house');
    },
  });
  await deleteOldRooms(db, clock() - limits.forgetRoomAfterMs);
  return {
    serverId: channel.pageId,
    async read(code) {
      const row = await db.get('rooms', code);
      return row && { version: row.version, room: parseStoredRoom(code, row.room) };
    },
    async write(room: Room, version) {
      const { store, done } = db.transaction('rooms', 'readwrite', { durability: 'strict' });
      const row = await store.get(room.code);
      if (row && row.version > version) return 'outdated';
      if (!row && (await store.count()) >= limits.rooms) {
        // The code comes from the row's key, because another release may have stored the room in another format.
        const writeTimes = (await store.getAll()).map(({ writtenAt }) => writtenAt);
        const codes = await store.getAllKeys();
        await store.delete(codes[writeTimes.indexOf(Math.min(...writeTimes))]!);
      }
      const newRow = { room: room.toStored(), version: version + 1, writtenAt: clock() };
      await store.put(newRow, room.code);
      await done;
      channel.announceWrite(room.code);
      return 'written';
    },
    defaultRoomCode: () => db.get('house', 'code'),
    setDefaultRoomCode: async (code) => void (await db.put('house', code, 'code')),
    // 'there' asks the server's page whether it's still open. The list of answers is empty if it stays silent.
    isAlive: async (server) =>
      server === channel.pageId || (await channel.ask(server, ['there'], ALIVE_TIMEOUT_MS)).length > 0,
    watch: (onWritten) => void (channel.onWritten = (code) => onWritten(parseRoomCode(code))),
    close: async () => db.close(),
  };
}

async function deleteOldRooms(db: IDBPDatabase<Schema>, writtenBefore: Milliseconds): Promise<void> {
  const { store, done } = db.transaction('rooms', 'readwrite');
  for (let cursor = await store.openCursor(); cursor; cursor = await cursor.continue())
    if (cursor.value.writtenAt < writtenBefore) await cursor.delete();
  await done;
}

/** For pages without storage, such as one in another site's frame. */
export function makeMemoryStore(serverId: string): Store {
  const rooms = new Map<RoomCode, { readonly room: StoredRoom; readonly version: number }>();
  let defaultRoomCode: RoomCode | undefined;
  return {
    serverId,
    read: async (code) => rooms.get(code),
    async write(room, version) {
      if ((rooms.get(room.code)?.version ?? 0) > version) return 'outdated';
      rooms.set(room.code, { room: room.toStored(), version: version + 1 });
      return 'written';
    },
    defaultRoomCode: async () => defaultRoomCode,
    setDefaultRoomCode: async (code) => void (defaultRoomCode = code),
    isAlive: async (otherServerId) => otherServerId === serverId,
    watch: () => {},
    close: async () => {},
  };
}
