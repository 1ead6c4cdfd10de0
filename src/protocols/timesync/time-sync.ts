import * as v from 'valibot';
import {
  ASSUMED_DRIFT_PPM,
  type Drift,
  DriftMeter,
  type Estimate,
  measure,
  MS_A_DAY_PER_PPM,
  PARTS_PER_MILLION,
  type Sample,
  SyncFilter,
  WINDOW_SAMPLES,
} from '../../node/clocks/clock-sync.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** Measures the offset and drift of each neighbour's clocks, as NTP does. It never sets a clock. */

/** The range of JavaScript's dates: sums of such times stay finite. */
export const MAX_TIME_MS = 8.64e15;

const time = v.pipe(v.number(), v.minValue(-MAX_TIME_MS), v.maxValue(MAX_TIME_MS));

/** When the question arrived and when the answer left, by one of the answering node's clocks. */
const readings = v.object({ received: time, answered: time });

const number = v.pipe(v.number(), v.safeInteger(), v.minValue(1));

const timeSyncSchema = v.variant('type', [
  v.object({ type: v.literal('ask'), number }),
  /** The sender's wall clock was set, so earlier measurements of it are void. */
  v.object({ type: v.literal('set') }),
  v.object({ type: v.literal('answer'), number, monotonic: readings, wall: readings }),
]);
type TimeSyncMessage = v.InferOutput<typeof timeSyncSchema>;
type TimeSyncAnswer = Extract<TimeSyncMessage, { readonly type: 'answer' }>;

/** The time between questions while a neighbour's clocks aren't known yet. */
export const PERIOD_MS: Milliseconds = 1_000;

/**
 * The limit for all neighbours together. While a class joins, each tab of a crowded machine is busy with new links, and
 * messages between tabs aren't cheap.
 */
export const MAX_ASKS_PER_SECOND = 2;

/** A neighbour counts as known after this many answers, although its filter only fills up later. */
const KNOWN_AFTER_ANSWERS = WINDOW_SAMPLES / 2;

/**
 * Once a node knows all its neighbours' clocks, it only asks one of them this often, whatever the size of the class.
 */
export const KNOWN_EVERY_MS: Milliseconds = 4_000;

const JITTER = 0.1;

export class TimeSync implements Protocol<TimeSyncMessage> {
  /** How many times longer than usual it waits between questions. */
  slowdown: () => number = () => 1;
  private readonly host: Host<TimeSyncMessage>;
  private readonly peers = new Map<NodeId, PeerClocks>();
  /** This node's own wall clock, compared with its monotonic clock. There's no delay, so there's no error. */
  private readonly ownWall = new ComparedClock();
  private questions = 0;
  private cancelAsking: Cancel = () => {};

  constructor(host: Host<TimeSyncMessage>) {
    this.host = host;
  }

  start(): void {
    this.askNextSoon();
  }

  receive(from: NodeId, message: TimeSyncMessage): void {
    const { host } = this;
    const monotonic = host.monotonic();
    const wall = host.wallClock();
    if (message.type === 'answer') return this.learn(from, message, monotonic);
    if (message.type === 'set') return this.peers.get(from)?.restartCount();
    host.send(from, {
      type: 'answer',
      number: message.number,
      monotonic: { received: monotonic, answered: host.monotonic() },
      wall: { received: wall, answered: host.wallClock() },
    });
  }

  neighbourUp(id: NodeId): void {
    const wasQuiet = [...this.peers.keys()].every((known) => this.knows(known));
    this.peers.set(id, new PeerClocks());
    if (!wasQuiet) return;
    this.cancelAsking();
    this.askNextSoon();
  }

  neighbourDown(id: NodeId): void {
    this.peers.delete(id);
  }

  /**
   * Peers' clocks are measured by this node's monotonic clock, and only here compared with its wall clock. So if that
   * one is set, no sample is spoilt. Undefined before the peer's first answer.
   */
  view(id: NodeId) {
    const peer = this.peers.get(id);
    const now = this.host.monotonic();
    const wall = peer?.wall.filter.best(now);
    const monotonic = peer?.monotonic.filter.best(now);
    if (!peer || !wall || !monotonic) return undefined;
    const offset = wall.offset - (this.host.wallClock() - now);
    const ownDrift = this.ownWall.meter.drift();
    return {
      id,
      delayMs: wall.delay,
      samples: peer.wall.filter.size,
      wall: viewClock(peer.wall, { ...wall, offset }, ownDrift && peer.wall.meter.drift(), ownDrift?.ppm),
      monotonic: viewClock(peer.monotonic, monotonic, peer.monotonic.meter.drift()),
    };
  }

  views() {
    return [...this.peers.keys()].flatMap((id) => this.view(id) ?? []);
  }

  private askNextSoon(): void {
    const { host } = this;
    const unknown = [...this.peers.keys()].filter((id) => !this.knows(id)).length;
    const gap = unknown === 0 ? KNOWN_EVERY_MS : PERIOD_MS / Math.min(unknown, MAX_ASKS_PER_SECOND);
    this.cancelAsking = host.after(gap * this.slowdown() * (1 + JITTER * host.random()), () => {
      this.compareOwn();
      this.askNext();
      this.askNextSoon();
    });
  }

  private compareOwn(): void {
    const at = this.host.monotonic();
    const jump = this.ownWall.add({ at, offset: this.host.wallClock() - at, delay: 0, error: 0 });
    if (jump === null) return;
    for (const id of this.host.neighbours()) this.host.send(id, { type: 'set' });
  }

  private knows(id: NodeId): boolean {
    return this.peers.get(id)!.answers >= KNOWN_AFTER_ANSWERS;
  }

  /** Neighbours with too few samples come first, and among them the one that has waited longest. */
  private askNext(): void {
    const now = this.host.monotonic();
    const waiting = [...this.peers].filter(([, peer]) => peer.mayAsk(now));
    const unknown = waiting.filter(([id]) => !this.knows(id));
    const [first, ...others] = unknown.length > 0 ? unknown : waiting;
    if (first === undefined) return;
    const [id, peer] = others.reduce((a, b) => (b[1].askedAt < a[1].askedAt ? b : a), first);
    this.questions += 1;
    peer.ask(this.questions, now);
    this.host.send(id, { type: 'ask', number: this.questions });
  }

  private learn(from: NodeId, answer: TimeSyncAnswer, heard: Milliseconds): void {
    const peer = this.peers.get(from);
    const jumps = peer?.answered(answer, heard) ?? null;
    if (peer === undefined || jumps === null) return;
    for (const [clock, byMs] of Object.entries(jumps)) {
      if (byMs !== null) this.host.record('jump', { peer: from, clock, byMs });
    }
    const { wall, delayMs } = this.view(from)!;
    const { offsetMs, errorMs } = wall;
    this.host.record('offset', { peer: from, offsetMs, errorMs, delayMs });
  }
}

export const timeSync: ProtocolDefinition<TimeSyncMessage, TimeSync> = {
  name: 'timesync',
  version: 2,
  schema: timeSyncSchema,
  lane: 'datagram',
  create: (host) => new TimeSync(host),
};

/** Longer than any delay of a lesson; a question that was lost blocks the next one for this long. */
export const ANSWER_TIMEOUT_MS: Milliseconds = 3_000;

class PeerClocks {
  readonly wall = new ComparedClock();
  readonly monotonic = new ComparedClock();
  /** Answers since one of its clocks was last set. */
  answers = 0;
  askedAt: Milliseconds = -Infinity;
  private open: { readonly number: number; readonly asked: Milliseconds } | null = null;

  /** False while a question is open and hasn't timed out, because on a slow link its answer may still come. */
  mayAsk(now: Milliseconds): boolean {
    return this.open === null || now - this.open.asked >= ANSWER_TIMEOUT_MS;
  }

  ask(number: number, now: Milliseconds): void {
    this.open = { number, asked: now };
    this.askedAt = now;
  }

  restartCount(): void {
    this.answers = 0;
  }

  /**
   * @returns how far each of its clocks has jumped since the last answer, or null for one that hasn't. Null as a whole
   * if this answers no open question, or contains impossible times.
   */
  answered({ number, wall, monotonic }: TimeSyncAnswer, heard: Milliseconds) {
    if (this.open?.number !== number) return null;
    const { asked } = this.open;
    this.open = null;
    const ofWall = measure({ asked, ...wall, heard }, ASSUMED_DRIFT_PPM);
    const ofMonotonic = measure({ asked, ...monotonic, heard }, ASSUMED_DRIFT_PPM);
    if (ofWall === null || ofMonotonic === null) return null;
    const jumps = { wall: this.wall.add(ofWall), monotonic: this.monotonic.add(ofMonotonic) };
    const isSteady = jumps.wall === null && jumps.monotonic === null;
    this.answers = isSteady ? this.answers + 1 : 1;
    return jumps;
  }
}

/**
 * A clock that changes faster was set. With one question a second and no delay, this detects jumps of 10 ms and more.
 */
export const MAX_CREDIBLE_DRIFT_PPM = 10_000;

/** Another clock's offset and drift, measured by this node's monotonic clock. */
class ComparedClock {
  readonly filter = new SyncFilter(ASSUMED_DRIFT_PPM);
  readonly meter = new DriftMeter();

  /** By how much the clock jumped since the sample before this one, or null if it did not. */
  add(sample: Sample): Milliseconds | null {
    const jump = this.jumpTo(sample);
    if (jump !== null) {
      this.filter.clear();
      this.meter.clear();
    }
    this.filter.add(sample);
    this.meter.add(sample);
    return jump;
  }

  /** False once a clock is known to drift more than `ASSUMED_DRIFT_PPM`. The error bounds may then be wrong. */
  get asAssumed(): boolean {
    const drift = this.meter.drift();
    return drift === null || Math.abs(drift.ppm) - drift.errorPpm <= 2 * ASSUMED_DRIFT_PPM;
  }

  private jumpTo({ at, offset, error }: Sample): Milliseconds | null {
    const before = this.filter.newest;
    if (before === undefined) return null;
    const change = offset - before.offset;
    const drifted = (at - before.at) * MAX_CREDIBLE_DRIFT_PPM * PARTS_PER_MILLION;
    return Math.abs(change) > error + before.error + drifted ? change : null;
  }
}

export type ClockView = ReturnType<typeof viewClock>;

/**
 * Compares one clock of a peer with the same clock of this node.
 *
 * @param ownPpm how much faster this node's own clock runs
 */
function viewClock({ asAssumed }: ComparedClock, { offset, error }: Estimate, drift: Drift | null, ownPpm = 0) {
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
