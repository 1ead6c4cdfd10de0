import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { ValueOverTime } from './by-time.ts';
import type { TraceEvent } from './event.ts';
import { MAX_COUNTED_NODES, type LeftOut } from './metrics.ts';

/** A node's summary of one batch of its events. */
export interface BatchSummary {
  /** The batch covers the time since the previous batch. */
  readonly at: Milliseconds;
  /** One in 2^level messages was reported. */
  readonly level: number;
  readonly events: number;
  readonly leftOut: ReadonlyMap<string, LeftOut>;
  /** Events that were dropped before they could be reported. */
  readonly lost: number;
}

/** How many of a node's events were reported, left out by sampling, or lost. */
export interface EventAccount {
  readonly told: number;
  readonly leftOut: number;
  readonly lost: number;
  /** The sampling level of the newest batch. */
  readonly level: number;
}

const NOTHING: EventAccount = { told: 0, leftOut: 0, lost: 0, level: 0 };

export class EventAccounts {
  readonly accounts = new Map<NodeId, EventAccount>();
  private readonly levels = new Map<NodeId, ValueOverTime<number>>();
  private readonly reportedUntil = new Map<NodeId, Milliseconds>();

  add(node: NodeId, { at, level, events, leftOut, lost }: BatchSummary): void {
    const known = this.accounts.get(node);
    if (known === undefined && this.accounts.size >= MAX_COUNTED_NODES) return;
    const before = known ?? NOTHING;
    let leftOutCount = 0;
    for (const { sent, received } of leftOut.values()) leftOutCount += sent + received;
    this.accounts.set(node, {
      told: before.told + events,
      leftOut: before.leftOut + leftOutCount,
      lost: before.lost + lost,
      level,
    });
    if (known === undefined) this.levels.set(node, new ValueOverTime());
    if (known?.level !== level) {
      this.levels.get(node)!.set(this.reportedUntil.get(node) ?? at, 0, level);
    }
    this.reportedUntil.set(node, at);
  }

  /**
   * A node's sampling level at a time; `Infinity` if it reported nothing. If no node ever sent a summary, as in a
   * simulator's trace, everything was reported, and the level is 0.
   */
  levelAt(node: NodeId, time: Milliseconds): number {
    if (this.accounts.size === 0) return 0;
    return this.levels.get(node)?.at(time) ?? Infinity;
  }
}

/**
 * Chooses which messages to report if there are too many. Both ends must choose the same ones, so a hash of sender and
 * number decides. Level k keeps one in 2^k, and each level includes all higher ones.
 */

/** One in 65,536 is enough for any tab. */
export const MAX_SAMPLING_LEVEL = 16;

const FNV_START = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

/** These protocols send all the time, whatever people do. */
export const isRoutine = (protocol: string): boolean => ['membership', 'timesync', 'election'].includes(protocol);

/**
 * For how many more sampling levels a protocol's messages are kept. A lab's messages are kept longest, because its
 * story shows them.
 */
export function headStartOf(protocol: string): number {
  if (isRoutine(protocol)) return 0;
  return protocol === 'gossip' || protocol === 'channels' ? 6 : 8;
}

/** The highest level that still keeps this message. */
export function levelOf(sender: NodeId, message: number): number {
  let hash = FNV_START;
  for (let i = 0; i < sender.length; i++) {
    hash = Math.imul(hash ^ sender.charCodeAt(i), FNV_PRIME);
  }
  hash = Math.imul(hash ^ message, 0x9e3779b1);
  // The lowest bits of a product depend on few others, so mix them with the highest.
  hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b);
  hash ^= hash >>> 13;
  const zeros = Math.clz32(hash & -hash);
  return Math.min(MAX_SAMPLING_LEVEL, hash === 0 ? MAX_SAMPLING_LEVEL : 31 - zeros);
}

/** Only messages are sampled. Other events are rare, and views depend on each. */
export function isMessageEvent(event: TraceEvent): event is MessageEvent {
  return event.type === 'send' || event.type === 'receive';
}
export type MessageEvent = Extract<TraceEvent, { type: 'send' | 'receive' }>;

export function levelOfEvent(event: MessageEvent): number {
  const level = levelOf(event.type === 'send' ? event.node : event.from, event.message);
  return Math.min(MAX_SAMPLING_LEVEL, level + headStartOf(event.protocol));
}
