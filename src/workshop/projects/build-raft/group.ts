import type { Entry, Host, Messages, Persisted, Player, Raft } from '../../../protocols/raft/contract.ts';
import type { Random } from '../../../node/runtime/random.ts';
import { RandomByLabel } from '../../../node/runtime/random.ts';
import type { MessageAction } from '../../../lesson/lab-kit/action.ts';
import { arrivalsWith, faultsAt, nodeFaultsOf } from '../../../simulator/steered-message.ts';
import { VirtualTime } from '../../../simulator/virtual-time.ts';
import { makeNodeId, type Milliseconds, type NodeId } from '../../../node/vocabulary.ts';
import type { RecordFact } from './facts.ts';

/**
 * Some nodes that run one Raft, in virtual time: their disks, their links, and whatever goes wrong. There's nothing else,
 * so a run takes a few milliseconds, and `npm run sim` tests the same Raft in a whole class.
 */

/** A message that has left its sender. Messages are numbered from 0, in the order in which they left. */
export interface SentMessage {
  readonly number: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: `${keyof Messages}${'' | '-answer'}`;
  /** Null for a question. */
  readonly isYes: boolean | null;
  readonly sentAt: Milliseconds;
  /** Null if it was lost. */
  arrivesAt: Milliseconds | null;
}

export interface GroupOptions {
  readonly size: number;
  readonly raft: Raft;
  readonly random: Random;
  /** The share of messages that get lost, and the share that arrive late. */
  readonly loss: number;
  readonly late: number;
  /**
   * How many different values `host.random` returns while faults last. With few values, nodes often time out together.
   */
  readonly diceSides: number;
  /** Faults that a person has added to single messages of this run. */
  readonly changes: readonly MessageAction[];
  readonly record: RecordFact;
  /**
   * Returns the line of the student's code that is running, such as `raft.ts:57`. Finding the line is slow, so it's
   * only done when a failed run is replayed to show to the student. In all other runs, this returns null.
   */
  readonly lineNow: () => string | null;
  /** A node has started, for the first time or again. */
  readonly onStart: (node: SimulatedNode) => void;
}

/** A message's latency without faults is `FASTEST_MS`, plus a random share of `SPREAD_MS`. */
const FASTEST_MS: Milliseconds = 2;
const SPREAD_MS: Milliseconds = 20;

/** The longest extra delay of a late message. It's long enough for another leader to be elected in the meantime. */
const LATE_MS: Milliseconds = 2_000;

const MAX_WRITE_MS: Milliseconds = 10;

const linkOf = (from: NodeId, to: NodeId) => `${from} ${to}`;

export class SimulatedGroup {
  readonly time = new VirtualTime();
  readonly nodes: readonly SimulatedNode[];
  readonly ids: readonly NodeId[];
  readonly messages: SentMessage[] = [];
  /** When something was cut off or healed: the links that lose everything from then on. */
  readonly cuts: { readonly at: Milliseconds; readonly links: ReadonlySet<string> }[] = [];
  /** Once this is true, no message gets lost or is late. */
  isCalm = false;
  readonly options: GroupOptions;
  /** For each blocked link, how many faults block it. */
  private readonly blocked = new Map<string, number>();
  private readonly draws: { readonly [about in 'fault' | 'latency' | 'lateness']: RandomByLabel };

  constructor(options: GroupOptions) {
    const { random, size } = options;
    this.options = options;
    // Each link has its own generators, so a message that is lost on one link changes nothing on the others. The labels
    // seed the generators, so renaming them would change every run.
    const perLink = (label: string) => new RandomByLabel(random.fork(label));
    this.draws = { fault: perLink('luck'), latency: perLink('speed'), lateness: perLink('lateness') };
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
    const keys = links.map(([from, to]) => linkOf(from, to));
    for (const key of keys) this.blocked.set(key, (this.blocked.get(key) ?? 0) + 1);
    this.noteCuts();
    let isOver = false;
    const end = () => {
      if (isOver) return;
      isOver = true;
      for (const key of keys) {
        const remainingBlocks = (this.blocked.get(key) ?? 0) - 1;
        if (remainingBlocks > 0) this.blocked.set(key, remainingBlocks);
        else this.blocked.delete(key);
      }
      this.noteCuts();
    };
    this.time.after(forMs, end);
    return end;
  }

  /** Ends all faults. */
  heal(): void {
    this.isCalm = true;
    this.blocked.clear();
    this.noteCuts();
    for (const node of this.nodes) {
      node.resume();
      node.start();
    }
  }

  private noteCuts(): void {
    this.cuts.push({ at: this.time.now(), links: new Set(this.blocked.keys()) });
  }

  /** Delivers a message after a random delay, or loses it. `deliver` returns false if the receiver is down. */
  carry(from: NodeId, to: NodeId, type: SentMessage['type'], isYes: boolean | null, deliver: () => boolean): void {
    const { loss, late, changes } = this.options;
    const link = linkOf(from, to);
    const faultDraw = this.draws.fault.next(link);
    const latencyDraw = this.draws.latency.next(link);
    const latenessDraw = this.draws.lateness.next(link);
    const now = this.time.now();
    const number = this.messages.length;
    const message: SentMessage = { number, from, to, type, isYes, sentAt: now, arrivesAt: null };
    this.messages.push(message);
    const faults = faultsAt(number, changes);
    // A message also counts as lost if it was too late, or met a cut on its way. So `deliver` overrides both.
    const isDelivered = faults.some((fault) => fault.do === 'deliver');
    const isLost = this.blocked.has(link) || (!this.isCalm && faultDraw < loss);
    const isLate = !isDelivered && !this.isCalm && faultDraw < loss + late;
    const unlostAt = now + FASTEST_MS + SPREAD_MS * latencyDraw;
    const arrivals = isLost ? [] : [isLate ? unlostAt + LATE_MS * latenessDraw ** 2 : unlostAt];
    this.injectAt('sender', from, faults);
    for (const at of arrivalsWith(faults, { arrivals, unlostAt, isStream: false }))
      this.time.at(at, () => {
        // The link may have been cut in the meantime.
        const hasArrived = (isDelivered || !this.blocked.has(link)) && deliver();
        if (!hasArrived || message.arrivesAt !== null) return;
        message.arrivesAt = at;
        this.injectAt('receiver', to, faults);
      });
  }

  /** Crashes or pauses one end of a message if its faults say so, once the node has finished its step. */
  private injectAt(end: 'sender' | 'receiver', id: NodeId, faults: readonly MessageAction[]): void {
    // Nearly all messages have no faults, and grading carries very many.
    if (faults.length === 0) return;
    const node = this.node(id);
    for (const fault of nodeFaultsOf(faults, end))
      this.time.after(0, () => (fault.do === 'crash' ? node.crash(fault.forMs) : node.pause(fault.ms)));
  }
}

type OnAnswer = (body: never) => void;

/** What a node has written, and when that is durable. */
interface DiskWrite {
  readonly at: Milliseconds;
  readonly state: Partial<Persisted>;
}

/** One node, with its computer. It trusts its Raft's calls: `student-code/raft/calls.ts` has checked a student's. */
export class SimulatedNode {
  readonly id: NodeId;
  state: 'up' | 'paused' | 'down' = 'down';
  private readonly group: SimulatedGroup;
  private readonly random: Random;
  private incarnation = 0;
  private handlers: Player = {};
  /** The disk's states after each recent write, oldest first. The first one is durable. */
  private writes: DiskWrite[] = [{ at: 0, state: {} }];
  /** The callbacks that wait until the node is no longer paused. */
  private backlog: (() => void)[] = [];
  private questionCount = 0;
  private readonly openQuestions = new Map<number, OnAnswer>();

  constructor(id: NodeId, group: SimulatedGroup, random: Random) {
    this.id = id;
    this.group = group;
    this.random = random;
  }

  start(): void {
    if (this.state !== 'down') return;
    const { group, incarnation } = this;
    this.state = 'up';
    this.incarnation += 1;
    if (incarnation > 0) group.options.record(this.id, { kind: 'restarts' });
    this.handlers = group.options.raft(this.host());
    this.handlers.start?.();
    group.options.onStart(this);
  }

  /** The node forgets everything but its disk. Writes that aren't durable yet may be lost, too. */
  crash(forMs: Milliseconds): void {
    if (this.state === 'down') return;
    const { group, writes } = this;
    this.state = 'down';
    this.backlog = [];
    this.openQuestions.clear();
    const durable = writes.filter(({ at }) => at <= group.time.now()).length;
    const { state } = writes[durable - 1 + this.random.below(writes.length - durable + 1)]!;
    this.writes = [{ at: 0, state }];
    group.options.record(this.id, { kind: 'crashes' });
    group.time.after(forMs, () => this.start());
  }

  pause(forMs: Milliseconds): void {
    if (this.state !== 'up') return;
    this.state = 'paused';
    this.group.options.record(this.id, { kind: 'pauses' });
    this.group.time.after(forMs, () => this.resume());
  }

  resume(): void {
    if (this.state !== 'paused') return;
    this.state = 'up';
    this.group.options.record(this.id, { kind: 'resumes' });
    for (const act of this.backlog.splice(0)) this.inThisIncarnation(act)();
  }

  /** Asks a node, which may be this one. */
  ask<M extends keyof Messages>(
    to: NodeId,
    type: M,
    body: Messages[M][0],
    onAnswer: (answer: Messages[M][1]) => void,
  ): void {
    const { group, id } = this;
    const question = (this.questionCount += 1);
    this.openQuestions.set(question, onAnswer as OnAnswer);
    const [incarnation, other, line] = [this.incarnation, group.node(to), group.options.lineNow()];
    const askedAt = group.time.now();
    const receiveReply = (answer: Messages[M][1]) => {
      if (incarnation !== this.incarnation || this.state === 'down') return false;
      this.inThisIncarnation(() => {
        const onReply = this.openQuestions.get(question);
        this.openQuestions.delete(question);
        if (onReply && type === 'append' && !(answer as Messages['append'][1]).yes)
          group.options.record(id, { kind: 'is refused', by: to, prevIndex: (body as Append).prevIndex, askedAt });
        onReply?.(answer as never);
      })();
      return true;
    };
    if (to === id) return void group.time.after(0, () => other.receiveRequest(id, type, body, receiveReply));
    this.whenDurable(() => {
      if (type === 'vote') group.options.record(id, { kind: 'votes', term: (body as Vote).term, for: id }, line);
      if (type === 'append') group.options.record(id, { kind: 'leads', to, ...(body as Append) }, line);
      group.carry(id, to, type, null, () => other.receiveRequest(id, type, body, receiveReply));
    });
  }

  /** @returns false if the node is down */
  private receiveRequest<M extends keyof Messages>(
    from: NodeId,
    type: M,
    body: Messages[M][0],
    reply: (answer: Messages[M][1]) => boolean,
  ): boolean {
    if (this.state === 'down') return false;
    const { group, id } = this;
    const answer = (result: Messages[M][1]) => {
      const line = group.options.lineNow();
      if (from === id) return void reply(result);
      this.whenDurable(() => {
        const isYes = 'yes' in result ? result.yes : result.done;
        if (type === 'vote' && isYes)
          group.options.record(id, { kind: 'votes', term: (body as Vote).term, for: from }, line);
        group.carry(id, from, `${type}-answer`, isYes, () => reply(result));
      });
    };
    this.inThisIncarnation(() => this.handlers[type]?.(from, copyOfBody(body) as never, answer))();
    return true;
  }

  /** Wraps a callback, which then waits for the end of a pause, and is dropped after a crash. */
  inThisIncarnation(act: () => void): () => void {
    const { incarnation } = this;
    return () => {
      if (incarnation !== this.incarnation || this.state === 'down') return;
      if (this.state === 'paused') this.backlog.push(act);
      else act();
    };
  }

  /** Messages leave when everything that was stored before is durable. */
  private whenDurable(send: () => void): void {
    const { incarnation } = this;
    const { time } = this.group;
    const { at } = this.writes.at(-1)!;
    if (at <= time.now()) send();
    else
      time.at(at, () => {
        if (incarnation === this.incarnation && this.state !== 'down') send();
      });
  }

  private host(): Host {
    const { group, id, random } = this;
    const { ids, time, options } = group;
    const persisted = copyOfPersisted(this.writes.at(-1)!.state);
    return {
      self: id,
      group: ids,
      others: ids.filter((other) => other !== id),
      persisted,
      random: () => (group.isCalm ? random.next() : random.below(options.diceSides) / options.diceSides),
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
        const { at, state } = this.writes.at(-1)!;
        const newState = { ...state, ...changes, ...(changes.log && { log: [...changes.log] }) };
        Object.assign(persisted, changes);
        const durableAt = Math.max(at, time.now() + MAX_WRITE_MS * random.next());
        this.writes = [
          ...this.writes.filter((_, i, all) => (all[i + 1]?.at ?? Infinity) > time.now()),
          { at: durableAt, state: newState },
        ];
        if (changes.log) options.record(id, { kind: 'saves', log: newState.log! }, options.lineNow());
      },
      ask: (to, type, body, onAnswer) => this.ask(to, type, body, onAnswer),
      report: ({ applied: index, command = '' }) => {
        if (index === undefined) return;
        options.record(id, { kind: 'applies', index, command }, options.lineNow());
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
