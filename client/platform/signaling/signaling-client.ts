import { io, type Socket } from 'socket.io-client';
import { site, type TabLink } from '../../route.ts';
import type { ActAnswer, Admission, ServerToTab, TabToServer } from '#src/room/control-plane.ts';
import { MAX_CHANGE_CHARACTERS, type NetworkChange, type RoomState } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import { challengeOf } from '#src/room/identity/tickets.ts';
import type { KeyPair } from '#src/node/runtime/key-pair.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { toBase64 } from '#src/node/wire/base64.ts';
import { TOO_LARGE_TEXT } from '#src/node/wire/refusal-texts.ts';
import {
  type Answer,
  type Enter,
  type Present,
  type Refusal,
  type Relay,
  type RoomInfo,
  type Settings,
  type Signal,
  SIGNALING_VERSION,
} from '#src/node/wire/signaling-messages.ts';
import type { SignalSender } from '../webrtc/mesh.ts';

/** On a LAN, an answer takes a few milliseconds. */
const ANSWER_TIMEOUT_MS: Milliseconds = 5_000;

/** Quick at first, because a restarted server is back within seconds. Jitter spreads out a class of 60. */
const RECONNECT_MS: Milliseconds = 250;
const MAX_RECONNECT_MS: Milliseconds = 3_000;

export interface SignalingListener extends Pick<
  ServerToTab,
  'member' | 'gone' | 'removed' | 'expired' | 'room' | 'network' | 'refused' | 'out'
> {
  /** The socket has connected or reconnected. Now `enter` the room. */
  connected(): void;
  disconnected(): void;
  signal(from: NodeId, nonce: string, signal: Signal): void;
  /** Carries out the teacher's order. It should answer quickly, because the teacher's request waits for it. */
  act(act: NodeOrder): Promise<ActAnswer>;
}

const NO_ANSWER: Refusal = {
  code: 'closing',
  message: 'The server does not answer. Is it still running?',
};

const TOO_LARGE = {
  ok: false,
  refusal: { code: 'too-large', message: TOO_LARGE_TEXT },
} as const;

type ServerSocket = Pick<Socket<ServerToTab, TabToServer>, keyof TabLink>;

/**
 * A link that isn't connected yet.
 *
 * @param room lets a load balancer choose among several servers
 */
export function linkToServer(room: RoomCode): TabLink {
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

/** The tab's end of the control plane. It reconnects for as long as it runs. */
export class SignalingClient implements SignalSender {
  #socket: ServerSocket;
  #entered = false;

  constructor(listener: SignalingListener, link: TabLink) {
    this.#socket = link as ServerSocket;
    this.#socket.on('connect', () => listener.connected());
    this.#socket.on('disconnect', (reason) => {
      this.#entered = false;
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
    this.#socket.on('network', (roomState) => listener.network(roomState));
    this.#socket.on('act', (act, reply) => void listener.act(act).then(reply));
    this.#socket.on('there', (reply) => reply());
    this.#socket.on('refused', (refusal) => listener.refused(refusal));
    this.#socket.on('out', (refusal) => {
      this.stop();
      listener.out(refusal);
    });
  }

  start(): void {
    this.#socket.connect();
  }

  stop(): void {
    this.#entered = false;
    this.#socket.disconnect();
  }

  /** Whether the socket is connected and has entered the room, so that signals can go through the server. */
  get connected(): boolean {
    return this.#entered && this.#socket.connected;
  }

  /** @param keys the key pair that the tab's id is derived from */
  async enter(request: Omit<Enter, 'version' | 'publicKey' | 'signature'>, keys: KeyPair): Promise<Answer<Admission>> {
    const { id: socketId } = this.#socket;
    if (socketId === undefined) return { ok: false, refusal: NO_ANSWER };
    const signature = toBase64(keys.sign(challengeOf(request.room, socketId)));
    const enter: Enter = { ...request, version: SIGNALING_VERSION, publicKey: toBase64(keys.publicKey), signature };
    const answer = await this.#request<Admission>((reply) => this.#withTimeout().emit('enter', enter, reply));
    this.#entered = answer.ok;
    return answer;
  }

  signal(relay: Relay): void {
    this.#socket.emit('signal', relay);
  }

  present(present: Present): Promise<Answer<object>> {
    return this.#request((reply) => this.#withTimeout().emit('present', present, reply));
  }

  unplug(id: NodeId): Promise<Answer<object>> {
    return this.#request((reply) => this.#withTimeout().emit('unplug', { id }, reply));
  }

  settings(settings: Settings): Promise<Answer<{ room: RoomInfo }>> {
    return this.#request((reply) => this.#withTimeout().emit('settings', settings, reply));
  }

  remove(ids: readonly NodeId[], listed: NodeId[] = []): Promise<Answer<object>> {
    return this.#request((reply) => this.#withTimeout().emit('remove', { ids: [...ids], listed }, reply));
  }

  end(): Promise<Answer<object>> {
    return this.#request((reply) => this.#withTimeout().emit('end', reply));
  }

  async network(change: NetworkChange): Promise<Answer<{ roomState: RoomState }>> {
    // The server would close the connection without an answer.
    if (JSON.stringify(change).length > MAX_CHANGE_CHARACTERS) return TOO_LARGE;
    return this.#request((reply) => this.#withTimeout().emit('network', change, reply));
  }

  act(act: NodeOrder): Promise<Answer<object>> {
    return this.#request((reply) => this.#withTimeout().emit('act', act, reply));
  }

  leave(): void {
    this.#socket.emit('leave');
    this.stop();
  }

  #withTimeout() {
    return this.#socket.timeout(ANSWER_TIMEOUT_MS);
  }

  #request<Value>(emit: (reply: (error: Error | null, answer: Answer<Value>) => void) => void): Promise<Answer<Value>> {
    return new Promise((resolve) => {
      emit((error, answer) => resolve(error ? { ok: false, refusal: NO_ANSWER } : answer));
    });
  }
}
