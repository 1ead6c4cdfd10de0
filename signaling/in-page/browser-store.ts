import { type DBSchema, type IDBPDatabase, openDB } from 'idb';
import type { Limits } from '../limits/limits.ts';
import type { Room } from '../rooms/room.ts';
import type { Store } from '../stores/store.ts';
import { parseStoredRoom, type StoredRoom } from '../rooms/stored-room.ts';
import { type Milliseconds, parseRoomCode, type RoomCode } from '#src/node/vocabulary.ts';
import type { Channel } from './channel.ts';

interface Kept {
  readonly room: StoredRoom;
  readonly version: number;
  readonly writtenAt: Milliseconds;
}

interface Schema extends DBSchema {
  rooms: { key: string; value: Kept };
  /** The room that is opened at the start. */
  house: { key: 'code'; value: RoomCode };
}

/** A page answers at once, even a hidden one. After this, it's closed or frozen. */
const ALIVE_MS: Milliseconds = 2_000;

export interface BrowserStoreOptions {
  /** Pages that open the same name share their rooms. */
  readonly name: string;
  readonly channel: Channel;
  readonly limits: Pick<Limits, 'rooms' | 'forgetRoomAfterMs'>;
  readonly clock: () => Milliseconds;
}

/**
 * Stores rooms in the browser. Its pages share them, as servers share a Redis. It's never full, because the
 * oldest room is deleted. Rejects if the browser blocks storage.
 */
export async function openBrowserStore(options: BrowserStoreOptions): Promise<Store> {
  const { name, channel, limits, clock } = options;
  const db = await openDB<Schema>(name, 1, {
    upgrade(database) {
      database.createObjectStore('rooms');
      database.createObjectStore('house');
    },
  });
  await forgetOld(db, clock() - limits.forgetRoomAfterMs);
  return {
    server: channel.page,
    async read(code) {
      const kept = await db.get('rooms', code);
      return kept && { version: kept.version, room: parseStoredRoom(code, kept.room) };
    },
    async write(room: Room, version) {
      const { store, done } = db.transaction('rooms', 'readwrite', { durability: 'strict' });
      const kept = await store.get(room.code);
      if (kept && kept.version > version) return 'outdated';
      if (!kept && (await store.count()) >= limits.rooms) {
        // By its key, because the room itself may have another format.
        const times = (await store.getAll()).map(({ writtenAt }) => writtenAt);
        const codes = await store.getAllKeys();
        await store.delete(codes[times.indexOf(Math.min(...times))]!);
      }
      const next = { room: room.stored(), version: version + 1, writtenAt: clock() };
      await store.put(next, room.code);
      await done;
      channel.tellWritten(room.code);
      return 'written';
    },
    house: () => db.get('house', 'code'),
    setHouse: async (code) => void (await db.put('house', code, 'code')),
    isAlive: async (server) => server === channel.page || (await channel.ask(server, ['there'], ALIVE_MS)).length > 0,
    watch: (written) => void (channel.onWritten = (code) => written(parseRoomCode(code))),
    close: async () => db.close(),
  };
}

async function forgetOld(db: IDBPDatabase<Schema>, before: Milliseconds): Promise<void> {
  const { store, done } = db.transaction('rooms', 'readwrite');
  for (let at = await store.openCursor(); at; at = await at.continue())
    if (at.value.writtenAt < before) await at.delete();
  await done;
}

/** For pages without storage, such as one in another site's frame. */
export function makeMemoryStore(server: string): Store {
  const rooms = new Map<RoomCode, { readonly room: StoredRoom; readonly version: number }>();
  let house: RoomCode | undefined;
  return {
    server,
    read: async (code) => rooms.get(code),
    async write(room, version) {
      if ((rooms.get(room.code)?.version ?? 0) > version) return 'outdated';
      rooms.set(room.code, { room: room.stored(), version: version + 1 });
      return 'written';
    },
    house: async () => house,
    setHouse: async (code) => void (house = code),
    isAlive: async (other) => other === server,
    watch: () => {},
    close: async () => {},
  };
}
