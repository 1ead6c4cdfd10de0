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

export const ROOM = parseRoomCode('ACDEFG')!;

/**
 * The share of restarted nodes that add some protocols late, like a reloaded tab that runs before it has fetched all of
 * them.
 */
const LATE_SHARE = 0.5;

export interface MachineOptions<Protocols> {
  readonly protocols: (node: Node, incarnation: Incarnation) => Protocols;
  /** The longest that a write to the disk takes. Null means that there's no disk, and a crash forgets everything. */
  readonly maxWriteMs: number | null;
  readonly trace: ((event: TraceEvent) => void) | null;
  readonly onLinkDown: (neighbour: NodeId) => void;
  readonly onCrash: () => void;
}

/** One computer: its clocks, its disk, and the incarnations of its node. */
export class Machine<Protocols> {
  readonly id: NodeId;
  readonly transport: MemoryTransport;
  readonly monotonic: MonotonicClock;
  readonly wall: WallClock;
  node!: Node;
  protocols!: Protocols;
  incarnation: Incarnation = 0;
  private state: 'up' | 'paused' | 'down' = 'down';
  private readonly time: VirtualTime;
  private readonly random: Random;
  private readonly disk: MemoryDisk | undefined;
  private readonly options: MachineOptions<Protocols>;
  private cancelWake: Cancel = () => {};

  constructor(transport: MemoryTransport, time: VirtualTime, random: Random, options: MachineOptions<Protocols>) {
    const { maxWriteMs } = options;
    this.id = transport.self;
    this.transport = transport;
    this.time = time;
    this.random = random;
    this.options = options;
    this.monotonic = new MonotonicClock(time.now);
    this.wall = new WallClock(time.now);
    this.disk = maxWriteMs === null ? undefined : new MemoryDisk(time, random.fork('disk'), maxWriteMs);
  }

  get responsive(): boolean {
    return this.state === 'up';
  }

  get alive(): boolean {
    return this.state !== 'down';
  }

  start(): void {
    this.incarnation += 1;
    this.state = 'up';
    const { incarnation, options } = this;
    const random = incarnation === 1 ? this.random : this.random.fork(`life ${incarnation}`);
    const node = this.boot(random);
    this.node = node;
    const addProtocols = () =>
      node.extend(() => {
        this.protocols = options.protocols(node, incarnation);
      });
    const joinsLate = incarnation > 1 && random.fork('joins late').next() < LATE_SHARE;
    if (!joinsLate) addProtocols();
    this.transport.start(listenerOf(node, options.onLinkDown));
    node.start();
    if (joinsLate) addProtocols();
  }

  pause(): void {
    if (this.state !== 'up') return;
    this.state = 'paused';
    this.node.pause();
  }

  resume(): void {
    if (this.state !== 'paused') return;
    this.state = 'up';
    this.node.resume();
  }

  /** Its links stay open until somebody closes them. */
  crash(): void {
    if (this.state === 'down') return;
    this.state = 'down';
    this.node.crash();
    this.disk?.crash();
    this.options.onCrash();
  }

  /** Closes the old incarnation's links; the cluster opens them again. Returns whether it was down. */
  restart(keepDisk: boolean): boolean {
    if (this.state !== 'down') return false;
    if (!keepDisk) this.disk?.wipe();
    this.transport.stop();
    this.start();
    return true;
  }

  /** Timers that were set at the old clock rate are set again. */
  drift(ppm: number): void {
    this.monotonic.setRatePpm(ppm);
    this.wall.setDriftPpm(ppm);
    if (this.state === 'up') this.node.wake();
  }

  private boot(random: Random): Node {
    const { time, monotonic, transport, disk } = this;
    this.cancelWake();
    const node: Node = new Node({
      transport,
      incarnation: this.incarnation,
      room: ROOM,
      signer: simulatedSigner(this.id),
      monotonic: monotonic.now,
      wallClock: this.wall.now,
      trueTime: time.now,
      random: random.next,
      wakeAt: (moment) => {
        this.cancelWake();
        this.cancelWake = moment === null ? () => {} : time.alarm(monotonic.trueTimeOf(moment), () => node.wake());
      },
      trace: this.options.trace,
      ...(disk && { disk }),
    });
    return node;
  }
}

/** Connects a transport to one incarnation. It isn't told when a link of an earlier incarnation closes. */
function listenerOf(node: Node, onLinkDown: (neighbour: NodeId) => void): TransportListener {
  const mine = new Set<NodeId>();
  return {
    receive: (from, frame) => node.receive(from, frame),
    up: (neighbour) => {
      mine.add(neighbour);
      node.up(neighbour);
    },
    down: (neighbour, reason) => {
      if (!mine.delete(neighbour)) return;
      node.down(neighbour, reason);
      onLinkDown(neighbour);
    },
  };
}

interface Pending {
  readonly batch: readonly DiskWrite[];
  readonly done: () => void;
}

/** A simulated disk. In a crash, it loses what a real disk may lose. */
export class MemoryDisk implements Disk {
  private readonly time: VirtualTime;
  private readonly random: Random;
  private readonly maxWriteMs: Milliseconds;
  private readonly durable = new Map<string, Json>();
  private pending: Pending[] = [];
  /** When the last write will be durable: the next one must not be earlier. */
  private busyUntil: Milliseconds = 0;

  /** @param maxWriteMs each write takes a random time up to this */
  constructor(time: VirtualTime, random: Random, maxWriteMs: Milliseconds) {
    this.time = time;
    this.random = random;
    this.maxWriteMs = maxWriteMs;
  }

  load(): Iterable<readonly [string, Json]> {
    return [...this.durable].map(([key, value]) => [key, copyJson(value)] as const);
  }

  write(batch: readonly DiskWrite[], done: () => void): void {
    const write = { batch, done };
    this.pending.push(write);
    const finished = this.time.now() + this.random.next() * this.maxWriteMs;
    this.busyUntil = Math.max(this.busyUntil, finished);
    this.time.at(this.busyUntil, () => {
      // After a crash, this write is no longer pending: the crash has kept it or lost it.
      if (this.pending[0] !== write) return;
      this.pending.shift();
      this.apply(batch);
      done();
    });
  }

  /** The oldest pending writes survive, a random number of them. The others are lost. */
  crash(): void {
    const survivors = this.random.below(this.pending.length + 1);
    for (const { batch } of this.pending.slice(0, survivors)) this.apply(batch);
    this.pending = [];
  }

  wipe(): void {
    this.pending = [];
    this.durable.clear();
  }

  private apply(batch: readonly DiskWrite[]): void {
    for (const { key, value } of batch) {
      if (value === undefined) this.durable.delete(key);
      else this.durable.set(key, value);
    }
  }
}
