import * as v from 'valibot';
import type { NodeId } from '../node/vocabulary.ts';
import type {
  Answer,
  Enter,
  IceAdvice,
  Member,
  Present,
  Refusal,
  Relay,
  Removal,
  RoomInfo,
  Settings,
  Signal,
} from '../node/wire/signaling-messages.ts';
import type { NetworkChange, RoomState } from './room-state.ts';
import type { NodeOrder } from '../node/network/node-condition.ts';

/** The server's reply to a tab that may join. */
export interface Admission {
  readonly room: RoomInfo;
  readonly members: readonly Member[];
  /** This tab's ticket, and the public key that checks everybody's, in base64 (`tickets.ts`). */
  readonly ticket: string;
  readonly issuerKey: string;
  /** The ids that the teacher has removed. Their tickets no longer let them in. */
  readonly removed: readonly NodeId[];
  readonly ice: IceAdvice;
  /** Addresses where others on the network can open this room, the most likely first. */
  readonly joinUrls: readonly string[];
  readonly network: RoomState;
}

/** The longest reason that a student's tab can give for refusing an order. The teacher sees it. */
export const MAX_REASON_LENGTH = 200;

export const actAnswerSchema = v.variant('ok', [
  v.object({ ok: v.literal(true) }),
  v.object({
    ok: v.literal(false),
    message: v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_REASON_LENGTH)),
  }),
]);
export type ActAnswer = v.InferOutput<typeof actAnswerSchema>;

type Reply<Value> = (answer: Answer<Value>) => void;

/** The messages from a tab to the server. Those that can be refused have a reply. */
export interface TabToServer {
  enter(enter: Enter, reply: Reply<Admission>): void;
  /** Passes a WebRTC signal on to another tab, with best effort. Refusals come back as `refused`. */
  signal(relay: Relay): void;
  present(present: Present, reply: Reply<object>): void;
  /** Pulls a classmate's plug, if the teacher allows it (`pulled-plugs.ts`). */
  unplug(unplug: { id: NodeId }, reply: Reply<object>): void;
  leave(): void;
  /** Only for teachers, like everything below. */
  settings(settings: Settings, reply: Reply<{ room: RoomInfo }>): void;
  remove(removal: Removal, reply: Reply<object>): void;
  end(reply: Reply<object>): void;
  /** Replies with the current state: a newer one, or the same if nothing changed. */
  network(change: NetworkChange, reply: Reply<{ roomState: RoomState }>): void;
  act(act: NodeOrder, reply: Reply<object>): void;
}

export interface ServerToTab {
  member(member: Member): void;
  /** This member has left, or was removed. */
  gone(id: NodeId): void;
  /** The teacher has removed these ids, whether or not they had a seat. */
  removed(ids: readonly NodeId[]): void;
  /** This member was disconnected for so long that it lost its seat. It may still be in the mesh. */
  expired(id: NodeId): void;
  room(room: RoomInfo): void;
  signal(signal: { from: NodeId; nonce: string; signal: Signal }): void;
  network(roomState: RoomState): void;
  /** Only sent to the node it names. */
  act(act: NodeOrder, reply: (answer: ActAnswer) => void): void;
  /** Somebody else wants this tab's seat and has its key. A tab that is still open replies. */
  there(reply: () => void): void;
  refused(refusal: Refusal): void;
  /** This tab mustn't return by itself: removed, superseded, room-ended. */
  out(refusal: Refusal): void;
}
