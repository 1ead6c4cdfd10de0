import type { NodeId } from '../../node/vocabulary.ts';
import type { LabLinkRule } from '../../room/activity/activity.ts';
import type { Slide } from '../../room/slides/slide.ts';
import type { Choices } from './choice.ts';
import type { Look } from './look.ts';
import type { Chart, Measure } from './measure.ts';
import type { PlayerGroup, PlayerView } from './players.ts';
import type { Property } from './property.ts';
import type { LabProtocol, LabTypes } from './protocol.ts';
import type { Concept, Prediction, Settings } from './question.ts';
import type { UsedServices } from './services.ts';
import type { ScriptStep } from './steps.ts';
import type { Telling } from './facts.ts';

/**
 * What `defineLab` takes, for our labs and for a lecturer's own. Students predict an answer, their nodes play one round
 * of a protocol in groups, and slides show who was right. `docs/labs.md` is the guide.
 *
 * A lab needs a `question`, its `steps`, and the three members of a `LabProtocol`: `messages`, `reports` and `create`.
 */
export interface LabDefinition<T extends LabTypes> extends LabProtocol<T> {
  /** For lists of labs. By default, the title is the folder's name. Our own labs have both in `course/contents.ts`. */
  readonly title?: string;
  readonly teaser?: string;

  // Before the round.

  /** What the teacher can change. Nothing changes during a round. */
  readonly settings?: Settings<T['settings']>;
  /** Other settings that are worth playing, each under a text for the class. */
  readonly variants?: { readonly [text: string]: Partial<T['settings']> };
  /** @param size how many nodes play together */
  readonly question: Prediction | ((settings: T['settings'], size: number) => Prediction);
  /** Slides that say how to play. They come between the vote and the round. */
  readonly briefing?: readonly Slide[];

  // The round.

  readonly group?: GroupRules<T>;
  /** The choices that the protocol can ask its student for, with `host.choose`. */
  readonly choices?: Choices<T>;
  /** All groups go through these together. The round ends with the last. */
  readonly steps: BySettings<T, readonly ScriptStep<T>[]>;
  /**
   * Faults on a group's links. They're worked out again whenever a node reports something. A link with `hold: true`
   * keeps up to 256 messages until the rule is gone, and then delivers them in order. That stages a race without loss.
   * @param classIds the players of all groups
   */
  readonly links?: (
    group: PlayerGroup<T>,
    settings: T['settings'],
    classIds: readonly NodeId[],
  ) => readonly LabLinkRule[];
  /** What the protocol needs of its node besides messages, such as the shared board. */
  readonly uses?: UsedServices<T>;
  /** How nodes and messages look: on phones, on the projector, on slides and in time diagrams. */
  readonly look?: Look<T>;

  // After the round.

  /** What must hold. The slides tell how the first of these broke, or else how the first one held. */
  readonly properties?: BySettings<T, readonly Property<T>[]>;
  /** What the lab teaches, in a few sentences that go from cause to effect. */
  readonly explanation?: string;
  /** The field's term for that. The last slide gives it. */
  readonly concept?: BySettings<T, Concept>;
  /** Slides that are made by hand, in the place of those that follow from `properties` and `look`. */
  readonly slides?: Telling<T>;
  /** The numbers of a round. By default, they're the share of the groups in which each property held. */
  readonly measures?: { readonly [name: string]: Measure<T> };
  readonly chart?: Chart<T>;
  /** Whether a group's slides and measures are true already, if the teacher ends the round before its last step. */
  readonly hasEarlyResult?: (group: PlayerGroup<T>, settings: T['settings']) => boolean;

  /** Other settings than the defaults, for the simulator. */
  readonly simulatedWith?: {
    /** They shorten a long round, for when hundreds are played while somebody waits. */
    readonly briefly?: Partial<T['settings']>;
    /** They use all of the protocol, for the first ‘What if …?’ of a student who edits it. */
    readonly inEditor?: Partial<T['settings']>;
  };
}

/** Who plays together. A node whose page is closed, reloaded or long asleep leaves its round, and the kit does the rest. */
export interface GroupRules<T extends LabTypes> {
  /**
   * Several sizes are used in rotation, and simulated students fill the last group. Without a size, a class is one
   * group, or several of about eight if it's large. The `'whole class'` stays one group, over the links that it has
   * anyway. So not all of its nodes are linked, and `secrets` has to tell each its neighbours. A lab that uses the
   * tree needs all links, so for it, that's the same as no size.
   */
  readonly size?: number | ((settings: T['settings']) => readonly number[]) | 'whole class';
  /** How many nodes, from the first on, have a role of their own. By default, all but the last of `look.role`'s list. */
  readonly specialRoles?: number;
  /**
   * Whom a group needs. By default, that's everybody if it has a `size`, and otherwise its special roles. A function
   * says whether it can finish with those who are left. One that can't is left out, and if none can, the round starts
   * over. With `'everybody'`, a group that has lost anybody still finishes, but the class isn't shown that round.
   */
  readonly needs?: 'everybody' | ((group: PlayerGroup<T>) => boolean);
  /** With `'everybody'`: whether a node that is still here has lost its part, such as its place in a queue. */
  readonly hasDroppedOut?: (self: PlayerView<T>) => boolean;
  /** The protocol goes on without a node that is unplugged, so phones offer their plugs. */
  readonly toleratesUnplugging?: true;
  /** What each node alone is told, as `host.secret`. It must depend on `random`, or anyone could work it out. */
  readonly secrets?: Secrets<T['settings'], T['secret']>;
}

/** Returns one for each node of the group. */
export type Secrets<Values, Secret> = (
  group: readonly NodeId[],
  random: () => number,
  settings: Values,
  isLinked: (a: NodeId, b: NodeId) => boolean,
) => readonly Secret[];

export type BySettings<T extends LabTypes, Value> = Value | ((settings: T['settings']) => Value);
