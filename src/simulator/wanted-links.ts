import type { Links } from '../protocols/membership/overlay.ts';
import type { MemoryNetwork } from '../node/network/memory-network.ts';
import type { Milliseconds, NodeId } from '../node/vocabulary.ts';
import type { Machine } from './machine.ts';
import type { Random } from '../node/runtime/random.ts';
import type { VirtualTime } from './virtual-time.ts';

/** How long it takes to make a connection, at least and at most. */
export type ConnectingMs = readonly [Milliseconds, Milliseconds];

/** For WebRTC, on an idle laptop and on a busy one. */
const USUAL_MS: ConnectingMs = [200, 2_000];

/** If the other end is silent for this long, WebRTC gives up the connection. */
const GIVEN_UP_MS: Milliseconds = 15_000;

/**
 * Opens and closes simulated links as nodes choose them, with WebRTC's delays. A link stays open while either end wants
 * it.
 */
export class WantedLinks {
  private readonly network: MemoryNetwork;
  private readonly time: VirtualTime;
  private readonly random: Random;
  private readonly connectingMs: ConnectingMs;
  private readonly machines = new Map<NodeId, Machine<unknown>>();
  /** Each machine's choice; null stands for all others. */
  private readonly wanted = new Map<NodeId, ReadonlySet<NodeId> | null>();
  /** By machine, the other ends of its links. */
  private readonly made = new Map<NodeId, Set<NodeId>>();

  constructor(network: MemoryNetwork, time: VirtualTime, random: Random, connectingMs: ConnectingMs = USUAL_MS) {
    this.network = network;
    this.time = time;
    this.random = random;
    this.connectingMs = connectingMs;
  }

  join(machine: Machine<unknown>): void {
    this.machines.set(machine.id, machine);
    this.made.set(machine.id, new Set());
  }

  /** The `Links` for a node's new incarnation. What an earlier incarnation wanted is forgotten. */
  of(self: NodeId): Links {
    this.wanted.set(self, new Set());
    const contacts = () => [...this.machines.keys()].filter((id) => id !== self);
    return {
      classSize: () => this.machines.size,
      contacts,
      choose: (ids) => {
        const before = this.wanted.get(self)!;
        this.wanted.set(self, ids);
        for (const id of contacts()) {
          const [did, does] = [before, ids].map((some) => some === null || some.has(id));
          if (does && !did) this.connectSoon(self, id);
          if (did && !does && !this.wants(id, self)) this.disconnect(self, id, 'unwanted');
        }
      },
    };
  }

  /** A link has closed. If this node still wants it, it reconnects. */
  broke(self: NodeId, other: NodeId): void {
    if (this.wants(self, other)) this.connectSoon(self, other);
  }

  /** A node has crashed. Its links only close when the other ends give up, after `GIVEN_UP_MS`. */
  died(self: NodeId): void {
    const machine = this.machines.get(self)!;
    const { incarnation } = machine;
    for (const other of this.made.get(self)!) {
      this.time.after(GIVEN_UP_MS, () => {
        if (!machine.alive && machine.incarnation === incarnation) this.disconnect(self, other, 'failed');
      });
    }
  }

  private wants(self: NodeId, other: NodeId): boolean {
    const wanted = this.wanted.get(self);
    return this.machines.get(self)!.alive && (wanted === null || wanted?.has(other) === true);
  }

  private connectSoon(self: NodeId, other: NodeId): void {
    const [leastMs, mostMs] = this.connectingMs;
    this.time.after(leastMs + (mostMs - leastMs) * this.random.next(), () => {
      if (!this.wants(self, other)) return;
      const [a, b] = [this.machines.get(self)!, this.machines.get(other)!];
      // A node that isn't running answers no call, and neither does one that's cut off.
      if (!b.responsive || !this.network.connect(a.transport, b.transport)) return this.connectSoon(self, other);
      this.made.get(self)!.add(other);
      this.made.get(other)!.add(self);
    });
  }

  private disconnect(self: NodeId, other: NodeId, reason: string): void {
    const [a, b] = [this.machines.get(self)!, this.machines.get(other)!];
    this.network.disconnect(a.transport, b.transport, reason);
  }
}
