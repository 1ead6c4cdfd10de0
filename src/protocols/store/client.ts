import * as v from 'valibot';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { copyJson, jsonSchema } from '../../node/wire/schema.ts';
import { raftProtocol, type ReconfigurableRaft } from '../raft/reconfigurable-raft.ts';
import type { ReplyTo } from '../raft/messages.ts';
import type { ElectionState } from '../raft/annotations.ts';
import {
  isOk,
  isPath,
  isValue,
  keyPath,
  numberedPath,
  refusal,
  UNKNOWN,
  type KvOutcome,
  type RefusalReason,
  type StoreReply,
  type StoreOperation,
} from './commands.ts';
import { Tree, WRITE_WINDOW, type EntryView } from './tree.ts';

/**
 * The client of the replicated store, which every node runs. It finds Raft's leader, retries, and numbers its writes so
 * that each takes effect once. The store is a tree like ZooKeeper's, and keys are entries under `/kv`.
 */

export type OnEnd = (outcome: KvOutcome) => void;

/** How long a call may take: enough for two elections in a row, and for the calls that had to wait for them. */
export const CALL_TIMEOUT_MS: Milliseconds = 5_000;

/** This limit stops a loop that somebody has typed into the console. */
export const MAX_OPEN_CALLS = 256;

/** Without an answer by then, a message was lost or the leader is gone. */
const ATTEMPT_TIMEOUT_MS: Milliseconds = 400;

/** The delay before a retry, if the node that was asked knew no leader. */
const RETRY_MS: Milliseconds = 100;

/** The delay before a retry at the node that was named as the leader. */
const REDIRECT_MS: Milliseconds = 5;

/** By default, how long an ephemeral entry outlives its silent node. */
export const DEFAULT_LEASE_MS: Milliseconds = 3_000;

export interface CreateOptions {
  /** The entry is removed when this incarnation of its node ends. */
  readonly ephemeral?: boolean;
  /** Its name gets a number, higher than any before. */
  readonly numbered?: boolean;
  readonly leaseMs?: Milliseconds;
}

interface Call {
  readonly operation: StoreOperation;
  readonly onEnd: OnEnd;
  /** The write's sequence number, for deduplication. It's 0 for reads, and for writes that wait for earlier ones. */
  number: number;
  /** How many attempts have had no answer, and so may still take effect. */
  unansweredAttempts: number;
  cancelTimeout: Cancel;
}

/**
 * A node's calls to the store. Its writes go one after another, each with a sequence number. Each `onEnd` is called
 * once, after the call has returned.
 */
export class Kv implements Protocol<never> {
  /** This node's own copy of the store. It may be behind. */
  readonly stateMachine: Tree;
  /** Calls that work on paths, as in ZooKeeper. */
  readonly tree = createTreeClient(this, { retriesForever: false });
  /** The same calls without a timeout: they retry until there's a leader. */
  readonly retryingTree = createTreeClient(this, { retriesForever: true });
  /** Whether most other nodes have declared this one dead. Its writes are then refused, except retrying ones. */
  isDeclaredDead: () => boolean = () => false;
  readonly host: Host<never>;
  readonly #raft: ReconfigurableRaft;
  readonly #calls = new Set<Call>();
  #lastWriteNumber = 0;
  /** The leader, according to the node that was asked last. */
  #leaderHint: NodeId | null = null;

  constructor(host: Host<never>, machine: Tree, raft: ReconfigurableRaft) {
    this.host = host;
    this.stateMachine = machine;
    this.#raft = raft;
    // The reporter records this copy's keys and values in the trace, for the teacher's page.
  }

  start(): void {}

  receive(): void {}

  get(key: string, onEnd: OnEnd): void {
    this.execute({ kind: 'look', path: keyPath(key) }, (outcome) =>
      onEnd(isOk(outcome) ? { ok: true, value: entryIn(outcome)?.value ?? null } : outcome),
    );
  }

  put(key: string, value: Json, onEnd: OnEnd): void {
    this.execute({ kind: 'put', path: keyPath(key), value }, onEnd);
  }

  /** Compare-and-set: writes `to` only if the key holds `from`. Null stands for a missing key. */
  cas(key: string, from: Json, to: Json, onEnd: OnEnd): void {
    this.execute({ kind: 'put', path: keyPath(key), value: to, from }, onEnd);
  }

  delete(key: string, onEnd: OnEnd): void {
    this.put(key, null, onEnd);
  }

  /**
   * Runs any operation. A `look` is a read, and all others are writes.
   *
   * @param retriesForever whether it retries until it's done, however long that takes
   * @returns a function that cancels a read. A write can't be cancelled
   */
  execute(operation: StoreOperation, onEnd: OnEnd, retriesForever = false): Cancel {
    const refusalReason = this.#reasonToRefuse(operation, retriesForever);
    if (refusalReason !== null) return this.host.after(0, () => onEnd(refusal(refusalReason)));
    // The caller may change its object while the call waits.
    const copy = copyJson(operation as Json) as StoreOperation;
    const call: Call = { operation: copy, onEnd, number: 0, unansweredAttempts: 0, cancelTimeout: () => {} };
    const giveUp = () => this.#end(call, call.unansweredAttempts > 0 ? UNKNOWN : refusal('no-leader'));
    if (!retriesForever) call.cancelTimeout = this.after(CALL_TIMEOUT_MS, giveUp);
    this.#calls.add(call);
    if (copy.kind !== 'look') {
      this.#writeNext();
      return () => {};
    }
    // Reads have no effect, so they needn't wait for each other.
    this.host.after(0, () => this.#attempt(call));
    return () => this.#calls.delete(call);
  }

  #reasonToRefuse(operation: StoreOperation, retriesForever: boolean): RefusalReason | null {
    if (this.#calls.size >= MAX_OPEN_CALLS) return 'busy';
    if (!retriesForever && operation.kind !== 'look' && this.isDeclaredDead()) return 'declared-dead';
    const path = 'path' in operation ? operation.path : '/';
    const isNumbered = operation.kind === 'create' && operation.numbered;
    if (!isPath(isNumbered && typeof path === 'string' ? numberedPath(path, 0) : path))
      return String(path).startsWith('/kv/') ? 'bad-key' : 'bad-path';
    const values = 'value' in operation ? [operation.value, 'from' in operation ? operation.from : null] : [];
    return values.every((value) => isValue(value)) ? null : 'bad-value';
  }

  /** Starts the oldest open write, unless it has begun. */
  #writeNext(): void {
    const call = [...this.#calls].find(({ operation }) => operation.kind !== 'look');
    if (call === undefined || call.number > 0) return;
    call.number = this.#lastWriteNumber += 1;
    this.host.after(0, () => this.#attempt(call));
  }

  #attempt(call: Call): void {
    if (!this.#calls.has(call)) return;
    const { host } = this;
    const raft = this.#raft;
    const leaderHint = this.#leaderHint;
    const nodes = [host.self, ...host.neighbours()];
    const to = leaderHint ?? raft.leader ?? nodes[Math.floor(host.random() * nodes.length)]!;
    this.#leaderHint = null;
    let isWaiting = true;
    const retryIn = (ms: Milliseconds) => {
      if (isWaiting) this.after(ms, () => this.#attempt(call));
      isWaiting = false;
    };
    const onReply = ({ reply, leader }: ReplyTo<'command'>) => {
      call.unansweredAttempts -= 1;
      if (reply !== null && isReplyTo(operation, reply)) return this.#end(call, outcomeOf(reply));
      // A reply of the wrong kind means that somebody forged a write with this number. So retry with a number that is
      // so far ahead that the store doesn't take it for a duplicate.
      if (reply !== null && number > 0 && number === call.number && this.#calls.has(call))
        call.number = this.#lastWriteNumber += WRITE_WINDOW;
      this.#leaderHint = leader === to ? null : leader;
      retryIn(this.#leaderHint === null ? RETRY_MS : REDIRECT_MS);
    };
    call.unansweredAttempts += 1;
    this.after(ATTEMPT_TIMEOUT_MS, () => retryIn(REDIRECT_MS));
    const { number, operation } = call;
    raft.rpc.ask(to, { what: 'command', number, operation }, onReply, CALL_TIMEOUT_MS * raft.timeoutFactor);
  }

  #end(call: Call, outcome: KvOutcome): void {
    if (!this.#calls.delete(call)) return;
    call.cancelTimeout();
    this.#writeNext();
    call.onEnd(outcome);
  }

  /** A timer that is stretched by the same factor as Raft's timeouts, in slow motion and in a large class. */
  after(delayMs: Milliseconds, callback: () => void): Cancel {
    return this.host.after(delayMs * this.#raft.timeoutFactor, callback);
  }
}

const entryViewSchema = v.nullable(
  v.object({
    value: jsonSchema,
    version: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
    children: v.array(v.string()),
  }),
);

/**
 * Whether a reply fits this operation, since callers rely on the type of its value. A `guard` is a lock's fenced write.
 * 'superseded' never fits: it says that a later write of this node came first, but only one is under way at a time.
 */
function isReplyTo({ kind }: StoreOperation, reply: StoreReply): boolean {
  if (!reply.ok) return reply.reason !== 'superseded';
  if (kind === 'look') return v.is(entryViewSchema, reply.value);
  if (kind === 'create') return isPath(reply.value);
  return kind === 'guard' ? Number.isSafeInteger(reply.value) : reply.value === null;
}

function outcomeOf(reply: StoreReply): KvOutcome {
  if (!reply.ok) return refusal(reply.reason);
  return reply.value === null ? { ok: true } : reply;
}

/** The entry that a `look` has found. Null if there is none, or if the call has failed. */
export const entryIn = (outcome: KvOutcome): EntryView | null =>
  isOk(outcome) ? ((outcome.value ?? null) as EntryView | null) : null;

export type TreeClient = ReturnType<typeof createTreeClient>;

function createTreeClient(kv: Kv, { retriesForever }: { readonly retriesForever: boolean }) {
  const client = {
    /** Creates an entry. The outcome's value is its path, which includes its number if it's `numbered`. */
    create(path: string, value: Json, options: CreateOptions, onEnd: OnEnd): void {
      const { ephemeral = false, numbered = false, leaseMs = DEFAULT_LEASE_MS } = options;
      const owner = ephemeral ? `${kv.host.self}.${kv.host.incarnation}` : null;
      kv.execute({ kind: 'create', path, value, owner, leaseMs, numbered }, onEnd, retriesForever);
    },

    set: (path: string, value: Json, onEnd: OnEnd) => kv.execute({ kind: 'set', path, value }, onEnd, retriesForever),

    /** @param deep with everything under it */
    remove: (path: string, deep: boolean, onEnd: OnEnd) =>
      kv.execute({ kind: 'remove', path, deep }, onEnd, retriesForever),

    /** Reads an entry. `entryIn` gets it from the outcome. */
    look: (path: string, onEnd: OnEnd) => kv.execute({ kind: 'look', path }, onEnd, retriesForever),

    get: (path: string, onEnd: OnEnd) => lookUpField(path, ({ value }) => value, onEnd),

    /** The outcome's value is the names of the entries directly under this one. */
    children: (path: string, onEnd: OnEnd) => lookUpField(path, ({ children }) => [...children], onEnd),

    /** Calls back once, as soon as the entry's version differs from this one. A missing entry has version 0. */
    watch(path: string, version: number, onChange: () => void): Cancel {
      // A `look` with a `known` version is only answered once that has changed. Watches always retry forever (true).
      const watch = () => kv.execute({ kind: 'look', path, known: version }, onOutcome, true);
      const onOutcome = (outcome: KvOutcome) => {
        if (isOk(outcome)) onChange();
        else cancel = kv.after(RETRY_MS, () => (cancel = watch()));
      };
      let cancel = watch();
      return () => cancel();
    },

    /** Calls `onEnd` once the entry has changed, or the list of entries under it. */
    watchOnce(path: string, onEnd: OnEnd): void {
      const watch = (outcome: KvOutcome) =>
        client.watch(path, entryIn(outcome)?.version ?? 0, () => onEnd({ ok: true }));
      kv.execute({ kind: 'look', path }, (outcome) => (isOk(outcome) ? watch(outcome) : onEnd(outcome)), true);
    },
  };

  const lookUpField = (path: string, pick: (entry: EntryView) => Json, onEnd: OnEnd) =>
    client.look(path, (outcome) => {
      const entry = entryIn(outcome);
      if (entry !== null) onEnd({ ok: true, value: pick(entry) });
      // 'no-place' means that there's no such entry.
      else onEnd(isOk(outcome) ? refusal('no-place') : outcome);
    });
  return client;
}

export interface RaftStore {
  /** This node's Raft. */
  readonly elections: ReconfigurableRaft;
  readonly kv: Kv;
  /** Asks for this node to become the leader. The only algorithm is 'raft'. */
  readonly elect: (algorithm: string) => Promise<ElectionState>;
  /** Runs a call from a page or the console, once Raft is set up. If no node has set it up yet, this call does. */
  readonly call: <Outcome>(startCall: (onEnd: (end: Outcome) => void) => void) => Promise<Outcome>;
}

const kvProtocol = (tree: Tree, raft: ReconfigurableRaft): ProtocolDefinition<never, Kv> => ({
  name: 'kv',
  version: 4,
  lane: 'stream',
  /** The store has no messages of its own. Raft carries its requests. */
  schema: v.never(),
  create: (host) => new Kv(host, tree, raft),
});

/** Adds Raft and the store to a node, which may already be running. */
export const addRaftStore = (node: Node): RaftStore =>
  node.extend(() => {
    const tree = new Tree();
    const elections = node.add(raftProtocol(tree));
    const kv = node.add(kvProtocol(tree, elections));
    const call: RaftStore['call'] = <Outcome>(startCall: (onEnd: (end: Outcome) => void) => void) =>
      new Promise<Outcome>((resolve) => {
        const end = (outcome: Outcome) => {
          cancel();
          resolve(outcome);
        };
        // If the node crashes before the reply comes, the outcome is unknown.
        const cancel = node.onEnd(() => end(UNKNOWN as Outcome));
        // `whenConfigured` returns false if too many calls wait. The cast is safe, because any call can be refused.
        if (!node.step(() => elections.whenConfigured(() => startCall(end)))) end(refusal('busy') as Outcome);
      });
    const elect = async (algorithm: string) => {
      if (algorithm !== 'raft') throw new RangeError(`The class elects by 'raft' alone, not by '${algorithm}'.`);
      return call<ElectionState>((onEnd) => {
        elections.elect();
        onEnd(elections.state());
      });
    };
    return { elections, kv, elect, call };
  });
