import { randomBytes } from 'node:crypto';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import { chargeWithDebt, type ServerLimits, MAX_CHANNELS, MAX_RELAYED_BYTES, RELAY_COSTS } from '../limits/limits.ts';
import {
  ATTRIBUTE,
  type Attribute,
  CLASS,
  decode,
  decodeXorAddress,
  encode,
  encodeXorAddress,
  type Endpoint,
  ERROR,
  type ErrorCode,
  errorResponse,
  FAMILY_IPV4,
  findAttribute,
  hasIntegrity,
  METHOD,
  paddedLength,
  type StunMessage,
  successResponse,
  TRANSACTION_BYTES,
  uint32,
  unknownAttributesError,
} from '../stun/stun-message.ts';
import { Credentials, REALM, type TurnUser } from './credentials.ts';
import { Quotas, type QuotaShare, type QuotaScope } from './quotas.ts';
import { isRelayAddress, endpointKeyOf, RoomNetwork } from './room-network.ts';

/**
 * A TURN server (RFC 8656) for browser tabs that have no direct path to each other. It only passes packets from one of
 * its allocations to another, so its relayed addresses are made up, and have no sockets.
 *
 * Invariants:
 * - The only way out is `TurnClient.send`: to a client that has just sent a request, or that holds an allocation.
 * - Data only passes between two allocations of one room (one class), and only if each has a permission for the other.
 * - From its creation until `release`, an allocation counts in the quotas of its tab, room, IP address and server.
 */

/** A TCP connection, or an address and port that send UDP. */
export interface TurnClient {
  /** Unique among all clients: the RFC's 5-tuple. */
  readonly name: string;
  /** It may lose the packet, as a network would. */
  send(packet: Buffer): void;
  /** Only clients over TCP have this. */
  close?(): void;
}

/** A relayed address, which is one end of one WebRTC link. Its permissions and channels last as long as it does. */
interface Allocation {
  readonly client: TurnClient;
  readonly user: TurnUser;
  /** The made-up addresses of its room. */
  readonly network: RoomNetwork<Allocation>;
  readonly endpoint: Endpoint;
  /** The endpoint as `address:port`. */
  readonly endpointKey: string;
  /** The quotas of its tab, room, IP address and server. A `holder` identifies this tab among those who share one. */
  readonly quotas: readonly QuotaShare<Allocation>[];
  /** The transaction id of the Allocate request, to recognise a retransmission over UDP. */
  readonly transactionId: Buffer;
  /** TURN's permissions: the IP addresses of the peers with which it may exchange data. */
  readonly permittedAddresses: Set<string>;
  /** In both maps, a peer is given by its `endpointKey`. */
  readonly peerByChannel: Map<number, string>;
  readonly channelByPeer: Map<string, number>;
  expiresAt: Milliseconds;
}

type AttributesOrError = readonly Attribute[] | ErrorCode;

/**
 * A fifth of the RFC's default. A tab that is killed leaves its UDP allocations behind, and they use up quota until
 * they expire.
 */
const LIFETIME_SECONDS = 120;
const PROTOCOL_UDP = 17;

/** A channel's number and the length of its data. */
export const CHANNEL_HEADER_BYTES = 4;

/** Channel numbers begin with the bits 01, and STUN messages with 00. */
export const isChannelData = (firstByte: number): boolean => firstByte >> 6 === 1;

const REQUEST_METHODS: ReadonlySet<number> = new Set([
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
  readonly limits: Pick<ServerLimits, 'relay'>;
  readonly clock: () => Milliseconds;
  /** Whether this tab is still a member of the room. */
  readonly hasSeat: (room: RoomCode, id: NodeId) => boolean;
}

export class RelayCounts {
  packets = 0;
  bytes = 0;
  /** Dropped packets, by the quota that was used up. `backlog` means that the receiver didn't read. */
  readonly dropped: Record<QuotaScope | 'backlog', number> = { tab: 0, room: 0, address: 0, server: 0, backlog: 0 };
  /** Refused requests, by the quota that was used up, or for wrong credentials. */
  readonly refused: Record<QuotaScope | 'credentials', number> = {
    tab: 0,
    room: 0,
    address: 0,
    server: 0,
    credentials: 0,
  };
}

export class TurnRelay {
  /** A random id for this process. If it changes, tabs know that their relayed links are gone. */
  readonly instanceId = randomBytes(6).toString('hex');
  readonly counts = new RelayCounts();
  readonly #options: RelayOptions;
  readonly #credentials = new Credentials();
  readonly #quotas: Quotas<Allocation>;
  readonly #networksByRoom = new Map<RoomCode, RoomNetwork<Allocation>>();
  readonly #allocationsByClient = new Map<string, Allocation>();

  constructor(options: RelayOptions) {
    this.#options = options;
    this.#quotas = new Quotas(options.limits.relay);
  }

  get allocationCount(): number {
    return this.#allocationsByClient.size;
  }

  /** @param address the IP address from which the tab has joined its room */
  credentialsFor(room: RoomCode, id: NodeId, address: string) {
    return this.#credentials.issue(room, id, address, this.#options.clock());
  }

  hasAllocation(client: TurnClient): boolean {
    return this.#allocationsByClient.has(client.name);
  }

  /** @returns false if the packet isn't TURN, or is something that this client may not send */
  receive(client: TurnClient, packet: Buffer): boolean {
    if (packet.length < CHANNEL_HEADER_BYTES || packet.length > MAX_RELAYED_BYTES) return false;
    const allocation = this.#allocationsByClient.get(client.name);
    const isData = isChannelData(packet[0]!);
    const cost = packet.length + (isData ? RELAY_COSTS.channelData : RELAY_COSTS.message);
    if (allocation && !this.#charge(allocation, cost)) return true;
    if (isData) return allocation !== undefined && this.#receiveChannelData(allocation, packet);

    const message = decode(packet);
    if (message === undefined) return false;
    if (message.type === METHOD.send + CLASS.indication)
      return allocation !== undefined && this.#receiveSend(allocation, message);
    if (!REQUEST_METHODS.has(message.type)) return false;
    client.send(this.#respond(client, message, allocation));
    return true;
  }

  release(client: TurnClient): void {
    const allocation = this.#allocationsByClient.get(client.name);
    if (allocation === undefined) return;
    this.#allocationsByClient.delete(client.name);
    allocation.network.remove(allocation.endpointKey);
    for (const { quota } of allocation.quotas) quota.allocations.delete(allocation);
  }

  /** Ends the allocations that have expired, and those of tabs that have left or were removed. */
  sweep(): void {
    const { clock, hasSeat } = this.#options;
    const now = clock();
    for (const { client, user, expiresAt } of this.#allocationsByClient.values())
      if (expiresAt <= now || !hasSeat(user.room, user.id)) this.#disconnect(client);
    for (const [room, network] of this.#networksByRoom) {
      for (const id of network.tabIds) if (!hasSeat(room, id)) network.removeTab(id);
      if (network.tabIds.length === 0) this.#networksByRoom.delete(room);
    }
    this.#quotas.sweep(now);
  }

  close(): void {
    for (const { client } of this.#allocationsByClient.values()) this.#disconnect(client);
  }

  #disconnect(client: TurnClient): void {
    this.release(client);
    client.close?.();
  }

  /**
   * Charges a packet to all its quotas, and returns false if it must be dropped. A browser slows down when packets are
   * lost. A tab that goes on regardless is disconnected.
   */
  #charge({ client, quotas }: Allocation, cost: number): boolean {
    const now = this.#options.clock();
    for (const { quota, holder } of quotas) {
      const { scope, rate } = quota;
      // A client that keeps sending into an empty bucket runs into debt, and is disconnected. Anybody can forge UDP in
      // another's name, so that only applies to TCP clients, and only to the tab's own quota (a TokenBucket).
      const allowsDebt = rate instanceof TokenBucket && client.close !== undefined;
      const outcome = allowsDebt
        ? chargeWithDebt(rate, cost, now)
        : quota.take(holder, cost, now)
          ? 'granted'
          : 'refused';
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
    const peer = from.peerByChannel.get(packet.readUInt16BE(0));
    if (peer !== undefined) this.#forward(from, peer, packet.subarray(CHANNEL_HEADER_BYTES, end));
    return true;
  }

  #receiveSend(from: Allocation, indication: StunMessage): boolean {
    const peer = decodeXorAddress(findAttribute(indication, ATTRIBUTE.xorPeerAddress));
    const data = findAttribute(indication, ATTRIBUTE.data);
    if (peer !== undefined && data !== undefined) this.#forward(from, endpointKeyOf(peer), data);
    return true;
  }

  #forward(from: Allocation, peer: string, data: Buffer): void {
    const to = from.network.allocationAt(peer);
    if (to === undefined) return;
    if (!from.permittedAddresses.has(to.endpoint.address) || !to.permittedAddresses.has(from.endpoint.address)) return;
    this.counts.packets++;
    this.counts.bytes += data.length;
    const channel = to.channelByPeer.get(from.endpointKey);
    to.client.send(channel === undefined ? dataIndication(from.endpoint, data) : channelData(channel, data));
  }

  #respond(client: TurnClient, request: StunMessage, allocation: Allocation | undefined): Buffer {
    const nonce = this.#credentials.nonceFor(client.name);
    const challenge = [
      { type: ATTRIBUTE.realm, value: Buffer.from(REALM) },
      { type: ATTRIBUTE.nonce, value: nonce },
    ];
    // Every client begins without credentials, to learn the nonce.
    if (request.integrity === null) return errorResponse(request, ERROR.unauthenticated, challenge);
    const user = this.#authenticate(request, allocation);
    if (user === undefined) {
      this.counts.refused.credentials++;
      return errorResponse(request, ERROR.unauthenticated, challenge);
    }
    if (!findAttribute(request, ATTRIBUTE.nonce)?.equals(nonce))
      return errorResponse(request, ERROR.staleNonce, challenge);
    const { integrityKey } = user;
    if (allocation && !allocation.user.integrityKey.equals(integrityKey))
      return errorResponse(request, ERROR.wrongCredentials, [], integrityKey);
    const unknownAttributesResponse = unknownAttributesError(request, KNOWN_ATTRIBUTES, integrityKey);
    if (unknownAttributesResponse) return unknownAttributesResponse;

    const outcome = allocation
      ? this.#handleWithAllocation(allocation, request)
      : this.#allocate(client, request, user);
    if (typeof outcome === 'number') return errorResponse(request, outcome, [], integrityKey);
    return successResponse(request, outcome, integrityKey);
  }

  /** Expired credentials can't make a new allocation, but they can still refresh an existing one. */
  #authenticate(request: StunMessage, allocation: Allocation | undefined): TurnUser | undefined {
    const { clock, hasSeat } = this.#options;
    const user = this.#credentials.parseUsername(findAttribute(request, ATTRIBUTE.username)?.toString() ?? '');
    if (user === undefined || !hasIntegrity(request, user.integrityKey) || !hasSeat(user.room, user.id))
      return undefined;
    return allocation !== undefined || clock() < user.expiresAt ? user : undefined;
  }

  #allocate(client: TurnClient, request: StunMessage, user: TurnUser): AttributesOrError {
    if (request.type !== METHOD.allocate) return ERROR.allocationMismatch;
    const transport = findAttribute(request, ATTRIBUTE.requestedTransport)?.[0];
    if (transport !== PROTOCOL_UDP) return transport === undefined ? ERROR.badRequest : ERROR.unsupportedTransport;
    if ((findAttribute(request, ATTRIBUTE.requestedAddressFamily)?.[0] ?? FAMILY_IPV4) !== FAMILY_IPV4)
      return ERROR.unsupportedAddressFamily;
    const wantsNextPortReserved = (findAttribute(request, ATTRIBUTE.evenPort)?.[0] ?? 0) !== 0;
    if (wantsNextPortReserved) return ERROR.insufficientCapacity;

    const now = this.#options.clock();
    const scopeIds = { tab: `${user.room} ${user.id}`, room: user.room, address: user.addressHash, server: '' };
    const quotas = this.#quotas.sharesFor(scopeIds, now);
    const exhaustedShare = quotas.find(
      (share) => !share.quota.take(share.holder, RELAY_COSTS.allocation, now) || !this.#makeSpace(share),
    );
    if (exhaustedShare) {
      const { scope } = exhaustedShare.quota;
      this.counts.refused[scope]++;
      return scope === 'server' ? ERROR.insufficientCapacity : ERROR.quotaReached;
    }
    const network = this.#networksByRoom.get(user.room) ?? new RoomNetwork<Allocation>();
    this.#networksByRoom.set(user.room, network);
    const endpoint = network.nextFreeEndpoint(user.id);
    if (endpoint === undefined) return ERROR.insufficientCapacity;

    const allocation: Allocation = {
      client,
      user,
      network,
      endpoint,
      endpointKey: endpointKeyOf(endpoint),
      quotas,
      // A copy, so that the packet's memory isn't kept.
      transactionId: Buffer.from(request.transactionId),
      permittedAddresses: new Set(),
      peerByChannel: new Map(),
      channelByPeer: new Map(),
      expiresAt: now + 1_000 * LIFETIME_SECONDS,
    };
    this.#allocationsByClient.set(client.name, allocation);
    network.add(allocation.endpointKey, allocation);
    for (const { quota, holder } of quotas) quota.allocations.set(allocation, holder);
    return allocateResponseOf(allocation);
  }

  /** If the quota is full, a holder with more allocations loses its newest. False if there is no such holder. */
  #makeSpace({ quota, holder }: QuotaShare<Allocation>): boolean {
    if (!quota.isFull) return true;
    const newestEvictable = [...quota.allocations.evictableFor(holder)].at(-1);
    if (newestEvictable) this.#disconnect(newestEvictable.client);
    return newestEvictable !== undefined;
  }

  #handleWithAllocation(allocation: Allocation, request: StunMessage): AttributesOrError {
    switch (request.type) {
      case METHOD.allocate:
        return allocation.transactionId.equals(request.transactionId)
          ? allocateResponseOf(allocation)
          : ERROR.allocationMismatch;
      case METHOD.refresh: {
        const seconds = findAttribute(request, ATTRIBUTE.lifetime)?.equals(uint32(0)) ? 0 : LIFETIME_SECONDS;
        allocation.expiresAt = this.#options.clock() + 1_000 * seconds;
        if (seconds === 0) this.release(allocation.client);
        return [{ type: ATTRIBUTE.lifetime, value: uint32(seconds) }];
      }
      default:
        return addPermissions(allocation, request);
    }
  }
}

/** Handles CreatePermission, and ChannelBind, which creates a permission too. */
function addPermissions(allocation: Allocation, request: StunMessage): AttributesOrError {
  const peers: Endpoint[] = [];
  for (const { type, value } of request.attributes) {
    if (type !== ATTRIBUTE.xorPeerAddress) continue;
    const peer = decodeXorAddress(value);
    if (peer === undefined || !isRelayAddress(peer)) return ERROR.forbidden;
    peers.push(peer);
  }
  const [firstPeer] = peers;
  if (firstPeer === undefined) return ERROR.badRequest;
  if (request.type === METHOD.channelBind && !bindChannel(allocation, request, endpointKeyOf(firstPeer)))
    return ERROR.badRequest;
  for (const { address } of peers) allocation.permittedAddresses.add(address);
  return [];
}

function bindChannel({ peerByChannel, channelByPeer }: Allocation, request: StunMessage, peer: string): boolean {
  const field = findAttribute(request, ATTRIBUTE.channelNumber);
  if (field?.length !== 4 || !isChannelData(field[0]!)) return false;
  const channel = field.readUInt16BE();
  if (peerByChannel.get(channel) === peer) return true;
  if (peerByChannel.has(channel) || channelByPeer.has(peer) || peerByChannel.size >= MAX_CHANNELS) return false;
  peerByChannel.set(channel, peer);
  channelByPeer.set(peer, channel);
  return true;
}

function allocateResponseOf({ endpoint, transactionId }: Allocation): Attribute[] {
  const address = encodeXorAddress(endpoint, transactionId)!;
  return [
    { type: ATTRIBUTE.xorRelayedAddress, value: address },
    // Behind a proxy, the client's real address would be 127.0.0.1, and Firefox then discards the allocation.
    { type: ATTRIBUTE.xorMappedAddress, value: address },
    { type: ATTRIBUTE.lifetime, value: uint32(LIFETIME_SECONDS) },
  ];
}

function dataIndication(from: Endpoint, data: Buffer): Buffer {
  const transactionId = randomBytes(TRANSACTION_BYTES);
  const attributes = [
    { type: ATTRIBUTE.xorPeerAddress, value: encodeXorAddress(from, transactionId)! },
    { type: ATTRIBUTE.data, value: data },
  ];
  return encode({ type: METHOD.data + CLASS.indication, transactionId, attributes, hasFingerprint: false });
}

/** Builds a ChannelData message. It's padded to four bytes, which TCP requires and UDP allows. */
export function channelData(channel: number, data: Buffer): Buffer {
  const packet = Buffer.allocUnsafe(CHANNEL_HEADER_BYTES + paddedLength(data.length));
  packet.writeUInt16BE(channel, 0);
  packet.writeUInt16BE(data.length, 2);
  data.copy(packet, CHANNEL_HEADER_BYTES);
  return packet.fill(0, CHANNEL_HEADER_BYTES + data.length);
}
