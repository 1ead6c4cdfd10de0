import { crc32, encodeBody } from '../../node/wire/frame.ts';
import type { BoardValue } from '../merge/engine.ts';
import { KINDS } from '../merge/edit.ts';

/** A fingerprint, so that a class sees at a glance whether it agrees. */
export function stateMark(board: BoardValue): string {
  return crc32(encodeBody(KINDS.map((kind) => [...board[kind]]))).toString(16);
}
