import * as v from 'valibot';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { copyJson, jsonSchema } from '../../node/wire/schema.ts';
import { raftOver, type ReconfigurableRaft } from '../raft/reconfigurable-raft.ts';
import type { AnswerTo } from '../raft/messages.ts';
import type { ElectionState } from '../raft/notes.ts';
import {
  isDone,
  isPath,
  isValue,
  keyPath,
  numberedPath,
  refusal,
  UNKNOWN,
  type KvOutcome,
  type RefusalReason,
  type Reply,
  type StoreOperation,
} from './commands.ts';
import { Holdings } from './holdings.ts';
import { Tree, WRITE_WINDOW, type EntryView } from './tree.ts';

export type OnEnd = (outcome: KvOutcome) => void;

/** How long a call may take: enough for two elections in a row, and for the calls that had to wait for them. */
export const TIMEOUT_MS: Milliseconds = 5_000;

/** How many calls may be open at once. It stops a loop that somebody has typed into the console. */
export const MAX_OPEN = 256;

/** Without an answer by then, a message was lost or the leader is gone. */
const ATTEMPT_MS: Milliseconds = 400;

/** The delay before a retry, if the node that was asked knew no leader. */
const RETRY_MS: Milliseconds = 100;

/** The delay before a retry at the node that was named as the leader. */
const REDIRECT_MS: Milliseconds = 5;

/** By default, how long an ephemeral entry outlives its silent node. */
export const LEASE_MS: Milliseconds = 3_000;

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
  /**
   * The write's sequence number, for deduplication. It's 0 for reads, and for writes that still wait for earlier ones.
   */
  number: number;
  /** How many attempts have had no answer, and so may still take effect. */
  unsettled: number;
  cancel: Cancel;
}

/**
 * A node's calls to the tree that its class shares. Its writes go one after another, each with a number, so that it
 * takes effect only once. Each `onEnd` is called once, after the call has returned.
 */
export class Kv implements Protocol<never> {
  readonly stateMachine: Tree;
  readonly tree = treeOver(this, false);
  /** The same calls without a timeout: they retry until there's a leader. */
  readonly patientTree = treeOver(this, true);
  isDeclaredDead: () => boolean = () => false;
  readonly host: Host<never>;
  private readonly raft: ReconfigurableRaft;
  private readonly calls = new Set<Call>();
  private lastWriteNumber = 0;
  /** The leader, according to the node that was asked last. */
  private leaderHint: NodeId | null = null;

  constructor(host: Host<never>, machine: Tree, raft: ReconfigurableRaft) {
    this.host = host;
    this.stateMachine = machine;
    this.raft = raft;
    new Holdings(machine, host);
  }

  start(): void {}

  receive(): void {}

  get(key: string, onEnd: OnEnd): void {
    this.do({ kind: 'look', path: keyPath(key) }, (end) =>
      onEnd(isDone(end) ? { ok: true, value: lookOf(end)?.value ?? null } : end),
    );
  }

  put(key: string, value: Json, onEnd: OnEnd): void {
    this.do({ kind: 'put', path: keyPath(key), value }, onEnd);
  }

  /** Compare-and-set: writes `to` only if the key holds `from`. Null stands for a missing key. */
  cas(key: string, from: Json, to: Json, onEnd: OnEnd): void {
    this.do({ kind: 'put', path: keyPath(key), value: to, from }, onEnd);
  }

  delete(key: string, onEnd: OnEnd): void {
    this.put(key, null, onEnd);
  }

  /**
   * @param isPatient retries until it's done, however long that takes
   * @returns a function that cancels a read. A write can't be cancelled
   */
  do(operation: StoreOperation, onEnd: OnEnd, isPatient = false): Cancel {
    const refusalReason = this.reasonToRefuse(operation, isPatient);
    if (refusalReason !== null) return this.host.after(0, () => onEnd(refusal(refusalReason)));
    // The caller may change its object while the call waits.
    const copy = copyJson(operation as Json) as StoreOperation;
    const call: Call = { operation: copy, onEnd, number: 0, unsettled: 0, cancel: () => {} };
    const giveUp = () => this.end(call, call.unsettled > 0 ? UNKNOWN : refusal('no-leader'));
    if (!isPatient) call.cancel = this.after(TIMEOUT_MS, giveUp);
    this.calls.add(call);
    if (copy.kind !== 'look') {
      this.writeNext();
      return () => {};
    }
    // Reads have no effect, so they needn't wait for each other.
    this.host.after(0, () => this.attempt(call));
    return () => this.calls.delete(call);
  }

  private reasonToRefuse(operation: StoreOperation, isPatient: boolean): RefusalReason | null {
    if (this.calls.size >= MAX_OPEN) return 'busy';
    if (!isPatient && operation.kind !== 'look' && this.isDeclaredDead()) return 'declared-dead';
    const path = 'path' in operation ? operation.path : '/';
    const isNumbered = operation.kind === 'create' && operation.numbered;
    if (!isPath(isNumbered && typeof path === 'string' ? numberedPath(path, 0) : path))
      return String(path).startsWith('/kv/') ? 'bad-key' : 'bad-path';
    const values = 'value' in operation ? [operation.value, 'from' in operation ? operation.from : null] : [];
    return values.every((value) => isValue(value)) ? null : 'bad-value';
  }

  /** Starts the oldest write, unless it has begun. */
  private writeNext(): void {
    const call = [...this.calls].find(({ operation }) => operation.kind !== 'look');
    if (call === undefined || call.number > 0) return;
    call.number = this.lastWriteNumber += 1;
    this.host.after(0, () => this.attempt(call));
  }

  private attempt(call: Call): void {
    if (!this.calls.has(call)) return;
    const { host, raft, leaderHint } = this;
    const all = [host.self, ...host.neighbours()];
    const to = leaderHint ?? raft.leader ?? all[Math.floor(host.random() * all.length)]!;
    this.leaderHint = null;
    let isWaiting = true;
    const retryIn = (ms: Milliseconds) => {
      if (isWaiting) this.after(ms, () => this.attempt(call));
      isWaiting = false;
    };
    const answered = ({ reply, leader }: AnswerTo<'command'>) => {
      call.unsettled -= 1;
      if (reply !== null && isReplyTo(operation, reply)) return this.end(call, outcomeOf(reply));
      // A reply of the wrong kind means that somebody forged a write with this number. Skip far ahead, and retry.
      if (reply !== null && number > 0 && number === call.number && this.calls.has(call))
        call.number = this.lastWriteNumber += WRITE_WINDOW;
      this.leaderHint = leader === to ? null : leader;
      retryIn(this.leaderHint === null ? RETRY_MS : REDIRECT_MS);
    };
    call.unsettled += 1;
    this.after(ATTEMPT_MS, () => retryIn(REDIRECT_MS));
    const { number, operation } = call;
    raft.questions.ask(to, { what: 'command', number, operation }, answered, TIMEOUT_MS * raft.slowness);
  }

  private end(call: Call, outcome: KvOutcome): void {
    if (!this.calls.delete(call)) return;
    call.cancel();
    this.writeNext();
    call.onEnd(outcome);
  }

  /** A timer that is slowed down by the same factor as elections. */
  after(delay: Milliseconds, callback: () => void): Cancel {
    return this.host.after(delay * this.raft.slowness, callback);
  }
}

const lookSchema = v.nullable(
  v.object({
    value: jsonSchema,
    version: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
    children: v.array(v.string()),
  }),
);

/**
 * Whether a reply fits this operation. Callers rely on the type of its value, and an open write is never superseded.
 */
function isReplyTo({ kind }: StoreOperation, reply: Reply): boolean {
  if (!reply.ok) return reply.reason !== 'superseded';
  if (kind === 'look') return v.is(lookSchema, reply.value);
  if (kind === 'create') return isPath(reply.value);
  return kind === 'guard' ? Number.isSafeInteger(reply.value) : reply.value === null;
}

function outcomeOf(reply: Reply): KvOutcome {
  if (!reply.ok) return refusal(reply.reason);
  return reply.value === null ? { ok: true } : reply;
}

/** The entry that a `look` has found. Null if there is none, or if the call has failed. */
export const lookOf = (end: KvOutcome): EntryView | null =>
  isDone(end) ? ((end.value ?? null) as EntryView | null) : null;

export type TreeClient = ReturnType<typeof treeOver>;

function treeOver(kv: Kv, isPatient: boolean) {
  const client = {
    /** Creates an entry. The outcome's value is its path, which includes its number if it's `numbered`. */
    create(path: string, value: Json, options: CreateOptions, onEnd: OnEnd): void {
      const { ephemeral = false, numbered = false, leaseMs = LEASE_MS } = options;
      const owner = ephemeral ? `${kv.host.self}.${kv.host.incarnation}` : null;
      kv.do({ kind: 'create', path, value, owner, leaseMs, numbered }, onEnd, isPatient);
    },

    set: (path: string, value: Json, onEnd: OnEnd) => kv.do({ kind: 'set', path, value }, onEnd, isPatient),

    /** @param deep with everything under it */
    remove: (path: string, deep: boolean, onEnd: OnEnd) => kv.do({ kind: 'remove', path, deep }, onEnd, isPatient),

    /** Reads an entry. `lookOf` gets it from the outcome. */
    look: (path: string, onEnd: OnEnd) => kv.do({ kind: 'look', path }, onEnd, isPatient),

    get: (path: string, onEnd: OnEnd) => lookUpField(path, ({ value }) => value, onEnd),

    /** The outcome's value is the names of the entries directly under this one. */
    children: (path: string, onEnd: OnEnd) => lookUpField(path, ({ children }) => [...children], onEnd),

    /** Calls back once, as soon as the version differs from this one. A missing place has version 0. */
    watch(path: string, version: number, onChange: () => void): Cancel {
      const watch = () => kv.do({ kind: 'look', path, known: version }, ended, true);
      const ended = (end: KvOutcome) => {
        if (isDone(end)) onChange();
        else cancel = kv.after(RETRY_MS, () => (cancel = watch()));
      };
      let cancel = watch();
      return () => cancel();
    },

    /** Calls `onEnd` once the entry has changed, or the list of entries under it. */
    changed(path: string, onEnd: OnEnd): void {
      const watch = (end: KvOutcome) => client.watch(path, lookOf(end)?.version ?? 0, () => onEnd({ ok: true }));
      kv.do({ kind: 'look', path }, (end) => (isDone(end) ? watch(end) : onEnd(end)), true);
    },
  };

  const lookUpField = (path: string, pick: (look: EntryView) => Json, onEnd: OnEnd) =>
    client.look(path, (end) => {
      const look = lookOf(end);
      if (look !== null) onEnd({ ok: true, value: pick(look) });
      else onEnd(isDone(end) ? refusal('no-place') : end);
    });
  return client;
}

export interface RaftStore {
  readonly elections: ReconfigurableRaft;
  readonly kv: Kv;
  readonly elect: (algorithm: string) => Promise<ElectionState>;
  /** Runs a call of a person or a page. If the class has no configuration yet, this node founds one first. */
  readonly call: <End>(act: (onEnd: (end: End) => void) => void) => Promise<End>;
}

const kvOver = (tree: Tree, raft: ReconfigurableRaft): ProtocolDefinition<never, Kv> => ({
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
    const elections = node.add(raftOver(tree));
    const kv = node.add(kvOver(tree, elections));
    const call: RaftStore['call'] = <End>(act: (onEnd: (end: End) => void) => void) =>
      new Promise<End>((resolve) => {
        const end = (outcome: End) => {
          cancel();
          resolve(outcome);
        };
        // Its node may crash before the answer comes.
        const cancel = node.onEnd(() => end(UNKNOWN as End));
        // Every call may end with a refusal.
        if (!node.step(() => elections.whenKnown(() => act(end)))) end(refusal('busy') as End);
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
