import SimplePeer, { type SimplePeerSignal } from 'simple-peer';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { SendOutcome } from '#src/node/wire/lane.ts';
import type { Path } from '#src/node/wire/link-messages.ts';
import {
  type AttemptSignal,
  type CloseReason,
  type Connection,
  type ConnectionListener,
  MAX_DATAGRAM_BACKLOG_BYTES,
  MAX_STREAM_BACKLOG_BYTES,
  type PeerNetwork,
  totalBytes,
} from './connection.ts';
import { gatherInTurn, withoutTransports } from './webkit.ts';

/** A connection over WebRTC, with a data channel for each lane. No other file knows simple-peer. */

/** The ids of the extra channels. They must be negotiated in advance, or they would replace simple-peer's own. */
const DATAGRAM_CHANNEL = 10;
const MANAGEMENT_CHANNEL = 12;

/** How much the browser may buffer: enough to fill a fast LAN, but a bye waits behind it for less than a second. */
const STREAM_HIGH_WATER_BYTES = 256 * 1024;
const STREAM_LOW_WATER_BYTES = 64 * 1024;

/**
 * Once the oldest datagram has waited this long, only a few more may queue. If both ends are slow, SCTP takes their
 * silence for packet loss and sends one packet per second: a full buffer would arrive minutes late. There must be room
 * for a few, because a busy page learns late that earlier ones have left.
 */
const STALE_MS: Milliseconds = 250;
const MAX_STALE_BACKLOG_BYTES = 4 * 1024;

/** A closing connection is destroyed after this long, because Chrome sometimes never finishes closing a channel. */
const CLOSING_LIMIT_MS: Milliseconds = 5_000;

const COLLECT_EVERY_MS: Milliseconds = 1_000;
let collectedAt = -Infinity;

/**
 * Browsers allow 500 connections, and count closed ones until they're garbage collected, even after a reload.
 * Allocating a lot of memory forces a collection.
 */
function forceGarbageCollection(): void {
  if (performance.now() - collectedAt < COLLECT_EVERY_MS) return;
  collectedAt = performance.now();
  try {
    // The buffer must be read, or the minifier removes the allocation.
    for (let i = 0; i < 8; i++) if (new ArrayBuffer(2 ** 26).byteLength === 0) return;
  } catch {
    // Running out of memory makes the browser collect, too.
  }
}

export const webRtc: PeerNetwork = {
  isAvailable: SimplePeer.WEBRTC_SUPPORT,
  attach: () => () => {},
  connectTo: () => (isCaller, configuration, listener) => new DataChannels(isCaller, configuration, listener),
};

export class DataChannels implements Connection {
  #peer: SimplePeer;
  #datagram: RTCDataChannel;
  #management: RTCDataChannel;
  #waiting = new WaitingDatagrams();
  #listener: ConnectionListener;
  #backlog: Uint8Array[] = [];
  #backlogBytes = 0;
  #reason: CloseReason = 'closed-there';
  #opened = false;
  #streamReady = false;
  #closed = false;

  /** Starts connecting at once. */
  constructor(isCaller: boolean, config: RTCConfiguration, listener: ConnectionListener) {
    this.#listener = listener;
    this.#peer = newPeer(isCaller, config);
    if (!this.#peer._pc) this.#peer = newPeer(isCaller, withoutTransports(config));
    this.#peer.getStats = answerWithoutStatistics;
    const peerConnection = this.#peer._pc;
    if (!peerConnection) {
      forceGarbageCollection();
      throw new Error('this browser makes no more connections');
    }
    if (navigator.vendor?.startsWith('Apple')) gatherInTurn(peerConnection);
    this.#datagram = peerConnection.createDataChannel('datagram', {
      negotiated: true,
      id: DATAGRAM_CHANNEL,
      ordered: false,
      maxRetransmits: 0,
    });
    this.#management = peerConnection.createDataChannel('management', {
      negotiated: true,
      id: MANAGEMENT_CHANNEL,
    });
    this.#listen(peerConnection);
  }

  signal(signal: AttemptSignal): void {
    if (this.#closed || this.#peer.destroyed) return;
    if (signal.type !== 'candidate') return this.#peer.signal(signal);
    const { candidate, sdpMid, sdpMLineIndex } = signal.candidate;
    this.#peer.signal({
      type: 'candidate',
      candidate: { candidate, sdpMid: sdpMid ?? null, sdpMLineIndex: sdpMLineIndex ?? null },
    });
  }

  sendStream(chunks: readonly Uint8Array[]): SendOutcome {
    if (!this.#opened || this.#closed) return 'no-link';
    const bytes = totalBytes(chunks);
    if (this.#backlogBytes + bytes > MAX_STREAM_BACKLOG_BYTES) return 'overflow';
    this.#backlog.push(...chunks);
    this.#backlogBytes += bytes;
    this.#drain();
    return 'sent';
  }

  sendDatagram(bytes: Uint8Array): SendOutcome {
    if (!this.#opened || this.#closed || this.#datagram.readyState !== 'open') return 'no-link';
    const { bufferedAmount } = this.#datagram;
    const now = performance.now();
    const isStale = this.#waiting.oldestMs(bufferedAmount, now) > STALE_MS;
    const limit = isStale ? MAX_STALE_BACKLOG_BYTES : MAX_DATAGRAM_BACKLOG_BYTES;
    if (bufferedAmount > limit) return 'overflow';
    this.#waiting.add(bytes.length, now);
    this.#datagram.send(bytes as Uint8Array<ArrayBuffer>);
    return 'sent';
  }

  get streamBacklogBytes(): number {
    return this.#backlogBytes;
  }

  get managementBacklogBytes(): number {
    return this.#management.bufferedAmount;
  }

  sendManagement(bytes: Uint8Array): void {
    if (this.#management.readyState === 'open') {
      this.#management.send(bytes as Uint8Array<ArrayBuffer>);
    }
  }

  get hasPath(): boolean {
    const state = this.#peer._pc?.iceConnectionState;
    return state === 'connected' || state === 'completed';
  }

  async path(): Promise<Path | null> {
    const peerConnection = this.#peer._pc;
    if (!peerConnection) return null;
    const kinds = selectedCandidateTypes(peerConnection) ?? (await candidateTypesFromStats(peerConnection));
    if (kinds.length === 0) return null;
    if (kinds.includes('relay')) return 'relay';
    // If only the other side saw an address (prflx), it was discovered from outside, just as with STUN.
    return kinds.some((kind) => kind === 'srflx' || kind === 'prflx') ? 'srflx' : 'host';
  }

  close(): void {
    if (this.#closed) return;
    this.#reason = 'closed-here';
    this.#peer.destroy();
  }

  #listen(peerConnection: RTCPeerConnection): void {
    const peer = this.#peer;
    peer.on('signal', (signal) => {
      const converted = asSignal(signal);
      if (converted) this.#listener.signal(converted);
    });
    peerConnection.addEventListener('iceconnectionstatechange', () => {
      if (peerConnection.iceConnectionState === 'checking') this.#listener.trying();
    });
    peer.on('connect', () => {
      // simple-peer polls for a channel that is stuck closing. Listening for the event instead lets idle tabs sleep.
      clearInterval(peer._closingInterval);
      this.#stream().addEventListener('closing', () => {
        setTimeout(() => peer.destroy(), CLOSING_LIMIT_MS);
      });
      this.#streamReady = true;
      this.#openIfReady();
    });
    peer.on('data', (bytes) => {
      if (typeof bytes !== 'string') this.#listener.message('stream', bytes);
    });
    peer.on('error', (error) => {
      if (this.#reason === 'closed-there') this.#reason = reasonOf(error.code);
    });
    peer.on('close', () => {
      if (this.#closed) return;
      this.#closed = true;
      this.#backlog = [];
      this.#listener.close(this.#reason);
    });
    for (const [lane, channel] of [
      ['datagram', this.#datagram],
      ['management', this.#management],
    ] as const) {
      channel.binaryType = 'arraybuffer';
      channel.onopen = () => this.#openIfReady();
      channel.onmessage = (event: MessageEvent<ArrayBuffer | string>) => {
        if (this.#closed || typeof event.data === 'string') return;
        this.#listener.message(lane, new Uint8Array(event.data));
      };
    }
  }

  #openIfReady(): void {
    const lanesOpen = this.#datagram.readyState === 'open' && this.#management.readyState === 'open';
    if (this.#opened || this.#closed || !this.#streamReady || !lanesOpen) return;
    this.#opened = true;
    const stream = this.#stream();
    stream.bufferedAmountLowThreshold = STREAM_LOW_WATER_BYTES;
    stream.addEventListener('bufferedamountlow', () => this.#drain());
    this.#listener.open();
  }

  #drain(): void {
    if (this.#closed || this.#peer.destroyed) return;
    const stream = this.#stream();
    let sent = 0;
    while (sent < this.#backlog.length && stream.readyState === 'open') {
      if (stream.bufferedAmount >= STREAM_HIGH_WATER_BYTES) break;
      const chunk = this.#backlog[sent++]!;
      this.#backlogBytes -= chunk.length;
      stream.send(chunk as Uint8Array<ArrayBuffer>);
    }
    this.#backlog.splice(0, sent);
  }

  #stream(): RTCDataChannel {
    const stream = this.#peer._channel;
    if (!stream) throw new Error('an open connection has a stream');
    return stream;
  }
}

/** If the browser refuses to make a connection, the peer has no `_pc`, and reports an error later. */
function newPeer(isCaller: boolean, config: RTCConfiguration): SimplePeer {
  const peer = new SimplePeer({ initiator: isCaller, config, objectMode: true });
  peer.on('error', () => {});
  return peer;
}

/**
 * A stub for simple-peer's `getStats`. It collects statistics for each new connection, to find addresses that we don't
 * need. One made-up candidate pair satisfies it.
 */
function answerWithoutStatistics(answer: (error: null, reports: readonly object[]) => void): void {
  answer(null, [{ id: 'in use', type: 'candidate-pair' }]);
}

/** Some browsers offer the pair in use directly, which is much cheaper than statistics. */
function selectedCandidateTypes(connection: RTCPeerConnection): string[] | undefined {
  const transport = connection.sctp?.transport.iceTransport as Partial<RTCIceTransport> | undefined;
  const pair = transport?.getSelectedCandidatePair?.();
  if (!pair?.local?.type || !pair.remote?.type) return undefined;
  return [pair.local.type, pair.remote.type];
}

interface Stats {
  readonly id: string;
  readonly type: string;
  readonly selectedCandidatePairId?: string;
  readonly localCandidateId?: string;
  readonly remoteCandidateId?: string;
  readonly candidateType?: string;
}

async function candidateTypesFromStats(connection: RTCPeerConnection): Promise<string[]> {
  const report = (await connection.getStats()) as unknown as ReadonlyMap<string, Stats>;
  const stats = [...report.values()];
  const transport = stats.find((each) => each.type === 'transport' && each.selectedCandidatePairId);
  const pair = stats.find((each) => each.id === transport?.selectedCandidatePairId);
  return stats
    .filter((each) => each.id === pair?.localCandidateId || each.id === pair?.remoteCandidateId)
    .flatMap((each) => each.candidateType ?? []);
}

/** Data channels never renegotiate, so there are only three kinds of signal. */
function asSignal(signal: SimplePeerSignal): AttemptSignal | undefined {
  if (signal.type === 'offer' || signal.type === 'answer') {
    return { type: signal.type, sdp: signal.sdp };
  }
  if (signal.type !== 'candidate') return undefined;
  const { candidate, sdpMid, sdpMLineIndex } = signal.candidate;
  return { type: 'candidate', candidate: { candidate: candidate ?? '', sdpMid, sdpMLineIndex } };
}

function reasonOf(code: string | undefined): CloseReason {
  switch (code) {
    // If a tab reloads or closes, its channel reports an error. That's a departure.
    case 'ERR_DATA_CHANNEL':
    case 'ERR_ICE_CONNECTION_CLOSED':
      return 'closed-there';
    case 'ERR_ICE_CONNECTION_FAILURE':
    case 'ERR_CONNECTION_FAILURE':
      return 'unreachable';
    default:
      return 'failed';
  }
}

interface SentDatagram {
  /** All bytes since the first datagram, including this one. */
  readonly end: number;
  readonly at: Milliseconds;
}

/** Works out how long datagrams wait in the browser's buffer, which only reports its size. */
export class WaitingDatagrams {
  #sent: SentDatagram[] = [];
  #bytes = 0;

  add(bytes: number, now: Milliseconds): void {
    this.#bytes += bytes;
    this.#sent.push({ end: this.#bytes, at: now });
  }

  /** @param buffered how many bytes are still waiting */
  oldestMs(buffered: number, now: Milliseconds): Milliseconds {
    const departed = this.#bytes - buffered;
    const first = this.#sent.findIndex(({ end }) => end > departed);
    this.#sent.splice(0, first === -1 ? this.#sent.length : first);
    return this.#sent.length === 0 ? 0 : now - this.#sent[0]!.at;
  }
}
