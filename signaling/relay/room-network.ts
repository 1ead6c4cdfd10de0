import type { NodeId } from '#src/node/vocabulary.ts';
import type { Endpoint } from '../stun/stun-message.ts';

/** Reserved for documentation (RFC 5737). No socket is ever opened for such an address. */
const NETWORK = '203.0.113.';

/** More than a room has seats. */
const MAX_HOSTS = 254;

/** Browsers refuse many lower ports. All ports are even, because some clients ask for that. */
const FIRST_PORT = 49_152;
const PORTS = 8_192;

export const nameOf = ({ address, port }: Endpoint): string => `${address}:${port}`;

/** Whether the relay could have handed out this address. No real machine has such an address. */
export const isRelayed = ({ address }: Endpoint): boolean => address.startsWith(NETWORK);

/**
 * The relayed addresses of one room: an IP address for each tab, and a port for each of its allocations. They only mean
 * something in this object. That's why a packet reaches a tab of the same room, or nobody.
 */
export class RoomNetwork<Allocation> {
  readonly #hosts = new Map<NodeId, { readonly address: string; lastPortIndex: number }>();
  readonly #allocations = new Map<string, Allocation>();

  get tabs(): readonly NodeId[] {
    return [...this.#hosts.keys()];
  }

  /** Undefined if none is left. Ports are used in rotation, so that late packets don't reach the next link. */
  freeEndpoint(id: NodeId): Endpoint | undefined {
    const host = this.#hosts.get(id) ?? this.#addHost(id);
    if (host === undefined) return undefined;
    for (let tried = 0; tried < PORTS; tried++) {
      host.lastPortIndex = (host.lastPortIndex + 1) % PORTS;
      const endpoint = { address: host.address, port: FIRST_PORT + 2 * host.lastPortIndex };
      if (!this.#allocations.has(nameOf(endpoint))) return endpoint;
    }
    return undefined;
  }

  at(name: string): Allocation | undefined {
    return this.#allocations.get(name);
  }

  add(name: string, allocation: Allocation): void {
    this.#allocations.set(name, allocation);
  }

  remove(name: string): void {
    this.#allocations.delete(name);
  }

  /** Its allocations must have been removed. */
  removeTab(id: NodeId): void {
    this.#hosts.delete(id);
  }

  #addHost(id: NodeId) {
    const taken = new Set([...this.#hosts.values()].map(({ address }) => address));
    for (let number = 1; number <= MAX_HOSTS; number++) {
      const host = { address: `${NETWORK}${number}`, lastPortIndex: 0 };
      if (taken.has(host.address)) continue;
      this.#hosts.set(id, host);
      return host;
    }
    return undefined;
  }
}
