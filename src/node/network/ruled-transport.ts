import type { Transport, TransportListener } from '../runtime/environment.ts';
import type { Cancel } from '../runtime/host.ts';
import { type Timer, TimerQueue } from '../runtime/timer-queue.ts';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { LABEL_BYTES, type Lane, MAX_DATAGRAM_BYTES, MAX_FRAME_BYTES, type SendOutcome } from '../wire/lane.ts';
import { MAX_CAPACITY } from '../wire/signaling-limits.ts';
import { type LinkRules, MAX_QUEUE_BYTES, MAX_QUEUE_MS, type Rule, type VersionedRules } from './link-rule.ts';
import type { NodeCondition } from './node-condition.ts';
import { happens, type RandomSource, type Shaper, Shapers, BandwidthLimit } from './shaper.ts';

/** The part of a room's state that acts on frames. */
interface NetworkInForce extends VersionedRules {
  readonly conditions: readonly NodeCondition[];
}

/** `after` never calls back immediately. */
interface Timing {
  now(): Milliseconds;
  after(delayMs: Milliseconds, callback: () => void): Cancel;
}

/**
 * Applies a teacher's rules to any transport. The sender obeys them, and the receiver checks that it did. README.md has
 * RULED-1 to RULED-10.
 */
export class RuledTransport implements Transport {
  private readonly inner: Transport;
  private readonly timing: Timing;
  /** Frames to send or read later. Keeps their order even if timers are coarse. */
  private readonly due: TimerQueue;
  private readonly shapers: Shapers;
  private readonly sendOmissions: RandomSource;
  private readonly receiveOmissions: RandomSource;
  private readonly known = new Map<NodeId, Neighbour>();
  private readonly reader: SlowReader;
  private condition: Partial<NodeCondition> = {};
  private listener: TransportListener | null = null;

  constructor(inner: Transport, timing: Timing, random: RandomSource) {
    this.inner = inner;
    this.timing = timing;
    this.shapers = new Shapers(random);
    this.sendOmissions = random.fork('send omission');
    this.receiveOmissions = random.fork('receive omission');
    let cancel: Cancel = () => {};
    this.due = new TimerQueue((moment) => {
      cancel();
      if (moment === null) return;
      const delayMs = Math.max(0, moment - timing.now());
      cancel = timing.after(delayMs, () => this.due.wake(timing.now()));
    });
    this.reader = new SlowReader(this.due, timing, (...all) => this.listener?.receive(...all));
  }

  get self(): NodeId {
    return this.inner.self;
  }

  get version(): number {
    return this.rules.version;
  }

  get rules(): LinkRules {
    return this.shapers.rules;
  }

  /** When a node restarts, frames meant for the earlier incarnation are dropped. */
  start(listener: TransportListener): void {
    this.clear();
    this.listener = listener;
    this.inner.start({
      receive: (from, bytes, lane) => this.arrived(from, bytes, lane),
      up: (neighbour) => {
        this.open(neighbour);
        this.listener?.up(neighbour);
      },
      down: (neighbour, reason) => {
        this.neighbour(neighbour).departures = null;
        this.reader.forget(neighbour);
        this.listener?.down(neighbour, reason);
      },
    });
    for (const neighbour of this.inner.neighbours()) this.open(neighbour);
  }

  stop(): void {
    this.listener = null;
    this.clear();
    this.inner.stop();
  }

  neighbours(): readonly NodeId[] {
    return this.inner.neighbours();
  }

  /**
   * Applies the room's rules. Returns false, without any effect, if they aren't newer. It closes no links: the mesh
   * closes those that are cut.
   */
  take(roomState: NetworkInForce): boolean {
    const now = this.timing.now();
    if (!this.shapers.adopt(roomState, now)) return false;
    for (const { from, to } of roomState.rules) if (to === this.self) this.neighbour(from);
    for (const [id, neighbour] of this.known) this.applyRules(id, neighbour);
    this.condition = roomState.conditions.find(({ id }) => id === this.self) ?? {};
    this.reader.pace(this.condition.slowMs ?? 0);
    return true;
  }

  send(to: NodeId, frame: Uint8Array, lane: Lane): SendOutcome {
    if (frame.length > (lane === 'stream' ? MAX_FRAME_BYTES : MAX_DATAGRAM_BYTES)) return 'too-large';
    const neighbour = this.known.get(to);
    if (!neighbour?.departures || neighbour.out?.cut) return 'no-link';
    const { counts, departures, shaper } = neighbour;
    if (happens(this.condition.sendOmission, this.sendOmissions)) {
      counts.unsent++;
      return 'sent';
    }
    const outcome = shaper === null ? departures.leave(frame, lane) : departures.shape(shaper, frame, lane);
    if (outcome === 'overflow') counts.overflowed++;
    return outcome;
  }

  queuedBytes(to: NodeId): number {
    const { departures, shaper } = this.known.get(to) ?? {};
    return departures && shaper ? shaper.queuedBytes(this.timing.now()) : 0;
  }

  counts(neighbour: NodeId): LinkCounts {
    return this.known.get(neighbour)?.counts ?? noCounts();
  }

  private arrived(from: NodeId, bytes: Uint8Array, lane: Lane): void {
    const neighbour = this.neighbour(from);
    const { counts } = neighbour;
    const refusal = this.refusalOf(neighbour, bytes);
    if (refusal !== null) counts.refused[refusal]++;
    else if (happens(this.condition.receiveOmission, this.receiveOmissions)) counts.unheard++;
    else if (!this.reader.arrive(from, bytes.subarray(LABEL_BYTES), lane)) counts.unread++;
  }

  private refusalOf({ in: rule, since, takenAt, rateLimit }: Neighbour, bytes: Uint8Array) {
    const label = readLabel(bytes);
    if (label === null || label > this.version + MAX_VERSIONS_AHEAD) return 'unlabelled';
    if (rule === undefined) return null;
    if (rule.cut) return 'cut';
    if (rule.blackhole) return 'blackhole';
    const now = this.timing.now();
    if (label < since && now - takenAt > GRACE_MS) return 'outdated';
    return rateLimit?.take(now, bytes.length - LABEL_BYTES) === null ? 'too-fast' : null;
  }

  private open(id: NodeId): void {
    const neighbour = this.neighbour(id);
    this.applyRules(id, neighbour);
    neighbour.shaper?.reopen(this.timing.now());
    neighbour.departures = new Departures(neighbour, this.due, this.timing, (frame, lane) =>
      this.inner.send(id, labelled(frame, this.version), lane),
    );
  }

  private clear(): void {
    for (const neighbour of this.known.values()) neighbour.departures = null;
    this.reader.forget(null);
    this.due.clear();
  }

  private applyRules(id: NodeId, neighbour: Neighbour): void {
    const now = this.timing.now();
    neighbour.out = this.rules.rule(this.self, id);
    neighbour.shaper = this.shapers.get(this.self, id, now);
    const rule = this.rules.rule(id, this.self);
    if (JSON.stringify(rule) === JSON.stringify(neighbour.in)) return;
    const rateLimit = rule === undefined ? null : rateLimitOf(rule, now);
    Object.assign(neighbour, { in: rule, since: this.version, takenAt: now, rateLimit });
  }

  private neighbour(id: NodeId): Neighbour {
    let neighbour = this.known.get(id);
    if (neighbour !== undefined) return neighbour;
    if (this.known.size >= MAX_KNOWN) {
      const [closed] = [...this.known].find(([, { departures }]) => departures === null) ?? [];
      if (closed !== undefined) this.known.delete(closed);
    }
    neighbour = {
      counts: noCounts(),
      departures: null,
      out: undefined,
      shaper: null,
      in: undefined,
      since: 0,
      takenAt: 0,
      rateLimit: null,
    };
    this.known.set(id, neighbour);
    return neighbour;
  }
}

interface Neighbour {
  readonly counts: LinkCounts;
  /** Null while the link is closed. */
  departures: Departures | null;
  /** The rule for frames to this neighbour. */
  out: Rule | undefined;
  /** Null if there was never a rule. */
  shaper: Shaper | null;
  /** The rule for frames from this neighbour. */
  in: Rule | undefined;
  /** The version that last changed `in`, and when this node applied it. */
  since: number;
  takenAt: Milliseconds;
  /** Enforces the sender's bandwidth limit. */
  rateLimit: BandwidthLimit | null;
}

/** How many neighbours are remembered after their links close: two full rooms. */
const MAX_KNOWN = 2 * MAX_CAPACITY;

export type LinkCounts = ReturnType<typeof noCounts>;

/** Frames to and from one neighbour, counted by their fate. */
export const noCounts = () => ({
  /** Outgoing: dropped by random loss (`lost`), or by a blackhole (`swallowed`). The sending protocol isn't told. */
  lost: 0,
  swallowed: 0,
  /** Outgoing: dropped by this node's send omissions. */
  unsent: 0,
  duplicated: 0,
  corrupted: 0,
  overflowed: 0,
  /** Incoming: dropped by this node's receive omissions. */
  unheard: 0,
  /** Incoming: this node is slow, and its queue was full. */
  unread: 0,
  /** Incoming: this node's rules forbid them, their sender follows older rules, or they aren't labelled. */
  refused: { cut: 0, blackhole: 0, outdated: 0, unlabelled: 0, 'too-fast': 0 },
});

/**
 * How soon to retry when the transport beneath is full. On any LAN, the stream drains a few hundred kilobytes in this
 * time.
 */
const RETRY_MS: Milliseconds = 10;

/** Sends frames over one open link, each when its shaper says so. */
class Departures {
  private readonly to: Neighbour;
  private readonly due: TimerQueue;
  private readonly timing: Timing;
  private readonly send: (frame: Uint8Array, lane: Lane) => SendOutcome;
  private waitingBytes = 0;
  /** Frames that are due, in order, while the transport beneath is full. */
  private readonly stream: Uint8Array[] = [];

  constructor(to: Neighbour, due: TimerQueue, timing: Timing, send: Departures['send']) {
    this.to = to;
    this.due = due;
    this.timing = timing;
    this.send = send;
  }

  shape(shaper: Shaper, frame: Uint8Array, lane: Lane): SendOutcome {
    if (this.waitingBytes + frame.length > MAX_QUEUE_BYTES) return 'overflow';
    const now = this.timing.now();
    const { copies, dropped } = shaper.offer(now, frame, lane);
    const { counts } = this.to;
    if (dropped === 'lost') counts.lost++;
    if (dropped === 'blackhole') counts.swallowed++;
    if (copies.length > 1) counts.duplicated++;
    for (const { at, bytes, damaged } of copies) {
      if (damaged) counts.corrupted++;
      this.waitingBytes += bytes.length;
      this.due.add(at, () => this.depart(bytes, lane));
    }
    this.due.runDue(now);
    return dropped === 'overflow' ? 'overflow' : 'sent';
  }

  /**
   * Sends a frame now. It checks for a blackhole again, because a new one also swallows frames that were already
   * waiting.
   */
  leave(frame: Uint8Array, lane: Lane): SendOutcome {
    if (!this.to.out?.blackhole) return this.send(frame, lane);
    this.to.counts.swallowed++;
    return 'sent';
  }

  private get isOpen(): boolean {
    return this.to.departures === this;
  }

  private depart(frame: Uint8Array, lane: Lane): void {
    if (lane === 'stream') {
      this.stream.push(frame);
      if (this.stream.length === 1) this.drain();
    } else if (this.isOpen) {
      this.waitingBytes -= frame.length;
      if (this.leave(frame, lane) === 'overflow') this.to.counts.overflowed++;
    }
  }

  private drain(): void {
    while (this.isOpen && this.stream.length > 0) {
      if (this.leave(this.stream[0]!, 'stream') === 'overflow') {
        this.due.add(this.timing.now() + RETRY_MS, () => this.drain());
        return;
      }
      this.waitingBytes -= this.stream.shift()!.length;
    }
  }
}

/**
 * The queue of a slow node: about a thousand typical frames, which take minutes at 100 ms each. Any single frame fits.
 */
export const MAX_UNREAD_BYTES = MAX_FRAME_BYTES;

type Arrival = Parameters<TransportListener['receive']>;

/** Lets a slow node read frames one by one, in the order they came. */
class SlowReader {
  private readonly due: TimerQueue;
  private readonly timing: Timing;
  private readonly read: (...arrival: Arrival) => void;
  private slowMs: Milliseconds = 0;
  private unread: Arrival[] = [];
  private unreadBytes = 0;
  private next: Timer | null = null;

  constructor(due: TimerQueue, timing: Timing, read: SlowReader['read']) {
    this.due = due;
    this.timing = timing;
    this.read = read;
  }

  /** Returns false if the queue is full. */
  arrive(...arrival: Arrival): boolean {
    if (this.slowMs === 0 && this.unread.length === 0) {
      this.read(...arrival);
      return true;
    }
    const [, { length }] = arrival;
    if (this.unreadBytes + length > MAX_UNREAD_BYTES) return false;
    this.unread.push(arrival);
    this.unreadBytes += length;
    if (this.next === null) this.begin();
    return true;
  }

  /** Sets how long each frame takes. The frame that is being read starts again with the new time. */
  pace(slowMs: Milliseconds): void {
    if (slowMs === this.slowMs) return;
    this.slowMs = slowMs;
    if (this.next !== null) this.begin();
  }

  /** Drops the frames of a neighbour whose link closed. Null means all. */
  forget(neighbour: NodeId | null): void {
    this.unread = this.unread.filter(([from]) => neighbour !== null && from !== neighbour);
    this.unreadBytes = this.unread.reduce((sum, [, { length }]) => sum + length, 0);
    if (this.unread.length === 0) this.stopWaiting();
  }

  private stopWaiting(): void {
    if (this.next !== null) this.due.cancel(this.next);
    this.next = null;
  }

  private begin(): void {
    this.stopWaiting();
    this.next = this.due.add(this.timing.now() + this.slowMs, () => {
      this.next = null;
      for (let arrival = this.unread.shift(); arrival !== undefined; arrival = this.unread.shift()) {
        this.unreadBytes -= arrival[1].length;
        this.read(...arrival);
        if (this.slowMs > 0) break;
      }
      if (this.unread.length > 0 && this.next === null) this.begin();
    });
  }
}

/**
 * How long frames under older rules are still accepted. Every tab should apply a change within 300 ms; this is ten
 * times as long. An honest frame that takes longer is lost, too. Cuts and blackholes apply immediately.
 */
export const GRACE_MS: Milliseconds = 3_000;

/** No sender's rules are this many versions ahead of this node's. Bytes that claim more aren't a label. */
const MAX_VERSIONS_AHEAD = 1_000_000;

/**
 * How far a sender may exceed its bandwidth, as a factor. Computers' clocks differ, and frames only count as a whole.
 */
const RATE_SLACK = 1.1;

/**
 * The receiver's check that a sender keeps to its bandwidth. A stricter limit would also hit honest senders: frames
 * that they had accepted earlier can arrive all at once, as can everything sent while this node was frozen.
 */
function rateLimitOf(rule: Rule, now: Milliseconds): BandwidthLimit | null {
  if (rule.bytesPerSecond === undefined) return null;
  // Duplicated frames can double the traffic.
  const copies = rule.duplicate ? 2 : 1;
  const bytesPerSecond = rule.bytesPerSecond * copies * RATE_SLACK;
  const burstBytes = (bytesPerSecond * MAX_QUEUE_MS) / 1000 + copies * ((rule.burstBytes ?? 0) + MAX_QUEUE_BYTES);
  return new BandwidthLimit({ bytesPerSecond, queueBytes: 0, burstBytes }, now);
}

const HIGHEST_LABEL = 2 ** 32 - 1;

/** A copy of the frame, with the version of its sender's rules in front. */
export function labelled(frame: Uint8Array, version: number): Uint8Array {
  const bytes = new Uint8Array(LABEL_BYTES + frame.length);
  new DataView(bytes.buffer).setUint32(0, Math.min(version, HIGHEST_LABEL));
  bytes.set(frame, LABEL_BYTES);
  return bytes;
}

/** Null if the bytes are too short for a label and a frame. */
function readLabel(bytes: Uint8Array): number | null {
  if (bytes.length <= LABEL_BYTES) return null;
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
}
