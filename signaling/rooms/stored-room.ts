import * as v from 'valibot';
import { FORMER_RAFT_NAMES, withPresentNames } from '#src/former-names.ts';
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

const withElectionSchema = v.looseObject({ choices: v.looseObject({ election: v.unknown() }) });

/** Older servers stored the election with the former names. */
function upgradeElection(roomState: unknown): unknown {
  if (!v.is(withElectionSchema, roomState)) return roomState;
  const { choices } = roomState;
  return { ...roomState, choices: { ...choices, election: withPresentNames(choices.election, FORMER_RAFT_NAMES) } };
}

/** Older servers stored a lesson without its defaults. If it's no lesson at all, the room opens without it. */
const storedStateSchema = v.pipe(
  v.unknown(),
  v.transform(upgradeElection),
  roomStateSchema,
  v.transform((roomState) => {
    const lesson = v.parse(v.fallback(v.nullable(lessonSchema), null), roomState.choices.lesson);
    const boardScene = v.parse(v.fallback(v.nullable(boardSceneSchema), null), roomState.choices.boardScene);
    return { ...roomState, choices: { ...roomState.choices, lesson, boardScene } };
  }),
);

/** The part of a room that survives a restart. Tabs send students' names when they return. */
export const roomRecordSchema = v.object({
  code: roomCodeSchema,
  key: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/)),
  name: nameSchema,
  locked: v.boolean(),
  /** Whether students may watch the whole class. Old records lack this and `network`. */
  godView: v.optional(v.boolean(), false),
  network: v.optional(storedStateSchema, UNTOUCHED),
  capacity: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_CAPACITY)),
  ended: v.boolean(),
  /** Created by the server itself, and printed at its start. */
  house: v.boolean(),
  /** Stands for the subscriber who has made it (`ownerOf`). Old records lack it. */
  owner: v.optional(v.string()),
  removed: v.array(nodeIdSchema),
  /** Everybody who was let in, the oldest first, and the kind of seat they have now. */
  known: v.array(
    v.object({
      id: nodeIdSchema,
      /** In base64. Old records lack it, and their tabs take a new id. */
      publicKey: v.optional(v.string(), ''),
      seatedAs: v.nullable(postSchema),
      /** It lost its seat because nobody was linked to it. */
      hasYielded: v.optional(v.boolean()),
      /** When it was first let in. Old records lack it. */
      joinedAt: v.optional(v.number()),
      /** What it was in the class when the lock last closed, or null if it wasn't there. Until then, it's missing. */
      mayReturnAs: v.optional(v.nullable(postSchema)),
    }),
  ),
  /** The plugs that students have pulled lately, the oldest first. Their limits outlast a reload and a restart. */
  recentPulls: v.optional(v.array(pullSchema), []),
  createdAt: v.number(),
  lastUsedAt: v.number(),
});
export type RoomRecord = v.InferOutput<typeof roomRecordSchema>;

const sessionSchema = v.object({ server: v.string(), socket: v.string() });
export type Session = v.InferOutput<typeof sessionSchema>;

/** It belongs to the tab that has the secret key. */
const seatSchema = v.object({
  id: nodeIdSchema,
  publicKey: v.optional(v.string(), ''),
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

export const storedRoomSchema = v.object({
  record: roomRecordSchema,
  seats: v.array(seatSchema),
  /** Nodes that have left or were removed, the latest last. */
  gone: v.array(nodeIdSchema),
});
export type StoredRoom = v.InferOutput<typeof storedRoomSchema>;

export function newRoom(code: RoomCode, key: string, house: boolean, now: Milliseconds, owner?: string): StoredRoom {
  const record = {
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
