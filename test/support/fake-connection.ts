import {
  type AttemptSignal,
  type Connection,
  type ConnectionListener,
  totalBytes,
} from '#client/platform/webrtc/connection.ts';
import type { SendOutcome } from '#src/node/wire/lane.ts';
import type { LinkPath } from '#src/node/wire/link-messages.ts';

/** A connection in which the test plays the browser: it calls the listener, finds the path and empties the queues. */
export class FakeConnection implements Connection {
  hasPath = false;
  isClosed = false;
  streamBacklogBytes = 0;
  managementBacklogBytes = 0;
  /** The types of the signals that it was given. */
  readonly signals: string[] = [];
  readonly datagrams: Uint8Array[] = [];
  readonly listener: ConnectionListener;
  readonly configuration: RTCConfiguration;

  constructor(listener: ConnectionListener, configuration: RTCConfiguration = {}) {
    this.listener = listener;
    this.configuration = configuration;
  }

  signal({ type }: AttemptSignal): void {
    this.signals.push(type);
  }

  sendStream(chunks: readonly Uint8Array[]): SendOutcome {
    this.streamBacklogBytes += totalBytes(chunks);
    return 'sent';
  }

  sendDatagram(bytes: Uint8Array): SendOutcome {
    this.datagrams.push(bytes);
    return 'sent';
  }

  sendManagement(bytes: Uint8Array): void {
    this.managementBacklogBytes += bytes.length;
  }

  path(): Promise<LinkPath | null> {
    return Promise.resolve(this.hasPath ? 'host' : null);
  }

  close(): void {
    this.isClosed = true;
    this.listener.close('closed-here');
  }
}

/** Writes down what a connection reports. A message is its lane and its length. */
export function listenerInto(heard: string[]): ConnectionListener {
  return {
    signal: ({ type }) => heard.push(type),
    trying: () => heard.push('trying'),
    open: () => heard.push('open'),
    message: (lane, bytes) => heard.push(`${lane} ${bytes.length}`),
    close: (reason) => heard.push(reason),
  };
}
