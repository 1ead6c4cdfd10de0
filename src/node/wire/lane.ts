/**
 * The lanes of a link, which are its WebRTC data channels, and the sizes of what they carry. A frame (an encoded
 * message) that is too large for a data channel travels in chunks.
 */

/**
 * The two lanes that carry protocols' messages. A third, `management`, is invisible to protocols, and the faults that
 * a teacher injects don't affect it.
 *
 * - `stream`: ordered and reliable while the link is open, for bulk and for what must arrive.
 * - `datagram`: unordered, without retransmits, for heartbeats and gossip, where late is worse than lost.
 */
export type Lane = 'stream' | 'datagram';

/**
 * The size of a chunk. Every browser delivers data channel messages of this size whole, and chunks keep a large frame
 * from holding up the other lanes.
 */
export const CHUNK_BYTES = 16 * 1024;

/** The largest frame. No protocol needs more, so a sender that claims more is wrong or hostile. */
export const MAX_FRAME_BYTES = 1024 * 1024;

/** A datagram is one chunk. Larger frames take the stream, whatever their lane. */
export const MAX_DATAGRAM_BYTES = CHUNK_BYTES;

/** A label of this size precedes each frame: the version of the teacher's fault rules that its sender follows. */
export const LABEL_BYTES = 4;

/** The largest frame of each lane, with its label. */
export const MAX_BYTES_BY_LANE: { readonly [L in Lane]: number } = {
  stream: MAX_FRAME_BYTES + LABEL_BYTES,
  datagram: MAX_DATAGRAM_BYTES + LABEL_BYTES,
};

/** `sent` doesn't promise that a frame arrives; the others mean that it won't. */
export type SendOutcome = 'sent' | 'no-link' | 'overflow' | 'too-large';

/** A chunk's first byte says whether it's the last of its frame. */
const LAST = 0;
const MORE = 1;

/** Cuts a frame into chunks of up to `CHUNK_BYTES`, which share no memory with it. */
export function splitIntoChunks(frame: Uint8Array): Uint8Array[] {
  const chunks: Uint8Array[] = [];
  for (let offset = 0; offset < frame.length; offset += CHUNK_BYTES - 1) {
    const piece = frame.subarray(offset, offset + CHUNK_BYTES - 1);
    const chunk = new Uint8Array(1 + piece.length);
    chunk[0] = offset + piece.length < frame.length ? MORE : LAST;
    chunk.set(piece, 1);
    chunks.push(chunk);
  }
  return chunks;
}

/** Joins the chunks from `splitIntoChunks` into frames again. It holds at most one frame's bytes. */
export class Reassembler {
  #pieces: Uint8Array[] = [];
  #bytes = 0;

  /** Returns the frame if this chunk completes it. Never throws, and may keep a reference to the chunk. */
  accept(chunk: Uint8Array): Uint8Array | 'incomplete' | 'garbage' {
    const piece = chunk.subarray(1);
    this.#pieces.push(piece);
    this.#bytes += piece.length;
    const isGarbage = piece.length === 0 || chunk[0]! > MORE;
    if (isGarbage || this.#bytes > MAX_BYTES_BY_LANE.stream) {
      this.#joinAndReset();
      return 'garbage';
    }
    return chunk[0] === MORE ? 'incomplete' : this.#joinAndReset();
  }

  #joinAndReset(): Uint8Array {
    const pieces = this.#pieces;
    const bytes = this.#bytes;
    this.#pieces = [];
    this.#bytes = 0;
    if (pieces.length === 1) return pieces[0]!;
    const frame = new Uint8Array(bytes);
    let offset = 0;
    for (const piece of pieces) {
      frame.set(piece, offset);
      offset += piece.length;
    }
    return frame;
  }
}
