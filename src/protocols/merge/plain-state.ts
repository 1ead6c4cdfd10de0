import type { Json } from '../../node/vocabulary.ts';
import type { BoardValue } from './engine.ts';
import { FIELD_KINDS } from './edit.ts';

/**
 * The shared board's fields (its texts, counters and so on) as one JSON object, by key. If two kinds of field share a
 * key, the second gets its kind as a suffix: `title` and `title (text)`.
 */
export function plainState(board: BoardValue): { [key: string]: Json } {
  const state = new Map<string, Json>();
  for (const kind of FIELD_KINDS) {
    for (const [key, value] of board[kind]) state.set(state.has(key) ? `${key} (${kind})` : key, value);
  }
  return Object.fromEntries(state);
}
