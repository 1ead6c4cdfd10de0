import { MonotonicClock, WallClock } from '../node/clocks/machine-clocks.ts';
import type { MemoryTransport } from '../node/network/memory-network.ts';
import type { Disk, DiskWrite, TransportListener } from '../node/runtime/environment.ts';
import type { Cancel } from '../node/runtime/host.ts';
import { Node } from '../node/runtime/node.ts';
import type { TraceEvent } from '../node/trace/event.ts';
import { type Incarnation, type Json, type Milliseconds, type NodeId, parseRoomCode } from '../node/vocabulary.ts';
import { copyJson } from '../node/wire/schema.ts';
import type { Random } from '../node/runtime/random.ts';
import { simulatedSigner } from './signer.ts';
import type { VirtualTime } from './virtual-time.ts';

/** The code of the room that all simulated nodes are in. Any valid code would do. */
export const ROOM = parseRoomCode('ACDEFG')!;

/**
 * The probability that a restarted node is already running when its protocols are added, like a reloaded browser tab
 * that hasn't fetched all of its code yet.
 */
const LATE_PROTOCOLS_PROBABILITY = 0.5;

export interface MachineOptions<Protocols> {
  /** Adds the protocols to each new incarnation of the node. */
  readonly protocols: (node: Node, incarnation: Incarnation) => Protocols;
  /** The longest that a write to the disk takes. Null means that there's no disk, and a crash forgets everything. */
  readonly maxWriteMs: number | null;
  readonly trace: ((event: TraceEvent) => void) | null;
  readonly onLinkDown: (neighbour: NodeId) => void;
  readonly onCrash: () => void;
}

/**
 * One simulated computer. Its clocks and its disk outlive a crash. Each restart creates a new `Node`, with the next
 * incarnation number.
 */
export class Machine<Protocols> {
  readonly id: NodeId;
  readonly transport: MemoryTransport;
  readonly monotonic: MonotonicClock;
  readonly wallClock: WallClock;
  /** The node of the newest incarnation. `start` sets it. */
  node!: Node;
  /** Whatever `options.protocols` returned for that incarnation. */
  protocols!: Protocols;
  incarnation: Incarnation = 0;
  #state: 'up' | 'paused' | 'down' = 'down';
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #disk: MemoryDisk | undefined;
  readonly #options: MachineOptions<Protocols>;
  #cancelWake: Cancel = () => {};

  constructor(transport: MemoryTransport, time: VirtualTime, random: Random, options: MachineOptions<Protocols>) {
    const { maxWriteMs } = options;
    this.id = transport.self;
    this.transport = transport;
    this.#time = time;
    this.#random = random;
    this.#options = options;
    this.monotonic = new MonotonicClock(time.now);
    this.wallClock = new WallClock(time.now);
    this.#disk = maxWriteMs === null ? undefined : new MemoryDisk(time, random.fork('disk'), maxWriteMs);
  }

  get isRunning(): boolean {
    return this.#state === 'up';
  }

  get isRunningOrPaused(): boolean {
    return this.#state !== 'down';
  }

  start(): void {
    this.incarnation += 1;
    this.#state = 'up';
    const { incarnation } = this;
    const options = this.#options;
    const random = incarnation === 1 ? this.#random : this.#random.fork(`life ${incarnation}`);
    const node = this.#createNode(random);
    this.node = node;
    // `extend` lets the callback add protocols, even to a running node, and starts them together.
    const addProtocols = () =>
      node.extend(() => {
        this.protocols = options.protocols(node, incarnation);
      });
    const addsProtocolsLate = incarnation > 1 && random.fork('joins late').next() < LATE_PROTOCOLS_PROBABILITY;
    if (!addsProtocolsLate) addProtocols();
    this.transport.start(transportListenerFor(node, options.onLinkDown));
    node.start();
    if (addsProtocolsLate) addProtocols();
  }

  pause(): void {
    if (this.#state !== 'up') return;
    this.#state = 'paused';
    this.node.pause();
  }

  resume(): void {
    if (this.#state !== 'paused') return;
    this.#state = 'up';
    this.node.resume();
  }

  /** Stops the node at once. As with a real crash, its links stay open, so its neighbours aren't notified. */
  crash(): void {
    if (this.#state === 'down') return;
    this.#state = 'down';
    this.node.crash();
    this.#disk?.crash();
    this.#options.onCrash();
  }

  /**
   * Closes the old incarnation's links, which the cluster opens again, and starts the next incarnation. Does nothing,
   * and returns false, unless the node has crashed.
   */
  restart(keepDisk: boolean): boolean {
    if (this.#state !== 'down') return false;
    if (!keepDisk) this.#disk?.wipe();
    this.transport.stop();
    this.start();
    return true;
  }

  /** Makes both clocks run fast or slow, in parts per million. The node is woken, so that it reschedules its timers. */
  drift(ppm: number): void {
    this.monotonic.setRatePpm(ppm);
    this.wallClock.setDriftPpm(ppm);
    if (this.#state === 'up') this.node.wake();
  }

  #createNode(random: Random): Node {
    const { monotonic, transport } = this;
    const time = this.#time;
    const disk = this.#disk;
    this.#cancelWake();
    const node: Node = new Node({
      transport,
      incarnation: this.incarnation,
      room: ROOM,
      signer: simulatedSigner(this.id),
      monotonic: monotonic.now,
      wallClock: this.wallClock.now,
      // The simulator's own time, which neither drifts nor jumps.
      trueTime: time.now,
      random: random.next,
      wakeAt: (monotonicDeadline) => {
        this.#cancelWake();
        this.#cancelWake =
          monotonicDeadline === null
            ? () => {}
            : time.cancellableAt(monotonic.trueTimeOf(monotonicDeadline), () => node.wake());
      },
      trace: this.#options.trace,
      ...(disk && { disk }),
    });
    return node;
  }
}

/** Passes a transport's events to one incarnation, except the closing of links that an earlier one had opened. */
function transportListenerFor(node: Node, onLinkDown: (neighbour: NodeId) => void): TransportListener {
  const openLinks = new Set<NodeId>();
  return {
    receive: (from, frame) => node.receive(from, frame),
    up: (neighbour) => {
      openLinks.add(neighbour);
      node.up(neighbour);
    },
    down: (neighbour, reason) => {
      if (!openLinks.delete(neighbour)) return;
      node.down(neighbour, reason);
      onLinkDown(neighbour);
    },
  };
}

interface PendingWrite {
  readonly batch: readonly DiskWrite[];
  readonly done: () => void;
}

/** A simulated disk. Writes become durable in order, after a random delay. A crash may lose those that aren't yet. */
export class MemoryDisk implements Disk {
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #maxWriteMs: Milliseconds;
  readonly #durable = new Map<string, Json>();
  #pending: PendingWrite[] = [];
  /** When the last write will be durable. The next write must not overtake it. */
  #busyUntil: Milliseconds = 0;

  constructor(time: VirtualTime, random: Random, maxWriteMs: Milliseconds) {
    this.#time = time;
    this.#random = random;
    this.#maxWriteMs = maxWriteMs;
  }

  load(): Iterable<readonly [string, Json]> {
    return [...this.#durable].map(([key, value]) => [key, copyJson(value)] as const);
  }

  write(batch: readonly DiskWrite[], done: () => void): void {
    const write = { batch, done };
    this.#pending.push(write);
    const durableAt = this.#time.now() + this.#random.next() * this.#maxWriteMs;
    this.#busyUntil = Math.max(this.#busyUntil, durableAt);
    this.#time.at(this.#busyUntil, () => {
      // After a crash, this write is no longer pending: the crash has kept it or lost it.
      if (this.#pending[0] !== write) return;
      this.#pending.shift();
      this.#apply(batch);
      done();
    });
  }

  /** The oldest pending writes survive, a random number of them. The others are lost. */
  crash(): void {
    const survivorCount = this.#random.below(this.#pending.length + 1);
    for (const { batch } of this.#pending.slice(0, survivorCount)) this.#apply(batch);
    this.#pending = [];
  }

  wipe(): void {
    this.#pending = [];
    this.#durable.clear();
  }

  #apply(batch: readonly DiskWrite[]): void {
    for (const { key, value } of batch) {
      if (value === undefined) this.#durable.delete(key);
      else this.#durable.set(key, value);
    }
  }
}
