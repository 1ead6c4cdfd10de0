import type { DropReason } from '../trace/event.ts';
import type { Json, NodeId } from '../vocabulary.ts';
import { encodeBody, encodedBytes, encodeFrame } from '../wire/frame.ts';
import { copyJson, isJson } from '../wire/schema.ts';
import { MAX_DATAGRAM_BYTES } from '../wire/lane.ts';
import type { Disk, DiskWrite, Environment } from './environment.ts';
import type { Detail, ProtocolDisk } from './host.ts';
import type { HostedProtocol } from './inbox.ts';
import type { Stamper } from './stamper.ts';

/**
 * The sending side of a node, and its stable storage. They're in one file because a message may only leave once the
 * state that it reveals is on the disk (the output commit rule). A step is the handling of one input, such as a message
 * or due timers, from start to end.
 */

/** How many bytes of messages may wait for the disk. If it hangs, further messages are dropped. */
export const MAX_HELD_BYTES = 32 * 1024 * 1024;

/** The memory that a queued message takes besides its content, roughly. */
export const MESSAGE_OVERHEAD_BYTES = 256;

/** An output of a step that others will see: a message, or a callback that a protocol gave to `whenDurable`. */
interface Output {
  readonly bytes: number;
  readonly release: () => void;
  /** The number of the write that must be durable first. Set when the step has ended. */
  afterWrite: number;
}

/**
 * Sends a node's messages. Everything that a step stores becomes one write, and its messages only leave when that
 * write is durable. There is one queue for the node, not one for each link: a later step may have read what an earlier
 * one stored, so its messages depend on that write too, wherever they go.
 */
export class Outbox {
  readonly store: StableStore;
  readonly #environment: Environment;
  /** The node's logical clocks. `tick` advances them, `emit` adds an event to the trace, and `record` does both. */
  readonly #stamper: Stamper;
  #messageCount = 0;
  /** The outputs of the step that is running. When it ends, they move to `#waiting`. */
  #currentOutputs: Output[] = [];
  readonly #waiting: Output[] = [];
  /** The size of all outputs that have not been released yet. */
  #heldBytes = 0;
  /** The numbers of the last write that was given to the disk, and of the last one that it has confirmed. */
  #lastWrite = 0;
  #lastDurable = 0;
  /** The highest reserved Lamport time (see `#reserveLamportTimes`), and the highest whose reservation is durable. */
  #lamportCeiling = 0;
  #durableLamportCeiling = Infinity;
  #isInStep = false;
  #isReleasing = false;
  #isPaused = false;
  #hasEnded = false;

  constructor(environment: Environment, stamper: Stamper) {
    const { disk } = environment;
    this.#environment = environment;
    this.#stamper = stamper;
    this.store = new StableStore(disk);
    if (disk === undefined) return;
    this.#lamportCeiling = this.#durableLamportCeiling = Number(this.store.get(LAMPORT_KEY) ?? 0);
    stamper.startAt(this.#lamportCeiling);
  }

  /**
   * Runs `action` as one step: what it stores becomes one write, and its messages wait for that write. A nested step is
   * part of the outer one.
   */
  run(action: () => void): void {
    if (this.#isInStep) return action();
    this.#isInStep = true;
    try {
      action();
      this.#flush();
    } finally {
      this.#isInStep = false;
    }
    this.#release();
  }

  /**
   * Encodes the message immediately, so the protocol can change its object afterwards. Each message makes exactly one
   * trace event when it leaves: `send`, or `drop` with the transport's reason.
   *
   * @param hosted the protocol that sends
   * @param detail is added to the `send` event, and isn't sent
   */
  send(hosted: HostedProtocol, to: NodeId, message: unknown, detail?: Detail): void {
    if (!this.#isInStep) return this.run(() => this.send(hosted, to, message, detail));
    const body = encodeBody(message);
    const kind = this.#stamper.isTraced ? kindOf(message) : '';
    this.#enqueue(hosted, to, body.length, () => this.#transmit(hosted, to, body, kind, detail));
  }

  /** While the node is paused, nothing is released, even if its write becomes durable. */
  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#release();
  }

  end(): void {
    this.#hasEnded = true;
    this.#waiting.length = 0;
  }

  /** A protocol's own part of the store: its keys are prefixed with its name. */
  diskFor(hosted: () => HostedProtocol): ProtocolDisk {
    const store = this.store;
    const fullKey = (key: string) => `${hosted().name}/${key}`;
    const mutate = (action: () => void) => {
      if (!this.#hasEnded) this.run(action);
    };
    return {
      get: (key) => store.get(fullKey(key)),
      put: (key, value) => mutate(() => store.put(fullKey(key), value)),
      delete: (key) => mutate(() => store.delete(fullKey(key))),
      keys: () => store.keys(fullKey('')).map((key) => key.slice(fullKey('').length)),
      whenDurable: (callback) => {
        const { self } = this.#environment.transport;
        let isQueued = false;
        // The callback waits in the same queue as messages, like one of 0 bytes to this node itself.
        mutate(() => (isQueued = this.#enqueue(hosted(), self, 0, () => this.run(callback))));
        return isQueued;
      },
    };
  }

  /** Holds an output back until the step's write is durable. Returns false, and drops it, if too much waits already. */
  #enqueue(hosted: HostedProtocol, to: NodeId, bytes: number, release: () => void): boolean {
    const heldBytes = this.#heldBytes + bytes + MESSAGE_OVERHEAD_BYTES;
    if (heldBytes > MAX_HELD_BYTES) {
      this.#stamper.tick();
      this.#recordDrop(hosted, to, 'overflow');
      return false;
    }
    this.#heldBytes = heldBytes;
    this.#currentOutputs.push({ bytes, release, afterWrite: 0 });
    return true;
  }

  #transmit(hosted: HostedProtocol, to: NodeId, body: Uint8Array, kind: string, detail?: Detail): void {
    const environment = this.#environment;
    const stamper = this.#stamper;
    const { transport, incarnation, room } = environment;
    const { name: protocol, version: protocolVersion, counters } = hosted;
    const { self: sender } = transport;

    stamper.tick();
    this.#messageCount += 1;
    const message = this.#messageCount;
    const { lamport } = stamper;
    const header = { sender, incarnation, protocol, protocolVersion, message, lamport };
    const frame = encodeFrame(room, header, stamper.vector, body);
    if (frame === undefined) return this.#recordDrop(hosted, to, 'too-large');

    const bytes = frame.length;
    // A frame that is too large for a datagram takes the reliable stream, whichever the protocol prefers.
    const lane = bytes > MAX_DATAGRAM_BYTES ? 'stream' : hosted.lane;
    const outcome = transport.send(to, frame, lane);
    if (outcome !== 'sent') return this.#recordDrop(hosted, to, outcome);
    counters.sent(bytes);
    if (stamper.isTraced) stamper.emit({ type: 'send', to, protocol, kind, message, bytes, ...(detail && { detail }) });
  }

  #recordDrop(hosted: HostedProtocol, to: NodeId, reason: DropReason): void {
    hosted.counters.drop(reason);
    this.#stamper.emit({ type: 'drop', peer: to, protocol: hosted.name, reason });
  }

  /** Ends a step: gives its changes to the disk as one write, and queues its outputs behind that write. */
  #flush(): void {
    if (this.#hasEnded) return;
    this.#reserveLamportTimes();
    const changes = this.store.takeWrite();
    if (changes !== null) {
      this.#lastWrite += 1;
      this.#write(this.#lastWrite, changes.writes);
      const { writes, bytes } = changes;
      this.#stamper.record({ type: 'store', write: this.#lastWrite, entries: writes.length, bytes });
    }
    for (const output of this.#currentOutputs) {
      output.afterWrite = this.#lastWrite;
      this.#waiting.push(output);
    }
    this.#currentOutputs = [];
  }

  #write(writeNumber: number, writes: readonly DiskWrite[]): void {
    const { disk } = this.#environment;
    const lamportCeiling = this.#lamportCeiling;
    // Without a disk there's nothing to wait for.
    if (disk === undefined) this.#lastDurable = writeNumber;
    disk?.write(writes, () => {
      if (this.#hasEnded) return;
      this.#lastDurable = writeNumber;
      this.#durableLamportCeiling = lamportCeiling;
      this.#release();
    });
  }

  /** Releases the waiting outputs in order, as far as their writes are durable. */
  #release(): void {
    const waiting = this.#waiting;
    if (waiting.length === 0 || this.#isInStep || this.#isReleasing || this.#isPaused) return;
    this.#isReleasing = true;
    let releaseCount = 0;
    try {
      while (
        releaseCount < waiting.length &&
        waiting[releaseCount]!.afterWrite <= this.#lastDurable &&
        this.#isTimeReserved()
      ) {
        const output = waiting[releaseCount++]!;
        this.#heldBytes -= output.bytes + MESSAGE_OVERHEAD_BYTES;
        output.release();
      }
    } finally {
      this.#isReleasing = false;
      waiting.splice(0, releaseCount);
    }
  }

  /** Whether the next message's Lamport time is within the durable reservation. If it isn't, the message must wait. */
  #isTimeReserved(): boolean {
    if (this.#stamper.lamport < this.#durableLamportCeiling) return true;
    // Many messages left at once, and used up the reservation.
    if (this.#stamper.lamport >= this.#lamportCeiling) this.#flush();
    return this.#stamper.lamport < this.#durableLamportCeiling;
  }

  /**
   * Keeps the Lamport clock from falling after a restart, without a write for every event: stores a ceiling ahead of
   * the clock. After a restart, the clock begins at that ceiling.
   */
  #reserveLamportTimes(): void {
    const { lamport } = this.#stamper;
    const headroom = Math.max(MIN_LAMPORT_RESERVATION, Math.floor(lamport * RESERVED_SHARE));
    if (this.#environment.disk === undefined || lamport + headroom / 2 < this.#lamportCeiling) return;
    this.#lamportCeiling = lamport + headroom;
    this.store.put(LAMPORT_KEY, this.#lamportCeiling);
  }
}

/** The Lamport clock's ceiling is stored under this key. No protocol's key begins with a slash. */
const LAMPORT_KEY = '/lamport';

/** The fewest Lamport times that one write reserves. A busy node uses a thousand a second, out of 2^53. */
export const MIN_LAMPORT_RESERVATION = 100_000;

/**
 * A write reserves this share of the clock's value, if that's more than the minimum. Otherwise a hostile peer could
 * push the clock forward faster than the disk can reserve times.
 */
const RESERVED_SHARE = 1 / 64;

/** A message's `type` field, for the trace. Empty if it has none. */
function kindOf(message: unknown): string {
  const hasType = typeof message === 'object' && message !== null && 'type' in message;
  return hasType && typeof message.type === 'string' ? message.type : '';
}

/** Enough for a key of a few words and node ids. */
export const MAX_KEY_LENGTH = 200;

/** The largest entry of the store, key included. It equals the largest frame. */
export const MAX_VALUE_BYTES = 1024 * 1024;

/** The store's limits: enough for a lesson's Raft log and shared whiteboard, and far below any browser's quota. */
export const MAX_ENTRIES = 10_000;
export const MAX_STORED_BYTES = 64 * 1024 * 1024;

interface StoredValue {
  readonly value: Json;
  readonly bytes: number;
}

/** Mirrors a node's disk in memory, and tracks the changes that aren't written yet. Values are copied in and out. */
export class StableStore {
  readonly #entries = new Map<string, StoredValue>();
  /** For each key changed since the last write, the size of that change in bytes. */
  #changes = new Map<string, number>();
  #bytes = 0;

  constructor(disk: Disk | undefined) {
    for (const [key, value] of disk?.load() ?? []) this.#set(key, value, encodedBytes(value));
  }

  get(key: string): Json | undefined {
    const entry = this.#entries.get(key);
    return entry && copyJson(entry.value);
  }

  /** Keys that begin with `prefix`, in the order they were first put. */
  keys(prefix: string): string[] {
    return [...this.#entries.keys()].filter((key) => key.startsWith(prefix));
  }

  /** Throws at a limit: a protocol that stores without end has a bug. */
  put(key: string, value: Json): void {
    if (key.length > MAX_KEY_LENGTH) throw new RangeError(`a key of ${key.length} characters`);
    if (!isJson(value)) throw new TypeError(`${key}: only plain JSON can be stored`);
    this.#changes.set(key, this.#set(key, copyJson(value), encodedBytes(value)));
  }

  delete(key: string): void {
    const entry = this.#entries.get(key);
    if (entry === undefined) return;
    this.#entries.delete(key);
    this.#bytes -= entry.bytes;
    this.#changes.set(key, key.length);
  }

  /** Returns the changes since the last call, for the disk. Null if there are none. */
  takeWrite(): { readonly writes: readonly DiskWrite[]; readonly bytes: number } | null {
    if (this.#changes.size === 0) return null;
    const writes = Array.from(this.#changes.keys(), (key) => ({
      key,
      value: this.#entries.get(key)?.value,
    }));
    const bytes = [...this.#changes.values()].reduce((sum, size) => sum + size, 0);
    this.#changes = new Map();
    return { writes, bytes };
  }

  /** Returns the entry's size in bytes. */
  #set(key: string, value: Json, valueBytes: number): number {
    const previous = this.#entries.get(key);
    const bytes = key.length + valueBytes;
    const total = this.#bytes + bytes - (previous?.bytes ?? 0);
    if (bytes > MAX_VALUE_BYTES) throw new RangeError(`${key}: a value of ${bytes} bytes`);
    if (total > MAX_STORED_BYTES) throw new RangeError(`more than ${MAX_STORED_BYTES} bytes stored`);
    if (previous === undefined && this.#entries.size === MAX_ENTRIES)
      throw new RangeError(`more than ${MAX_ENTRIES} entries stored`);
    this.#entries.set(key, { value, bytes });
    this.#bytes = total;
    return bytes;
  }
}
