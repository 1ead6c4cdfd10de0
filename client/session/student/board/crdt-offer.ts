import type { NodeId } from '#src/node/vocabulary.ts';

/**
 * Stores the source code of a CRDT that a student has written, and has offered to the teacher to try on the class's
 * edits. It's kept for this tab and this node alone, so it survives a reload, and is never offered to another class.
 */

const keyOf = (self: NodeId) => `netsplit.offered-crdt.${self}`;

export function offeredCrdt(self: NodeId): string | null {
  try {
    return sessionStorage.getItem(keyOf(self));
  } catch {
    return null;
  }
}

/** @param code null if the offer was taken back */
export function saveOfferedCrdt(self: NodeId, code: string | null): void {
  try {
    if (code === null) sessionStorage.removeItem(keyOf(self));
    else sessionStorage.setItem(keyOf(self), code);
  } catch {
    // Without storage, the offer can't be repeated, so only a teacher's page that is open now knows of it.
  }
}
