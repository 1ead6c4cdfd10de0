import type { Incarnation, NodeId } from '../vocabulary.ts';

/**
 * One node's entry in a vector clock: its incarnation, and how many events that incarnation has had. An entry must rise
 * over restarts, even if the node has lost its memory. A node only knows its incarnation for sure, so each incarnation
 * gets a range of its own.
 */
export type Tick = number;

/**
 * People can read 3000000017 as 'incarnation 4, event 17'. At a thousand events a second, this lasts for eleven days,
 * and whole numbers up to 2^53 have room for nine million incarnations.
 */
export const TICKS_PER_INCARNATION = 1_000_000_000;

/** The last incarnation whose ticks JavaScript can count exactly. */
export const MAX_INCARNATION = 9_000_000;

/** An incarnation's tick before its first event. */
export function firstTick(incarnation: Incarnation): Tick {
  return (incarnation - 1) * TICKS_PER_INCARNATION;
}

export function countInIncarnation(tick: Tick): number {
  return tick % TICKS_PER_INCARNATION;
}

export function incarnationOf(tick: Tick): Incarnation {
  return Math.floor(tick / TICKS_PER_INCARNATION) + 1;
}

/** The latest tick of each node that an event knew of. Missing nodes count as 0. */
export type Vector = ReadonlyMap<NodeId, Tick>;

/** The same as two columns, for the wire. */
export interface VectorEntries {
  readonly ids: readonly NodeId[];
  readonly ticks: readonly Tick[];
}

/** How two events are ordered. `concurrent`: neither can have known of the other. */
export type Order = 'before' | 'after' | 'equal' | 'concurrent';

/** The most entries that a vector in a frame or an event may have: more than a whole lecture has nodes. */
export const MAX_VECTOR_ENTRIES = 256;

/**
 * Enough entries for an ordinary class, or for a node's neighbours in a lecture, and few enough that a ping still fits
 * one packet. The missing entries can be worked out from the clocks of the nodes in between (Fowler and Zwaenepoel,
 * 1990), as `trace/causality.ts` does.
 */
export const MAX_CLOCK_ENTRIES = 32;

export class VectorClock {
  private readonly self: NodeId;
  private readonly ticks: Map<NodeId, Tick>;
  /** The same entries as an object. Null until `toJson` needs it, and again whenever a node has come or gone. */
  private json: { [node: string]: Tick } | null = null;

  constructor(self: NodeId, incarnation: Incarnation) {
    this.self = self;
    this.ticks = new Map([[self, firstTick(incarnation)]]);
  }

  /** The clock's own map, not a copy: it changes with every event. */
  get now(): Vector {
    return this.ticks;
  }

  get entries(): VectorEntries {
    return { ids: [...this.ticks.keys()], ticks: [...this.ticks.values()] };
  }

  /** Every event keeps a copy. Copies of one object share its keys, so they're small and quickly made. */
  toJson(): { [node: string]: Tick } {
    this.json ??= Object.fromEntries(this.ticks);
    return { ...this.json };
  }

  tick(): void {
    this.set(this.self, this.ticks.get(this.self)! + 1);
  }

  /** Merges a message's vector. A full clock keeps the nodes that it has heard from last. */
  receive(from: NodeId, vector: VectorEntries): void {
    const { ticks, self } = this;
    const tick = Math.max(ticks.get(from) ?? 0, vector.ticks[vector.ids.indexOf(from)] ?? 0);
    this.merge(vector);
    if (ticks.size < MAX_CLOCK_ENTRIES || from === self || tick === 0) return;
    if (!ticks.delete(from)) ticks.delete([...ticks.keys()].find((id) => id !== self)!);
    this.set(from, tick);
  }

  /**
   * Takes the maximum of each entry. The entry for this node is skipped, because only a damaged vector has a higher
   * one.
   */
  merge({ ids, ticks }: VectorEntries): void {
    for (let i = 0; i < ids.length; i++) {
      const id = ids[i]!;
      const known = this.ticks.get(id);
      if (id === this.self || ticks[i]! <= (known ?? 0)) continue;
      if (known !== undefined || this.ticks.size < MAX_CLOCK_ENTRIES) this.set(id, ticks[i]!);
    }
  }

  private set(id: NodeId, tick: Tick): void {
    this.ticks.set(id, tick);
    if (this.json?.[id] === undefined) this.json = null;
    else this.json[id] = tick;
  }
}
