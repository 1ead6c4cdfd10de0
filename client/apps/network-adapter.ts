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
  message: (payload: Message) => void;
}

/** A network adapter for automerge-repo. `Repo` accepts it, but it doesn't need the package. */
export class NetsplitNetworkAdapter extends EventEmitter<AdapterEvents> {
  readonly name: string;
  peerId?: PeerId;
  peerMetadata?: PeerMetadata;
  #channels: ChannelSource;
  #channel: Channel | null = null;
  #peers = new Map<NodeId, PeerId>();
  #timer: ReturnType<typeof setTimeout> | undefined;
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
    const about = writeAbout({ peerId, peerMetadata });
    this.#channel = this.#channels.open(`automerge/${this.name}`, about, {
      up: (node, aboutBytes) => this.#up(node, aboutBytes),
      down: (node) => this.#down(node),
      message: (node, bytes) => this.#onMessage(node, bytes),
    });
    this.#timer = setTimeout(() => this.#becomeReady(), READY_AFTER_MS);
  }

  send(message: Message): void {
    for (const [node, peerId] of this.#peers) if (peerId === message.targetId) this.#sendTo(node, message);
  }

  disconnect(): void {
    clearTimeout(this.#timer);
    this.#channel?.close();
    this.#channel = null;
    for (const node of [...this.#peers.keys()]) this.#down(node);
  }

  /** Guarded, because a message that's too large mustn't throw while the repo makes a change. */
  readonly #sendTo = guarded((node: NodeId, message: Message): void => {
    this.#channel?.send(node, writeMessage(message));
  });

  #up(node: NodeId, aboutBytes: Uint8Array): void {
    const about = readAbout(aboutBytes);
    if (!about) return;
    this.#peers.set(node, about.peerId);
    this.emit('peer-candidate', about);
    this.#becomeReady();
  }

  #down(node: NodeId): void {
    const peerId = this.#peers.get(node);
    if (peerId === undefined) return;
    this.#peers.delete(node);
    this.emit('peer-disconnected', { peerId });
  }

  #onMessage(node: NodeId, bytes: Uint8Array): void {
    const message = readMessage(bytes);
    if (message && this.#peers.has(node)) this.emit('message', message);
  }

  #becomeReady(): void {
    clearTimeout(this.#timer);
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

interface Message {
  type: string;
  senderId: PeerId;
  targetId: PeerId;
  data?: Uint8Array;
  documentId?: string & { __documentId: true };
}

const LENGTH_BYTES = 4;

/** `data` comes last, as raw bytes, because it may be too large for an encoded body. */
export function writeMessage({ data, ...rest }: Message): Uint8Array {
  const head = encodeBody(defined({ ...rest, hasData: data !== undefined }));
  const bytes = new Uint8Array(LENGTH_BYTES + head.length + (data?.length ?? 0));
  new DataView(bytes.buffer).setUint32(0, head.length);
  bytes.set(head, LENGTH_BYTES);
  if (data) bytes.set(data, LENGTH_BYTES + head.length);
  return bytes;
}

export function readMessage(bytes: Uint8Array): Message | null {
  if (bytes.length < LENGTH_BYTES) return null;
  const length = new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
  const from = LENGTH_BYTES + length;
  if (from > bytes.length) return null;
  const head = decodeBody(bytes.subarray(LENGTH_BYTES, from));
  if (!head.ok || !isHead(head.value)) return null;
  const { hasData, ...rest } = head.value;
  return { ...rest, ...(hasData && { data: bytes.slice(from) }) };
}

export interface PeerInfo {
  readonly peerId: PeerId;
  readonly peerMetadata: PeerMetadata;
}

function writeAbout({ peerId, peerMetadata }: PeerInfo): Uint8Array {
  return encodeBody({ peerId, peerMetadata: defined({ ...peerMetadata }) });
}

export function readAbout(bytes: Uint8Array): PeerInfo | null {
  const body = decodeBody(bytes);
  if (!body.ok || !isRecord(body.value)) return null;
  const { peerId, peerMetadata } = body.value;
  if (typeof peerId !== 'string' || !isRecord(peerMetadata)) return null;
  return { peerId: peerId as PeerId, peerMetadata };
}

type Head = Omit<Message, 'data'> & { readonly hasData: boolean };

function isHead(value: unknown): value is Head {
  if (!isRecord(value)) return false;
  const { type, senderId, targetId, hasData } = value;
  return [type, senderId, targetId].every((id) => typeof id === 'string') && hasData !== undefined;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Leaves out the fields that are undefined, because they can't be encoded. */
function defined(fields: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
