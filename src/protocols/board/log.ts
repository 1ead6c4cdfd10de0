import * as v from 'valibot';
import { type HybridTime, hybridTimeOf } from '../../node/clocks/hybrid.ts';
import type { ProtocolDisk } from '../../node/runtime/host.ts';
import { fromBase64, toBase64 } from '../../node/wire/base64.ts';
import { encodeBody } from '../../node/wire/frame.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { headSchema, decodeEdit, type EditCount, type WireEdit, type BatchHead } from './messages.ts';
import { decoderOf } from '../merge/engine.ts';
import type { Edit } from '../merge/edit.ts';
import { merge } from '../../node/clocks/vector-clock.ts';
import {
  replicaKeyOf,
  MAX_EDITS,
  MAX_REPLICAS,
  type Replica,
  type ReplicaKey,
  type VersionVector,
} from '../../node/replica.ts';
import type { EditRecord } from '../merge/comparison/ledger.ts';
import type { Fork } from './batches.ts';

/**
 * A node's record of the shared board's edits: `EditLog` in memory, and `EditStore` on its disk. An author (`Replica`)
 * is one incarnation of a node, and a field is one of the board's texts, counters and so on.
 */

/** An edit, with its `effects`: what it did in each of its author's merge engines, such as last write wins. */
export interface LoggedEdit extends EditRecord {
  /** What its author's hybrid logical clock read. */
  readonly hybridTime: HybridTime;
}

/**
 * All edits that a node knows, each once, in causal order. So one count per author says which edits those are, and no
 * merge engine ever gets an edit before those that it depends on.
 */
export class EditLog {
  /** In order of arrival. */
  readonly records: LoggedEdit[] = [];
  /** How many letters were ever typed. */
  typedLetterCount = 0;
  /** By node: the latest name that its edits have carried. */
  readonly names = new Map<NodeId, string>();
  /** How many edits of each author the log holds. */
  readonly #counts = new Map<ReplicaKey, number>();
  /** Each author's edits, from its first on. */
  readonly #editsByAuthor = new Map<ReplicaKey, Edit[]>();
  /** Each author's latest edit, in order of arrival. */
  readonly #latestEdits = new Map<ReplicaKey, Edit>();

  readonly #isDropped: (author: Replica) => boolean;

  /** @param isDropped whether that author was caught equivocating. Other edits then don't wait for its edits */
  constructor(isDropped: (author: Replica) => boolean) {
    this.#isDropped = isDropped;
  }

  get seen(): VersionVector {
    return this.#counts;
  }

  hasRoomFor(author: Replica): boolean {
    return this.#editCountOf(author) > 0 || this.#counts.size < MAX_REPLICAS;
  }

  /**
   * The edits that this author's next one has to name, if it has seen the whole log: the newest first. Its version
   * vector follows from them and from its previous edit, so their number doesn't grow with the class.
   *
   * Invariant: whatever isn't named has been seen by named edits of two different nodes. So the vector can still be
   * worked out if one node forks, and its edits are dropped.
   */
  causesOfNext(author: Replica): EditCount[] {
    const seenBefore = this.#latestEdits.get(replicaKeyOf(author))?.seen;
    const causes: Edit[] = [];
    for (const [key, edit] of [...this.#latestEdits].reverse()) {
      const isIn = (seen: VersionVector | undefined) => (seen?.get(key) ?? 0) >= edit.number;
      if (isIn(seenBefore)) continue;
      const witnesses = new Set(causes.flatMap((cause) => (isIn(cause.seen) ? cause.author.node : [])));
      if (witnesses.size < 2) causes.push(edit);
    }
    return causes.map(({ author, number }) => ({ ...author, count: number }));
  }

  /** Those of these edits that the log has, with all that they depend on. */
  causalPastOf(counts: Iterable<readonly [ReplicaKey, number]>): Map<ReplicaKey, number> {
    const past = new Map<ReplicaKey, number>();
    for (const [key, count] of counts) {
      const edits = this.#editsByAuthor.get(key) ?? [];
      if (count > (past.get(key) ?? 0)) merge(past, edits[Math.min(count, edits.length) - 1]?.seen ?? new Map());
    }
    return past;
  }

  /** `gap` means that an edit that this one depends on is still missing, and `full` that the log has no room. */
  classify(wireEdit: Replica & Pick<WireEdit, 'number' | 'causes'>): 'new' | 'known' | 'gap' | 'full' {
    const { number, causes } = wireEdit;
    const count = this.#editCountOf(wireEdit);
    if (number <= count) return 'known';
    // Only direct causes need checking, because the log has all that those depend on.
    if (number > count + 1 || causes.some((seen) => seen.count > this.#editCountOf(seen) && !this.#isDropped(seen)))
      return 'gap';
    return this.hasRoomFor(wireEdit) && this.records.length < MAX_EDITS ? 'new' : 'full';
  }

  /** Returns false, without any effect, if the edit isn't new. */
  append(wireEdit: WireEdit): boolean {
    if (this.classify(wireEdit) !== 'new') return false;
    const [key, edit] = [replicaKeyOf(wireEdit), this.#editOf(wireEdit)];
    this.#counts.set(key, edit.number);
    if (!this.#editsByAuthor.has(key)) this.#editsByAuthor.set(key, []);
    this.#editsByAuthor.get(key)!.push(edit);
    this.#latestEdits.delete(key);
    this.#latestEdits.set(key, edit);
    // An edit only carries its hybrid time if that differs from the wall clock's.
    const record = { edit, effects: wireEdit.effects, hybridTime: wireEdit.hybrid ?? hybridTimeOf(edit.wallClockMs) };
    this.records.push(record);
    if (wireEdit.name !== undefined) this.names.set(wireEdit.node, wireEdit.name);
    if (wireEdit.action.do === 'type') this.typedLetterCount += wireEdit.action.text.length;
    return true;
  }

  /** Every node works out the same version vector, in which no answer lacks its question. */
  #editOf({ node, incarnation, number, causes, wallClockMs, action }: WireEdit): Edit {
    const author = { node, incarnation };
    const dependencies = [{ ...author, count: number - 1 }, ...causes];
    const seen = this.causalPastOf(dependencies.map((other) => [replicaKeyOf(other), other.count] as const));
    return { author, number, seen: seen.set(replicaKeyOf(author), number), wallClockMs, action };
  }

  #editCountOf(author: Replica): number {
    return this.#counts.get(replicaKeyOf(author)) ?? 0;
  }
}

/**
 * A node's disk has room for 10,000 keys, so edits are stored in blocks of about twenty. Each write replaces the last
 * block. A full board has 7,000 blocks at most.
 */
const MAX_BLOCK_BYTES = 8 * 1024;

/**
 * The stored size at which a node accepts no more edits from others. A node can store 64 MiB for all its protocols, and
 * base64 adds a third to this size.
 */
export const MAX_BOARD_BYTES = 28 * 1024 * 1024;

/** The stored size at which a node stops writing. It's below `MAX_BOARD_BYTES`, so edits on their way still fit. */
export const MAX_BYTES_FOR_OWN_EDITS = 24 * 1024 * 1024;

const decodeByteList = decoderOf(v.array(v.instance(Uint8Array)));
const decodeHeadOrFork = decoderOf(v.union([headSchema, v.tuple([headSchema, headSchema])]));

const BLOCK_KEY_PREFIX = 'batches ';
const EDITION_KEY = 'edition';

/**
 * What the disk holds: an edit; the signed head that closes a batch of its author's latest edits; or two heads which
 * prove that an author has signed contradicting batches (a fork).
 */
export type StoredItem =
  { readonly edit: WireEdit; readonly bytes: Uint8Array } | { readonly head: BatchHead } | { readonly fork: Fork };

function decodeStoredItem(bytes: Uint8Array): StoredItem[] {
  const wireEdit = decodeEdit(bytes);
  if (wireEdit !== null) return [{ edit: wireEdit, bytes }];
  const headOrFork = decodeHeadOrFork(bytes);
  if (headOrFork === null) return [];
  return [Array.isArray(headOrFork) ? { fork: headOrFork } : { head: headOrFork }];
}

export class EditStore {
  readonly #disk: ProtocolDisk;
  /** The newest block: its items in base64, each encoded as a list of one, separated by spaces. */
  #openBlock = '';
  /** Items that wait for the next `flush`. */
  #queued: Uint8Array[] = [];
  #openBlockBytes = 0;
  #blockNumber = 0;
  #totalBytes = 0;

  constructor(disk: ProtocolDisk) {
    this.#disk = disk;
  }

  get bytes(): number {
    return this.#totalBytes;
  }

  /** Which board is stored: the number goes up each time the teacher clears the board. */
  get edition(): number {
    return Number(this.#disk.get(EDITION_KEY) ?? 0);
  }

  /** Deletes all edits, in the same write as it stores the new edition. Call `load` afterwards. */
  wipe(edition: number): void {
    for (const key of this.#disk.keys()) this.#disk.delete(key);
    this.#disk.put(EDITION_KEY, edition);
  }

  /** Loads everything, in the order in which it was stored. Call it before `append`. */
  load(): StoredItem[] {
    const keys = this.#disk.keys().filter((key) => key.startsWith(BLOCK_KEY_PREFIX));
    this.#blockNumber =
      keys.reduce((highest, key) => Math.max(highest, Number(key.slice(BLOCK_KEY_PREFIX.length))), 0) + 1;
    this.#queued = [];
    this.#openBlock = '';
    this.#openBlockBytes = 0;
    const stored = keys
      .flatMap((key) => String(this.#disk.get(key)).split(' '))
      .flatMap((text) => decodeByteList(fromBase64(text) ?? new Uint8Array()) ?? []);
    this.#totalBytes = stored.reduce((sum, { length }) => sum + length, 0);
    return stored.flatMap(decodeStoredItem);
  }

  /** Stores these items, each an encoded `StoredItem`, after all that were queued, in one write. */
  append(items: readonly Uint8Array[]): void {
    this.queue(items);
    this.flush();
  }

  /** Queues items for the next `append` or `flush`. A crash before then loses all of them. */
  queue(items: readonly Uint8Array[]): void {
    for (const item of items) {
      this.#queued.push(item);
      this.#totalBytes += item.length;
    }
  }

  flush(): void {
    if (this.#queued.length === 0) return;
    for (const item of this.#queued.splice(0)) {
      if (this.#openBlockBytes + item.length > MAX_BLOCK_BYTES) {
        this.#writeOpenBlock();
        this.#openBlock = '';
        this.#openBlockBytes = 0;
        this.#blockNumber += 1;
      }
      this.#openBlock += (this.#openBlock === '' ? '' : ' ') + toBase64(encodeBody([item]));
      this.#openBlockBytes += item.length;
    }
    this.#writeOpenBlock();
  }

  #writeOpenBlock(): void {
    if (this.#openBlock !== '') this.#disk.put(`${BLOCK_KEY_PREFIX}${this.#blockNumber}`, this.#openBlock);
  }
}
