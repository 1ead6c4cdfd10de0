import type { ClockStorage } from '#src/protocols/notes/notes.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { NodeStorage } from '../identity/phone-storage.ts';

/**
 * Stores the Lamport and vector clocks of the notes (the messages that students write) in web storage. Unlike the
 * node's disk in IndexedDB, web storage is synchronous, so sending a note never waits for a write.
 */
export function clockMemoryOf(storage: NodeStorage, room: RoomCode, id: NodeId): ClockStorage {
  const key = `netsplit.clocks.${room}.${id}`;
  return {
    load() {
      try {
        return JSON.parse(storage.getItem(key) ?? 'null') as unknown;
      } catch {
        return null;
      }
    },
    save: (clocks) => storage.setItem(key, JSON.stringify(clocks)),
  };
}
