import * as v from 'valibot';
import { OpenRequests } from '../../node/runtime/asking.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import {
  passedSchema,
  type RaftReply,
  type AnswerTo,
  type Ask,
  type ElectionMessage,
  type Configuration,
  type Passed,
  type RaftRequest,
  type QuestionOf,
  type DirectMessage,
  type Status,
} from './messages.ts';

/** Each incarnation has its own range of numbers, so that it never takes an answer that was meant for an earlier one. */
const QUESTIONS_PER_INCARNATION = 2 ** 24;

/** How long a node waits for an answer: a few milliseconds for a LAN, plus the time of two writes to a slow disk. */
export const ANSWER_MS: Milliseconds = 400;

/**
 * Open questions are limited because each has a timer, and a student's Raft mustn't use up the node's timers. Further
 * questions are dropped.
 */
const MAX_OPEN_QUESTIONS = 5_000;

/** Enough for all nodes of a lecture, and for some that have left. */
const MAX_ROUTES = 256;

/** By how many later questions one can be overtaken if it takes another route. */
const MAX_OVERTAKEN = 64;

/**
 * Sends a question to one node, which may be this one, and calls back with its answer. It also keeps each node's status,
 * which comes with every message.
 */
export class Questions {
  private readonly statuses = new Map<NodeId, Status & { readonly at: Milliseconds }>();
  private readonly host: Host<ElectionMessage>;
  private readonly ownStatus: () => Status;
  private readonly receive: (from: NodeId, message: DirectMessage) => void;
  private readonly isMember: (id: NodeId) => boolean;
  /** For nodes without a link to this one: who has passed on their latest message, and the latest numbers. */
  private readonly routes = new Map<NodeId, { readonly by: NodeId; readonly numbers: readonly number[] }>();
  private readonly open = new OpenRequests<number, RaftReply>();
  private lastNumber: number;

  constructor(
    host: Host<ElectionMessage>,
    ownStatus: Questions['ownStatus'],
    receive: Questions['receive'],
    isMember: Questions['isMember'],
  ) {
    this.host = host;
    this.ownStatus = ownStatus;
    this.receive = receive;
    this.isMember = isMember;
    this.lastNumber = host.incarnation * QUESTIONS_PER_INCARNATION;
  }

  statusOf(id: NodeId): Status | undefined {
    return id === this.host.self ? this.ownStatus() : this.statuses.get(id);
  }

  silentMs(id: NodeId): Milliseconds {
    return id === this.host.self ? 0 : this.host.monotonic() - (this.statuses.get(id)?.at ?? -Infinity);
  }

  /** Without an answer in time, `onAnswer` isn't called. */
  ask<What extends RaftRequest['what']>(
    to: NodeId,
    question: QuestionOf<What>,
    onAnswer: (answer: AnswerTo<What>) => void,
    forMs: Milliseconds = ANSWER_MS,
  ): void {
    if (this.open.size >= MAX_OPEN_QUESTIONS) return;
    const number = (this.lastNumber += 1);
    const cancelDeadline = this.host.after(forMs, () => this.open.forget(number));
    this.open.add(number, to, question.what, (answer) => {
      cancelDeadline();
      onAnswer(answer as AnswerTo<What>);
    });
    this.send(to, { type: 'ask', ...this.ownStatus(), number, question });
  }

  answer(to: NodeId, { number }: Pick<Ask, 'number'>, answer: RaftReply): void {
    this.send(to, { type: 'answer', ...this.ownStatus(), number, answer });
  }

  announce(to: NodeId, next: Configuration): void {
    this.send(to, { type: 'begin', ...this.ownStatus(), next });
  }

  /** Notes the sender's status. If the message is an answer, the code that asked gets it. */
  noteMessage(from: NodeId, message: DirectMessage): void {
    const { configuration, diskIncarnation, incarnation, mayStop } = message;
    this.statuses.set(from, { configuration, diskIncarnation, incarnation, mayStop, at: this.host.monotonic() });
    if (message.type === 'answer') this.open.receiveReply(from, message.number, message.answer.to, message.answer);
  }

  /**
   * Relays a message, or accepts a relayed one. Members are linked to each other, and everybody else to some of them,
   * so one hop is enough.
   */
  receiveRelayed(relay: NodeId, passed: Passed): void {
    const { host, routes } = this;
    const { from, to, said, proof } = passed;
    if (to !== host.self) {
      if (from === relay && host.neighbours().includes(to)) host.send(to, passed);
      return;
    }
    const message = this.isMember(relay) ? parse(said) : null;
    if (message === null || !this.isNew(from, message) || !host.hasAuthenticated(from, said, proof)) return;
    const numbers = [...(routes.get(from)?.numbers ?? []), message.number];
    const newest = Math.max(...numbers);
    routes.delete(from);
    if (routes.size >= MAX_ROUTES) routes.delete(routes.keys().next().value!);
    routes.set(from, { by: relay, numbers: numbers.filter((each) => each > newest - MAX_OVERTAKEN) });
    this.receive(from, message);
  }

  /** Whether a relayed message is new. The member that relayed it could replay it much later. */
  private isNew(from: NodeId, { type, number }: Ask | Extract<DirectMessage, { type: 'answer' }>): boolean {
    if (type === 'answer') return this.open.awaits(from, number);
    const numbers = this.routes.get(from)?.numbers ?? [];
    return !numbers.includes(number) && number > Math.max(...numbers) - MAX_OVERTAKEN;
  }

  private send(to: NodeId, message: DirectMessage): void {
    const { host } = this;
    // Like any other message, a message to this node itself waits until the step's writes are durable.
    if (to === host.self) return void host.disk.whenDurable(() => this.receive(to, message));
    const neighbours = host.neighbours();
    if (neighbours.includes(to) || message.type === 'begin') return void host.send(to, message);
    const members = neighbours.filter((id) => this.isMember(id));
    const [known, randomMember] = [this.routes.get(to)?.by, members[Math.floor(host.random() * members.length)]];
    const by = known !== undefined && members.includes(known) ? known : randomMember;
    if (by === undefined) return;
    const said = JSON.stringify(message);
    host.send(by, { type: 'pass', from: host.self, to, said, proof: host.authenticate(to, said) });
  }
}

function parse(said: string) {
  try {
    const { success, output } = v.safeParse(passedSchema, JSON.parse(said));
    return success ? output : null;
  } catch {
    return null;
  }
}
