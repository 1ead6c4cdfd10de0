import * as v from 'valibot';
import { OpenRequests } from '../../node/runtime/asking.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import {
  relayableSchema,
  type RaftReply,
  type ReplyTo,
  type RequestMessage,
  type RaftWireMessage,
  type Configuration,
  type RelayMessage,
  type RaftRequest,
  type RequestOf,
  type DirectMessage,
  type SenderStatus,
} from './messages.ts';
import { MAX_KNOWN_NODES } from '../../node/room-size.ts';

/** Each incarnation has its own range of request numbers, so it never takes a reply meant for an earlier one. */
const REQUESTS_PER_INCARNATION = 2 ** 24;

/** How long a node waits for an answer: a few milliseconds for a LAN, plus the time of two writes to a slow disk. */
export const REPLY_TIMEOUT_MS: Milliseconds = 400;

/** Further requests are dropped: each has a timer, and a student's Raft mustn't use up the node's timers. */
const MAX_OPEN_REQUESTS = 5_000;

/** Enough for all nodes of the largest class, and for some that have left. */
const MAX_ROUTES = MAX_KNOWN_NODES;

/** The anti-replay window: by how many later request numbers a relayed request can be overtaken, and still count. */
const REPLAY_WINDOW = 64;

/**
 * Raft's remote procedure calls: sends a request to one node, which may be this one, and calls back with the reply. If
 * the two have no link, a Raft member relays request and reply. Every message carries its sender's status: its
 * configuration (the set of Raft members that it follows), its incarnation, and whether it may soon be suspended.
 */
export class Rpc {
  readonly #statuses = new Map<NodeId, SenderStatus & { readonly receivedAt: Milliseconds }>();
  readonly #host: Host<RaftWireMessage>;
  readonly ownStatus: () => SenderStatus;
  readonly receive: (from: NodeId, message: DirectMessage) => void;
  readonly isLivingMember: (id: NodeId) => boolean;
  /** For each node without a link to this one: the relay of its latest message, and its recent messages' numbers. */
  readonly #routes = new Map<NodeId, { readonly relay: NodeId; readonly numbers: readonly number[] }>();
  readonly #openRequests = new OpenRequests<number, RaftReply>();
  #lastRequestNumber: number;

  constructor(
    host: Host<RaftWireMessage>,
    ownStatus: Rpc['ownStatus'],
    receive: Rpc['receive'],
    isLivingMember: Rpc['isLivingMember'],
  ) {
    this.#host = host;
    this.ownStatus = ownStatus;
    this.receive = receive;
    this.isLivingMember = isLivingMember;
    this.#lastRequestNumber = host.incarnation * REQUESTS_PER_INCARNATION;
  }

  statusOf(id: NodeId): SenderStatus | undefined {
    return id === this.#host.self ? this.ownStatus() : this.#statuses.get(id);
  }

  silentMs(id: NodeId): Milliseconds {
    return id === this.#host.self ? 0 : this.#host.monotonic() - (this.#statuses.get(id)?.receivedAt ?? -Infinity);
  }

  /** Without an answer in time, `onAnswer` isn't called. */
  ask<What extends RaftRequest['what']>(
    to: NodeId,
    request: RequestOf<What>,
    onAnswer: (answer: ReplyTo<What>) => void,
    timeoutMs: Milliseconds = REPLY_TIMEOUT_MS,
  ): void {
    if (this.#openRequests.size >= MAX_OPEN_REQUESTS) return;
    const number = (this.#lastRequestNumber += 1);
    const cancelDeadline = this.#host.after(timeoutMs, () => this.#openRequests.forget(number));
    this.#openRequests.add(number, to, request.what, (answer) => {
      cancelDeadline();
      onAnswer(answer as ReplyTo<What>);
    });
    this.#send(to, { type: 'ask', ...this.ownStatus(), number, question: request });
  }

  answer(to: NodeId, { number }: Pick<RequestMessage, 'number'>, reply: RaftReply): void {
    this.#send(to, { type: 'answer', ...this.ownStatus(), number, answer: reply });
  }

  /** Tells a node of a configuration that it may not know yet. There is no reply. */
  announceConfiguration(to: NodeId, next: Configuration): void {
    this.#send(to, { type: 'begin', ...this.ownStatus(), next });
  }

  /** Stores the sender's status. If the message is a reply, it goes to the callback of its request. */
  noteMessage(from: NodeId, message: DirectMessage): void {
    const { configuration, diskIncarnation, incarnation, mayStop } = message;
    this.#statuses.set(from, {
      configuration,
      diskIncarnation,
      incarnation,
      mayStop,
      receivedAt: this.#host.monotonic(),
    });
    // A reply's `to` is the kind of request (`what`) that it answers.
    if (message.type === 'answer')
      this.#openRequests.receiveReply(from, message.number, message.answer.to, message.answer);
  }

  /**
   * Relays a message, or accepts a relayed one. Members are linked to each other, and everybody else to some of them,
   * so one hop is enough.
   */
  receiveRelayed(relay: NodeId, relayMessage: RelayMessage): void {
    const host = this.#host;
    const routes = this.#routes;
    const { from, to, json, proof } = relayMessage;
    if (to !== host.self) {
      if (from === relay && host.neighbours().includes(to)) host.send(to, relayMessage);
      return;
    }
    const message = this.isLivingMember(relay) ? parseRelayed(json) : null;
    if (message === null || !this.#isNew(from, message) || !host.hasAuthenticated(from, json, proof)) return;
    const numbers = [...(routes.get(from)?.numbers ?? []), message.number];
    const newest = Math.max(...numbers);
    routes.delete(from);
    if (routes.size >= MAX_ROUTES) routes.delete(routes.keys().next().value!);
    routes.set(from, { relay, numbers: numbers.filter((each) => each > newest - REPLAY_WINDOW) });
    this.receive(from, message);
  }

  /** Whether a relayed message is new. The member that relayed it could replay it much later. */
  #isNew(from: NodeId, { type, number }: RequestMessage | Extract<DirectMessage, { type: 'answer' }>): boolean {
    if (type === 'answer') return this.#openRequests.awaits(from, number);
    const numbers = this.#routes.get(from)?.numbers ?? [];
    return !numbers.includes(number) && number > Math.max(...numbers) - REPLAY_WINDOW;
  }

  #send(to: NodeId, message: DirectMessage): void {
    const host = this.#host;
    // Like any other message, a message to this node itself waits until the pending writes are on disk.
    if (to === host.self) return void host.disk.whenDurable(() => this.receive(to, message));
    const neighbours = host.neighbours();
    if (neighbours.includes(to) || message.type === 'begin') return void host.send(to, message);
    const members = neighbours.filter((id) => this.isLivingMember(id));
    const [lastRelay, randomMember] = [
      this.#routes.get(to)?.relay,
      members[Math.floor(host.random() * members.length)],
    ];
    const relay = lastRelay !== undefined && members.includes(lastRelay) ? lastRelay : randomMember;
    if (relay === undefined) return;
    // `proof` is a message authentication code, so that the relay can't alter the message.
    const json = JSON.stringify(message);
    host.send(relay, { type: 'pass', from: host.self, to, json, proof: host.authenticate(to, json) });
  }
}

function parseRelayed(json: string) {
  try {
    const { success, output } = v.safeParse(relayableSchema, JSON.parse(json));
    return success ? output : null;
  } catch {
    return null;
  }
}
