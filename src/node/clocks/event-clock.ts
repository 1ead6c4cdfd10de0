import type { Incarnation, NodeId } from '../vocabulary.ts';
import { MAX_KNOWN_NODES } from '../room-size.ts';
import type { VectorClock } from './vector-clock.ts';

/**
 * The vector clock (`vector-clock.ts`) that stamps every message and every event in a node's trace. It has to fit into
 * each packet, so its size is bounded. And it has to last through restarts, each of which begins a new incarnation.
 */

/**
 * One node's entry in a vector clock: its incarnation and that incarnation's count of events, packed into one number.
 * Each incarnation has a range of its own, so the entry rises over restarts, even if the node has lost its disk.
 */
export type Tick = number;

/**
 * The size of an incarnation's range. It's a power of ten, so that people can read 3000000017 as 'incarnation 4, event
 * 17'. At a thousand events a second, it lasts for eleven days.
 */
export const TICKS_PER_INCARNATION = 1_000_000_000;

/** The highest incarnation that is allowed. Its ticks are still below 2^53, so JavaScript counts them exactly. */
export const MAX_INCARNATION = 9_000_000;

/** An incarnation's tick before its first event. */
export function baseTickOf(incarnation: Incarnation): Tick {
  return (incarnation - 1) * TICKS_PER_INCARNATION;
}

/** The latest tick of each node that an event knew of. Missing nodes count as 0. */
export type Vector = VectorClock<NodeId>;

/** A `Vector` as two parallel arrays, which is how messages carry it. */
export interface VectorEntries {
  readonly ids: readonly NodeId[];
  readonly ticks: readonly Tick[];
}

/** The most entries that are accepted in a received vector: more than the largest room has nodes. */
export const MAX_VECTOR_ENTRIES = MAX_KNOWN_NODES;

/**
 * The most entries that a node's own clock keeps: enough for an ordinary class, or for a node's neighbours in a large
 * one, and few enough that a ping still fits one packet. The missing entries can be worked out from the clocks of the
 * nodes in between (Fowler and Zwaenepoel, 1990), as `trace/causality.ts` does.
 */
export const MAX_CLOCK_ENTRIES = 32;

export class EventClock {
  readonly #self: NodeId;
  readonly #ticks: Map<NodeId, Tick>;
  /** A cache of `ticks` as an object. Null until `toJson` needs it, and again whenever an entry is added or evicted. */
  #json: { [node: string]: Tick } | null = null;

  constructor(self: NodeId, incarnation: Incarnation) {
    this.#self = self;
    this.#ticks = new Map([[self, baseTickOf(incarnation)]]);
  }

  /** The clock's own map, not a copy: it changes with every event. */
  get now(): Vector {
    return this.#ticks;
  }

  get entries(): VectorEntries {
    return { ids: [...this.#ticks.keys()], ticks: [...this.#ticks.values()] };
  }

  get ownEntry(): VectorEntries {
    return { ids: [this.#self], ticks: [this.#ticks.get(this.#self)!] };
  }

  /** A copy for a trace event. Copies of one cached object share their shape, so they're small and quickly made. */
  toJson(): { [node: string]: Tick } {
    this.#json ??= Object.fromEntries(this.#ticks);
    return { ...this.#json };
  }

  tick(): void {
    this.#set(this.#self, this.#ticks.get(this.#self)! + 1);
  }

  /**
   * Merges a message's vector. A full clock makes room for the sender by evicting the node that it has heard from least
   * recently.
   */
  receive(from: NodeId, vector: VectorEntries): void {
    const ticks = this.#ticks;
    const self = this.#self;
    const tick = Math.max(ticks.get(from) ?? 0, vector.ticks[vector.ids.indexOf(from)] ?? 0);
    this.merge(vector);
    if (ticks.size < MAX_CLOCK_ENTRIES || from === self || tick === 0) return;
    // The map is in order of insertion, so deleting and setting the sender's entry makes it the most recent.
    if (!ticks.delete(from)) ticks.delete([...ticks.keys()].find((id) => id !== self)!);
    this.#set(from, tick);
  }

  /**
   * Takes the maximum of each entry, and adds new entries while there's room. This node's own entry is skipped, because
   * only a damaged vector has a higher one.
   */
  merge({ ids, ticks }: VectorEntries): void {
    for (let i = 0; i < ids.length; i++) {
      const id = ids[i]!;
      const current = this.#ticks.get(id);
      if (id === this.#self || ticks[i]! <= (current ?? 0)) continue;
      if (current !== undefined || this.#ticks.size < MAX_CLOCK_ENTRIES) this.#set(id, ticks[i]!);
    }
  }

  #set(id: NodeId, tick: Tick): void {
    this.#ticks.set(id, tick);
    if (this.#json?.[id] === undefined) this.#json = null;
    else this.#json[id] = tick;
  }
}
