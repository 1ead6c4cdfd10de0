import { randomBytes } from 'node:crypto';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import { charge, type Limits, MAX_CHANNELS, MAX_RELAYED_BYTES, RELAY_COSTS } from '../limits/limits.ts';
import {
  ATTRIBUTE,
  type Attribute,
  CLASS,
  decode,
  decodeXorAddress,
  encode,
  encodeXorAddress,
  type Endpoint,
  type ErrorCode,
  errorResponse,
  FAMILY_IPV4,
  find,
  hasIntegrity,
  METHOD,
  padded,
  type StunMessage,
  successResponse,
  uint32,
  unknownAttributesError,
} from '../stun/stun-message.ts';
import { Credentials, REALM, type User } from './credentials.ts';
import { Quotas, type QuotaShare, type Scope } from './quotas.ts';
import { isRelayed, nameOf, RoomNetwork } from './room-network.ts';

/**
 * A TURN server (RFC 8656) that only passes packets from one of its allocations to another.
 *
 * Invariants:
 * - The only way out is `Client.send`: to a client that has just sent a request, or that holds an allocation.
 * - Data only passes between two allocations of one room, and only if each has a permission for the other.
 * - Every allocation counts in four quotas from when it's made until `release`.
 */

/** A TCP connection, or an address and port that send UDP. */
export interface Client {
  /** Unique among all clients: the RFC's 5-tuple. */
  readonly name: string;
  /** It may lose the packet, as a network would. */
  send(packet: Buffer): void;
  /** Only a connection can be closed. */
  close?(): void;
}

/** One end of one link. Its permissions and channels last as long as it does. */
interface Allocation {
  readonly client: Client;
  readonly user: User;
  readonly network: RoomNetwork<Allocation>;
  readonly endpoint: Endpoint;
  /** The endpoint as a key. */
  readonly name: string;
  readonly quotas: readonly QuotaShare<Allocation>[];
  /** Of the request that made it. Over UDP, that request may come again. */
  readonly transaction: Buffer;
  /** IP addresses. */
  readonly permissions: Set<string>;
  readonly peerOfChannel: Map<number, string>;
  readonly channelOfPeer: Map<string, number>;
  expiresAt: Milliseconds;
}

type Outcome = readonly Attribute[] | ErrorCode;

/** A fifth of the usual time. A tab that's killed leaves its allocations for UDP behind, and they count until then. */
const LIFETIME_S = 120;
const PROTOCOL_UDP = 17;

/** A channel's number and the length of its data. */
export const CHANNEL_HEADER_BYTES = 4;

/** Channel numbers begin with the bits 01, and STUN messages with 00. */
export const isChannelData = (firstByte: number): boolean => firstByte >> 6 === 1;

const REQUESTS: ReadonlySet<number> = new Set([
  METHOD.allocate,
  METHOD.refresh,
  METHOD.createPermission,
  METHOD.channelBind,
]);

const KNOWN_ATTRIBUTES: ReadonlySet<number> = new Set([
  ATTRIBUTE.username,
  ATTRIBUTE.realm,
  ATTRIBUTE.nonce,
  ATTRIBUTE.lifetime,
  ATTRIBUTE.channelNumber,
  ATTRIBUTE.xorPeerAddress,
  ATTRIBUTE.requestedAddressFamily,
  ATTRIBUTE.requestedTransport,
  ATTRIBUTE.evenPort,
]);

export interface RelayOptions {
  readonly limits: Pick<Limits, 'relay'>;
  readonly clock: () => Milliseconds;
  readonly hasSeat: (room: RoomCode, id: NodeId) => boolean;
}

export class RelayCounts {
  packets = 0;
  bytes = 0;
  /** By the quota that was used up, or because the receiver didn't read. */
  readonly dropped: Record<Scope | 'backlog', number> = { tab: 0, room: 0, address: 0, server: 0, backlog: 0 };
  /** Allocations, by the quota that was used up, or for wrong credentials. */
  readonly refused: Record<Scope | 'credentials', number> = { tab: 0, room: 0, address: 0, server: 0, credentials: 0 };
}

export class Relay {
  /** Tells tabs that the relay has restarted, and that their relayed links are gone. */
  readonly instance = randomBytes(6).toString('hex');
  readonly counts = new RelayCounts();
  readonly #options: RelayOptions;
  readonly #credentials = new Credentials();
  readonly #quotas: Quotas<Allocation>;
  readonly #networks = new Map<RoomCode, RoomNetwork<Allocation>>();
  /** By the client's name. */
  readonly #allocations = new Map<string, Allocation>();

  constructor(options: RelayOptions) {
    this.#options = options;
    this.#quotas = new Quotas(options.limits.relay);
  }

  get allocations(): number {
    return this.#allocations.size;
  }

  /** @param address from where the tab has joined */
  credentialsFor(room: RoomCode, id: NodeId, address: string) {
    return this.#credentials.issue(room, id, address, this.#options.clock());
  }

  hasAllocation(client: Client): boolean {
    return this.#allocations.has(client.name);
  }

  /** @returns false if the packet was no TURN that this client may send */
  receive(client: Client, packet: Buffer): boolean {
    if (packet.length < CHANNEL_HEADER_BYTES || packet.length > MAX_RELAYED_BYTES) return false;
    const allocation = this.#allocations.get(client.name);
    const isData = isChannelData(packet[0]!);
    const cost = packet.length + (isData ? RELAY_COSTS.channelData : RELAY_COSTS.message);
    if (allocation && !this.#charge(allocation, cost)) return true;
    if (isData) return allocation !== undefined && this.#receiveChannelData(allocation, packet);

    const message = decode(packet);
    if (message === undefined) return false;
    if (message.type === METHOD.send + CLASS.indication)
      return allocation !== undefined && this.#receiveSend(allocation, message);
    if (!REQUESTS.has(message.type)) return false;
    client.send(this.#respond(client, message, allocation));
    return true;
  }

  /** Ends the client's allocation, if it has one. */
  release(client: Client): void {
    const allocation = this.#allocations.get(client.name);
    if (allocation === undefined) return;
    this.#allocations.delete(client.name);
    allocation.network.remove(allocation.name);
    for (const { quota } of allocation.quotas) quota.allocations.delete(allocation);
  }

  /** Ends the allocations that have expired, and those of tabs that have left or were removed. */
  sweep(): void {
    const { clock, hasSeat } = this.#options;
    const now = clock();
    for (const { client, user, expiresAt } of this.#allocations.values())
      if (expiresAt <= now || !hasSeat(user.room, user.id)) this.#disconnect(client);
    for (const [room, network] of this.#networks) {
      for (const id of network.tabs) if (!hasSeat(room, id)) network.removeTab(id);
      if (network.tabs.length === 0) this.#networks.delete(room);
    }
    this.#quotas.sweep(now);
  }

  close(): void {
    for (const { client } of this.#allocations.values()) this.#disconnect(client);
  }

  #disconnect(client: Client): void {
    this.release(client);
    client.close?.();
  }

  /** A browser slows down when packets are lost. A tab that goes on regardless is disconnected. */
  #charge({ client, quotas }: Allocation, cost: number): boolean {
    const now = this.#options.clock();
    for (const { quota, holder } of quotas) {
      const { scope, rate } = quota;
      // Anybody can forge a packet of UDP, so only a connection runs into debt. Shared quotas never do.
      const mayOwe = rate instanceof TokenBucket && client.close !== undefined;
      const outcome = mayOwe ? charge(rate, cost, now) : quota.take(holder, cost, now) ? 'granted' : 'refused';
      if (outcome === 'granted') continue;
      this.counts.dropped[scope]++;
      if (outcome === 'abused') this.#disconnect(client);
      return false;
    }
    return true;
  }

  #receiveChannelData(from: Allocation, packet: Buffer): boolean {
    const end = CHANNEL_HEADER_BYTES + packet.readUInt16BE(2);
    if (end > packet.length) return false;
    const peer = from.peerOfChannel.get(packet.readUInt16BE(0));
    if (peer !== undefined) this.#forward(from, peer, packet.subarray(CHANNEL_HEADER_BYTES, end));
    return true;
  }

  #receiveSend(from: Allocation, indication: StunMessage): boolean {
    const peer = decodeXorAddress(find(indication, ATTRIBUTE.xorPeerAddress));
    const data = find(indication, ATTRIBUTE.data);
    if (peer !== undefined && data !== undefined) this.#forward(from, nameOf(peer), data);
    return true;
  }

  #forward(from: Allocation, peer: string, data: Buffer): void {
    const to = from.network.at(peer);
    if (to === undefined) return;
    if (!from.permissions.has(to.endpoint.address) || !to.permissions.has(from.endpoint.address)) return;
    this.counts.packets++;
    this.counts.bytes += data.length;
    const channel = to.channelOfPeer.get(from.name);
    to.client.send(channel === undefined ? dataIndication(from.endpoint, data) : channelData(channel, data));
  }

  #respond(client: Client, request: StunMessage, allocation: Allocation | undefined): Buffer {
    const nonce = this.#credentials.nonceFor(client.name);
    const challenge = [
      { type: ATTRIBUTE.realm, value: Buffer.from(REALM) },
      { type: ATTRIBUTE.nonce, value: nonce },
    ];
    // Every client begins without credentials, to learn the nonce.
    if (request.integrity === null) return errorResponse(request, 401, challenge);
    const user = this.#authenticate(request, allocation);
    if (user === undefined) {
      this.counts.refused.credentials++;
      return errorResponse(request, 401, challenge);
    }
    if (!find(request, ATTRIBUTE.nonce)?.equals(nonce)) return errorResponse(request, 438, challenge);
    const { key } = user;
    if (allocation && !allocation.user.key.equals(key)) return errorResponse(request, 441, [], key);
    const unknown = unknownAttributesError(request, KNOWN_ATTRIBUTES, key);
    if (unknown) return unknown;

    const outcome = allocation ? this.#update(allocation, request) : this.#allocate(client, request, user);
    if (typeof outcome === 'number') return errorResponse(request, outcome, [], key);
    return successResponse(request, outcome, key);
  }

  /** Expired credentials make no new allocation, but a link that they have made goes on. */
  #authenticate(request: StunMessage, allocation: Allocation | undefined): User | undefined {
    const { clock, hasSeat } = this.#options;
    const user = this.#credentials.userOf(find(request, ATTRIBUTE.username)?.toString() ?? '');
    if (user === undefined || !hasIntegrity(request, user.key) || !hasSeat(user.room, user.id)) return undefined;
    return allocation !== undefined || clock() < user.expiresAt ? user : undefined;
  }

  #allocate(client: Client, request: StunMessage, user: User): Outcome {
    if (request.type !== METHOD.allocate) return 437;
    const transport = find(request, ATTRIBUTE.requestedTransport)?.[0];
    if (transport !== PROTOCOL_UDP) return transport === undefined ? 400 : 442;
    if ((find(request, ATTRIBUTE.requestedAddressFamily)?.[0] ?? FAMILY_IPV4) !== FAMILY_IPV4) return 440;
    const wantsNextPortReserved = (find(request, ATTRIBUTE.evenPort)?.[0] ?? 0) !== 0;
    if (wantsNextPortReserved) return 508;

    const now = this.#options.clock();
    const names = { tab: `${user.room} ${user.id}`, room: user.room, address: user.visitor, server: '' };
    const quotas = this.#quotas.of(names, now);
    const usedUp = quotas.find(
      (share) => !share.quota.take(share.holder, RELAY_COSTS.allocation, now) || !this.#makeSpace(share),
    );
    if (usedUp) {
      const { scope } = usedUp.quota;
      this.counts.refused[scope]++;
      return scope === 'server' ? 508 : 486;
    }
    const network = this.#networks.get(user.room) ?? new RoomNetwork<Allocation>();
    this.#networks.set(user.room, network);
    const endpoint = network.freeEndpoint(user.id);
    if (endpoint === undefined) return 508;

    const allocation: Allocation = {
      client,
      user,
      network,
      endpoint,
      name: nameOf(endpoint),
      quotas,
      // A copy, so that the packet's memory isn't kept.
      transaction: Buffer.from(request.transaction),
      permissions: new Set(),
      peerOfChannel: new Map(),
      channelOfPeer: new Map(),
      expiresAt: now + 1_000 * LIFETIME_S,
    };
    this.#allocations.set(client.name, allocation);
    network.add(allocation.name, allocation);
    for (const { quota, holder } of quotas) quota.allocations.set(allocation, holder);
    return allocated(allocation);
  }

  /** If the quota is full, a larger holder loses its newest allocation. False if there is none. */
  #makeSpace({ quota, holder }: QuotaShare<Allocation>): boolean {
    if (!quota.isFull) return true;
    const newest = [...quota.allocations.givingWayTo(holder)].at(-1);
    if (newest) this.#disconnect(newest.client);
    return newest !== undefined;
  }

  #update(allocation: Allocation, request: StunMessage): Outcome {
    switch (request.type) {
      case METHOD.allocate:
        return allocation.transaction.equals(request.transaction) ? allocated(allocation) : 437;
      case METHOD.refresh: {
        const seconds = find(request, ATTRIBUTE.lifetime)?.equals(uint32(0)) ? 0 : LIFETIME_S;
        allocation.expiresAt = this.#options.clock() + 1_000 * seconds;
        if (seconds === 0) this.release(allocation.client);
        return [{ type: ATTRIBUTE.lifetime, value: uint32(seconds) }];
      }
      default:
        return permit(allocation, request);
    }
  }
}

/** CreatePermission, and ChannelBind, which makes a permission too. */
function permit(allocation: Allocation, request: StunMessage): Outcome {
  const peers: Endpoint[] = [];
  for (const { type, value } of request.attributes) {
    if (type !== ATTRIBUTE.xorPeerAddress) continue;
    const peer = decodeXorAddress(value);
    if (peer === undefined || !isRelayed(peer)) return 403;
    peers.push(peer);
  }
  const [first] = peers;
  if (first === undefined) return 400;
  if (request.type === METHOD.channelBind && !bindChannel(allocation, request, nameOf(first))) return 400;
  for (const { address } of peers) allocation.permissions.add(address);
  return [];
}

function bindChannel({ peerOfChannel, channelOfPeer }: Allocation, request: StunMessage, peer: string): boolean {
  const field = find(request, ATTRIBUTE.channelNumber);
  if (field?.length !== 4 || !isChannelData(field[0]!)) return false;
  const channel = field.readUInt16BE();
  if (peerOfChannel.get(channel) === peer) return true;
  if (peerOfChannel.has(channel) || channelOfPeer.has(peer) || peerOfChannel.size >= MAX_CHANNELS) return false;
  peerOfChannel.set(channel, peer);
  channelOfPeer.set(peer, channel);
  return true;
}

function allocated({ endpoint, transaction }: Allocation): Attribute[] {
  const address = encodeXorAddress(endpoint, transaction)!;
  return [
    { type: ATTRIBUTE.xorRelayedAddress, value: address },
    // Behind a proxy, the client's real address would be 127.0.0.1, and Firefox then discards the allocation.
    { type: ATTRIBUTE.xorMappedAddress, value: address },
    { type: ATTRIBUTE.lifetime, value: uint32(LIFETIME_S) },
  ];
}

function dataIndication(from: Endpoint, data: Buffer): Buffer {
  const transaction = randomBytes(12);
  const attributes = [
    { type: ATTRIBUTE.xorPeerAddress, value: encodeXorAddress(from, transaction)! },
    { type: ATTRIBUTE.data, value: data },
  ];
  return encode({ type: METHOD.data + CLASS.indication, transaction, attributes, hasFingerprint: false });
}

/** TCP requires the padding, and UDP allows it. */
export function channelData(channel: number, data: Buffer): Buffer {
  const packet = Buffer.allocUnsafe(CHANNEL_HEADER_BYTES + padded(data.length));
  packet.writeUInt16BE(channel, 0);
  packet.writeUInt16BE(data.length, 2);
  data.copy(packet, CHANNEL_HEADER_BYTES);
  return packet.fill(0, CHANNEL_HEADER_BYTES + data.length);
}
