import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { SendOutcome } from '#src/node/wire/lane.ts';
import type { Path } from '#src/node/wire/link-messages.ts';
import { coalesced, type Timers } from '../time/timers.ts';
import {
  type AttemptSignal,
  type CloseReason,
  type Connection,
  type ConnectionListener,
  MAX_STREAM_BACKLOG_BYTES,
  totalBytes,
} from '../webrtc/connection.ts';
import { type Caller, callerOf, handleCalls } from './calls.ts';

/** A worker has no WebRTC. So its page makes the connection, and the worker uses it through a port. */

/** How soon the worker learns that a queue has drained, or that a path is found. */
const STATUS_EVERY_MS: Milliseconds = 100;

/** Bytes since the connection began, by reliable lane. */
interface Counts {
  stream: number;
  management: number;
}

interface PageEnd {
  signal(signal: AttemptSignal): void;
  sendStream(chunks: readonly Uint8Array[]): void;
  sendDatagram(bytes: Uint8Array): void;
  sendManagement(bytes: Uint8Array): void;
  path(reply: (path: Path | null) => void): void;
  close(): void;
}

interface WorkerEnd extends ConnectionListener {
  /** @param departed how much of what the worker has sent is no longer waiting in the page */
  status(hasPath: boolean, departed: Counts): void;
}

/** The worker's end. It never has more on its way than the page's connection can queue. */
export class RemoteConnection implements Connection {
  hasPath = false;
  readonly #call: Caller<PageEnd>;
  readonly #sent: Counts = { stream: 0, management: 0 };
  #departed: Counts = { stream: 0, management: 0 };
  #isOpen = false;

  /** @param port its other end has gone to `serveConnection` */
  constructor(port: MessagePort, listener: ConnectionListener) {
    this.#call = callerOf<PageEnd>(port);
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
      status: (hasPath, departed) => {
        this.hasPath = hasPath;
        this.#departed = departed;
      },
    });
  }

  signal(signal: AttemptSignal): void {
    this.#call('signal', signal);
  }

  sendStream(chunks: readonly Uint8Array[]): SendOutcome {
    if (!this.#isOpen) return 'no-link';
    const bytes = totalBytes(chunks);
    if (this.#sent.stream - this.#departed.stream + bytes > MAX_STREAM_BACKLOG_BYTES) return 'overflow';
    this.#sent.stream += bytes;
    this.#call('sendStream', chunks);
    return 'sent';
  }

  sendDatagram(bytes: Uint8Array): SendOutcome {
    if (!this.#isOpen) return 'no-link';
    // Of a view, the whole buffer would be copied.
    this.#call('sendDatagram', bytes.slice());
    return 'sent';
  }

  sendManagement(bytes: Uint8Array): void {
    this.#sent.management += bytes.length;
    this.#call('sendManagement', bytes.slice());
  }

  get managementBacklogBytes(): number {
    return this.#sent.management - this.#departed.management;
  }

  path(): Promise<Path | null> {
    return new Promise((resolve) => this.#call('path', resolve));
  }

  close(): void {
    this.#isOpen = false;
    this.#call('close');
  }
}

type QueuingConnection = Connection & { readonly streamBacklogBytes: number };

/** The page's end. */
export function serveConnection(
  port: MessagePort,
  timers: Pick<Timers, 'after'>,
  connect: (listener: ConnectionListener) => QueuingConnection,
): void {
  const call = callerOf<WorkerEnd>(port);
  const received: Counts = { stream: 0, management: 0 };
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

  const sendStatusSoon = coalesced(
    timers,
    () => STATUS_EVERY_MS,
    () => {
      if (state === 'closed') return false;
      const { hasPath, streamBacklogBytes, managementBacklogBytes } = connection;
      call('status', hasPath, {
        stream: received.stream - streamBacklogBytes,
        management: received.management - managementBacklogBytes,
      });
      return state === 'connecting' || streamBacklogBytes + managementBacklogBytes > 0;
    },
  );
  sendStatusSoon();

  handleCalls<PageEnd>(port, {
    signal: (signal) => connection.signal(signal),
    sendStream: (chunks) => {
      received.stream += totalBytes(chunks);
      connection.sendStream(chunks);
      sendStatusSoon();
    },
    sendDatagram: (bytes) => connection.sendDatagram(bytes),
    sendManagement: (bytes) => {
      received.management += bytes.length;
      connection.sendManagement(bytes);
      sendStatusSoon();
    },
    path: (reply) => void connection.path().then(reply),
    close: () => connection.close(),
  });
}
