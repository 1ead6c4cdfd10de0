import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_MESSAGE_BYTES, ChannelConnection } from './connection.ts';
import {
  type ChannelsMessage,
  channelsSchema,
  type ChannelsMessageOf,
  MAX_ABOUT_BYTES,
  MAX_CHANNELS,
  MAX_NAME_LENGTH,
} from './messages.ts';

/**
 * Named channels that carry the bytes of other programs, such as Yjs, between neighbours. To those programs a channel
 * is like a WebSocket to each peer. Every node announces which channels it has open, and two neighbours with the same
 * channel get a connection (`connection.ts`).
 */

/** How often the list of open channels is repeated, in case it was lost. */
export const ANNOUNCE_EVERY_MS: Milliseconds = 2_000;

/** If more bytes than this are unacknowledged, the peer is disconnected for `RECONNECT_AFTER_MS`. */
export const MAX_WAITING_BYTES = 4 * MAX_MESSAGE_BYTES;

export const RECONNECT_AFTER_MS: Milliseconds = 1_000;

/** Thrown if a channel can't be opened, or a message can't be sent. The error says why, and what to do. */
export class UnfitForChannel extends Error {
  override readonly name = 'UnfitForChannel';
}

/** `up` comes before a peer's first message, and `down` after its last one. */
export interface ChannelListener {
  /** @param about what the peer said of itself when it opened the channel */
  up(peer: NodeId, about: Uint8Array): void;
  down(peer: NodeId): void;
  message(peer: NodeId, bytes: Uint8Array): void;
}

export interface Channel {
  readonly name: string;
  peers(): readonly NodeId[];
  /** Returns false if the peer is not on the channel. Throws an `UnfitForChannel` if the message is too large. */
  send(peer: NodeId, bytes: Uint8Array): boolean;
  /** Leaves the channel. The listener isn't called any more. */
  close(): void;
}

interface OpenChannel {
  readonly name: string;
  readonly about: Uint8Array;
  readonly listener: ChannelListener;
  readonly connections: Map<NodeId, ChannelConnection>;
  /**
   * This end's number for its connection to each neighbour. A new connection gets a new number, so messages of an old
   * one are recognised. A neighbour has none while it's disconnected for exceeding `MAX_WAITING_BYTES`.
   */
  readonly connectionNumbers: Map<NodeId, number>;
}

export class Channels implements Protocol<ChannelsMessage> {
  private readonly host: Host<ChannelsMessage>;
  private readonly openChannels = new Map<string, OpenChannel>();
  private readonly neighbours = new Map<NodeId, NeighbourChannels>();
  private lastConnectionNumber = 0;
  private announcementCount = 0;
  private staleMessageCount = 0;
  private overflowCount = 0;

  constructor(host: Host<ChannelsMessage>) {
    this.host = host;
  }

  start(): void {
    this.announcePeriodically();
  }

  /**
   * Opens a channel, or throws an `UnfitForChannel`. Peers that are on it already are reported after the call.
   * @param about a few bytes about this node, which each peer's listener gets in `up`
   */
  open(name: string, about: Uint8Array, listener: ChannelListener): Channel {
    const problem = this.whyNotOpen(name, about);
    if (problem !== null) throw new UnfitForChannel(problem);
    const openChannel = { name, listener, about: about.slice(), connections: new Map(), connectionNumbers: new Map() };
    this.openChannels.set(name, openChannel);
    for (const id of this.neighbours.keys()) this.assignConnectionNumber(openChannel, id);
    this.announceToAll();
    // The caller needs the channel before its listener is called.
    this.host.after(0, () => {
      for (const id of [...this.neighbours.keys()]) this.reconcile(openChannel, id);
    });
    return {
      name,
      peers: () => [...openChannel.connections.keys()],
      send: (peer, bytes) => this.send(openChannel, peer, bytes),
      close: () => this.close(openChannel),
    };
  }

  neighbourUp(id: NodeId): void {
    this.neighbours.set(id, new NeighbourChannels());
    for (const openChannel of this.openChannels.values()) this.assignConnectionNumber(openChannel, id);
    this.announce(id, { wantsReply: true });
  }

  neighbourDown(id: NodeId): void {
    this.neighbours.delete(id);
    for (const openChannel of [...this.openChannels.values()]) {
      openChannel.connectionNumbers.delete(id);
      this.reconcile(openChannel, id);
    }
  }

  receive(from: NodeId, message: ChannelsMessage): void {
    if (message.type === 'here') return this.receiveAnnouncement(from, message);
    const connection = this.openChannels.get(message.channel)?.connections.get(from);
    // A message's `to` and `from` are the receiver's and the sender's number for their connection.
    if (connection?.ends.ownNumber !== message.to || connection.ends.peerNumber !== message.from)
      this.staleMessageCount += 1;
    else connection.receive(message);
  }

  inspect() {
    const { staleMessageCount, overflowCount } = this;
    const channels = Array.from(this.openChannels.values(), ({ name, connections }) => ({
      name,
      peers: Array.from(connections.values(), ({ ends, waitingBytes, oversizeCount }) => ({
        peer: ends.peer,
        waitingBytes,
        oversizeCount,
      })),
    }));
    return { channels, stale: staleMessageCount, overflows: overflowCount } satisfies Json;
  }

  private whyNotOpen(name: string, about: Uint8Array): string | null {
    if (name.length === 0 || name.length > MAX_NAME_LENGTH)
      return `A channel's name has 1 to ${MAX_NAME_LENGTH} characters, and this one has ${name.length}.`;
    if (this.openChannels.has(name))
      return `This node has the channel '${name}' open already. Close it first, or take another name.`;
    if (this.openChannels.size === MAX_CHANNELS)
      return `This node has ${MAX_CHANNELS} channels open, and that is the limit. Close one first.`;
    if (about.length > MAX_ABOUT_BYTES)
      return `What a channel tells of who opened it takes ${about.length} bytes, and ${MAX_ABOUT_BYTES} is the limit.`;
    return null;
  }

  private close(openChannel: OpenChannel): void {
    if (this.openChannels.get(openChannel.name) !== openChannel) return;
    this.openChannels.delete(openChannel.name);
    for (const connection of openChannel.connections.values()) this.end(openChannel, connection, 'closed');
    this.announceToAll();
  }

  private send(openChannel: OpenChannel, peer: NodeId, bytes: Uint8Array): boolean {
    if (bytes.length > MAX_MESSAGE_BYTES) {
      throw new UnfitForChannel(
        `This message takes ${bytes.length} bytes and a channel carries ${MAX_MESSAGE_BYTES}. Send it in parts.`,
      );
    }
    const connection = openChannel.connections.get(peer);
    if (connection === undefined) return false;
    if (connection.waitingBytes + bytes.length > MAX_WAITING_BYTES) {
      this.overflow(openChannel, connection);
      return false;
    }
    connection.send(bytes);
    return true;
  }

  /** Too many bytes wait for the peer, so both programs start over with a new connection. */
  private overflow(openChannel: OpenChannel, connection: ChannelConnection): void {
    const { peer } = connection.ends;
    const neighbour = this.neighbours.get(peer);
    this.overflowCount += 1;
    openChannel.connectionNumbers.delete(peer);
    this.end(openChannel, connection, 'overflow');
    this.announce(peer);
    openChannel.listener.down(peer);
    this.host.after(RECONNECT_AFTER_MS, () => {
      // The link may have closed since, and even opened again.
      if (this.neighbours.get(peer) !== neighbour || this.openChannels.get(openChannel.name) !== openChannel) return;
      this.assignConnectionNumber(openChannel, peer);
      this.announce(peer);
      this.reconcile(openChannel, peer);
    });
  }

  private receiveAnnouncement(from: NodeId, { round, wantsReply, channels }: ChannelsMessageOf<'here'>): void {
    const neighbour = this.neighbours.get(from);
    // The link isn't up at this end yet. `neighbourUp` will ask for the list.
    if (neighbour === undefined) return;
    if (neighbour.update(round, channels)) {
      for (const openChannel of [...this.openChannels.values()]) this.reconcile(openChannel, from);
    }
    if (wantsReply) this.announce(from);
  }

  /** Connects to a neighbour or disconnects from it, because it may have opened, closed or reopened the channel. */
  private reconcile(openChannel: OpenChannel, id: NodeId): void {
    const announced = this.neighbours.get(id)?.channel(openChannel.name);
    const ownNumber = openChannel.connectionNumbers.get(id);
    const connection = openChannel.connections.get(id);
    if (connection !== undefined) {
      if (connection.ends.peerNumber === announced?.connectionNumber && connection.ends.ownNumber === ownNumber) return;
      this.end(openChannel, connection, 'left');
      openChannel.listener.down(id);
    }
    if (this.openChannels.get(openChannel.name) !== openChannel) return;
    if (announced !== undefined && ownNumber !== undefined) this.connect(openChannel, id, ownNumber, announced);
  }

  private connect(
    openChannel: OpenChannel,
    peer: NodeId,
    ownNumber: number,
    { connectionNumber: peerNumber, about }: AnnouncedChannel,
  ): void {
    const { name: channel, listener } = openChannel;
    const ends = { channel, peer, ownNumber, peerNumber };
    const onMessage = (message: Uint8Array) => listener.message(peer, message);
    openChannel.connections.set(peer, new ChannelConnection(this.host, ends, onMessage));
    this.host.record('met', { channel, peer });
    listener.up(peer, about);
  }

  private end({ connections }: OpenChannel, connection: ChannelConnection, reason: string): void {
    const { channel, peer } = connection.ends;
    connection.end();
    connections.delete(peer);
    this.host.record('parted', { channel, peer, why: reason });
  }

  private assignConnectionNumber(openChannel: OpenChannel, id: NodeId): void {
    this.lastConnectionNumber += 1;
    openChannel.connectionNumbers.set(id, this.lastConnectionNumber);
  }

  private announcePeriodically(): void {
    this.announceToAll();
    this.host.after(ANNOUNCE_EVERY_MS, () => this.announcePeriodically());
  }

  private announceToAll(): void {
    for (const id of this.neighbours.keys()) this.announce(id);
  }

  /** Sends a neighbour the list of open channels, in a `here` message. `round` numbers these lists. */
  private announce(id: NodeId, { wantsReply = false } = {}): void {
    this.announcementCount += 1;
    const channels = [...this.openChannels.values()].flatMap(({ name, about, connectionNumbers }) => {
      const connectionNumber = connectionNumbers.get(id);
      return connectionNumber === undefined ? [] : [{ name, connectionNumber, about }];
    });
    this.host.send(id, { type: 'here', round: this.announcementCount, wantsReply, channels });
  }
}

export const channels: ProtocolDefinition<ChannelsMessage, Channels> = {
  name: 'channels',
  version: 2,
  schema: channelsSchema,
  lane: 'stream',
  create: (host) => new Channels(host),
};

type AnnouncedChannel = ChannelsMessageOf<'here'>['channels'][number];

/** A neighbour's latest list of open channels. */
export class NeighbourChannels {
  private round = 0;
  private channels = new Map<string, AnnouncedChannel>();

  /** Stores the list with the number `round`. Returns false if that list or a newer one has arrived already. */
  update(round: number, channels: readonly AnnouncedChannel[]): boolean {
    if (round <= this.round) return false;
    this.round = round;
    // `about` is copied, so that it shares no memory with the received message.
    this.channels = new Map(channels.map((each) => [each.name, { ...each, about: each.about.slice() }]));
    return true;
  }

  channel(name: string): AnnouncedChannel | undefined {
    return this.channels.get(name);
  }
}
