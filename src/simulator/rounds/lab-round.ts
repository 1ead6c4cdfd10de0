import { CAUSE } from '../../lesson/lab-kit/cause.ts';
import { nextMove, scriptOf, type Progress } from '../../lesson/lab-kit/director.ts';
import { isAbsence, isChoice, RELOAD } from '../../lesson/lab-kit/action.ts';
import { anyOf, type AnyLab, type AnyLabTypes, type Group } from '../../lesson/lab-kit/lab.ts';
import { type Decision, definitionOf, isAmong, type LabNode, type Plan } from '../../lesson/lab-kit/lab-node.ts';
import { fieldsIn, noteOfReport, REPORT_NOTE, type ReportedFields } from '../../lesson/lab-kit/report.ts';
import { boardEnginesOf, type NodeServices } from '../../lesson/lab-kit/services.ts';
import type { ReconfigurableRaft } from '../../protocols/raft/reconfigurable-raft.ts';
import { addRaftStore } from '../../protocols/store/client.ts';
import { boardOf } from '../../protocols/board/board.ts';
import type { BoardEngineName } from '../../protocols/merge/engine.ts';
import { type EngineFactory, OUR_ENGINES_BY_NAME } from '../../protocols/merge/engines.ts';
import { YjsEngine } from '../../protocols/merge/yjs/yjs-engine.ts';
import {
  assignmentOf,
  groupsOf,
  groupSizes,
  newRound,
  RoundState,
  teamSize,
  type Round,
} from '../../lesson/lab-kit/round.ts';
import { type AppliedRules, storyOf } from '../../lesson/lab-kit/story.ts';
import { DEFAULT_CHOICES, isFullMesh } from '../../room/choices.ts';
import type { StoryView } from '../../room/lesson/story.ts';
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
import { withSummary } from '../../lesson/lab-kit/run-summary.ts';
import type { RecordedIncarnation } from './recorded-round.ts';
import { type SentMessage, Steering, type SteeringOptions } from './steering.ts';
import { TraceHash } from '../trace-hash.ts';

/** The board's engines. Automerge is left out, because it takes long to load. */
const ENGINES: { readonly [Name in BoardEngineName]?: EngineFactory } = {
  ...OUR_ENGINES_BY_NAME,
  yjs: (world) => new YjsEngine(world),
};

const NAMES =
  'Ada Ben Cleo Dan Eva Finn Gus Hana Ivo Jana Kai Lea Mia Noa Olga Paul Quinn Rosa Sam Tara Uma Vera Wim Yara'.split(
    ' ',
  );

/** A step that takes longer will never end. */
const STUCK_AFTER_MS: Milliseconds = 180_000;

const LOOK_EVERY_MS: Milliseconds = 200;

/** By then, everybody has the room's new state. */
const STATE_ARRIVES_MS: Milliseconds = 500;

/** How long a report takes to the teacher's page, and how often an observer requests the newest ones. */
const NOTE_MS: Milliseconds = 400;
const ASK_FOR_NOTES_MS: Milliseconds = 2_000;

/**
 * How long a node runs on after the message that triggers its crash. A tab that died at once would lose what it hasn't
 * sent yet, which can be a lot on a slow link.
 */
const SENT_WITHIN_MS: Milliseconds = 1_000;

/** How long the question is shown before a lab that uses the tree. The class elects its leader meanwhile. */
const ASKED_MS: Milliseconds = 3_000;

/** How much slower links are if they're uneven, and for how long. */
const SLOWNESS_MS: readonly Milliseconds[] = [0, 0, 100, 400, 1_200];
const SLOW_FOR_MS: Milliseconds = 3_000;

/** The virtual time that one run of the simulator takes, in a lab that uses it. */
const SIMULATED_MS: Milliseconds = 50;

/** The room gives up on nodes that have been away for this long. */
const GONE_AFTER_MS: Milliseconds = 5_000;

/**
 * How `isBrief` saves time: Raft sends two thirds of its usual heartbeats, and a lab that uses the simulator only gets
 * this many different runs.
 */
const BRIEF = { slowness: 1.5, runs: 20 };

/** How long a student takes to press a button. 'Late' is longer than most protocols wait for a reply. */
const PACES_MS = { 'at once': 100, late: 8_000 };

/** Of five students with habits, three choose within a few seconds, one is late, and one never chooses. */
const HABITS = ['prompt', 'prompt', 'prompt', 'late', 'never'] as const;
const PROMPT_MS = { min: 500, max: 3_000 };

/** A teacher waits this long for a student who never chooses, and then lets the node decide. */
const TEACHER_WAITS_MS: Milliseconds = 20_000;

/** Long enough for a student who hesitates, and for what follows from that choice. */
const PLAY_ON_MS: Milliseconds = 12_000;

/** What a class may do outside the script. Tests and the search go through them in turn. */
export const SURPRISES: readonly Pick<Conditions, 'actions' | 'hasPlayedBefore'>[] = [
  {},
  { actions: [{ do: 'leave', place: -1 }] },
  { actions: [{ do: 'crash', place: -1 }] },
  { hasPlayedBefore: true },
];

export interface Conditions extends SteeringOptions {
  readonly nodes: number;
  /** The players' names, group by group. Players without one get a name from the simulator. */
  readonly names?: readonly string[];
  readonly inTeams?: boolean;
  /** Students press any button that their page offers, some late and some never. `actions` come first. */
  readonly withHabits?: boolean;
  /** The share of reports that are lost, and of those that arrive twice. */
  readonly notesLost: number;
  /** The class has begun another round just before, and the teacher has aborted it. */
  readonly hasPlayedBefore?: boolean;
  /** Nodes and people go on for a while after the script has ended, as they do in a class. */
  readonly playsOn?: boolean;
  /** Whether to build the round's story. That keeps all events, which takes time. */
  readonly tellsStory?: boolean;
  /** For playing hundreds of classes while somebody waits: see `BRIEF`. */
  readonly isBrief?: boolean;
  /** Some links are slow, and every few seconds others are. */
  readonly isUneven?: boolean;
  /** The last node reports this instead of the truth. */
  readonly lies?: (reported: ReportedFields, self: NodeId) => ReportedFields;
  /** Runs during a round before the real one, and returns a node that the teacher then removes. */
  readonly roundBefore?: (cluster: Cluster<LabNode>, round: Round) => NodeId;
  /** Gets every event, during the step of the node that records it. */
  readonly watch?: (event: TraceEvent) => void;
  /** Called whenever the teacher's page has looked at the round. */
  readonly watchProgress?: (round: Round, progress: Progress) => void;
}

export interface PlayedRound {
  /** Groups that count for the result. */
  readonly groups: readonly Group<AnyLabTypes>[];
  readonly hash: string;
  /** The text of the step that never ended. Null if all did. */
  readonly stuckAt: string | null;
  /** Null without `tellsStory`. A text says why the round has no story. */
  readonly story: StoryView | string | null;
  /** The story of only some groups, such as one team. */
  readonly storyOf: (groups: readonly Group<AnyLabTypes>[]) => StoryView | string | null;
  /** The groups as they began the round. */
  readonly cast: Round['groups'];
  /** The lab's messages, in the order in which they left. */
  readonly messages: readonly SentMessage[];
  /** Each question that a student was asked, once. */
  readonly questions: readonly AskedQuestion[];
  /** All who began the round, group by group. */
  readonly players: readonly NodeId[];
  readonly nameOf: (id: NodeId) => string;
}

export interface AskedQuestion {
  /** The student's index in `players`. */
  readonly place: number;
  readonly question: string;
  readonly from: readonly Json[];
}

export function playRound(lab: AnyLab, settings: object, seed: number, conditions: Conditions): PlayedRound {
  return new SimulatedLesson(lab, settings, seed, conditions).play();
}

/** Replaces the teacher's page and the room, in virtual time. */
class SimulatedLesson {
  private readonly lab: AnyLab;
  private readonly settings: object;
  private readonly conditions: Conditions;
  private readonly random: Random;
  private readonly reportDraws: RandomByLabel;
  private readonly roomStates: RandomByLabel;
  private readonly choiceDraws: RandomByLabel;
  private readonly steering: Steering;
  private readonly slowness = new Map<string, Milliseconds>();
  private readonly hash = new TraceHash();
  private readonly cluster: Cluster<LabNode>;
  private round: Round | null = null;
  private state: RoundState | null = null;
  /** The first node's Raft, which founds the first configuration. Null unless the lab uses the tree. */
  private founder: ReconfigurableRaft | null = null;
  /** By place and question. */
  private readonly questions = new Map<string, AskedQuestion>();
  /** The newest reports, by node and kind. */
  private readonly newestReports = new Map<string, TraceEvent>();
  /** By node and message type, called as soon as that node sends such a message. */
  private readonly crashTriggers = new Map<string, () => void>();
  private readonly trace = new TraceIndex();
  private readonly rules: AppliedRules[] = [];
  private progress: Progress = { step: 0, links: [], gone: [] };

  constructor(lab: AnyLab, settings: object, seed: number, conditions: Conditions) {
    this.lab = lab;
    // A recorded round is repeated as it was played.
    this.settings = conditions.isBrief && !conditions.recorded ? { ...settings, ...lab.briefly } : settings;
    this.conditions = conditions;
    this.random = new Random(`${lab.name} ${JSON.stringify(settings)} ${seed}`);
    this.reportDraws = new RandomByLabel(this.random.fork('telling'));
    this.roomStates = new RandomByLabel(this.random.fork('documents'));
    this.choiceDraws = new RandomByLabel(this.random.fork('choices'));
    const delays = new RandomByLabel(this.random.fork('delays'));
    this.steering = new Steering(lab, conditions, new RandomByLabel(this.random.fork('luck')));
    this.cluster = new Cluster<LabNode>({
      nodes: conditions.nodes,
      ...(conditions.recorded && { ids: conditions.recorded.groups.flat() }),
      seed: `${this.random.next()}`,
      // A recorded message arrives when it did, however long it had waited for the disk.
      maxWriteMs: conditions.recorded ? 0 : 20,
      trace: (event) => this.onEvent(event),
      delay: (from, to) => 5 + 50 * delays.next(`${from} ${to}`) + this.slownessOf(`${from} ${to}`),
      steer: this.steering.steer,
      protocols: (node, incarnation, index) => {
        let services: NodeServices = {};
        const plan = this.planFor(index, incarnation);
        const played = node.add(definitionOf(lab, { isSimulated: true, plan, services: () => services }));
        services = this.addServices(node);
        if (incarnation > 1) this.inform(index);
        return played;
      },
    });
    if (!this.linksOnlyTeams) this.cluster.linkAll();
    // In a class, the first node that needs the tree does this.
    this.cluster.members[0]!.node.dispatch(() => this.founder?.found());
  }

  play(): PlayedRound {
    const { lab, cluster } = this;
    const all = cluster.members.map(({ id }) => id);
    const ids = shuffled(all, this.random.fork('cast').next);
    if (lab.uses?.tree) cluster.time.runFor(ASKED_MS);
    if (this.conditions.hasPlayedBefore) {
      // Start a round, and abort it halfway.
      this.begin(1, [...ids].reverse());
      cluster.time.runFor(1_000 + 3_000 * this.random.fork('before').next());
    }
    const removed = this.playRoundBefore(ids);
    this.begin(
      2,
      ids.filter((id) => id !== removed),
    );
    this.planAbsences();
    this.repeatFailures();
    const stuckAt = this.lead();
    if (stuckAt === null && this.conditions.playsOn) this.playOn();
    // A page recomputes the result whenever a report arrives, so late ones still count.
    for (const event of this.newestReports.values()) this.state!.add(event);
    const groups = this.state!.groups();
    const messages = this.steering.messagesAt(cluster.time.now());
    const story = this.story(groups, messages);
    return {
      groups,
      hash: this.hash.hex,
      stuckAt,
      story,
      storyOf: (some) => this.story(some, messages),
      cast: this.round!.groups,
      messages,
      questions: [...this.questions.values()],
      players: this.round!.groups.flat(),
      nameOf: this.nameOf,
    };
  }

  private playRoundBefore(ids: readonly NodeId[]): NodeId | null {
    const { roundBefore } = this.conditions;
    if (roundBefore === undefined) return null;
    this.begin(1, ids);
    const removed = roundBefore(this.cluster, this.round!);
    this.cluster.members[this.indexOf(removed)]!.crash();
    return removed;
  }

  private readonly nameOf = (id: NodeId): string => {
    const { recorded, names } = this.conditions;
    const given = recorded?.names[id] ?? (names?.[this.round!.groups.flat().indexOf(id)] || undefined);
    return given ?? NAMES[this.indexOf(id) % NAMES.length]!;
  };

  private story(groups: readonly Group<AnyLabTypes>[], messages: readonly SentMessage[]): PlayedRound['story'] {
    const { lab, settings, trace, rules, nameOf } = this;
    if (!this.conditions.tellsStory) return null;
    const [first] = groups;
    const simulator = lab.uses?.simulator;
    const run = first && simulator?.runToShow(first);
    if (run)
      return withSummary(
        this.models.storyOfRun(settings as Assumptions, this.runNumber(run.number)),
        simulator!.summary(first, settings),
      );
    const byKey = new Map(messages.map((message) => [message.key, message]));
    const simulated = ({ from, send, message }: Flight) => byKey.get(`${from}.${send.incarnation}.${message}`)!;
    return storyOf({ lab, settings, trace, rules, nameOf, simulated, number: this.round!.number }, groups);
  }

  private slownessOf(link: string): Milliseconds {
    if (!this.conditions.isUneven) return 0;
    const key = `${link} ${Math.floor(this.cluster.time.now() / SLOW_FOR_MS)}`;
    const known = this.slowness.get(key) ?? anyOf(SLOWNESS_MS, this.random.fork(`slow ${key}`).next);
    this.slowness.set(key, known);
    return known;
  }

  private get models(): SystemModels {
    const models = this.lab.uses?.simulator?.models;
    if (models === undefined) throw new Error(`${this.lab.name} needs the system models: see withSystemModels.`);
    return models;
  }

  private runNumber(number: number): number {
    return this.conditions.isBrief ? number % BRIEF.runs : number;
  }

  private begin(number: number, ids: readonly NodeId[]): void {
    const secret = this.random.fork(`secret ${number}`).next;
    const { inTeams = false, recorded } = this.conditions;
    const sizes = groupSizes(this.lab, this.settings, ids.length, inTeams ? teamSize(ids.length) : ids.length);
    const groups = recorded?.groups ?? groupsOf(sizes, ids);
    const round = newRound(this.lab, number, this.settings, groups, secret);
    this.round = recorded ? { ...round, secrets: recorded.secrets } : round;
    if (this.linksOnlyTeams) for (const group of groups) this.link(group);
    this.steering.beganAt = this.cluster.time.now();
    this.state = new RoundState(this.lab, this.round);
    this.cluster.members.forEach((_member, index) => this.inform(index));
  }

  private get isLecture(): boolean {
    const { nodes, inTeams = false } = this.conditions;
    return inTeams && !isFullMesh(nodes, DEFAULT_CHOICES);
  }

  /** The store needs links across the whole class. */
  private get linksOnlyTeams(): boolean {
    return this.isLecture && !this.lab.uses?.tree;
  }

  private link(group: readonly NodeId[]): void {
    const indexes = group.map((id) => this.indexOf(id));
    for (const a of indexes) for (const b of indexes) if (a < b) this.cluster.link(a, b);
    this.cluster.time.runFor(0);
  }

  /**
   * Runs the script to its end. Returns the text of the step that never ended. Null if all did, or if everybody has
   * left.
   */
  private lead(): string | null {
    const { time } = this.cluster;
    let end = time.now() + STUCK_AFTER_MS;
    const lastsUntil = time.now() + (this.conditions.recorded?.lastsMs ?? 0);
    let lastSituation = '';
    let isOver = false;
    for (;;) {
      const { step } = this.progress;
      // Most of the time nothing has been reported, and then the script can't move either.
      const situation = `${step} ${this.state!.revision}`;
      if (situation !== lastSituation) isOver = this.advanceScript() || this.state!.groups().length === 0;
      lastSituation = situation;
      if (isOver && time.now() >= lastsUntil) return null;
      if (this.progress.step > step) {
        end = time.now() + STUCK_AFTER_MS;
        continue;
      }
      if (time.now() >= end) return scriptOf(this.lab, this.settings)[step]!.label;
      time.runFor(isOver ? Math.min(LOOK_EVERY_MS, lastsUntil - time.now()) : LOOK_EVERY_MS);
      if (time.now() % ASK_FOR_NOTES_MS < LOOK_EVERY_MS)
        for (const event of this.newestReports.values())
          if (this.reportDraws.next(event.node) >= this.conditions.notesLost) this.state!.add(event);
    }
  }

  /** When a class sees its result, the lab's link rules are lifted, but its protocol still runs. */
  private playOn(): void {
    this.cluster.setRules([]);
    this.cluster.time.runFor(PLAY_ON_MS);
  }

  /** Does what the teacher's page does after every report. Returns whether the round is over. */
  private advanceScript(): boolean {
    const { links, gone } = this.progress;
    const { progress, orders, isOver } = nextMove(this.lab, this.settings, this.progress, this.state!);
    this.progress = progress;
    this.conditions.watchProgress?.(this.round!, progress);
    if (JSON.stringify([progress.links, progress.gone]) !== JSON.stringify([links, gone])) this.announce();
    if (!this.repeatsFailures) for (const order of orders) this.order(order);
    return isOver;
  }

  /** Everybody hears of the round's links, and of those who have left it. */
  private announce(): void {
    const { links } = this.progress;
    this.cluster.setRules(links);
    this.rules.push({ at: this.cluster.time.now(), links });
    this.cluster.members.forEach((_member, index) => this.inform(index));
  }

  private addServices(node: Node): NodeServices {
    const { tree, board, simulator } = this.lab.uses ?? {};
    const simulate = (assumed: Assumptions, run: number, onEnd: (ending: object) => void) => {
      const ending = this.models.endingOf(assumed, this.runNumber(run));
      this.cluster.time.after(SIMULATED_MS, () => node.dispatch(() => onEnd(ending)));
    };
    return {
      ...(tree && { tree: this.addTree(node) }),
      ...(board && { board: this.addBoard(node) }),
      ...(simulator && { simulator: simulate }),
    };
  }

  /**
   * A lecture that uses the store is a full mesh here, and each edit would cross all of its 11,000 links. So its boards
   * only sync within their teams, as they do in every other simulated lecture.
   */
  private addBoard(node: Node): NonNullable<NodeServices['board']> {
    const names = new Set(['lww', 'crdt', ...(boardEnginesOf(this.lab) ?? [])] as const);
    const board = boardOf([...names].flatMap((name) => ENGINES[name] ?? []));
    if (!this.isLecture || this.linksOnlyTeams) return node.add(board);
    const teamOf = (id: NodeId) => this.round?.groups.find((group) => group.includes(id)) ?? [];
    return node.add({
      ...board,
      create: (host) =>
        board.create({ ...host, neighbours: () => teamOf(host.self).filter((id) => host.neighbours().includes(id)) }),
    });
  }

  private addTree(node: Node): NonNullable<NodeServices['tree']> {
    const { elections, kv } = addRaftStore(node);
    if (this.conditions.isBrief) elections.use({ election: null, electionSlowness: BRIEF.slowness });
    this.founder ??= elections;
    return kv.patientTree;
  }

  /** A node does what it did in the recorded round, if there is one. Otherwise its student follows the actions. */
  private planFor(index: number, incarnation: number): Plan {
    const id = this.conditions.recorded?.groups.flat()[index];
    if (id === undefined) return { decide: (question, from) => this.decide(index, question, from) };
    const recorded = this.recordedOf(index, incarnation);
    const choicesLeft = [...(recorded?.choices ?? [])];
    return {
      ...(recorded && { seed: recorded.seed }),
      delayOf: (delay) => delay + this.steering.latenessOf(id, this.cluster.time.now() + delay),
      decide: (question) => {
        const next = choicesLeft.findIndex((choice) => choice.question === question);
        return next < 0 ? undefined : choicesLeft.splice(next, 1)[0];
      },
    };
  }

  private decide(index: number, question: string, from: readonly Json[]): Decision | undefined {
    const place = this.round!.groups.flat().indexOf(this.cluster.members[index]!.id);
    const key = `${place} ${question}`;
    if (!this.questions.has(key)) this.questions.set(key, { place, question, from });
    const action = this.conditions.actions
      ?.filter(isChoice)
      .find((each) => each.place === place && each.question === question && isAmong(from, each.choice));
    if (action) return { choice: action.choice, afterMs: PACES_MS[action.pace] };
    return this.conditions.withHabits ? this.decideByHabit(place, from) : undefined;
  }

  private decideByHabit(place: number, from: readonly Json[]): Decision {
    const habit = anyOf(HABITS, this.random.fork(`habit ${place}`).next);
    if (habit === 'never') return { choice: null, afterMs: TEACHER_WAITS_MS };
    const random = () => this.choiceDraws.next(`${place}`);
    const promptMs = PROMPT_MS.min + (PROMPT_MS.max - PROMPT_MS.min) * random();
    return { choice: anyOf(from, random), afterMs: habit === 'late' ? PACES_MS.late : promptMs };
  }

  /** Each node gets the room's state a moment later, at its own time. */
  private inform(index: number): void {
    const { time, members } = this.cluster;
    const begins = this.recordedOf(index, members[index]?.incarnation ?? 1)?.beganMs;
    const soon = time.now() + STATE_ARRIVES_MS * this.roomStates.next(`${index}`);
    time.at(begins === undefined ? soon : Math.max(time.now(), this.steering.beganAt + begins), () => {
      const { id, node, protocols } = this.cluster.members[index]!;
      if (this.round) {
        const part = assignmentOf({ ...this.round, gone: this.state!.gone }, id);
        node.dispatch(() => protocols.use(part));
      }
    });
  }

  private onEvent(event: TraceEvent): void {
    const { lies, watch } = this.conditions;
    watch?.(event);
    if (lies && event.type === 'note' && event.kind === REPORT_NOTE && event.node === this.lastPlayer) {
      const { round = null, [CAUSE]: _cause, ...truth } = event.detail;
      event = { ...event, detail: { ...noteOfReport(lies(fieldsIn(truth) ?? {}, event.node)), round } };
    }
    // A lab only sees the results of the protocols below it.
    if (!('protocol' in event) || event.protocol === this.lab.name) {
      if (!this.conditions.isBrief) this.hash.event(event);
      if (this.conditions.tellsStory) this.trace.add(event);
    }
    for (const act of this.steering.observe(event)) this.cluster.time.after(0, () => this.order(act));
    const { node, type } = event;
    if (type === 'send') this.crashTriggers.get(`${node} ${event.kind}`)?.();
    if (!['note', 'crash', 'start', 'pause', 'resume'].includes(type)) return;
    const about = type === 'note' ? `${event.kind} ${Object.keys(event.detail).join()}` : type;
    this.newestReports.set(`${node} ${about}`, event);
    // The cluster starts its nodes in its constructor, before there is a round.
    const { state } = this;
    if (state === null) return;
    const arrive = () => this.cluster.time.after(NOTE_MS * this.reportDraws.next(node), () => state.add(event));
    if (this.reportDraws.next(node) >= this.conditions.notesLost) arrive();
    if (this.reportDraws.next(node) < this.conditions.notesLost) arrive();
  }

  private order(act: NodeOrder): void {
    const { time, members } = this.cluster;
    const index = this.indexOf(act.id);
    const member = members[index]!;
    const again = () => void time.after(LOOK_EVERY_MS, () => this.order(act));
    // The node is down, as if its page were still loading, so the order is retried.
    if (!member.alive) return again();
    if (act.do === 'decide')
      // The node may not know about the round yet. Then the order is retried.
      member.node.dispatch(() => member.protocols.choose(act.question, act.choice as Json) || again());
    if (act.do === 'pause') {
      member.pause();
      time.after(act.ms, () => member.resume());
    }
    if (act.do !== 'crash') return;
    const { onceSent, forMs = 0, keepDisk = true, ...rest } = act;
    if (onceSent === undefined) {
      member.crash();
      time.after(forMs, () => this.cluster.restart(index, keepDisk));
    } else
      this.crashTriggers.set(`${act.id} ${onceSent}`, () => {
        this.crashTriggers.delete(`${act.id} ${onceSent}`);
        time.after(SENT_WITHIN_MS, () => this.order({ ...rest, forMs, keepDisk }));
      });
  }

  /** The last node of the last group. No script gives it a special role. */
  private get lastPlayer(): NodeId | undefined {
    return this.round?.groups.flat().at(-1);
  }

  private planAbsences(): void {
    const { time, members } = this.cluster;
    const random = this.random.fork('trouble');
    for (const absence of this.conditions.actions?.filter(isAbsence) ?? []) {
      const id = this.round!.groups.at(-1)?.at(absence.place);
      if (id === undefined) continue;
      const index = this.indexOf(id);
      time.after(1_000 + 6_000 * random.next(), () => {
        members[index]!.crash();
        if (absence.do === 'leave') time.after(GONE_AFTER_MS, () => this.state!.leave(id));
        else time.after(RELOAD.forMs, () => this.cluster.restart(index, RELOAD.keepDisk));
      });
    }
  }

  private recordedOf(index: number, incarnation: number): RecordedIncarnation | undefined {
    const { recorded } = this.conditions;
    return recorded?.nodes[recorded.groups.flat()[index]!]?.incarnations[incarnation - 1];
  }

  /**
   * A recording has everything that the script did to nodes. But nobody can tell from it which node the class's leader
   * served first, so in labs that use the tree, the script acts again.
   */
  private get repeatsFailures(): boolean {
    return this.conditions.recorded !== undefined && !this.lab.uses?.tree;
  }

  private repeatFailures(): void {
    if (!this.repeatsFailures) return;
    const { time } = this.cluster;
    for (const [id, { failures }] of Object.entries(this.conditions.recorded!.nodes))
      for (const { atMs, act } of failures) time.after(atMs, () => this.order({ id: id as NodeId, ...act }));
  }

  private indexOf(id: NodeId): number {
    return this.cluster.members.findIndex((member) => member.id === id);
  }
}
