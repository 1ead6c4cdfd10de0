import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { Lane } from '../wire/lane.ts';
import { drawLatency } from './distribution.ts';
import {
  DEFAULT_REORDER_MS,
  LinkRules,
  MAX_QUEUE_BYTES,
  MAX_QUEUE_MS,
  type LinkFaults,
  type VersionedRules,
} from './link-rule.ts';
import { type Rate, TokenBucket } from './token-bucket.ts';

/**
 * Traffic shaping, like Linux's netem: it decides for each frame (an encoded message) whether a link rule loses,
 * delays, duplicates or damages it. All randomness is seeded, so a simulation can be repeated.
 */

/** `fork` makes a generator that only depends on the seed and the label, so faults draw independently of each other. */
export interface RandomSource {
  /** Uniform in [0, 1). */
  readonly next: () => number;
  fork(label: string): RandomSource;
}

/** Whether a fault with this probability happens now. It only draws a random number if the probability is above 0. */
export function happensByChance(probability: number | undefined, random: RandomSource): boolean {
  return probability !== undefined && probability > 0 && random.next() < probability;
}

/** What a rule does to one frame. */
export interface FrameFate {
  /** A dropped frame has no copies, and a duplicated one has two, which share no memory. Each is due at `at`. */
  readonly copies: readonly {
    readonly at: Milliseconds;
    readonly bytes: Uint8Array;
    readonly damaged: boolean;
  }[];
  /** The sender learns of a `cut` link and of a queue's `overflow`. A `blackhole` and random loss are silent. */
  readonly dropped: 'cut' | 'blackhole' | 'overflow' | 'lost' | null;
}

/**
 * Applies a rule to one direction of a link. It decides about each frame when it's sent, and has no timers: the
 * caller delivers the copies when they're due.
 */
export class Shaper {
  #rule: LinkFaults = {};
  readonly #losses: RandomSource;
  readonly #duplicates: RandomSource;
  readonly #transits: TransitSampler;
  /** Draws for the second copy of a duplicated frame. */
  readonly #copyTransits: TransitSampler;
  #isInBurst = false;
  #limit: BandwidthLimit | null = null;
  /** When the last frame on the ordered stream is due. The next one must not be earlier. */
  #streamDueAt: Milliseconds = -Infinity;

  constructor(rule: LinkFaults, random: RandomSource, now: Milliseconds) {
    // The labels seed the generators. The 0 in some means nothing, but removing it would change the runs of tests.
    this.#losses = random.fork('loss 0');
    this.#duplicates = random.fork('duplicate');
    this.#transits = new TransitSampler(random);
    this.#copyTransits = new TransitSampler(random.fork('second'));
    this.change(rule, now);
  }

  /** Replaces the rule. Frames already accepted keep their times, and random draws continue where they were. */
  change(rule: LinkFaults, now: Milliseconds): void {
    this.#rule = rule;
    const bandwidth = bandwidthOf(rule);
    if (bandwidth === null || this.#limit === null) this.#limit = bandwidth && new BandwidthLimit(bandwidth, now);
    else this.#limit.change(bandwidth, now);
  }

  /** For a new connection: its queue is empty, and no earlier frame delays the stream. */
  reopen(now: Milliseconds): void {
    this.#limit = null;
    this.change(this.#rule, now);
    this.#streamDueAt = -Infinity;
  }

  queuedBytes(now: Milliseconds): number {
    return this.#limit?.queuedBytes(now) ?? 0;
  }

  /**
   * Decides what happens to a frame that is sent now. `now` must never be earlier than in the call before.
   *
   * @param lane frames on the `stream` stay in order, and each `datagram` may overtake others
   */
  shape(now: Milliseconds, frame: Uint8Array, lane: Lane): FrameFate {
    const rule = this.#rule;
    // Every fault draws for every frame, even a lost one, so removing one doesn't change what the others do later.
    const isLost = this.#isNextLost();
    const isDuplicated = happensByChance(rule.duplicate, this.#duplicates);
    const first = this.#transits.draw(rule, frame.length);
    const second = isDuplicated ? this.#copyTransits.draw(rule, frame.length) : null;

    if (rule.cut) return { copies: [], dropped: 'cut' };
    if (rule.blackhole) return { copies: [], dropped: 'blackhole' };
    // Queueing comes before loss, because on a real line lost frames use bandwidth, too.
    const leavesAt = this.#limit === null ? now : this.#limit.take(now, frame.length);
    if (leavesAt === null) return { copies: [], dropped: 'overflow' };

    let at = leavesAt + first.delayMs;
    // A lost frame still delays those behind it.
    if (lane === 'stream') at = this.#streamDueAt = Math.max(at, this.#streamDueAt);
    if (isLost) return { copies: [], dropped: 'lost' };
    const copies = [{ at, ...damage(frame, first) }];
    if (second !== null) {
      // On the stream, the second copy follows immediately and delays nothing.
      if (lane === 'datagram') at = leavesAt + second.delayMs;
      copies.push({ at, ...damage(frame, second) });
    }
    return { copies, dropped: null };
  }

  /**
   * Bursts follow the Gilbert–Elliott model: a good state without losses alternates with a bad one that loses every
   * frame. `loss` is the share of all frames that is lost, and `lossBurst` the mean length of a burst.
   */
  #isNextLost(): boolean {
    const { loss = 0, lossBurst } = this.#rule;
    if (lossBurst === undefined) return happensByChance(loss, this.#losses);
    const switchProbability = this.#isInBurst ? 1 / lossBurst : loss / (lossBurst * (1 - loss));
    if (happensByChance(switchProbability, this.#losses)) this.#isInBurst = !this.#isInBurst;
    return this.#isInBurst;
  }
}

/** The shapers of all directions under one set of rules. A direction gets one with its first rule, and keeps it. */
export class Shapers {
  rules = new LinkRules();
  readonly #random: RandomSource;
  readonly #byDirection = new Map<string, Shaper>();

  constructor(random: RandomSource) {
    this.#random = random;
  }

  /** Replaces all rules. Returns false, without any effect, if they aren't newer. */
  adopt(newRules: VersionedRules, now: Milliseconds): boolean {
    if (newRules.version <= this.rules.version) return false;
    this.rules = new LinkRules(newRules);
    for (const [key, shaper] of this.#byDirection) {
      const [from, to] = key.split(' ') as [NodeId, NodeId];
      shaper.change(this.rules.rule(from, to) ?? {}, now);
    }
    return true;
  }

  /** Null if this direction has never had a rule. */
  get(from: NodeId, to: NodeId, now: Milliseconds): Shaper | null {
    const key = `${from} ${to}`;
    const existing = this.#byDirection.get(key);
    if (existing !== undefined) return existing;
    const rule = this.rules.rule(from, to);
    if (rule === undefined) return null;
    const shaper = new Shaper(rule, this.#random.fork(key), now);
    this.#byDirection.set(key, shaper);
    return shaper;
  }
}

/** The random draws for one copy of a frame: its latency, and its damage. */
interface Transit {
  readonly delayMs: Milliseconds;
  /** The positions of the bits that arrive flipped. */
  readonly flips: readonly number[];
}

/** Draws a `Transit` for each frame. Each kind of fault has its own generator. */
class TransitSampler {
  readonly #latency: RandomSource;
  readonly #reorder: RandomSource;
  readonly #corrupt: RandomSource;
  readonly #flips: RandomSource;

  constructor(random: RandomSource) {
    this.#latency = random.fork('latency 0');
    this.#reorder = random.fork('reorder');
    this.#corrupt = random.fork('corrupt');
    this.#flips = random.fork('flips');
  }

  draw(rule: LinkFaults, byteCount: number): Transit {
    let delayMs = drawLatency(rule, this.#latency.next);
    if (happensByChance(rule.reorder, this.#reorder)) delayMs += rule.reorderMs ?? DEFAULT_REORDER_MS;
    const damaged = happensByChance(rule.corrupt, this.#corrupt);
    return { delayMs, flips: damaged ? drawFlips(byteCount, this.#flips.next) : [] };
  }
}

/** The most bits that are flipped in a corrupted frame: about one byte's worth, like a short disturbance. */
export const MAX_FLIPPED_BITS = 8;

/** The positions of the bits to flip. They're all different, so that no flip undoes another. */
function drawFlips(byteCount: number, random: () => number): readonly number[] {
  const bits = byteCount * 8;
  const count = Math.min(bits, 1 + Math.floor(random() * MAX_FLIPPED_BITS));
  const flips = new Set<number>();
  while (flips.size < count) flips.add(Math.floor(random() * bits));
  return [...flips];
}

function damage(frame: Uint8Array, { flips }: Transit) {
  const bytes = frame.slice();
  for (const bit of flips) bytes[bit >> 3]! ^= 1 << (bit & 7);
  return { bytes, damaged: flips.length > 0 };
}

export interface Bandwidth {
  readonly bytesPerSecond: number;
  /** A frame that doesn't fit into the queue is lost (`overflow`). */
  readonly queueBytes: number;
  /** Bytes that an idle line sends at once. 0 is a plain wire, where every byte takes its time. */
  readonly burstBytes: number;
}

/** By default, the queue holds as many bytes as the line carries in this time, as in a typical router. */
const DEFAULT_QUEUE_MS: Milliseconds = 1_000;

function bandwidthOf({ bytesPerSecond, queueBytes, burstBytes = 0 }: LinkFaults): Bandwidth | null {
  if (bytesPerSecond === undefined) return null;
  const defaultQueueBytes = Math.min(MAX_QUEUE_BYTES, (bytesPerSecond * DEFAULT_QUEUE_MS) / 1000);
  return { bytesPerSecond, queueBytes: queueBytes ?? defaultQueueBytes, burstBytes };
}

/** A debt of tokens below this is a rounding error, and counts as an empty queue. */
const ROUNDING_BYTES = 1e-6;

/**
 * A token bucket with a bounded queue, without timers. Each byte costs a token, and a debt of tokens is the queue. In
 * any t seconds, at most rate × t + burst bytes leave, plus the frame that was already being sent.
 */
export class BandwidthLimit {
  #bandwidth: Bandwidth;
  readonly #bucket: TokenBucket;

  constructor(bandwidth: Bandwidth, now: Milliseconds) {
    this.#bandwidth = bandwidth;
    this.#bucket = new TokenBucket(rateOf(bandwidth), now);
  }

  change(bandwidth: Bandwidth, now: Milliseconds): void {
    this.#bucket.refill(now);
    this.#bandwidth = bandwidth;
    this.#bucket.rate = rateOf(bandwidth);
  }

  /** How many bytes wait, including the unsent rest of the current frame. */
  queuedBytes(now: Milliseconds): number {
    const debt = -this.#bucket.refill(now);
    return debt > ROUNDING_BYTES ? debt : 0;
  }

  /**
   * When the last byte of this frame leaves, or null if it doesn't fit into the queue. An idle line takes even a frame
   * larger than its queue, because that frame doesn't have to wait.
   */
  take(now: Milliseconds, bytes: number): Milliseconds | null {
    const queued = this.queuedBytes(now);
    const { bytesPerSecond, queueBytes } = this.#bandwidth;
    const idleLimitBytes = (bytesPerSecond * MAX_QUEUE_MS) / 1000;
    const freeBytes = queued === 0 ? Math.max(queueBytes, idleLimitBytes) : queueBytes - queued;
    if (bytes > freeBytes) return null;
    const debt = -this.#bucket.spend(bytes);
    return now + (Math.max(0, debt) * 1000) / bytesPerSecond;
  }
}

const rateOf = ({ burstBytes, bytesPerSecond }: Bandwidth): Rate => ({ burst: burstBytes, perSecond: bytesPerSecond });
