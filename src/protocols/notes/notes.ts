import * as v from 'valibot';
import { MAX_EDITION } from '../../room/protocol-options.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, NodeId } from '../../node/vocabulary.ts';
import { MAX_ROOM_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import type { Delivery, Gossip } from '../gossip/gossip.ts';

/**
 * Vector clocks and Lamport clocks as in the textbook. The only events are notes, the short messages that students
 * write to each other:
 *
 *     to write a note:  add 1 to your own entry, and send the vector along
 *     to read one:      take the larger number in each entry
 */

/** A vector clock: for each node, how many of its notes are known. A node without an entry has 0. */
export type NoteVector = { readonly [node: string]: number };

/** Only a lying node reaches this count. A Lamport clock stops here, so that its node can still write valid notes. */
export const MAX_CLOCK_COUNT = 999_999_999;

/** How many characters of a note are recorded for observers. */
const MAX_RECORDED_LENGTH = 60;

const integerUpTo = (limit: number) => v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(limit));

const entryKeySchema: v.GenericSchema<string, string> = nodeIdSchema;

const clocksSchema = v.object({
  edition: integerUpTo(MAX_EDITION),
  vector: v.pipe(v.record(entryKeySchema, integerUpTo(MAX_CLOCK_COUNT)), v.maxEntries(MAX_ROOM_CAPACITY)),
  lamport: integerUpTo(MAX_CLOCK_COUNT),
});
/** Gossip carries this beside a note's payload: the writer's clocks, and the recipient (null for everybody). */
const stampSchema = v.object({ ...clocksSchema.entries, to: v.nullable(nodeIdSchema) });

export interface NoteClocks {
  /** Goes up each time the teacher resets the clocks. Notes of another edition change no clock. */
  readonly edition: number;
  readonly vector: NoteVector;
  readonly lamport: number;
}

const INITIAL_CLOCKS: NoteClocks = { edition: 0, vector: {}, lamport: 0 };

/** The clocks count what a person did, so they're saved apart from the node's disk, which the teacher may wipe. */
export interface ClockStorage {
  load(): unknown;
  /** Saves at once. */
  save(clocks: NoteClocks): void;
}

export interface Note extends Pick<Delivery, 'id' | 'from' | 'payload'> {
  /** Null for everybody. */
  readonly to: NodeId | null;
  readonly vector: NoteVector;
}

export class Notes implements Protocol<never> {
  clocks: NoteClocks;
  /** Gets the notes that this node has written, and those that are for it. */
  onNote = (_note: Note): void => {};
  private readonly host: Host<never>;
  private readonly gossip: Gossip;
  private readonly storage: ClockStorage;

  constructor(host: Host<never>, gossip: Gossip, storage: ClockStorage) {
    this.host = host;
    this.gossip = gossip;
    this.storage = storage;
    const saved = storage.load();
    this.clocks = v.is(clocksSchema, saved) ? saved : INITIAL_CLOCKS;
    gossip.onDeliver((delivery) => this.handleDelivery(delivery));
  }

  start(): void {}

  /** This protocol has no messages of its own. Gossip carries its notes. */
  receive(): void {}

  /** Sets the clocks back to 0, unless they have this edition or a later one already. */
  advanceToEdition(edition: number): void {
    if (edition > this.clocks.edition) this.setClocks({ ...INITIAL_CLOCKS, edition });
  }

  /**
   * Writes a note to one node, or to everybody if `to` is null. If gossip can't carry the payload, it throws
   * `UnfitPayload`, and the clocks haven't changed.
   */
  write(payload: Json, to: NodeId | null): { readonly id: string } {
    const { self } = this.host;
    const { edition } = this.clocks;
    const vector = { ...this.clocks.vector, [self]: (this.clocks.vector[self] ?? 0) + 1 };
    const lamport = Math.min(this.clocks.lamport + 1, MAX_CLOCK_COUNT);
    const receipt = this.gossip.broadcast(payload, { edition, vector, lamport, to });
    // Saving the clocks now is early enough: the host only sends the note after this handler has returned, so a reload
    // can't reuse its number.
    this.setClocks({ edition, vector, lamport });
    const text = (typeof payload === 'string' ? payload : JSON.stringify(payload)).slice(0, MAX_RECORDED_LENGTH);
    this.host.record('wrote', { edition, to, text, vector: vectorAsText(vector), lamport });
    return receipt;
  }

  private handleDelivery({ id, from, payload, stamp: uncheckedStamp }: Delivery): void {
    const { self } = this.host;
    const stamp = v.is(stampSchema, uncheckedStamp) ? uncheckedStamp : null;
    const to = stamp?.to ?? null;
    if (to !== null && to !== self && from !== self) return;
    if (from !== self && stamp?.edition === this.clocks.edition) this.mergeClocks(from, stamp);
    this.onNote({ id, from, payload, to, vector: stamp?.vector ?? {} });
  }

  private mergeClocks(from: NodeId, stamp: NoteClocks): void {
    const { edition, lamport } = this.clocks;
    const vector = { ...this.clocks.vector };
    // One entry stays free for this node.
    let freeEntries = MAX_ROOM_CAPACITY - 1 - Object.keys(vector).length;
    for (const [id, count] of Object.entries(stamp.vector)) {
      // Nobody knows better than this node how many notes it has written.
      if (id === this.host.self || count <= (vector[id] ?? 0)) continue;
      if (id in vector || freeEntries-- > 0) vector[id] = count;
    }
    this.setClocks({ edition, vector, lamport: Math.max(lamport, stamp.lamport) });
    this.host.record('read', { edition, from, number: stamp.vector[from] ?? 0 });
  }

  private setClocks(clocks: NoteClocks): void {
    this.clocks = clocks;
    this.storage.save(clocks);
  }
}

/** Gives a text such as 'a1b2c3d4e5:2 f6g7h8j9k0:1', because the trace's annotations can't hold nested objects. */
export function vectorAsText(vector: NoteVector): string {
  return Object.entries(vector)
    .map((entry) => entry.join(':'))
    .join(' ');
}

export function notesProtocolOver(gossip: Gossip, storage: ClockStorage): ProtocolDefinition<never, Notes> {
  return {
    name: 'notes',
    version: 1,
    schema: v.never(),
    // The lane (data channel) is never used, because gossip carries the notes.
    lane: 'stream',
    create: (host) => new Notes(host, gossip, storage),
  };
}
