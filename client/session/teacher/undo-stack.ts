import type { RoomChange, RoomState } from '#src/room/room-state.ts';

/** More steps than a teacher remembers. A step holds a room's state, which is usually small, and 1 MB at most. */
export const MAX_UNDO_STEPS = 20;

/**
 * Undoes the changes that this teacher's page has made to the room's state, newest first, until somebody else changes
 * it. A state's `editedIn` is the version that the last undoable change made.
 */
export class UndoStack {
  #earlierStates: RoomState[] = [];
  /** `editedIn` after this page's last change or undo. If the room has another, somebody else has changed it. */
  #ownEditedIn = 0;

  push(before: RoomState, after: RoomState): void {
    // Nothing undoable has changed, or this change is on the stack already.
    if (after.editedIn === before.editedIn || after.editedIn === this.#ownEditedIn) return;
    if (before.editedIn !== this.#ownEditedIn) this.#earlierStates = [];
    this.#ownEditedIn = after.editedIn;
    this.#earlierStates.push(before);
    if (this.#earlierStates.length > MAX_UNDO_STEPS) this.#earlierStates.shift();
  }

  /** The change that undoes the newest step. Null if there is none, or if somebody else has changed the state. */
  nextUndo(current: RoomState): RoomChange | null {
    const before = this.#earlierStates.at(-1);
    if (!before || current.editedIn !== this.#ownEditedIn) return null;
    // The faults of links, the faults of nodes, and the protocols' options.
    const { rules, wall, conditions, choices } = before;
    return { do: 'restore', editedIn: current.editedIn, rules, wall, conditions, choices };
  }

  /** Drops the newest step, once the server has undone it. */
  pop(after: RoomState): void {
    this.#earlierStates.pop();
    this.#ownEditedIn = after.editedIn;
  }
}
