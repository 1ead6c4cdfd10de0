import type { SimpleDiff } from 'lib0/diff';
import { type BoardAction, MAX_TAKEN, MAX_TYPED_LENGTH } from '#src/protocols/merge/edit.ts';

/** As much text as one edit may have. It never ends in the middle of a character. */
const CHUNK = new RegExp(`[^]{1,${MAX_TYPED_LENGTH}}(?![\\udc00-\\udfff])`, 'g');

/** A change of a text as edits of the board, each within the limits. */
export function actionsOf(key: string, { index, remove, insert }: SimpleDiff<string>): BoardAction[] {
  const actions: BoardAction[] = [];
  for (let remaining = remove; remaining > 0; remaining -= MAX_TAKEN)
    actions.push({ do: 'erase', key, position: index, count: Math.min(remaining, MAX_TAKEN) });
  for (const { 0: text, index: at } of insert.matchAll(CHUNK))
    actions.push({ do: 'type', key, position: index + at, text });
  return actions;
}
