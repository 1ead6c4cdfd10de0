import * as v from 'valibot';
import { MAX_INCARNATION } from '../clocks/vector-clock.ts';
import { isNodeId, type NodeId, ROOM_CODE_PATTERN, type RoomCode } from '../vocabulary.ts';
import {
  MAX_CAPACITY,
  MAX_NAME_LENGTH,
  MAX_NONCE_LENGTH,
  MAX_OBSERVERS,
  MAX_SDP_LENGTH,
  MAX_CANDIDATE_LENGTH,
} from './signaling-limits.ts';
import type { RefusalCode } from './refusals.ts';

/**
 * Messages between tabs and the signaling server, which introduces tabs and keeps the room's settings. The events that
 * carry these are in `room/control-plane.ts`.
 */

/** Raise it with every change of these messages, or of a room's state. The server admits no page with another. */
export const SIGNALING_VERSION = 38;

export const nodeIdSchema = v.custom<NodeId>(isNodeId, 'not a node id');
export const roomCodeSchema = v.custom<RoomCode>(
  (x) => typeof x === 'string' && ROOM_CODE_PATTERN.test(x),
  'not a room code',
);
export const incarnationSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(MAX_INCARNATION));
const secretSchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));

/** This many bytes in base64, without padding. */
function base64Of(bytes: number) {
  return v.pipe(v.string(), v.length(Math.ceil((bytes * 4) / 3)), v.regex(/^[A-Za-z0-9+/]+$/));
}

/** Trimmed visible text, without control characters or direction overrides. */
export const nameSchema = v.pipe(
  v.string(),
  v.trim(),
  v.minLength(1),
  v.maxLength(MAX_NAME_LENGTH),
  v.regex(/^[^\p{Cc}\p{Cf}\p{Zl}\p{Zp}]+$/u),
);

const sdpSchema = v.pipe(v.string(), v.maxLength(MAX_SDP_LENGTH));

/** Marks the signals of an attempt's second connection, which is only made if the first finds no direct path. */
const viaRelaySchema = v.exactOptional(v.literal(true));

/** A step of connecting two tabs: simple-peer's signals, and what is sent before and after them. */
export const signalSchema = v.variant('type', [
  v.object({ type: v.literal('offer'), sdp: sdpSchema, viaRelay: viaRelaySchema }),
  v.object({ type: v.literal('answer'), sdp: sdpSchema, viaRelay: viaRelaySchema }),
  v.object({
    type: v.literal('candidate'),
    viaRelay: viaRelaySchema,
    candidate: v.object({
      candidate: v.pipe(v.string(), v.maxLength(MAX_CANDIDATE_LENGTH)),
      sdpMid: v.nullish(v.pipe(v.string(), v.maxLength(16))),
      sdpMLineIndex: v.nullish(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(16))),
    }),
  }),
  /** 'Please call me.' Only one of two tabs makes the call, so the other one knocks. */
  v.object({
    type: v.literal('knock'),
    /** The tab has woken up, so earlier calls are lost, and its student is waiting. */
    isUrgent: v.optional(v.boolean()),
  }),
  /** The tab that knocked or called no longer wants the link. */
  v.object({ type: v.literal('never-mind') }),
  /** The reply to a call or a knock: this tab's student has cut the link. */
  v.object({ type: v.literal('cut') }),
]);
export type Signal = v.InferOutput<typeof signalSchema>;

/** Identifies a connection attempt. Signals of an older one are dropped. */
export const nonceSchema = v.pipe(v.string(), v.regex(/^[0-9a-z]+$/), v.maxLength(MAX_NONCE_LENGTH));

/** An `observer` is a teacher's page, or a student's view of the whole class. Protocols don't see it. */
export const roleSchema = v.picklist(['node', 'observer']);
export type Role = v.InferOutput<typeof roleSchema>;

export const enterSchema = v.object({
  /** It's checked first, because all other fields may differ in another version. */
  version: v.literal(SIGNALING_VERSION),
  room: roomCodeSchema,
  id: nodeIdSchema,
  /** The key that the id follows from, and its signature of the connection's challenge (`room/identity/tickets.ts`). */
  publicKey: base64Of(32),
  signature: base64Of(64),
  incarnation: incarnationSchema,
  name: nameSchema,
  role: roleSchema,
  /** The teacher's key. Observers need it, unless everybody may watch the whole class. */
  key: v.optional(secretSchema),
  plugged: v.boolean(),
  /** The tab knows that it's no duplicate: it has had this seat before, or it's the newest tab of a phone. */
  takesOver: v.optional(v.boolean()),
});
export type Enter = v.InferOutput<typeof enterSchema>;

export const relaySchema = v.object({
  to: nodeIdSchema,
  nonce: nonceSchema,
  signal: signalSchema,
  /** Optional. The server knows the sender, and refuses a message in another's name. */
  from: v.optional(nodeIdSchema),
});
export type Relay = v.InferOutput<typeof relaySchema>;

/** A tab's update of its own name or plug. */
export const presentSchema = v.object({
  name: v.optional(nameSchema),
  plugged: v.optional(v.boolean()),
  /**
   * From a teacher's page: the nodes that it has long had no link to, the longest first. When the room is full, they
   * make way for newcomers.
   */
  unlinked: v.optional(v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_CAPACITY))),
  /** From a teacher's page: the nodes that are asleep. They keep their seats longer. */
  asleep: v.optional(v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_CAPACITY))),
});
export type Present = v.InferOutput<typeof presentSchema>;

/** The nodes that the teacher's page shows. A locked room lets them return, even if they have lost their seats. */
const listedSchema = v.optional(v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_CAPACITY + MAX_OBSERVERS)));

export const settingsSchema = v.object({
  name: v.optional(nameSchema),
  locked: v.optional(v.boolean()),
  capacity: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_CAPACITY))),
  godView: v.optional(v.boolean()),
  listed: listedSchema,
});
export type Settings = v.InferOutput<typeof settingsSchema>;

/** One request removes many nodes, because separate requests would exceed the server's rate limit. */
export const removeSchema = v.object({
  ids: v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_CAPACITY)),
  listed: listedSchema,
});
export type Removal = v.InferOutput<typeof removeSchema>;

export const unplugSchema = v.object({ id: nodeIdSchema });

export const memberSchema = v.object({
  id: nodeIdSchema,
  name: nameSchema,
  role: roleSchema,
  incarnation: incarnationSchema,
  plugged: v.boolean(),
  /** False while its socket is disconnected. It may still be linked to other nodes. */
  present: v.boolean(),
  /** Has the teacher's key, as only the server can confirm, so nodes obey it while the server is down. */
  teaches: v.optional(v.boolean()),
  /** Proves that the server has admitted it. A tab's description of itself has none. */
  ticket: v.optional(base64Of(96)),
});
export type Member = v.InferOutput<typeof memberSchema>;

export const roomInfoSchema = v.object({
  code: roomCodeSchema,
  name: nameSchema,
  locked: v.boolean(),
  capacity: v.number(),
  /** Everybody may watch the whole class: observers need no key. */
  godView: v.boolean(),
});
export type RoomInfo = v.InferOutput<typeof roomInfoSchema>;

export interface IceServer {
  readonly urls: string | readonly string[];
  readonly username?: string;
  readonly credential?: string;
}

export interface IceAdvice {
  /** Tells a tab its own address. Null if no UDP port was free. */
  readonly stunPort: number | null;
  /** The server's own relay: over TCP at the port of the pages, and over UDP at `stunPort`. */
  readonly relay: {
    readonly username: string;
    readonly credential: string;
    /** Changes when the server restarts, which ends all links through its relay. */
    readonly instance: string;
    /** Whether the tab is on the computer that runs the server. */
    readonly isOnThisComputer: boolean;
  } | null;
  readonly servers: readonly IceServer[];
}

export interface Refusal {
  readonly code: RefusalCode;
  /** For people: what happened, and what to do. */
  readonly message: string;
}

export type Answer<Value> = ({ readonly ok: true } & Value) | { readonly ok: false; readonly refusal: Refusal };
