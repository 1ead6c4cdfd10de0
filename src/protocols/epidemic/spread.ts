import * as v from 'valibot';
import { MAX_SHORT_TEXT_LENGTH } from '../../room/choices.ts';
import type { NoteEvent } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_CAPACITY } from '../../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { isNewer } from './epidemic.ts';

/** How far a rumour has got, as an observer knows it from the nodes' own notes. */
export interface Spread {
  readonly starter: NodeId;
  readonly text: string;
  readonly startedAt: Milliseconds;
  /** In the order in which they heard it. */
  readonly knowers: readonly Knower[];
  /** The messages that told the rumour, also to nodes that knew it already. Sorted by time. */
  readonly tellings: readonly { readonly at: Milliseconds; readonly count: number }[];
  /** How often nodes have asked for news, until the last of them heard it. */
  readonly questions: number;
}

export interface Knower {
  readonly id: NodeId;
  readonly at: Milliseconds;
  /** Null for the starter. */
  readonly from: NodeId | null;
  readonly hops: number;
  /** Whether the node got the rumour by a pull, and not by a push. */
  readonly hasAsked: boolean;
  /** Whether it's still going to tell others. */
  readonly isTelling: boolean;
}

/** Notes come from other tabs, which may report anything. */
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const text = v.pipe(v.string(), v.maxLength(MAX_SHORT_TEXT_LENGTH));
const startedSchema = v.object({ number: count, text });
const queuedSchema = v.object({ edition: count, text });
const heardSchema = v.object({ from: nodeIdSchema, hops: v.pipe(count, v.maxValue(999)), hasAsked: v.boolean() });
const toldSchema = v.object({ count: v.pipe(count, v.maxValue(MAX_CAPACITY)) });

export interface SpreadOptions {
  readonly at: Milliseconds;
  /** The rumour's edition, from the room's state. Null stands for the edition of the latest note, as in a recording. */
  readonly edition: number | null;
  /** The current incarnation of each node that is present. A node that has restarted has forgotten what it heard. */
  readonly incarnations: ReadonlyMap<NodeId, number>;
}

/**
 * The latest rumour. Null if there is none.
 *
 * @param all the protocol's notes, sorted by time
 */
export function spreadOf(all: readonly NoteEvent[], { at, edition, incarnations }: SpreadOptions): Spread | null {
  const past = all.filter((note) => note.at <= at);
  const wanted = edition ?? past.at(-1)?.detail['edition'];
  const notes = past.filter(({ detail }) => detail['edition'] === wanted);
  const starts = notes.flatMap((note) =>
    note.kind === 'started' && v.is(startedSchema, note.detail)
      ? [{ note, origin: note.node, number: note.detail.number, text: note.detail.text }]
      : [],
  );
  // Of two that were started at the same time, the class ends up with the one that counts as newer.
  const rivals = starts.filter(({ number }) => number === starts.at(-1)!.number);
  if (rivals.length === 0) return null;
  const start = rivals.reduce((newest, one) => (isNewer(newest, one) ? newest : one));

  const knowers = new Map<NodeId, Knower>();
  const tellings: Spread['tellings'][number][] = [];
  for (const note of notes) {
    const { node: id, kind, detail, at } = note;
    if (detail['number'] !== start.number || detail['origin'] !== start.origin) continue;
    if (kind === 'told' && v.is(toldSchema, detail)) tellings.push({ at, count: detail.count });
    if (note.incarnation !== incarnations.get(id)) continue;
    const known = knowers.get(id);
    if (kind === 'told' && known) knowers.set(id, { ...known, isTelling: false });
    else if (note === start.note) knowers.set(id, { id, at, from: null, hops: 0, hasAsked: false, isTelling: true });
    else if (kind === 'heard' && !known && v.is(heardSchema, detail))
      knowers.set(id, { id, at, from: detail.from, hops: detail.hops, hasAsked: detail.hasAsked, isTelling: true });
  }
  const inOrder = [...knowers.values()];
  const endedAt = knowers.size === incarnations.size ? (inOrder.at(-1)?.at ?? at) : at;
  const questions = notes.filter((note) => note.kind === 'asked' && note.at >= start.note.at && note.at <= endedAt);
  return {
    starter: start.origin,
    text: start.text,
    startedAt: start.note.at,
    knowers: inOrder,
    tellings,
    questions: questions.length,
  };
}

/** A rumour that waits for the teacher to pick it. */
export interface QueuedRumour {
  readonly by: NodeId;
  readonly text: string;
  /** The edition in which it was written. */
  readonly edition: number;
}

/**
 * The rumours that wait, the oldest first. A node has one place, and keeps it if its student changes the text.
 *
 * @param all the protocol's notes, sorted by time
 */
export function queueOf(all: readonly NoteEvent[], incarnations: SpreadOptions['incarnations']): QueuedRumour[] {
  const queue = new Map<NodeId, QueuedRumour>();
  for (const { node: by, incarnation, kind, detail } of all) {
    if (incarnation !== incarnations.get(by)) continue;
    if (kind === 'started') queue.delete(by);
    if (kind === 'queued' && v.is(queuedSchema, detail))
      queue.set(by, { by, text: detail.text, edition: detail.edition });
  }
  return [...queue.values()];
}
