import type { Milliseconds, NodeId } from '../node/vocabulary.ts';
import type { Phrase } from './hidden.ts';

/**
 * The board's scene as the room's state has it: a class adds things to a list, is split, and meets again.
 * `src/lesson/board-scene/` tells it.
 */

/** It has to fit on two lines of the projector. */
export const MAX_TASK_LENGTH = 80;

/** Two words or three, so that a whole class's things fit on the projector. */
export const MAX_THING_LENGTH = 24;

export type Side = 'blue' | 'pink';

/** Where a thing was written. `together` means that no fault cut its author off. */
export type Place = Side | 'unplugged' | 'together';

export interface Thing extends Phrase {
  readonly place: Place;
  /** By its author's clock. */
  readonly wall: Milliseconds;
  /** True time. */
  readonly at: Milliseconds;
}

/** `lost` went when the sides met. `overwritten` was already missing from its own side's list. */
export type ThingFate = 'kept' | 'lost' | 'overwritten';

export interface JudgedThing extends Thing {
  /** In last write wins. */
  readonly fate: ThingFate;
}

export const SCENE_CRDTS = ['crdt', 'yjs', 'automerge', 'loro'] as const;
export type SceneCrdt = (typeof SCENE_CRDTS)[number];

/** What became of a list that was written apart. */
export interface ListOutcome {
  /** The oldest first, by their authors' clocks. So the last one is the write that won. */
  readonly things: readonly JudgedThing[];
  /** How many of them each CRDT has. One that couldn't be loaded is missing. */
  readonly crdts: readonly { readonly engine: SceneCrdt; readonly kept: number }[];
  /** How many things the list had before the split. */
  readonly before: number;
  /** How many students chose each answer. */
  readonly guesses: readonly number[];
}

/** What the sides did against each other. */
export interface Dispute {
  readonly removers: readonly NodeId[];
  readonly adders: readonly NodeId[];
  readonly captains: readonly NodeId[];
}

export interface DisputeOutcome extends Dispute {
  readonly decisions: readonly {
    readonly engine: SceneCrdt | 'lww';
    readonly hasThing: boolean;
    readonly captains: readonly NodeId[];
  }[];
  readonly guesses: readonly number[];
}

export interface BoardScene {
  /** Rises by one with each change, so that two teacher's pages can't undo each other's. */
  readonly turn: number;
  /** The board that it's played on. A new board ends it. */
  readonly edition: number;
  readonly task: string;
  /** False while the class has the free board. */
  readonly isShown: boolean;
  /** The index of the step that is shown. */
  readonly step: number;
  /** The furthest step so far. The network follows this one, so looking back changes nothing. */
  readonly reached: number;
  readonly sides: { readonly [Name in Side]: readonly NodeId[] };
  /** Null while the sides can reach each other. */
  readonly wall: { readonly blueAheadMs: Milliseconds } | null;
  /** The thing that the sides disagree about. */
  readonly disputed: Phrase | null;
  /** Each is written once, when the sides have met. Projector and phones both draw from it. */
  readonly outcomes: { readonly split?: ListOutcome; readonly dispute?: DisputeOutcome; readonly clock?: ListOutcome };
}
