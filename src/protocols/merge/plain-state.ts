import type { Json } from '../../node/vocabulary.ts';
import type { BoardValue } from './engine.ts';
import { KINDS } from './edit.ts';

/** The fields by key. If two kinds share a key, the second one's kind is added: `title` and `title (text)`. */
export function plainState(board: BoardValue): { [key: string]: Json } {
  const state = new Map<string, Json>();
  for (const kind of KINDS) {
    for (const [key, value] of board[kind]) state.set(state.has(key) ? `${key} (${kind})` : key, value);
  }
  return Object.fromEntries(state);
}
