import type { Milliseconds, NodeId } from '../node/vocabulary.ts';
import type { AuthoredText } from './hidden.ts';

/**
 * The state of the board's scene, a guided exercise on the shared board. Students add short texts (‘things’) to a list,
 * are split into a blue and a pink side, go on writing, and see what is left when the sides are merged.
 * `src/lesson/board-scene/` has its logic.
 */

/** The task tells the class what to add. It has to fit on two lines of the projector. */
export const MAX_TASK_LENGTH = 80;

/** Two words or three, so that a whole class's things fit on the projector. */
export const MAX_THING_LENGTH = 24;

export type Side = 'blue' | 'pink';

/** Where a thing's author was: on a side of the split, cut off from everybody, or not cut off (`together`). */
export type ThingPlace = Side | 'unplugged' | 'together';

/** An item that a student has added to the list. */
export interface Thing extends AuthoredText {
  readonly place: ThingPlace;
  /** When it was written, by its author's wall clock, which may be wrong. */
  readonly wallClockMs: Milliseconds;
  /** When it was really written, whatever its author's clock said. */
  readonly at: Milliseconds;
}

/** A `lost` thing disappeared in the merge. An `overwritten` one was already missing from its own side's list. */
export type ThingFate = 'kept' | 'lost' | 'overwritten';

export interface JudgedThing extends Thing {
  /** What last write wins did to this thing. */
  readonly fate: ThingFate;
}

/** The CRDTs that the scene compares. `crdt` is our own, and the others are libraries. */
export const SCENE_CRDTS = ['crdt', 'yjs', 'automerge', 'loro'] as const;
export type SceneCrdt = (typeof SCENE_CRDTS)[number];

/** The result of merging a list to which both sides have added things. */
export interface ListOutcome {
  /** The oldest first, by their authors' clocks. So the last one is the write that won. */
  readonly things: readonly JudgedThing[];
  /** How many of `things` each CRDT has kept. A library that couldn't be loaded is left out. */
  readonly crdts: readonly { readonly engine: SceneCrdt; readonly kept: number }[];
  /** How many things the list had before the split. */
  readonly before: number;
  /** How many students predicted each of the possible answers before the merge. */
  readonly guesses: readonly number[];
}

/**
 * The sides' conflicting edits: blue removes a thing while pink adds it again, and each side writes a name into one
 * register, the captain. `captains` are the students who wrote to that register, and likewise for the other lists.
 */
export interface Dispute {
  readonly removers: readonly NodeId[];
  readonly adders: readonly NodeId[];
  readonly captains: readonly NodeId[];
}

export interface DisputeOutcome extends Dispute {
  /** How each merge engine resolved the conflicts. `lww` is last write wins. */
  readonly decisions: readonly {
    readonly engine: SceneCrdt | 'lww';
    /** Whether the disputed thing is still in the list. */
    readonly hasThing: boolean;
    readonly captains: readonly NodeId[];
  }[];
  /** How many students predicted each of the possible answers before the merge. */
  readonly guesses: readonly number[];
}

export interface BoardScene {
  /** How often the board had been wiped when the scene began. */
  readonly edition: number;
  readonly task: string;
  /** The index of the step that the class has reached. */
  readonly step: number;
  readonly sides: { readonly [Name in Side]: readonly NodeId[] };
  /** The split, and how far ahead the blue side's clocks are set. Null while the sides can reach each other. */
  readonly wall: { readonly blueAheadMs: Milliseconds } | null;
  /** The thing that the sides disagree about. */
  readonly disputed: AuthoredText | null;
  /**
   * The results of the three splits: a plain one, one with conflicting edits, and one with wrong clocks. Each is
   * written once, after its merge.
   */
  readonly outcomes: { readonly split?: ListOutcome; readonly dispute?: DisputeOutcome; readonly clock?: ListOutcome };
}
