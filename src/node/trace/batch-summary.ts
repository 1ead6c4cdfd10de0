import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ValueOverTime } from './by-time.ts';
import type { TraceEvent } from './event.ts';
import { MAX_TRACKED_NODES, type LeftOutCounts } from './metrics.ts';

/**
 * Sampling of trace events, and the bookkeeping of what it leaves out. Nodes send their events in batches to observers,
 * such as the teacher's page. A node with too many only reports one in 2^k of its messages, at sampling level k.
 */

/** A node's summary of one batch of its events. */
export interface BatchSummary {
  /** When the batch was sent. It covers the time since the previous batch. */
  readonly at: Milliseconds;
  /** The sampling level. */
  readonly level: number;
  /** How many events the batch has. */
  readonly events: number;
  /** By protocol, the messages that sampling left out. */
  readonly leftOut: ReadonlyMap<string, LeftOutCounts>;
  /** How many events the node had to discard before it could report them. */
  readonly lost: number;
}

/** How many of a node's events were reported (`told`), left out by sampling, or lost. */
export interface EventAccount {
  readonly told: number;
  readonly leftOut: number;
  readonly lost: number;
  /** The sampling level of the newest batch. */
  readonly level: number;
}

const EMPTY_ACCOUNT: EventAccount = { told: 0, leftOut: 0, lost: 0, level: 0 };

/** Adds up each node's summaries, and remembers which sampling level it used when. */
export class EventAccounts {
  readonly accounts = new Map<NodeId, EventAccount>();
  readonly #levels = new Map<NodeId, ValueOverTime<number>>();
  readonly #reportedUntil = new Map<NodeId, Milliseconds>();

  add(node: NodeId, { at, level, events, leftOut, lost }: BatchSummary): void {
    const account = this.accounts.get(node);
    if (account === undefined && this.accounts.size >= MAX_TRACKED_NODES) return;
    const totals = account ?? EMPTY_ACCOUNT;
    let leftOutCount = 0;
    for (const { sent, received } of leftOut.values()) leftOutCount += sent + received;
    this.accounts.set(node, {
      told: totals.told + events,
      leftOut: totals.leftOut + leftOutCount,
      lost: totals.lost + lost,
      level,
    });
    if (account === undefined) this.#levels.set(node, new ValueOverTime());
    if (account?.level !== level) {
      // A batch's level applies from the previous batch on. Changes at the same time need no particular order.
      const order = 0;
      this.#levels.get(node)!.set(this.#reportedUntil.get(node) ?? at, order, level);
    }
    this.#reportedUntil.set(node, at);
  }

  /**
   * A node's sampling level at a time; `Infinity` if it reported nothing. If no node ever sent a summary, as in a
   * simulator's trace, everything was reported, and the level is 0.
   */
  levelAt(node: NodeId, time: Milliseconds): number {
    if (this.accounts.size === 0) return 0;
    return this.#levels.get(node)?.at(time) ?? Infinity;
  }
}

/** The highest sampling level. One message in 65,536 is few enough for any tab. */
export const MAX_SAMPLING_LEVEL = 16;

const FNV_START = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** Whether a protocol sends all the time, whatever people do. Such messages are the first to be left out. */
export const isRoutine = (protocol: string): boolean =>
  ['membership', 'timesync', 'raft', 'grid-raft'].includes(protocol);

const EXTRA_LEVELS = new Map([
  ['broadcast', 6],
  // Its pictures are drawn from annotations, which are never left out.
  ['board', 2],
]);

/** Most other protocols belong to labs, whose results are drawn from their messages. */
const DEFAULT_EXTRA_LEVELS = 8;

/** For how many extra sampling levels a protocol's messages are kept. Each doubles the share that is reported. */
export function extraLevelsOf(protocol: string): number {
  if (isRoutine(protocol)) return 0;
  return EXTRA_LEVELS.get(protocol) ?? DEFAULT_EXTRA_LEVELS;
}

/**
 * The highest sampling level that still keeps a message. Sender and receiver must keep the same messages, so it's the
 * number of trailing zeros in a hash of the sender and the message's number.
 */
export function samplingLevelOf(sender: NodeId, messageNumber: number): number {
  let hash = FNV_START;
  for (let i = 0; i < sender.length; i++) {
    hash = Math.imul(hash ^ sender.charCodeAt(i), FNV_PRIME);
  }
  hash = Math.imul(hash ^ messageNumber, 0x9e3779b1);
  // The lowest bits of a product depend on few others, so mix them with the highest.
  hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  hash ^= hash >>> 13;
  // `hash & -hash` leaves only the lowest bit that is set.
  const leadingZeros = Math.clz32(hash & -hash);
  return Math.min(MAX_SAMPLING_LEVEL, hash === 0 ? MAX_SAMPLING_LEVEL : 31 - leadingZeros);
}

/** Only messages are sampled. Other events, such as crashes, are rare and too important to leave out. */
export function isMessageEvent(event: TraceEvent): event is MessageEvent {
  return event.type === 'send' || event.type === 'receive';
}
export type MessageEvent = Extract<TraceEvent, { type: 'send' | 'receive' }>;

/** The highest sampling level that still keeps this event, with its protocol's extra levels. */
export function samplingLevelOfEvent(event: MessageEvent): number {
  const level = samplingLevelOf(event.type === 'send' ? event.node : event.from, event.message);
  return Math.min(MAX_SAMPLING_LEVEL, level + extraLevelsOf(event.protocol));
}
