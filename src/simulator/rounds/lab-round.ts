import { advanceScript, scriptOf, type RoundProgress } from '../../lesson/lab-kit/director.ts';
import { isAbsence, isChoice, RELOAD } from '../../lesson/lab-kit/action.ts';
import { pickRandom, CUE } from '../../lesson/lab-kit/choice.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import type { PlayerGroup, PlayerGroups } from '../../lesson/lab-kit/players.ts';
import type { Seen } from '../../lesson/lab-kit/history.ts';
import {
  type IsLinked,
  assignmentOf,
  divideIntoGroups,
  groupSizes,
  newRound,
  RoundState,
  teamSize,
  type Round,
} from '../../lesson/lab-kit/round.ts';
import {
  type PlannedChoice,
  protocolDefinitionOf,
  isAmong,
  type LabNode,
  type Overrides,
} from '../../lesson/lab-kit/lab-node.ts';
import { REPORT_KIND } from '../../lesson/lab-kit/report.ts';
import type { NodeServices } from '../../lesson/lab-kit/services.ts';
import { addRoundStores, type RoundStores } from '../../protocols/store/round-stores.ts';
import { boardProtocolOf } from '../../protocols/board/board.ts';
import type { BoardEngineName } from '../../protocols/merge/engine.ts';
import { type EngineFactory, OUR_ENGINES_BY_NAME } from '../../protocols/merge/engines.ts';
import { YjsEngine } from '../../protocols/merge/yjs/yjs-engine.ts';
import { type AppliedRules, seenIn, storyOf, type TracedRound, type StoryBuilder } from '../../lesson/lab-kit/story.ts';
import { DEFAULT_OPTIONS, isFullMesh, slowdownOf } from '../../room/protocol-options.ts';
import type { Timeline } from '../../room/activity/timeline.ts';
import { shuffled } from '../../node/runtime/shuffled.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Flight } from '../../node/trace/messages.ts';
import { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Cluster } from '../cluster.ts';
import type { Assumptions, SystemModels } from '../../lesson/lab-kit/system-models.ts';
import { Random, RandomByLabel } from '../../node/runtime/random.ts';
import type { Circumstances, RecordedIncarnation } from './recorded-round.ts';
import { type NumberedMessage, Steering, type SteeringOptions } from './steering.ts';
import { TraceHash } from '../trace-hash.ts';
import { ringSuccessors } from '../../protocols/membership/overlay.ts';
import { playsOverOverlay } from '../../lesson/lab-kit/group-size.ts';

/**
 * Plays one round of a lab in the simulator. Each student's node runs the lab's protocol in a group, and reports its
 * state to the teacher's page. That page follows the lab's script, a list of steps that inject faults and wait for
 * reports. Here, the nodes run the real code, and this file stands in for the teacher's page, the server and the
 * students.
 *
 * A lab may use services of its node: `tree` is a store like ZooKeeper's on Raft, `board` a replicated document, and
 * `simulator` runs simulations of its own under a system model.
 */

/** The merge algorithms that the board can run. Automerge is left out, because it takes long to load. */
const ENGINES: { readonly [Name in BoardEngineName]?: EngineFactory } = {
  ...OUR_ENGINES_BY_NAME,
  yjs: (context) => new YjsEngine(context),
};

const NAMES =
  'Ada Ben Cleo Dan Eva Finn Gus Hana Ivo Jana Kai Lea Mia Noa Olga Paul Quinn Rosa Sam Tara Uma Vera Wim Yara'.split(
    ' ',
  );

/** A step that takes longer than this is assumed never to end. The tests hold every lab to it. */
const MAX_STEP_MS: Milliseconds = 180_000;

/** A round that repeats a class's choices gets as much longer as those took, up to this. */
const MAX_PONDERING_MS: Milliseconds = 1_200_000;

/**
 * How often the script is checked for progress, and how soon an order (to crash, pause or choose) is retried if its
 * node couldn't take it.
 */
const POLL_EVERY_MS: Milliseconds = 200;

/** With given circumstances, reports take no time either. A link then lets its messages go no later than it did before. */
const PROMPT_POLL_MS: Milliseconds = 10;

/** The longest that a node's assignment (its group, its secret and the settings) takes to come from the server. */
const MAX_ASSIGNMENT_DELAY_MS: Milliseconds = 500;

/** Without faults, a message takes `min`, and a random part of `jitter`: on a LAN, and through a distant server. */
export const LINK_DELAYS_MS = { lan: { min: 5, jitter: 50 }, distant: { min: 50, jitter: 70 } } as const;

const MAX_DISK_WRITE_MS: Milliseconds = 20;

/** The main round gives the result. An earlier one is only played if the conditions ask for it. */
const MAIN_ROUND_NUMBER = 2;
const EARLIER_ROUND_NUMBER = 1;

/** The longest that a report takes to the teacher's page. */
const MAX_REPORT_DELAY_MS: Milliseconds = 400;

/** How often the teacher's page asks for the newest reports again, which makes up for lost ones. */
const REPORT_POLL_MS: Milliseconds = 2_000;

/**
 * How long a node runs on after the message that triggers its crash. A tab that died at once would lose what it hasn't
 * sent yet, which can be a lot on a slow link.
 */
const CRASH_DELAY_MS: Milliseconds = 1_000;

/** With `hasUnevenLinks`, each link draws one of these extra delays, and draws again after `EXTRA_DELAY_PERIOD_MS`. */
const EXTRA_DELAYS_MS: readonly Milliseconds[] = [0, 0, 100, 400, 1_200];
const EXTRA_DELAY_PERIOD_MS: Milliseconds = 3_000;

/** In a lab that uses the `simulator` service: the virtual time that a node needs for one simulation. */
const INNER_SIMULATION_MS: Milliseconds = 50;

/** A node that has been away for this long counts as having left the round. */
const LEFT_AFTER_MS: Milliseconds = 5_000;

/** How long a `sleeper` is paused: longer than most protocols wait, and too short to have left. */
const SLEEP_MS: Milliseconds = 4_000;

/**
 * How `isBrief` saves time: Raft's timers are slower by `raftSlowdown`, so it sends fewer heartbeats, and a lab
 * that uses the `simulator` service only gets `distinctRuns` different simulations.
 */
const SHORT_CUTS = { raftSlowdown: 1.5, distinctRuns: 20 };

/** How long a student takes to press a button. 'Late' is longer than most protocols wait for a reply. */
const CHOICE_DELAYS_MS = { 'at once': 100, late: 8_000 };

/** With `studentsChooseByHabit`, each student draws one of these, which says how soon they choose. */
const HABITS = ['prompt', 'prompt', 'prompt', 'late', 'never'] as const;
const PROMPT_CHOICE_MS = { min: 500, max: 3_000 };

/** A teacher waits this long for a student who never chooses, and then lets the node decide. */
const TEACHER_WAITS_MS: Milliseconds = 20_000;

/** How long a round with `playsOn` goes on: long enough for a late choice, and for what follows from it. */
const PLAY_ON_MS: Milliseconds = 12_000;

/**
 * What may disturb a round: nothing, or the last student (`place: -1`) leaves, or that student reloads the page, or the
 * teacher has just aborted another round. Tests and the search for counterexamples use them in turn.
 */
export const DISRUPTIONS: readonly Pick<RoundConditions, 'actions' | 'hasPlayedBefore'>[] = [
  {},
  { actions: [{ do: 'leave', place: -1 }] },
  { actions: [{ do: 'crash', place: -1 }] },
  { hasPlayedBefore: true },
];

/** Everything about a simulated round except the lab's settings and the seed. */
export interface RoundConditions extends SteeringOptions {
  readonly nodes: number;
  /** The nodes' ids, if they're to play as one group, in this order. */
  readonly group?: readonly NodeId[];
  /** The players' names, group by group. Players without one get a name from the simulator. */
  readonly names?: readonly string[];
  /** Splits a class that is too large for a full mesh into teams, each of which plays the lab by itself. */
  readonly inTeams?: boolean;
  /**
   * Students press a random button when their page asks for a choice, some late and some never. A choice in `actions`
   * takes precedence.
   */
  readonly studentsChooseByHabit?: boolean;
  /** The student with this index in the last group lets their phone sleep for a while, early in the round. */
  readonly sleeper?: number;
  /** The share of the nodes' reports to the teacher that are lost. The same share is sent twice. */
  readonly reportLossShare: number;
  /** The class has begun another round just before, and the teacher has aborted it. */
  readonly hasPlayedBefore?: boolean;
  /** Nodes and people go on for a while after the script has ended, as they do in a class. */
  readonly playsOn?: boolean;
  /** Keeps all events, which slides and timelines need. That's slow. */
  readonly keepsTrace?: boolean;
  /**
   * Takes short cuts, to play hundreds of rounds while somebody waits: the lab's `simulatedWith.briefly`, those in
   * `SHORT_CUTS`, and no hash of the trace.
   */
  readonly isBrief?: boolean;
  /** By default, it's a LAN. */
  readonly network?: keyof typeof LINK_DELAYS_MS;
  /** Some links are slow, and every few seconds it changes which ones. */
  readonly hasUnevenLinks?: boolean;
  /** Called with every event of the trace, while the node that records it is still handling its message or timer. */
  readonly onEvent?: (event: TraceEvent) => void;
  /** Called whenever the script has been checked for progress. */
  readonly onProgress?: (round: Round, progress: RoundProgress) => void;
}

export interface SimulatedRoundResult {
  /** The groups that count for the result, with what their nodes have reported. */
  readonly groups: readonly PlayerGroup<AnyLabTypes>[];
  /** A hash of the trace. Two rounds with the same hash did the same. */
  readonly hash: string;
  /** The label of the script's step that never ended. Null if all did. */
  readonly stuckStep: string | null;
  readonly durationMs: Milliseconds;
  /** The longest time in which no node reported or chose anything. */
  readonly longestStillnessMs: Milliseconds;
  /** A sentence about each student who has left, reloaded or slept. */
  readonly absences: readonly string[];
  /** Draws the round as a timeline. Null without `keepsTrace`. */
  readonly storyOf: (build: StoryBuilder) => Timeline | null;
  /** Some groups, with their histories. Those are empty without `keepsTrace`. */
  readonly seenOf: (groups: PlayerGroups<AnyLabTypes>) => Seen<AnyLabTypes>;
  readonly startingGroups: Round['groups'];
  /** The lab's messages, in the order in which they left. */
  readonly messages: readonly NumberedMessage[];
  /** The questions that students' pages asked, such as how to vote, once for each student. */
  readonly questions: readonly AskedQuestion[];
  /** All who began the round, group by group. */
  readonly players: readonly NodeId[];
  readonly nameOf: (id: NodeId) => string;
}

export interface AskedQuestion {
  /** The student's index in `players`. */
  readonly place: number;
  readonly question: string;
  readonly alternatives: readonly Json[];
}

export function playRound(
  lab: TeamLab,
  settings: object,
  seed: number,
  conditions: RoundConditions,
): SimulatedRoundResult {
  return new SimulatedActivity(lab, settings, seed, conditions).play();
}

/** Does for one opened lab what the teacher's page and the server do in a real class. */
export class SimulatedActivity {
  readonly #lab: TeamLab;
  readonly #settings: object;
  readonly #conditions: RoundConditions;
  readonly #random: Random;
  /** Decides, for each node, which of its reports are lost, and how long they take. */
  readonly #reportRandom: RandomByLabel;
  /** Decides, for each node, when it learns of a change to the round. */
  readonly #assignmentRandom: RandomByLabel;
  readonly #choiceRandom: RandomByLabel;
  readonly #steering: Steering;
  /** The extra delays that have been drawn, by link and period. */
  readonly #extraDelays = new Map<string, Milliseconds>();
  readonly #hash = new TraceHash();
  readonly cluster: Cluster<LabNode>;
  #round: Round | null = null;
  /** What the teacher's page knows of the round, from the reports that have reached it. */
  #roundState: RoundState | null = null;
  /** By the student's `place` (their index among all players) and the question. */
  readonly #questions = new Map<string, AskedQuestion>();
  /** The newest reports, by node and kind. */
  readonly #newestReports = new Map<string, TraceEvent>();
  /** By node and message type, called as soon as that node sends such a message. */
  readonly #crashTriggers = new Map<string, () => void>();
  readonly #absences: string[] = [];
  readonly #stillness = { since: Infinity, longestMs: 0 };
  readonly #trace = new TraceIndex();
  /** Each change of the faults on the links, for the story. */
  readonly #ruleChanges: AppliedRules[] = [];
  /** The script's current step, the faults that it has put on links, and the nodes that have left. */
  #progress: RoundProgress = { step: 0, cues: {}, links: [], gone: [] };

  constructor(lab: TeamLab, settings: object, seed: number, conditions: RoundConditions) {
    this.#lab = lab;
    // A real class's recorded round keeps its settings, even with `isBrief`.
    this.#settings =
      conditions.isBrief && !conditions.recorded ? { ...settings, ...lab.simulatedWith?.briefly } : settings;
    this.#conditions = conditions;
    this.#random = new Random(`${lab.name} ${JSON.stringify(settings)} ${seed}`);
    // The labels of the forks are part of the seed, so renaming one would change every run.
    this.#reportRandom = new RandomByLabel(this.#random.fork('telling'));
    this.#assignmentRandom = new RandomByLabel(this.#random.fork('documents'));
    this.#choiceRandom = new RandomByLabel(this.#random.fork('choices'));
    const { min, jitter } = LINK_DELAYS_MS[conditions.network ?? 'lan'];
    const jitters = new RandomByLabel(this.#random.fork('delays'));
    this.#steering = new Steering(lab, conditions, new RandomByLabel(this.#random.fork('luck')));
    this.cluster = new Cluster<LabNode>({
      nodes: conditions.nodes,
      ...(conditions.group && { ids: conditions.group }),
      ...(conditions.recorded && { ids: conditions.recorded.groups.flat() }),
      seed: `${this.#random.next()}`,
      // Recorded arrival times already include the wait for the disk.
      maxWriteMs: this.#circumstances ? 0 : MAX_DISK_WRITE_MS,
      trace: (event) => this.#handleEvent(event),
      // Each link has its own random numbers, so that losing a message doesn't change the delays on other links.
      delay: (from, to) => min + jitter * jitters.next(`${from} ${to}`) + this.#extraDelayMs(`${from} ${to}`),
      steer: this.#steering.steer,
      protocols: (node, incarnation, index) => {
        let services: NodeServices = {};
        const overrides = this.#overridesFor(index, incarnation);
        const labNode = node.add(protocolDefinitionOf(lab, { isSimulated: true, overrides, services: () => services }));
        services = this.#addServices(node);
        if (incarnation > 1) this.#sendAssignment(index);
        return labNode;
      },
    });
    if (!this.#isLargeClass) this.cluster.linkAll();
  }

  get #circumstances(): Circumstances | undefined {
    return this.#conditions.recorded ?? this.#conditions.circumstances;
  }

  /** Begins a round that the main one will abort. */
  beginEarlierRound(ids: readonly NodeId[]): Round {
    this.#beginRound(EARLIER_ROUND_NUMBER, ids);
    return this.#round!;
  }

  /** Plays the main round, with all nodes that haven't crashed before it. */
  play(): SimulatedRoundResult {
    const { cluster } = this;
    const allIds = cluster.members.flatMap(({ id, isRunningOrPaused }) => (isRunningOrPaused ? id : []));
    const ids = shuffled(allIds, this.#random.fork('cast').next);
    if (this.#conditions.hasPlayedBefore) {
      // Start a round, and abort it after one to four seconds.
      this.beginEarlierRound(ids.toReversed());
      cluster.time.runFor(1_000 + 3_000 * this.#random.fork('before').next());
    }
    this.#beginRound(MAIN_ROUND_NUMBER, ids);
    this.#scheduleAbsences();
    this.#replayFailures();
    const beganAt = (this.#stillness.since = cluster.time.now());
    const stuckStep = this.#runScript();
    const durationMs = cluster.time.now() - beganAt;
    const longestStillnessMs = this.#endStillness();
    if (stuckStep === null && this.#conditions.playsOn) this.#playOn();
    // A page recomputes the result whenever a report arrives, so late ones still count.
    for (const event of this.#newestReports.values()) this.#roundState!.add(event);
    const groups = this.#roundState!.groups();
    const messages = this.#steering.messagesAt(cluster.time.now());
    return {
      groups,
      hash: this.#hash.hex,
      stuckStep,
      durationMs,
      longestStillnessMs,
      absences: this.#absences,
      storyOf: (build) => storyOf(this.#tracedRound(messages), groups, build),
      seenOf: (someGroups) => ({
        ...seenIn(this.#tracedRound(messages), someGroups),
        run: this.#runToShow(someGroups[0]),
      }),
      startingGroups: this.#round!.groups,
      messages,
      questions: [...this.#questions.values()],
      players: this.#round!.groups.flat(),
      nameOf: this.#nameOf,
    };
  }

  readonly #nameOf = (id: NodeId): string => {
    const { recorded, names } = this.#conditions;
    const givenName = recorded?.names[id] ?? (names?.[this.#round!.groups.flat().indexOf(id)] || undefined);
    return givenName ?? NAMES[this.#indexOf(id) % NAMES.length]!;
  };

  #runToShow(group: PlayerGroup<AnyLabTypes>): Timeline | undefined {
    const run = this.#lab.uses?.simulator?.runToShow(group);
    return run
      ? this.#models.timelineOfRun(this.#settings as Assumptions, this.#innerSimulationNumber(run.number))
      : undefined;
  }

  #tracedRound(messages: readonly NumberedMessage[]): TracedRound {
    const lab = this.#lab;
    const settings = this.#settings;
    const trace = this.#trace;
    const ruleChanges = this.#ruleChanges;
    const nameOf = this.#nameOf;
    // `simulated` finds a message of the trace (a `Flight`) in `messages`. `message` is the sender's number for it.
    const byKey = new Map(messages.map((message) => [message.key, message]));
    const simulated = ({ from, send, message }: Flight) => byKey.get(`${from}.${send.incarnation}.${message}`)!;
    return { lab, settings, trace, rules: ruleChanges, nameOf, simulated, number: this.#round!.number };
  }

  #extraDelayMs(link: string): Milliseconds {
    if (!this.#conditions.hasUnevenLinks) return 0;
    const key = `${link} ${Math.floor(this.cluster.time.now() / EXTRA_DELAY_PERIOD_MS)}`;
    const delayMs = this.#extraDelays.get(key) ?? pickRandom(EXTRA_DELAYS_MS, this.#random.fork(`slow ${key}`).next);
    this.#extraDelays.set(key, delayMs);
    return delayMs;
  }

  /** Runs the simulations of a lab that uses the `simulator` service. */
  get #models(): SystemModels {
    const models = this.#lab.uses?.simulator?.models;
    if (models === undefined) throw new Error(`${this.#lab.name} needs the system models: see withSystemModels.`);
    return models;
  }

  #innerSimulationNumber(number: number): number {
    return this.#conditions.isBrief ? number % SHORT_CUTS.distinctRuns : number;
  }

  #beginRound(number: number, ids: readonly NodeId[]): void {
    const secretRandom = this.#random.fork(`secret ${number}`).next;
    const { inTeams = false, recorded, group: givenGroup } = this.#conditions;
    const sizes = groupSizes(this.#lab, this.#settings, ids.length, inTeams ? teamSize(ids.length) : ids.length);
    const groups = recorded?.groups ?? (givenGroup ? [givenGroup] : divideIntoGroups(sizes, ids));
    const isLinked = this.#linksAmong(ids);
    const round = newRound(this.#lab, number, this.#settings, groups, secretRandom, isLinked);
    this.#round = recorded ? { ...round, secrets: recorded.secrets } : round;
    if (this.#isLargeClass) for (const group of groups) this.#linkGroup(group, isLinked);
    this.#steering.beganAt = this.cluster.time.now();
    this.#roundState = new RoundState(this.#lab, this.#round);
    this.cluster.members.forEach((_member, index) => this.#sendAssignment(index));
  }

  /** Whether the class is too large for a full mesh, and plays in teams. Only a team's nodes are linked then. */
  get #isLargeClass(): boolean {
    const { nodes, inTeams = false } = this.#conditions;
    return inTeams && !isFullMesh(nodes, DEFAULT_OPTIONS);
  }

  /** The members of a group are all linked, unless that's a whole large class. Then it has the overlay's rings. */
  #linksAmong(ids: readonly NodeId[]): IsLinked {
    if (!this.#isLargeClass || !playsOverOverlay(this.#lab)) return () => true;
    const othersOf = (self: NodeId) => ids.filter((id) => id !== self);
    const successors = new Map(ids.map((id) => [id, ringSuccessors(id, othersOf(id), DEFAULT_OPTIONS, () => true)]));
    return (a, b) => successors.get(a)!.has(b) || successors.get(b)!.has(a);
  }

  #linkGroup(group: readonly NodeId[], isLinked: IsLinked): void {
    const nodes = group.map((id) => ({ id, index: this.#indexOf(id) }));
    for (const a of nodes)
      for (const b of nodes) if (a.index < b.index && isLinked(a.id, b.id)) this.cluster.link(a.index, b.index);
    this.cluster.time.runFor(0);
  }

  /** Returns the label of the step that never ended. Null if all did, or if everybody has left. */
  #runScript(): string | null {
    const { time } = this.cluster;
    const wakeUpsMs = Object.values(this.#conditions.circumstances?.nodes ?? {}).flatMap((node) => node.wakeUpsMs);
    const maxStepMs = MAX_STEP_MS + Math.min(Math.max(0, ...wakeUpsMs), MAX_PONDERING_MS);
    let stuckDeadline = time.now() + maxStepMs;
    const recordedEnd = time.now() + (this.#conditions.recorded?.durationMs ?? 0);
    const pollMs = this.#conditions.circumstances ? PROMPT_POLL_MS : POLL_EVERY_MS;
    let lastSituation = '';
    let isOver = false;
    for (;;) {
      const { step } = this.#progress;
      // Most of the time nothing has been reported, and then the script can't move either.
      const situation = `${step} ${this.#roundState!.revision}`;
      if (situation !== lastSituation) isOver = this.#advanceScript() || this.#roundState!.groups().length === 0;
      lastSituation = situation;
      if (isOver && time.now() >= recordedEnd) return null;
      if (this.#progress.step > step) {
        stuckDeadline = time.now() + maxStepMs;
        continue;
      }
      if (time.now() >= stuckDeadline) return scriptOf(this.#lab, this.#settings)[step]!.label;
      time.runFor(isOver ? Math.min(pollMs, recordedEnd - time.now()) : pollMs);
      // This is true once in each `REPORT_POLL_MS`.
      if (time.now() % REPORT_POLL_MS < pollMs)
        for (const event of this.#newestReports.values())
          if (this.#reportRandom.next(event.node) >= this.#conditions.reportLossShare) this.#roundState!.add(event);
    }
  }

  /** When a class sees its result, the lab's link rules are lifted, but its protocol still runs. */
  #playOn(): void {
    this.cluster.setRules([]);
    this.cluster.time.runFor(PLAY_ON_MS);
  }

  /** Does what the teacher's page does after every report. Returns whether the round is over. */
  #advanceScript(): boolean {
    const { cues, links, gone } = this.#progress;
    const { progress, orders, isOver } = advanceScript(this.#lab, this.#settings, this.#progress, this.#roundState!);
    this.#progress = progress;
    this.#conditions.onProgress?.(this.#round!, progress);
    if (JSON.stringify([progress.cues, progress.links, progress.gone]) !== JSON.stringify([cues, links, gone]))
      this.#announceProgress();
    if (!this.#replaysFailures) for (const order of orders) this.#executeOrder(order);
    return isOver;
  }

  /** Applies the faults that the script has put on links, and tells every node its cue, and who has left. */
  #announceProgress(): void {
    const { links } = this.#progress;
    this.cluster.setRules(links);
    this.#ruleChanges.push({ at: this.cluster.time.now(), links });
    this.cluster.members.forEach((_member, index) => this.#sendAssignment(index));
  }

  #addServices(node: Node): NodeServices {
    const { tree, board, simulator } = this.#lab.uses ?? {};
    const simulate = (assumptions: Assumptions, run: number, onEnd: (ending: object) => void) => {
      const ending = this.#models.endingOf(assumptions, this.#innerSimulationNumber(run));
      this.cluster.time.after(INNER_SIMULATION_MS, () => node.dispatch(() => onEnd(ending)));
    };
    return {
      ...(tree && { stores: this.#addStores(node) }),
      ...(board && { board: this.#addBoard(node) }),
      ...(simulator && { simulator: simulate }),
    };
  }

  #addBoard(node: Node): NonNullable<NodeServices['board']> {
    // Every board runs last write wins and Netsplit's own CRDTs. A lab may ask for more merge algorithms.
    const names = new Set(['lww', 'crdt', ...(this.#lab.uses?.board?.extraMergeEngines ?? [])] as const);
    return node.add(boardProtocolOf([...names].flatMap((name) => ENGINES[name] ?? [])));
  }

  #addStores(node: Node): RoundStores {
    const { nodes, isBrief } = this.#conditions;
    const slowdown = Math.max(slowdownOf(nodes), isBrief ? SHORT_CUTS.raftSlowdown : 1);
    return addRoundStores(node, () => slowdown);
  }

  /**
   * Fixes a node's random numbers, timers and choices to those of the recorded round, if there is one. Otherwise its
   * student chooses as `conditions.actions` say, or by habit.
   */
  #overridesFor(index: number, incarnation: number): Overrides {
    const id = this.#circumstances?.groups.flat()[index];
    if (id === undefined) return { decide: (question, alternatives) => this.#decide(index, question, alternatives) };
    const recorded = this.#recordedIncarnation(index, incarnation);
    const choicesLeft = [...(recorded?.choices ?? [])];
    return {
      ...(recorded && { seed: recorded.seed }),
      actualDelayOf: (delay) => delay + this.#steering.timerLatenessMs(id, this.cluster.time.now() + delay),
      decide: (question, options) => {
        const choiceIndex = choicesLeft.findIndex((choice) => choice.question === question);
        const [planned] = choiceIndex < 0 ? [] : choicesLeft.splice(choiceIndex, 1);
        // Other settings may offer other options.
        const isGone = this.#conditions.circumstances && planned && !isAmong(options, planned.choice);
        return isGone ? undefined : planned;
      },
    };
  }

  #decide(index: number, question: string, alternatives: readonly Json[]): PlannedChoice | undefined {
    if (question === CUE) return undefined;
    const place = this.#round!.groups.flat().indexOf(this.cluster.members[index]!.id);
    const key = `${place} ${question}`;
    if (!this.#questions.has(key)) this.#questions.set(key, { place, question, alternatives });
    const action = this.#conditions.actions
      ?.filter(isChoice)
      .find((each) => each.place === place && each.question === question && isAmong(alternatives, each.choice));
    if (action) return { choice: action.choice, afterMs: CHOICE_DELAYS_MS[action.pace] };
    return this.#conditions.studentsChooseByHabit ? this.#decideByHabit(place, alternatives) : undefined;
  }

  #decideByHabit(place: number, alternatives: readonly Json[]): PlannedChoice {
    const habit = pickRandom(HABITS, this.#random.fork(`habit ${place}`).next);
    if (habit === 'never') return { choice: null, afterMs: TEACHER_WAITS_MS };
    const random = () => this.#choiceRandom.next(`${place}`);
    const promptMs = PROMPT_CHOICE_MS.min + (PROMPT_CHOICE_MS.max - PROMPT_CHOICE_MS.min) * random();
    return { choice: pickRandom(alternatives, random), afterMs: habit === 'late' ? CHOICE_DELAYS_MS.late : promptMs };
  }

  /** Tells a node its group and its secret (such as being a traitor), after a random delay or as recorded. */
  #sendAssignment(index: number): void {
    const { time, members } = this.cluster;
    const recordedStartMs = this.#recordedIncarnation(index, members[index]?.incarnation ?? 1)?.startMs;
    const randomArrival = time.now() + MAX_ASSIGNMENT_DELAY_MS * this.#assignmentRandom.next(`${index}`);
    time.at(
      recordedStartMs === undefined ? randomArrival : Math.max(time.now(), this.#steering.beganAt + recordedStartMs),
      () => {
        const { id, node, protocols } = this.cluster.members[index]!;
        if (this.#round) {
          // A recorded round has its cues among its choices.
          const cues = this.#conditions.recorded ? {} : this.#progress.cues;
          const assignment = assignmentOf(
            { ...this.#round, cues, links: this.#progress.links, gone: this.#roundState!.gone },
            id,
          );
          node.dispatch(() => protocols.assign(assignment));
        }
      },
    );
  }

  #handleEvent(event: TraceEvent): void {
    this.#conditions.onEvent?.(event);
    // The hash and the story leave out the events of the services below the lab.
    if (!('protocol' in event) || event.protocol === this.#lab.name) {
      if (!this.#conditions.isBrief) this.#hash.addEvent(event);
      if (this.#conditions.keepsTrace) this.#trace.add(event);
    }
    for (const triggered of this.#steering.observe(event))
      this.cluster.time.after(0, () => this.#executeOrder(triggered));
    const { node, type } = event;
    if (type === 'send') this.#crashTriggers.get(`${node} ${event.kind}`)?.();
    // The teacher's page gets a node's changes of state, and its annotations: the events that a protocol records
    // itself, which include its reports.
    if (!['annotation', 'crash', 'start', 'pause', 'resume'].includes(type)) return;
    if (type === 'annotation' && [REPORT_KIND, 'chose'].includes(event.kind)) this.#endStillness();
    const eventKey = type === 'annotation' ? `${event.kind} ${Object.keys(event.detail).join()}` : type;
    this.#newestReports.set(`${node} ${eventKey}`, event);
    // The cluster starts its nodes in its constructor, before there is a round.
    const roundState = this.#roundState;
    if (roundState === null) return;
    const deliverReport = () =>
      this.cluster.time.after(
        (this.#conditions.circumstances ? 0 : MAX_REPORT_DELAY_MS) * this.#reportRandom.next(node),
        () => roundState.add(event),
      );
    if (this.#reportRandom.next(node) >= this.#conditions.reportLossShare) deliverReport();
    // Some reports arrive twice.
    if (this.#reportRandom.next(node) < this.#conditions.reportLossShare) deliverReport();
  }

  /** Returns the longest so far. */
  #endStillness(): Milliseconds {
    const [stillness, now] = [this.#stillness, this.cluster.time.now()];
    stillness.longestMs = Math.max(stillness.longestMs, now - stillness.since);
    stillness.since = now;
    return stillness.longestMs;
  }

  /** Makes a node choose, pause or crash, as the script, an action or the recording says. */
  #executeOrder(order: NodeOrder): void {
    const { time, members } = this.cluster;
    const index = this.#indexOf(order.id);
    const member = members[index]!;
    const retry = () => void time.after(POLL_EVERY_MS, () => this.#executeOrder(order));
    // The node is down, as if its page were still loading, so the order is retried.
    if (!member.isRunningOrPaused) return retry();
    if (order.do === 'decide')
      // The node may not know about the round yet. Then the order is retried.
      member.node.dispatch(
        () => member.protocols.choose(order.question, order.choice as Json, /* isByNode */ true) || retry(),
      );
    if (order.do === 'pause') {
      member.pause();
      time.after(order.ms, () => member.resume());
    }
    if (order.do !== 'crash') return;
    // With `onceSent`, the crash waits until the node has sent a message of that type.
    const { onceSent, forMs = 0, keepDisk = true, ...rest } = order;
    if (onceSent === undefined) {
      member.crash();
      time.after(forMs, () => this.cluster.restart(index, keepDisk));
    } else
      this.#crashTriggers.set(`${order.id} ${onceSent}`, () => {
        this.#crashTriggers.delete(`${order.id} ${onceSent}`);
        time.after(CRASH_DELAY_MS, () => this.#executeOrder({ ...rest, forMs, keepDisk }));
      });
  }

  /** Schedules the actions in which a student leaves or reloads the page, and the `sleeper`. */
  #scheduleAbsences(): void {
    const { time, members } = this.cluster;
    const random = this.#random.fork('trouble');
    const { actions = [], sleeper } = this.#conditions;
    const sleeps = sleeper === undefined ? [] : [{ do: 'sleep', place: sleeper } as const];
    for (const absence of [...actions.filter(isAbsence), ...sleeps]) {
      // The absent student is always in the last group. `place` is an index into it, from the end if it's negative.
      const id = this.#round!.groups.at(-1)?.at(absence.place);
      if (id === undefined) continue;
      const index = this.#indexOf(id);
      // The student goes one to seven seconds into the round.
      const atMs = 1_000 + 6_000 * random.next();
      time.after(atMs, () => {
        const what = { leave: 'left', crash: 'reloaded the page', sleep: 'fell asleep for a while' }[absence.do];
        this.#absences.push(`${this.#nameOf(id)} ${what} after ${(atMs / 1_000).toFixed(1)} seconds.`);
        if (absence.do === 'sleep') return this.#executeOrder({ do: 'pause', id, ms: SLEEP_MS });
        members[index]!.crash();
        if (absence.do === 'leave') time.after(LEFT_AFTER_MS, () => this.#roundState!.leave(id));
        else time.after(RELOAD.forMs, () => this.cluster.restart(index, RELOAD.keepDisk));
      });
    }
  }

  #recordedIncarnation(index: number, incarnation: number): RecordedIncarnation | undefined {
    const circumstances = this.#circumstances;
    return circumstances?.nodes[circumstances.groups.flat()[index]!]?.incarnations[incarnation - 1];
  }

  /**
   * Whether pauses and crashes come from the recording, and the script's orders are ignored. In a lab that uses the
   * tree, the replay may serve another node first than the real Raft leader did. The recorded faults would then hit the
   * wrong node, so the script gives its orders again.
   */
  get #replaysFailures(): boolean {
    return this.#conditions.recorded !== undefined && !this.#lab.uses?.tree;
  }

  #replayFailures(): void {
    if (!this.#replaysFailures) return;
    const { time } = this.cluster;
    for (const [id, { failures }] of Object.entries(this.#conditions.recorded!.nodes))
      for (const { atMs, fault } of failures)
        time.after(atMs, () => this.#executeOrder({ id: id as NodeId, ...fault }));
  }

  #indexOf(id: NodeId): number {
    return this.cluster.members.findIndex((member) => member.id === id);
  }
}
