import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { SendOutcome } from '#src/node/wire/lane.ts';
import type { LinkPath } from '#src/node/wire/link-messages.ts';
import { coalesced } from '../time/coalesced.ts';
import type { Timers } from '../time/timers.ts';
import {
  type AttemptSignal,
  type CloseReason,
  type Connection,
  type ConnectionListener,
  MAX_STREAM_BACKLOG_BYTES,
  totalBytes,
} from '../webrtc/connection.ts';
import { type Caller, createCaller, handleCalls } from './calls.ts';

/** A worker has no WebRTC. So its page makes the connection, and the worker uses it through a port. */

/** How often the page tells the worker its status, while it's connecting or has bytes queued. */
const STATUS_EVERY_MS: Milliseconds = 100;

/** All bytes so far on the reliable channels: `stream` is for the node's protocols, `management` for the link. */
interface ByteCounts {
  stream: number;
  management: number;
}

/** What the worker calls in the page. */
interface PageEnd {
  signal(signal: AttemptSignal): void;
  sendStream(chunks: readonly Uint8Array[]): void;
  sendDatagram(bytes: Uint8Array): void;
  sendManagement(bytes: Uint8Array): void;
  path(reply: (path: LinkPath | null) => void): void;
  close(): void;
}

/** What the page calls in the worker. */
interface WorkerEnd extends ConnectionListener {
  /**
   * @param hasPath whether ICE has found a path
   * @param flushed how many of the bytes that the worker has sent are no longer queued in the page
   */
  status(hasPath: boolean, flushed: ByteCounts): void;
}

/**
 * The worker's proxy for the connection. Bytes count as backlog until they have left the page, so the page's queue
 * never overflows, and it never has to drop reliable data.
 */
export class RemoteConnection implements Connection {
  hasPath = false;
  readonly #call: Caller<PageEnd>;
  readonly #sentBytes: ByteCounts = { stream: 0, management: 0 };
  #flushedBytes: ByteCounts = { stream: 0, management: 0 };
  #isOpen = false;

  /** The other end of `port` has gone to `serveConnection`. */
  constructor(port: MessagePort, listener: ConnectionListener) {
    this.#call = createCaller<PageEnd>(port);
    handleCalls<WorkerEnd>(port, {
      ...listener,
      open: () => {
        this.#isOpen = true;
        listener.open();
      },
      close: (reason) => {
        this.#isOpen = false;
        port.close();
        listener.close(reason);
      },
      status: (hasPath, flushed) => {
        this.hasPath = hasPath;
        this.#flushedBytes = flushed;
      },
    });
  }

  signal(signal: AttemptSignal): void {
    this.#call('signal', signal);
  }

  sendStream(chunks: readonly Uint8Array[]): SendOutcome {
    if (!this.#isOpen) return 'no-link';
    const bytes = totalBytes(chunks);
    if (this.#sentBytes.stream - this.#flushedBytes.stream + bytes > MAX_STREAM_BACKLOG_BYTES) return 'overflow';
    this.#sentBytes.stream += bytes;
    this.#call('sendStream', chunks);
    return 'sent';
  }

  sendDatagram(bytes: Uint8Array): SendOutcome {
    if (!this.#isOpen) return 'no-link';
    // Without `slice`, posting a view would copy the whole buffer under it.
    this.#call('sendDatagram', bytes.slice());
    return 'sent';
  }

  sendManagement(bytes: Uint8Array): void {
    this.#sentBytes.management += bytes.length;
    this.#call('sendManagement', bytes.slice());
  }

  get managementBacklogBytes(): number {
    return this.#sentBytes.management - this.#flushedBytes.management;
  }

  path(): Promise<LinkPath | null> {
    return new Promise((resolve) => this.#call('path', resolve));
  }

  close(): void {
    this.#isOpen = false;
    this.#call('close');
  }
}

type QueuingConnection = Connection & { readonly streamBacklogBytes: number };

/** Makes the real connection in the page, and serves it to the `RemoteConnection` at the port's other end. */
export function serveConnection(
  port: MessagePort,
  timers: Pick<Timers, 'after'>,
  connect: (listener: ConnectionListener) => QueuingConnection,
): void {
  const call = createCaller<WorkerEnd>(port);
  const bytesFromWorker: ByteCounts = { stream: 0, management: 0 };
  let state: 'connecting' | 'open' | 'closed' = 'connecting';
  const close = (reason: CloseReason) => {
    state = 'closed';
    call('close', reason);
  };

  let connection: QueuingConnection;
  try {
    connection = connect({
      signal: (signal) => call('signal', signal),
      trying: () => call('trying'),
      open: () => {
        state = 'open';
        call('open');
      },
      message: (lane, bytes) => call('message', lane, bytes),
      close,
    });
  } catch {
    return close('failed');
  }

  // `coalesced` runs the last function once after the delay, and again for as long as it returns true.
  const sendStatusSoon = coalesced(
    timers,
    () => STATUS_EVERY_MS,
    () => {
      if (state === 'closed') return false;
      const { hasPath, streamBacklogBytes, managementBacklogBytes } = connection;
      call('status', hasPath, {
        stream: bytesFromWorker.stream - streamBacklogBytes,
        management: bytesFromWorker.management - managementBacklogBytes,
      });
      return state === 'connecting' || streamBacklogBytes + managementBacklogBytes > 0;
    },
  );
  sendStatusSoon();

  handleCalls<PageEnd>(port, {
    signal: (signal) => connection.signal(signal),
    sendStream: (chunks) => {
      bytesFromWorker.stream += totalBytes(chunks);
      connection.sendStream(chunks);
      sendStatusSoon();
    },
    sendDatagram: (bytes) => connection.sendDatagram(bytes),
    sendManagement: (bytes) => {
      bytesFromWorker.management += bytes.length;
      connection.sendManagement(bytes);
      sendStatusSoon();
    },
    path: (reply) => void connection.path().then(reply),
    close: () => connection.close(),
  });
}
