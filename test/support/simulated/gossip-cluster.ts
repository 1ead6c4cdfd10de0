import { gossip, type Delivery, type Gossip, type GossipOptions } from '#src/protocols/gossip/gossip.ts';
import type { GossipMessage, GossipMessageOf, WireBroadcast } from '#src/protocols/gossip/messages.ts';
import { signedTextOf } from '#src/protocols/gossip/store.ts';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import { ROOM } from '#src/simulator/machine.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { testNodeId } from '../node-ids.ts';
import { indexOf, tracedCluster } from './clusters.ts';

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

/** A cluster that gossips and has no links yet, with each node's deliveries, and all messages that arrived. */
export function gossipCluster(nodes: number, { choices, seed = 1, delay }: Options = {}) {
  const arrived: Arrived[] = [];
  /** By node, for its current incarnation. */
  const delivered: Delivery[][] = [];
  let eventCount = 0;
  const cluster: Cluster<Gossip> = tracedCluster({
    nodes,
    seed,
    links: [],
    ...(delay && { delay: (from, to) => delay(indexOf(cluster, from), indexOf(cluster, to)) }),
    protocols: (node, _incarnation, self) => {
      const mine: Delivery[] = [];
      delivered[self] = mine;
      const protocol = node.add({
        ...gossip,
        create: (host) => {
          const made = gossip.create(host);
          const receive = made.receive.bind(made);
          made.receive = (from, message) => {
            arrived.push({ from: indexOf(cluster, from), to: self, at: cluster.time.now(), message });
            receive(from, message);
          };
          return made;
        },
      });
      protocol.onDeliver((delivery) => mine.push(delivery));
      protocol.setOptions({ ...DEFAULT_OPTIONS, ...choices });
      return protocol;
    },
    trace: () => {
      if (++eventCount > STORM) throw new Error('a broadcast storm');
    },
  });
  /** The messages of this type that arrived. */
  const of = <Type extends GossipMessage['type']>(type: Type) =>
    arrived.filter(({ message }) => message.type === type) as Arrived<GossipMessageOf<Type>>[];
  const payloads = (node: number) => delivered[node]!.map(({ payload }) => payload);
  return { cluster, arrived, delivered, of, payloads };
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
