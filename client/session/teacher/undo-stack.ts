import type { NetworkChange, RoomState } from '#src/room/room-state.ts';

/** More steps than a teacher remembers. Each holds a room's state, usually a small one, and 1 MB at most. */
export const MAX_UNDO_STEPS = 20;

/** Undoes this page's own changes, newest first, until somebody else changes the network. */
export class UndoStack {
  #before: RoomState[] = [];
  /** `editedIn` of the state after the last step. */
  #editedIn = 0;

  push(before: RoomState, after: RoomState): void {
    if (after.editedIn === before.editedIn || after.editedIn === this.#editedIn) return;
    if (before.editedIn !== this.#editedIn) this.#before = [];
    this.#editedIn = after.editedIn;
    this.#before.push(before);
    if (this.#before.length > MAX_UNDO_STEPS) this.#before.shift();
  }

  /** Null if there's nothing to undo, or somebody has changed the network since. */
  next(now: RoomState): NetworkChange | null {
    const before = this.#before.at(-1);
    if (!before || now.editedIn !== this.#editedIn) return null;
    const { rules, conditions, choices } = before;
    return { do: 'restore', editedIn: now.editedIn, rules, conditions, choices };
  }

  pop(after: RoomState): void {
    this.#before.pop();
    this.#editedIn = after.editedIn;
  }
}
