import type { RoomChange, RoomState } from '#src/room/room-state.ts';

/** More steps than a teacher remembers. Each holds a room's state, usually a small one, and 1 MB at most. */
export const MAX_UNDO_STEPS = 20;

/**
 * Undoes the changes that this teacher's page has made to the room's state, newest first, until somebody else changes
 * it. A state's `editedIn` is the version that the last undoable change made.
 */
export class UndoStack {
  #earlierStates: RoomState[] = [];
  /** `editedIn` after this page's last change or undo. If the room has another, somebody else has changed it. */
  #editedIn = 0;

  push(before: RoomState, after: RoomState): void {
    // Nothing undoable has changed, or this change is on the stack already.
    if (after.editedIn === before.editedIn || after.editedIn === this.#editedIn) return;
    if (before.editedIn !== this.#editedIn) this.#earlierStates = [];
    this.#editedIn = after.editedIn;
    this.#earlierStates.push(before);
    if (this.#earlierStates.length > MAX_UNDO_STEPS) this.#earlierStates.shift();
  }

  /**
   * The change that undoes the newest step. Null if there is none, or if somebody has changed the room's state since.
   */
  nextUndo(current: RoomState): RoomChange | null {
    const before = this.#earlierStates.at(-1);
    if (!before || current.editedIn !== this.#editedIn) return null;
    const { rules, conditions, choices } = before;
    return { do: 'restore', editedIn: current.editedIn, rules, conditions, choices };
  }

  /** Drops the newest step, once the server has undone it. */
  pop(after: RoomState): void {
    this.#earlierStates.pop();
    this.#editedIn = after.editedIn;
  }
}
