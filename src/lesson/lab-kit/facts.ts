import type { Action } from './action.ts';
import type { LabTypes } from './protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { PlayerGroup, PlayerView } from './players.ts';
import type { ScriptStep } from './steps.ts';
import type { GroupHistory, Seen } from './history.ts';
import type { Slide } from '../../room/slides/slide.ts';
import type { Words } from '../../room/slides/words.ts';

/** What a lab needs for slides of its own: it finds the facts of a round once, and then tells them. */

/** How a lab explains its rounds as slides. */
export interface Telling<T extends LabTypes, F extends Facts = Facts> {
  analyse(this: void, seen: Seen<T>): F;
  /** It ends with an `ideaSlide`. If the round lacks the lab's case, it stops before, and a simulated round follows. */
  tell(this: void, facts: F, imagine: Imagine<T>): Slide[];
  /** A student's own part, from the facts of their group. They read it before the projector has told the answer. */
  tellOne(this: void, facts: F, self: PlayerView<T>): Words | null;
  /** What has to change so that a simulated round has the lab's case. */
  readonly exampleSettings?: (settings: T['settings']) => Partial<T['settings']>;
}

/** What every lab finds in a round. Both must follow from the groups alone, without their histories. */
export interface Facts {
  /** Which of the question's answers the round has shown. */
  readonly outcome: string;
  /** What happened, in a sentence without names. */
  readonly summary: string;
}

/** A round for the simulator. Secrets and steps are the lab's own, unless they're given here. */
export interface World<T extends LabTypes> {
  readonly group: readonly NodeId[];
  readonly settings: T['settings'];
  readonly secrets?: readonly T['secret'][];
  readonly steps?: readonly ScriptStep<T>[];
  readonly actions?: readonly Action[];
  readonly seed?: number;
  /** A round of the same group with other settings. This one repeats it for as long as its own settings allow. */
  readonly sameAs?: {
    readonly group: PlayerGroup<T>;
    readonly settings: T['settings'];
    readonly history: Omit<GroupHistory<T>, 'nameOf'>;
  };
}

/** Plays a world. Null if that never ends, or if the page has no simulator. */
export type Imagine<T extends LabTypes> = (world: World<T>) => Seen<T> | null;
