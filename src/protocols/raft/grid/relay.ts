import * as v from 'valibot';
import { TokenBucket } from '../../../node/network/token-bucket.ts';
import type { Cancel, Host } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import {
  type Configuration,
  type Flood,
  floodSchema,
  type GridRaftMessage,
  type GridRaftMessageOf,
  MAX_REQUESTS_PER_FLOOD,
  type Reply,
  replySchema,
  type Request,
} from './messages.ts';

/**
 * Carries one configuration's RPCs from neighbour to neighbour. Requests are flooded, and each node remembers who gave it
 * the origin's latest flood. Replies go back along those links.
 *
 * A node on the way can delay or drop a message, which Raft tolerates. It can't forge one.
 */

export interface Answer {
  readonly term: number;
  readonly yes: boolean;
}

export interface RelayListener {
  /** Every node gets each request, voter or not. `answer` is null unless it's for this one. */
  onRequest(origin: NodeId, request: Request, answer: ((answer: Answer) => void) | null): void;
}

/** Requests that follow a flood within this time share the next one. */
const BATCH_MS: Milliseconds = 100;

/** Twice what an honest origin can send, because links bunch messages up. */
const FLOOD_RATE = { burst: 20, perSecond: (2 * 1_000) / BATCH_MS };

/** A reply comes within a few heartbeats, or not at all. */
const MAX_OPEN_FLOODS = 32;

/** A request, with those who wait for each voter's answer. */
interface OpenRequest {
  readonly request: Omit<Request, 'to'>;
  readonly key: string;
  readonly waiting: Map<NodeId, (answer: Answer) => void>;
}

export class Relay {
  readonly #host: Host<GridRaftMessage>;
  readonly #configuration: Configuration;
  readonly #listener: RelayListener;
  readonly #nextNumber: () => number;
  /** By origin: its latest flood, and the neighbour that has brought it. */
  readonly #latest = new Map<NodeId, Pick<Flood, 'incarnation' | 'number'> & { via: NodeId; rate: TokenBucket }>();
  #queue: OpenRequest[] = [];
  readonly #openFloods = new Map<number, readonly OpenRequest[]>();
  #floodedAt: Milliseconds = -Infinity;
  #cancelFlush: Cancel | null = null;

  /** @param nextNumber rises through a whole incarnation, so no reply passes for that to a later flood */
  constructor(
    host: Host<GridRaftMessage>,
    configuration: Configuration,
    nextNumber: () => number,
    listener: RelayListener,
  ) {
    this.#host = host;
    this.#configuration = configuration;
    this.#nextNumber = nextNumber;
    this.#listener = listener;
  }

  stop(): void {
    this.#cancelFlush?.();
  }

  /** The neighbour through which this node has last heard from that origin. */
  viaOf(origin: NodeId): NodeId | null {
    return this.#latest.get(origin)?.via ?? null;
  }

  ask(to: NodeId, request: Omit<Request, 'to'>, onAnswer: (answer: Answer) => void): void {
    const key = JSON.stringify(request);
    const shared = this.#queue.find((open) => open.key === key && !open.waiting.has(to));
    if (shared) shared.waiting.set(to, onAnswer);
    else this.#queue.push({ request, key, waiting: new Map([[to, onAnswer]]) });
    const waitMs = Math.max(0, this.#floodedAt + BATCH_MS - this.#host.monotonic());
    this.#cancelFlush ??= this.#host.after(waitMs, () => this.#flush());
  }

  receiveFlood(from: NodeId, message: GridRaftMessageOf<'flood'>): void {
    const host = this.#host;
    const { origin, incarnation, number, requests } = message.flood;
    const latest = this.#latest.get(origin);
    const isNew = !latest || (incarnation - latest.incarnation || number - latest.number) > 0;
    if (!isNew || origin === host.self || !this.#configuration.voters.includes(origin)) return;
    // Nodes only pass on what they have verified, so this neighbour has made it up.
    if (!host.hasSigned(origin, JSON.stringify(message.flood), message.proof)) return host.blame(from, 'signature');
    const rate = latest?.rate ?? new TokenBucket(FLOOD_RATE, host.monotonic());
    this.#latest.set(origin, { incarnation, number, via: from, rate });
    if (!rate.take(1, host.monotonic())) return;
    for (const id of host.neighbours()) if (id !== from) host.send(id, message);
    const ownIndex = this.#configuration.voters.indexOf(host.self);
    for (const [index, request] of requests.entries()) {
      const answer = ({ term, yes }: Answer) => {
        const reply: Reply = [origin, incarnation, number, index, host.self, term, yes];
        // A lie may have pushed the term beyond what neighbours accept, and they would blame this node.
        if (v.is(replySchema, reply))
          host.send(from, { type: 'reply', reply, proof: host.authenticate(origin, JSON.stringify(reply)) });
      };
      this.#listener.onRequest(origin, request, request.to.includes(ownIndex) ? answer : null);
    }
  }

  receiveReply(from: NodeId, message: GridRaftMessageOf<'reply'>): void {
    const host = this.#host;
    const [origin, incarnation, number, index, voter, term, yes]: Reply = message.reply;
    if (origin !== host.self) {
      const via = this.viaOf(origin);
      if (via !== null && via !== from) host.send(via, message);
      return;
    }
    const waiting = incarnation === host.incarnation ? this.#openFloods.get(number)?.[index]?.waiting : undefined;
    const onAnswer = waiting?.get(voter);
    // Nobody on the way could check the MAC, so the neighbour isn't to blame for a false one.
    if (!onAnswer || !host.hasAuthenticated(voter, JSON.stringify(message.reply), message.proof)) return;
    // A vote must only count once.
    waiting!.delete(voter);
    onAnswer({ term, yes });
  }

  #flush(): void {
    const host = this.#host;
    // Raft retries what doesn't fit.
    const open = this.#queue.slice(-MAX_REQUESTS_PER_FLOOD);
    [this.#queue, this.#cancelFlush, this.#floodedAt] = [[], null, host.monotonic()];
    const { lineage, epoch, voters } = this.#configuration;
    const requests = open.map(({ request, waiting }) => ({
      ...request,
      to: Array.from(waiting.keys(), (id) => voters.indexOf(id)),
    }));
    const draft = {
      origin: host.self,
      incarnation: host.incarnation,
      number: this.#nextNumber(),
      lineage,
      epoch,
      requests,
    };
    // Parsing also puts the fields into the order in which receivers will check the signature.
    const { success, output: flood } = v.safeParse(floodSchema, draft);
    if (!success) return;
    this.#openFloods.set(flood.number, open);
    if (this.#openFloods.size > MAX_OPEN_FLOODS) this.#openFloods.delete(this.#openFloods.keys().next().value!);
    const proof = host.sign(JSON.stringify(flood));
    for (const id of host.neighbours()) host.send(id, { type: 'flood', flood, proof });
  }
}
