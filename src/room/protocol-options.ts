import type { NodeId } from '../node/vocabulary.ts';
import type { Hidden } from './hidden.ts';
import type { StudentLive } from './activity/student-activity.ts';

/**
 * The options that a teacher sets for the protocols. They're part of the room's state, so all nodes share them. The
 * board is the class's shared whiteboard.
 */

/** With more neighbours, a partial view costs as much as a full mesh. */
export const MAX_ACTIVE_VIEW = 20;

/** The longest code of a student's Raft, in characters. Every tab downloads it. The built-in Raft has about 8,000. */
export const MAX_RAFT_CODE = 60_000;

/** An edition counts how often the board was wiped. This is the highest one. */
export const MAX_EDITION = 1_000_000;

/** How many students, and how many of their phrases, can be hidden. The lists travel with the room's state. */
export const MAX_HIDDEN = 200;

/** The longest hidden phrase. A longer one is hidden in pieces. */
export const MAX_HIDDEN_LENGTH = 200;

export const NOTHING_HIDDEN: Hidden = { authors: [], names: [], words: [] };

/** How much time students get for a choice in a lab, compared with what its protocol asks for. */
export const CHOICE_TIMES = ['usual', 'double', 'unlimited'] as const;
export type ChoiceTime = (typeof CHOICE_TIMES)[number];

export interface ProtocolOptions {
  /** Up to this many nodes, every node is linked to every other. */
  readonly fullMeshUpTo: number;
  /** In a larger room, the size of each node's partial view: how many neighbours it has besides its team in a lab. */
  readonly activeView: number;
  /** Labs are played in teams, even if the class is small enough to play as a whole. */
  readonly inTeams: boolean;
  /** It applies to real students, from their next choice on, if its `countdown` is `adjustable`. */
  readonly choiceTime: ChoiceTime;
  /** A student's implementation of Raft for the live class's election, with its author's name. Null for the built-in one. */
  readonly raft: { readonly by: string; readonly code: string } | null;
  /** Students may disconnect each other's nodes for a while, within the limits of `plugs/pull-rules.ts`. */
  readonly studentsMayUnplug: boolean;
  /** How often the board was wiped. It only rises, because no node can get a wiped board back. */
  readonly boardEdition: number;
  /** The students' words and names that the teacher has hidden, so that no page draws them. */
  readonly hidden: Hidden;
}

/** The options, and what a node's protocols need to know about the room's activity. */
export interface NodeOptions extends ProtocolOptions {
  /** The groups of the open lab's current round, and then those of its next one. */
  readonly teams?: readonly (readonly NodeId[])[];
  /** A round counts on the links that are open now, so the node closes none of them. */
  readonly keepsLinks?: boolean;
  /** Set in the live class. The node's only team is then itself and its neighbours in the grid. */
  readonly live?: StudentLive | null;
}

/** A change of some options. Those that it leaves out keep their values. */
export type SomeOptions = { readonly [Name in keyof ProtocolOptions]?: ProtocolOptions[Name] | undefined };

export const DEFAULT_OPTIONS: ProtocolOptions = {
  // Tested: this many tabs with 23 connections each, on one machine with two cores.
  fullMeshUpTo: 24,
  // If half of 30 nodes are dead, the rest stays connected in 94% of cases with 8 neighbours, and in 76% with 6.
  activeView: 8,
  inTeams: false,
  choiceTime: 'usual',
  raft: null,
  studentsMayUnplug: false,
  boardEdition: 0,
  hidden: NOTHING_HIDDEN,
};

export type MeshSizeOptions = Pick<ProtocolOptions, 'fullMeshUpTo'>;

export const isFullMesh = (nodeCount: number, { fullMeshUpTo }: MeshSizeOptions): boolean => nodeCount <= fullMeshUpTo;

/** With a greater slowdown, a large class would wait too long for a new leader. */
const MAX_SLOWDOWN = 3;

/**
 * How many times slower than usual a class does its periodic work: pings, heartbeats and reports. All nodes of a
 * class share one network, and when that network is crowded, short timeouts only cause more messages.
 */
export const slowdownOf = (nodeCount: number): number =>
  Math.min(MAX_SLOWDOWN, Math.max(1, nodeCount / DEFAULT_OPTIONS.fullMeshUpTo));

export function withOptions(before: ProtocolOptions, changes: SomeOptions): ProtocolOptions {
  const defined = Object.entries(changes).filter(([, value]) => value !== undefined);
  return {
    ...before,
    ...Object.fromEntries(defined),
    boardEdition: Math.max(before.boardEdition, changes.boardEdition ?? 0),
  };
}
