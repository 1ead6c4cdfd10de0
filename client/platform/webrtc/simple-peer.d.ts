/** The part of simple-peer 9.11 that we use, including three private fields. */
declare module 'simple-peer' {
  export interface SimplePeerOptions {
    initiator: boolean;
    config: RTCConfiguration;
    /** Keeps each channel message a separate `data` event. */
    objectMode: true;
  }

  export type SimplePeerSignal =
    | { type: 'offer' | 'answer'; sdp: string }
    | { type: 'candidate'; candidate: RTCIceCandidateInit }
    | { type: 'renegotiate' }
    | { type: 'transceiverRequest' };

  export default class SimplePeer {
    static readonly WEBRTC_SUPPORT: boolean;
    constructor(options: SimplePeerOptions);
    readonly destroyed: boolean;
    /** Null once destroyed. */
    readonly _pc: RTCPeerConnection | null;
    /** The data channel that simple-peer opens itself. The side that answers has none until the caller's arrives. */
    readonly _channel: RTCDataChannel | null;
    /** The timer with which simple-peer polls whether its channel is stuck while closing. */
    readonly _closingInterval: ReturnType<typeof setInterval> | undefined;
    /** simple-peer calls this when a connection opens, only to find out the addresses in use. */
    getStats(answer: (error: Error | null, reports: readonly object[]) => void): void;
    signal(signal: SimplePeerSignal): void;
    destroy(error?: Error): void;
    on(event: 'signal', listener: (signal: SimplePeerSignal) => void): this;
    on(event: 'connect', listener: () => void): this;
    on(event: 'data', listener: (bytes: Uint8Array | string) => void): this;
    on(event: 'close', listener: () => void): this;
    on(event: 'error', listener: (error: Error & { code?: string }) => void): this;
  }
}
