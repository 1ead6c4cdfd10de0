import type { LinkControl } from '../protocols/membership/overlay.ts';
import type { MemoryNetwork } from '../node/network/memory-network.ts';
import type { Milliseconds, NodeId } from '../node/vocabulary.ts';
import type { Machine } from './machine.ts';
import type { Random } from '../node/runtime/random.ts';
import type { VirtualTime } from './virtual-time.ts';

/** The shortest and the longest time that it takes to open a connection. */
export type ConnectingMs = readonly [min: Milliseconds, max: Milliseconds];

/** What WebRTC needs on an idle laptop, and on a busy one. */
const DEFAULT_CONNECTING_MS: ConnectingMs = [200, 2_000];

/** If the other end is silent for this long, WebRTC gives up the connection. */
const SILENCE_TIMEOUT_MS: Milliseconds = 15_000;

/** Opens and closes simulated links with WebRTC's delays. A link stays open while either end wants it. */
export class SimulatedLinks {
  readonly #network: MemoryNetwork;
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #connectingMs: ConnectingMs;
  readonly #machines = new Map<NodeId, Machine<unknown>>();
  /** By node, the neighbours that it has chosen. Null stands for all other nodes. */
  readonly #wantedNeighbours = new Map<NodeId, ReadonlySet<NodeId> | null>();
  readonly #everLinkedTo = new Map<NodeId, Set<NodeId>>();

  constructor(
    network: MemoryNetwork,
    time: VirtualTime,
    random: Random,
    connectingMs: ConnectingMs = DEFAULT_CONNECTING_MS,
  ) {
    this.#network = network;
    this.#time = time;
    this.#random = random;
    this.#connectingMs = connectingMs;
  }

  addMachine(machine: Machine<unknown>): void {
    this.#machines.set(machine.id, machine);
    this.#everLinkedTo.set(machine.id, new Set());
  }

  /** Lets a node's new incarnation choose its neighbours. What an earlier incarnation wanted is forgotten. */
  linkControlFor(self: NodeId): LinkControl {
    this.#wantedNeighbours.set(self, new Set());
    const contacts = () => [...this.#machines.keys()].filter((id) => id !== self);
    return {
      classSize: () => this.#machines.size,
      contacts,
      choose: (ids) => {
        const previousIds = this.#wantedNeighbours.get(self)!;
        this.#wantedNeighbours.set(self, ids);
        for (const id of contacts()) {
          const [wasWanted, isWanted] = [previousIds, ids].map((chosen) => chosen === null || chosen.has(id));
          if (isWanted && !wasWanted) this.#connectSoon(self, id);
          if (wasWanted && !isWanted && !this.#wants(id, self)) this.#disconnect(self, id, 'unwanted');
        }
      },
    };
  }

  onLinkDown(self: NodeId, other: NodeId): void {
    if (this.#wants(self, other)) this.#connectSoon(self, other);
  }

  /** A crashed node's links only close when the other ends give up, after `SILENCE_TIMEOUT_MS`. */
  onCrash(self: NodeId): void {
    const machine = this.#machines.get(self)!;
    const { incarnation } = machine;
    for (const other of this.#everLinkedTo.get(self)!) {
      this.#time.after(SILENCE_TIMEOUT_MS, () => {
        if (!machine.isRunningOrPaused && machine.incarnation === incarnation) this.#disconnect(self, other, 'failed');
      });
    }
  }

  #wants(self: NodeId, other: NodeId): boolean {
    const wanted = this.#wantedNeighbours.get(self);
    return this.#machines.get(self)!.isRunningOrPaused && (wanted === null || wanted?.has(other) === true);
  }

  #connectSoon(self: NodeId, other: NodeId): void {
    const [minMs, maxMs] = this.#connectingMs;
    this.#time.after(minMs + (maxMs - minMs) * this.#random.next(), () => {
      if (!this.#wants(self, other)) return;
      const [a, b] = [this.#machines.get(self)!, this.#machines.get(other)!];
      // A node that is paused, crashed or cut off doesn't answer, so the attempt is repeated.
      if (!b.isRunning || !this.#network.connect(a.transport, b.transport)) return this.#connectSoon(self, other);
      this.#everLinkedTo.get(self)!.add(other);
      this.#everLinkedTo.get(other)!.add(self);
    });
  }

  #disconnect(self: NodeId, other: NodeId, reason: string): void {
    const [a, b] = [this.#machines.get(self)!, this.#machines.get(other)!];
    this.#network.disconnect(a.transport, b.transport, reason);
  }
}
