/**
 * The two channels to a neighbour that carry protocols. A third, `management`, is invisible to the node, and rules
 * don't affect it.
 *
 * - `stream`: ordered and reliable while the link is open, for bulk and for what must arrive.
 * - `datagram`: unordered, without retransmits, for heartbeats and gossip, where late is worse than lost.
 */
export type Lane = 'stream' | 'datagram';

/**
 * Every browser delivers data channel messages of this size whole. And in chunks, a large frame doesn't hold up other
 * lanes.
 */
export const CHUNK_BYTES = 16 * 1024;

/** No lab needs more, so a sender that claims more is wrong or hostile. */
export const MAX_FRAME_BYTES = 1024 * 1024;

/** A datagram is one chunk. Larger frames take the stream, whatever their lane. */
export const MAX_DATAGRAM_BYTES = CHUNK_BYTES;

/** Each frame starts with a label of this size: the version of the teacher's link rules that its sender follows. */
export const LABEL_BYTES = 4;

/** The most that a transport carries in one piece. */
export const MAX_CARRIED_BYTES: { readonly [L in Lane]: number } = {
  stream: MAX_FRAME_BYTES + LABEL_BYTES,
  datagram: MAX_DATAGRAM_BYTES + LABEL_BYTES,
};

/** `sent` doesn't promise that a frame arrives; the others mean that it won't. */
export type SendOutcome = 'sent' | 'no-link' | 'overflow' | 'too-large';

/** The first byte of a chunk: is there more of its frame? */
const LAST = 0;
const MORE = 1;

/** Cuts a frame up, so that a large one neither exceeds what a data channel takes nor delays small ones in the other lane. */
export function chunksOf(frame: Uint8Array): Uint8Array[] {
  const chunks: Uint8Array[] = [];
  for (let at = 0; at < frame.length; at += CHUNK_BYTES - 1) {
    const piece = frame.subarray(at, at + CHUNK_BYTES - 1);
    const chunk = new Uint8Array(1 + piece.length);
    chunk[0] = at + piece.length < frame.length ? MORE : LAST;
    chunk.set(piece, 1);
    chunks.push(chunk);
  }
  return chunks;
}

/** Joins the chunks from `chunksOf` into frames again. It holds at most one frame's bytes. */
export class Reassembler {
  private pieces: Uint8Array[] = [];
  private bytes = 0;

  /**
   * Takes the next chunk, and returns the frame if it's complete. It never throws, and may keep a reference to the
   * chunk.
   */
  accept(chunk: Uint8Array): Uint8Array | 'incomplete' | 'garbage' {
    const piece = chunk.subarray(1);
    this.pieces.push(piece);
    this.bytes += piece.length;
    const isGarbage = piece.length === 0 || chunk[0]! > MORE;
    if (isGarbage || this.bytes > MAX_CARRIED_BYTES.stream) {
      this.take();
      return 'garbage';
    }
    return chunk[0] === MORE ? 'incomplete' : this.take();
  }

  private take(): Uint8Array {
    const { pieces, bytes } = this;
    this.pieces = [];
    this.bytes = 0;
    if (pieces.length === 1) return pieces[0]!;
    const frame = new Uint8Array(bytes);
    let at = 0;
    for (const piece of pieces) {
      frame.set(piece, at);
      at += piece.length;
    }
    return frame;
  }
}
