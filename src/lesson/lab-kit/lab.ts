import type { GenericSchema, InferOutput, ObjectEntries, ObjectSchema } from 'valibot';
import type { MergeVerdict } from '../../protocols/merge/comparison/comparison.ts';
import type { BoardEngineName, EngineName } from '../../protocols/merge/engine.ts';
import type { LinkRule } from '../../node/network/link-rule.ts';
import type { ChangedFiles } from '../../room/activity/changed-files.ts';
import type { Timeline } from '../../room/activity/timeline.ts';
import type { Cancel } from '../../node/runtime/host.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Lane } from '../../node/wire/lane.ts';
import type { Actor, Panel, Slide, Thing } from '../../room/slides/slide.ts';
import type { Words } from '../../room/slides/words.ts';
import type { Action } from './action.ts';
import type { SystemModels } from './system-models.ts';
import type { ClassPlay } from './class-play.ts';

/**
 * What a lab consists of. A lab is an experiment for a class: students predict an answer, their nodes play one round of
 * a protocol in groups, and the result shows who was right.
 *
 * Each lab has its own folder: a protocol, which reads like the pseudocode in a paper, and `lab.ts`, which describes
 * the lab as data: its question, its steps, what is measured, and what theory predicts. Pages, the console, simulated
 * students and the tests work for every lab, because they use nothing else. `src/course/labs/README.md` is the guide.
 */

/**
 * For each type of message, the fields of its `body` and, if it's a request, those of its `answer`. Messages are
 * checked when they arrive.
 */
export type MessageSchemas = {
  readonly [type: string]: { readonly body: ObjectEntries; readonly answer?: ObjectEntries };
};

/** Returns its argument, and keeps its exact type for `Messages`. */
export const defineMessages = <const S extends MessageSchemas>(schemas: S): S => schemas;

export type Messages<S extends MessageSchemas> = {
  readonly [type in keyof S]: {
    readonly body: InferOutput<ObjectSchema<S[type]['body'], undefined>>;
    readonly answer: S[type] extends { readonly answer: infer Answer extends ObjectEntries }
      ? InferOutput<ObjectSchema<Answer, undefined>>
      : never;
  };
};

/** The type of the values that a node reports, from their schemas. */
export type Reported<S extends ObjectEntries> = { [field in keyof S]: InferOutput<S[field]> };

/**
 * The types of one lab, declared next to its protocol. Everything else in the lab is checked against them, so
 * a misspelt setting doesn't compile. All values are JSON.
 */
export interface LabTypes {
  /** The teacher's settings. They don't change during a round. */
  readonly settings: object;
  /** A secret for each node. No other node is told. */
  readonly secret?: object;
  /** The decisions that students make for their nodes during a round: for each one, the type of its options. */
  readonly choices?: object;
  /** Data that a node saves to disk, so that it survives a crash or a reload of the page. */
  readonly persisted?: object;
  /** What the host has besides its usual members, if the lab `uses` a service: see `services.ts`. */
  readonly services?: object;
  /** Values that a node reports for people to see. The newest of each field counts. */
  readonly reported: {
    readonly [field: string]: Json | undefined;
    /** This name is taken: every report carries the number of its round. */
    readonly round?: never;
  };
  readonly messages: {
    readonly [type: string]: { readonly body: object; readonly answer: object };
  };
}

type MessageType<T extends LabTypes> = keyof T['messages'] & string;
type Body<T extends LabTypes, M extends MessageType<T>> = T['messages'][M]['body'];
type AnswerBody<T extends LabTypes, M extends MessageType<T>> = T['messages'][M]['answer'];
/** The replies to one request, by their senders. */
export type Answers<T extends LabTypes, M extends MessageType<T>> = ReadonlyMap<NodeId, AnswerBody<T, M>>;

/**
 * Everything that a protocol can use. It has no other way to reach a clock, chance or the network, so the
 * same code runs in a browser tab and in the simulator.
 */
export type LabHost<T extends LabTypes> = BasicHost<T> & (T extends { services: infer Services } ? Services : unknown);

interface BasicHost<T extends LabTypes> {
  /** This node. */
  readonly self: NodeId;
  /** The teacher's settings. They don't change during a round. */
  readonly settings: T['settings'];
  /** Everyone who plays together, this node included, in the same order for all. Special roles come first. */
  readonly group: readonly NodeId[];
  /** The group without this node. */
  readonly others: readonly NodeId[];
  /** What the lab tells this node alone, such as that it's a traitor. */
  readonly secret: T['secret'];
  /** Uniform in [0, 1). */
  random(): number;
  /** For measuring how long something takes. It never goes back, whatever happens to the time of day. */
  monotonic(): Milliseconds;
  /** The time of day on this device. It may be wrong, and it jumps if somebody sets the clock. */
  wallClock(): Milliseconds;
  /** Calls back once, after this long. It returns a function that cancels the timer. */
  after(delay: Milliseconds, callback: () => void): Cancel;

  /** Everything this node has saved in this round, even before a crash. */
  readonly persisted: Partial<T['persisted']>;
  /**
   * Saves these fields to disk. Messages that you send afterwards wait until they're saved, so nobody ever
   * hears of something that this node could forget.
   */
  persist(fields: Partial<T['persisted']>): void;

  /** Sends a message once. It may get lost, so use `callWithRetry` if you need a reply. */
  send<M extends MessageType<T>>(to: NodeId, type: M, body: Body<T, M>): void;
  /**
   * Sends a request to each of these nodes, and retries every half second until it replies. Calls back once all have
   * replied, except those that have left the round for good.
   */
  callWithRetry<M extends MessageType<T>>(
    to: readonly NodeId[],
    type: M,
    body: Body<T, M>,
    onEnd: (answers: Answers<T, M>) => void,
  ): Cancel;
  /** Like `callWithRetry`, but calls back as soon as `enough` returns true. That may never happen. */
  callUntil<M extends MessageType<T>>(
    enough: (answers: Answers<T, M>) => boolean,
    to: readonly NodeId[],
    type: M,
    body: Body<T, M>,
    onEnd: (answers: Answers<T, M>) => void,
  ): Cancel;

  /**
   * Lets this node's student choose one of the options in `from`. If the teacher goes on first, `otherwise()` decides
   * instead. So it does after `withinMs`, if the lab gives the choice a `countdown` or the student is simulated.
   */
  choose<Q extends keyof T['choices']>(
    question: Q,
    from: readonly T['choices'][Q][],
    onChoice: (choice: T['choices'][Q]) => void,
    until?: { readonly withinMs: Milliseconds; readonly otherwise: () => T['choices'][Q] },
  ): Cancel;

  /** A signature that no other node can forge. It only counts in this round. */
  sign(text: string): string;
  /** Whether this is that node's signature of the text. */
  hasSigned(id: NodeId, text: string, signature: string): boolean;

  /** Shows these values to people. Protocols can't read them, so no decision can depend on them. */
  report(fields: Partial<T['reported']>): void;
}

/**
 * What one node does in one round: at the start, and when a message arrives. There's a new player for each round, and
 * after a restart. You can answer a request later, but only once. If the request is retried, you don't get it again,
 * unless your node has restarted.
 */
export type Player<T extends LabTypes> = { start?(): void } & {
  [M in MessageType<T>]?: (from: NodeId, body: Body<T, M>, answer: (body: AnswerBody<T, M>) => void) => void;
};

export interface LabProtocol<T extends LabTypes> {
  /** Messages on a `datagram` lane can get lost. A `stream` loses none while the link is open. */
  readonly lane: Lane;
  readonly messages: MessageSchemas;
  /** The type of everything that a node may report. A node that reports anything else is left out of the round. */
  readonly reports: { readonly [field in keyof T['reported']]-?: GenericSchema<T['reported'][field]> };
  /** After a restart, a node continues from what it saved. Without this, it watches until the next round. */
  readonly resumesAfterRestart?: true;
  create(this: void, host: LabHost<T>): Player<T>;
}

/** A setting with a few fixed values. Pages list them, and the console rejects any other. */
export interface Setting<Value> {
  readonly label: string;
  readonly values: readonly Value[];
  readonly defaultValue: Value;
}

/** Whether all members of a group are still here. Each player's own `group` still lists those who have left. */
export const hasAllMembers = (group: PlayerGroup<AnyLabTypes>): boolean => group.length === group[0].group.length;

export const sumOf = (values: readonly number[]): number => values.reduce((sum, one) => sum + one, 0);
export const meanOf = (values: readonly number[]): number => sumOf(values) / values.length;

/** The most values that `trueOutOf` returns. Its counts come from nodes, which may report anything. */
const MAX_EVENTS = 10_000;

/** For a measure such as ‘3 out of 10’: a list of `total` booleans, of which `count` are true. */
export const trueOutOf = (count: number, total: number): boolean[] =>
  Array.from({ length: Math.min(total, MAX_EVENTS) }, (_event, i) => i < count);

export const settingWithDefault = <const Value>(
  label: string,
  values: readonly Value[],
  defaultValue: NoInfer<Value>,
): Setting<Value> => ({
  label,
  values,
  defaultValue,
});

/** The question that only a lab's script answers, and no student sees: see `cues.ts`. */
export const CUE = 'cue';

/** A question for a student, with a button for each option. The console and the script can answer it, too. */
export interface Choice<T extends LabTypes, Value> {
  readonly label: (value: NonNullable<Value>, nameOf: (id: NodeId) => string) => string;
  /** The node whose face is on the button. */
  readonly faceOf?: (value: NonNullable<Value>) => NodeId;
  /** For a question that returns with fewer options: all of them. The others are disabled, so no button moves. */
  readonly allOptions?: (self: PlayerView<T>) => readonly Value[];
  /** The button lets a student break the protocol's rules. Neither its node nor a search ever presses it. */
  readonly breaksRules?: true;
  /** The student only says what their node can conclude. That changes nothing, so it doesn't count as a move. */
  readonly isOpinion?: true;
  /** Only a player with a secret is asked this, so the projector doesn't say whom it's waiting for. */
  readonly isSecret?: true;
  /**
   * Set this if others wait for the move: the student then only has the time that the protocol asks for. The teacher can
   * double an `adjustable` countdown or switch it off, and a `fixed` one is for a protocol whose timers count on it.
   * Without a countdown, the move stays open until the teacher goes on.
   */
  readonly countdown?: 'adjustable' | 'fixed';
  /** A simulated student's choice; undefined for none. Without this, the script or a timeout decides. */
  readonly simulatedChoice?: (
    from: readonly Value[],
    random: () => number,
    settings: T['settings'],
  ) => Value | undefined;
}

/** Whether a node can make this move for its student. Only the script or a timeout makes the others. */
export const canNodeChoose = (lab: AnyLab, question: string): boolean => {
  const choice = lab.choices?.[question];
  return choice?.simulatedChoice !== undefined && !choice.breaksRules;
};

export const pickRandom = <Value>(options: readonly Value[], random: () => number): Value =>
  options[Math.floor(options.length * random())]!;

/** For a role without a move: a question on what its node can conclude. A node never guesses, so it answers null. */
export const YES_OR_NO = {
  isOpinion: true,
  label: (yes: boolean) => (yes ? 'Yes' : 'No'),
  simulatedChoice: pickRandom,
} as const;

const OPINION_WITHIN_MS: Milliseconds = 12_000;

interface OpinionTypes extends LabTypes {
  readonly choices: { readonly opinion: boolean | null };
  readonly persisted: { readonly opinion: boolean | null };
}

/** Asks the lab's choice `opinion`. A node that restarts doesn't ask for it twice. */
export function askForOpinion(
  host: Pick<BasicHost<OpinionTypes>, 'choose' | 'persist' | 'persisted'>,
  onOpinion: (opinion: boolean | null) => void,
): Cancel {
  if (host.persisted.opinion !== undefined) return () => {};
  const onChoice = (opinion: boolean | null) => {
    onOpinion(opinion);
    host.persist({ opinion });
  };
  return host.choose('opinion', [true, false], onChoice, { withinMs: OPINION_WITHIN_MS, otherwise: () => null });
}

/** One node, as the teacher's page knows it. A student's page only knows its own node this way. */
export interface PlayerView<T extends LabTypes> {
  readonly id: NodeId;
  readonly group: readonly NodeId[];
  /** Its position in the group, from 0. This doesn't change when others leave. */
  readonly indexInGroup: number;
  readonly secret: T['secret'];
  readonly reported: Partial<T['reported']>;
  /** When the node last reported each field. */
  readonly reportedAt: { readonly [field in keyof T['reported']]?: Milliseconds };
  /** The student's own code, if it plays instead of the lab's protocol. */
  readonly ownCode: ChangedFiles | null;
  /**
   * The questions whose latest choice the node made for its student, each with that choice as JSON. The time had run
   * out, or the teacher or the script went on. A simulated student's own picks aren't among them.
   */
  readonly nodeChoices: { readonly [Q in keyof T['choices']]?: string };
  readonly isUp: boolean;
  /** When the node last crashed or paused in this round, and came back. Both are equal if only its return was seen. */
  readonly downAt: Milliseconds | null;
  readonly upAt: Milliseconds | null;
}

/** The subject of a sentence about a choice, so that a student gets neither praise nor blame for their node's. */
export const youOrYourNode = <T extends LabTypes>({ nodeChoices }: PlayerView<T>, question: keyof T['choices']) =>
  nodeChoices[question] === undefined ? 'You' : 'Your node';

/**
 * The nodes that play together, in order. If the lab sets group sizes, the group is complete: if somebody
 * leaves for good, the whole group no longer counts. Otherwise, and in a lab with `canFinish`, it's everyone who is
 * still here.
 */
export type PlayerGroup<T extends LabTypes> = readonly [PlayerView<T>, PlayerView<T>, ...PlayerView<T>[]];

/** At least one: without a complete group, a round has no result. */
export type PlayerGroups<T extends LabTypes> = readonly [PlayerGroup<T>, ...PlayerGroup<T>[]];

export const hasGroups = (groups: readonly PlayerGroup<AnyLabTypes>[]): groups is PlayerGroups<AnyLabTypes> =>
  groups.length > 0;

export const hasOwnCode = (groups: readonly PlayerGroup<AnyLabTypes>[]): boolean =>
  groups.flat().some(({ ownCode }) => ownCode !== null);

/**
 * The groups that stand for the class in its result, slides and plots. A lab only explains its own protocol, so a group
 * in which a student's code runs is left out, unless there's no other.
 */
export function countedGroups<Groups extends readonly PlayerGroup<AnyLabTypes>[]>(groups: Groups) {
  const others = groups.filter((group) => !hasOwnCode([group]));
  return hasGroups(others) ? others : groups;
}

/** The actions on nodes that a step of the script can use. */
export interface Orders<T extends LabTypes> {
  choose<Q extends keyof T['choices']>(id: NodeId, question: Q, choice: T['choices'][Q]): void;
  /** Crashes a node at once or, with `onceAnswered`, just after it has replied to a request of that type. */
  crash(
    id: NodeId,
    forMs: Milliseconds,
    how: { readonly keepDisk: boolean; readonly onceAnswered?: MessageType<T> },
  ): void;
  /** Stops a node for a while. It doesn't notice. */
  pause(id: NodeId, forMs: Milliseconds): void;
}

/** One step of a round's script. All groups begin a step together. */
export interface ScriptStep<T extends LabTypes> {
  readonly label: string;
  /** What is done to the group's nodes when the step begins. */
  readonly onStart?: (orders: Orders<T>, group: PlayerGroup<T>) => void;
  /** What each player is told when the step begins: see `cues.ts`. */
  readonly cue?: (self: PlayerView<T>, group: PlayerGroup<T>) => T['choices'][typeof CUE & keyof T['choices']];
  /** Whether the group has finished the step. It must stay true: it may be checked late, or again after a reload. */
  readonly until: (group: PlayerGroup<T>) => boolean;
  /** Progress, from 0 to 1. Leave it out if it isn't known. */
  readonly progress?: (group: PlayerGroup<T>) => number;
}

/**
 * What must hold in a lab, by name. Results, puzzles, the tests of students' code and the grader all use the same list,
 * and name the property that broke. A property is checked on what a group has reported when its round is over.
 * `property.ts` explains the three kinds.
 */
export interface Property<T extends LabTypes> {
  readonly kind: 'always' | 'eventually' | 'sometimes';
  /** A sentence without its full stop, such as 'Nobody buys twice'. */
  readonly name: string;
  readonly holds: (group: PlayerGroup<T>) => boolean;
  /**
   * False if the lab breaks the property on purpose with these settings, and no protocol is expected to do better.
   * Results and puzzles still name it, but it isn't held against a student's code.
   */
  readonly isRequired: boolean;
}

/** Bounds on a measure's mean, which a student's own protocol has to meet. For safety, use a `Property` instead. */
export interface MeasureLimits {
  readonly minMean?: number;
  readonly maxMean?: number;
  /** The mean may be lower than theory says, but not higher. */
  readonly mayBeBelowTheory?: true;
}

/** One value for each group, or one for each event in it. Undefined if the measure doesn't apply. */
type MeasureValues<T extends LabTypes, Value> = (
  group: PlayerGroup<T>,
  settings: T['settings'],
) => Value | undefined | readonly Value[];

/** A number that a round measures: the `share` of some booleans that are true, or the `mean` of some numbers. */
export type Measure<T extends LabTypes> = {
  readonly label: string;
  /** The expected value for a group of this size. Null, or left out, if nobody has worked it out. */
  readonly theory?: (settings: T['settings'], size: number) => number | null;
  /** Whether theory covers this group: perhaps only if nobody has left. Pages count the group anyway. */
  readonly theoryApplies?: (group: PlayerGroup<T>, settings: T['settings']) => boolean;
  /** The goal for students' own protocols. Without limits, they have to match `theory`. */
  readonly studentCodeLimits?: (settings: T['settings']) => MeasureLimits;
} & ({ readonly share: MeasureValues<T, boolean> } | { readonly mean: MeasureValues<T, number> });

/** A message of a round, as the nodes' traces have recorded it. */
export interface Message<T extends LabTypes> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: MessageType<T> | `${MessageType<T>}-answer`;
  readonly sentAt: Milliseconds;
  /** Null if it was lost. */
  readonly arrivesAt: Milliseconds | null;
  /**
   * For a reply, its request. Otherwise the message that its sender was handling, perhaps before a timer or a student's
   * choice. Null if the sender acted of its own accord, or if that message wasn't recorded.
   */
  readonly cause?: Message<T> | null;
  /** Only in a simulated round: the number by which a fault (`action.ts`) is aimed at this message. */
  readonly number?: number;
  /** What it carried, if its label needs that. Read it with `bodyIfType`. */
  readonly body?: object | undefined;
}

/** As much of a message as its sender and its receiver know. */
export type SeenMessage<T extends LabTypes> = Pick<Message<T>, 'from' | 'to' | 'type' | 'body'>;

/** The body of each type of message, replies included. */
type Bodies<T extends LabTypes> = { [M in MessageType<T>]: Body<T, M> } & {
  [M in MessageType<T> as `${M}-answer`]: AnswerBody<T, M>;
};

/** Undefined if the message has another type, or if its body wasn't recorded. */
export const bodyIfType = <T extends LabTypes, M extends keyof Bodies<T>>(
  message: Message<T> | SeenMessage<T> | null | undefined,
  type: M,
): Bodies<T>[M] | undefined => ((message?.type as string) === type ? (message?.body as Bodies<T>[M]) : undefined);

/**
 * The text on each type of message's arrow in the time diagram that explains a round. The default is the type. Only
 * messages whose label is a function are recorded with their bodies.
 */
export type ArrowLabels<T extends LabTypes> = {
  readonly [M in keyof Bodies<T>]?: string | ((body: Bodies<T>[M], message: Message<T>) => string);
};

/** Everything that a node had reported by that time. */
export interface Report<T extends LabTypes> {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly reported: Partial<T['reported']>;
  /** The message that led to this report, as for `Message.cause`. */
  readonly cause?: Message<T> | null;
}

/** The history of a group, earliest first. */
export interface GroupHistory<T extends LabTypes> {
  readonly messages: readonly Message<T>[];
  readonly reports: readonly Report<T>[];
  readonly nameOf: (id: NodeId) => string;
}

/**
 * What a node believed or had, in a word or two, for its row of a timeline. States that end with the same word have the
 * same colour, and those that begin with 'no' are grey.
 *
 * @param rows the nodes in the timeline
 */
export type StateLabel<T extends LabTypes> = (
  id: NodeId,
  reported: Partial<T['reported']>,
  rows: readonly NodeId[],
) => string | null;

/** A round as an observer has seen it. A history may have gaps, and nodes may have lied. */
export interface Seen<T extends LabTypes> {
  readonly groups: PlayerGroups<T>;
  readonly settings: T['settings'];
  readonly historyOf: (group: PlayerGroup<T>) => Omit<GroupHistory<T>, 'nameOf'>;
  /** The node of somebody who learns alone. If the lab picks one group as its example, it takes theirs. */
  readonly learner?: NodeId | undefined;
  /** In a lab whose nodes run simulations: its `runToShow`, if there is one and the page could play it. */
  readonly run?: Timeline | undefined;
}

/** What every lab finds in a round. Both must follow from the groups alone, without their histories. */
export interface Facts {
  /** Which of the question's answers the round has shown. */
  readonly outcome: string;
  /** What happened, in a sentence without names. */
  readonly summary: string;
}

/** A round for the simulator. Secrets and script are the lab's own, unless they're given here. */
export interface World<T extends LabTypes> {
  readonly group: readonly NodeId[];
  readonly settings: T['settings'];
  readonly secrets?: readonly T['secret'][];
  readonly script?: readonly ScriptStep<T>[];
  readonly actions?: readonly Action[];
  readonly seed?: number;
}

/** Plays a world. Null if that never ends, or if the page has no simulator. */
export type Imagine<T extends LabTypes> = (world: World<T>) => Seen<T> | null;

/** How a lab explains its rounds as slides. `toldBy` in `telling.ts` adds it to a lab. */
export interface Telling<T extends LabTypes, F extends Facts = Facts> {
  analyse(this: void, seen: Seen<T>): F;
  /** It ends with an `ideaSlide`. If the round lacks the lab's case, it stops before, and a simulated round follows. */
  tell(this: void, facts: F, imagine: Imagine<T>): Slide[];
  /** A student's own part, from the facts of their group. They read it before the projector has told the answer. */
  tellOne(this: void, facts: F, self: PlayerView<T>): Words | null;
  /** What has to change so that a simulated round has the lab's case. */
  readonly exampleSettings?: (settings: T['settings']) => Partial<T['settings']>;
}

/** How a lab looks before and during a round. Its slides use the same places, actors and things. */
export interface Pictures<T extends LabTypes> {
  /** Shown with the question, when nobody has a role yet. */
  readonly setUp: (settings: T['settings']) => Panel['picture'];
  /** How many nodes, from the first on, stand above the others. */
  readonly topRowCount: number;
  /** The node to whose left the lab's wall stands. */
  readonly wallBefore?: (group: PlayerGroup<T>, settings: T['settings']) => NodeId | undefined;
  /** A node as the whole class may see it. */
  readonly actorOf: (player: Omit<PlayerView<T>, 'secret'>, settings: T['settings']) => Actor;
  /** What only its own phone adds to that. */
  readonly secretsOf?: (self: PlayerView<T>) => Partial<Actor>;
  /** Null for a message that isn't drawn. The projector only has its body if its entry in `labels` is a function. */
  readonly carriedBy: (message: SeenMessage<T>, settings: T['settings']) => Thing | null;
  /**
   * Players can see the projector. If a message would tell them what their nodes can't know, this says what is drawn
   * there instead, and the projector doesn't show whether it arrives.
   */
  readonly inPublic?: (message: SeenMessage<T>, group: PlayerGroup<T>) => Thing | null;
  /** What the signs on the teams' stages mean. With several teams, those have no room for their words. */
  readonly legend?: readonly Thing[];
  /** What the projector shows during the round, in the place of a stage for each team. */
  readonly ofClass?: (groups: PlayerGroups<T>, settings: T['settings']) => Panel[];
  /** What a phone shows during the round, in the place of a stage with its node's last messages. */
  readonly ofNode?: (self: PlayerView<T>) => Panel['picture'];
}

/** The technical term for an idea, and where to read about it. */
export interface Concept {
  /** For example 'at-least-once delivery'. */
  readonly name: string;
  /** What the term means, as a clause that follows it, for example 'it does no harm if …'. */
  readonly definition?: string;
  /** A sentence about a real system that needs the idea. */
  readonly usedIn?: string;
  /** The title of what `href` opens, which anyone can read. */
  readonly linkTitle: string;
  readonly href: string;
  /** A book or a paper that has no such link. */
  readonly citation?: string;
}

/** The one number that shows a round's progress, such as ‘3 of 7’ and ‘know the rumour’. */
export type LiveValue = readonly [value: number | string, label: string];

/** One node in a scatter plot. */
export interface Dot {
  readonly x: number;
  readonly y: number;
  /** The dot's meaning, in a word. Dots with the same word have the same colour. */
  readonly category: string;
}

/** A student's role, as shown on their page. */
export interface Role {
  /** For example 'The coordinator'. The whole class sees it on the teacher's screen, so keep secrets in `text`. */
  readonly title: string;
  /** The student's task, and what the node knows right now. */
  readonly text: string;
  /** In a lab on the board: the key of the board's text that the student may type in right now. */
  readonly editableTextKey?: string | undefined;
}

export interface Question {
  /** The sentences that describe the experiment. They're shown before the question. */
  readonly setup: string;
  readonly question: string;
  /** Mark the right ones with `markedRight()`. */
  readonly answers: readonly (string | { readonly right: string })[];
}

export const markedRight = (text: string) => ({ right: text });

export const answerTextOf = (answer: Question['answers'][number]): string =>
  typeof answer === 'string' ? answer : answer.right;

export const rightAnswersOf = ({ answers }: Question): readonly string[] =>
  answers.flatMap((answer) => (typeof answer === 'string' ? [] : answer.right));

/** The services that a lab's nodes need. `services.ts` describes them. */
export interface UsedServices<T extends LabTypes> {
  /** A coordination service like ZooKeeper. */
  readonly tree?: true;
  /** The shared board, which several merge engines replicate side by side. */
  readonly board?: {
    /**
     * The merge engines that the lab's protocol reads, beside last write wins and our CRDTs. Every phone has to
     * download and run them.
     */
    readonly extraMergeEngines: readonly BoardEngineName[];
    readonly focus: (settings: T['settings']) => BoardFocus;
  };
  /** For a lab whose nodes each simulate whole classes. One such simulation is a run. */
  readonly simulator?: {
    /** The run whose time diagram is shown instead of the round's. Null if none is worth watching. */
    readonly runToShow: (group: PlayerGroup<T>) => { readonly label: string; readonly number: number } | null;
    /**
     * The code that performs the runs. It's only needed here if the lab's own round is simulated, too.
     * `withSystemModels` adds it then, so that phones don't load it with the lab.
     */
    readonly models?: SystemModels;
  };
}

/**
 * For a lab on the shared board: which merge engines (last write wins, or a CRDT) its result compares, one in each row.
 * The comparison only has the fields that one team wrote in this round.
 */
export interface BoardFocus {
  readonly comparedEngines: readonly ComparedEngine[];
  /** How many edits set up the board before students write. Their content is drawn without an author. */
  readonly setupEditCount: number;
}

export interface ComparedEngine {
  readonly engine: EngineName;
  /** What the lab's question calls this engine. */
  readonly name?: string;
  /** A verdict sums up what the engine's merge did to people's edits. These replace its default explanations. */
  readonly verdictExplanations?: { readonly [verdict in MergeVerdict]?: string };
  /** The lab's own word for a verdict, if the usual one would mislead: ‘All kept’ sounds like ‘right’. */
  readonly verdictLabels?: { readonly [verdict in MergeVerdict]?: string };
}

/** How the measures are drawn. Without a chart, they're plotted over a setting. */
export type Chart<T extends LabTypes> =
  /** Measures side by side. `barNames` has a short name for each. */
  | { readonly kind: 'bars'; readonly label: string; readonly barNames: { readonly [measure: string]: string } }
  /** A trade-off, with a dot for each node. */
  | {
      readonly kind: 'dots';
      readonly xLabel: string;
      readonly yLabel: string;
      readonly dotOf: (self: PlayerView<T>, group: PlayerGroup<T>) => Dot | null;
    }
  /** The values of these settings are its rows and columns. Each round fills in one cell. */
  | {
      readonly kind: 'table';
      readonly rowSetting: keyof T['settings'];
      readonly columnSettings: readonly [keyof T['settings'], keyof T['settings']];
    };

/** Whether the link between two nodes is open when their round begins. */
export type IsLinked = (a: NodeId, b: NodeId) => boolean;

export interface Lab<T extends LabTypes> {
  /** The name of its folder. */
  readonly name: string;
  readonly title: string;
  readonly protocol: LabProtocol<T>;
  /** Set if the whole class plays on the shared board, in the place of teams with a protocol. */
  readonly classPlay?: ClassPlay;
  readonly uses?: UsedServices<T>;
  readonly settings: { readonly [K in keyof T['settings']]: Setting<T['settings'][K]> };
  /** Variants to play next: a text for the class, and the settings that change. The tests play them all. */
  readonly variants: { readonly [says: string]: Partial<T['settings']> };
  /** If a round is long: settings that shorten it, for playing hundreds of simulated classes while somebody waits. */
  readonly shortRoundSettings?: Partial<T['settings']>;
  /** If the defaults leave a part of the protocol unused: settings that use it, for the editor's first ‘What if?’. */
  readonly editorSettings?: Partial<T['settings']>;
  readonly question: (settings: T['settings'], size: number) => Question;
  /** What students must know to make their moves. These slides come between the vote and the round, one for each press. */
  readonly briefing?: readonly Slide[];
  /** Group sizes, used in rotation. Leftover nodes watch. Without this, the whole class is one group. */
  readonly groups?: (settings: T['settings']) => readonly number[];
  /** With `groups`: simulated students fill the last group, so that no student has to watch. */
  readonly seatsEverybody?: true;
  /**
   * Even a large class plays as one group, over the links that it has anyway. Not all of its nodes are linked, so use
   * `secrets` to tell each its neighbours.
   */
  readonly playsOverOverlay?: true;
  /** The protocol goes on without a node that is unplugged, so phones offer their plugs during the lab. */
  readonly toleratesUnplugging?: true;
  /**
   * Whether a group can still finish with those who are left. It replaces the rules of `groups` and `specialRoleCount`
   * on who mustn't leave. A group that can't finish doesn't count, and if none can, the round starts over.
   */
  readonly canFinish?: (group: PlayerGroup<T>) => boolean;
  /**
   * If the whole class is one group: how many nodes, from the first on, have special roles. If one of them
   * leaves, the round has no result. The default is 1. Use 0 if all are equal.
   */
  readonly specialRoleCount?: number;
  /**
   * If the whole class is one group: a round that has lost any player would teach something else, so it starts over.
   * The lab must still have a result without them, because a round doesn't start over for ever.
   */
  readonly needsEverybody?: true;
  /** With `needsEverybody`: whether a node that is still here has lost its part, such as its place in a queue. */
  readonly hasDroppedOut?: (self: PlayerView<T>) => boolean;
  /** One secret for each node of the group. It must depend on `random`, or anyone could work it out. */
  readonly secrets?: (
    group: readonly NodeId[],
    random: () => number,
    settings: T['settings'],
    isLinked: IsLinked,
  ) => readonly T['secret'][];
  /** Puts a node's secret into words, which the class sees next to its name when the round is over. */
  readonly describeSecret?: (secret: T['secret']) => string | null;
  /**
   * Faults on the links during a round. They can depend on what nodes report, so students can cause them.
   * @param classIds the players of all groups
   */
  readonly links?: (group: PlayerGroup<T>, settings: T['settings'], classIds: readonly NodeId[]) => readonly LinkRule[];
  readonly choices?: { readonly [Q in keyof T['choices'] as Exclude<Q, typeof CUE>]: Choice<T, T['choices'][Q]> };
  readonly script: (settings: T['settings']) => readonly ScriptStep<T>[];
  /** What the projector says beside the mesh during the round. It mustn't give a secret away. */
  readonly live?: (group: PlayerGroup<T>, settings: T['settings']) => LiveValue | null;
  readonly role: (self: PlayerView<T>, settings: T['settings'], nameOf: (id: NodeId) => string) => Role;
  /** An icon's name or a short text to draw on a node. The whole class sees it, so it doesn't get the secret. */
  readonly badge?: (reported: Partial<T['reported']>) => string | null;
  /**
   * The teacher can end a round at any moment. A group that hasn't finished the script then has no result, unless this
   * says that enough has happened for its `telling` and its `measures` to be true.
   */
  readonly hasEarlyResult?: (group: PlayerGroup<T>, settings: T['settings']) => boolean;
  /** The headline that tells the class what happened. */
  readonly result: (groups: PlayerGroups<T>, settings: T['settings']) => string;
  /** Which of the question's answers this round has shown. Tests check that it's mostly the one marked as right. */
  readonly outcome: (groups: PlayerGroups<T>, settings: T['settings']) => string;
  /** Every lab in which teams play has these two. */
  readonly telling?: Telling<T>;
  readonly pictures?: Pictures<T>;
  /** What the round's timeline, ‘What if …?’ and puzzles write on a node's line. */
  readonly stateLabel?: StateLabel<T>;
  readonly labels?: ArrowLabels<T>;
  /** The idea that the lab teaches. Only a question that the teacher has written has none. */
  readonly concept?: (settings: T['settings']) => Concept;
  /** What must hold with these settings. */
  readonly properties?: (settings: T['settings']) => readonly Property<T>[];
  readonly measures: { readonly [name: string]: Measure<T> };
  readonly chart?: Chart<T>;
  /** What the lab teaches, in a few sentences that go from cause to effect. */
  readonly explanation: string;
}

/** For code that works with any lab: pages, the console and the tests. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- reason: code that works with any lab can't know its types
export type AnyLabTypes = any;
export type AnyLab = Lab<AnyLabTypes>;

/** The same faults in both directions between two nodes. */
export function linkRulesBetween(a: NodeId, b: NodeId, rule: Omit<LinkRule, 'from' | 'to'>): LinkRule[] {
  return [
    { from: a, to: b, ...rule },
    { from: b, to: a, ...rule },
  ];
}

export function defaultSettings(lab: AnyLab): { readonly [name: string]: Json } {
  const settings = Object.entries(lab.settings) as [string, Setting<Json>][];
  return Object.fromEntries(settings.map(([name, { defaultValue }]) => [name, defaultValue]));
}
