import * as v from 'valibot';
import { roomStateSchema } from '#src/room/room-schemas.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { pullSchema } from '#src/room/plugs/pulled-plugs.ts';
import { faceSchema } from '#src/node/faces.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { MAX_ROOM_CAPACITY } from '#src/node/room-size.ts';
import { memberSchema, nameSchema, nodeIdSchema, roomCodeSchema } from '#src/node/wire/signaling-messages.ts';

/**
 * What is stored of a room, in which one class meets, and the schemas that check it when it's read. A seat is a browser
 * tab's membership of the room.
 */

/**
 * A `node` is a student's tab in the mesh, an `observer` is a page with the teacher's key, and an `onlooker` is a
 * student who watches the whole class.
 */
const seatKindSchema = v.picklist(['node', 'observer', 'onlooker']);
export type SeatKind = v.InferOutput<typeof seatKindSchema>;

export const DEFAULT_ROOM_NAME = 'Our class';

/** Raise it with every change of what is stored of a room, including its state and its open lab. */
export const ROOM_FORMAT = 10;

/** The part of a room that survives a restart. Its seats have no names: tabs send those again when they reconnect. */
export const roomRecordSchema = v.strictObject({
  format: v.literal(ROOM_FORMAT),
  code: roomCodeSchema,
  teacherKey: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/)),
  name: nameSchema,
  locked: v.boolean(),
  /** Whether students may watch the whole class. */
  godView: v.boolean(),
  /** How often the key of the teacher's remote control was revoked. */
  remoteRevocations: v.number(),
  /** The lesson with its plan, the faults and the options. Students' tabs only get a part of it. */
  roomState: roomStateSchema,
  capacity: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_ROOM_CAPACITY)),
  ended: v.boolean(),
  /** Whether it's the default room, which the server creates by itself and whose links it prints at its start. */
  isDefault: v.boolean(),
  /** A short hash of the IP prefix from which the room was created. Limits count for each owner. */
  owner: v.string(),
  /** The nodes that the teacher has removed, the latest last. They can't return. */
  removedIds: v.array(nodeIdSchema),
  /** The tabs that have been admitted. A tab moves to the end when it takes a seat, and when it loses one. */
  admitted: v.array(
    v.strictObject({
      id: nodeIdSchema,
      /** In base64. */
      publicKey: v.string(),
      /** The tab's face, and its name until its student types one. Missing if it has never been a node. */
      animal: v.optional(v.strictObject({ face: faceSchema, name: nameSchema })),
      /** Null if the tab has no seat now. */
      seatedAs: v.nullable(seatKindSchema),
      /** The tab lost its seat to a newcomer in a full room, as it had no links or was a disconnected observer. */
      wasEvicted: v.optional(v.boolean()),
      /** The origin of the tunnel that the tab came through, if any. */
      tunnelOrigin: v.optional(v.string()),
      /** When the tab was first let in. */
      joinedAt: v.number(),
      /**
       * The kind of seat to which the tab may return while the room is locked, or null for none. It's missing until
       * the room is first locked after the tab's admission.
       */
      mayReturnAs: v.optional(v.nullable(seatKindSchema)),
    }),
  ),
  /**
   * When students have recently unplugged classmates, the oldest first. It's stored, so that the limits on how often
   * they may do so outlast a reload and a restart.
   */
  recentPulls: v.array(pullSchema),
  createdAt: v.number(),
  lastUsedAt: v.number(),
});
export type ServerRoomRecord = v.InferOutput<typeof roomRecordSchema>;

/** Where a seated tab is connected. */
const sessionSchema = v.strictObject({ serverId: v.string(), socketId: v.string() });
export type Session = v.InferOutput<typeof sessionSchema>;

/** A seat belongs to the tab that has the secret key for `publicKey`. */
const seatSchema = v.strictObject({
  id: nodeIdSchema,
  publicKey: v.string(),
  kind: seatKindSchema,
  /** What other tabs are told about this one. Null after a restart of the server, until the tab reconnects. */
  member: v.nullable(memberSchema),
  /** Null while its tab is disconnected. */
  session: v.nullable(sessionSchema),
  /** When its tab disconnected. It only means something while `session` is null. */
  awaySince: v.number(),
  /** Only on a teacher's seat: the nodes to which that page has long had no WebRTC link, the longest first. */
  unlinked: v.optional(v.array(nodeIdSchema)),
  /** Only on a teacher's seat: the nodes whose devices are asleep. They keep their seats longer. */
  asleep: v.optional(v.array(nodeIdSchema)),
});
export type Seat = v.InferOutput<typeof seatSchema>;

const storedRoomSchema = v.strictObject({
  record: roomRecordSchema,
  seats: v.array(seatSchema),
  /** Nodes that have left or were removed, the latest last. */
  departedIds: v.array(nodeIdSchema),
});
export type StoredRoom = v.InferOutput<typeof storedRoomSchema>;

/** Its message is a sentence for the person who runs the server. */
export class RoomFormatError extends Error {
  constructor(code: RoomCode) {
    super(`Room ${code} can't be opened, because another version of Netsplit stored it. Create a new room.`);
  }
}

/**
 * Throws `RoomFormatError` if another version stored the record. Call it before parsing with the schema, which would
 * report such a record as damaged.
 */
export function assertRoomFormat(code: RoomCode, record: unknown): void {
  if (!v.is(v.object({ format: v.literal(ROOM_FORMAT) }), record)) throw new RoomFormatError(code);
}

/** Throws if the stored room has another format, or is damaged. */
export function parseStoredRoom(code: RoomCode, stored: unknown): StoredRoom {
  assertRoomFormat(code, (stored as Partial<StoredRoom> | null)?.record);
  return v.parse(storedRoomSchema, stored);
}

export function newRoom(
  code: RoomCode,
  teacherKey: string,
  isDefault: boolean,
  now: Milliseconds,
  owner: string = code,
): StoredRoom {
  const record: ServerRoomRecord = {
    format: ROOM_FORMAT,
    code,
    teacherKey,
    isDefault,
    owner,
    name: DEFAULT_ROOM_NAME,
    locked: false,
    godView: false,
    remoteRevocations: 0,
    ended: false,
    roomState: INITIAL_ROOM_STATE,
    capacity: MAX_ROOM_CAPACITY,
    removedIds: [],
    admitted: [],
    recentPulls: [],
    createdAt: now,
    lastUsedAt: now,
  };
  return { record, seats: [], departedIds: [] };
}

/** Rebuilds a room from its record. All seats are kept, as if their tabs had disconnected at the restart. */
export function roomAfterRestart(record: ServerRoomRecord, restartedAt: Milliseconds): StoredRoom {
  const seats = record.admitted.flatMap(({ id, publicKey, seatedAs }) =>
    seatedAs ? { id, publicKey, kind: seatedAs, member: null, session: null, awaySince: restartedAt } : [],
  );
  return { record, seats, departedIds: [] };
}
