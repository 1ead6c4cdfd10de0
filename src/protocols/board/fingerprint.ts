import { crc32, encodeBody } from '../../node/wire/frame.ts';
import type { BoardValue } from '../merge/engine.ts';
import { FIELD_KINDS } from '../merge/edit.ts';

/** A short checksum of the whole shared board, so that a class sees at a glance whether its replicas agree. */
export function boardFingerprint(board: BoardValue): string {
  return crc32(encodeBody(FIELD_KINDS.map((kind) => [...board[kind]]))).toString(16);
}
