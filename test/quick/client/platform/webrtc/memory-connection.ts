import type { AttemptSignal, CloseReason, ConnectionListener } from '#client/platform/webrtc/connection.ts';

/** Callers, by the description that they sent. */
const callers = new Map<string, Connection>();

/** While it's full, the browser makes no more connections. */
export const browser = { isFull: false };

/**
 * Replaces a WebRTC connection where there's no browser, so that tests can check what tabs decide about their
 * links. Signals pair two ends, and messages arrive in the next microtask.
 */
export class Connection {
  readonly managementBacklogBytes = 0;
  #listener: ConnectionListener;
  #other: Connection | null = null;
  #closed = false;

  constructor(calls: boolean, _iceServers: unknown, listener: ConnectionListener) {
    if (browser.isFull) throw new Error('Cannot create so many PeerConnections');
    this.#listener = listener;
    if (!calls) return;
    const sdp = `call ${callers.size + 1}`;
    callers.set(sdp, this);
    queueMicrotask(() => listener.signal({ type: 'offer', sdp }));
  }

  signal(signal: AttemptSignal): void {
    if (signal.type === 'offer') {
      this.#other = callers.get(signal.sdp)!;
      this.#other.#other = this;
      this.#listener.signal({ type: 'answer', sdp: signal.sdp });
    } else if (signal.type === 'answer') {
      for (const end of [this, this.#other!]) end.#hear((listener) => listener.open());
    }
  }

  sendManagement(bytes: Uint8Array): void {
    const other = this.#other;
    if (other && !this.#closed) other.#hear((listener) => listener.message('management', bytes));
  }

  path(): Promise<'host'> {
    return Promise.resolve('host');
  }

  close(reason: CloseReason = 'closed-here'): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#listener.close(reason);
    queueMicrotask(() => this.#other?.close('closed-there'));
  }

  #hear(tell: (listener: ConnectionListener) => void): void {
    queueMicrotask(() => {
      if (!this.#closed) tell(this.#listener);
    });
  }
}
