import type { SendOutcome } from '#src/node/wire/lane.ts';
import {
  type ConnectionLane,
  MAX_DATAGRAM_BACKLOG_BYTES,
  MAX_STREAM_BACKLOG_BYTES,
  totalBytes,
} from '../webrtc/connection.ts';

/** The sending half of a connection that has no data channel to count its backlog. It has a data channel's limits. */
export abstract class CountedConnection {
  protected state: 'connecting' | 'open' | 'closed' = 'connecting';
  /** By lane: the bytes that the other end hasn't taken yet. */
  readonly #backlog = { stream: 0, datagram: 0, management: 0 };

  /** Sends bytes that nobody will change. They count as backlog until `wasTaken` is called for them. */
  protected abstract carry(lane: ConnectionLane, bytes: Uint8Array): void;

  protected wasTaken(lane: ConnectionLane, byteCount: number): void {
    this.#backlog[lane] -= byteCount;
  }

  sendStream(chunks: readonly Uint8Array[]): SendOutcome {
    if (this.state !== 'open') return 'no-link';
    if (this.#backlog.stream + totalBytes(chunks) > MAX_STREAM_BACKLOG_BYTES) return 'overflow';
    for (const chunk of chunks) this.#send('stream', chunk);
    return 'sent';
  }

  sendDatagram(bytes: Uint8Array): SendOutcome {
    if (this.state !== 'open') return 'no-link';
    if (this.#backlog.datagram > MAX_DATAGRAM_BACKLOG_BYTES) return 'overflow';
    this.#send('datagram', bytes.slice());
    return 'sent';
  }

  sendManagement(bytes: Uint8Array): void {
    if (this.state === 'open') this.#send('management', bytes.slice());
  }

  get managementBacklogBytes(): number {
    return this.#backlog.management;
  }

  #send(lane: ConnectionLane, bytes: Uint8Array): void {
    this.#backlog[lane] += bytes.length;
    this.carry(lane, bytes);
  }
}
