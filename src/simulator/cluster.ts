import type { LinkControl } from '../protocols/membership/overlay.ts';
import { MemoryNetwork, type Delay, type Steer } from '../node/network/memory-network.ts';
import type { LinkRule } from '../node/network/link-rule.ts';
import type { Node } from '../node/runtime/node.ts';
import type { TraceEvent } from '../node/trace/event.ts';
import { makeNodeId, type Incarnation, type NodeId } from '../node/vocabulary.ts';
import { Machine } from './machine.ts';
import { Random } from '../node/runtime/random.ts';
import { VirtualTime } from './virtual-time.ts';
import { SimulatedLinks, type ConnectingMs } from './wanted-links.ts';

const NODE_ID_BYTES = 10;

export interface ClusterOptions<Protocols> {
  readonly nodes: number;
  /** The nodes' ids. If left out, the seed determines them. */
  readonly ids?: readonly NodeId[];
  readonly seed: string | number;
  /**
   * Adds the protocols to a node whenever it starts or restarts. The result becomes its machine's `protocols`. Through
   * `links`, a node can choose its neighbours. `ids` are those of all nodes.
   */
  readonly protocols: (
    node: Node,
    incarnation: Incarnation,
    index: number,
    links: LinkControl,
    ids: readonly NodeId[],
  ) => Protocols;
  /** How long each message takes. */
  readonly delay?: Delay;
  /** Called for each message that leaves. It may override when the message arrives, or lose it. */
  readonly steer?: Steer;
  /** The longest that a write to a disk takes. If left out, there are no disks, and a crash forgets everything. */
  readonly maxWriteMs?: number;
  /** How long it takes to open a link that a node has chosen. */
  readonly connectingMs?: ConnectingMs;
  /** Called with every event that a node records. */
  readonly trace?: (event: TraceEvent) => void;
}

/**
 * Simulated machines on an in-memory network in virtual time, each running the product's own node. The seed determines
 * everything. Methods name a machine by its index in `members`.
 */
export class Cluster<Protocols> {
  readonly time = new VirtualTime();
  readonly random: Random;
  readonly members: readonly Machine<Protocols>[];
  readonly #network: MemoryNetwork;
  readonly #options: ClusterOptions<Protocols>;
  /** The links that were opened with `link`, by `linkKey`. A restarted node gets its links back. */
  readonly #links = new Map<string, readonly [number, number]>();
  readonly #wantedLinks: SimulatedLinks;
  #rulesVersion = 0;

  constructor(options: ClusterOptions<Protocols>) {
    this.#options = options;
    this.random = new Random(options.seed);
    this.#network = new MemoryNetwork(this.time, options.delay, this.random.fork('network'), options.steer);
    const random = this.random.fork('wanted links');
    this.#wantedLinks = new SimulatedLinks(this.#network, this.time, random, options.connectingMs);
    this.members = Array.from({ length: options.nodes }, (_, index) => this.#createMachine(index));
    for (const machine of this.members) machine.start();
  }

  /** Opens a link. Its two nodes are notified once virtual time advances. */
  link(a: number, b: number): void {
    this.#links.set(linkKey(a, b), [a, b]);
    this.#network.connect(this.members[a]!.transport, this.members[b]!.transport);
  }

  unlink(a: number, b: number, reason = 'cut'): void {
    this.#links.delete(linkKey(a, b));
    this.#network.disconnect(this.members[a]!.transport, this.members[b]!.transport, reason);
  }

  /** Opens a link between every two nodes, and notifies them at once. */
  linkAll(): void {
    for (let b = 0; b < this.members.length; b++) for (let a = 0; a < b; a++) this.link(a, b);
    this.time.runFor(0);
  }

  /** Replaces the faults on the links, such as loss, delay and partitions. */
  setRules(rules: readonly LinkRule[]): void {
    this.#rulesVersion += 1;
    this.#network.setRules({ version: this.#rulesVersion, rules });
  }

  /** Restarts a node, with the links that it had before its crash. */
  restart(index: number, keepDisk: boolean): void {
    if (!this.members[index]!.restart(keepDisk)) return;
    for (const [a, b] of this.#links.values()) if (a === index || b === index) this.link(a, b);
  }

  #createMachine(index: number): Machine<Protocols> {
    const { protocols, maxWriteMs = null, trace = null } = this.#options;
    const random = this.random.fork(`node ${index}`);
    const id =
      this.#options.ids?.[index] ?? makeNodeId(Uint8Array.from({ length: NODE_ID_BYTES }, () => random.below(256)));
    const machine: Machine<Protocols> = new Machine<Protocols>(this.#network.transport(id), this.time, random, {
      protocols: (node, incarnation) =>
        protocols(
          node,
          incarnation,
          index,
          this.#wantedLinks.linkControlFor(id),
          this.members.map((member) => member.id),
        ),
      maxWriteMs,
      trace,
      onLinkDown: (neighbour) => this.#wantedLinks.onLinkDown(id, neighbour),
      onCrash: () => this.#wantedLinks.onCrash(id),
    });
    this.#wantedLinks.addMachine(machine);
    return machine;
  }
}

function linkKey(a: number, b: number): string {
  return `${Math.min(a, b)}-${Math.max(a, b)}`;
}
