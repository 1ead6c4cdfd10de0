import * as v from 'valibot';
import { type ReplicaKey, replicaKeyOf } from '../../node/replica.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { fromBase64, toBase64 } from '../../node/wire/base64.ts';
import { decoderOf, encodeBody } from '../../node/wire/frame.ts';
import type { Fork } from '../gossip/forks.ts';
import { headSchema, type WireBatch } from '../gossip/messages.ts';
import { headOf } from '../gossip/signatures.ts';
import { decodeEdit, type WireEdit } from './messages.ts';

/**
 * Keeps the board through a crash. The disk has a list of three kinds of items: an edit; the signed head that closes a
 * batch of its author's latest edits; and two heads which prove a fork.
 *
 * An edit is on its author's disk, with all that it builds on, before any other node hears of it. So is its head, and no
 * crash makes a node sign an edit twice. Others store it a moment later, because a write would hold it up at every hop.
 */

/** Others' edits are collected for this long, and stored in one write: about five of them in a typing class. */
const STORE_WITHIN_MS: Milliseconds = 250;

/**
 * A node's disk has room for 10,000 keys, so edits are stored in blocks of about twenty. Each write replaces the last
 * block. A full board has 7,000 blocks at most.
 */
const MAX_BLOCK_BYTES = 8 * 1024;

/** About 500 edits, which take some 40 ms to read. */
const BLOCKS_PER_STEP = 32;

const BLOCK_KEY_PREFIX = 'batches ';
const EDITION_KEY = 'edition';

const decodeByteList = decoderOf(v.array(v.instance(Uint8Array)));
const decodeHeadOrFork = decoderOf(v.union([headSchema, v.tuple([headSchema, headSchema])]));

interface StoredEdit {
  readonly edit: WireEdit;
  readonly bytes: Uint8Array;
}

export interface StoredBoard {
  /** In causal order. */
  readonly batches: readonly { readonly wire: WireBatch; readonly edits: readonly WireEdit[] }[];
  /** This node's last edits, if it crashed before it could sign them. */
  readonly unsigned: readonly StoredEdit[];
  readonly forks: readonly Fork[];
}

export class BoardStorage {
  readonly #host: Pick<Host<never>, 'disk' | 'after'>;
  /** The newest block: its items in base64, each encoded as a list of one, separated by spaces. */
  #openBlock = '';
  #openBlockBytes = 0;
  #blockNumber = 0;
  /** Items that wait for the next `flush`. A crash before then loses all of them. */
  #queued: Uint8Array[] = [];
  #cancelFlushTimer: Cancel | null = null;
  #totalBytes = 0;

  constructor(host: Pick<Host<never>, 'disk' | 'after'>) {
    this.#host = host;
  }

  get bytes(): number {
    return this.#totalBytes;
  }

  /** Which board is stored: the number goes up each time the teacher clears the board. */
  get edition(): number {
    return Number(this.#host.disk.get(EDITION_KEY) ?? 0);
  }

  /** Deletes all edits, in the same write as it stores the new edition. Call `load` afterwards. */
  wipe(edition: number): void {
    const { disk } = this.#host;
    this.#queued = [];
    for (const key of disk.keys()) disk.delete(key);
    disk.put(EDITION_KEY, edition);
  }

  /** Run it to its end before anything is stored. It yields after every few blocks. */
  *load(): Generator<void, StoredBoard> {
    this.flush();
    const { disk } = this.#host;
    const keys = disk.keys().filter((key) => key.startsWith(BLOCK_KEY_PREFIX));
    this.#blockNumber = Math.max(0, ...keys.map((key) => Number(key.slice(BLOCK_KEY_PREFIX.length)))) + 1;
    this.#openBlock = '';
    this.#openBlockBytes = 0;
    this.#totalBytes = 0;
    const reader = new ItemReader();
    for (const [index, key] of keys.entries()) {
      if (index > 0 && index % BLOCKS_PER_STEP === 0) yield;
      for (const text of String(disk.get(key)).split(' '))
        for (const item of decodeByteList(fromBase64(text) ?? new Uint8Array()) ?? []) {
          this.#totalBytes += item.length;
          reader.add(item);
        }
    }
    return reader.board;
  }

  storeOwnEdit(bytes: Uint8Array): void {
    this.#queue([bytes]);
    this.flush();
  }

  /** The batch's edits have been stored one by one. */
  storeOwnHead(batch: WireBatch): void {
    this.#queue([encodeBody(headOf(batch))]);
    this.flush();
  }

  storeFork(fork: Fork): void {
    this.#queue([encodeBody(fork)]);
    this.flush();
  }

  /** Stores another author's batch within `STORE_WITHIN_MS`, or before whatever is stored next. */
  storeSoon(batch: WireBatch): void {
    this.#queue([...batch.edits, encodeBody(headOf(batch))]);
    this.#cancelFlushTimer ??= this.#host.after(STORE_WITHIN_MS, () => this.flush());
  }

  flush(): void {
    this.#cancelFlushTimer?.();
    this.#cancelFlushTimer = null;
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

  #queue(items: readonly Uint8Array[]): void {
    for (const item of items) {
      this.#queued.push(item);
      this.#totalBytes += item.length;
    }
  }

  #writeOpenBlock(): void {
    if (this.#openBlock !== '') this.#host.disk.put(`${BLOCK_KEY_PREFIX}${this.#blockNumber}`, this.#openBlock);
  }
}

/** Makes a board of the disk's items, in the order in which they were stored. */
class ItemReader {
  readonly #batches: StoredBoard['batches'][number][] = [];
  readonly #forks: Fork[] = [];
  readonly #unclosed = new Map<ReplicaKey, StoredEdit[]>();

  get board(): StoredBoard {
    return { batches: this.#batches, unsigned: [...this.#unclosed.values()].flat(), forks: this.#forks };
  }

  add(bytes: Uint8Array): void {
    const edit = decodeEdit(bytes);
    if (edit !== null) {
      const ofAuthor = this.#unclosed.get(replicaKeyOf(edit)) ?? [];
      this.#unclosed.set(replicaKeyOf(edit), ofAuthor);
      ofAuthor.push({ edit, bytes });
      return;
    }
    const item = decodeHeadOrFork(bytes);
    if (Array.isArray(item)) this.#forks.push(item);
    else if (item !== null) {
      const closed = this.#unclosed.get(replicaKeyOf(item))?.splice(0, item.last - item.first + 1) ?? [];
      const wire = { ...item, edits: closed.map((each) => each.bytes) };
      if (closed.at(-1)?.edit.number === item.last)
        this.#batches.push({ wire, edits: closed.map((each) => each.edit) });
    }
  }
}
