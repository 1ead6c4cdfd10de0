import { EventEmitter } from 'eventemitter3';
import type { Channel } from '#src/protocols/channels/channels.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { decodeBody, encodeBody } from '#src/node/wire/frame.ts';
import { type ChannelSource, guarded } from './app-channels.ts';

/** A repo that asks for a document waits this long for its first peer, as with the WebSocket adapter. */
export const READY_AFTER_MS: Milliseconds = 1_000;

interface AdapterEvents {
  close: () => void;
  'peer-candidate': (payload: { peerId: PeerId; peerMetadata: PeerMetadata }) => void;
  'peer-disconnected': (payload: { peerId: PeerId }) => void;
  message: (payload: RepoMessage) => void;
}

/**
 * A network adapter that lets automerge-repo sync over the links between tabs. It has the shape that `Repo` expects,
 * but doesn't import the package. When a channel comes up, each end sends a greeting with its repo's peer id.
 */
export class NetsplitNetworkAdapter extends EventEmitter<AdapterEvents> {
  readonly name: string;
  peerId?: PeerId;
  peerMetadata?: PeerMetadata;
  #channels: ChannelSource;
  #channel: Channel | null = null;
  #peerIdsByNode = new Map<NodeId, PeerId>();
  #readyTimer: ReturnType<typeof setTimeout> | undefined;
  #isReady = false;
  #resolveReady: () => void = () => {};
  #whenReady = new Promise<void>((resolve) => {
    this.#resolveReady = resolve;
  });

  constructor(name: string, channels: ChannelSource) {
    super();
    this.name = name;
    this.#channels = channels;
  }

  isReady(): boolean {
    return this.#isReady;
  }

  whenReady(): Promise<void> {
    return this.#whenReady;
  }

  connect(peerId: PeerId, peerMetadata: PeerMetadata = {}): void {
    this.disconnect();
    this.peerId = peerId;
    this.peerMetadata = peerMetadata;
    const greeting = writeGreeting({ peerId, peerMetadata });
    this.#channel = this.#channels.open(`automerge/${this.name}`, greeting, {
      up: (node, greetingBytes) => this.#onPeerUp(node, greetingBytes),
      down: (node) => this.#onPeerDown(node),
      message: (node, bytes) => this.#onMessage(node, bytes),
    });
    this.#readyTimer = setTimeout(() => this.#becomeReady(), READY_AFTER_MS);
  }

  send(message: RepoMessage): void {
    for (const [node, peerId] of this.#peerIdsByNode) if (peerId === message.targetId) this.#sendTo(node, message);
  }

  disconnect(): void {
    clearTimeout(this.#readyTimer);
    this.#channel?.close();
    this.#channel = null;
    for (const node of [...this.#peerIdsByNode.keys()]) this.#onPeerDown(node);
  }

  /** Sending a message that's too large throws. `guarded` reports that error, so that it never reaches the repo. */
  readonly #sendTo = guarded((node: NodeId, message: RepoMessage): void => {
    this.#channel?.send(node, writeMessage(message));
  });

  #onPeerUp(node: NodeId, greetingBytes: Uint8Array): void {
    const greeting = readGreeting(greetingBytes);
    if (!greeting) return;
    this.#peerIdsByNode.set(node, greeting.peerId);
    this.emit('peer-candidate', greeting);
    this.#becomeReady();
  }

  #onPeerDown(node: NodeId): void {
    const peerId = this.#peerIdsByNode.get(node);
    if (peerId === undefined) return;
    this.#peerIdsByNode.delete(node);
    this.emit('peer-disconnected', { peerId });
  }

  #onMessage(node: NodeId, bytes: Uint8Array): void {
    const message = readMessage(bytes);
    if (message && this.#peerIdsByNode.has(node)) this.emit('message', message);
  }

  #becomeReady(): void {
    clearTimeout(this.#readyTimer);
    this.#isReady = true;
    this.#resolveReady();
  }
}

/** automerge-repo's types for network adapters, copied so that only apps need the package. */
type PeerId = string & { __peerId: true };

interface PeerMetadata {
  storageId?: string & { __storageId: true };
  isEphemeral?: boolean;
}

interface RepoMessage {
  type: string;
  senderId: PeerId;
  targetId: PeerId;
  data?: Uint8Array;
  documentId?: string & { __documentId: true };
}

const LENGTH_BYTES = 4;

/** The header's length, the header, and then `data` as raw bytes, because it may be too large for `encodeBody`. */
export function writeMessage({ data, ...rest }: RepoMessage): Uint8Array {
  const header = encodeBody(withoutUndefined({ ...rest, hasData: data !== undefined }));
  const bytes = new Uint8Array(LENGTH_BYTES + header.length + (data?.length ?? 0));
  new DataView(bytes.buffer).setUint32(0, header.length);
  bytes.set(header, LENGTH_BYTES);
  if (data) bytes.set(data, LENGTH_BYTES + header.length);
  return bytes;
}

export function readMessage(bytes: Uint8Array): RepoMessage | null {
  if (bytes.length < LENGTH_BYTES) return null;
  const headerLength = new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
  const dataOffset = LENGTH_BYTES + headerLength;
  if (dataOffset > bytes.length) return null;
  const header = decodeBody(bytes.subarray(LENGTH_BYTES, dataOffset));
  if (!header.ok || !isHeader(header.value)) return null;
  const { hasData, ...rest } = header.value;
  return { ...rest, ...(hasData && { data: bytes.slice(dataOffset) }) };
}

export interface PeerInfo {
  readonly peerId: PeerId;
  readonly peerMetadata: PeerMetadata;
}

function writeGreeting({ peerId, peerMetadata }: PeerInfo): Uint8Array {
  return encodeBody({ peerId, peerMetadata: withoutUndefined({ ...peerMetadata }) });
}

export function readGreeting(bytes: Uint8Array): PeerInfo | null {
  const body = decodeBody(bytes);
  if (!body.ok || !isRecord(body.value)) return null;
  const { peerId, peerMetadata } = body.value;
  if (typeof peerId !== 'string' || !isRecord(peerMetadata)) return null;
  return { peerId: peerId as PeerId, peerMetadata };
}

type MessageHeader = Omit<RepoMessage, 'data'> & { readonly hasData: boolean };

function isHeader(value: unknown): value is MessageHeader {
  if (!isRecord(value)) return false;
  const { type, senderId, targetId, hasData } = value;
  return [type, senderId, targetId].every((id) => typeof id === 'string') && hasData !== undefined;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Leaves out the fields that are undefined, because they can't be encoded. */
function withoutUndefined(fields: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
