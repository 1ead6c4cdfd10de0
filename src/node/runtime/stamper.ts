import { Lamport } from '../clocks/lamport-clock.ts';
import { type Tick, VectorClock, type VectorEntries } from '../clocks/vector-clock.ts';
import type { Happening } from '../trace/event.ts';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import type { Environment } from './environment.ts';

export interface ClockReadings {
  readonly wall: Milliseconds;
  readonly monotonic: Milliseconds;
  readonly lamport: number;
  readonly vector: { readonly [node: string]: Tick };
}

/** Keeps a node's Lamport clock and vector clock, and stamps its trace events with them. */
export class Stamper {
  private readonly environment: Environment;
  private readonly lamportClock = new Lamport();
  private readonly vectorClock: VectorClock;
  private sequence = 0;

  constructor(environment: Environment) {
    this.environment = environment;
    this.vectorClock = new VectorClock(environment.transport.self, environment.incarnation);
  }

  /** False if nobody watches, so that events needn't be made. */
  get isTraced(): boolean {
    return this.environment.trace !== null;
  }

  get lamport(): number {
    return this.lamportClock.now;
  }

  get vector(): VectorEntries {
    return this.vectorClock.entries;
  }

  readings(): ClockReadings {
    return {
      wall: this.environment.wallClock(),
      monotonic: this.environment.monotonic(),
      lamport: this.lamport,
      vector: this.vectorClock.toJson(),
    };
  }

  /** Sets the Lamport clock after a restart, to the ceiling that the last incarnation had reserved. */
  startAt(lamport: number): void {
    this.lamportClock.now = lamport;
  }

  happened(happening: Happening): void {
    this.tick();
    this.emit(happening);
  }

  /** Advances the clocks for a message that has arrived. `emit` must follow. */
  received(from: NodeId, lamport: number, vector: VectorEntries): void {
    this.lamportClock.receive(lamport);
    this.vectorClock.receive(from, vector);
    this.vectorClock.tick();
    this.sequence += 1;
  }

  /** Begins an event whose type isn't known yet. `emit` must follow. */
  tick(): void {
    this.lamportClock.tick();
    this.vectorClock.tick();
    this.sequence += 1;
  }

  emit(happening: Happening): void {
    const { trace, transport, incarnation } = this.environment;
    if (trace === null) return;
    const { sequence } = this;
    const at = this.environment.trueTime();
    trace({ node: transport.self, incarnation, sequence, at, ...this.readings(), ...happening });
  }
}
