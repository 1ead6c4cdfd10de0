import { expect, test } from 'vitest';
import { MAX_UNDO_STEPS, UndoStack } from '#client/session/teacher/undo-stack.ts';
import { applyChange } from '#src/room/change.ts';
import { type RoomChange, INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

/** A page that has slowed a node down by each of these in turn, and its room's state. */
function page(...changes: readonly number[]) {
  const id = testNodeId(1);
  const stack = new UndoStack();
  let roomState = INITIAL_ROOM_STATE;
  const apply = (change: RoomChange) => {
    const changed = applyChange(roomState, change, new Map([[id, 'Otter']]), 0);
    if (!changed.ok) throw new Error(changed.code);
    return (roomState = changed.roomState);
  };
  const slow = (slowMs: number) => apply({ do: 'node', condition: { id, slowMs } });
  const change = (slowMs: number) => stack.push(roomState, slow(slowMs));
  /** Undoes everything that it can. @returns how slow the node is after each step */
  const undone = () => {
    const seen: number[] = [];
    for (let next = stack.nextUndo(roomState); next; next = stack.nextUndo(roomState)) {
      stack.pop(apply(next));
      seen.push(roomState.conditions[0]?.slowMs ?? 0);
    }
    return seen;
  };
  changes.forEach(change);
  return { change, undone, somebodyElse: slow };
}

test('steps are taken back one after the other, of so many; a change that changed nothing is none', () => {
  const { change, undone } = page(1, 2, 2, 3);
  expect(undone()).toEqual([2, 1, 0]);
  change(9);
  expect(undone()).toEqual([0]);
  const many = Array.from({ length: MAX_UNDO_STEPS + 5 }, (_, i) => i + 1);
  expect(page(...many).undone()).toHaveLength(MAX_UNDO_STEPS);
});

test('once somebody else has changed the network, what was before is out of reach', () => {
  const { change, undone, somebodyElse } = page(1);
  somebodyElse(2);
  expect(undone()).toEqual([]);
  change(3);
  expect(undone()).toEqual([2]);
});
