import { HashChains, signedTextOf } from '#src/protocols/gossip/signatures.ts';
import type { Board } from '#src/protocols/board/board.ts';
import { encodeEdit, type WireEdit } from '#src/protocols/board/messages.ts';
import type { WireBatch } from '#src/protocols/gossip/messages.ts';
import { hostOf } from '../simulated/hosts.ts';

type HandMadeEdit = Pick<WireEdit, 'action'> & Partial<WireEdit>;

/** The first batch of an incarnation, made by hand and signed with this board's key. The board doesn't know of it. */
export function signedBatch(board: Board, handMade: readonly HandMadeEdit[], incarnation = 2): WireBatch {
  const author = { node: board.self.node, incarnation };
  const edits = handMade.map((edit, nth) =>
    encodeEdit({ ...author, number: nth + 1, causes: [], wallClockMs: 0, effects: [], ...edit }),
  );
  const head = new HashChains().nextHead(author, edits);
  return { ...head, edits, proof: hostOf(board).sign(signedTextOf(head, board.edition)) };
}
