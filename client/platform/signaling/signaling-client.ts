import { io, type Socket } from 'socket.io-client';
import { site, type SignalingSocket } from '../../route.ts';
import type { OrderAnswer, Admission, ServerToTab, TabToServer } from '#src/room/control-plane.ts';
import { MAX_CHANGE_CHARACTERS, type RoomChange, type RoomState } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import { challengeOf } from '#src/room/identity/tickets.ts';
import type { KeyPair } from '#src/node/runtime/key-pair.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { toBase64 } from '#src/node/wire/base64.ts';
import { TOO_LARGE_TEXT } from '#src/node/wire/refusal-texts.ts';
import {
  type ServerReply,
  type EnterRequest,
  type PresenceUpdate,
  type Refusal,
  type ForwardSignalRequest,
  type RoomInfo,
  type SettingsUpdate,
  type Signal,
  SIGNALING_VERSION,
} from '#src/node/wire/signaling-messages.ts';
import type { SignalSender } from '../webrtc/mesh.ts';

/** On a LAN, an answer takes a few milliseconds. */
const ANSWER_TIMEOUT_MS: Milliseconds = 5_000;

/** Retries start quickly, because a restarted server is back within seconds. Jitter spreads out a class of 60. */
const RECONNECT_MS: Milliseconds = 250;
const MAX_RECONNECT_MS: Milliseconds = 3_000;

/**
 * Receives the server's events. A `member` has joined or changed, is `gone` from the room, was `removed` by the
 * teacher, or has `expired` after a long disconnection. `room` brings the room's settings, `refused` rejects an event
 * of this tab, and `out` puts this tab out of the room for good.
 */
export interface SignalingListener extends Pick<
  ServerToTab,
  'member' | 'gone' | 'removed' | 'expired' | 'room' | 'refused' | 'out'
> {
  /** The socket has connected or reconnected. Now `enter` the room. */
  connected(): void;
  disconnected(): void;
  /** The room's state holds the teacher's faults and options. The server sends it in the event `network`. */
  receiveRoomState(roomState: RoomState): void;
  /** A WebRTC signal from another tab. The nonce says which attempt to connect it belongs to. */
  signal(from: NodeId, nonce: string, signal: Signal): void;
  /** Carries out a teacher's order for this node, such as to crash. The teacher's request waits for the answer. */
  act(order: NodeOrder): Promise<OrderAnswer>;
}

const NO_ANSWER: Refusal = {
  code: 'closing',
  message: 'The server does not answer. Is it still running?',
};

const TOO_LARGE = {
  ok: false,
  refusal: { code: 'too-large', message: TOO_LARGE_TEXT },
} as const;

/** `SignalingSocket` is the untyped part of a socket.io socket that a tab uses. This is the same with typed events. */
type ServerSocket = Pick<Socket<ServerToTab, TabToServer>, keyof SignalingSocket>;

/**
 * Makes a socket to the signalling server, without connecting it yet. If the server runs in this page, `site.connect`
 * supplies the socket.
 *
 * @param room lets a load balancer choose among several servers
 */
export function linkToServer(room: RoomCode): SignalingSocket {
  return (
    site.connect?.() ??
    io({
      query: { room },
      transports: ['websocket'],
      autoConnect: false,
      reconnectionDelay: RECONNECT_MS,
      reconnectionDelayMax: MAX_RECONNECT_MS,
      randomizationFactor: 0.5,
    })
  );
}

/**
 * The tab's client of the signalling server, which admits tabs to a room, passes on WebRTC signals and holds the room's
 * state. It reconnects until it's stopped.
 */
export class SignalingClient implements SignalSender {
  #socket: ServerSocket;
  #hasEntered = false;

  constructor(listener: SignalingListener, socket: SignalingSocket) {
    this.#socket = socket as ServerSocket;
    this.#socket.on('connect', () => listener.connected());
    this.#socket.on('disconnect', (reason) => {
      this.#hasEntered = false;
      listener.disconnected();
      // The only case in which socket.io doesn't reconnect by itself.
      if (reason === 'io server disconnect') this.#socket.connect();
    });
    this.#socket.on('connect_error', () => listener.disconnected());
    this.#socket.on('member', (member) => listener.member(member));
    this.#socket.on('gone', (id) => listener.gone(id));
    this.#socket.on('removed', (ids) => listener.removed(ids));
    this.#socket.on('expired', (id) => listener.expired(id));
    this.#socket.on('room', (room) => listener.room(room));
    this.#socket.on('signal', ({ from, nonce, signal }) => listener.signal(from, nonce, signal));
    this.#socket.on('network', (roomState) => listener.receiveRoomState(roomState));
    this.#socket.on('act', (order, reply) => void listener.act(order).then(reply));
    // The server asks whether this tab is still open, because another tab has entered with the same id.
    this.#socket.on('there', (reply) => reply());
    this.#socket.on('refused', (refusal) => listener.refused(refusal));
    // The server has put this tab out of the room, and it mustn't come back by itself.
    this.#socket.on('out', (refusal) => {
      this.stop();
      listener.out(refusal);
    });
  }

  start(): void {
    this.#socket.connect();
  }

  stop(): void {
    this.#hasEntered = false;
    this.#socket.disconnect();
  }

  /** Whether the socket is connected and has entered the room, so that signals can go through the server. */
  get connected(): boolean {
    return this.#hasEntered && this.#socket.connected;
  }

  /** Asks to join the room. The tab's id is derived from `keys`, so signing the socket's id with them proves it. */
  async enter(
    request: Omit<EnterRequest, 'version' | 'publicKey' | 'signature'>,
    keys: KeyPair,
  ): Promise<ServerReply<Admission>> {
    const { id: socketId } = this.#socket;
    if (socketId === undefined) return { ok: false, refusal: NO_ANSWER };
    const signature = toBase64(keys.sign(challengeOf(request.room, socketId)));
    const enter: EnterRequest = {
      ...request,
      version: SIGNALING_VERSION,
      publicKey: toBase64(keys.publicKey),
      signature,
    };
    const answer = await this.#request<Admission>((reply) => this.#withTimeout().emit('enter', enter, reply));
    this.#hasEntered = answer.ok;
    return answer;
  }

  /** Asks the server to pass a WebRTC signal on to another tab. */
  signal(request: ForwardSignalRequest): void {
    this.#socket.emit('signal', request);
  }

  /** Updates what the server lists about this tab, such as its name. */
  present(update: PresenceUpdate): Promise<ServerReply<object>> {
    return this.#request((reply) => this.#withTimeout().emit('present', update, reply));
  }

  /** Pulls a classmate's plug, which cuts that node off from all others for a while. */
  unplug(id: NodeId): Promise<ServerReply<object>> {
    return this.#request((reply) => this.#withTimeout().emit('unplug', { id }, reply));
  }

  /** Changes the room's settings. Only a teacher may call this, or `remove`, `end`, `changeRoom` and `act`. */
  settings(settings: SettingsUpdate): Promise<ServerReply<{ room: RoomInfo }>> {
    return this.#request((reply) => this.#withTimeout().emit('settings', settings, reply));
  }

  /** Removes members from the room. The `listed` nodes, which the teacher's page shows, may return despite a lock. */
  remove(ids: readonly NodeId[], listed: NodeId[] = []): Promise<ServerReply<object>> {
    return this.#request((reply) => this.#withTimeout().emit('remove', { ids: [...ids], listed }, reply));
  }

  /** Closes the room for everybody. */
  end(): Promise<ServerReply<object>> {
    return this.#request((reply) => this.#withTimeout().emit('end', reply));
  }

  async changeRoom(change: RoomChange): Promise<ServerReply<{ roomState: RoomState }>> {
    // The server would close the connection on so large a message, without an answer.
    if (JSON.stringify(change).length > MAX_CHANGE_CHARACTERS) return TOO_LARGE;
    return this.#request((reply) => this.#withTimeout().emit('network', change, reply));
  }

  /** Sends an order, such as to crash, to the node that it names. */
  act(order: NodeOrder): Promise<ServerReply<object>> {
    return this.#request((reply) => this.#withTimeout().emit('act', order, reply));
  }

  leave(): void {
    this.#socket.emit('leave');
    this.stop();
  }

  #withTimeout() {
    return this.#socket.timeout(ANSWER_TIMEOUT_MS);
  }

  #request<Value>(
    emit: (reply: (error: Error | null, answer: ServerReply<Value>) => void) => void,
  ): Promise<ServerReply<Value>> {
    return new Promise((resolve) => {
      emit((error, answer) => resolve(error ? { ok: false, refusal: NO_ANSWER } : answer));
    });
  }
}
