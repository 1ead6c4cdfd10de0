import type { NodeId } from '#src/node/vocabulary.ts';
import type { Endpoint } from '../stun/stun-message.ts';

/** Reserved for documentation (RFC 5737). No socket is ever opened for such an address. */
const ADDRESS_PREFIXES = ['203.0.113.', '198.51.100.'];

/** A /24 network has 254, so it takes two for a full room. */
const ADDRESSES = ADDRESS_PREFIXES.flatMap((prefix) => Array.from({ length: 254 }, (_, i) => `${prefix}${i + 1}`));

/** Browsers refuse many lower ports. All ports are even, because some TURN clients ask for that (EVEN-PORT). */
const FIRST_PORT = 49_152;
const PORT_COUNT = 8_192;

export const endpointKeyOf = ({ address, port }: Endpoint): string => `${address}:${port}`;

/** Whether the relay could have handed out this address. No real machine has such an address. */
export const isRelayAddress = ({ address }: Endpoint): boolean =>
  ADDRESS_PREFIXES.some((prefix) => address.startsWith(prefix));

/**
 * The made-up addresses that the TURN relay hands out in one room (one class): an IP address for each browser tab, and
 * a port for each of its allocations. They only mean something in this object, so a packet reaches a tab of the same
 * room, or nobody.
 */
export class RoomNetwork<Allocation> {
  readonly #hosts = new Map<NodeId, { readonly address: string; lastPortIndex: number }>();
  readonly #allocations = new Map<string, Allocation>();

  get tabIds(): readonly NodeId[] {
    return [...this.#hosts.keys()];
  }

  /** Undefined if none is left. Ports are used in rotation, so that late packets don't reach the next link. */
  nextFreeEndpoint(id: NodeId): Endpoint | undefined {
    const host = this.#hosts.get(id) ?? this.#addHost(id);
    if (host === undefined) return undefined;
    for (let tries = 0; tries < PORT_COUNT; tries++) {
      host.lastPortIndex = (host.lastPortIndex + 1) % PORT_COUNT;
      const endpoint = { address: host.address, port: FIRST_PORT + 2 * host.lastPortIndex };
      if (!this.#allocations.has(endpointKeyOf(endpoint))) return endpoint;
    }
    return undefined;
  }

  allocationAt(endpointKey: string): Allocation | undefined {
    return this.#allocations.get(endpointKey);
  }

  add(endpointKey: string, allocation: Allocation): void {
    this.#allocations.set(endpointKey, allocation);
  }

  remove(endpointKey: string): void {
    this.#allocations.delete(endpointKey);
  }

  /** Frees the tab's address. The caller must have removed the tab's allocations first. */
  removeTab(id: NodeId): void {
    this.#hosts.delete(id);
  }

  #addHost(id: NodeId) {
    const takenAddresses = new Set([...this.#hosts.values()].map(({ address }) => address));
    const address = ADDRESSES.find((each) => !takenAddresses.has(each));
    if (address === undefined) return undefined;
    const host = { address, lastPortIndex: 0 };
    this.#hosts.set(id, host);
    return host;
  }
}
