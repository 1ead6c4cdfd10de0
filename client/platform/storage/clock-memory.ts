import type { ClockMemory } from '#src/protocols/notes/notes.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { NodeStorage } from '../identity/phone-storage.ts';

/**
 * Keeps the notes' logical clocks beside the node's identity. Unlike the node's disk, that is synchronous, so a note
 * never waits for a write.
 */
export function clockMemoryOf(storage: NodeStorage, room: RoomCode, id: NodeId): ClockMemory {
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
