import * as decoding from 'lib0/decoding';
import * as encoding from 'lib0/encoding';
import { ObservableV2 } from 'lib0/observable';
import { applyAwarenessUpdate, Awareness, encodeAwarenessUpdate, removeAwarenessStates } from 'y-protocols/awareness';
import * as Yjs from 'yjs';
import type { Channel } from '#src/protocols/channels/channels.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { type ChannelSource, guarded } from './app-channels.ts';

/** How often to sync with one peer, each in turn, to fetch missing updates. A sync costs a few bytes per author. */
export const RESYNC_MS: Milliseconds = 5_000;

/** The origin of awareness changes that remove a peer who has left. They aren't forwarded: others notice it, too. */
const PEER_LEFT_ORIGIN = 'gone';

type YjsFunctions = Pick<typeof Yjs, 'applyUpdate' | 'encodeStateAsUpdate' | 'encodeStateVector'>;

export interface NetsplitProviderOptions {
  readonly channels: ChannelSource;
  /** By default, the provider creates its own. */
  readonly awareness?: Awareness;
  /** If false, nothing happens until `connect()`. */
  readonly connect?: boolean;
  /** The app's own copy of Yjs, if it has one. Only the copy that made a document can change it. */
  readonly Y?: YjsFunctions;
  readonly resyncMs?: Milliseconds;
}

interface ProviderEvents {
  status: (event: { readonly status: 'connected' | 'disconnected' }) => void;
  /** Fires when the document becomes synced with all peers, or stops being so. */
  sync: (synced: boolean) => void;
  peers: (event: { readonly peers: readonly NodeId[] }) => void;
  /** A message couldn't be sent, or one that arrived wasn't a Yjs message. */
  'connection-error': (error: Error) => void;
  /** Other Yjs providers have this event, so apps may listen for it. */
  destroy: () => void;
}

interface PeerState {
  /** The Yjs client id of the peer's document. */
  readonly client: number;
  synced: boolean;
}

/**
 * A Yjs provider that syncs a document and its awareness (cursors and presence) over the links between tabs. It floods
 * each new update to all neighbours, and regularly syncs with one of them to fetch what it has missed.
 */
export class NetsplitProvider extends ObservableV2<ProviderEvents> {
  readonly name: string;
  readonly doc: Yjs.Doc;
  readonly awareness: Awareness;
  #channels: ChannelSource;
  #Y: YjsFunctions;
  #resyncMs: Milliseconds;
  #ownsAwareness: boolean;
  #channel: Channel | null = null;
  #peers = new Map<NodeId, PeerState>();
  #resyncTimer: ReturnType<typeof setInterval> | undefined;
  #resyncCount = 0;
  /** The sender of the message that's being applied. */
  #currentSender: NodeId | null = null;
  #wasSynced = false;

  constructor(name: string, doc: Yjs.Doc, options: NetsplitProviderOptions) {
    super();
    this.name = name;
    this.doc = doc;
    this.#channels = options.channels;
    this.#Y = options.Y ?? Yjs;
    this.#resyncMs = options.resyncMs ?? RESYNC_MS;
    this.#ownsAwareness = options.awareness === undefined;
    this.awareness = options.awareness ?? new Awareness(doc);
    doc.on('update', this.#onDocUpdate);
    doc.on('destroy', this.#onDocDestroy);
    this.awareness.on('update', this.#onAwarenessUpdate);
    if (options.connect !== false) this.connect();
  }

  get connected(): boolean {
    return this.#channel !== null;
  }

  get synced(): boolean {
    const peers = [...this.#peers.values()];
    return peers.length > 0 && peers.every(({ synced }) => synced);
  }

  get peers(): readonly NodeId[] {
    return [...this.#peers.keys()];
  }

  connect(): void {
    if (this.#channel) return;
    this.#channel = this.#channels.open(`yjs/${this.name}`, writeGreeting(this.doc.clientID), {
      up: (peer, greeting) => this.#onPeerUp(peer, greeting),
      down: (peer) => this.#onPeerDown(peer),
      message: (peer, bytes) => this.#onMessage(peer, bytes),
    });
    this.#resyncTimer = setInterval(
      guarded(() => this.#resyncNextPeer()),
      this.#resyncMs,
    );
    this.emit('status', [{ status: 'connected' }]);
  }

  disconnect(): void {
    if (!this.#channel) return;
    const ownClientId = this.awareness.clientID;
    // With an empty map of states, the update tells the peers that this client has left.
    const update = encodeAwarenessUpdate(this.awareness, [ownClientId], new Map());
    this.#broadcast({ type: 'awareness', update });
    clearInterval(this.#resyncTimer);
    this.#channel.close();
    this.#channel = null;
    this.#peers.clear();
    this.#forgetOthersAwareness();
    this.#emitPeers();
    this.emit('status', [{ status: 'disconnected' }]);
  }

  override destroy(): void {
    this.disconnect();
    this.doc.off('update', this.#onDocUpdate);
    this.doc.off('destroy', this.#onDocDestroy);
    this.awareness.off('update', this.#onAwarenessUpdate);
    if (this.#ownsAwareness) this.awareness.destroy();
    this.emit('destroy', []);
    super.destroy();
  }

  #onPeerUp(peer: NodeId, greeting: Uint8Array): void {
    this.#peers.set(peer, { client: readGreeting(greeting), synced: false });
    this.#requestSync(peer);
    const clientIds = [...this.awareness.getStates().keys()];
    const update = encodeAwarenessUpdate(this.awareness, clientIds);
    this.#send(peer, { type: 'awareness', update });
    // The peer may have removed this node's awareness state, and only accepts a newer one. Setting it again makes one.
    const ownState = this.awareness.getLocalState();
    if (ownState !== null) this.awareness.setLocalState(ownState);
    this.#emitPeers();
  }

  #onPeerDown(peer: NodeId): void {
    const state = this.#peers.get(peer);
    if (!state) return;
    this.#peers.delete(peer);
    removeAwarenessStates(this.awareness, [state.client], PEER_LEFT_ORIGIN);
    if (this.#peers.size === 0) this.#forgetOthersAwareness();
    this.#emitPeers();
  }

  /** Called when no peer is left. The metadata goes too, so that a client can return with an unchanged state. */
  #forgetOthersAwareness(): void {
    const { awareness } = this;
    const others = [...awareness.meta.keys()].filter((client) => client !== awareness.clientID);
    removeAwarenessStates(awareness, others, PEER_LEFT_ORIGIN);
    for (const client of others) awareness.meta.delete(client);
  }

  #onMessage(peer: NodeId, bytes: Uint8Array): void {
    this.#currentSender = peer;
    try {
      this.#apply(peer, readMessage(bytes));
    } catch (error) {
      this.emit('connection-error', [error as Error]);
    } finally {
      this.#currentSender = null;
    }
  }

  #apply(peer: NodeId, message: YjsMessage): void {
    switch (message.type) {
      case 'step 1': {
        const update = this.#Y.encodeStateAsUpdate(this.doc, message.vector);
        return this.#send(peer, { type: 'step 2', update });
      }
      case 'step 2':
        this.#Y.applyUpdate(this.doc, message.update, this);
        return this.#markSynced(peer);
      case 'update':
        return this.#Y.applyUpdate(this.doc, message.update, this);
      case 'awareness':
        return applyAwarenessUpdate(this.awareness, message.update, this);
    }
  }

  readonly #onDocUpdate = (update: Uint8Array, origin: unknown): void => {
    this.#broadcast({ type: 'update', update }, origin);
  };

  readonly #onAwarenessUpdate = (
    { added, updated, removed }: Record<'added' | 'updated' | 'removed', number[]>,
    origin: unknown,
  ): void => {
    if (origin === PEER_LEFT_ORIGIN || origin === 'timeout') return;
    const update = encodeAwarenessUpdate(this.awareness, [...added, ...updated, ...removed]);
    this.#broadcast({ type: 'awareness', update }, origin);
  };

  readonly #onDocDestroy = (): void => this.destroy();

  /**
   * Sends to all peers, except the one that the update came from. A change that an app makes in reply to a peer's
   * message has another origin, so that peer gets it, too.
   */
  #broadcast(message: YjsMessage, origin: unknown = null): void {
    const bytes = writeMessage(message);
    const cameFrom = origin === this ? this.#currentSender : null;
    for (const peer of this.#channel?.peers() ?? []) if (peer !== cameFrom) this.#sendBytes(peer, bytes);
  }

  #send(peer: NodeId, message: YjsMessage): void {
    this.#sendBytes(peer, writeMessage(message));
  }

  #sendBytes(peer: NodeId, bytes: Uint8Array): void {
    try {
      this.#channel?.send(peer, bytes);
    } catch (error) {
      // The message is too large. That must not throw in the code that changed the document.
      this.emit('connection-error', [error as Error]);
    }
  }

  #requestSync(peer: NodeId): void {
    this.#send(peer, { type: 'step 1', vector: this.#Y.encodeStateVector(this.doc) });
  }

  #resyncNextPeer(): void {
    const peers = this.peers;
    if (peers.length === 0) return;
    this.#requestSync(peers[this.#resyncCount % peers.length]!);
    this.#resyncCount += 1;
  }

  #markSynced(peer: NodeId): void {
    const state = this.#peers.get(peer);
    if (state) state.synced = true;
    this.#emitSyncIfChanged();
  }

  #emitPeers(): void {
    this.emit('peers', [{ peers: this.peers }]);
    this.#emitSyncIfChanged();
  }

  #emitSyncIfChanged(): void {
    if (this.synced === this.#wasSynced) return;
    this.#wasSynced = this.synced;
    this.emit('sync', [this.#wasSynced]);
  }
}

/** When a channel comes up, each end sends its document's client id. */
function writeGreeting(clientId: number): Uint8Array {
  const encoder = encoding.createEncoder();
  encoding.writeVarUint(encoder, clientId);
  return encoding.toUint8Array(encoder);
}

function readGreeting(greeting: Uint8Array): number {
  return decoding.readVarUint(decoding.createDecoder(greeting));
}

/** Messages in the format of y-protocols, which all Yjs providers use. */
type YjsMessage =
  /** The sender's state vector, to ask for the updates that it lacks. */
  | { readonly type: 'step 1'; readonly vector: Uint8Array }
  /** The answer to step 1, or a new update. */
  | { readonly type: 'step 2' | 'update'; readonly update: Uint8Array }
  | { readonly type: 'awareness'; readonly update: Uint8Array };

/** The numbers that y-protocols gives to its kinds of messages. A sync message's type is its index in `SYNC_TYPES`. */
const SYNC = 0;
const AWARENESS = 1;
const SYNC_TYPES = ['step 1', 'step 2', 'update'] as const;

export function writeMessage(message: YjsMessage): Uint8Array {
  const encoder = encoding.createEncoder();
  if (message.type === 'awareness') encoding.writeVarUint(encoder, AWARENESS);
  else {
    encoding.writeVarUint(encoder, SYNC);
    encoding.writeVarUint(encoder, SYNC_TYPES.indexOf(message.type));
  }
  const bytes = message.type === 'step 1' ? message.vector : message.update;
  encoding.writeVarUint8Array(encoder, bytes);
  return encoding.toUint8Array(encoder);
}

export function readMessage(bytes: Uint8Array): YjsMessage {
  const decoder = decoding.createDecoder(bytes);
  const kind = decoding.readVarUint(decoder);
  if (kind === AWARENESS) return { type: 'awareness', update: decoding.readVarUint8Array(decoder) };
  const type = kind === SYNC ? SYNC_TYPES[decoding.readVarUint(decoder)] : undefined;
  if (type === undefined) throw new Error('A peer sent what is no message of Yjs.');
  const payload = decoding.readVarUint8Array(decoder);
  return type === 'step 1' ? { type, vector: payload } : { type, update: payload };
}
