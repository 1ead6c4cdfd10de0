import { gossip, type Delivery, type Gossip, type GossipOptions } from '#src/protocols/gossip/gossip.ts';
import type { GossipMessage, GossipMessageOf, WireBroadcast } from '#src/protocols/gossip/messages.ts';
import { signedTextOf } from '#src/protocols/gossip/store.ts';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { ROOM } from '#src/simulator/machine.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

/** Far more events than any of these tests needs, so that a storm fails instead of hanging. */
const STORM = 200_000;

export const LONG_MS: Milliseconds = 60_000;

/** Enough for a few hops, but not for any repair. */
export const HOPS_MS: Milliseconds = 50;

/** Without anti-entropy, so that only the trees are tested. */
export const ALONE: Partial<GossipOptions> = { antiEntropy: false };

/** A message that arrived. Nodes are given by index. */
interface Arrived<Message extends GossipMessage = GossipMessage> {
  readonly from: number;
  readonly to: number;
  readonly at: Milliseconds;
  readonly message: Message;
}

interface Options {
  readonly choices?: Partial<GossipOptions>;
  readonly seed?: string | number;
  readonly delay?: (from: number, to: number) => Milliseconds;
}

/** A cluster that gossips, with each node's deliveries, all messages that arrived, and all events. */
export function gossipCluster(nodes: number, { choices, seed = 1, delay }: Options = {}) {
  const events: TraceEvent[] = [];
  const arrived: Arrived[] = [];
  /** By node, for its current incarnation. */
  const delivered: Delivery[][] = [];
  const index = (id: NodeId) => cluster.members.findIndex((member) => member.id === id);
  const cluster: Cluster<Gossip> = new Cluster<Gossip>({
    nodes,
    seed,
    ...(delay && { delay: (from, to) => delay(index(from), index(to)) }),
    protocols: (node, _incarnation, self) => {
      const mine: Delivery[] = [];
      delivered[self] = mine;
      const protocol = node.add({
        ...gossip,
        create: (host) => {
          const made = gossip.create(host);
          const receive = made.receive.bind(made);
          made.receive = (from, message) => {
            arrived.push({ from: index(from), to: self, at: cluster.time.now(), message });
            receive(from, message);
          };
          return made;
        },
      });
      protocol.onDeliver((delivery) => mine.push(delivery));
      protocol.setOptions({ ...DEFAULT_OPTIONS, ...choices });
      return protocol;
    },
    trace: (event) => {
      events.push(event);
      if (events.length > STORM) throw new Error('a broadcast storm');
    },
  });
  const id = (node: number): NodeId => cluster.members[node]!.id;
  const at = (node: number): Gossip => cluster.members[node]!.protocols;
  const run = (ms: Milliseconds) => cluster.time.runFor(ms);
  const link = (...links: (readonly [number, number])[]) => {
    for (const [a, b] of links) cluster.link(a, b);
    run(0);
  };
  /** Drops everything that's sent in these directions. */
  const swallow = (...ways: (readonly [from: number, to: number])[]) =>
    cluster.setRules(ways.map(([from, to]) => ({ from: id(from), to: id(to), blackhole: true })));
  const annotations = (kind: string) =>
    events.flatMap((event) =>
      event.type === 'annotation' && event.kind === kind ? [{ node: index(event.node), detail: event.detail }] : [],
    );
  /** The messages of this type that arrived. */
  const of = <Type extends GossipMessage['type']>(type: Type) =>
    arrived.filter(({ message }) => message.type === type) as Arrived<GossipMessageOf<Type>>[];
  const payloads = (node: number) => delivered[node]!.map(({ payload }) => payload);
  return { cluster, events, arrived, delivered, id, at, run, link, swallow, annotations, of, payloads };
}

/** A node that's nobody's neighbour. */
export const STRANGER = testNodeId(7);

/** A stranger's first broadcast, with these changes, and signed. */
export function makeBroadcast(change: Partial<WireBroadcast> = {}): WireBroadcast {
  const said = {
    origin: STRANGER,
    incarnation: 1,
    sequence: 1,
    payload: 'hi',
    causes: [],
    hops: 0,
    sentTo: [],
    ...change,
  };
  const proof = simulatedSigner(said.origin).sign(`${ROOM}/gossip ${signedTextOf(said)}`);
  return { ...said, proof, ...change };
}

export function tell(...changes: Partial<WireBroadcast>[]): GossipMessageOf<'tell'> {
  return { type: 'tell', how: 'eager', broadcasts: changes.map(makeBroadcast) };
}
