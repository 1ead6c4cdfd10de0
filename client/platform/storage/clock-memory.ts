import type { ClockMemory } from '#src/services/notes/notes.ts';
import type { NodeId, RoomCode } from '#src/vocabulary.ts';

/**
 * Keeps the notes' logical clocks in sessionStorage. Unlike the node's disk, sessionStorage is synchronous, so a note
 * never waits for a write.
 */
export function clockMemoryOf(room: RoomCode, id: NodeId): ClockMemory {
  const key = `netsplit.clocks.${room}.${id}`;
  return {
    load() {
      try {
        return JSON.parse(sessionStorage.getItem(key) ?? 'null') as unknown;
      } catch {
        return null;
      }
    },
    save: (clocks) => sessionStorage.setItem(key, JSON.stringify(clocks)),
  };
}
