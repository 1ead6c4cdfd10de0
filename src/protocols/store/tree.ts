import * as v from 'valibot';
import type { Json, Milliseconds } from '../../node/vocabulary.ts';
import { crc32, encodeBody, encodedBytes } from '../../node/wire/frame.ts';
import { isJson, isWellFormed } from '../../node/wire/schema.ts';
import {
  clientSchema,
  isPath,
  MAX_ENTRY_NUMBER,
  MAX_VALUE_DEPTH,
  nodeIncarnationSchema,
  numberedPath,
  entryNumberIn,
  pathSchema,
  replySchemaOf,
  type StoreReply,
  type StoreCommand,
  type StoreOperation,
} from './commands.ts';
import { MAX_KNOWN_NODES } from '../../node/room-size.ts';

export const MAX_TREE_ENTRIES = 1_000;

/** Raft sends a snapshot of the whole tree whenever its members change, and that must fit into one message. */
export const MAX_TREE_BYTES = 512 * 1024;

/** For how many clients the last reply is kept. */
export const MAX_CLIENTS = MAX_KNOWN_NODES;

/**
 * How far behind a client's last sequence number a write still counts as a duplicate. No real duplicate is later than
 * that. A lower number counts as new, so a leader that lies about a client's last number can't shut it out.
 */
export const WRITE_WINDOW = 2 ** 20;

/** Versions are only compared for equality, so after this one comes 1 again. */
const MAX_VERSION = 2 ** 48;

/** An entry is like a znode of ZooKeeper. Snapshots and refusals call it a place. */
interface TreeEntry {
  readonly value: Json;
  /** The node and incarnation that an ephemeral entry belongs to. Null for a lasting entry. */
  readonly owner: string | null;
  readonly leaseMs: Milliseconds;
  /** Changes whenever the entry's value does, or an entry directly under it is created or removed. */
  readonly version: number;
  /** How many numbered (sequential) children this entry has ever had, which is also the number of the next one. */
  readonly numbers: number;
}

export interface EntryView {
  readonly value: Json;
  readonly version: number;
  /** The names of the entries directly under it, sorted. */
  readonly children: readonly string[];
}

/** A client's latest write, for deduplication: its sequence number, and the reply that a retry gets again. */
interface LastReply {
  readonly number: number;
  readonly reply: StoreReply;
}

const upTo = (max: number) => v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(max));
const count = upTo(Number.MAX_SAFE_INTEGER);

/** Raft hashes a snapshot's JSON, so these fields must be in the same order here and wherever an entry is made. */
const entrySchema = v.object({
  // A fenced write wraps its value in one more level.
  value: v.custom<Json>((value) => isJson(value, MAX_VALUE_DEPTH + 1) && isWellFormed(value), 'not a place’s value'),
  owner: v.nullable(nodeIncarnationSchema),
  leaseMs: count,
  version: upTo(MAX_VERSION),
  numbers: upTo(MAX_ENTRY_NUMBER),
});

/** A write is answered with a path, a token or nothing. */
const lastReplySchema = v.object({ number: count, reply: replySchemaOf(v.union([v.null(), pathSchema, count])) });

/** No commands take a tree outside of this schema, so a tree can safely start from any snapshot that passes it. */
export const snapshotSchema = v.object({
  /** All entries, each with its path. */
  places: v.pipe(
    v.array(v.tuple([pathSchema, entrySchema])),
    v.maxLength(MAX_TREE_ENTRIES),
    v.check((places) => totalBytes(places) <= MAX_TREE_BYTES, 'too many bytes'),
    v.check((places) => new Map(places).get('/')?.owner === null, 'no lasting root'),
  ),
  /** Each client's name, with its latest write. */
  clients: v.pipe(v.array(v.tuple([clientSchema, lastReplySchema])), v.maxLength(MAX_CLIENTS)),
  /** The `changeCount` and the `digest` of `Tree`. */
  changes: upTo(MAX_VERSION),
  digest: upTo(2 ** 32 - 1),
});
export type TreeSnapshot = v.InferOutput<typeof snapshotSchema>;

const EMPTY_ENTRY: TreeEntry = { value: null, owner: null, leaseMs: 0, version: 0, numbers: 0 };
const EMPTY: TreeSnapshot = { places: [['/', EMPTY_ENTRY]], clients: [], changes: 0, digest: 0 };
const DONE: StoreReply = { ok: true, value: null };

/** The state machine that Raft replicates: a tree of small values, as in ZooKeeper. Every node has a copy. */
export class Tree {
  /** Called after every change with its path, or with null if everything may have changed. */
  readonly listeners: ((path: string | null) => void)[] = [];
  /** A running hash of all writes. Copies that have applied the same ones have the same digest. */
  digest = 0;
  #entries = new Map<string, TreeEntry>(EMPTY.places);
  /** By client, the least recently used first. */
  #clients = new Map<string, LastReply>();
  /** Counts all changes. It's the version of the entry that changed last. */
  #changeCount = 0;
  #bytes = 0;

  /** Executes each command once, however often it's in the log. */
  apply({ client, number, operation }: StoreCommand): StoreReply {
    // A `look` is a read. It changes nothing, so it needs no deduplication.
    if (operation.kind === 'look') return { ok: true, value: this.look(operation.path) as unknown as Json };
    const earlierReply = this.earlierReplyTo({ client, number, operation });
    if (earlierReply !== null) return earlierReply;
    const reply = this.#execute(operation);
    this.digest = checksumOf([this.digest, operation as Json, reply as Json]);
    // Only the leader proposes an expiry, and it never retries, so the reply needn't be kept.
    if (operation.kind === 'expire') return reply;
    this.#clients.delete(client);
    this.#clients.set(client, { number, reply });
    if (this.#clients.size > MAX_CLIENTS) this.#clients.delete(this.#clients.keys().next().value!);
    return reply;
  }

  /** The reply for a write that has been executed already. Null for any other command. */
  earlierReplyTo({ client, number, operation }: StoreCommand): StoreReply | null {
    const lastWrite = operation.kind === 'look' || operation.kind === 'expire' ? undefined : this.#clients.get(client);
    if (lastWrite === undefined || number > lastWrite.number || number <= lastWrite.number - WRITE_WINDOW) return null;
    return number === lastWrite.number ? lastWrite.reply : refuse('superseded');
  }

  snapshot(): TreeSnapshot {
    const { digest } = this;
    const entries = this.#entries;
    const clients = this.#clients;
    const changeCount = this.#changeCount;
    return { places: [...entries], clients: [...clients], changes: changeCount, digest } as TreeSnapshot;
  }

  /** @param snapshot null for an empty tree */
  restore(snapshot: TreeSnapshot | null): void {
    const { places, clients, changes, digest } = snapshot ?? EMPTY;
    this.#entries = new Map(places);
    this.#clients = new Map(clients);
    this.#changeCount = changes;
    this.digest = digest;
    this.#bytes = totalBytes([...this.#entries]);
    for (const listener of this.listeners) listener(null);
  }

  get(path: string): Json {
    return this.#entries.get(path)?.value ?? null;
  }

  look(path: string): EntryView | null {
    const entry = this.#entries.get(path);
    return entry === undefined ? null : { value: entry.value, version: entry.version, children: this.childrenOf(path) };
  }

  entryAt(path: string): TreeEntry | undefined {
    return this.#entries.get(path);
  }

  /** The owners of ephemeral entries, each with its shortest lease. */
  leasesByOwner(): ReadonlyMap<string, Milliseconds> {
    const owners = new Map<string, Milliseconds>();
    for (const { owner, leaseMs } of this.#entries.values())
      if (owner !== null) owners.set(owner, Math.min(leaseMs, owners.get(owner) ?? Infinity));
    return owners;
  }

  childrenOf(path: string): string[] {
    const prefix = path === '/' ? path : `${path}/`;
    const descendants = [...this.#entries.keys()].filter((each) => each.startsWith(prefix));
    const names = descendants.map((each) => each.slice(prefix.length));
    return names.filter((name) => name !== '' && !name.includes('/')).sort();
  }

  /** Applies a write. The refusal 'no-place' means that an entry is missing, or is not one that allows this write. */
  #execute(operation: Exclude<StoreOperation, { kind: 'look' }>): StoreReply {
    switch (operation.kind) {
      case 'create':
        return this.#create(operation);
      case 'set':
        return this.#entries.has(operation.path) ? this.#set(operation.path, operation.value) : refuse('no-place');
      case 'put': {
        // With an expected value, it's a compare-and-set. A value of null deletes the entry.
        const { path, value, from: expected } = operation;
        if (expected !== undefined && !isEqualJson(this.get(path), expected)) return refuse('no-match');
        if (value !== null) return this.#set(path, value);
        if (path === '/') return refuse('no-place');
        this.#remove(path);
        return DONE;
      }
      case 'remove':
        if (operation.path === '/' || !this.#entries.has(operation.path)) return refuse('no-place');
        if (!operation.deep && this.childrenOf(operation.path).length > 0) return refuse('not-empty');
        this.#remove(operation.path);
        return DONE;
      case 'expire': {
        // The leader hasn't heard from this owner for `silentMs`, so its entries with a lease up to that length end.
        for (const [path, { owner, leaseMs }] of [...this.#entries])
          if (owner === operation.owner && leaseMs <= operation.silentMs) this.#remove(path);
        return DONE;
      }
      case 'guard':
        return this.#fencedWrite(operation);
    }
  }

  /**
   * A fenced write to the lock at `path`, whose children are its queue. A token is stale once a higher one has been
   * first in that queue, and then `value` stays. `unchecked` takes every write, to show what would happen without
   * fencing. The reply is the newest token.
   */
  #fencedWrite({ path, token, value }: StoreOperation & { kind: 'guard' }): StoreReply {
    const entry = this.#entries.get(path);
    const [first] = this.childrenOf(path);
    const newestToken = first === undefined ? (entry?.numbers ?? 0) : entryNumberIn(first) + 1;
    // `newestToken` is NaN if the first name isn't numbered.
    if (entry === undefined || !(token >= 1 && token <= newestToken && Number.isSafeInteger(newestToken)))
      return refuse('no-place');
    const before = entry.value as { readonly value?: Json } | null;
    const guarded = token === newestToken ? value : (before?.value ?? null);
    const reply = this.#set(path, { value: guarded, unchecked: value });
    return reply.ok ? { ok: true, value: newestToken } : reply;
  }

  #create(operation: StoreOperation & { kind: 'create' }): StoreReply {
    const { value, owner, leaseMs, numbered } = operation;
    const parentPath = parentOf(operation.path);
    const parent = this.#entries.get(parentPath);
    // An ephemeral entry can't have children, since they would lose their parent.
    if (parent === undefined || parent.owner !== null) return refuse('no-place');
    if (numbered && parent.numbers === MAX_ENTRY_NUMBER) return refuse('full');
    const path = numbered ? numberedPath(operation.path, parent.numbers) : operation.path;
    if (!isPath(path)) return refuse('bad-path');
    if (this.#entries.has(path)) return refuse('exists');
    const reply = this.#set(path, value, { ...EMPTY_ENTRY, owner, leaseMs });
    if (!reply.ok) return reply;
    this.#entries.set(parentPath, {
      ...parent,
      version: this.#changeCount,
      numbers: parent.numbers + (numbered ? 1 : 0),
    });
    this.#notify(parentPath);
    return { ok: true, value: path };
  }

  #set(path: string, value: Json, entry = this.#entries.get(path) ?? EMPTY_ENTRY): StoreReply {
    const before = this.#entries.get(path);
    const growth = entryBytes(path, value) - (before ? entryBytes(path, before.value) : 0);
    if (growth > 0 && this.#bytes + growth > MAX_TREE_BYTES) return refuse('full');
    if (before === undefined && this.#entries.size >= MAX_TREE_ENTRIES) return refuse('full');
    this.#bytes += growth;
    this.#entries.set(path, { ...entry, value, version: this.#nextVersion() });
    this.#notify(path);
    return DONE;
  }

  #remove(path: string): void {
    const removed = [...this.#entries].filter(([entryPath]) => entryPath === path || entryPath.startsWith(`${path}/`));
    if (removed.length === 0) return;
    this.#nextVersion();
    for (const [entryPath, { value }] of removed) {
      this.#bytes -= entryBytes(entryPath, value);
      this.#entries.delete(entryPath);
      this.#notify(entryPath);
    }
    const parentPath = parentOf(path);
    const parent = this.#entries.get(parentPath);
    if (parent !== undefined) this.#entries.set(parentPath, { ...parent, version: this.#changeCount });
    this.#notify(parentPath);
  }

  #nextVersion(): number {
    this.#changeCount = (this.#changeCount % MAX_VERSION) + 1;
    return this.#changeCount;
  }

  #notify(path: string): void {
    for (const listener of this.listeners) listener(path);
  }
}

const refuse = (reason: (StoreReply & { ok: false })['reason']): StoreReply => ({ ok: false, reason });
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
const entryBytes = (path: string, value: Json): number => encodedBytes([path, value]);

function totalBytes(places: readonly (readonly [string, Pick<TreeEntry, 'value'>])[]): number {
  return places.reduce((sum, [path, { value }]) => sum + entryBytes(path, value), 0);
}

export const checksumOf = (content: Json): number => crc32(encodeBody(content));

function isEqualJson(a: Json, b: Json): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [left, right] = [Object.entries(a), new Map(Object.entries(b))];
  const hasSameShape = left.length === right.size && Array.isArray(a) === Array.isArray(b);
  return (
    hasSameShape && left.every(([key, item]) => right.has(key) && isEqualJson(item as Json, right.get(key) as Json))
  );
}
