import { LamportClock } from '../clocks/lamport-clock.ts';
import { type Tick, EventClock, type VectorEntries } from '../clocks/event-clock.ts';
import type { EventBody } from '../trace/event.ts';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { Environment } from './environment.ts';

/** All of a node's clocks at one moment. `vector` is by node id. */
export interface ClockReadings {
  readonly wallClockMs: Milliseconds;
  readonly monotonic: Milliseconds;
  readonly lamport: number;
  readonly vector: { readonly [node: string]: Tick };
}

/** Keeps a node's Lamport clock and vector clock, and stamps the events of its trace (its log) with them. */
export class Stamper {
  readonly #environment: Environment;
  readonly #lamportClock = new LamportClock();
  readonly #vectorClock: EventClock;
  /** How many events the node has had since it started. */
  #sequence = 0;

  constructor(environment: Environment) {
    this.#environment = environment;
    this.#vectorClock = new EventClock(environment.transport.self, environment.incarnation);
  }

  /** False if tracing is off, so that callers needn't build events. */
  get isTraced(): boolean {
    return this.#environment.trace !== null;
  }

  get lamport(): number {
    return this.#lamportClock.now;
  }

  /** For a frame. */
  get vector(): VectorEntries {
    const isWhole = this.#environment.sendsWholeVector?.() ?? true;
    return isWhole ? this.#vectorClock.entries : this.#vectorClock.ownEntry;
  }

  readings(): ClockReadings {
    return {
      wallClockMs: this.#environment.wallClock(),
      monotonic: this.#environment.monotonic(),
      lamport: this.lamport,
      vector: this.#vectorClock.toJson(),
    };
  }

  /** Sets the Lamport clock after a restart, to a time at least as high as any that the node has sent before. */
  startAt(lamport: number): void {
    this.#lamportClock.now = lamport;
  }

  /** Ticks the clocks for a local event, and records it. */
  record(body: EventBody): void {
    this.tick();
    this.emit(body);
  }

  /** Merges the clocks of a message that has arrived, and ticks. The caller must then `emit` the event. */
  received(from: NodeId, lamport: number, vector: VectorEntries): void {
    this.#lamportClock.receive(lamport);
    this.#vectorClock.receive(from, vector);
    this.#vectorClock.tick();
    this.#sequence += 1;
  }

  /**
   * Ticks the clocks for an event that the caller will `emit` next. A send needs its timestamps before it's known
   * whether the event is a `send` or a `drop`.
   */
  tick(): void {
    this.#lamportClock.tick();
    this.#vectorClock.tick();
    this.#sequence += 1;
  }

  /** Stamps an event with the current clocks, without ticking them, and passes it to the trace. */
  emit(body: EventBody): void {
    const { trace, transport, incarnation } = this.#environment;
    if (trace === null) return;
    const sequence = this.#sequence;
    const at = this.#environment.trueTime();
    trace({ node: transport.self, incarnation, sequence, at, ...this.readings(), ...body });
  }
}
