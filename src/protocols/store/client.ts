import * as v from 'valibot';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { copyJson, jsonSchema } from '../../node/wire/schema.ts';
import {
  isOk,
  isPath,
  operationSchema,
  refusal,
  type Outcome,
  type RefusalReason,
  type StoreOperation,
  type StoreReply,
} from './commands.ts';
import type { BodyOf } from './messages.ts';
import type { Rpc } from './rpc.ts';
import type { EntryView } from './tree.ts';

export type OnEnd = (outcome: Outcome) => void;

/** How long a call may take: enough for two elections in a row, and for the calls that had to wait for them. */
export const CALL_TIMEOUT_MS: Milliseconds = 5_000;

/** This limit stops a loop in a student's code. */
export const MAX_OPEN_CALLS = 256;

/** Without an answer by then, a message was lost or the leader is gone. */
const ATTEMPT_TIMEOUT_MS: Milliseconds = 400;

/** The delay before a retry, if the node that was asked knew no leader. */
const RETRY_MS: Milliseconds = 100;

/** The delay before a retry at the node that was named as the leader. */
const REDIRECT_MS: Milliseconds = 5;

export interface CreateOptions {
  /** Its name gets a number, higher than any before. */
  readonly numbered?: boolean;
  /** Makes the entry ephemeral: it's removed when this node restarts, or has been silent for this long. */
  readonly leaseMs?: Milliseconds | null;
}

interface StoreClientOptions {
  readonly host: Pick<Host<never>, 'after' | 'random'>;
  readonly rpc: Rpc;
  readonly members: readonly NodeId[];
  /** The leader that this node's own Raft has heard from. */
  readonly knownLeader: () => NodeId | null;
  readonly slowdown: () => number;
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

const isWrite = ({ kind }: StoreOperation) => kind !== 'read' && kind !== 'watch';

/**
 * A node's calls to the store. It finds Raft's leader and retries. Its writes go one after another, each with a
 * sequence number, so that each takes effect once. Each `onEnd` is called once, after the call has returned.
 */
export class StoreClient {
  readonly #options: StoreClientOptions;
  readonly #calls = new Set<Call>();
  #lastWriteNumber = 0;
  /** The leader, according to the node that was asked last. */
  #leaderHint: NodeId | null = null;

  constructor(options: StoreClientOptions) {
    this.#options = options;
  }

  /** Runs any operation, and gives up after `CALL_TIMEOUT_MS`. */
  execute(operation: StoreOperation, onEnd: OnEnd): void {
    this.#begin(operation, onEnd, CALL_TIMEOUT_MS);
  }

  // The calls of ZooKeeper's recipes. They retry until there's a leader, however long that takes.

  /** The outcome's value is the entry's path, which includes its number if it's `numbered`. */
  create(path: string, { numbered = false, leaseMs = null }: CreateOptions, onEnd: OnEnd): void {
    this.#begin({ kind: 'create', path, numbered, leaseMs }, onEnd);
  }

  remove(path: string, onEnd: OnEnd): void {
    this.#begin({ kind: 'remove', path }, onEnd);
  }

  /** Calls back with the entry, or with null if there is none or the call was refused. */
  read(path: string, onEnd: (entry: EntryView | null) => void): void {
    this.#begin({ kind: 'read', path }, (outcome) => onEnd(entryIn(outcome)));
  }

  /** Calls back once, as soon as the entry's version differs from this one. A missing entry has version 0. */
  watch(path: string, version: number, onChange: () => void): Cancel {
    const watch = () => this.#begin({ kind: 'watch', path, version }, onOutcome);
    const onOutcome = (outcome: Outcome) => {
      if (isOk(outcome)) onChange();
      else cancel = this.#after(RETRY_MS, () => (cancel = watch()));
    };
    let cancel = watch();
    return () => cancel();
  }

  /** Removes all ephemeral entries of this client, including those that it's still creating. */
  closeSession(): void {
    this.#begin({ kind: 'closeSession' }, () => {});
  }

  /** Calls back if the leader has heard from this node, which renews its leases. It isn't retried. */
  ping(onHeard: () => void): void {
    const { rpc, knownLeader } = this.#options;
    const leader = knownLeader();
    if (leader === null) return;
    rpc.call(leader, 'request', { number: 0, operation: { kind: 'read', path: '/' } }, ({ reply }) => {
      if (reply?.ok) onHeard();
    });
  }

  /** Returns a function that cancels a read or a watch. A write can't be cancelled. */
  #begin(operation: StoreOperation, onEnd: OnEnd, timeoutMs?: Milliseconds): Cancel {
    const { host } = this.#options;
    const refusalReason = this.#reasonToRefuse(operation);
    if (refusalReason !== null) return host.after(0, () => onEnd(refusal(refusalReason)));
    // The caller may change its object while the call waits.
    const copy = copyJson(operation as Json) as StoreOperation;
    const call: Call = { operation: copy, onEnd, number: 0, unansweredAttempts: 0, cancelTimeout: () => {} };
    const giveUp = () => this.#end(call, call.unansweredAttempts > 0 ? { unknown: true } : refusal('no-leader'));
    if (timeoutMs !== undefined) call.cancelTimeout = this.#after(timeoutMs, giveUp);
    this.#calls.add(call);
    if (isWrite(copy)) {
      this.#writeNext();
      return () => {};
    }
    // Reads have no effect, so they needn't wait for each other.
    host.after(0, () => this.#attempt(call));
    return () => this.#calls.delete(call);
  }

  #reasonToRefuse(operation: StoreOperation): RefusalReason | null {
    if (this.#calls.size >= MAX_OPEN_CALLS) return 'busy';
    if ('path' in operation && !isPath(operation.path)) return 'bad-path';
    // The leader would take a request that fails its schema for garbage, and stop listening to this node.
    return v.is(operationSchema, operation) ? null : 'bad-value';
  }

  /** Starts the oldest open write, unless it has begun. */
  #writeNext(): void {
    const call = [...this.#calls].find(({ operation }) => isWrite(operation));
    if (call === undefined || call.number > 0) return;
    this.#lastWriteNumber += 1;
    call.number = this.#lastWriteNumber;
    this.#options.host.after(0, () => this.#attempt(call));
  }

  #attempt(call: Call): void {
    if (!this.#calls.has(call)) return;
    const { host, rpc, members, knownLeader } = this.#options;
    const { number, operation } = call;
    const to = this.#leaderHint ?? knownLeader() ?? members[Math.floor(host.random() * members.length)]!;
    this.#leaderHint = null;
    let isWaiting = true;
    const retryIn = (ms: Milliseconds) => {
      if (isWaiting) this.#after(ms, () => this.#attempt(call));
      isWaiting = false;
    };
    const onReply = ({ reply, leader }: BodyOf<'request reply'>) => {
      call.unansweredAttempts -= 1;
      if (reply !== null && isReplyTo(operation, reply)) return this.#end(call, reply);
      this.#leaderHint = members.find((id) => id === leader && id !== to) ?? null;
      retryIn(this.#leaderHint === null ? RETRY_MS : REDIRECT_MS);
    };
    call.unansweredAttempts += 1;
    this.#after(ATTEMPT_TIMEOUT_MS, () => retryIn(REDIRECT_MS));
    rpc.call(to, 'request', { number, operation }, onReply);
  }

  #end(call: Call, outcome: Outcome): void {
    if (!this.#calls.delete(call)) return;
    call.cancelTimeout();
    this.#writeNext();
    call.onEnd(outcome);
  }

  /** A timer that is stretched by the same factor as Raft's timeouts. */
  #after(delayMs: Milliseconds, callback: () => void): Cancel {
    const { host, slowdown } = this.#options;
    return host.after(delayMs * slowdown(), callback);
  }
}

const entryViewSchema = v.nullable(
  v.object({
    value: jsonSchema,
    version: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
    children: v.array(v.string()),
  }),
);

/** Whether a reply fits this operation. Callers rely on the type of its value, and the leader may be Byzantine. */
function isReplyTo({ kind }: StoreOperation, reply: StoreReply): boolean {
  if (!reply.ok) return true;
  if (kind === 'read') return v.is(entryViewSchema, reply.value);
  if (kind === 'create') return isPath(reply.value);
  return kind === 'fencedWrite' ? Number.isSafeInteger(reply.value) : reply.value === null;
}

/** The entry that a read has found. Null if there is none, or if the call has failed. */
export const entryIn = (outcome: Outcome): EntryView | null =>
  isOk(outcome) ? (outcome.value as unknown as EntryView | null) : null;
