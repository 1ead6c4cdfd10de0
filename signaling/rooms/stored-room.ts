import * as v from 'valibot';
import { roomChoicesSchema } from '#src/room/choices.ts';
import { roomStateSchema } from '#src/room/room-schemas.ts';
import { UNTOUCHED } from '#src/room/room-state.ts';
import { boardSceneSchema } from '#src/room/board-scene-schema.ts';
import { lessonSchema } from '#src/room/lesson/lesson-schema.ts';
import { pullSchema } from '#src/room/plugs/pulled-plugs.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { MAX_CAPACITY } from '#src/node/wire/signaling-limits.ts';
import { memberSchema, nameSchema, nodeIdSchema, roomCodeSchema } from '#src/node/wire/signaling-messages.ts';

/**
 * The kind of a seat. An `observer` has the teacher's key, and an `onlooker` is a student who watches the whole class.
 */
const postSchema = v.picklist(['node', 'observer', 'onlooker']);
export type Post = v.InferOutput<typeof postSchema>;

export const DEFAULT_ROOM_NAME = 'Our class';

/** Raise it with every change of what is stored of a room, including its state and its lesson. */
export const ROOM_FORMAT = 1;

/** Tabs trust the lesson and the board's scene, which a state's own schema doesn't look into. */
const storedStateSchema = v.strictObject({
  ...roomStateSchema.entries,
  choices: v.strictObject({
    ...roomChoicesSchema.entries,
    lesson: v.nullable(lessonSchema),
    boardScene: v.nullable(boardSceneSchema),
  }),
});

/** The part of a room that survives a restart. Tabs send students' names when they return. */
export const roomRecordSchema = v.strictObject({
  format: v.literal(ROOM_FORMAT),
  code: roomCodeSchema,
  key: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/)),
  name: nameSchema,
  locked: v.boolean(),
  /** Whether students may watch the whole class. */
  godView: v.boolean(),
  network: storedStateSchema,
  capacity: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_CAPACITY)),
  ended: v.boolean(),
  /** Created by the server itself, and printed at its start. */
  house: v.boolean(),
  /** Stands for the subscriber who has made it (`ownerOf`). */
  owner: v.string(),
  removed: v.array(nodeIdSchema),
  /** Everybody who was let in, the oldest first, and the kind of seat they have now. */
  known: v.array(
    v.strictObject({
      id: nodeIdSchema,
      /** In base64. */
      publicKey: v.string(),
      seatedAs: v.nullable(postSchema),
      /** It lost its seat because nobody was linked to it. */
      hasYielded: v.optional(v.boolean()),
      /** When it was first let in. */
      joinedAt: v.number(),
      /** What it was in the class when the lock last closed, or null if it wasn't there. Until then, it's missing. */
      mayReturnAs: v.optional(v.nullable(postSchema)),
    }),
  ),
  /** The plugs that students have pulled lately, the oldest first. Their limits outlast a reload and a restart. */
  recentPulls: v.array(pullSchema),
  createdAt: v.number(),
  lastUsedAt: v.number(),
});
export type RoomRecord = v.InferOutput<typeof roomRecordSchema>;

const sessionSchema = v.strictObject({ server: v.string(), socket: v.string() });
export type Session = v.InferOutput<typeof sessionSchema>;

/** It belongs to the tab that has the secret key. */
const seatSchema = v.strictObject({
  id: nodeIdSchema,
  publicKey: v.string(),
  post: postSchema,
  /** Null after a restart, until its tab returns. */
  member: v.nullable(memberSchema),
  /** Null while its tab is disconnected. */
  session: v.nullable(sessionSchema),
  awaySince: v.number(),
  /** Only a teacher's page has these: the nodes that it has long had no link to, the longest first. */
  unlinked: v.optional(v.array(nodeIdSchema)),
  asleep: v.optional(v.array(nodeIdSchema)),
});
export type Seat = v.InferOutput<typeof seatSchema>;

const storedRoomSchema = v.strictObject({
  record: roomRecordSchema,
  seats: v.array(seatSchema),
  /** Nodes that have left or were removed, the latest last. */
  gone: v.array(nodeIdSchema),
});
export type StoredRoom = v.InferOutput<typeof storedRoomSchema>;

/** Its message is a sentence for the person who runs the server. */
export class OtherRoomFormat extends Error {
  constructor(code: RoomCode) {
    super(`Room ${code} can't be opened, because another version of Netsplit stored it. Create a new room.`);
  }
}

/** Throws `OtherRoomFormat`. Call it before the schema, which would take such a record for a damaged one. */
export function assertRoomFormat(code: RoomCode, record: unknown): void {
  if (!v.is(v.object({ format: v.literal(ROOM_FORMAT) }), record)) throw new OtherRoomFormat(code);
}

/** Throws if it has another format, or is damaged. */
export function parseStoredRoom(code: RoomCode, stored: unknown): StoredRoom {
  assertRoomFormat(code, (stored as Partial<StoredRoom> | null)?.record);
  return v.parse(storedRoomSchema, stored);
}

export function newRoom(
  code: RoomCode,
  key: string,
  house: boolean,
  now: Milliseconds,
  owner: string = code,
): StoredRoom {
  const record: RoomRecord = {
    format: ROOM_FORMAT,
    code,
    key,
    house,
    owner,
    name: DEFAULT_ROOM_NAME,
    locked: false,
    godView: false,
    ended: false,
    network: UNTOUCHED,
    capacity: MAX_CAPACITY,
    removed: [],
    known: [],
    recentPulls: [],
    createdAt: now,
    lastUsedAt: now,
  };
  return { record, seats: [], gone: [] };
}

/** Keeps all seats, as if their tabs had disconnected at `since`. */
export function afterRestart(record: RoomRecord, since: Milliseconds): StoredRoom {
  const seats = record.known.flatMap(({ id, publicKey, seatedAs }) =>
    seatedAs ? { id, publicKey, post: seatedAs, member: null, session: null, awaySince: since } : [],
  );
  return { record, seats, gone: [] };
}
