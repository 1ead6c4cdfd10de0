import type { SimpleDiff } from 'lib0/diff';
import { type BoardAction, MAX_TAKEN, MAX_TYPED_LENGTH } from '#src/merge/intent.ts';

/** Never ends in the middle of a character. */
const PARTS = new RegExp(`[^]{1,${MAX_TYPED_LENGTH}}(?![\\udc00-\\udfff])`, 'g');

/** A change of a text as edits of the board, each within the limits. */
export function deedsOf(key: string, { index, remove, insert }: SimpleDiff<string>): BoardAction[] {
  const deeds: BoardAction[] = [];
  for (let left = remove; left > 0; left -= MAX_TAKEN)
    deeds.push({ do: 'erase', key, position: index, count: Math.min(left, MAX_TAKEN) });
  for (const { 0: text, index: at } of insert.matchAll(PARTS))
    deeds.push({ do: 'type', key, position: index + at, text });
  return deeds;
}
