import { OpenRequests } from '../../node/runtime/asking.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { BodyOf, RpcType, StoreMessage } from './messages.ts';

/** Each incarnation has its own range of request ids, so it never takes a reply meant for an earlier one. */
const REQUESTS_PER_INCARNATION = 2 ** 24;

/** A request is forgotten after this many later ones. A leader of 24 members sends as many in about ten seconds. */
const MAX_OPEN_REQUESTS = 4_096;

/** Remote procedure calls among a store's members. They aren't retried here, so a reply may never come. */
export class Rpc {
  readonly #host: Host<StoreMessage>;
  readonly #round: number;
  readonly #openRequests = new OpenRequests<number, object>();
  #lastId: number;

  constructor(host: Host<StoreMessage>, round: number) {
    this.#host = host;
    this.#round = round;
    this.#lastId = host.incarnation * REQUESTS_PER_INCARNATION;
  }

  call<Type extends RpcType>(
    to: NodeId,
    type: Type,
    body: object,
    onReply: (reply: BodyOf<`${Type} reply`>) => void,
  ): void {
    this.#lastId += 1;
    this.#openRequests.forget(this.#lastId - MAX_OPEN_REQUESTS);
    this.#openRequests.add(this.#lastId, to, `${type} reply`, onReply as (reply: object) => void);
    this.#send(to, type, this.#lastId, body);
  }

  reply(to: NodeId, request: StoreMessage, body: object): void {
    this.#send(to, `${request.type} reply`, request.id, body);
  }

  sendKeepAlive(to: NodeId): void {
    this.#send(to, 'keep-alive', 0, {});
  }

  receiveReply(from: NodeId, { type, id, body }: StoreMessage): void {
    this.#openRequests.receiveReply(from, id, type, body);
  }

  #send(to: NodeId, type: string, id: number, body: object): void {
    const host = this.#host;
    host.send(to, { type, round: this.#round, incarnation: host.incarnation, id, body } as StoreMessage);
  }
}
