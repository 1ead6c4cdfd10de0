import type { SendOutcome } from '#src/node/wire/lane.ts';
import {
  type ConnectionLane,
  MAX_DATAGRAM_BACKLOG_BYTES,
  MAX_STREAM_BACKLOG_BYTES,
  totalBytes,
} from '../webrtc/connection.ts';

/**
 * The sending half of a connection without WebRTC. It counts its own backlog, as a data channel would, and has the same
 * limits. It has three channels, or lanes: `stream` (reliable) and `datagram` (unreliable) for the node's protocols,
 * and `management` for the link's own messages.
 */
export abstract class CountedConnection {
  protected state: 'connecting' | 'open' | 'closed' = 'connecting';
  /** By lane: how many bytes have been sent, but not yet acknowledged by the other end. */
  readonly #backlogBytes = { stream: 0, datagram: 0, management: 0 };

  /** Sends bytes, which it needn't copy. They count as backlog until `acknowledge` is called for them. */
  protected abstract carry(lane: ConnectionLane, bytes: Uint8Array): void;

  protected acknowledge(lane: ConnectionLane, byteCount: number): void {
    this.#backlogBytes[lane] -= byteCount;
  }

  sendStream(chunks: readonly Uint8Array[]): SendOutcome {
    if (this.state !== 'open') return 'no-link';
    if (this.#backlogBytes.stream + totalBytes(chunks) > MAX_STREAM_BACKLOG_BYTES) return 'overflow';
    for (const chunk of chunks) this.#send('stream', chunk);
    return 'sent';
  }

  sendDatagram(bytes: Uint8Array): SendOutcome {
    if (this.state !== 'open') return 'no-link';
    if (this.#backlogBytes.datagram > MAX_DATAGRAM_BACKLOG_BYTES) return 'overflow';
    this.#send('datagram', bytes.slice());
    return 'sent';
  }

  sendManagement(bytes: Uint8Array): void {
    if (this.state === 'open') this.#send('management', bytes.slice());
  }

  get managementBacklogBytes(): number {
    return this.#backlogBytes.management;
  }

  #send(lane: ConnectionLane, bytes: Uint8Array): void {
    this.#backlogBytes[lane] += bytes.length;
    this.carry(lane, bytes);
  }
}
