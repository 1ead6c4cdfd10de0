import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import {
  MAX_DIGEST_RUNS,
  MAX_SOURCES,
  type SourceDigest,
  type BroadcastRef,
  type Past,
  type SequenceRun,
  type Source,
  type SourceRun,
  type SentBroadcast,
} from './messages.ts';

/**
 * How many incarnations of one origin are remembered, so that a node that keeps restarting only evicts its own
 * broadcasts.
 */
const MAX_INCARNATIONS_PER_ORIGIN = 8;

/** How many broadcasts a node keeps: a quarter of an hour of a lively class, with a few broadcasts a second. */
export const MAX_KEPT = 4_096;

/** Enough for 127 of the largest payloads, or for `MAX_KEPT` broadcasts of 2 KiB each. */
export const MAX_KEPT_BYTES = 8 * 1024 * 1024;

/**
 * How long a node waits after a neighbour has said that it no longer keeps a broadcast. Another neighbour may still
 * keep the broadcast, and this is enough time to ask five.
 */
export const GIVEN_UP_AFTER_MS: Milliseconds = 5_000;

/**
 * The most gaps in one source's sequence numbers. Gaps come from lossy and broken links, and anti-entropy fills them. A
 * broadcast that would open one more gap is refused, and is fetched again later.
 */
export const MAX_GAPS = 64;

/** The estimated size of a broadcast's field names, ids, numbers and signature. */
const HEADER_BYTES = 244;
const BYTES_PER_DEPENDENCY = 32;

export interface Broadcast extends Omit<SentBroadcast, 'told'> {
  /** The neighbour that pushed it; null if it came in any other way. */
  via: NodeId | null;
  /** Whether its signature is known to be right. */
  isChecked: boolean;
  readonly bytes: number;
}

export interface SourceState extends Source {
  /** Broadcasts that have arrived or were given up. */
  readonly heard: SequenceSet;
  /** The broadcasts in `heard` that aren't held back for causal order. */
  readonly delivered: SequenceSet;
  /** The broadcasts themselves, by sequence number, the oldest first. */
  readonly kept: Map<number, Broadcast>;
  keptBytes: number;
  /** A counter's value when this source was last heard, so the source with the lowest value has been silent longest. */
  freshness: number;
  /**
   * The sequence number up to which a neighbour no longer keeps this source's broadcasts, and when a neighbour first
   * said so.
   */
  lost: { upTo: number; readonly since: Milliseconds } | null;
}

/** Remembers which broadcasts a node has received, and keeps the newest ones, to send to neighbours that lack them. */
export class BroadcastStore {
  readonly self: NodeId;
  private readonly incarnation: Incarnation;
  private readonly neighbours: () => readonly NodeId[];
  private readonly known = new Map<string, SourceState>();
  /**
   * By origin, the newest incarnation that was forgotten. Broadcasts of that incarnation and of older ones are refused.
   */
  private readonly forgotten = new Map<NodeId, Incarnation>();
  private freshnessClock = 0;
  private count = 0;
  private bytes = 0;

  /** @param neighbours their broadcasts are never forgotten, however many other sources an attacker invents */
  constructor(self: NodeId, incarnation: Incarnation, neighbours: () => readonly NodeId[] = () => []) {
    this.self = self;
    this.incarnation = incarnation;
    this.neighbours = neighbours;
  }

  get size(): { readonly sources: number; readonly kept: number; readonly keptBytes: number } {
    return { sources: this.known.size, kept: this.count, keptBytes: this.bytes };
  }

  sources(): Iterable<SourceState> {
    return this.known.values();
  }

  source(source: Source): SourceState | undefined {
    return this.known.get(sourceKey(source));
  }

  /** Whether the source is this incarnation, or claims to be a later one. No other node can supply its broadcasts. */
  isOwn({ origin, incarnation }: Source): boolean {
    return origin === this.self && incarnation >= this.incarnation;
  }

  get(broadcast: BroadcastRef): Broadcast | undefined {
    return this.source(broadcast)?.kept.get(broadcast.sequence);
  }

  keptOf(runs: readonly SourceRun[]): Broadcast[] {
    return runs.flatMap((run) =>
      [...(this.source(run)?.kept.values() ?? [])]
        .filter(({ sequence }) => run.first <= sequence && sequence <= run.last)
        .sort((a, b) => a.sequence - b.sequence),
    );
  }

  hasHeard(broadcast: BroadcastRef): boolean {
    return this.source(broadcast)?.heard.has(broadcast.sequence) ?? false;
  }

  /**
   * Stores a broadcast. Returns null if it isn't new, is from a forgotten incarnation, or would open one gap too many.
   */
  add(sent: Omit<SentBroadcast, 'told'>, via: NodeId | null, isChecked = true): Broadcast | null {
    const source = this.source(sent) ?? this.addSource(sent);
    if (source?.heard.add(sent.sequence) !== true) return null;
    const { payload, stamp, after } = sent;
    const contentBytes = encodedBytes(payload) + (stamp === undefined ? 0 : encodedBytes(stamp));
    const bytes = HEADER_BYTES + contentBytes + after.length * BYTES_PER_DEPENDENCY;
    const broadcast = { ...sent, via, isChecked, bytes };
    source.freshness = ++this.freshnessClock;
    source.kept.set(sent.sequence, broadcast);
    this.adjustTotals(source, bytes, 1);
    while (this.count > MAX_KEPT || this.bytes > MAX_KEPT_BYTES) this.evictOne();
    return broadcast;
  }

  /**
   * Drops a source's broadcasts whose signature is unchecked. They still count as heard, so they aren't taken again.
   */
  dropUnchecked(of: Source): void {
    const source = this.source(of)!;
    for (const { sequence, bytes, isChecked } of source.kept.values()) {
      if (isChecked) continue;
      source.kept.delete(sequence);
      this.adjustTotals(source, -bytes, -1);
    }
  }

  /** The parts of `run` that this node lacks, and would accept from others. */
  lacking(run: SourceRun): SourceRun[] {
    if (this.isOwn(run)) return [];
    const { origin, incarnation } = run;
    const source = this.source(run);
    if (source !== undefined) return missing(source.heard, run).map((gap) => ({ origin, incarnation, ...gap }));
    // An unknown source is only requested if there's room for it. A hint alone mustn't evict a known source.
    return this.known.size < MAX_SOURCES && !this.isForgotten(run) ? [run] : [];
  }

  digest(): SourceDigest[] {
    return Array.from(this.known.values(), ({ origin, incarnation, heard }) => ({
      origin,
      incarnation,
      upTo: heard.upTo,
      beyond: heard.beyond.slice(0, MAX_DIGEST_RUNS).map(({ first, last }) => ({ first, last })),
    }));
  }

  /** A hash of the digest, and the number of broadcasts that it covers. */
  summary(): { hash: number; count: number } {
    let hash = 0;
    let count = 0;
    for (const [key, { heard }] of this.known) {
      const runs = runsOf(heard);
      if (runs.length === 0) continue;
      let mixed = hashOfText(key);
      for (const { first, last } of runs) {
        mixed = mix(mix(mixed, first), last);
        count += last - first + 1;
      }
      // The order of the sources must not matter.
      hash = (hash + mixed) >>> 0;
    }
    return { hash, count };
  }

  /** Has this node had any broadcast that a node with that digest has not? */
  isAheadOf(digest: readonly SourceDigest[]): boolean {
    const theirs = new Map(digest.map((heard) => [sourceKey(heard), heard]));
    return [...this.known].some(([key, { heard }]) =>
      runsOf(heard).some((run) => missing(theirs.get(key) ?? NO_NUMBERS, run).length > 0),
    );
  }

  /**
   * Notes that a neighbour no longer keeps these broadcasts. The neighbour may lie, so this only counts for sequence
   * numbers below the newest one that this node has heard: those broadcasts must have existed.
   */
  noteReportedLoss(past: Past, now: Milliseconds): void {
    const source = this.source(past);
    if (source === undefined) return;
    const upTo = Math.min(past.upTo, source.heard.newest);
    if (missing(source.heard, { first: 1, last: upTo }).length === 0) return;
    source.lost ??= { upTo, since: now };
    source.lost.upTo = Math.max(source.lost.upTo, upTo);
  }

  /** Stops waiting for broadcasts that were reported lost, if no other neighbour has supplied them in time. */
  giveUp(now: Milliseconds): (Source & { readonly count: number })[] {
    return [...this.known.values()].flatMap((source) => {
      const { origin, incarnation, heard, delivered, lost } = source;
      if (lost === null || now - lost.since < GIVEN_UP_AFTER_MS) return [];
      source.lost = null;
      const gaps = missing(heard, { first: 1, last: lost.upTo });
      for (const gap of gaps) for (const numbers of [heard, delivered]) numbers.addRun(gap);
      const count = gaps.reduce((sum, { first, last }) => sum + last - first + 1, 0);
      return count > 0 ? [{ origin, incarnation, count }] : [];
    });
  }

  private isForgotten({ origin, incarnation }: Source): boolean {
    return incarnation <= (this.forgotten.get(origin) ?? 0);
  }

  private addSource({ origin, incarnation }: Source): SourceState | undefined {
    if (this.isForgotten({ origin, incarnation })) return undefined;
    const incarnations = [...this.known.values()].filter((source) => source.origin === origin);
    if (incarnations.length === MAX_INCARNATIONS_PER_ORIGIN) {
      const oldest = incarnations.reduce((a, b) => (b.incarnation < a.incarnation ? b : a));
      if (incarnation < oldest.incarnation) return undefined;
      this.forget(oldest);
    } else if (this.known.size === MAX_SOURCES) this.forgetStalest();
    const source: SourceState = {
      origin,
      incarnation,
      kept: new Map(),
      keptBytes: 0,
      // Only `heard` needs a limit on its gaps. Each gap in `delivered` is a gap in `heard` or a held-back broadcast,
      // and both of those are limited.
      heard: new SequenceSet(),
      delivered: new SequenceSet(Infinity),
      freshness: ++this.freshnessClock,
      lost: null,
    };
    this.known.set(sourceKey(source), source);
    return source;
  }

  /**
   * Forgets the source that has been silent longest, but never the current incarnation of this node or of a neighbour.
   * There are far fewer of those than `MAX_SOURCES`, so there's always another source to forget.
   */
  private forgetStalest(): void {
    const present = new Map([this.self, ...this.neighbours()].map((id) => [id, 0]));
    for (const { origin, incarnation } of this.known.values())
      if (present.has(origin)) present.set(origin, Math.max(incarnation, present.get(origin)!));
    const others = [...this.known.values()].filter(({ origin, incarnation }) => present.get(origin) !== incarnation);
    this.forget(others.reduce((a, b) => (b.freshness < a.freshness ? b : a)));
  }

  private forget(source: SourceState): void {
    const { origin, incarnation, kept, keptBytes } = source;
    this.known.delete(sourceKey(source));
    this.adjustTotals(source, -keptBytes, -kept.size);
    const newest = Math.max(incarnation, this.forgotten.get(origin) ?? 0);
    this.forgotten.delete(origin);
    if (this.forgotten.size === MAX_SOURCES) this.forgotten.delete(this.forgotten.keys().next().value!);
    this.forgotten.set(origin, newest);
  }

  /** Evicts the oldest broadcast of the largest source, so a node that floods the room evicts its own first. */
  private evictOne(): void {
    const usage = ({ kept, keptBytes }: SourceState) => (this.bytes > MAX_KEPT_BYTES ? keptBytes : kept.size);
    const largest = [...this.known.values()].reduce((a, b) => (usage(b) > usage(a) ? b : a));
    const oldest = largest.kept.values().next().value!;
    largest.kept.delete(oldest.sequence);
    this.adjustTotals(largest, -oldest.bytes, -1);
  }

  private adjustTotals(source: SourceState, bytes: number, broadcasts: number): void {
    source.keptBytes += bytes;
    this.bytes += bytes;
    this.count += broadcasts;
  }
}

/** @param announcedRecipients all neighbours that get this push. Empty if they're the same as for the last push */
export function toWire(broadcast: Broadcast, announcedRecipients: readonly NodeId[] = []): SentBroadcast {
  const { via: _via, isChecked: _isChecked, bytes: _bytes, ...rest } = broadcast;
  return { ...rest, told: [...announcedRecipients] };
}

/** The text that a broadcast's origin signs, since others may forward it. */
export function signedTextOf(content: BroadcastRef & Pick<SentBroadcast, 'payload' | 'stamp' | 'after'>): string {
  const after = content.after.map((past) => `${sourceKey(past)}.${past.upTo}`);
  const stamp = content.stamp === undefined ? '' : ` stamped ${JSON.stringify([content.stamp])}`;
  return `${idOf(content)} after ${after.join(',')}${stamp}: ${JSON.stringify(content.payload)}`;
}

export function sourceKey({ origin, incarnation }: Source): string {
  return `${origin}.${incarnation}`;
}

/** A broadcast's id, which is unique in the room, even across restarts. */
export function idOf(broadcast: BroadcastRef): string {
  return `${sourceKey(broadcast)}.${broadcast.sequence}`;
}

/** All numbers from 1 to `upTo`, and the runs beyond it. */
interface NumberRuns {
  readonly upTo: number;
  /** In ascending order, with a gap between any two runs. */
  readonly beyond: readonly SequenceRun[];
}

export const NO_NUMBERS: NumberRuns = { upTo: 0, beyond: [] };

/** A set of sequence numbers, stored as runs. */
export class SequenceSet implements NumberRuns {
  upTo = 0;
  readonly beyond: SequenceRun[] = [];
  private readonly maxGaps: number;

  constructor(maxGaps = MAX_GAPS) {
    this.maxGaps = maxGaps;
  }

  get newest(): number {
    return this.beyond.at(-1)?.last ?? this.upTo;
  }

  has(number: number): boolean {
    return missing(this, { first: number, last: number }).length === 0;
  }

  /** False, and nothing changes, if that would open one gap too many. */
  add(number: number): boolean {
    return this.addRun({ first: number, last: number });
  }

  addRun(run: SequenceRun): boolean {
    const { beyond: runs } = this;
    // The new run touches the runs from `at` to `end`: mostly none, or the last one.
    let at = runs.length;
    while (at > 0 && runs[at - 1]!.last >= run.first - 1) at -= 1;
    let end = at;
    while (end < runs.length && runs[end]!.first <= run.last + 1) end += 1;
    if (run.first <= this.upTo + 1) {
      this.upTo = Math.max(this.upTo, run.last, runs[end - 1]?.last ?? 0);
      runs.splice(0, end);
      return true;
    }
    if (at === end && runs.length === this.maxGaps) return false;
    const first = Math.min(run.first, runs[at]?.first ?? Infinity);
    const last = Math.max(run.last, at === end ? 0 : runs[end - 1]!.last);
    runs.splice(at, end - at, { first, last });
    return true;
  }
}

/** The parts of `run` that are not in a set. */
export function missing({ upTo, beyond }: NumberRuns, { first, last }: SequenceRun): SequenceRun[] {
  const gaps: SequenceRun[] = [];
  let next = Math.max(first, upTo + 1);
  for (const run of beyond) {
    if (next > last || run.first > last) break;
    if (run.first > next) gaps.push({ first: next, last: run.first - 1 });
    next = Math.max(next, run.last + 1);
  }
  if (next <= last) gaps.push({ first: next, last });
  return gaps;
}

export function runsOf({ upTo, beyond }: NumberRuns): readonly SequenceRun[] {
  return upTo === 0 ? beyond : [{ first: 1, last: upTo }, ...beyond];
}

export function runsOfAll(broadcasts: Iterable<BroadcastRef>): SourceRun[] {
  const sources = new Map<string, Source & { readonly numbers: SequenceSet }>();
  for (const { origin, incarnation, sequence } of broadcasts) {
    const key = sourceKey({ origin, incarnation });
    const source = sources.get(key) ?? { origin, incarnation, numbers: new SequenceSet(Infinity) };
    sources.set(key, source);
    source.numbers.add(sequence);
  }
  return [...sources.values()].flatMap(({ origin, incarnation, numbers }) =>
    runsOf(numbers).map((run) => ({ origin, incarnation, ...run })),
  );
}

function hashOfText(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return hash;
}

function mix(hash: number, number: number): number {
  const mixed = Math.imul(hash ^ number, 0x21f0aaad);
  return Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97) ^ (mixed >>> 13);
}
