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

/** Marks awareness states that were removed because a peer has left. Other nodes notice that themselves. */
const GONE = 'gone';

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

interface Peer {
  /** The Yjs client id of the peer's document. */
  readonly client: number;
  synced: boolean;
}

/** A Yjs document on the mesh, with its awareness. APP-1 to APP-5 are in README.md. */
export class NetsplitProvider extends ObservableV2<ProviderEvents> {
  readonly name: string;
  readonly doc: Yjs.Doc;
  readonly awareness: Awareness;
  #channels: ChannelSource;
  #Y: YjsFunctions;
  #resyncMs: Milliseconds;
  #ownsAwareness: boolean;
  #channel: Channel | null = null;
  #peers = new Map<NodeId, Peer>();
  #resync: ReturnType<typeof setInterval> | undefined;
  #resyncs = 0;
  /** The sender of the message that's being applied. */
  #from: NodeId | null = null;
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
    doc.on('update', this.#updated);
    doc.on('destroy', this.#docDestroyed);
    this.awareness.on('update', this.#awarenessUpdated);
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
    this.#channel = this.#channels.open(`yjs/${this.name}`, aboutOf(this.doc.clientID), {
      up: (peer, about) => this.#up(peer, about),
      down: (peer) => this.#down(peer),
      message: (peer, bytes) => this.#message(peer, bytes),
    });
    this.#resync = setInterval(
      guarded(() => this.#resyncNextPeer()),
      this.#resyncMs,
    );
    this.emit('status', [{ status: 'connected' }]);
  }

  disconnect(): void {
    if (!this.#channel) return;
    const own = this.awareness.clientID;
    const update = encodeAwarenessUpdate(this.awareness, [own], new Map());
    this.#broadcast({ type: 'awareness', update });
    clearInterval(this.#resync);
    this.#channel.close();
    this.#channel = null;
    this.#peers.clear();
    this.#forgetOthers();
    this.#peersChanged();
    this.emit('status', [{ status: 'disconnected' }]);
  }

  override destroy(): void {
    this.disconnect();
    this.doc.off('update', this.#updated);
    this.doc.off('destroy', this.#docDestroyed);
    this.awareness.off('update', this.#awarenessUpdated);
    if (this.#ownsAwareness) this.awareness.destroy();
    this.emit('destroy', []);
    super.destroy();
  }

  #up(peer: NodeId, about: Uint8Array): void {
    this.#peers.set(peer, { client: clientIn(about), synced: false });
    this.#requestSync(peer);
    const known = [...this.awareness.getStates().keys()];
    const update = encodeAwarenessUpdate(this.awareness, known);
    this.#send(peer, { type: 'awareness', update });
    // The peer may have removed this node's state. Only a newer one brings it back for everybody.
    const own = this.awareness.getLocalState();
    if (own !== null) this.awareness.setLocalState(own);
    this.#peersChanged();
  }

  #down(peer: NodeId): void {
    const gone = this.#peers.get(peer);
    if (!gone) return;
    this.#peers.delete(peer);
    removeAwarenessStates(this.awareness, [gone.client], GONE);
    if (this.#peers.size === 0) this.#forgetOthers();
    this.#peersChanged();
  }

  /**
   * Removes all other clients' awareness states, when no peer is left to report on them. Their metadata goes too, so
   * that a client that returns is accepted even if its state hasn't changed.
   */
  #forgetOthers(): void {
    const { awareness } = this;
    const others = [...awareness.meta.keys()].filter((client) => client !== awareness.clientID);
    removeAwarenessStates(awareness, others, GONE);
    for (const client of others) awareness.meta.delete(client);
  }

  #message(peer: NodeId, bytes: Uint8Array): void {
    this.#from = peer;
    try {
      this.#apply(peer, readMessage(bytes));
    } catch (error) {
      this.emit('connection-error', [error as Error]);
    } finally {
      this.#from = null;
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

  readonly #updated = (update: Uint8Array, origin: unknown): void => {
    this.#broadcast({ type: 'update', update }, origin);
  };

  readonly #awarenessUpdated = (
    { added, updated, removed }: Record<'added' | 'updated' | 'removed', number[]>,
    origin: unknown,
  ): void => {
    if (origin === GONE || origin === 'timeout') return;
    const update = encodeAwarenessUpdate(this.awareness, [...added, ...updated, ...removed]);
    this.#broadcast({ type: 'awareness', update }, origin);
  };

  readonly #docDestroyed = (): void => this.destroy();

  /**
   * Sends to all peers, except the one that the update came from. A change that an app makes in reply to a peer's
   * message has another origin, so that peer gets it, too.
   */
  #broadcast(message: YjsMessage, origin: unknown = null): void {
    const bytes = writeMessage(message);
    const cameFrom = origin === this ? this.#from : null;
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
    this.#requestSync(peers[this.#resyncs % peers.length]!);
    this.#resyncs += 1;
  }

  #markSynced(peer: NodeId): void {
    const known = this.#peers.get(peer);
    if (known) known.synced = true;
    this.#emitSyncIfChanged();
  }

  #peersChanged(): void {
    this.emit('peers', [{ peers: this.peers }]);
    this.#emitSyncIfChanged();
  }

  #emitSyncIfChanged(): void {
    if (this.synced === this.#wasSynced) return;
    this.#wasSynced = this.synced;
    this.emit('sync', [this.#wasSynced]);
  }
}

function aboutOf(client: number): Uint8Array {
  const encoder = encoding.createEncoder();
  encoding.writeVarUint(encoder, client);
  return encoding.toUint8Array(encoder);
}

function clientIn(about: Uint8Array): number {
  return decoding.readVarUint(decoding.createDecoder(about));
}

/** Messages in the format of y-protocols, which all Yjs providers use. */
type YjsMessage =
  /** The sender's state vector, to ask for the updates that it lacks. */
  | { readonly type: 'step 1'; readonly vector: Uint8Array }
  /** The answer to step 1, or a new update. */
  | { readonly type: 'step 2' | 'update'; readonly update: Uint8Array }
  | { readonly type: 'awareness'; readonly update: Uint8Array };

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
  const read = decoding.readVarUint8Array(decoder);
  return type === 'step 1' ? { type, vector: read } : { type, update: read };
}
