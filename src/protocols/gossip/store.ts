import { MAX_INCARNATION } from '../../node/clocks/event-clock.ts';
import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import {
  MAX_DIGEST_RANGES,
  MAX_SOURCES,
  type SourceDigest,
  type BroadcastRef,
  type SourcePrefix,
  type SequenceRange,
  type BroadcastSource,
  type SourceRange,
  type WireBroadcast,
} from './messages.ts';

/**
 * What a node remembers of broadcasts. A source is one incarnation of one node (the origin), and numbers its broadcasts
 * from 1. So the broadcasts that a node has are a few ranges of sequence numbers for each source.
 */

/** With this limit, a node that keeps restarting only evicts its own broadcasts. */
const MAX_INCARNATIONS_PER_ORIGIN = 8;

/** How many broadcasts a node keeps: a quarter of an hour of a lively class, with a few broadcasts a second. */
export const MAX_KEPT_BROADCASTS = 4_096;

/** Enough for 127 of the largest payloads, or for `MAX_KEPT_BROADCASTS` broadcasts of 2 KiB each. */
export const MAX_KEPT_BYTES = 8 * 1024 * 1024;

/**
 * How long a node waits after a neighbour has said that it no longer keeps a broadcast. Another neighbour may still
 * keep the broadcast, and this is enough time to ask five.
 */
export const GIVE_UP_AFTER_MS: Milliseconds = 5_000;

/**
 * The most gaps in one source's sequence numbers. Gaps come from lossy and broken links, and anti-entropy fills them. A
 * broadcast that would open one more gap is refused, and is fetched again later.
 */
export const MAX_GAPS = 64;

/** The estimated size of a broadcast's field names, ids, numbers and signature. */
const HEADER_BYTES = 244;
/** The estimated size of each of a broadcast's `causes`: the entries of its version vector, for causal order. */
const BYTES_PER_CAUSE = 32;

/** A broadcast as this node stores it. `sentTo`, which names the recipients of one push, is left out. */
export interface Broadcast extends Omit<WireBroadcast, 'sentTo'> {
  /** The neighbour that pushed it; null if it came in any other way. */
  via: NodeId | null;
  /** Whether its signature has been verified. That's put off if the broadcast came straight from its origin. */
  isVerified: boolean;
  readonly bytes: number;
}

export interface SourceState extends BroadcastSource {
  /** The broadcasts that have arrived, and those that this node has stopped waiting for. */
  readonly seen: SequenceSet;
  /** The broadcasts in `seen` that aren't held back for causal order. */
  readonly delivered: SequenceSet;
  /** The broadcasts themselves, by sequence number, the oldest first. */
  readonly kept: Map<number, Broadcast>;
  keptBytes: number;
  /** The store's `activityClock` at this source's latest broadcast. The lowest has been silent longest. */
  lastActivity: number;
  /** The sequence number up to which a neighbour no longer keeps the broadcasts, and when one first said so. */
  reportedLoss: { readonly upTo: number; readonly since: Milliseconds } | null;
}

/** Remembers which broadcasts a node has received, and keeps the newest ones, to send to neighbours that lack them. */
export class BroadcastStore {
  readonly self: NodeId;
  readonly #incarnation: Incarnation;
  readonly #neighbours: () => readonly NodeId[];
  readonly #sourcesByKey = new Map<string, SourceState>();
  /** By origin, the newest incarnation that was forgotten. Its broadcasts, and those of older ones, are refused. */
  readonly #forgottenUpTo = new Map<NodeId, Incarnation>();
  #activityClock = 0;
  #keptCount = 0;
  #totalBytes = 0;

  /** The current incarnations of `neighbours` are never forgotten, however many sources an attacker invents. */
  constructor(self: NodeId, incarnation: Incarnation, neighbours: () => readonly NodeId[] = () => []) {
    this.self = self;
    this.#incarnation = incarnation;
    this.#neighbours = neighbours;
  }

  get size(): { readonly sources: number; readonly kept: number; readonly keptBytes: number } {
    return { sources: this.#sourcesByKey.size, kept: this.#keptCount, keptBytes: this.#totalBytes };
  }

  sources(): Iterable<SourceState> {
    return this.#sourcesByKey.values();
  }

  source(source: BroadcastSource): SourceState | undefined {
    return this.#sourcesByKey.get(sourceKey(source));
  }

  /** Whether the source is this incarnation, or claims to be a later one. No other node can supply its broadcasts. */
  isOwn({ origin, incarnation }: BroadcastSource): boolean {
    return origin === this.self && incarnation >= this.#incarnation;
  }

  get(broadcast: BroadcastRef): Broadcast | undefined {
    return this.source(broadcast)?.kept.get(broadcast.sequence);
  }

  /** Each broadcast comes once, even if the ranges overlap. */
  keptIn(ranges: readonly SourceRange[]): Broadcast[] {
    const kept = ranges.flatMap((range) =>
      [...(this.source(range)?.kept.values() ?? [])]
        .filter(({ sequence }) => range.first <= sequence && sequence <= range.last)
        .sort((a, b) => a.sequence - b.sequence),
    );
    return [...new Set(kept)];
  }

  hasSeen(broadcast: BroadcastRef): boolean {
    return this.source(broadcast)?.seen.has(broadcast.sequence) ?? false;
  }

  /** Returns null if the broadcast isn't new, is from a forgotten incarnation, or would open one gap too many. */
  add(wire: Omit<WireBroadcast, 'sentTo'>, via: NodeId | null, isVerified = true): Broadcast | null {
    const source = this.source(wire) ?? this.#addSource(wire);
    if (source?.seen.add(wire.sequence) !== true) return null;
    const { payload, stamp, causes } = wire;
    const contentBytes = encodedBytes(payload) + (stamp === undefined ? 0 : encodedBytes(stamp));
    const bytes = HEADER_BYTES + contentBytes + causes.length * BYTES_PER_CAUSE;
    const broadcast = { ...wire, via, isVerified, bytes };
    source.lastActivity = ++this.#activityClock;
    source.kept.set(wire.sequence, broadcast);
    this.#adjustTotals(source, bytes, 1);
    while (this.#keptCount > MAX_KEPT_BROADCASTS || this.#totalBytes > MAX_KEPT_BYTES) this.#evictOne();
    return broadcast;
  }

  /** The dropped broadcasts still count as seen, so they aren't taken again. */
  dropUnverified(ref: BroadcastSource): void {
    const source = this.source(ref);
    if (source === undefined) return;
    for (const { sequence, bytes, isVerified } of source.kept.values()) {
      if (isVerified) continue;
      source.kept.delete(sequence);
      this.#adjustTotals(source, -bytes, -1);
    }
  }

  /** Forgets all incarnations of an origin, and refuses their broadcasts from now on. */
  forgetOrigin(origin: NodeId): void {
    for (const source of this.sources()) if (source.origin === origin) this.#forget(source);
    this.#refuseUpTo({ origin, incarnation: MAX_INCARNATION });
  }

  /** The parts of `range` that this node lacks, and would accept from others. */
  missingPartsOf(range: SourceRange): SourceRange[] {
    if (this.isOwn(range)) return [];
    const { origin, incarnation } = range;
    const source = this.source(range);
    if (source !== undefined) return missingRanges(source.seen, range).map((gap) => ({ origin, incarnation, ...gap }));
    // An unknown source is only requested if there's room for it. A neighbour's mere word mustn't evict a known source.
    return this.#sourcesByKey.size < MAX_SOURCES && !this.isForgotten(range) ? [range] : [];
  }

  /** The sequence numbers that this node has seen, for anti-entropy. */
  digest(): SourceDigest[] {
    return Array.from(this.#sourcesByKey.values(), ({ origin, incarnation, seen }) => ({
      origin,
      incarnation,
      upTo: seen.upTo,
      beyond: seen.beyond.slice(0, MAX_DIGEST_RANGES).map(({ first, last }) => ({ first, last })),
    }));
  }

  /** A hash of the digest, and the number of broadcasts that it covers. */
  summary(): { hash: number; count: number } {
    let hash = 0;
    let count = 0;
    for (const [key, { seen }] of this.#sourcesByKey) {
      const ranges = rangesOf(seen);
      if (ranges.length === 0) continue;
      let mixed = hashOfText(key);
      for (const { first, last } of ranges) {
        mixed = mix(mix(mixed, first), last);
        count += last - first + 1;
      }
      // The order of the sources must not matter.
      hash = (hash + mixed) >>> 0;
    }
    return { hash, count };
  }

  /** Whether this node has seen any broadcast that is missing from another node's digest. */
  isAheadOf(digest: readonly SourceDigest[]): boolean {
    const peerSources = new Map(digest.map((entry) => [sourceKey(entry), entry]));
    return [...this.#sourcesByKey].some(([key, { seen }]) =>
      rangesOf(seen).some((range) => missingRanges(peerSources.get(key) ?? NO_NUMBERS, range).length > 0),
    );
  }

  /**
   * Notes that a neighbour no longer keeps these broadcasts. The neighbour may lie, so this only counts for sequence
   * numbers below the newest one that this node has seen: those broadcasts must have existed. A later report can't add
   * to one that is waiting, because other neighbours would have no time to supply what it adds.
   */
  noteReportedLoss(prefix: SourcePrefix, now: Milliseconds): void {
    const source = this.source(prefix);
    if (source === undefined) return;
    const upTo = Math.min(prefix.upTo, source.seen.newest);
    if (missingRanges(source.seen, { first: 1, last: upTo }).length === 0) return;
    source.reportedLoss ??= { upTo, since: now };
  }

  /**
   * Stops waiting for broadcasts that were reported lost, if no other neighbour has supplied them in time.
   *
   * @returns how many were given up, for each source
   */
  giveUpOnLost(now: Milliseconds): (BroadcastSource & { readonly count: number })[] {
    return [...this.#sourcesByKey.values()].flatMap((source) => {
      const { origin, incarnation, seen, delivered, reportedLoss } = source;
      if (reportedLoss === null || now - reportedLoss.since < GIVE_UP_AFTER_MS) return [];
      source.reportedLoss = null;
      const gaps = missingRanges(seen, { first: 1, last: reportedLoss.upTo });
      for (const gap of gaps) for (const numbers of [seen, delivered]) numbers.addRange(gap);
      const count = gaps.reduce((sum, { first, last }) => sum + last - first + 1, 0);
      return count > 0 ? [{ origin, incarnation, count }] : [];
    });
  }

  isForgotten({ origin, incarnation }: BroadcastSource): boolean {
    return incarnation <= (this.#forgottenUpTo.get(origin) ?? 0);
  }

  #addSource({ origin, incarnation }: BroadcastSource): SourceState | undefined {
    if (this.isForgotten({ origin, incarnation })) return undefined;
    const incarnations = [...this.#sourcesByKey.values()].filter((source) => source.origin === origin);
    if (incarnations.length === MAX_INCARNATIONS_PER_ORIGIN) {
      const oldest = incarnations.reduce((a, b) => (b.incarnation < a.incarnation ? b : a));
      if (incarnation < oldest.incarnation) return undefined;
      this.#forget(oldest);
    } else if (this.#sourcesByKey.size === MAX_SOURCES) this.#forgetStalest();
    const source: SourceState = {
      origin,
      incarnation,
      kept: new Map(),
      keptBytes: 0,
      // Only `seen` needs a limit on its gaps. Each gap in `delivered` is a gap in `seen` or a held-back broadcast, and
      // both of those are limited.
      seen: new SequenceSet(),
      delivered: new SequenceSet(Infinity),
      lastActivity: ++this.#activityClock,
      reportedLoss: null,
    };
    this.#sourcesByKey.set(sourceKey(source), source);
    return source;
  }

  /**
   * Forgets the source that has been silent longest, but never the current incarnation of this node or of a neighbour.
   * There are far fewer of those than `MAX_SOURCES`, so there's always another source to forget.
   */
  #forgetStalest(): void {
    const currentIncarnations = new Map([this.self, ...this.#neighbours()].map((id) => [id, 0]));
    for (const { origin, incarnation } of this.#sourcesByKey.values())
      if (currentIncarnations.has(origin))
        currentIncarnations.set(origin, Math.max(incarnation, currentIncarnations.get(origin)!));
    const others = [...this.#sourcesByKey.values()].filter(
      ({ origin, incarnation }) => currentIncarnations.get(origin) !== incarnation,
    );
    this.#forget(others.reduce((a, b) => (b.lastActivity < a.lastActivity ? b : a)));
  }

  #forget(source: SourceState): void {
    this.#sourcesByKey.delete(sourceKey(source));
    this.#adjustTotals(source, -source.keptBytes, -source.kept.size);
    this.#refuseUpTo(source);
  }

  #refuseUpTo({ origin, incarnation }: BroadcastSource): void {
    const newest = Math.max(incarnation, this.#forgottenUpTo.get(origin) ?? 0);
    this.#forgottenUpTo.delete(origin);
    if (this.#forgottenUpTo.size === MAX_SOURCES) this.#forgottenUpTo.delete(this.#forgottenUpTo.keys().next().value!);
    this.#forgottenUpTo.set(origin, newest);
  }

  /** Evicts the oldest broadcast of the largest source, so a node that floods the room evicts its own first. */
  #evictOne(): void {
    const usage = ({ kept, keptBytes }: SourceState) => (this.#totalBytes > MAX_KEPT_BYTES ? keptBytes : kept.size);
    const largest = [...this.#sourcesByKey.values()].reduce((a, b) => (usage(b) > usage(a) ? b : a));
    const oldest = largest.kept.values().next().value!;
    largest.kept.delete(oldest.sequence);
    this.#adjustTotals(largest, -oldest.bytes, -1);
  }

  #adjustTotals(source: SourceState, bytesChange: number, countChange: number): void {
    source.keptBytes += bytesChange;
    this.#totalBytes += bytesChange;
    this.#keptCount += countChange;
  }
}

/** @param announcedRecipients all neighbours that get this push. Empty if they're the same as for the last push */
export function toWire(broadcast: Broadcast, announcedRecipients: readonly NodeId[] = []): WireBroadcast {
  const { via: _via, isVerified: _isVerified, bytes: _bytes, ...rest } = broadcast;
  return { ...rest, sentTo: [...announcedRecipients] };
}

/** The text that a broadcast's origin signs, since others may forward it. `stamp` is optional metadata. */
export function signedTextOf(content: BroadcastRef & Pick<WireBroadcast, 'payload' | 'stamp' | 'causes'>): string {
  const after = content.causes.map((prefix) => `${sourceKey(prefix)}.${prefix.upTo}`);
  const stamp = content.stamp === undefined ? '' : ` stamped ${JSON.stringify([content.stamp])}`;
  return `${broadcastIdOf(content)} after ${after.join(',')}${stamp}: ${JSON.stringify(content.payload)}`;
}

export function sourceKey({ origin, incarnation }: BroadcastSource): string {
  return `${origin}.${incarnation}`;
}

/** A broadcast's id, which is unique in the room, even across restarts. */
export function broadcastIdOf(broadcast: BroadcastRef): string {
  return `${sourceKey(broadcast)}.${broadcast.sequence}`;
}

/** All numbers from 1 to `upTo`, and the ranges beyond it. */
interface NumberRanges {
  readonly upTo: number;
  /** In ascending order, with a gap between any two ranges. */
  readonly beyond: readonly SequenceRange[];
}

export const NO_NUMBERS: NumberRanges = { upTo: 0, beyond: [] };

/** A set of sequence numbers, stored as ranges. */
export class SequenceSet implements NumberRanges {
  upTo = 0;
  readonly beyond: SequenceRange[] = [];
  readonly #maxGaps: number;

  constructor(maxGaps = MAX_GAPS) {
    this.#maxGaps = maxGaps;
  }

  get newest(): number {
    return this.beyond.at(-1)?.last ?? this.upTo;
  }

  has(number: number): boolean {
    return missingRanges(this, { first: number, last: number }).length === 0;
  }

  /** Returns false, and changes nothing, if the number would open more than `maxGaps` gaps. */
  add(number: number): boolean {
    return this.addRange({ first: number, last: number });
  }

  addRange(range: SequenceRange): boolean {
    const { beyond: ranges } = this;
    // The new range overlaps or adjoins `ranges.slice(start, end)`: mostly no range, or only the last one.
    let start = ranges.length;
    while (start > 0 && ranges[start - 1]!.last >= range.first - 1) start -= 1;
    let end = start;
    while (end < ranges.length && ranges[end]!.first <= range.last + 1) end += 1;
    if (range.first <= this.upTo + 1) {
      this.upTo = Math.max(this.upTo, range.last, ranges[end - 1]?.last ?? 0);
      ranges.splice(0, end);
      return true;
    }
    if (start === end && ranges.length === this.#maxGaps) return false;
    const first = Math.min(range.first, ranges[start]?.first ?? Infinity);
    const last = Math.max(range.last, start === end ? 0 : ranges[end - 1]!.last);
    ranges.splice(start, end - start, { first, last });
    return true;
  }
}

/** The parts of a range (the second argument) that are not in a set (the first). */
export function missingRanges({ upTo, beyond }: NumberRanges, { first, last }: SequenceRange): SequenceRange[] {
  const gaps: SequenceRange[] = [];
  let next = Math.max(first, upTo + 1);
  for (const range of beyond) {
    if (next > last || range.first > last) break;
    if (range.first > next) gaps.push({ first: next, last: range.first - 1 });
    next = Math.max(next, range.last + 1);
  }
  if (next <= last) gaps.push({ first: next, last });
  return gaps;
}

export function rangesOf({ upTo, beyond }: NumberRanges): readonly SequenceRange[] {
  return upTo === 0 ? beyond : [{ first: 1, last: upTo }, ...beyond];
}

export function toSourceRanges(broadcasts: Iterable<BroadcastRef>): SourceRange[] {
  const sources = new Map<string, BroadcastSource & { readonly numbers: SequenceSet }>();
  for (const { origin, incarnation, sequence } of broadcasts) {
    const key = sourceKey({ origin, incarnation });
    const source = sources.get(key) ?? { origin, incarnation, numbers: new SequenceSet(Infinity) };
    sources.set(key, source);
    source.numbers.add(sequence);
  }
  return [...sources.values()].flatMap(({ origin, incarnation, numbers }) =>
    rangesOf(numbers).map((range) => ({ origin, incarnation, ...range })),
  );
}

/** FNV-1a. */
function hashOfText(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}

/** Adds a number to a hash, by multiplying and shifting. It's not cryptographic. */
function mix(hash: number, number: number): number {
  const mixed = Math.imul(hash ^ number, 0x21f0aaad);
  return Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97) ^ (mixed >>> 13);
}
