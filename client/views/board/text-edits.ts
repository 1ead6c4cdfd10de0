import type { SimpleDiff } from 'lib0/diff';
import { type BoardAction, MAX_ERASED_LENGTH, MAX_TYPED_LENGTH } from '#src/protocols/merge/edit.ts';

/** Matches as much text as one edit may have, without splitting a surrogate pair. */
const CHUNK = new RegExp(`[^]{1,${MAX_TYPED_LENGTH}}(?![\\udc00-\\udfff])`, 'g');

/** Turns a diff of the text field `key` into actions on the shared board, each within the size limit of one edit. */
export function diffToActions(key: string, { index, remove, insert }: SimpleDiff<string>): BoardAction[] {
  const actions: BoardAction[] = [];
  for (let remaining = remove; remaining > 0; remaining -= MAX_ERASED_LENGTH)
    actions.push({ do: 'erase', key, position: index, count: Math.min(remaining, MAX_ERASED_LENGTH) });
  for (const { 0: text, index: offset } of insert.matchAll(CHUNK))
    actions.push({ do: 'type', key, position: index + offset, text });
  return actions;
}
