import type { Entry, Host, Messages, Persisted, Player, Raft } from '../../../protocols/raft/contract.ts';
import type { Random } from '../../../node/runtime/random.ts';
import { RandomByLabel } from '../../../node/runtime/random.ts';
import type { MessageAction } from '../../../lesson/lab-kit/action.ts';
import { arrivalsWithFaults, faultsAimedAt, nodeFaultsOf } from '../../../simulator/steered-message.ts';
import { VirtualTime } from '../../../simulator/virtual-time.ts';
import { makeNodeId, type Milliseconds, type NodeId } from '../../../node/vocabulary.ts';
import type { RecordFact } from './facts.ts';

/**
 * A small deterministic simulator for a student's Raft: a few nodes in virtual time, with their disks, their links and
 * their faults. It's much lighter than the simulator of whole classes in `src/simulator/`, so a run takes a few
 * milliseconds.
 */

/** A message that has left its sender. Messages are numbered from 0, in the order in which they left. */
export interface RaftMessage {
  readonly number: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** A request (`vote`, `append` or `command`), or its answer. `Messages[type]` is [request's body, answer's body]. */
  readonly type: `${keyof Messages}${'' | '-answer'}`;
  /** Whether an answer grants the vote, accepts the entries, or says that the command is done. Null for a request. */
  readonly isYes: boolean | null;
  readonly sentAt: Milliseconds;
  /** Null if it was lost. */
  arrivesAt: Milliseconds | null;
}

export interface GroupOptions {
  readonly size: number;
  readonly raft: Raft;
  readonly random: Random;
  /** The share of messages that get lost, and the share that arrive late, from 0 to 1. */
  readonly lossShare: number;
  readonly lateShare: number;
  /** How many different values `host.random` returns while faults last. With few, nodes often time out together. */
  readonly randomValueCount: number;
  /** Faults that a person has aimed at single messages of this run, such as 'lose message 3' or 'crash its sender'. */
  readonly messageFaults: readonly MessageAction[];
  /** Called with every observable event of the run, such as a vote or a crash. */
  readonly record: RecordFact;
  /**
   * Returns the line of the student's code that is running, such as `raft.ts:57`. Finding the line is slow, so this
   * returns null unless a failed run is being replayed for the student.
   */
  readonly currentSourceLine: () => string | null;
  /** A node has started, for the first time or again. */
  readonly onStart: (node: SimulatedNode) => void;
}

const MIN_LATENCY_MS: Milliseconds = 2;
const LATENCY_SPREAD_MS: Milliseconds = 20;

/** The longest extra delay of a late message. It's long enough for another leader to be elected in the meantime. */
const MAX_EXTRA_DELAY_MS: Milliseconds = 2_000;

/** The longest time that a write takes to become durable. */
const MAX_WRITE_MS: Milliseconds = 10;

const linkKeyOf = (from: NodeId, to: NodeId) => `${from} ${to}`;

export class SimulatedGroup {
  readonly time = new VirtualTime();
  readonly nodes: readonly SimulatedNode[];
  readonly ids: readonly NodeId[];
  readonly messages: RaftMessage[] = [];
  /** After each partition and each healing: the keys of all links that lose every message from then on. */
  readonly cutHistory: { readonly at: Milliseconds; readonly links: ReadonlySet<string> }[] = [];
  /** Once this is true, no new faults begin, and no message is lost or delayed by chance. */
  injectsNoMoreFaults = false;
  readonly options: GroupOptions;
  /** For each blocked link, how many faults block it. */
  readonly #blockCounts = new Map<string, number>();
  readonly #randomByLink: { readonly [purpose in 'fault' | 'latency' | 'lateness']: RandomByLabel };

  constructor(options: GroupOptions) {
    const { random, size } = options;
    this.options = options;
    // Each link has its own generators, so a message that is lost on one link changes nothing on the others. The labels
    // seed the generators, so renaming them would change every run.
    const perLink = (label: string) => new RandomByLabel(random.fork(label));
    this.#randomByLink = { fault: perLink('luck'), latency: perLink('speed'), lateness: perLink('lateness') };
    // An id is made from ten bytes. These ids are the same in every run.
    this.ids = Array.from({ length: size }, (_, i) => makeNodeId(Uint8Array.from({ length: 10 }, () => i + 1)));
    this.nodes = this.ids.map((id) => new SimulatedNode(id, this, random.fork(`node ${id}`)));
  }

  start(): void {
    for (const node of this.nodes) node.start();
  }

  node(id: NodeId): SimulatedNode {
    return this.nodes[this.ids.indexOf(id)]!;
  }

  /** Drops all messages on these links for `forMs`. @returns a function that unblocks them earlier */
  block(links: readonly (readonly [from: NodeId, to: NodeId])[], forMs: Milliseconds): () => void {
    const keys = links.map(([from, to]) => linkKeyOf(from, to));
    for (const key of keys) this.#blockCounts.set(key, (this.#blockCounts.get(key) ?? 0) + 1);
    this.#recordCuts();
    let isUnblocked = false;
    const unblock = () => {
      if (isUnblocked) return;
      isUnblocked = true;
      for (const key of keys) {
        const remainingBlocks = (this.#blockCounts.get(key) ?? 0) - 1;
        if (remainingBlocks > 0) this.#blockCounts.set(key, remainingBlocks);
        else this.#blockCounts.delete(key);
      }
      this.#recordCuts();
    };
    this.time.after(forMs, unblock);
    return unblock;
  }

  heal(): void {
    this.injectsNoMoreFaults = true;
    this.#blockCounts.clear();
    this.#recordCuts();
    for (const node of this.nodes) {
      node.resume();
      node.start();
    }
  }

  #recordCuts(): void {
    this.cutHistory.push({ at: this.time.now(), links: new Set(this.#blockCounts.keys()) });
  }

  /** Delivers a message after a random delay, or loses it. `deliver` returns false if the receiver is down. */
  transmit(from: NodeId, to: NodeId, type: RaftMessage['type'], isYes: boolean | null, deliver: () => boolean): void {
    const { lossShare, lateShare, messageFaults } = this.options;
    const link = linkKeyOf(from, to);
    const faultDraw = this.#randomByLink.fault.next(link);
    const latencyDraw = this.#randomByLink.latency.next(link);
    const latenessDraw = this.#randomByLink.lateness.next(link);
    const now = this.time.now();
    const number = this.messages.length;
    const message: RaftMessage = { number, from, to, type, isYes, sentAt: now, arrivesAt: null };
    this.messages.push(message);
    const faults = faultsAimedAt(number, messageFaults);
    // With `deliver`, a person asks what would have happened if this message had arrived. So it must neither be late,
    // nor be lost on its way.
    const isDeliveryForced = faults.some((fault) => fault.do === 'deliver');
    const isLost = this.#blockCounts.has(link) || (!this.injectsNoMoreFaults && faultDraw < lossShare);
    const isLate = !isDeliveryForced && !this.injectsNoMoreFaults && faultDraw < lossShare + lateShare;
    // When the message would arrive without any fault.
    const intactArrival = now + MIN_LATENCY_MS + LATENCY_SPREAD_MS * latencyDraw;
    const arrivals = isLost ? [] : [isLate ? intactArrival + MAX_EXTRA_DELAY_MS * latenessDraw ** 2 : intactArrival];
    this.#injectAt('sender', from, faults);
    // The person's faults may drop, delay or repeat the arrival. None of these links is a reliable stream.
    for (const at of arrivalsWithFaults(faults, { arrivals, intactArrival, isStream: false }))
      this.time.at(at, () => {
        // The link may have been cut in the meantime.
        const hasArrived = (isDeliveryForced || !this.#blockCounts.has(link)) && deliver();
        if (!hasArrived || message.arrivesAt !== null) return;
        message.arrivesAt = at;
        this.#injectAt('receiver', to, faults);
      });
  }

  /** Crashes or pauses one end of a message if its faults say so, once the node has finished its step. */
  #injectAt(end: 'sender' | 'receiver', id: NodeId, faults: readonly MessageAction[]): void {
    // Nearly all messages have no faults, and grading carries very many.
    if (faults.length === 0) return;
    const node = this.node(id);
    for (const fault of nodeFaultsOf(faults, end))
      this.time.after(0, () => (fault.do === 'crash' ? node.crash(fault.forMs) : node.pause(fault.ms)));
  }
}

type OnAnswer = (body: never) => void;

/** The disk's whole state after one write, and when that write is durable. */
interface DiskWrite {
  readonly durableAt: Milliseconds;
  readonly state: Partial<Persisted>;
}

/**
 * One node: its Raft, its disk and its timers. It trusts the Raft's calls, because `student-code/raft/calls.ts` has
 * already checked a student's.
 */
export class SimulatedNode {
  readonly id: NodeId;
  state: 'up' | 'paused' | 'down' = 'down';
  readonly #group: SimulatedGroup;
  readonly #random: Random;
  /** How often the node has started. */
  #incarnation = 0;
  #handlers: Player = {};
  /** The disk's states after each recent write, oldest first. The first one is durable. */
  #writes: DiskWrite[] = [{ durableAt: 0, state: {} }];
  /** The callbacks that wait until the node is no longer paused. */
  #backlog: (() => void)[] = [];
  #requestCount = 0;
  readonly #openRequests = new Map<number, OnAnswer>();

  constructor(id: NodeId, group: SimulatedGroup, random: Random) {
    this.id = id;
    this.#group = group;
    this.#random = random;
  }

  start(): void {
    if (this.state !== 'down') return;
    const group = this.#group;
    const incarnation = this.#incarnation;
    this.state = 'up';
    this.#incarnation += 1;
    if (incarnation > 0) group.options.record(this.id, { kind: 'restarts' });
    this.#handlers = group.options.raft(this.#createHost());
    this.#handlers.start?.();
    group.options.onStart(this);
  }

  /** The node forgets everything but its disk. Writes that aren't durable yet may be lost, too. */
  crash(forMs: Milliseconds): void {
    if (this.state === 'down') return;
    const group = this.#group;
    const writes = this.#writes;
    this.state = 'down';
    this.#backlog = [];
    this.#openRequests.clear();
    const durableCount = writes.filter(({ durableAt }) => durableAt <= group.time.now()).length;
    // The disk keeps the last durable write, or any later one.
    const { state } = writes[durableCount - 1 + this.#random.below(writes.length - durableCount + 1)]!;
    this.#writes = [{ durableAt: 0, state }];
    group.options.record(this.id, { kind: 'crashes' });
    group.time.after(forMs, () => this.start());
  }

  pause(forMs: Milliseconds): void {
    if (this.state !== 'up') return;
    this.state = 'paused';
    this.#group.options.record(this.id, { kind: 'pauses' });
    this.#group.time.after(forMs, () => this.resume());
  }

  resume(): void {
    if (this.state !== 'paused') return;
    this.state = 'up';
    this.#group.options.record(this.id, { kind: 'resumes' });
    for (const callback of this.#backlog.splice(0)) this.inThisIncarnation(callback)();
  }

  /** Sends a request to a node, which may be this one. `onAnswer` is called at most once. */
  ask<M extends keyof Messages>(
    to: NodeId,
    type: M,
    body: Messages[M][0],
    onAnswer: (answer: Messages[M][1]) => void,
  ): void {
    const { id } = this;
    const group = this.#group;
    const requestId = (this.#requestCount += 1);
    this.#openRequests.set(requestId, onAnswer as OnAnswer);
    const [incarnation, receiver, line] = [this.#incarnation, group.node(to), group.options.currentSourceLine()];
    const askedAt = group.time.now();
    // Returns false if this node has crashed since it asked.
    const receiveReply = (answer: Messages[M][1]) => {
      if (incarnation !== this.#incarnation || this.state === 'down') return false;
      this.inThisIncarnation(() => {
        const onReply = this.#openRequests.get(requestId);
        this.#openRequests.delete(requestId);
        if (onReply && type === 'append' && !(answer as Messages['append'][1]).yes)
          group.options.record(id, {
            kind: 'is refused',
            follower: to,
            prevIndex: (body as Append).prevIndex,
            askedAt,
          });
        onReply?.(answer as never);
      })();
      return true;
    };
    if (to === id) return void group.time.after(0, () => receiver.#receiveRequest(id, type, body, receiveReply));
    this.#whenDurable(() => {
      if (type === 'vote') group.options.record(id, { kind: 'votes', term: (body as Vote).term, candidate: id }, line);
      if (type === 'append') group.options.record(id, { kind: 'leads', to, ...(body as Append) }, line);
      group.transmit(id, to, type, /* isYes */ null, () => receiver.#receiveRequest(id, type, body, receiveReply));
    });
  }

  /** @returns false if the node is down */
  #receiveRequest<M extends keyof Messages>(
    from: NodeId,
    type: M,
    body: Messages[M][0],
    reply: (answer: Messages[M][1]) => boolean,
  ): boolean {
    if (this.state === 'down') return false;
    const { id } = this;
    const group = this.#group;
    const answer = (result: Messages[M][1]) => {
      const line = group.options.currentSourceLine();
      if (from === id) return void reply(result);
      this.#whenDurable(() => {
        const isYes = 'yes' in result ? result.yes : result.done;
        if (type === 'vote' && isYes)
          group.options.record(id, { kind: 'votes', term: (body as Vote).term, candidate: from }, line);
        group.transmit(id, from, `${type}-answer`, isYes, () => reply(result));
      });
    };
    this.inThisIncarnation(() => this.#handlers[type]?.(from, copyOfBody(body) as never, answer))();
    return true;
  }

  /** Wraps a callback, which then waits for the end of a pause, and is dropped after a crash. */
  inThisIncarnation(callback: () => void): () => void {
    const incarnation = this.#incarnation;
    return () => {
      if (incarnation !== this.#incarnation || this.state === 'down') return;
      if (this.state === 'paused') this.#backlog.push(callback);
      else callback();
    };
  }

  /** Calls `send` once everything that the node has persisted so far is durable, unless it crashes first. */
  #whenDurable(send: () => void): void {
    const incarnation = this.#incarnation;
    const { time } = this.#group;
    const { durableAt } = this.#writes.at(-1)!;
    if (durableAt <= time.now()) send();
    else
      time.at(durableAt, () => {
        if (incarnation === this.#incarnation && this.state !== 'down') send();
      });
  }

  /** The host is the Raft's only access to time, randomness, the disk and the network. */
  #createHost(): Host {
    const { id } = this;
    const group = this.#group;
    const random = this.#random;
    const { ids, time, options } = group;
    const persisted = copyOfPersisted(this.#writes.at(-1)!.state);
    return {
      self: id,
      group: ids,
      others: ids.filter((other) => other !== id),
      persisted,
      random: () =>
        group.injectsNoMoreFaults ? random.next() : random.below(options.randomValueCount) / options.randomValueCount,
      monotonic: time.now,
      after: (ms, callback) => {
        // A pause may hold the callback back after its timer has fired. It can still be cancelled then.
        let isCancelled = false;
        const cancel = time.after(
          ms,
          this.inThisIncarnation(() => {
            if (!isCancelled) callback();
          }),
        );
        return () => {
          isCancelled = true;
          cancel();
        };
      },
      persist: (changes) => {
        const { durableAt: previousDurableAt, state } = this.#writes.at(-1)!;
        const newState = { ...state, ...changes, ...(changes.log && { log: [...changes.log] }) };
        Object.assign(persisted, changes);
        const durableAt = Math.max(previousDurableAt, time.now() + MAX_WRITE_MS * random.next());
        this.#writes = [
          ...this.#writes.filter((_, i, all) => (all[i + 1]?.durableAt ?? Infinity) > time.now()),
          { durableAt, state: newState },
        ];
        if (changes.log) options.record(id, { kind: 'saves', log: newState.log! }, options.currentSourceLine());
      },
      ask: (to, type, body, onAnswer) => this.ask(to, type, body, onAnswer),
      report: ({ applied: index, command = '' }) => {
        if (index === undefined) return;
        options.record(id, { kind: 'applies', index, command }, options.currentSourceLine());
      },
    };
  }
}

type Vote = Messages['vote'][0];
type Append = Messages['append'][0];

const copyOfEntry = ({ term, command }: Entry): Entry => ({ term, command: { ...command } });

/** Copies a message, because a node may change what it has received. */
const copyOfBody = <Body extends object>(body: Body): Body =>
  'entries' in body ? { ...body, entries: (body as unknown as Append).entries.map(copyOfEntry) } : { ...body };

const copyOfPersisted = (state: Partial<Persisted>): Partial<Persisted> =>
  state.log ? { ...state, log: state.log.map(copyOfEntry) } : { ...state };
