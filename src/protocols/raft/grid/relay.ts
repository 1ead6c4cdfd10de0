import * as v from 'valibot';
import { TokenBucket } from '../../../node/network/token-bucket.ts';
import type { Cancel, Host } from '../../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { encodedBytes } from '../../../node/wire/frame.ts';
import { MAX_VOTERS } from '../../../room/live/live-class.ts';
import {
  type Configuration,
  type Flood,
  floodSchema,
  type GridRaftMessage,
  type GridRaftMessageOf,
  MAX_REQUESTS_PER_FLOOD,
  type Question,
  type Reply,
  replySchema,
} from './messages.ts';

/**
 * Carries RPCs from neighbour to neighbour. Requests are flooded, and each node remembers who gave it
 * the origin's latest flood. Replies go back along those links.
 *
 * A node on the way can delay or drop a message, which Raft tolerates. It can't forge one.
 */

export interface Answer {
  readonly term: number;
  readonly yes: boolean;
}

/** Every node gets each question, voter or not. `answer` is null unless it's for this one. */
type OnQuestion = (origin: NodeId, question: Question, answer: ((answer: Answer) => void) | null) => void;

/** Requests that follow a flood within this time share the next one. */
const BATCH_MS: Milliseconds = 100;

/**
 * The bytes of one origin's floods that a node passes on. Each crosses every link, so a class of 28 sends them about 60
 * times. A heartbeat has 250, and a change of voters sends its entry of 1,000 in up to twenty floods.
 */
const FLOOD_BYTES = { burst: 24_000, perSecond: 2_000 };

/** A flood is also charged for each reply that it asks for. That has 110 bytes, but only crosses about four links. */
const BYTES_PER_REPLY = 7;

/** A reply comes within a few heartbeats, or not at all. */
const MAX_OPEN_FLOODS = 32;
const MAX_REPLY_CREDIT = MAX_OPEN_FLOODS * MAX_VOTERS;

/** What a node remembers of a voter that floods. */
interface Origin extends Pick<Flood, 'incarnation' | 'number'> {
  /** The neighbour that has brought its latest flood. */
  readonly via: NodeId;
  readonly quota: TokenBucket;
  /** How many more replies are passed on to it. Only its floods add to that, so made-up replies can't go far. */
  replyCredit: number;
}

/** A question, with those who wait for each node's answer. */
interface OpenRequest {
  readonly question: Question;
  readonly key: string;
  readonly waiting: Map<NodeId, (answer: Answer) => void>;
}

export class Relay {
  readonly #host: Host<GridRaftMessage>;
  readonly #onQuestion: OnQuestion;
  #configuration: Configuration = { lineage: 0, epoch: 0, voters: [], proposer: null };
  /** It rises through a whole incarnation, so no reply passes for that to a later flood. */
  #floodCount = 0;
  readonly #origins = new Map<NodeId, Origin>();
  #queue: OpenRequest[] = [];
  readonly #openFloods = new Map<number, readonly OpenRequest[]>();
  #floodedAt: Milliseconds = -Infinity;
  #cancelFlush: Cancel | null = null;

  constructor(host: Host<GridRaftMessage>, onQuestion: OnQuestion) {
    this.#host = host;
    this.#onQuestion = onQuestion;
  }

  /** Forgets the requests of the configuration before. Voters keep their quotas, or a liar could refill its own. */
  enter(configuration: Configuration): void {
    this.#configuration = configuration;
    this.#cancelFlush?.();
    [this.#queue, this.#cancelFlush] = [[], null];
    this.#openFloods.clear();
    for (const id of this.#origins.keys()) if (!configuration.voters.includes(id)) this.#origins.delete(id);
  }

  /** The neighbour through which this node has last heard from that origin. */
  viaOf(origin: NodeId): NodeId | null {
    return this.#origins.get(origin)?.via ?? null;
  }

  ask(to: NodeId, question: Question, onAnswer: (answer: Answer) => void): void {
    const key = JSON.stringify(question);
    const shared = this.#queue.find((open) => open.key === key && !open.waiting.has(to));
    if (shared) shared.waiting.set(to, onAnswer);
    else this.#queue.push({ question, key, waiting: new Map([[to, onAnswer]]) });
    const waitMs = Math.max(0, this.#floodedAt + BATCH_MS - this.#host.monotonic());
    this.#cancelFlush ??= this.#host.after(waitMs, () => this.#flush());
  }

  receiveFlood(from: NodeId, message: GridRaftMessageOf<'flood'>): void {
    const host = this.#host;
    const { origin, incarnation, number, requests } = message.flood;
    const latest = this.#origins.get(origin);
    const isNew = !latest || (incarnation - latest.incarnation || number - latest.number) > 0;
    if (!isNew || origin === host.self || !this.#configuration.voters.includes(origin)) return;
    // Nodes only pass on what they have verified, so this neighbour has made it up.
    if (!host.hasSigned(origin, JSON.stringify(message.flood), message.proof)) return host.blame(from, 'signature');
    const { quota = new TokenBucket(FLOOD_BYTES, host.monotonic()), replyCredit = 0 } = latest ?? {};
    const replyCount = requests.reduce((sum, { to }) => sum + to.length, 0);
    const isPaid = quota.take(encodedBytes(message) + BYTES_PER_REPLY * replyCount, host.monotonic());
    const credit = Math.min(MAX_REPLY_CREDIT, replyCredit + (isPaid ? replyCount : 0));
    this.#origins.set(origin, { incarnation, number, via: from, quota, replyCredit: credit });
    if (!isPaid) return;
    for (const id of host.neighbours()) if (id !== from) host.send(id, message);
    for (const [index, { question, to }] of requests.entries()) {
      const answer = ({ term, yes }: Answer) => {
        const reply: Reply = [origin, incarnation, number, index, host.self, term, yes];
        // A lie may have pushed the term beyond what neighbours accept, and they would blame this node.
        if (v.is(replySchema, reply))
          host.send(from, { type: 'reply', reply, proof: host.authenticate(origin, JSON.stringify(reply)) });
      };
      this.#onQuestion(origin, question, to.includes(this.#addressOf(host.self)) ? answer : null);
    }
  }

  receiveReply(from: NodeId, message: GridRaftMessageOf<'reply'>): void {
    const host = this.#host;
    const [origin, incarnation, number, index, voter, term, yes]: Reply = message.reply;
    if (origin !== host.self) {
      const known = this.#origins.get(origin);
      if (known === undefined || known.via === from || known.replyCredit === 0) return;
      known.replyCredit -= 1;
      return host.send(known.via, message);
    }
    const waiting = incarnation === host.incarnation ? this.#openFloods.get(number)?.[index]?.waiting : undefined;
    const onAnswer = waiting?.get(voter);
    // Nobody on the way could check the MAC, so the neighbour isn't to blame for a false one.
    if (!onAnswer || !host.hasAuthenticated(voter, JSON.stringify(message.reply), message.proof)) return;
    // A vote must only count once.
    waiting!.delete(voter);
    onAnswer({ term, yes });
  }

  #addressOf(id: NodeId): number | NodeId {
    const index = this.#configuration.voters.indexOf(id);
    return index === -1 ? id : index;
  }

  #flush(): void {
    const host = this.#host;
    // Raft retries what doesn't fit.
    const open = this.#queue.slice(-MAX_REQUESTS_PER_FLOOD);
    [this.#queue, this.#cancelFlush, this.#floodedAt] = [[], null, host.monotonic()];
    const { lineage, epoch } = this.#configuration;
    const requests = open.map(({ question, waiting }) => ({
      question,
      to: Array.from(waiting.keys(), (id) => this.#addressOf(id)),
    }));
    const draft = {
      origin: host.self,
      incarnation: host.incarnation,
      number: ++this.#floodCount,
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
