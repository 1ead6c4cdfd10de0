import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Path } from '#src/node/wire/link-messages.ts';
import { randomHex } from '../random.ts';
import type {
  AttemptSignal,
  CloseReason,
  Connection,
  ConnectionLane,
  ConnectionListener,
  PeerNetwork,
} from '../webrtc/connection.ts';
import { type Caller, callerOf, handleCalls } from '../worker/calls.ts';
import { CountedConnection } from './counted-connection.ts';

/** After delivering for this long, the thread's timers, clicks and frames get their turn. */
const SLICE_MS: Milliseconds = 8;

/** One end of a connection: the name of its thread's network, and a number. */
type Address = string;

const ADDRESS = /^memory [0-9a-f]+ \d+$/;

type Packet = { readonly from: Address; readonly to: Address } & (
  | { readonly type: 'open' | 'close' }
  | { readonly type: 'data'; readonly lane: ConnectionLane; readonly bytes: Uint8Array }
  /** The receiver has taken this much, so it no longer counts as the sender's backlog. */
  | { readonly type: 'taken'; readonly lane: ConnectionLane; readonly count: number }
);

interface OtherThread {
  attached(id: NodeId, isAttached: boolean): void;
  packets(packets: readonly Packet[]): void;
}

/**
 * Connects the tabs that live in one page, such as simulated students, without WebRTC. The page and its worker each
 * have one of these, joined by a port. Tabs signal, say hello and obey the teacher's faults as on any other connection.
 * INPAGE-1 to INPAGE-4 are in the platform's README.md.
 */
export class InPageNetwork {
  readonly #prefix = `memory ${randomHex(4)} `;
  readonly #nextTask: () => Promise<void>;
  readonly #tabsHere = new Set<NodeId>();
  readonly #tabsThere = new Set<NodeId>();
  readonly #ends = new Map<Address, (packet: Packet) => void>();
  #endsMade = 0;
  #otherThread: Caller<OtherThread> | null = null;
  /** These overtake the others, as datagrams do on a real link, so that a busy board doesn't hold up heartbeats. */
  readonly #urgent: Packet[] = [];
  readonly #inOrder: Packet[] = [];
  readonly #outgoing: Packet[] = [];
  #isDelivering = false;

  /** @param nextTask resolves once the thread has been free for other work */
  constructor(nextTask: () => Promise<void>) {
    this.#nextTask = nextTask;
  }

  /** @param port its other end goes to the other thread's network, which replaces any earlier one */
  join(port: MessagePort): void {
    this.#tabsThere.clear();
    this.#otherThread = callerOf<OtherThread>(port);
    handleCalls<OtherThread>(port, {
      attached: (id, isAttached) => (isAttached ? this.#tabsThere.add(id) : this.#tabsThere.delete(id)),
      // A packet for an earlier thread belongs to neither side, and would go back and forth for ever.
      packets: (packets) => packets.forEach((packet) => this.#isHere(packet.to) && this.#send(packet)),
    });
    for (const id of this.#tabsHere) this.#otherThread('attached', id, true);
  }

  /** Reaches the tabs of this page in memory, and all others through `outside`. */
  before(outside: PeerNetwork): PeerNetwork {
    return {
      isAvailable: true,
      attach: (id) => this.#attach(id),
      connectTo: (peer) =>
        this.#tabsHere.has(peer) || this.#tabsThere.has(peer)
          ? (isCaller, _configuration, listener) => this.#connect(isCaller, listener)
          : outside.connectTo(peer),
    };
  }

  #attach(id: NodeId): Cancel {
    this.#tabsHere.add(id);
    this.#otherThread?.('attached', id, true);
    return () => {
      this.#tabsHere.delete(id);
      this.#otherThread?.('attached', id, false);
    };
  }

  #connect(isCaller: boolean, listener: ConnectionListener): Connection {
    const address = this.#prefix + ++this.#endsMade;
    const connection = new MemoryConnection(address, (packet) => this.#send(packet), {
      ...listener,
      close: (reason) => {
        this.#ends.delete(address);
        listener.close(reason);
      },
    });
    this.#ends.set(address, (packet) => connection.receive(packet));
    // The caller of `connect` must have its connection before it hears from it.
    if (isCaller) queueMicrotask(() => this.#ends.has(address) && listener.signal({ type: 'offer', sdp: address }));
    return connection;
  }

  #isHere(address: Address): boolean {
    return address.startsWith(this.#prefix);
  }

  #send(packet: Packet): void {
    if (!this.#isHere(packet.to)) this.#outgoing.push(packet);
    else if (packet.type === 'taken') return this.#ends.get(packet.to)?.(packet);
    else (isUrgent(packet) ? this.#urgent : this.#inOrder).push(packet);
    this.#deliverSoon();
  }

  #deliverSoon(): void {
    if (this.#isDelivering) return;
    this.#isDelivering = true;
    void this.#nextTask().then(() => this.#deliver());
  }

  #deliver(): void {
    try {
      const until = performance.now() + SLICE_MS;
      do {
        const packet = this.#urgent.shift() ?? this.#inOrder.shift();
        if (packet === undefined) break;
        this.#ends.get(packet.to)?.(packet);
      } while (performance.now() < until);
    } finally {
      // One tab's error mustn't stop the others' packets.
      const outgoing = this.#outgoing.splice(0);
      if (outgoing.length > 0) this.#otherThread?.('packets', outgoing);
      this.#isDelivering = false;
      if (this.#urgent.length + this.#inOrder.length > 0) this.#deliverSoon();
    }
  }
}

const isUrgent = (packet: Packet): boolean =>
  packet.type === 'open' || (packet.type === 'data' && packet.lane === 'datagram');

/** The offer and the answer each carry their end's address. The caller opens once it has the answer, and says so. */
class MemoryConnection extends CountedConnection implements Connection {
  readonly hasPath = true;
  readonly #address: Address;
  readonly #post: (packet: Packet) => void;
  readonly #listener: ConnectionListener;
  #peer: Address | null = null;

  constructor(address: Address, post: (packet: Packet) => void, listener: ConnectionListener) {
    super();
    this.#address = address;
    this.#post = post;
    this.#listener = listener;
  }

  signal(signal: AttemptSignal): void {
    if (signal.type === 'candidate' || this.#peer !== null || this.state === 'closed') return;
    // The other end didn't know yet that this tab lives here, and has used WebRTC. Its next attempt won't.
    if (!ADDRESS.test(signal.sdp)) return this.#end('failed');
    this.#peer = signal.sdp;
    if (signal.type === 'offer') return this.#listener.signal({ type: 'answer', sdp: this.#address });
    for (const to of [this.#peer, this.#address]) this.#post({ type: 'open', from: this.#address, to });
  }

  receive(packet: Packet): void {
    switch (packet.type) {
      case 'open':
        this.state = 'open';
        return this.#listener.open();
      case 'close':
        return this.#end('closed-there');
      case 'taken':
        return this.wasTaken(packet.lane, packet.count);
      case 'data': {
        const { from, lane, bytes } = packet;
        this.#post({ type: 'taken', from: this.#address, to: from, lane, count: bytes.length });
        this.#listener.message(lane, bytes);
      }
    }
  }

  path(): Promise<Path> {
    return Promise.resolve('memory');
  }

  close(): void {
    if (this.state === 'closed') return;
    if (this.#peer !== null) this.#post({ type: 'close', from: this.#address, to: this.#peer });
    this.#end('closed-here');
  }

  protected carry(lane: ConnectionLane, bytes: Uint8Array): void {
    this.#post({ type: 'data', from: this.#address, to: this.#peer!, lane, bytes });
  }

  #end(reason: CloseReason): void {
    this.state = 'closed';
    this.#listener.close(reason);
  }
}
