import type { TraceEvent } from '../trace/event.ts';
import type { Json, Milliseconds, NodeId, RoomCode } from '../vocabulary.ts';
import type { Lane, SendOutcome } from '../wire/lane.ts';
import type { Host } from './host.ts';

/**
 * Carries whole frames between neighbours. Every transport passes one compliance suite:
 *
 * - TRANSPORT-1 A stream frame arrives once, whole and in order, while the link stays open.
 * - TRANSPORT-2 A datagram arrives whole, once or not at all.
 * - TRANSPORT-3 Received bytes share no memory with sent ones.
 * - TRANSPORT-4 `up` comes before a neighbour's first frame, `down` after its last.
 * - TRANSPORT-5 Sending without a link is an outcome, never an exception.
 * - TRANSPORT-6 After `stop` the listener is never called, and neighbours hear `down`.
 *
 * A teacher's link rules can weaken this, but only as they say.
 */
export interface Transport {
  readonly self: NodeId;
  start(listener: TransportListener): void;
  stop(): void;
  neighbours(): readonly NodeId[];
  send(to: NodeId, frame: Uint8Array, lane: Lane): SendOutcome;
}

/**
 * Gets a transport's frames and link changes. `Node` implements it. Calls come one at a time, and never from within a
 * call of the node.
 */
export interface TransportListener {
  /** The bytes belong to the listener. */
  receive(from: NodeId, frame: Uint8Array, lane: Lane): void;
  up(neighbour: NodeId): void;
  down(neighbour: NodeId, reason: string): void;
}

/** Signs in this node's name. A signature proves a message's author, whoever forwards it. Checks never throw. */
export type Signer = Pick<Host<never>, 'sign' | 'hasSigned' | 'authenticate' | 'hasAuthenticated'>;

/** What a node really signs for a protocol. A signature means nothing to another protocol, or in another room. */
export const signedText = (room: RoomCode, protocol: string, text: string): string => `${room}/${protocol} ${text}`;

/** Everything a `Node` needs from its surroundings: a browser tab, or the simulator. */
export interface Environment extends Pick<Host<never>, 'incarnation' | 'monotonic' | 'wallClock' | 'random'> {
  readonly transport: Pick<Transport, 'self' | 'neighbours' | 'send'>;

  readonly room: RoomCode;
  readonly signer: Signer;

  /** True time since 1970, or since a simulation began. Only the trace sees it. */
  trueTime(): Milliseconds;

  /** Requests one `node.wake()` at or soon after this moment, in place of the previous request. */
  wakeAt(monotonic: Milliseconds | null): void;

  /** Survives a crash. Without a disk, a crash loses everything. */
  readonly disk?: Disk;

  /**
   * Called for a protocol that this node doesn't run, if a neighbour sends a frame of it or the
   * disk has data of it. The protocol can be added later (`Node.add`).
   */
  readonly onMissingProtocol?: ((protocol: string) => void) | undefined;

  /** Gets every event of the node. Null if nobody watches, so that events cost nothing. */
  readonly trace: ((event: TraceEvent) => void) | null;
}

/** One entry of a batch. An undefined value deletes the entry. */
export interface DiskWrite {
  readonly key: string;
  readonly value: Json | undefined;
}

export interface Disk {
  /** Everything that was durable when this incarnation began. */
  load(): Iterable<readonly [key: string, value: Json]>;

  /**
   * Writes a batch atomically, and batches in order. Calls `done` once it would survive a crash, immediately or
   * later. A crash before that may keep it, or lose it along with all later batches.
   */
  write(batch: readonly DiskWrite[], done: () => void): void;
}
