import type { Json, Milliseconds } from '../../node/vocabulary.ts';
import { crc32, encodeBody } from '../../node/wire/frame.ts';
import { DONE, entryNumberIn, isPath, numberedPath, refusal, type StoreCommand, type StoreReply } from './commands.ts';

/** A read of the root lists all names, and that must fit into one message. */
export const MAX_TREE_ENTRIES = 1_000;

type Write = StoreCommand['operation'];

/** An entry is like a znode of ZooKeeper. */
interface TreeEntry {
  readonly value: Json;
  /** The client that an ephemeral entry belongs to. Null for a lasting entry. */
  readonly owner: string | null;
  readonly leaseMs: Milliseconds;
  /** Changes whenever the entry's value does, or an entry directly under it is created or removed. */
  readonly version: number;
  /** How many numbered (sequential) children this entry has ever had, which is also the number of the next one. */
  readonly nextNumber: number;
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

const EMPTY_ENTRY: TreeEntry = { value: null, owner: null, leaseMs: 0, version: 0, nextNumber: 0 };

/** The state machine that Raft replicates: a tree of small values, as in ZooKeeper. Every member has a copy. */
export class Tree {
  /** A running hash of all writes. Copies that have applied the same ones have the same digest. */
  digest = 0;
  readonly #entries = new Map<string, TreeEntry>([['/', EMPTY_ENTRY]]);
  /** By client. The limit of Raft's log also limits this. */
  readonly #lastReplies = new Map<string, LastReply>();
  /** Counts all changes. It's the version of the entry that changed last. */
  #changeCount = 0;

  /** Executes each write once, however often it's in the log. */
  apply(command: StoreCommand): StoreReply {
    const { client, number, operation } = command;
    // An expiry comes from the leader, and has no sequence number.
    const isOfClient = operation.kind !== 'expire';
    const earlierReply = isOfClient ? this.earlierReplyTo(command) : null;
    if (earlierReply !== null) return earlierReply;
    const reply = this.#execute(client, operation);
    this.digest = crc32(encodeBody([this.digest, operation, reply]));
    if (isOfClient) this.#lastReplies.set(client, { number, reply });
    return reply;
  }

  /** The reply for a write that has been executed already. Null for a new one. */
  earlierReplyTo({ client, number }: StoreCommand): StoreReply | null {
    const lastWrite = this.#lastReplies.get(client);
    if (lastWrite === undefined || number > lastWrite.number) return null;
    return number === lastWrite.number ? lastWrite.reply : refusal('superseded');
  }

  get(path: string): Json {
    return this.#entries.get(path)?.value ?? null;
  }

  read(path: string): EntryView | null {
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

  #execute(client: string, operation: Write): StoreReply {
    switch (operation.kind) {
      case 'create':
        return this.#create(client, operation);
      case 'put': {
        // With an expected value, it's a compare-and-set. A value of null deletes the entry.
        const { path, value, from: expected } = operation;
        if (expected !== undefined && !isEqualJson(this.get(path), expected)) return refusal('no-match');
        if (value !== null) return this.#set(path, value);
        return this.#entries.has(path) ? this.#remove(path) : DONE;
      }
      case 'remove':
        return this.#remove(operation.path);
      case 'expire':
        return this.#expire(client, operation.silentMs);
      case 'closeSession':
        return this.#expire(client, Infinity);
      case 'fencedWrite':
        return this.#fencedWrite(operation);
    }
  }

  /** Removes those ephemeral entries of a client whose lease is no longer than its silence. */
  #expire(client: string, silentMs: Milliseconds): StoreReply {
    for (const [path, { owner, leaseMs }] of [...this.#entries])
      if (owner === client && leaseMs <= silentMs) this.#remove(path);
    return DONE;
  }

  /**
   * A fenced write to the lock at `path`, whose children are its queue. A token is stale once a higher one has been
   * first in that queue, and then `value` stays. `unchecked` takes every write, to show what would happen without
   * fencing. The reply is the newest token.
   */
  #fencedWrite({ path, token, value }: Write & { kind: 'fencedWrite' }): StoreReply {
    const entry = this.#entries.get(path);
    const [first] = this.childrenOf(path);
    const newestToken = first === undefined ? (entry?.nextNumber ?? 0) : entryNumberIn(first) + 1;
    // `newestToken` is NaN if the first name isn't numbered.
    if (entry === undefined || !(token >= 1 && token <= newestToken && Number.isSafeInteger(newestToken)))
      return refusal('no-entry');
    const before = entry.value as { readonly value?: Json } | null;
    const guarded = token === newestToken ? value : (before?.value ?? null);
    const reply = this.#set(path, { value: guarded, unchecked: value });
    return reply.ok ? { ok: true, value: newestToken } : reply;
  }

  #create(client: string, { path: requestedPath, numbered, leaseMs }: Write & { kind: 'create' }): StoreReply {
    const parentPath = parentOf(requestedPath);
    const parent = this.#entries.get(parentPath);
    // An ephemeral entry can't have children, since they would lose their parent.
    if (parent === undefined || parent.owner !== null) return refusal('no-entry');
    const path = numbered ? numberedPath(requestedPath, parent.nextNumber) : requestedPath;
    if (!isPath(path)) return refusal('bad-path');
    if (this.#entries.has(path)) return refusal('exists');
    const reply = this.#set(path, null, leaseMs === null ? EMPTY_ENTRY : { ...EMPTY_ENTRY, owner: client, leaseMs });
    if (!reply.ok) return reply;
    const nextNumber = parent.nextNumber + (numbered ? 1 : 0);
    this.#entries.set(parentPath, { ...parent, version: this.#changeCount, nextNumber });
    return { ok: true, value: path };
  }

  #set(path: string, value: Json, entry = this.#entries.get(path) ?? EMPTY_ENTRY): StoreReply {
    if (!this.#entries.has(path) && this.#entries.size >= MAX_TREE_ENTRIES) return refusal('full');
    this.#changeCount += 1;
    this.#entries.set(path, { ...entry, value, version: this.#changeCount });
    return DONE;
  }

  #remove(path: string): StoreReply {
    if (path === '/' || !this.#entries.has(path)) return refusal('no-entry');
    if (this.childrenOf(path).length > 0) return refusal('not-empty');
    this.#changeCount += 1;
    this.#entries.delete(path);
    const parentPath = parentOf(path);
    const parent = this.#entries.get(parentPath);
    if (parent !== undefined) this.#entries.set(parentPath, { ...parent, version: this.#changeCount });
    return DONE;
  }
}

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

function isEqualJson(a: Json, b: Json): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [left, right] = [Object.entries(a), new Map(Object.entries(b))];
  const hasSameShape = left.length === right.size && Array.isArray(a) === Array.isArray(b);
  return (
    hasSameShape && left.every(([key, item]) => right.has(key) && isEqualJson(item as Json, right.get(key) as Json))
  );
}
