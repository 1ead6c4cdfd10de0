import * as v from 'valibot';
import { Lamport } from '../../../node/clocks/lamport-clock.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import {
  anyOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Reported,
  messagesOf,
  type Player,
} from '../../../lesson/lab-kit/lab.ts';
import { compare, merge, type Order, tick } from './vector.ts';

/** When something happened, according to three clocks. */
const stamp = v.object({
  wall: v.number(),
  lamport: v.number(),
  vector: v.record(v.string(), v.number()),
});
type Stamp = v.InferOutput<typeof stamp>;

const did = v.picklist(['asked', 'answered']);
const event = v.object({
  did,
  whom: nodeIdSchema,
  at: stamp,
  /** Its node hadn't heard from anybody yet. */
  isUninformed: v.boolean(),
});
type Event = v.InferOutput<typeof event>;

const messages = messagesOf({ ask: [{ at: stamp }, { at: stamp }], look: [{}, { event }] });

export const ORDERS = ['before', 'after', 'nobody can say'] as const satisfies readonly Order[];

const reports = {
  /** For the projector: its latest event with its clocks, and the latest event of another node that it has heard of. */
  sent: v.picklist(['question', 'answer']),
  sentTo: nodeIdSchema,
  vector: stamp.entries.vector,
  lamport: v.number(),
  wall: v.number(),
  heardFrom: nodeIdSchema,
  heardEvent: v.number(),
  /** How many answers it has got, and how many of them seem to come before their questions. */
  answers: v.number(),
  byWall: v.number(),
  byLamport: v.number(),
  /** The answer that seems to come longest before its question: who gave it, and how much earlier its timestamp is. */
  earliest: nodeIdSchema,
  earlierMs: v.number(),
  /** How often the vector clock was wrong about two events whose order is known. */
  misjudged: v.number(),
  /** One of its own events, one of another node's, and which came first. */
  did,
  whom: nodeIdSchema,
  other: nodeIdSchema,
  otherDid: did,
  otherWhom: nodeIdSchema,
  order: v.picklist(ORDERS),
  /** How many events of these two nodes each clock knows: its own clock first, own events first. */
  clocks: v.array(v.number()),
  /** Whether the Lamport clock gives the two events different times. */
  lamportOrders: v.boolean(),
  guess: v.picklist(ORDERS),
};

export type LabTypes = {
  settings: { clocks: 'one ahead' | 'all right' | 'all off' };
  /** How fast this clock is if only one is wrong, and if each is a little wrong. */
  secret: { one: Milliseconds; each: Milliseconds };
  choices: { order: Order };
  persisted: { vector: Stamp['vector'] };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** Within this time, everyone asks everyone else. */
const ASKING_MS = 4_000;
const GUESS_WITHIN_MS = 20_000;

/** Everyone asks everyone a question. Each question and each answer is an event, timed by three clocks. */
export const stamps: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, recovers: true, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, others, persisted, secret, settings } = host;
  const aheadMs = { 'all right': 0, 'one ahead': secret.one, 'all off': secret.each }[settings.clocks];
  let vector = persisted.vector ?? {};
  let isUninformed = persisted.vector === undefined;
  const random = () => host.random();
  const lamport = new Lamport();
  const log: Event[] = [];
  let answers = 0;
  let byWall = 0;
  let byLamport = 0;
  let earlierMs = 0;
  let misjudged = 0;

  /** Records an event of this node, and returns its time by all three clocks. */
  const happens = (did: Event['did'], whom: NodeId): Stamp => {
    vector = tick(vector, self);
    host.persist({ vector });
    const at = { wall: host.wallClock() + aheadMs, lamport: lamport.tick(), vector };
    const last = log.at(-1);
    if (last) orderOf(last.at, at, 'before');
    log.push({ did, whom, at, isUninformed });

    const sent = did === 'asked' ? 'question' : 'answer';
    host.report({ sent, sentTo: whom, vector, lamport: at.lamport, wall: at.wall });
    return at;
  };

  const hear = (from: NodeId, at: Stamp): void => {
    host.report({ heardFrom: from, heardEvent: at.vector[from] ?? 0 });
    isUninformed = false;
    vector = merge(vector, at.vector);
    lamport.receive(at.lamport);
  };

  /** @param truth the order of these events, where it's known without a clock */
  const orderOf = (own: Stamp, other: Stamp, truth: Order | null): Order => {
    const order = compare(own.vector, other.vector);
    if (truth !== null && order !== truth) host.report({ misjudged: ++misjudged });
    return order;
  };

  const ask = (whom: NodeId): void => {
    const asked = happens('asked', whom);
    host.callWithRetry([whom], 'ask', { at: asked }, (all) => {
      const answered = all.get(whom)?.at;
      if (answered) {
        hear(whom, answered);
        answers += 1;
        if (answered.wall < asked.wall) byWall += 1;
        if (asked.wall - answered.wall > earlierMs) {
          earlierMs = asked.wall - answered.wall;
          host.report({ earliest: whom, earlierMs });
        }
        if (answered.lamport <= asked.lamport) byLamport += 1;
        orderOf(asked, answered, 'before');
      }
      host.report({ answers, byWall, byLamport });
    });
  };

  /** Asks which came first: one of its own events, or one of another node's. */
  const quiz = (): void => {
    const by = anyOf(others, random);
    const own = anyOf(log, random);
    host.callWithRetry([by], 'look', {}, (all) => {
      const other = all.get(by)?.event;
      if (other === undefined) return quiz();
      const truth = own.isUninformed && other.isUninformed ? 'nobody can say' : null;
      const order = orderOf(own.at, other.at, truth);
      host.report({ did: own.did, whom: own.whom });
      const knows = ({ vector }: Stamp) => [self, by].map((id) => vector[id] ?? 0);
      host.report({ clocks: [...knows(own.at), ...knows(other.at)] });
      host.report({ other: by, otherDid: other.did, otherWhom: other.whom });
      host.report({ lamportOrders: own.at.lamport !== other.at.lamport });
      host.choose('order', ORDERS, (guess) => host.report({ guess, order }), {
        withinMs: GUESS_WITHIN_MS,
        otherwise: () => 'nobody can say',
      });
    });
  };

  return {
    start() {
      for (const id of others) host.after(ASKING_MS * host.random(), () => ask(id));
      host.after(ASKING_MS, quiz);
    },
    ask(from, { at }, answer) {
      hear(from, at);
      answer({ at: happens('answered', from) });
    },
    /** By then, this node has events of its own. */
    look: (_from, _body, answer) => void host.after(ASKING_MS, () => answer({ event: anyOf(log, random) })),
  };
}
