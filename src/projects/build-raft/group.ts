import type { Entry, Host, Messages, Persisted, Player, Raft } from '../../services/raft/contract.ts';
import type { Random } from '../../runtime/random.ts';
import { RandomByLabel } from '../../runtime/random.ts';
import type { MessageAction } from '../../labs/action.ts';
import { VirtualTime } from '../../simulator/virtual-time.ts';
import { makeNodeId, type Milliseconds, type NodeId } from '../../vocabulary.ts';
import { checkedAnswer, checkedEntry, checkedQuestion } from './checked-messages.ts';
import type { RecordFact } from './facts.ts';

/**
 * Some nodes that run one Raft, in virtual time: their disks, their links, and whatever goes wrong. There's nothing else,
 * so a run takes a few milliseconds, and `npm run sim` tests the same Raft in a whole class.
 */

/** A message that has left. Its number says how many left before it. */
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
  /** The share of messages that get lost, and of those that are late. */
  readonly loss: number;
  readonly late: number;
  /** How many sides a node's dice have while faults last: with few, nodes often do the same at the same time. */
  readonly diceSides: number;
  readonly changes: readonly MessageAction[];
  readonly record: RecordFact;
  /** The line of somebody's code that is running. That takes long, so it's only for runs that are explained. */
  readonly lineNow: () => string | null;
  /** A node has started, for the first time or again. */
  readonly onStart: (seat: SimulatedNode) => void;
}

/** On a good network, and without faults. */
const FASTEST_MS: Milliseconds = 2;
const SPREAD_MS: Milliseconds = 20;

/** How late a message can be: by then, somebody else may lead. */
const LATE_MS: Milliseconds = 2_000;

const MAX_WRITE_MS: Milliseconds = 10;

/** For changes that somebody makes to a run. */
const DELAY_MS: Milliseconds = 1_500;
const REPEAT_AFTER_MS: Milliseconds = 300;
const RELOAD_MS: Milliseconds = 500;
const PAUSE_MS: Milliseconds = 3_000;

const linkOf = (from: NodeId, to: NodeId) => `${from} ${to}`;

export class SimulatedGroup {
  readonly time = new VirtualTime();
  readonly seats: readonly SimulatedNode[];
  readonly ids: readonly NodeId[];
  readonly messages: SentMessage[] = [];
  /** When something was cut off or healed: the links that lose everything from then on. */
  readonly cuts: { readonly at: Milliseconds; readonly links: ReadonlySet<string> }[] = [];
  /** From now on, nothing gets lost or is late. */
  isCalm = false;
  readonly options: GroupOptions;
  private readonly blocked = new Map<string, number>();
  private readonly chance: { readonly [about in 'luck' | 'speed' | 'lateness']: RandomByLabel };

  constructor(options: GroupOptions) {
    const { random, size } = options;
    this.options = options;
    // Each link has its own chance, so a message that is lost on one changes nothing on the others.
    const chance = (about: string) => new RandomByLabel(random.fork(about));
    this.chance = { luck: chance('luck'), speed: chance('speed'), lateness: chance('lateness') };
    this.ids = Array.from({ length: size }, (_, i) => makeNodeId(Uint8Array.from({ length: 10 }, () => i + 1)));
    this.seats = this.ids.map((id) => new SimulatedNode(id, this, random.fork(`node ${id}`)));
  }

  start(): void {
    for (const seat of this.seats) seat.start();
  }

  seat(id: NodeId): SimulatedNode {
    return this.seats[this.ids.indexOf(id)]!;
  }

  /** Nothing gets through on these links, for that long. @returns a function that ends it earlier */
  block(links: readonly (readonly [from: NodeId, to: NodeId])[], forMs: Milliseconds): () => void {
    const keys = links.map(([from, to]) => linkOf(from, to));
    for (const key of keys) this.blocked.set(key, (this.blocked.get(key) ?? 0) + 1);
    this.noteCuts();
    let isOver = false;
    const end = () => {
      if (isOver) return;
      isOver = true;
      for (const key of keys) {
        const left = (this.blocked.get(key) ?? 0) - 1;
        if (left > 0) this.blocked.set(key, left);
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
    for (const seat of this.seats) {
      seat.resume();
      seat.start();
    }
  }

  private noteCuts(): void {
    this.cuts.push({ at: this.time.now(), links: new Set(this.blocked.keys()) });
  }

  /** Takes a message on its way. */
  carry(from: NodeId, to: NodeId, type: SentMessage['type'], isYes: boolean | null, deliver: () => boolean): void {
    const { loss, late, changes } = this.options;
    const link = linkOf(from, to);
    const [luck, speed, lateness] = [this.chance.luck, this.chance.speed, this.chance.lateness].map((one) =>
      one.next(link),
    ) as [number, number, number];
    const now = this.time.now();
    const usual = now + FASTEST_MS + SPREAD_MS * speed;
    const isLost = this.blocked.has(link) || (!this.isCalm && luck < loss);
    const isLate = !this.isCalm && luck < loss + late;
    const number = this.messages.length;
    const message: SentMessage = { number, from, to, type, isYes, sentAt: now, arrivesAt: null };
    this.messages.push(message);
    let arrivals = isLost ? [] : [isLate ? usual + LATE_MS * lateness ** 2 : usual];
    for (const change of changes) {
      if (change.message !== number) continue;
      if (change.does === 'lose') arrivals = [];
      if (change.does === 'deliver') arrivals = [usual];
      if (change.does === 'delay') arrivals = arrivals.map((at) => at + DELAY_MS);
      if (change.does === 'repeat') arrivals = arrivals.flatMap((at) => [at, at + REPEAT_AFTER_MS]);
      if ('node' in change && change.node === 'sender') this.time.after(0, () => this.strike(from, change.does));
      if ('node' in change && change.node === 'receiver')
        for (const at of arrivals) this.time.at(at, () => this.strike(to, change.does));
    }
    const isDelivered = changes.some((change) => change.message === number && change.does === 'deliver');
    for (const at of arrivals)
      this.time.at(at, () => {
        // The link may have been cut in the meantime.
        if ((isDelivered || !this.blocked.has(link)) && deliver()) message.arrivesAt ??= at;
      });
  }

  private strike(id: NodeId, does: MessageAction['does']): void {
    if (does === 'reload') this.seat(id).crash(RELOAD_MS);
    else this.seat(id).pause(PAUSE_MS);
  }
}

type Answered = (body: never) => void;

/** What a node has written, and when that is durable. */
interface DiskWrite {
  readonly at: Milliseconds;
  readonly state: Partial<Persisted>;
}

/** One node, with its computer. */
export class SimulatedNode {
  readonly id: NodeId;
  state: 'up' | 'paused' | 'down' = 'down';
  private readonly group: SimulatedGroup;
  private readonly random: Random;
  private incarnation = 0;
  private handlers: Player = {};
  /** In order. The first one is durable. */
  private writes: DiskWrite[] = [{ at: 0, state: {} }];
  /** The callbacks that wait until the node is no longer paused. */
  private backlog: (() => void)[] = [];
  private questions = 0;
  private readonly open = new Map<number, Answered>();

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

  /** It forgets everything but its disk. What is still being written may be lost, too. */
  crash(forMs: Milliseconds): void {
    if (this.state === 'down') return;
    const { group, writes } = this;
    this.state = 'down';
    this.backlog = [];
    this.open.clear();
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
    const question = (this.questions += 1);
    const checked = checkedQuestion(type, body);
    this.open.set(question, onAnswer as Answered);
    const [incarnation, other, line] = [this.incarnation, group.seat(to), group.options.lineNow()];
    if (!other) throw new Error(`You can’t ask ‘${to}’: it isn’t in your group.`);
    const askedAt = group.time.now();
    const receiveReply = (answer: Messages[M][1]) => {
      if (incarnation !== this.incarnation || this.state === 'down') return false;
      this.inThisIncarnation(() => {
        const onReply = this.open.get(question);
        this.open.delete(question);
        if (onReply && type === 'append' && !(answer as Messages['append'][1]).yes)
          group.options.record(id, { kind: 'is refused', by: to, prevIndex: (checked as Append).prevIndex, askedAt });
        onReply?.(answer as never);
      })();
      return true;
    };
    if (to === id) return void group.time.after(0, () => other.receiveRequest(id, type, checked, receiveReply));
    this.whenDurable(() => {
      if (type === 'vote') group.options.record(id, { kind: 'votes', term: (body as Vote).term, for: id }, line);
      if (type === 'append') group.options.record(id, { kind: 'leads', to, ...(checked as Append) }, line);
      group.carry(id, to, type, null, () => other.receiveRequest(id, type, checked, receiveReply));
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
      const checked = checkedAnswer(type, result);
      const line = group.options.lineNow();
      if (from === id) return void reply(checked);
      this.whenDurable(() => {
        const isYes = 'yes' in checked ? checked.yes : checked.done;
        if (type === 'vote' && isYes)
          group.options.record(id, { kind: 'votes', term: (body as Vote).term, for: from }, line);
        group.carry(id, from, `${type}-answer`, isYes, () => reply(checked));
      });
    };
    this.inThisIncarnation(() => this.handlers[type]?.(from, ownCopy(body) as never, answer))();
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
    const persisted = keptCopy(this.writes.at(-1)!.state);
    return {
      self: id,
      group: ids,
      others: ids.filter((other) => other !== id),
      persisted,
      random: () => (group.isCalm ? random.next() : random.below(options.diceSides) / options.diceSides),
      monotonic: time.now,
      after: (ms, callback) => {
        if (!(ms >= 0)) throw new RangeError(`host.after can’t wait for ${ms} ms.`);
        // A pause may keep it until later. Even then, it can be cancelled.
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
        const now = { ...state, ...changes, ...(changes.log && { log: changes.log.map(checkedEntry) }) };
        Object.assign(persisted, changes);
        const durableAt = Math.max(at, time.now() + MAX_WRITE_MS * random.next());
        this.writes = [
          ...this.writes.filter((one, i, all) => (all[i + 1]?.at ?? Infinity) > time.now()),
          { at: durableAt, state: now },
        ];
        if (changes.log) options.record(id, { kind: 'saves', log: now.log! }, options.lineNow());
      },
      ask: (to, type, body, onAnswer) => this.ask(to, type, body, onAnswer),
      report: ({ applied: index, command = '' }) => {
        if (index === undefined) return;
        if (!Number.isInteger(index) || !/^.+\/\d+$/.test(command))
          throw new Error(
            'Report an entry like this: host.report({ applied: index, command: `${client}/${number}` }).',
          );
        options.record(id, { kind: 'applies', index, command }, options.lineNow());
      },
    };
  }
}

type Vote = Messages['vote'][0];
type Append = Messages['append'][0];

const copyOf = ({ term, command }: Entry): Entry => ({ term, command: { ...command } });

/** Each node may change what it has received. */
const ownCopy = <Body extends object>(body: Body): Body =>
  'entries' in body ? { ...body, entries: (body as unknown as Append).entries.map(copyOf) } : { ...body };

const keptCopy = (kept: Partial<Persisted>): Partial<Persisted> =>
  kept.log ? { ...kept, log: kept.log.map(copyOf) } : { ...kept };
