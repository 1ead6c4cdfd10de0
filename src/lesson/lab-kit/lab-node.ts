import * as v from 'valibot';
import { Asking } from '../../node/runtime/asking.ts';
import type { Signer } from '../../node/runtime/environment.ts';
import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import { Random } from '../../node/runtime/random.ts';
import type { Json, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import type { ChoiceTime } from '../../room/protocol-options.ts';
import { CAUSE, type Cause, causeOf, HELD_KIND, RELEASED_KIND } from './cause.ts';
import type { TeamLab } from './kinds.ts';
import type { LabHost, LabTypes, Player } from './protocol.ts';
import type { SeenMessage } from './history.ts';
import { canNodeChoose, CUE } from './choice.ts';
import { detailOfReport, REPORT_KIND, type ReportedFields, CRASHED } from './report.ts';
import type { Assignment } from './round.ts';
import { type NodeServices, openServices, type RoundServices } from './services.ts';
import { hasSignedInRound, signInRound } from './signatures.ts';
import { ANSWER_SUFFIX, BODY, bodyToRecord } from './label.ts';

/**
 * Runs a lab's protocol in a node. A player is one instance of that protocol, and each round gets a new one. A player
 * only ever hears from its own group in its own round, and nothing calls it back once that round has ended.
 *
 * The node records what happens as annotations in its trace, such as `ready` (it has started the round), `out` (it has
 * left the round for good) and the player's reports: values for people to see. The teacher's page reads those in
 * `round.ts`.
 */

/** Messages can arrive before this node has heard of their round, or on a link that holds them. It keeps this many of each sender. */
const MAX_WAITING_MESSAGES = 256;

/** Simulated students take about as long to decide as a quick real one. */
const THINK_TIME_MS = { min: 500, max: 2_500 };

/** A hurried node pauses before each further choice, because a protocol may ask again as soon as it has an answer. */
const HURRIED_CHOICE_MS: Milliseconds = 200;

/** The time limit of a choice, given the one that its protocol asks for. Null if there's none. */
const timeLimitOf = (withinMs: Milliseconds, choiceTime: ChoiceTime): Milliseconds | null =>
  ({ usual: withinMs, double: 2 * withinMs, unlimited: null })[choiceTime];

const PROTOCOL_VERSION = 1;

interface Envelope {
  readonly type: string;
  readonly round: number;
  /** The id of the request that this message makes or answers. Null if it needs no answer. */
  readonly id: string | null;
  readonly body: object;
}

/** More than any lab sends, and a quarter of what a node can store under one key. */
const MAX_BODY_BYTES = 256 * 1024;

/** Players calculate with a body and store it. Its numbers must be small enough that sums and products stay finite. */
function isStorable(body: { [field: string]: unknown }): boolean {
  const hasSafeNumbers = (value: unknown): boolean => {
    if (typeof value === 'number') return Math.abs(value) <= Number.MAX_SAFE_INTEGER;
    return typeof value !== 'object' || value === null || Object.values(value).every(hasSafeNumbers);
  };
  return hasSafeNumbers(body) && encodedBytes(body) <= MAX_BODY_BYTES;
}

const answerTypeOf = (type: string) => `${type}${ANSWER_SUFFIX}`;

/** A question that this node's student can decide at the moment. */
export interface PendingChoice {
  readonly question: string;
  readonly options: readonly Json[];
  /** How long until the protocol decides by itself. Null if it waits. */
  readonly remainingMs: Milliseconds | null;
}

interface OpenQuestion extends Omit<PendingChoice, 'remainingMs'> {
  /** On the monotonic clock. */
  readonly endsAt: Milliseconds | null;
  readonly choose: (choice: Json, isByNode: boolean) => void;
  /**
   * The choice to make for a student who makes none: the protocol's default if it has one, or else what a simulated
   * student would choose, or else the first option.
   */
  readonly fallback: () => Json;
  readonly withdraw: Cancel;
}

/** What a tab or the simulator gives a lab's node. By default, a real student plays the lab's built-in protocol. */
export interface LabEnvironment {
  /** Whether a simulated student decides here, instead of a person. */
  readonly isSimulated?: boolean;
  /** How much time the teacher gives this student for a choice. It's read whenever the protocol asks for one. */
  readonly choiceTime?: () => ChoiceTime;
  /** Called when a round begins. By then, the node must have all services that the lab `uses`. */
  readonly services?: () => NodeServices;
  /** Creates a player from the student's own code. Null if that code doesn't play in this round. */
  readonly ownPlayer?: (host: LabHost<LabTypes>, round: number, signer: Signer) => OwnPlayer | null;
  /** Called when there's something new to see or to decide. */
  readonly onChange?: () => void;
  readonly overrides?: Overrides;
}

/** Fixes what chance, people and the device would decide: to repeat a recorded round, or to search for a bad one. */
export interface Overrides {
  /** The seed of the protocol's random numbers. */
  readonly seed?: string;
  /** Called whenever the protocol asks its student. Undefined leaves the choice to a simulated student. */
  readonly decide?: (question: string, options: readonly Json[]) => PlannedChoice | undefined;
  /** How long a timer really takes, given the delay that the protocol asked for. */
  readonly actualDelayOf?: (delay: Milliseconds) => Milliseconds;
}

export interface PlannedChoice {
  /** Null if the student still hadn't chosen after `afterMs`. The choice is then left to a simulated student. */
  readonly choice: Json;
  readonly afterMs: Milliseconds;
  /** In a recorded round: the node made this choice for its student. */
  readonly isByNode?: boolean;
  /** In a recorded round: the student had this much time, instead of the usual. */
  readonly choiceTime?: ChoiceTime;
}

/** A player that runs the student's own version of the protocol. */
export interface OwnPlayer {
  readonly player: Player<LabTypes>;
  /** The changed files, as JSON. The teacher can let the whole class play them. */
  readonly code: string;
}

function envelopeSchemaOf({ messages }: TeamLab): v.GenericSchema<unknown, Envelope> {
  const envelope = (type: string, body: v.ObjectEntries) =>
    v.object({
      type: v.literal(type),
      round: v.number(),
      id: v.nullable(v.pipe(v.string(), v.maxLength(20))),
      body: v.pipe(v.object(body), v.check(isStorable, 'not a body that a player can store')),
    });
  const schemas = Object.entries(messages).flatMap(([type, { body, answer }]) => [
    envelope(type, body),
    ...(answer ? [envelope(answerTypeOf(type), answer)] : []),
  ]);
  return v.variant('type', schemas as [(typeof schemas)[0]]);
}

export function protocolDefinitionOf(
  lab: TeamLab,
  environment: LabEnvironment = {},
): ProtocolDefinition<Envelope, LabNode> {
  return {
    name: lab.name,
    version: PROTOCOL_VERSION,
    lane: lab.lane,
    schema: envelopeSchemaOf(lab),
    create: (host) => new LabNode(lab, host, environment),
  };
}

/**
 * Every key on the disk begins with its round. The node's reports are stored under the bare prefix, and each persisted
 * field under the prefix and its name.
 */
const diskPrefixOf = (round: number | undefined) => `${round}/`;

/** The key of the node's `NodeChoices`. It isn't one of the protocol's persisted fields. */
const nodeChoicesKeyOf = (round: number) => `${diskPrefixOf(round)}/node choices`;

/** By question, the latest choice as JSON if the node made it, and null if the student did. */
type NodeChoices = { readonly [question: string]: string | null };

interface WaitingMessage {
  readonly from: NodeId;
  readonly message: Envelope;
  /** The sender's own number for it. */
  readonly number: number;
  isHeld: boolean;
}

export class LabNode implements Protocol<Envelope> {
  readonly #lab: TeamLab;
  readonly #host: Host<Envelope>;
  readonly #environment: LabEnvironment;
  /** Undefined until the node first hears from the room. */
  #assignment: Assignment | null | undefined;
  #runningRound: RunningRound | null = null;
  /** In their order of arrival. */
  #waitingMessages: WaitingMessage[] = [];

  constructor(lab: TeamLab, host: Host<Envelope>, environment: LabEnvironment) {
    this.#lab = lab;
    this.#host = host;
    this.#environment = environment;
  }

  start(): void {}

  stop(): void {}

  /**
   * Takes this node's assignment (its round, its group and the settings) from the room's state. Call it whenever that
   * changes, and after a restart.
   */
  assign(assignment: Assignment | null): void {
    // A node's group becomes null if the round goes on without it. It then only watches, even if it's still running.
    const isSameRound =
      this.#assignment !== undefined &&
      assignment?.number === this.#assignment?.number &&
      (assignment?.group === null) === (this.#assignment?.group === null);
    this.#assignment = assignment;
    if (isSameRound) this.#runningRound?.assign(assignment!);
    else this.#changeRound(assignment);
    const waiting = this.#waitingMessages;
    this.#waitingMessages = [];
    for (const each of waiting) this.#deliverOrKeep(each);
  }

  #changeRound(assignment: Assignment | null): void {
    this.#runningRound?.end();
    this.#runningRound = null;
    const { disk } = this.#host;
    for (const key of disk.keys()) if (!key.startsWith(diskPrefixOf(assignment?.number))) disk.delete(key);
    this.#joinStore(assignment);
    if (assignment?.group) this.#begin(assignment, assignment.group);
    else this.#waitingMessages = [];
  }

  /**
   * A node stays a member of its group's store until the round ends, even if its player is out or has crashed. The
   * others may need it for their majority.
   */
  #joinStore(assignment: Assignment | null): void {
    const stores = this.#environment.services?.().stores;
    if (assignment?.startingGroup) stores?.open(assignment.number, assignment.startingGroup);
    else stores?.closeAllBut(null);
  }

  #begin(assignment: Assignment, group: readonly NodeId[]): void {
    const host = this.#host;
    const lab = this.#lab;
    const environment = this.#environment;
    const round = assignment.number;
    const reportedBefore = host.disk.get(diskPrefixOf(round)) as ReportedFields | undefined;
    const hasRestarted = reportedBefore !== undefined;
    // A reloaded page has to learn again what its node chose. Without `afterMs`, that isn't taken for a new choice.
    for (const [question, choice] of Object.entries((host.disk.get(nodeChoicesKeyOf(round)) ?? {}) as NodeChoices))
      if (choice !== null) host.record('chose', { round, question, choice, isByNode: true });
    // Unless its protocol resumes, a restarted node has forgotten what the others count on. Nobody counts on a crashed one.
    const hasCrashed = reportedBefore?.[CRASHED] === true;
    if (hasRestarted && !hasCrashed && !lab.resumesAfterRestart) return host.record('out', { round });
    if (!hasRestarted) host.disk.put(diskPrefixOf(round), {});
    // The seed is recorded, so that the round can be repeated.
    const seed = environment.overrides?.seed ?? `${host.random()}`;
    host.record('ready', { round, isBack: hasRestarted, seed });
    // The last reports may have been lost with the page, so the node repeats them all.
    if (hasRestarted) host.record(REPORT_KIND, { round, ...detailOfReport(reportedBefore) });
    if (hasCrashed) return;
    this.#runningRound = new RunningRound(lab, host, environment, assignment, group, new Random(seed).next);
    this.#runningRound.start();
  }

  /** The student's own code has failed, so the others no longer wait for this node in this round. */
  giveUp(): void {
    if (this.#assignment) this.#host.record('out', { round: this.#assignment.number });
    this.#runningRound?.end();
    this.#runningRound = null;
    this.#environment.onChange?.();
  }

  pendingChoices(): readonly PendingChoice[] {
    return this.#runningRound?.pendingChoices() ?? [];
  }

  /** The last message that this node has sent to each member of its group, and the last that it has got from each. */
  lastMessages(): readonly SeenMessage<LabTypes>[] {
    return [...(this.#runningRound?.lastMessages.values() ?? [])];
  }

  /**
   * Decides an open question.
   *
   * @param isByNode whether the choice isn't the student's own, as when the lab's script orders it
   * @returns false if no such question is open, or it doesn't offer this choice
   */
  choose(question: string, choice: Json, isByNode = false): boolean {
    return this.#runningRound?.choose(question, choice, isByNode) ?? false;
  }

  receive(from: NodeId, message: Envelope, number = 0): void {
    this.#deliverOrKeep({ from, message, number, isHeld: false });
  }

  /** The trace has a held message as received, so annotations say when the player really got it. */
  #deliverOrKeep(waiting: WaitingMessage): void {
    const { from, message, number } = waiting;
    const { number: round = 0, heldSenders } = this.#assignment ?? {};
    if (message.round < round) return;
    const cause = causeOf(from, number);
    const isHeld = message.round === round && heldSenders?.includes(from) === true;
    const mustWait = isHeld || message.round > round;
    if (mustWait && this.#waitingMessages.filter((each) => each.from === from).length >= MAX_WAITING_MESSAGES) return;
    if (isHeld !== waiting.isHeld) this.#host.record(isHeld ? HELD_KIND : RELEASED_KIND, { round, [CAUSE]: cause });
    waiting.isHeld = isHeld;
    if (mustWait) this.#waitingMessages.push(waiting);
    else this.#runningRound?.receive(from, message, cause);
  }
}

/** One node in one round. */
class RunningRound {
  /** By sender and receiver. Only those that the lab draws are kept. */
  readonly lastMessages = new Map<string, SeenMessage<LabTypes>>();
  readonly #lab: TeamLab;
  readonly #host: Host<Envelope>;
  readonly #environment: LabEnvironment;
  readonly #services: RoundServices;
  readonly #envelopeSchema: v.GenericSchema<unknown, Envelope>;
  readonly #unsentTypes = new Set<string>();
  #assignment: Assignment;
  readonly #player: Player<LabTypes>;
  readonly #random: () => number;
  readonly #openQuestions = new Set<OpenQuestion>();
  /** The RPC layer: it retries this node's requests, and deduplicates those that it receives. */
  readonly #asking: Asking<Pick<Envelope, 'type' | 'body'>, object>;
  /** The message that has led to what the player is doing now. Timers and choices inherit it. */
  #cause: Cause = null;
  #isOver = false;
  /** The player has called `host.crash`. The rest of its handler still runs, but does nothing. */
  #hasCrashed = false;

  constructor(
    lab: TeamLab,
    host: Host<Envelope>,
    environment: LabEnvironment,
    assignment: Assignment,
    group: readonly NodeId[],
    random: () => number,
  ) {
    const round = assignment.number;
    this.#lab = lab;
    this.#host = host;
    this.#environment = environment;
    this.#assignment = assignment;
    this.#random = random;
    this.#envelopeSchema = envelopeSchemaOf(lab);
    this.#services = openServices(environment.services?.() ?? {}, round, group);
    this.#asking = new Asking({
      incarnation: host.incarnation,
      after: (delay, callback) => this.#after(delay, callback),
      send: (to, id, message) => this.#send(to, { ...message, round, id }),
    });
    const labHost = this.#hostFor(assignment, group);
    const ownPlayer = environment.ownPlayer?.(labHost, round, host) ?? null;
    if (ownPlayer) host.record('own code', { round, code: ownPlayer.code });
    this.#player = ownPlayer?.player ?? lab.create(labHost);
  }

  start(): void {
    this.#player.start?.();
  }

  /** From now on, the player's timers do nothing. */
  end(): void {
    this.#isOver = true;
    this.#services.end();
  }

  /** If somebody has left, open calls may have enough answers now. */
  assign(assignment: Assignment): void {
    this.#assignment = assignment;
    if (this.#hasCrashed) return;
    this.#asking.recheck();
    this.#takeCue();
    this.#chooseIfHurried();
  }

  #chooseIfHurried(): void {
    if (!this.#assignment.isHurried) return;
    for (const open of [...this.#openQuestions])
      if (canNodeChoose(this.#lab.choices[open.question]) && this.#openQuestions.has(open))
        open.choose(open.fallback(), /* isByNode */ true);
  }

  #takeCue(): void {
    const { cue } = this.#assignment;
    if (cue !== undefined) this.choose(CUE, cue, /* isByNode */ true);
  }

  pendingChoices(): readonly PendingChoice[] {
    return [...this.#openQuestions]
      .filter(({ question }) => question !== CUE)
      .map(({ question, options, endsAt }) => ({
        question,
        options,
        remainingMs: endsAt === null ? null : endsAt - this.#host.monotonic(),
      }));
  }

  choose(question: string, choice: Json, isByNode: boolean): boolean {
    const open = [...this.#openQuestions].find((each) => each.question === question && isAmong(each.options, choice));
    open?.choose(choice, isByNode);
    return open !== undefined;
  }

  receive(from: NodeId, message: Envelope, cause: Cause): void {
    // Messages from other groups, and from nodes that only watch, are ignored.
    if (!this.#hasCrashed && this.#assignment.group?.includes(from))
      this.#withCause(cause, () => this.#handle(from, message));
  }

  #handle(from: NodeId, { type, id, body }: Envelope): void {
    const asking = this.#asking;
    const player = this.#player;
    const requestCause = this.#cause;
    this.#remember({ from, to: this.#host.self, type, body });
    // The protocol only lists requests and one-way messages, so any other type is a reply.
    if (!(type in this.#lab.messages)) {
      if (id !== null) asking.receiveReply(from, id, type.slice(0, -ANSWER_SUFFIX.length), body);
      return;
    }
    if (id === null) return player[type]?.(from, body, () => {});
    asking.onRequest(from, id, (reply) =>
      player[type]?.(from, body, (answer) =>
        this.#withCause(requestCause, () => reply({ type: answerTypeOf(type), body: answer })),
      ),
    );
  }

  #withCause(cause: Cause, callback: () => void): void {
    const outer = this.#cause;
    this.#cause = cause;
    try {
      callback();
    } finally {
      this.#cause = outer;
    }
  }

  /**
   * Whatever a schema's limit is, a hostile node can send just that, so that an honest one adds 1. The receiver would
   * refuse the result and blame the honest node, so such a message isn't sent (LAB-29).
   */
  #send(to: NodeId, envelope: Envelope): void {
    if (this.#hasCrashed) return;
    if (!v.safeParse(this.#envelopeSchema, envelope).success) return this.#recordUnsent(envelope);
    this.#remember({ from: this.#host.self, to, type: envelope.type, body: envelope.body });
    const body = bodyToRecord(this.#lab, envelope.type, envelope.body);
    this.#host.send(to, envelope, { [CAUSE]: this.#cause, ...(body !== null && { [BODY]: body }) });
  }

  #remember(message: SeenMessage<LabTypes>): void {
    const carriedBy = this.#environment.isSimulated ? undefined : this.#lab.look.carriedBy;
    const { settings } = this.#assignment;
    const carried = carriedBy?.(message, settings);
    if (!carried) return;
    const key = `${message.from} ${message.to}`;
    const before = this.lastMessages.get(key);
    this.lastMessages.set(key, message);
    // Most messages look like the one before, and the page needn't draw those.
    if (JSON.stringify(before && carriedBy?.(before, settings)) !== JSON.stringify(carried))
      this.#environment.onChange?.();
  }

  /** Once for each type, or retries would fill the trace. */
  #recordUnsent({ round, type }: Envelope): void {
    if (!this.#unsentTypes.has(type)) this.#host.record('unsent', { round, type });
    this.#unsentTypes.add(type);
  }

  #hostFor({ number: round, settings, secret }: Assignment, group: readonly NodeId[]): LabHost<LabTypes> {
    const host = this.#host;
    const { self, disk } = host;
    const prefix = diskPrefixOf(round);
    const persisted: { [field: string]: Json } = {};
    for (const key of disk.keys())
      if (key.startsWith(prefix) && key !== prefix && key !== nodeChoicesKeyOf(round))
        persisted[key.slice(prefix.length)] = disk.get(key)!;
    const store = (key: string, value: Json): void => {
      this.#services.beforeStoring();
      disk.put(key, value);
    };
    const report = (fields: ReportedFields): void => {
      if (this.#hasCrashed) return;
      store(prefix, { ...(disk.get(prefix) as object), ...(fields as object) });
      host.record(REPORT_KIND, { round, ...detailOfReport(fields), [CAUSE]: this.#cause });
      this.#environment.onChange?.();
    };
    return {
      ...this.#services.forHost,
      self,
      settings,
      secret: secret as object,
      group,
      persisted,
      others: group.filter((id) => id !== self),
      random: this.#random,
      monotonic: () => host.monotonic(),
      wallClock: () => host.wallClock(),
      after: (delay, callback) => this.#after(delay, callback),
      persist: (fields) => {
        if (this.#hasCrashed) return;
        for (const [field, value] of Object.entries(fields as { [field: string]: Json })) {
          persisted[field] = value;
          store(prefix + field, value);
        }
      },
      send: (to, type, body) => this.#send(to, { type, round, id: null, body }),
      callWithRetry: (to, type, body, onEnd) => {
        const haveAllAnswered = (answers: ReadonlyMap<NodeId, object>) =>
          to.every((id) => answers.has(id) || this.#assignment.gone.includes(id));
        return this.#asking.askUntil(haveAllAnswered, to, { type, body }, onEnd as never);
      },
      callUntil: (isEnough, to, type, body, onEnd) =>
        this.#asking.askUntil(isEnough as never, to, { type, body }, onEnd as never),
      choose: (question, options, onChoice, timeout) =>
        this.#askStudent(question, options, onChoice as (choice: Json) => void, timeout),
      sign: (text) => signInRound(host, round, text),
      hasSigned: (id, text, signature) => hasSignedInRound(host, round, id, text, signature),
      report,
      crash: () => {
        report({ [CRASHED]: true });
        this.#hasCrashed = true;
        this.end();
        for (const { withdraw } of this.#openQuestions) withdraw();
      },
    };
  }

  #after(delay: Milliseconds, callback: () => void): Cancel {
    const cause = this.#cause;
    return this.#host.after(this.#environment.overrides?.actualDelayOf?.(delay) ?? delay, () => {
      if (!this.#isOver) this.#withCause(cause, callback);
    });
  }

  /** Shows the student a question with a button for each option. Returns a function that withdraws it. */
  #askStudent(
    question: string,
    options: readonly Json[],
    onChoice: (choice: Json) => void,
    timeout?: { readonly withinMs: Milliseconds; readonly otherwise: () => Json },
  ): Cancel {
    if (this.#hasCrashed) return () => {};
    const host = this.#host;
    const lab = this.#lab;
    const openQuestions = this.#openQuestions;
    const environment = this.#environment;
    const cause = this.#cause;
    const { number: round, settings } = this.#assignment;
    const askedAt = host.monotonic();
    const simulate = lab.choices[question]?.simulatedChoice;
    const simulatedChoice = () => simulate?.(options, () => host.random(), settings) as Json | undefined;
    const planned = environment.overrides?.decide?.(question, options);
    const choiceTime = planned?.choiceTime ?? this.#choiceTimeFor(question);
    const limitMs = timeout ? timeLimitOf(timeout.withinMs, choiceTime) : null;

    /** @returns false if the question was closed already */
    const close = (choice: string | null, isByNode = false): boolean => {
      if (!openQuestions.delete(open)) return false;
      this.#recordWhetherOpen(question);
      host.record('chose', { round, question, choice, isByNode, choiceTime, afterMs: host.monotonic() - askedAt });
      return true;
    };
    const choose = (choice: Json, isByNode: boolean): void => {
      const json = JSON.stringify(choice);
      if (!close(json, isByNode)) return;
      this.#saveNodeChoice(question, isByNode ? json : null);
      this.#withCause(cause, () => onChoice(choice));
      environment.onChange?.();
    };
    const fallback = timeout?.otherwise ?? (() => simulatedChoice() ?? options[0]!);
    const open: OpenQuestion = {
      question,
      options,
      choose,
      fallback,
      withdraw: () => void close(null),
      endsAt: limitMs === null ? null : askedAt + limitMs,
    };
    openQuestions.add(open);
    this.#recordWhetherOpen(question);
    environment.onChange?.();
    if (question === CUE) this.#after(0, () => this.#takeCue());
    if (this.#assignment.isHurried) this.#after(HURRIED_CHOICE_MS, () => this.#chooseIfHurried());
    const letNodeChoose = () => choose(fallback(), /* isByNode */ true);
    if (limitMs !== null) this.#after(limitMs, letNodeChoose);

    const simulateStudent = () => {
      if (!environment.isSimulated || !simulate) return;
      this.#after(THINK_TIME_MS.min + (THINK_TIME_MS.max - THINK_TIME_MS.min) * host.random(), () => {
        const choice = simulatedChoice();
        if (choice !== undefined) choose(choice, /* isByNode */ false);
      });
    };
    const followPlan = ({ choice, isByNode = false }: PlannedChoice) => {
      // A protocol's default is worked out again, because it may draw a random number or depend on what has happened.
      const isDefault = isByNode && timeout !== undefined;
      if (!isDefault && choice === null) return simulateStudent();
      if (!isDefault) this.choose(question, choice, isByNode);
      // In a round that was changed, the planned option may be gone. Without a limit, nothing else would decide then.
      if (openQuestions.has(open) && (isDefault || choiceTime === 'unlimited')) letNodeChoose();
    };
    if (planned === undefined) simulateStudent();
    else this.#after(planned.afterMs, () => followPlan(planned));
    return open.withdraw;
  }

  #choiceTimeFor(question: string): ChoiceTime {
    const { isSimulated, choiceTime } = this.#environment;
    const countdown = this.#lab.choices[question]?.countdown;
    if (isSimulated || countdown === 'fixed') return 'usual';
    return countdown === 'adjustable' ? (choiceTime?.() ?? 'usual') : 'unlimited';
  }

  /**
   * Saves what the node has chosen for a real student, so that their page still knows it after a reload.
   * @param json null if the student has chosen
   */
  #saveNodeChoice(question: string, json: string | null): void {
    if (this.#environment.isSimulated) return;
    const key = nodeChoicesKeyOf(this.#assignment.number);
    const saved = (this.#host.disk.get(key) ?? {}) as NodeChoices;
    if ((saved[question] ?? null) === json) return;
    this.#host.disk.put(key, { ...saved, [question]: json });
  }

  /**
   * Lets the teacher see which students still have to choose. Simulated students never keep the class waiting. Nor does
   * a button that breaks the rules.
   */
  #recordWhetherOpen(question: string): void {
    if (this.#environment.isSimulated || this.#lab.choices[question]?.breaksRules) return;
    const isOpen = [...this.#openQuestions].some((open) => open.question === question);
    this.#host.record('asked', { round: this.#assignment.number, question, isOpen });
  }
}

export const isAmong = (options: readonly Json[], choice: Json): boolean =>
  options.some((option) => JSON.stringify(option) === JSON.stringify(choice));
