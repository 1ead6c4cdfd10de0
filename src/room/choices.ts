import * as v from 'valibot';
import { isJson } from '../node/wire/schema.ts';
import { MAX_CAPACITY, MAX_NAME_LENGTH } from '../node/wire/signaling-limits.ts';
import { nodeIdSchema } from '../node/wire/signaling-messages.ts';
import type { Hidden } from './hidden.ts';
import type { BoardScene } from './board-scene.ts';
import type { Lesson } from './lesson/lesson.ts';
import { whole } from '../node/network/link-rule.ts';
import { versionedChoiceSchema } from './versioned-choice.ts';

/** The protocols that a teacher has chosen. They're part of the room's state, so every node has the same ones. */

/** With more neighbours, a partial view costs as much as a full mesh. */
export const MAX_ACTIVE_VIEW = 20;

/** The highest `electionSlowness`: slow enough for a class to say aloud what comes next. */
export const MAX_SLOWNESS = 20;

/** The longest code of a student's Raft, in characters. Every tab downloads it. The built-in Raft has about 8,000. */
export const MAX_RAFT_CODE = 60_000;

/** How often the board, the rumour or the clocks can be begun again. */
export const MAX_EDITION = 1_000_000;

/** The longest rumour, or note that's typed on a phone. It has to fit on the projector. */
export const MAX_SHORT_TEXT_LENGTH = 60;

/** In a lecture, a node has no more than this many neighbours to tell. */
export const MAX_FANOUT = 8;

export const ROUND_MS = { min: 100, max: 10_000 };

/** How many students, and how many of their phrases, can be hidden. Every tab gets the list with each state. */
export const MAX_HIDDEN = 200;

/** The longest hidden phrase. A longer one is hidden in pieces. */
export const MAX_HIDDEN_LENGTH = 200;

export const NOTHING_HIDDEN: Hidden = { authors: [], names: [], words: [] };

const hiddenList = <Item extends v.GenericSchema>(item: Item) =>
  v.pipe(
    v.array(item),
    v.maxLength(MAX_HIDDEN, `a room hides ${MAX_HIDDEN} phrases at most: hide all of their author’s`),
  );

const phrasesSchema = hiddenList(
  v.strictObject({ by: nodeIdSchema, text: v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_HIDDEN_LENGTH)) }),
);

const hiddenSchema: v.GenericSchema<Hidden> = v.strictObject({
  authors: hiddenList(nodeIdSchema),
  names: phrasesSchema,
  words: phrasesSchema,
});

/** What a class can watch and play with, without a lab. */
export const WATCHES = ['gossip', 'clocks', 'leader', 'board'] as const;
export type Watch = (typeof WATCHES)[number];

export const WATCH_TITLES: { readonly [Name in Watch]: string } = {
  gossip: 'Gossip',
  clocks: 'Clocks',
  leader: 'Leader',
  board: 'Board',
};

/** The CRDTs that a class can write in. */
export const BOARD_CRDTS = ['crdt', 'yjs', 'automerge'] as const;
export type BoardCrdt = (typeof BOARD_CRDTS)[number];

export const roomChoicesSchema = v.strictObject({
  /** Up to this many nodes, every node is linked to every other. */
  fullMeshUpTo: whole('fullMeshUpTo', 0, MAX_CAPACITY),
  /** In a larger room, how many neighbours each node has besides its team. */
  activeView: whole('activeView', 1, MAX_ACTIVE_VIEW),
  /** Neighbours sync now and then, and exchange what is missing. */
  antiEntropy: v.boolean('antiEntropy must be true or false'),
  /** A broadcast is held back until everything its sender knew has arrived. */
  causal: v.boolean('causal must be true or false'),
  /** Labs are played in teams, even if the class is small enough to play as a whole. */
  inTeams: v.boolean('inTeams must be true or false'),
  /** The node that was last told to lead; null if the class elects nobody. */
  election: v.nullable(
    v.strictObject({
      algorithm: v.literal('raft', 'algorithm must be raft'),
      ...versionedChoiceSchema.entries,
    }),
  ),
  /** How many times slower than usual elections are. */
  electionSlowness: whole('electionSlowness', 1, MAX_SLOWNESS),
  /** The student's Raft that the class runs on; null for the built-in one. */
  raft: v.nullable(
    v.strictObject({
      by: v.pipe(v.string('raft.by must be a name'), v.maxLength(MAX_NAME_LENGTH)),
      code: v.pipe(v.string('raft.code must be a text'), v.maxLength(MAX_RAFT_CODE, 'raft.code is too long')),
    }),
  ),
  /** What phones show while no lab is open. */
  watching: v.nullable(v.picklist(WATCHES, `watching must be null, or one of ${WATCHES.join(', ')}`)),
  /**
   * A puzzle or an example of the playground, which everybody works on by themselves. It hides what is watched, and a
   * lab hides both.
   */
  exercise: v.nullable(
    v.strictObject({
      kind: v.picklist(['puzzle', 'example', 'merged example']),
      name: v.pipe(v.string(), v.maxLength(MAX_SHORT_TEXT_LENGTH)),
    }),
  ),
  /** Students may pull each other's plugs, within the limits of `pull-rules.ts`. */
  studentsMayUnplug: v.boolean('studentsMayUnplug must be true or false'),
  /** How often the board was wiped. It only rises, because no node can get a wiped board back. */
  boardEdition: whole('boardEdition', 0, MAX_EDITION),
  /** The CRDT that phones run beside last write wins. Another one begins a new board. */
  boardCrdt: v.picklist(BOARD_CRDTS, `boardCrdt must be one of ${BOARD_CRDTS.join(', ')}`),
  /** The students' words that no page draws. */
  hidden: hiddenSchema,
  /** Null before the first. The server checks it (`board-scene-schema.ts`). */
  boardScene: v.custom<BoardScene | null>(isJson),
  /** How many neighbours a node tells a rumour, and how long it waits before it does. */
  fanout: whole('fanout', 1, MAX_FANOUT),
  roundMs: whole('roundMs', ROUND_MS.min, ROUND_MS.max),
  /** How often the class was made to forget its rumour, and to reset its vector clocks. `notesEdition` only rises. */
  rumourEdition: whole('rumourEdition', 0, MAX_EDITION),
  notesEdition: whole('notesEdition', 0, MAX_EDITION),
  /** Null before the first lab. The server checks it (`lesson-schema.ts`). */
  lesson: v.custom<Lesson | null>(isJson),
});
export type RoomChoices = v.InferOutput<typeof roomChoicesSchema>;

export type Exercise = NonNullable<RoomChoices['exercise']>;

/** A change keeps the choices that it leaves out. */
export const someChoicesSchema = v.partial(roomChoicesSchema);
export type SomeChoices = v.InferOutput<typeof someChoicesSchema>;

export const DEFAULT_CHOICES: RoomChoices = {
  // Tested: this many tabs with 23 connections each, on one machine with two cores.
  fullMeshUpTo: 24,
  // If half of 30 nodes are dead, the rest stays connected in 94% of cases with 8 neighbours, and in 76% with 6.
  activeView: 8,
  antiEntropy: true,
  causal: false,
  inTeams: false,
  election: null,
  electionSlowness: 1,
  raft: null,
  watching: null,
  exercise: null,
  studentsMayUnplug: false,
  boardEdition: 0,
  boardCrdt: 'crdt',
  boardScene: null,
  hidden: NOTHING_HIDDEN,
  fanout: 2,
  roundMs: 1_500,
  rumourEdition: 0,
  notesEdition: 0,
  lesson: null,
};

export type MeshChoices = Pick<RoomChoices, 'fullMeshUpTo'> & Partial<Pick<RoomChoices, 'lesson'>>;

export const isFullMesh = (nodes: number, { fullMeshUpTo }: MeshChoices): boolean => nodes <= fullMeshUpTo;

/** With a greater slowdown, a lecture would wait too long for a new leader. */
export const MAX_SLOWDOWN = 3;

/**
 * How many times slower than usual a class does its periodic work: pings, heartbeats and reports. All nodes of a
 * lecture share one network, and when that network is crowded, short timeouts only cause more messages.
 */
export const slowdownOf = (nodes: number): number =>
  Math.min(MAX_SLOWDOWN, Math.max(1, nodes / DEFAULT_CHOICES.fullMeshUpTo));

export function withChoices(before: RoomChoices, changes: SomeChoices): RoomChoices {
  const defined = Object.entries(changes).filter(([, choice]) => choice !== undefined);
  // The edits on the present board have no operations for another CRDT.
  const isNewCrdt = (changes.boardCrdt ?? before.boardCrdt) !== before.boardCrdt;
  const firstEdition = Math.min(before.boardEdition + Number(isNewCrdt), MAX_EDITION);
  return {
    ...before,
    ...Object.fromEntries(defined),
    boardEdition: Math.max(firstEdition, changes.boardEdition ?? 0),
    notesEdition: Math.max(before.notesEdition, changes.notesEdition ?? 0),
  };
}
