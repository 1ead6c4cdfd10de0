import type { Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { MAX_MESSAGE_BYTES, ChannelConnection } from './connection.ts';
import {
  type ChannelsMessage,
  channelsSchema,
  type Kind,
  MAX_ABOUT_BYTES,
  MAX_CHANNELS,
  MAX_NAME_LENGTH,
} from './messages.ts';

/**
 * Named channels that carry other programs' bytes between neighbours that have opened the same one: CHANNEL-1 to
 * CHANNEL-9 in README.md.
 */

/** How often the list of open channels is repeated, in case it was lost. */
export const ANNOUNCE_EVERY_MS: Milliseconds = 2_000;

/** A peer that leaves more unacknowledged is disconnected for a while. */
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
  /** False if the peer is not on the channel. Throws an `UnfitForChannel`. */
  send(peer: NodeId, bytes: Uint8Array): boolean;
  /** The listener isn't called any more. */
  close(): void;
}

interface OpenChannel {
  readonly name: string;
  readonly about: Uint8Array;
  readonly listener: ChannelListener;
  readonly connections: Map<NodeId, ChannelConnection>;
  /** This end's connection number for each neighbour. After an overflow, that neighbour has none for a while. */
  readonly connectionNumbers: Map<NodeId, number>;
}

export class Channels implements Protocol<ChannelsMessage> {
  private readonly host: Host<ChannelsMessage>;
  private readonly openChannels = new Map<string, OpenChannel>();
  private readonly neighbours = new Map<NodeId, NeighbourChannels>();
  private lastNumber = 0;
  private announcementCount = 0;
  private staleMessages = 0;
  private overflows = 0;

  constructor(host: Host<ChannelsMessage>) {
    this.host = host;
  }

  start(): void {
    this.announcePeriodically();
  }

  /** Peers that are there already are reported after this call has returned. Throws an `UnfitForChannel`. */
  open(name: string, about: Uint8Array, listener: ChannelListener): Channel {
    const problem = this.whyNotOpen(name, about);
    if (problem !== null) throw new UnfitForChannel(problem);
    const opening = { name, listener, about: about.slice(), connections: new Map(), connectionNumbers: new Map() };
    this.openChannels.set(name, opening);
    for (const id of this.neighbours.keys()) this.assignConnectionNumber(opening, id);
    this.announceToAll();
    // The caller needs the channel before its listener is called.
    this.host.after(0, () => {
      for (const id of [...this.neighbours.keys()]) this.reconcile(opening, id);
    });
    return {
      name,
      peers: () => [...opening.connections.keys()],
      send: (peer, bytes) => this.send(opening, peer, bytes),
      close: () => this.close(opening),
    };
  }

  neighbourUp(id: NodeId): void {
    this.neighbours.set(id, new NeighbourChannels());
    for (const opening of this.openChannels.values()) this.assignConnectionNumber(opening, id);
    this.announce(id, true);
  }

  neighbourDown(id: NodeId): void {
    this.neighbours.delete(id);
    for (const opening of [...this.openChannels.values()]) {
      opening.connectionNumbers.delete(id);
      this.reconcile(opening, id);
    }
  }

  receive(from: NodeId, message: ChannelsMessage): void {
    if (message.type === 'here') return this.receiveAnnouncement(from, message);
    const connection = this.openChannels.get(message.channel)?.connections.get(from);
    if (connection?.ends.from !== message.to || connection.ends.to !== message.from) this.staleMessages += 1;
    else connection.receive(message);
  }

  inspect() {
    const { staleMessages, overflows } = this;
    const channels = Array.from(this.openChannels.values(), ({ name, connections }) => ({
      name,
      peers: Array.from(connections.values(), ({ ends, waitingBytes, refused }) => ({
        peer: ends.peer,
        waitingBytes,
        refused,
      })),
    }));
    return { channels, stale: staleMessages, overflows } satisfies Json;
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

  private close(opening: OpenChannel): void {
    if (this.openChannels.get(opening.name) !== opening) return;
    this.openChannels.delete(opening.name);
    for (const connection of opening.connections.values()) this.end(opening, connection, 'closed');
    this.announceToAll();
  }

  private send(opening: OpenChannel, peer: NodeId, bytes: Uint8Array): boolean {
    if (bytes.length > MAX_MESSAGE_BYTES) {
      throw new UnfitForChannel(
        `This message takes ${bytes.length} bytes and a channel carries ${MAX_MESSAGE_BYTES}. Send it in parts.`,
      );
    }
    const connection = opening.connections.get(peer);
    if (connection === undefined) return false;
    if (connection.waitingBytes + bytes.length > MAX_WAITING_BYTES) {
      this.overflow(opening, connection);
      return false;
    }
    connection.send(bytes);
    return true;
  }

  /** The peer acknowledges nothing, so both programs start over with a new connection. */
  private overflow(opening: OpenChannel, connection: ChannelConnection): void {
    const { peer } = connection.ends;
    const link = this.neighbours.get(peer);
    this.overflows += 1;
    opening.connectionNumbers.delete(peer);
    this.end(opening, connection, 'overflow');
    this.announce(peer, false);
    opening.listener.down(peer);
    this.host.after(RECONNECT_AFTER_MS, () => {
      // The link may have closed since, and even opened again.
      if (this.neighbours.get(peer) !== link || this.openChannels.get(opening.name) !== opening) return;
      this.assignConnectionNumber(opening, peer);
      this.announce(peer, false);
      this.reconcile(opening, peer);
    });
  }

  private receiveAnnouncement(from: NodeId, { round, asks, channels }: Kind<'here'>): void {
    const neighbour = this.neighbours.get(from);
    // The link isn't up at this end yet. `neighbourUp` will ask for the list.
    if (neighbour === undefined) return;
    if (neighbour.take(round, channels)) {
      for (const opening of [...this.openChannels.values()]) this.reconcile(opening, from);
    }
    if (asks) this.announce(from, false);
  }

  /** Connects to a neighbour or disconnects from it, because it may have opened, closed or reopened the channel. */
  private reconcile(opening: OpenChannel, id: NodeId): void {
    const theirs = this.neighbours.get(id)?.channel(opening.name);
    const own = opening.connectionNumbers.get(id);
    const connection = opening.connections.get(id);
    if (connection !== undefined) {
      if (connection.ends.to === theirs?.opening && connection.ends.from === own) return;
      this.end(opening, connection, 'left');
      opening.listener.down(id);
    }
    if (this.openChannels.get(opening.name) !== opening) return;
    if (theirs !== undefined && own !== undefined) this.connect(opening, id, own, theirs);
  }

  private connect(opening: OpenChannel, peer: NodeId, from: number, { opening: to, about }: AnnouncedChannel): void {
    const { name: channel, listener } = opening;
    const ends = { channel, peer, from, to };
    const arrived = (message: Uint8Array) => listener.message(peer, message);
    opening.connections.set(peer, new ChannelConnection(this.host, ends, arrived));
    this.host.record('met', { channel, peer });
    listener.up(peer, about);
  }

  private end({ connections }: OpenChannel, connection: ChannelConnection, why: string): void {
    const { channel, peer } = connection.ends;
    connection.end();
    connections.delete(peer);
    this.host.record('parted', { channel, peer, why });
  }

  private assignConnectionNumber(opening: OpenChannel, id: NodeId): void {
    this.lastNumber += 1;
    opening.connectionNumbers.set(id, this.lastNumber);
  }

  private announcePeriodically(): void {
    this.announceToAll();
    this.host.after(ANNOUNCE_EVERY_MS, () => this.announcePeriodically());
  }

  private announceToAll(): void {
    for (const id of this.neighbours.keys()) this.announce(id, false);
  }

  private announce(id: NodeId, asks: boolean): void {
    this.announcementCount += 1;
    const channels = [...this.openChannels.values()].flatMap(({ name, about, connectionNumbers }) => {
      const opening = connectionNumbers.get(id);
      return opening === undefined ? [] : [{ name, opening, about }];
    });
    this.host.send(id, { type: 'here', round: this.announcementCount, asks, channels });
  }
}

export const channels: ProtocolDefinition<ChannelsMessage, Channels> = {
  name: 'channels',
  version: 1,
  schema: channelsSchema,
  lane: 'stream',
  create: (host) => new Channels(host),
};

type AnnouncedChannel = Kind<'here'>['channels'][number];

/** A neighbour's latest list of open channels. */
export class NeighbourChannels {
  private round = 0;
  private channels = new Map<string, AnnouncedChannel>();

  /** False if a newer list has arrived already. */
  take(round: number, channels: readonly AnnouncedChannel[]): boolean {
    if (round <= this.round) return false;
    this.round = round;
    // Shares no memory with the frame.
    this.channels = new Map(channels.map((each) => [each.name, { ...each, about: each.about.slice() }]));
    return true;
  }

  channel(name: string): AnnouncedChannel | undefined {
    return this.channels.get(name);
  }
}
