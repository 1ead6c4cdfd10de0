import type { Transport, TransportListener } from '../runtime/environment.ts';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { type Lane, MAX_BYTES_BY_LANE, type SendOutcome } from '../wire/lane.ts';
import { MAX_QUEUE_BYTES, type LinkFaults, type VersionedRules } from './link-rule.ts';
import { type RandomSource, type Shaper, Shapers } from './shaper.ts';

/**
 * A network in memory, for the simulator and for tests. It carries frames (encoded messages) in virtual time. Link
 * rules, which are injected faults such as latency and loss, act on it as they do on real links.
 */

/** Virtual time. Callbacks for the same time run in the order they were requested. */
export interface Scheduler {
  now(): Milliseconds;
  at(time: Milliseconds, callback: () => void): void;
}

/**
 * The network's own latency for a frame, before any rule. On the lane `stream`, frames stay in order. On the lane
 * `datagram` they can overtake each other, and `Infinity` loses one.
 */
export type Delay = (from: NodeId, to: NodeId, lane: Lane, bytes: number) => Milliseconds;

/** A frame that leaves now, and what the rules do to it. */
export interface Departure {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly lane: Lane;
  readonly frame: Uint8Array;
  readonly sentAt: Milliseconds;
  /** When each copy would arrive under the rules: none if they lose the frame, and two if they duplicate it. */
  readonly arrivals: readonly Milliseconds[];
  /** When the frame would arrive if no rule lost it. */
  readonly intactArrival: Milliseconds;
  /** Whether a rule silently drops everything in this direction. */
  readonly isBlackholed: boolean;
}

/** Lets a simulation override the rules for one frame: returns each copy's arrival time, or null to follow them. */
export type Steer = (departure: Departure) => readonly Milliseconds[] | null;

/** One direction of a link. */
interface Direction {
  readonly from: MemoryTransport;
  readonly to: MemoryTransport;
  /** Undefined while this direction has no rule. */
  rule: LinkFaults | undefined;
  /** Applies the rule to each frame. Null until this direction has had a rule. */
  shaper: Shaper | null;
  inFlightBytes: number;
  /** When the last stream frame arrives: the next one can't be earlier. */
  lastStreamArrival: Milliseconds;
  open: boolean;
}

export class MemoryNetwork {
  readonly #scheduler: Scheduler;
  readonly #delay: Delay;
  readonly #steer: Steer;
  /** The current rules, and for each direction the `Shaper` that decides what its rule does to a frame. */
  readonly #shapers: Shapers;
  readonly #directions = new Set<Direction>();
  /** The pairs whose link a rule has cut, by `pairKey`. They're connected again when the rule is gone. */
  readonly #cutPairs = new Map<string, readonly [MemoryTransport, MemoryTransport]>();

  constructor(scheduler: Scheduler, delay: Delay = () => 1, random: RandomSource, steer: Steer = () => null) {
    this.#scheduler = scheduler;
    this.#delay = delay;
    this.#steer = steer;
    this.#shapers = new Shapers(random);
  }

  transport(self: NodeId): MemoryTransport {
    return new MemoryTransport(self, this);
  }

  /** Opens a link. Returns false if a rule cuts it: then it opens as soon as that rule is gone. */
  connect(a: MemoryTransport, b: MemoryTransport): boolean {
    if (a.hasLink(b.self)) return true;
    for (const { self, started } of [a, b]) {
      if (!started) throw new Error(`${self} has not started`);
    }
    if (this.#shapers.rules.isCut(a.self, b.self)) {
      this.#cutPairs.set(pairKey(a, b), [a, b]);
      return false;
    }
    this.#openDirection(a, b);
    this.#openDirection(b, a);
    return true;
  }

  /** Closes a link, and loses its frames in flight. */
  disconnect(a: MemoryTransport, b: MemoryTransport, reason: string): void {
    this.#cutPairs.delete(pairKey(a, b));
    this.#closeDirection(a, b, reason);
    this.#closeDirection(b, a, reason);
  }

  /** Closes all links of a transport that stops, and forgets those that would reopen when a cut ends. */
  disconnectAll(transport: MemoryTransport): void {
    for (const [key, pair] of this.#cutPairs) if (pair.includes(transport)) this.#cutPairs.delete(key);
    for (const { from, to } of this.#directions) {
      if (from === transport) this.disconnect(from, to, 'stopped');
    }
  }

  /** Replaces the link rules. Returns false, without any effect, if they aren't newer than the current ones. */
  setRules(newRules: VersionedRules): boolean {
    const now = this.#scheduler.now();
    if (!this.#shapers.adopt(newRules, now)) return false;
    const { rules } = this.#shapers;
    for (const direction of this.#directions) {
      const { from, to } = direction;
      direction.rule = rules.rule(from.self, to.self);
      direction.shaper = this.#shapers.get(from.self, to.self, now);
      if (rules.isCut(from.self, to.self)) {
        this.disconnect(from, to, 'cut');
        this.#cutPairs.set(pairKey(from, to), [from, to]);
      }
    }
    for (const [key, [a, b]] of this.#cutPairs) {
      if (rules.isCut(a.self, b.self)) continue;
      this.#cutPairs.delete(key);
      this.connect(a, b);
    }
    return true;
  }

  /** Runs a callback at the same virtual time, but after the caller has returned, so `send` never calls a listener. */
  soon(callback: () => void): void {
    this.#scheduler.at(this.#scheduler.now(), callback);
  }

  /** Schedules the delivery of a frame, after the network's delay and the rule's faults. */
  carry(direction: Direction, frame: Uint8Array, lane: Lane): SendOutcome {
    if (direction.inFlightBytes + frame.length > MAX_QUEUE_BYTES) return 'overflow';
    const delay = this.#delay(direction.from.self, direction.to.self, lane, frame.length);
    if (lane === 'stream' && delay === Infinity) {
      throw new RangeError('only rules lose what is on the stream: finite delays only');
    }
    const now = this.#scheduler.now();
    if (direction.rule?.cut) return 'no-link';
    const { copies, dropped } = direction.shaper?.shape(now, frame, lane) ?? {
      copies: [{ at: now, bytes: frame.slice() }],
      dropped: null,
    };
    if (dropped === 'overflow') return 'overflow';
    const steeredArrivals = this.#steer({
      from: direction.from.self,
      to: direction.to.self,
      lane,
      frame,
      sentAt: now,
      arrivals: copies.map(({ at }) => at + delay),
      intactArrival: now + delay + (direction.rule?.latencyMs ?? 0),
      isBlackholed: dropped === 'blackhole',
    });
    const isSteered = !!steeredArrivals;
    if (isSteered) for (const at of steeredArrivals) this.#deliverAt(at, direction, frame.slice(), lane, isSteered);
    else for (const { at, bytes } of copies) this.#deliverAt(at + delay, direction, bytes, lane, isSteered);
    return 'sent';
  }

  #deliverAt(time: Milliseconds, direction: Direction, frame: Uint8Array, lane: Lane, isSteered: boolean): void {
    if (time === Infinity) return;
    if (lane === 'stream') direction.lastStreamArrival = Math.max(time, direction.lastStreamArrival);
    direction.inFlightBytes += frame.length;
    this.#scheduler.at(lane === 'stream' ? direction.lastStreamArrival : time, () => {
      direction.inFlightBytes -= frame.length;
      // A rule that was set while the frame was in flight stops it too, unless the simulation has steered the frame.
      const isBlocked = !isSteered && (direction.rule?.cut || direction.rule?.blackhole);
      if (direction.open && !isBlocked) direction.to.deliver(direction.from.self, frame, lane);
    });
  }

  #openDirection(from: MemoryTransport, to: MemoryTransport): void {
    const now = this.#scheduler.now();
    const rule = this.#shapers.rules.rule(from.self, to.self);
    const shaper = this.#shapers.get(from.self, to.self, now);
    shaper?.reopen(now);
    const direction = { from, to, rule, shaper, inFlightBytes: 0, lastStreamArrival: now, open: true };
    this.#directions.add(direction);
    from.attach(direction);
  }

  #closeDirection(from: MemoryTransport, to: MemoryTransport, reason: string): void {
    const direction = from.detach(to.self, reason);
    if (direction !== undefined) this.#directions.delete(direction);
  }
}

function pairKey(a: MemoryTransport, b: MemoryTransport): string {
  return [a.self, b.self].sort().join(' ');
}

/** One node's end of a `MemoryNetwork`. */
export class MemoryTransport implements Transport {
  readonly self: NodeId;
  readonly #network: MemoryNetwork;
  #listener: TransportListener | null = null;
  /** By neighbour. `up` says whether the listener has been told that the link is open. */
  readonly #links = new Map<NodeId, { readonly outgoing: Direction; up: boolean }>();

  /** The result of `neighbours`, which is called far more often than links change. */
  #cachedNeighbours: readonly NodeId[] | null = null;

  constructor(self: NodeId, network: MemoryNetwork) {
    this.self = self;
    this.#network = network;
  }

  start(listener: TransportListener): void {
    this.#listener = listener;
  }

  stop(): void {
    this.#listener = null;
    this.#network.disconnectAll(this);
  }

  neighbours(): readonly NodeId[] {
    this.#cachedNeighbours ??= [...this.#links.values()].filter(({ up }) => up).map(({ outgoing }) => outgoing.to.self);
    return this.#cachedNeighbours;
  }

  send(to: NodeId, frame: Uint8Array, lane: Lane): SendOutcome {
    const link = this.#links.get(to);
    if (link?.up !== true) return 'no-link';
    if (frame.length > MAX_BYTES_BY_LANE[lane]) return 'too-large';
    return this.#network.carry(link.outgoing, frame, lane);
  }

  hasLink(to: NodeId): boolean {
    return this.#links.has(to);
  }

  get started(): boolean {
    return this.#listener !== null;
  }

  // For `MemoryNetwork` only.

  attach(direction: Direction): void {
    const link = { outgoing: direction, up: false };
    this.#links.set(direction.to.self, link);
    this.#network.soon(() => {
      if (!direction.open) return;
      link.up = true;
      this.#cachedNeighbours = null;
      this.#listener?.up(direction.to.self);
    });
  }

  detach(peer: NodeId, reason: string): Direction | undefined {
    const link = this.#links.get(peer);
    if (link === undefined) return undefined;
    this.#links.delete(peer);
    this.#cachedNeighbours = null;
    link.outgoing.open = false;
    if (link.up) this.#network.soon(() => this.#listener?.down(peer, reason));
    return link.outgoing;
  }

  deliver(from: NodeId, frame: Uint8Array, lane: Lane): void {
    this.#listener?.receive(from, frame, lane);
  }
}
