import * as v from 'valibot';
import { type HybridTime, hybridTimeOf } from '../../node/clocks/hybrid.ts';
import type { ProtocolDisk } from '../../node/runtime/host.ts';
import { fromBase64, toBase64 } from '../../node/wire/base64.ts';
import { encodeBody } from '../../node/wire/frame.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { headSchema, fromWireEdit, readEdit, type WireEdit, type RunHead } from './messages.ts';
import { readerOf } from '../merge/engine.ts';
import { fieldOf, keyOf, MAX_EDITS, MAX_REPLICAS, type Replica, type ReplicaKey, type Seen } from '../merge/edit.ts';
import type { EditRecord } from '../merge/comparison/ledger.ts';
import type { Fork } from './runs.ts';

export interface LoggedEdit extends EditRecord {
  /** What its author's hybrid clock read. */
  readonly hybrid: HybridTime;
}

/**
 * All edits that a node knows, each once, in causal order. So one count per author says which they
 * are, and no merge engine ever gets an edit before those that it depends on.
 */
export class EditLog {
  /** In order of arrival. */
  readonly records: LoggedEdit[] = [];
  /** Each node's first edit of each field, in the same order. Pages find the board's fields in these few. */
  readonly firstRecords: LoggedEdit[] = [];
  /** How many letters were ever typed. */
  letters = 0;
  /** The name that came last with each node's edits. */
  readonly names = new Map<NodeId, string>();
  private readonly begunFields = new Set<`${NodeId} ${string}`>();
  private readonly counts = new Map<ReplicaKey, number>();
  /** What each author had seen at its newest known edit. */
  private readonly newest = new Map<ReplicaKey, Seen>();

  private readonly isDropped: (author: Replica) => boolean;

  /** @param isDropped whether that author's edits no longer count, so that nothing waits for them */
  constructor(isDropped: (author: Replica) => boolean) {
    this.isDropped = isDropped;
  }

  get seen(): Seen {
    return this.counts;
  }

  hasRoomFor(author: Replica): boolean {
    return this.countOf(author) > 0 || this.counts.size < MAX_REPLICAS;
  }

  seenBy(author: Replica): Seen {
    return this.newest.get(keyOf(author)) ?? new Map();
  }

  /**
   * `gap`: something that its author had seen is still missing. `full`: there's no room for it. An edit's `news` are
   * the entries of its version vector that have changed since its author's previous edit.
   */
  classify(wireEdit: Replica & Pick<WireEdit, 'number' | 'news'>): 'new' | 'known' | 'gap' | 'full' {
    const { number, news } = wireEdit;
    const count = this.countOf(wireEdit);
    if (number <= count) return 'known';
    // Only `news` needs checking: all other dependencies were checked with the author's previous edit.
    if (number > count + 1 || news.some((seen) => seen.count > this.countOf(seen) && !this.isDropped(seen)))
      return 'gap';
    return this.hasRoomFor(wireEdit) && this.records.length < MAX_EDITS ? 'new' : 'full';
  }

  /** Returns false, without any effect, if the edit isn't new. */
  append(wireEdit: WireEdit): boolean {
    if (this.classify(wireEdit) !== 'new') return false;
    const edit = fromWireEdit(wireEdit, this.seenBy(wireEdit));
    this.counts.set(keyOf(wireEdit), wireEdit.number);
    this.newest.set(keyOf(wireEdit), edit.seen);
    const record = { edit, effects: wireEdit.effects, hybrid: wireEdit.hybrid ?? hybridTimeOf(edit.wall) };
    this.records.push(record);
    const begun = `${wireEdit.node} ${fieldOf(edit.action)}` as const;
    if (!this.begunFields.has(begun)) this.firstRecords.push(record);
    this.begunFields.add(begun);
    if (wireEdit.name !== undefined) this.names.set(wireEdit.node, wireEdit.name);
    if (wireEdit.action.do === 'type') this.letters += wireEdit.action.text.length;
    return true;
  }

  private countOf(author: Replica): number {
    return this.counts.get(keyOf(author)) ?? 0;
  }
}

/**
 * Stable storage has room for 10,000 keys, so edits are stored in blocks of about twenty. Each write
 * replaces the last block. A full board has 7,000 blocks at most.
 */
const BLOCK_BYTES = 8 * 1024;

/**
 * The stored size at which a node accepts no more edits from others. It stops writing its own at `MAX_BYTES_FOR_OWN_EDITS`. A
 * node can store 64 MiB for all its protocols, and base64 adds a third to these sizes.
 */
export const MAX_BOARD_BYTES = 28 * 1024 * 1024;

/** Lower than the limit for others' edits, so that edits which are on their way still fit. */
export const MAX_BYTES_FOR_OWN_EDITS = 24 * 1024 * 1024;

const readList = readerOf(v.array(v.instance(Uint8Array)));
const readSigned = readerOf(v.union([headSchema, v.tuple([headSchema, headSchema])]));

const BLOCK_KEY_PREFIX = 'runs ';
const EDITION_KEY = 'edition';

/** An edit, the head of the run that its author's latest edits form, or the proof of a fork. */
export type StoredItem =
  { readonly edit: WireEdit; readonly bytes: Uint8Array } | { readonly head: RunHead } | { readonly fork: Fork };

function readStored(bytes: Uint8Array): StoredItem[] {
  const wireEdit = readEdit(bytes);
  if (wireEdit !== null) return [{ edit: wireEdit, bytes }];
  const signed = readSigned(bytes);
  if (signed === null) return [];
  return [Array.isArray(signed) ? { fork: signed } : { head: signed }];
}

export class EditStore {
  private readonly store: ProtocolDisk;
  /** The newest block: lists of edits in base64, separated by spaces. */
  private openBlock = '';
  /** Items that wait for the next `flush`. */
  private queued: Uint8Array[] = [];
  private openBytes = 0;
  private blockNumber = 0;
  private totalBytes = 0;

  constructor(store: ProtocolDisk) {
    this.store = store;
  }

  get bytes(): number {
    return this.totalBytes;
  }

  /** Which board is stored: the number goes up each time the teacher clears the board. */
  get edition(): number {
    return Number(this.store.get(EDITION_KEY) ?? 0);
  }

  /** Deletes all edits, in the same write as it stores the new edition. Call `load` afterwards. */
  wipe(edition: number): void {
    for (const key of this.store.keys()) this.store.delete(key);
    this.store.put(EDITION_KEY, edition);
  }

  /** Loads everything, in the order in which it was stored. Call it before `append`. */
  load(): StoredItem[] {
    const keys = this.store.keys().filter((key) => key.startsWith(BLOCK_KEY_PREFIX));
    this.blockNumber =
      keys.reduce((highest, key) => Math.max(highest, Number(key.slice(BLOCK_KEY_PREFIX.length))), 0) + 1;
    this.queued = [];
    this.openBlock = '';
    this.openBytes = 0;
    const stored = keys
      .flatMap((key) => String(this.store.get(key)).split(' '))
      .flatMap((text) => readList(fromBase64(text) ?? new Uint8Array()) ?? []);
    this.totalBytes = stored.reduce((sum, { length }) => sum + length, 0);
    return stored.flatMap(readStored);
  }

  /**
   * Stores these behind all that were queued, in one write.
   *
   * @param items encoded edits, or any other `StoredItem`, each encoded by `encodeBody`
   */
  append(items: readonly Uint8Array[]): void {
    this.queue(items);
    this.flush();
  }

  /** These are stored by the next `append` or `flush`. A crash before that loses all of them. */
  queue(items: readonly Uint8Array[]): void {
    for (const item of items) {
      this.queued.push(item);
      this.totalBytes += item.length;
    }
  }

  flush(): void {
    if (this.queued.length === 0) return;
    for (const item of this.queued.splice(0)) {
      if (this.openBytes + item.length > BLOCK_BYTES) {
        this.write();
        this.openBlock = '';
        this.openBytes = 0;
        this.blockNumber += 1;
      }
      this.openBlock += (this.openBlock === '' ? '' : ' ') + toBase64(encodeBody([item]));
      this.openBytes += item.length;
    }
    this.write();
  }

  private write(): void {
    if (this.openBlock !== '') this.store.put(`${BLOCK_KEY_PREFIX}${this.blockNumber}`, this.openBlock);
  }
}
