import * as v from 'valibot';
import { faceSchema } from '../faces.ts';
import { MAX_INCARNATION } from '../clocks/event-clock.ts';
import { isNodeId, type NodeId, ROOM_CODE_PATTERN, type RoomCode } from '../vocabulary.ts';
import { MAX_ROOM_CAPACITY } from '../room-size.ts';
import {
  CONNECTION_ID_LENGTH,
  MAX_LINK_DATA_LENGTH,
  MAX_NAME_LENGTH,
  MAX_NONCE_LENGTH,
  MAX_OBSERVERS,
  MAX_SDP_LENGTH,
  MAX_CANDIDATE_LENGTH,
} from './signaling-limits.ts';
import type { RefusalCode } from './refusals.ts';

/**
 * Messages between tabs and the signalling server, which introduces tabs to each other and keeps the settings of their
 * room (one class). The Socket.IO events that carry them are in `room/control-plane.ts`.
 *
 * A seat is the place that the server keeps for a tab, even while it's disconnected. A node is `plugged` unless it has
 * been disconnected from all other nodes on purpose.
 */

/** Raise this when a message below or the room state changes. The server admits no page of another version. */
export const SIGNALING_VERSION = 62;

export const nodeIdSchema = v.custom<NodeId>(isNodeId, 'not a node id');
export const roomCodeSchema = v.custom<RoomCode>(
  (x) => typeof x === 'string' && ROOM_CODE_PATTERN.test(x),
  'not a room code',
);
/** How many times a node has been started. */
export const incarnationSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(MAX_INCARNATION));
/** The teacher's key, or the remote's: 128 bits in hexadecimal. */
export const keySchema = v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/));

/** This many bytes in base64, without padding. */
function base64Schema(bytes: number) {
  return v.pipe(v.string(), v.length(Math.ceil((bytes * 4) / 3)), v.regex(/^[A-Za-z0-9+/]+$/));
}

/** Trimmed visible text, without control characters or direction overrides. */
export const nameSchema = v.pipe(
  v.string(),
  v.trim(),
  v.minLength(1),
  v.maxLength(MAX_NAME_LENGTH),
  v.regex(/^[^\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]+$/u),
);

const sdpSchema = v.pipe(v.string(), v.maxLength(MAX_SDP_LENGTH));

/** Which of an attempt's connections a signal is for. Those of the direct one leave it out. */
const via = v.exactOptional(v.picklist(['relay', 'server']));

/** The signals that make a connection: simple-peer's offer, answer and candidates, and the refusal of an offer. */
export const attemptSignalSchema = v.variant('type', [
  v.object({ type: v.literal('offer'), sdp: sdpSchema, via }),
  v.object({ type: v.literal('answer'), sdp: sdpSchema, via }),
  v.object({
    type: v.literal('candidate'),
    via,
    candidate: v.object({
      candidate: v.pipe(v.string(), v.maxLength(MAX_CANDIDATE_LENGTH)),
      sdpMid: v.nullish(v.pipe(v.string(), v.maxLength(16))),
      sdpMLineIndex: v.nullish(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(16))),
    }),
  }),
  v.object({ type: v.literal('decline'), via }),
]);

/** A signal between two tabs: for one connection, or about whether there should be a link at all. */
export const signalSchema = v.variant('type', [
  ...attemptSignalSchema.options,
  /** Asks the other tab for an offer. Of two tabs, only one is the caller, who makes offers. The other one knocks. */
  v.object({
    type: v.literal('knock'),
    /** The knocking tab has just woken up, so it has missed earlier offers, and its student is waiting. */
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

/** A tab's request to join a room. */
export const enterSchema = v.object({
  /** It's checked first, because all other fields may differ in another version. */
  version: v.literal(SIGNALING_VERSION),
  room: roomCodeSchema,
  id: nodeIdSchema,
  /**
   * The Ed25519 key that the id is derived from, and its signature of the challenge that the server sent on this
   * connection (`room/identity/tickets.ts`).
   */
  publicKey: base64Schema(32),
  signature: base64Schema(64),
  incarnation: incarnationSchema,
  /** A node that has none is named after its face. */
  name: v.optional(nameSchema),
  role: roleSchema,
  /** The teacher's key. Observers need it, unless everybody may watch the whole class. */
  key: v.optional(keySchema),
  plugged: v.boolean(),
  /**
   * Lets the tab replace another connection with the same id. Duplicating a browser tab copies its id, so a tab only
   * sets this if it can't be such a copy: it has had this seat before, or it's the newest tab on a phone.
   */
  takesOver: v.optional(v.boolean()),
});
export type EnterRequest = v.InferOutput<typeof enterSchema>;

/** A tab's request that the server forward a signal to another tab. */
export const forwardSignalSchema = v.object({
  to: nodeIdSchema,
  nonce: nonceSchema,
  signal: signalSchema,
  /** The server knows the sender anyway, and refuses a message in another's name. */
  from: v.optional(nodeIdSchema),
});
export type ForwardSignalRequest = v.InferOutput<typeof forwardSignalSchema>;

const base64TextSchema = v.pipe(v.string(), v.maxLength(MAX_LINK_DATA_LENGTH), v.regex(/^[A-Za-z0-9+/]+$/));

/** A packet of a link that goes through the server. `peer` is its receiver on the way there, and then its sender. */
export const linkDataSchema = v.object({
  peer: nodeIdSchema,
  id: v.pipe(base64TextSchema, v.length(CONNECTION_ID_LENGTH)),
  /** Encrypted. Null is a reset, which closes the connection. */
  data: v.nullable(base64TextSchema),
});
export type LinkData = v.InferOutput<typeof linkDataSchema>;

/** A tab's update of its presence: its own name or plug, or what a teacher's page knows of other nodes. */
export const presenceUpdateSchema = v.object({
  name: v.optional(nameSchema),
  plugged: v.optional(v.boolean()),
  /**
   * From a teacher's page: the nodes that it has long had no link to, the longest first. When the room is full, they
   * make way for newcomers.
   */
  unlinked: v.optional(v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ROOM_CAPACITY))),
  /** From a teacher's page: the nodes whose devices are asleep, such as locked phones. They keep their seats longer. */
  asleep: v.optional(v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ROOM_CAPACITY))),
});
export type PresenceUpdate = v.InferOutput<typeof presenceUpdateSchema>;

/** The nodes in the teacher's list of the class. Even without a seat, they may return to a locked room. */
const listedSchema = v.optional(v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ROOM_CAPACITY + MAX_OBSERVERS)));

/** A teacher's change to the room's settings. `roomInfoSchema` explains them. */
export const settingsSchema = v.object({
  name: v.optional(nameSchema),
  locked: v.optional(v.boolean()),
  capacity: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_ROOM_CAPACITY))),
  godView: v.optional(v.boolean()),
  remoteRevocations: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
  listed: listedSchema,
});
export type SettingsUpdate = v.InferOutput<typeof settingsSchema>;

/** A teacher's request to remove nodes. It takes many, because separate requests would exceed the rate limit. */
export const removeSchema = v.object({
  ids: v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ROOM_CAPACITY)),
  listed: listedSchema,
});
export type RemoveRequest = v.InferOutput<typeof removeSchema>;

export const unplugSchema = v.object({ id: nodeIdSchema });

/** A tab in a room, as all tabs know it. */
export const memberSchema = v.object({
  id: nodeIdSchema,
  name: nameSchema,
  /** The server deals one to each node. An observer has none. */
  face: v.optional(faceSchema),
  role: roleSchema,
  incarnation: incarnationSchema,
  plugged: v.boolean(),
  /** False while the tab's socket to the server is disconnected. It may still be linked to other nodes. */
  present: v.boolean(),
  /** The server has confirmed that the tab has the teacher's key, so nodes obey it while the server is down. */
  teaches: v.optional(v.boolean()),
  /**
   * The tab's public key (32 bytes) with the server's signature (64), which proves that it was admitted. A tab's
   * description of itself has none.
   */
  ticket: v.optional(base64Schema(96)),
});
export type RoomMember = v.InferOutput<typeof memberSchema>;

export const roomInfoSchema = v.object({
  code: roomCodeSchema,
  name: nameSchema,
  /** A locked room admits no new nodes. */
  locked: v.boolean(),
  /** The most nodes that the room admits. */
  capacity: v.number(),
  /** Everybody may watch the whole class: observers need no key. */
  godView: v.boolean(),
  /** How often the key of the teacher's remote control was revoked. It only rises, and each value gives another key. */
  remoteRevocations: v.number(),
});
export type RoomInfo = v.InferOutput<typeof roomInfoSchema>;

export interface IceServer {
  readonly urls: string | readonly string[];
  readonly username?: string;
  readonly credential?: string;
}

/** The STUN and TURN servers that a tab should use. */
export interface IceAdvice {
  /** The port of the server's own STUN service. Null if no UDP port was free. */
  readonly stunPort: number | null;
  /** The server's own TURN relay: over TCP at the port that serves the pages, and over UDP at `stunPort`. */
  readonly relay: {
    readonly username: string;
    readonly credential: string;
    /** Changes when the server restarts, which ends all links through its relay. */
    readonly instance: string;
    /** Whether the tab is on the computer that runs the server. */
    readonly isOnThisComputer: boolean;
  } | null;
  /** Further servers, from the server's configuration. */
  readonly servers: readonly IceServer[];
}

export interface Refusal {
  readonly code: RefusalCode;
  /** For people: what happened, and what to do. */
  readonly message: string;
}

export type ServerReply<Value> = ({ readonly ok: true } & Value) | { readonly ok: false; readonly refusal: Refusal };
