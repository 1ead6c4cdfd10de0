import * as v from 'valibot';
import {
  ASSUMED_DRIFT_PPM,
  type Drift,
  DriftMeter,
  type OffsetEstimate,
  measureOffset,
  MS_A_DAY_PER_PPM,
  PARTS_PER_MILLION,
  type OffsetSample,
  ClockFilter,
  WINDOW_SAMPLES,
} from '../../node/clocks/clock-sync.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/**
 * Measures the offset and drift of each neighbour's wall clock and monotonic clock, as NTP does: a node asks, and the
 * neighbour answers with its clock readings. It never sets a clock. The formulas are in `clock-sync.ts`.
 */

/** The range of JavaScript's dates. A reported time must be within it, so that sums of such times stay finite. */
export const MAX_TIME_MS = 8.64e15;

const time = v.pipe(v.number(), v.minValue(-MAX_TIME_MS), v.maxValue(MAX_TIME_MS));

/** When the question arrived and when the answer left, by one of the answering node's clocks. */
const readings = v.object({ received: time, answered: time });

const number = v.pipe(v.number(), v.safeInteger(), v.minValue(1));

const timeSyncSchema = v.variant('type', [
  v.object({ type: v.literal('ask'), number }),
  /** The sender's wall clock was set, so earlier measurements of it are void. */
  v.object({ type: v.literal('set') }),
  v.object({ type: v.literal('answer'), number, monotonic: readings, wallClock: readings }),
]);
type TimeSyncMessage = v.InferOutput<typeof timeSyncSchema>;
type TimeSyncAnswer = Extract<TimeSyncMessage, { readonly type: 'answer' }>;

/** The time between questions while a neighbour's clocks aren't known yet. */
export const PERIOD_MS: Milliseconds = 1_000;

/** The most questions a second, to all neighbours together. While a class joins, its tabs are busy with new links. */
export const MAX_ASKS_PER_SECOND = 2;

/** A neighbour's clocks count as known after this many answers, half as many as NTP's clock filter keeps. */
const KNOWN_AFTER_ANSWERS = WINDOW_SAMPLES / 2;

/** Once a node knows all its neighbours' clocks, it asks one neighbour this often, whatever the class's size. */
export const STEADY_PERIOD_MS: Milliseconds = 4_000;

/** Waits are longer by up to this share, so that nodes don't all ask at the same moments. */
const JITTER = 0.1;

export class TimeSync implements Protocol<TimeSyncMessage> {
  /** How many times longer than usual this node waits between questions, because the class is large. */
  slowdown: () => number = () => 1;
  readonly #host: Host<TimeSyncMessage>;
  readonly #peers = new Map<NodeId, PeerClocks>();
  /** This node's own wall clock, compared with its monotonic clock. There's no delay, so there's no error. */
  readonly #ownWallClock = new ComparedClock();
  #questionCount = 0;
  #cancelAskTimer: Cancel = () => {};

  constructor(host: Host<TimeSyncMessage>) {
    this.#host = host;
  }

  start(): void {
    this.#askNextSoon();
  }

  receive(from: NodeId, message: TimeSyncMessage): void {
    const host = this.#host;
    const monotonic = host.monotonic();
    const wallClockMs = host.wallClock();
    if (message.type === 'answer') return this.#learn(from, message, monotonic);
    if (message.type === 'set') return this.#peers.get(from)?.resetAnswerCount();
    host.send(from, {
      type: 'answer',
      number: message.number,
      monotonic: { received: monotonic, answered: host.monotonic() },
      wallClock: { received: wallClockMs, answered: host.wallClock() },
    });
  }

  neighbourUp(id: NodeId): void {
    const wereAllKnown = [...this.#peers.keys()].every((peerId) => this.#hasEnoughSamples(peerId));
    this.#peers.set(id, new PeerClocks());
    if (!wereAllKnown) return;
    this.#cancelAskTimer();
    this.#askNextSoon();
  }

  /** Forgets the peer's measurements, because it may restart with other clocks. */
  neighbourDown(id: NodeId): void {
    this.#peers.delete(id);
  }

  /**
   * The estimates of a peer's two clocks. Undefined before its first answer. Both are measured by this node's monotonic
   * clock, and only here compared with its wall clock. So setting this node's wall clock spoils no sample.
   */
  view(id: NodeId) {
    const peer = this.#peers.get(id);
    const now = this.#host.monotonic();
    const wallClock = peer?.wallClock.filter.best(now);
    const monotonic = peer?.monotonic.filter.best(now);
    if (!peer || !wallClock || !monotonic) return undefined;
    const offset = wallClock.offset - (this.#host.wallClock() - now);
    const ownDrift = this.#ownWallClock.driftMeter.drift();
    return {
      id,
      /** The round trip of the best sample. */
      delayMs: wallClock.delay,
      samples: peer.wallClock.filter.size,
      wallClock: viewClock(
        peer.wallClock,
        { ...wallClock, offset },
        ownDrift && peer.wallClock.driftMeter.drift(),
        ownDrift?.ppm,
      ),
      monotonic: viewClock(peer.monotonic, monotonic, peer.monotonic.driftMeter.drift()),
    };
  }

  views() {
    return [...this.#peers.keys()].flatMap((id) => this.view(id) ?? []);
  }

  #askNextSoon(): void {
    const host = this.#host;
    const unknownCount = [...this.#peers.keys()].filter((id) => !this.#hasEnoughSamples(id)).length;
    const gapMs = unknownCount === 0 ? STEADY_PERIOD_MS : PERIOD_MS / Math.min(unknownCount, MAX_ASKS_PER_SECOND);
    this.#cancelAskTimer = host.after(gapMs * this.slowdown() * (1 + JITTER * host.random()), () => {
      this.#checkOwnWallClock();
      this.#askNext();
      this.#askNextSoon();
    });
  }

  /** Samples this node's own wall clock. If it has jumped, the neighbours are told to measure it again. */
  #checkOwnWallClock(): void {
    const at = this.#host.monotonic();
    const jumpMs = this.#ownWallClock.add({ at, offset: this.#host.wallClock() - at, delay: 0, error: 0 });
    if (jumpMs === null) return;
    for (const id of this.#host.neighbours()) this.#host.send(id, { type: 'set' });
  }

  #hasEnoughSamples(id: NodeId): boolean {
    return this.#peers.get(id)!.answerCount >= KNOWN_AFTER_ANSWERS;
  }

  /** Neighbours with too few samples come first, and among them the one that has waited longest. */
  #askNext(): void {
    const now = this.#host.monotonic();
    const askable = [...this.#peers].filter(([, peer]) => peer.mayAsk(now));
    const unknown = askable.filter(([id]) => !this.#hasEnoughSamples(id));
    const [first, ...others] = unknown.length > 0 ? unknown : askable;
    if (first === undefined) return;
    const [id, peer] = others.reduce((a, b) => (b[1].askedAt < a[1].askedAt ? b : a), first);
    this.#questionCount += 1;
    peer.ask(this.#questionCount, now);
    this.#host.send(id, { type: 'ask', number: this.#questionCount });
  }

  #learn(from: NodeId, answer: TimeSyncAnswer, receivedAt: Milliseconds): void {
    const peer = this.#peers.get(from);
    const jumps = peer?.addAnswer(answer, receivedAt) ?? null;
    if (peer === undefined || jumps === null) return;
    for (const [clock, byMs] of Object.entries(jumps)) {
      if (byMs !== null) this.#host.record('jump', { peer: from, clock, byMs });
    }
    const { wallClock, delayMs } = this.view(from)!;
    const { offsetMs, errorMs } = wallClock;
    this.#host.record('offset', { peer: from, offsetMs, errorMs, delayMs });
  }
}

export const timeSync: ProtocolDefinition<TimeSyncMessage, TimeSync> = {
  name: 'timesync',
  version: 3,
  schema: timeSyncSchema,
  lane: 'datagram',
  create: (host) => new TimeSync(host),
};

/** How long a node waits for an answer. A question that was lost blocks the next one to that peer for this long. */
export const ANSWER_TIMEOUT_MS: Milliseconds = 3_000;

/** The measurements of one peer's clocks, and the open question to it, which was sent at the time `asked`. */
class PeerClocks {
  readonly wallClock = new ComparedClock();
  readonly monotonic = new ComparedClock();
  /** Answers since one of the peer's clocks was last set. */
  answerCount = 0;
  askedAt: Milliseconds = -Infinity;
  #openQuestion: { readonly number: number; readonly asked: Milliseconds } | null = null;

  /** False while a question is open and hasn't timed out, because on a slow link its answer may still come. */
  mayAsk(now: Milliseconds): boolean {
    return this.#openQuestion === null || now - this.#openQuestion.asked >= ANSWER_TIMEOUT_MS;
  }

  ask(number: number, now: Milliseconds): void {
    this.#openQuestion = { number, asked: now };
    this.askedAt = now;
  }

  resetAnswerCount(): void {
    this.answerCount = 0;
  }

  /**
   * @returns how far each of the peer's clocks has jumped since the last answer, or null for one that hasn't. Null as a
   * whole if the answer fits no open question, or contains impossible times.
   */
  addAnswer({ number, wallClock, monotonic }: TimeSyncAnswer, receivedAt: Milliseconds) {
    if (this.#openQuestion?.number !== number) return null;
    const { asked } = this.#openQuestion;
    this.#openQuestion = null;
    const ofWallClock = measureOffset({ asked, ...wallClock, heard: receivedAt }, ASSUMED_DRIFT_PPM);
    const ofMonotonic = measureOffset({ asked, ...monotonic, heard: receivedAt }, ASSUMED_DRIFT_PPM);
    if (ofWallClock === null || ofMonotonic === null) return null;
    // The keys name the clocks in the trace, where people read them.
    const jumps = { wall: this.wallClock.add(ofWallClock), monotonic: this.monotonic.add(ofMonotonic) };
    const isSteady = jumps.wall === null && jumps.monotonic === null;
    this.answerCount = isSteady ? this.answerCount + 1 : 1;
    return jumps;
  }
}

/**
 * If a clock seems to drift faster than this, somebody has set it. With one question a second and no delay, this
 * detects jumps of 10 ms and more.
 */
export const MAX_CREDIBLE_DRIFT_PPM = 10_000;

/** Another clock's offset and drift, measured by this node's monotonic clock. */
class ComparedClock {
  /** NTP's clock filter: keeps the latest samples, and picks the best. */
  readonly filter = new ClockFilter(ASSUMED_DRIFT_PPM);
  readonly driftMeter = new DriftMeter();

  /** Adds a sample. Returns by how much the clock has jumped since the one before, or null if it hasn't. */
  add(sample: OffsetSample): Milliseconds | null {
    const jumpMs = this.#detectJump(sample);
    if (jumpMs !== null) {
      this.filter.clear();
      this.driftMeter.clear();
    }
    this.filter.add(sample);
    this.driftMeter.add(sample);
    return jumpMs;
  }

  /** False once a clock is known to drift more than `ASSUMED_DRIFT_PPM`. The error bounds may then be wrong. */
  get asAssumed(): boolean {
    const drift = this.driftMeter.drift();
    // The drift is relative, and each of the two clocks may be off by the assumed amount.
    return drift === null || Math.abs(drift.ppm) - drift.errorPpm <= 2 * ASSUMED_DRIFT_PPM;
  }

  #detectJump({ at, offset, error }: OffsetSample): Milliseconds | null {
    const previous = this.filter.newest;
    if (previous === undefined) return null;
    const change = offset - previous.offset;
    const maxDriftMs = (at - previous.at) * MAX_CREDIBLE_DRIFT_PPM * PARTS_PER_MILLION;
    return Math.abs(change) > error + previous.error + maxDriftMs ? change : null;
  }
}

export type ClockView = ReturnType<typeof viewClock>;

/**
 * Compares one clock of a peer with the same clock of this node.
 *
 * @param ownPpm how much faster that clock of this node runs than its monotonic clock, in parts per million
 */
function viewClock({ asAssumed }: ComparedClock, { offset, error }: OffsetEstimate, drift: Drift | null, ownPpm = 0) {
  const driftPpm = drift && drift.ppm - ownPpm;
  return {
    /** How far the peer's clock is ahead. */
    offsetMs: offset,
    /** The true offset is no further from `offsetMs` than this, as long as `asAssumed`. */
    errorMs: error,
    /** How much faster the peer's clock runs; null until it was watched for long enough. */
    driftPpm,
    driftMsPerDay: driftPpm && driftPpm * MS_A_DAY_PER_PPM,
    driftErrorPpm: drift && drift.errorPpm,
    asAssumed,
  };
}
