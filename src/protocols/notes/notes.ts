import * as v from 'valibot';
import { MAX_EDITION } from '../../room/choices.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, NodeId } from '../../node/vocabulary.ts';
import { MAX_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import type { Delivery, Gossip } from '../gossip/gossip.ts';

/**
 * Vector clocks and Lamport clocks as in the textbook. The only events are the notes that people write:
 *
 *     to write a note:  add 1 to your own entry, and send the vector along
 *     to read one:      take the larger number in each entry
 *
 * README.md has NOTES-1 to NOTES-6.
 */

/** For each node, how many of its notes are known. A node that isn't in it has 0. */
export type Counts = { readonly [node: string]: number };

/** Only a lying node reaches this count. A Lamport clock stops here, so that its node can still write valid notes. */
export const MAX_COUNT = 999_999_999;

/** How many characters of a note are recorded for observers. */
const NOTED_LENGTH = 60;

const upTo = (limit: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(limit));

const entryKeySchema: v.GenericSchema<string, string> = nodeIdSchema;

const clocksSchema = v.object({
  edition: upTo(MAX_EDITION),
  vector: v.pipe(v.record(entryKeySchema, upTo(MAX_COUNT)), v.maxEntries(MAX_CAPACITY)),
  lamport: upTo(MAX_COUNT),
});
const stampSchema = v.object({ ...clocksSchema.entries, to: v.nullable(nodeIdSchema) });

export interface NoteClocks {
  readonly edition: number;
  readonly vector: Counts;
  readonly lamport: number;
}

const INITIAL_CLOCKS: NoteClocks = { edition: 0, vector: {}, lamport: 0 };

/** The clocks count what a person did, so they're kept with the node's identity, and not on its disk. */
export interface ClockMemory {
  load(): unknown;
  /** Saves at once. */
  save(clocks: NoteClocks): void;
}

export interface Note extends Pick<Delivery, 'id' | 'from' | 'payload'> {
  /** Null for everybody. */
  readonly to: NodeId | null;
  readonly vector: Counts;
}

export class Notes implements Protocol<never> {
  clocks: NoteClocks;
  /** Gets the notes that this node has written, and those that are for it. */
  onNote = (_note: Note): void => {};
  private readonly host: Host<never>;
  private readonly gossip: Gossip;
  private readonly memory: ClockMemory;

  constructor(host: Host<never>, gossip: Gossip, memory: ClockMemory) {
    this.host = host;
    this.gossip = gossip;
    this.memory = memory;
    const saved = memory.load();
    this.clocks = v.is(clocksSchema, saved) ? saved : INITIAL_CLOCKS;
    gossip.onDeliver((delivery) => this.delivered(delivery));
  }

  start(): void {}

  /** This protocol has no messages of its own. Gossip carries its notes. */
  receive(): void {}

  /** Sets the clocks back to 0, unless they have this edition or a later one already. */
  turnTo(edition: number): void {
    if (edition > this.clocks.edition) this.set({ ...INITIAL_CLOCKS, edition });
  }

  /**
   * Writes a note to one node, or to everybody if `to` is null. If it throws `UnfitPayload`, the clocks haven't
   * changed.
   */
  write(payload: Json, to: NodeId | null): { readonly id: string } {
    const { self } = this.host;
    const { edition } = this.clocks;
    const vector = { ...this.clocks.vector, [self]: (this.clocks.vector[self] ?? 0) + 1 };
    const lamport = Math.min(this.clocks.lamport + 1, MAX_COUNT);
    const sent = this.gossip.broadcast(payload, { edition, vector, lamport, to });
    // Saving the clocks now is early enough: the note only leaves at the end of this step, so a reload can't reuse its
    // number.
    this.set({ edition, vector, lamport });
    const text = (typeof payload === 'string' ? payload : JSON.stringify(payload)).slice(0, NOTED_LENGTH);
    this.host.record('wrote', { edition, to, text, vector: countsAsText(vector), lamport });
    return sent;
  }

  private delivered({ id, from, payload, stamp: sent }: Delivery): void {
    const { self } = this.host;
    const stamp = v.is(stampSchema, sent) ? sent : null;
    const to = stamp?.to ?? null;
    if (to !== null && to !== self && from !== self) return;
    if (from !== self && stamp?.edition === this.clocks.edition) this.read(from, stamp);
    this.onNote({ id, from, payload, to, vector: stamp?.vector ?? {} });
  }

  private read(from: NodeId, stamp: NoteClocks): void {
    const { edition, lamport } = this.clocks;
    const vector = { ...this.clocks.vector };
    // One entry stays free for this node.
    let freeEntries = MAX_CAPACITY - 1 - Object.keys(vector).length;
    for (const [id, count] of Object.entries(stamp.vector)) {
      // Nobody knows better than this node how many notes it has written.
      if (id === this.host.self || count <= (vector[id] ?? 0)) continue;
      if (id in vector || freeEntries-- > 0) vector[id] = count;
    }
    this.set({ edition, vector, lamport: Math.max(lamport, stamp.lamport) });
    this.host.record('read', { edition, from, number: stamp.vector[from] ?? 0 });
  }

  private set(clocks: NoteClocks): void {
    this.clocks = clocks;
    this.memory.save(clocks);
  }
}

/** A vector as a text such as 'a1b2c3d4e5:2 f6g7h8j9k0:1', because the details of an event are flat. */
export function countsAsText(counts: Counts): string {
  return Object.entries(counts)
    .map((entry) => entry.join(':'))
    .join(' ');
}

export function notesOver(gossip: Gossip, memory: ClockMemory): ProtocolDefinition<never, Notes> {
  return {
    name: 'notes',
    version: 1,
    schema: v.never(),
    lane: 'stream',
    create: (host) => new Notes(host, gossip, memory),
  };
}
