import * as v from 'valibot';
import type { Json, Milliseconds } from '../../node/vocabulary.ts';
import { crc32, encodeBody, encodedBytes } from '../../node/wire/frame.ts';
import { isJson, isWellFormed } from '../../node/wire/schema.ts';
import {
  clientSchema,
  isPath,
  MAX_NUMBERED,
  MAX_VALUE_DEPTH,
  nodeIncarnationSchema,
  numberedPath,
  numberIn,
  pathSchema,
  replySchemaOf,
  type Reply,
  type StoreCommand,
  type StoreOperation,
} from './commands.ts';

export const MAX_TREE_ENTRIES = 1_000;

/** A configuration's first state contains the whole tree, and must fit into one message. */
export const MAX_TREE_BYTES = 512 * 1024;

/** For how many clients the last reply is kept: enough for a class of thirty that has opened each tab eight times. */
export const MAX_CLIENTS = 256;

/**
 * No copy of a write arrives after this many later ones of its client. A number that is further behind counts as new,
 * so a leader that lies about a client's last number can't shut it out.
 */
export const WRITE_WINDOW = 2 ** 20;

/** Versions are only compared for equality, so after this one comes 1 again. */
const MAX_VERSION = 2 ** 48;

/** Like a znode of ZooKeeper. Snapshots call these `places`. */
interface TreeEntry {
  readonly value: Json;
  /** The node and incarnation that an ephemeral entry belongs to. Null for a lasting entry. */
  readonly owner: string | null;
  readonly leaseMs: Milliseconds;
  /** Rises whenever the place changes, or what is directly under it. */
  readonly version: number;
  /** How many numbered places were created under it. */
  readonly numbers: number;
}

export interface EntryView {
  readonly value: Json;
  readonly version: number;
  /** The names of the entries directly under it, sorted. */
  readonly children: readonly string[];
}

interface LastReply {
  readonly number: number;
  readonly reply: Reply;
}

const upTo = (max: number) => v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(max));
const count = upTo(Number.MAX_SAFE_INTEGER);

/** A hash covers the snapshot's text, so its fields are in the same order here and wherever a place is made. */
const placeSchema = v.object({
  // `guard` wraps a value in one more level.
  value: v.custom<Json>((value) => isJson(value, MAX_VALUE_DEPTH + 1) && isWellFormed(value), 'not a place’s value'),
  owner: v.nullable(nodeIncarnationSchema),
  leaseMs: count,
  version: upTo(MAX_VERSION),
  numbers: upTo(MAX_NUMBERED),
});

/** A write is answered with a path, a token or nothing. */
const answeredSchema = v.object({ number: count, reply: replySchemaOf(v.union([v.null(), pathSchema, count])) });

/**
 * No sequence of commands takes a tree outside of this schema. So a tree can safely start from any snapshot that passes
 * it.
 */
export const snapshotSchema = v.object({
  places: v.pipe(
    v.array(v.tuple([pathSchema, placeSchema])),
    v.maxLength(MAX_TREE_ENTRIES),
    v.check((places) => bytesOf(places) <= MAX_TREE_BYTES, 'too many bytes'),
    v.check((places) => new Map(places).get('/')?.owner === null, 'no lasting root'),
  ),
  clients: v.pipe(v.array(v.tuple([clientSchema, answeredSchema])), v.maxLength(MAX_CLIENTS)),
  changes: upTo(MAX_VERSION),
  digest: upTo(2 ** 32 - 1),
});
export type Snapshot = v.InferOutput<typeof snapshotSchema>;

const EMPTY_ENTRY: TreeEntry = { value: null, owner: null, leaseMs: 0, version: 0, numbers: 0 };
const EMPTY: Snapshot = { places: [['/', EMPTY_ENTRY]], clients: [], changes: 0, digest: 0 };
const DONE: Reply = { ok: true, value: null };

/** The state machine: a tree of small values, as in ZooKeeper. */
export class Tree {
  /** Called after every change with its path, or with null if everything may have changed. */
  readonly listeners: ((path: string | null) => void)[] = [];
  /** Equal histories have equal digests. */
  digest = 0;
  private places = new Map<string, TreeEntry>(EMPTY.places);
  private clients = new Map<string, LastReply>();
  /** Counts all changes. It's the version of the entry that changed last. */
  private changes = 0;
  private bytes = 0;

  /** Executes each command once, however often it's in the log. */
  apply({ client, number, operation }: StoreCommand): Reply {
    // A read changes nothing, and its client no longer waits for an earlier answer.
    if (operation.kind === 'look') return { ok: true, value: this.look(operation.path) as unknown as Json };
    const before = this.replyTo({ client, number, operation });
    if (before !== null) return before;
    const reply = this.execute(operation);
    this.digest = digestOf([this.digest, operation as Json, reply as Json]);
    // Only the leader asks for this, and it never retries.
    if (operation.kind === 'expire') return reply;
    this.clients.delete(client);
    this.clients.set(client, { number, reply });
    if (this.clients.size > MAX_CLIENTS) this.clients.delete(this.clients.keys().next().value!);
    return reply;
  }

  /** The reply for a write that has been executed already. Null for any other command. */
  replyTo({ client, number, operation }: StoreCommand): Reply | null {
    const newest = operation.kind === 'look' || operation.kind === 'expire' ? undefined : this.clients.get(client);
    if (newest === undefined || number > newest.number || number <= newest.number - WRITE_WINDOW) return null;
    return number === newest.number ? newest.reply : refuse('superseded');
  }

  snapshot(): Snapshot {
    const { places, clients, changes, digest } = this;
    return { places: [...places], clients: [...clients], changes, digest } as Snapshot;
  }

  /** @param snapshot null for an empty tree */
  restore(snapshot: Snapshot | null): void {
    const { places, clients, changes, digest } = snapshot ?? EMPTY;
    this.places = new Map(places);
    this.clients = new Map(clients);
    this.changes = changes;
    this.digest = digest;
    this.bytes = bytesOf([...this.places]);
    for (const listener of this.listeners) listener(null);
  }

  get(path: string): Json {
    return this.places.get(path)?.value ?? null;
  }

  look(path: string): EntryView | null {
    const place = this.places.get(path);
    return place === undefined ? null : { value: place.value, version: place.version, children: this.childrenOf(path) };
  }

  at(path: string): TreeEntry | undefined {
    return this.places.get(path);
  }

  /** The owners of ephemeral entries, each with its shortest lease. */
  owners(): ReadonlyMap<string, Milliseconds> {
    const owners = new Map<string, Milliseconds>();
    for (const { owner, leaseMs } of this.places.values())
      if (owner !== null) owners.set(owner, Math.min(leaseMs, owners.get(owner) ?? Infinity));
    return owners;
  }

  /** The names of the entries directly under this path, sorted. */
  childrenOf(path: string): string[] {
    const start = path === '/' ? path : `${path}/`;
    const below = [...this.places.keys()].filter((each) => each.startsWith(start));
    const names = below.map((each) => each.slice(start.length));
    return names.filter((name) => name !== '' && !name.includes('/')).sort();
  }

  private execute(operation: Exclude<StoreOperation, { kind: 'look' }>): Reply {
    switch (operation.kind) {
      case 'create':
        return this.create(operation);
      case 'set':
        return this.places.has(operation.path) ? this.set(operation.path, operation.value) : refuse('no-place');
      case 'put': {
        const { path, value, from } = operation;
        if (from !== undefined && !isSame(this.get(path), from)) return refuse('no-match');
        if (value !== null) return this.set(path, value);
        if (path === '/') return refuse('no-place');
        this.remove(path);
        return DONE;
      }
      case 'remove':
        if (operation.path === '/' || !this.places.has(operation.path)) return refuse('no-place');
        if (!operation.deep && this.childrenOf(operation.path).length > 0) return refuse('not-empty');
        this.remove(operation.path);
        return DONE;
      case 'expire': {
        for (const [path, { owner, leaseMs }] of [...this.places])
          if (owner === operation.owner && leaseMs <= operation.silentMs) this.remove(path);
        return DONE;
      }
      case 'guard':
        return this.guard(operation);
    }
  }

  /** A token is stale once somebody with a higher number has been first in the queue. */
  private guard({ path, token, value }: StoreOperation & { kind: 'guard' }): Reply {
    const place = this.places.get(path);
    const [first] = this.childrenOf(path);
    const newest = first === undefined ? (place?.numbers ?? 0) : numberIn(first) + 1;
    // `newest` is NaN if the first name isn't numbered.
    if (place === undefined || !(token >= 1 && token <= newest && Number.isSafeInteger(newest)))
      return refuse('no-place');
    const before = place.value as { readonly value?: Json } | null;
    const guarded = token === newest ? value : (before?.value ?? null);
    const reply = this.set(path, { value: guarded, unchecked: value });
    return reply.ok ? { ok: true, value: newest } : reply;
  }

  private create(operation: StoreOperation & { kind: 'create' }): Reply {
    const { value, owner, leaseMs, numbered } = operation;
    const above = parentOf(operation.path);
    const parent = this.places.get(above);
    // There is nothing under an ephemeral place, since it would lose its parent.
    if (parent === undefined || parent.owner !== null) return refuse('no-place');
    if (numbered && parent.numbers === MAX_NUMBERED) return refuse('full');
    const path = numbered ? numberedPath(operation.path, parent.numbers) : operation.path;
    if (!isPath(path)) return refuse('bad-path');
    if (this.places.has(path)) return refuse('exists');
    const reply = this.set(path, value, { ...EMPTY_ENTRY, owner, leaseMs });
    if (!reply.ok) return reply;
    this.places.set(above, { ...parent, version: this.changes, numbers: parent.numbers + (numbered ? 1 : 0) });
    this.notify(above);
    return { ok: true, value: path };
  }

  private set(path: string, value: Json, place = this.places.get(path) ?? EMPTY_ENTRY): Reply {
    const before = this.places.get(path);
    const growth = sizeOf(path, value) - (before ? sizeOf(path, before.value) : 0);
    if (growth > 0 && this.bytes + growth > MAX_TREE_BYTES) return refuse('full');
    if (before === undefined && this.places.size >= MAX_TREE_ENTRIES) return refuse('full');
    this.bytes += growth;
    this.places.set(path, { ...place, value, version: this.nextVersion() });
    this.notify(path);
    return DONE;
  }

  private remove(path: string): void {
    const gone = [...this.places].filter(([at]) => at === path || at.startsWith(`${path}/`));
    if (gone.length === 0) return;
    this.nextVersion();
    for (const [at, { value }] of gone) {
      this.bytes -= sizeOf(at, value);
      this.places.delete(at);
      this.notify(at);
    }
    const above = parentOf(path);
    const parent = this.places.get(above);
    if (parent !== undefined) this.places.set(above, { ...parent, version: this.changes });
    this.notify(above);
  }

  private nextVersion(): number {
    this.changes = (this.changes % MAX_VERSION) + 1;
    return this.changes;
  }

  private notify(path: string): void {
    for (const listener of this.listeners) listener(path);
  }
}

const refuse = (reason: (Reply & { ok: false })['reason']): Reply => ({ ok: false, reason });
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
const sizeOf = (path: string, value: Json): number => encodedBytes([path, value]);

function bytesOf(places: readonly (readonly [string, Pick<TreeEntry, 'value'>])[]): number {
  return places.reduce((sum, [path, { value }]) => sum + sizeOf(path, value), 0);
}

export const digestOf = (content: Json): number => crc32(encodeBody(content));

function isSame(a: Json, b: Json): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [left, right] = [Object.entries(a), new Map(Object.entries(b))];
  const isEqual = left.length === right.size && Array.isArray(a) === Array.isArray(b);
  return isEqual && left.every(([key, item]) => right.has(key) && isSame(item as Json, right.get(key) as Json));
}
