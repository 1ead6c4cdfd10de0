import { type Asked, definitionOf, type LabEnvironment, type LabNode } from '#src/lesson/lab-kit/lab-node.ts';
import type { AnyLab, AnyLabTypes, PlayerView } from '#src/lesson/lab-kit/lab.ts';
import { assignmentOf, RoundState } from '#src/lesson/lab-kit/round.ts';
import type { Board } from '#src/protocols/board/board.ts';
import type { ConsensusProtocols } from '#src/protocols/consensus.ts';
import type { KvOutcome } from '#src/protocols/store/commands.ts';
import { type Lesson, OWN_QUESTION } from '#src/room/lesson/lesson.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { BoardEngineName } from '#src/protocols/merge/engine.ts';
import { boardEnginesOf, type NodeServices } from '#src/lesson/lab-kit/services.ts';
import type { RecordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Json, NodeId } from '#src/node/vocabulary.ts';
import { roundWithShownNames } from '#src/room/hidden-text.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import { codeInUse } from '../../sandbox/own-code.ts';
import type { OwnPlayers } from '../../sandbox/own-player.ts';
import type { ProtocolCode } from '../../sandbox/protocol-code.ts';
import type { Device } from '../connection/device.ts';
import type { RoomConnection } from '../connection/room-connection.ts';
import type { LessonView } from './snapshot/lesson-view.ts';
import { teamNameOf } from '#src/lesson/lab-kit/team-name.ts';
import { FETCH_AGAIN_SOON_MS, retryDownload } from '../loading/fetch-again.ts';
import { fetchLab } from '../loading/guarded-lab.ts';

export interface LessonTab {
  readonly roomConnection: RoomConnection;
  /** Null between a crash and the restart, and once the tab has left. */
  readonly node: Node | null;
  readonly nameOf: (id: NodeId) => string;
  readonly loadedConsensus: ConsensusProtocols | null;
  readonly board: Board | null;
  readonly device: Device;
  consensus(): Promise<ConsensusProtocols>;
  openBoard(): Promise<Board>;
  changed(what?: 'now'): void;
}

/** The open lab in a student's tab: loads it, runs its protocol on the node, and keeps the student's answer. */
export class TabLesson {
  readonly #tab: LessonTab;
  #lesson: Lesson | null = null;
  #lab: AnyLab | null = null;
  /** Loaded for the first lab that uses it. */
  #simulator: typeof import('../loading/simulator.ts') | null = null;
  /** The number of the last round in which a run of the simulator threw. */
  #simulatorFailedIn: number | undefined;
  /** The incarnation that has the protocols in `#labProtocols`. */
  #incarnation: Node | null = null;
  /** The protocols that have been added to this incarnation, by the lab's name. */
  readonly #labProtocols = new Map<string, LabNode>();
  #ownPlayers: OwnPlayers | null = null;
  #ownCode: LessonView['ownCode'] = null;
  #roundState: RoundState | null = null;
  #chosen: string | null = null;
  /** How often a lab has been asked for. Only the latest request is retried. */
  #fetchCount = 0;
  /** By the kind of message: what to do when this node next sends one, such as a crash that the lab has planned. */
  readonly #onceSentCallbacks = new Map<string, () => void>();

  constructor(tab: LessonTab) {
    this.#tab = tab;
  }

  /** The engines that the open lab's board runs beside the usual two. Null unless a lab on the board has loaded. */
  get boardEngines(): readonly BoardEngineName[] | null {
    return this.#lab && this.#lab.name === this.#lesson?.lab ? boardEnginesOf(this.#lab) : null;
  }

  /** Called before a new incarnation runs, and again once it does, because `dispatch` has no effect before that. */
  begun(): void {
    this.#play();
    this.#recordAnswer();
    this.#tab.changed('now');
  }

  /** Applies the lesson of the room's latest state. */
  take(lesson: Lesson | null): void {
    const isNewRound = lesson?.number !== this.#lesson?.number;
    const hasAdvanced = isNewRound || lesson?.phase !== this.#lesson?.phase;
    this.#lesson = lesson;
    if (isNewRound) this.#roundState = null;
    // Crashes that were planned for one phase of a round mustn't happen in a later one.
    if (hasAdvanced) this.#onceSentCallbacks.clear();
    if (isNewRound && lesson?.phase === 'ask') this.#chosen = null;
    const name = lesson?.lab ?? null;
    if (name !== null && this.#lab?.name !== name) void this.#fetch(name);
    this.#play();
    if (hasAdvanced) this.#tab.changed('now');
  }

  /** Takes each event of this node. They're all that a student's page knows about the round. */
  seen(event: TraceEvent): void {
    this.#roundState?.add(event);
    if (event.type !== 'send') return;
    this.#onceSentCallbacks.get(event.kind)?.();
    this.#onceSentCallbacks.delete(event.kind);
  }

  onceSent(kind: string, callback: () => void): void {
    this.#onceSentCallbacks.set(kind, callback);
  }

  answer(text: string): boolean {
    const lesson = this.#lesson;
    if (lesson?.phase !== 'ask' || !lesson.question?.answers.includes(text)) return false;
    this.#chosen = text;
    this.#recordAnswer();
    this.#tab.changed('now');
    return true;
  }

  /** For a simulated student. Null unless a question is waiting for answers, and its lab has loaded. */
  openQuestion() {
    const [lesson, lab] = [this.#lesson, this.#lab];
    if (lesson?.phase !== 'ask' || lesson.question === null || lab?.name !== lesson.lab) return null;
    return { round: lesson.number, answers: lesson.question.answers, right: rightAnswers(lab, lesson) };
  }

  #recordAnswer(): void {
    const [lesson, text] = [this.#lesson, this.#chosen];
    if (lesson?.phase !== 'ask' || text === null) return;
    this.#tab.node?.dispatch(() => this.#protocol?.answer(lesson.number, text));
  }

  decide(question: string, choice: Json): boolean {
    let isDone = false;
    this.#tab.node?.dispatch(() => (isDone = this.#protocol?.choose(question, choice) ?? false));
    if (isDone) this.#tab.changed('now');
    return isDone;
  }

  /** The question comes with the lesson, so it's shown before the lab has loaded. */
  view(): LessonView | null {
    const lesson = this.#lesson;
    if (!lesson?.lab || lesson.question === null) return null;
    const { phase, number: round, settings, answers: shown } = lesson;
    const lab = this.#lab?.name === lesson.lab ? this.#lab : null;
    const { self } = this.#tab.roomConnection.mesh;
    const own = this.#roundState?.of(self) as PlayerView<AnyLabTypes> | null | undefined;
    const { nameOf } = this.#tab;
    const asked = lab ? (this.#protocol?.asked() ?? []) : [];
    const limitsMs = asked.flatMap(({ leftMs }) => leftMs ?? []);
    // The server only sends a student the ending of their own team.
    const [ending = lesson] = lesson.endings;
    const team = lesson.endings[0] && lesson.groups[lesson.endings[0].team];
    const recorded = lesson.recorded as RecordedRound | null;
    const isRecorded = !team || recorded?.groups.flat().includes(self);
    // A student who watches teams reads the typical one's result, and isn't told which team that is.
    const players = team ?? (lab?.groups ? lesson.groups.flat() : (lesson.groups[0] ?? []));
    return roundWithShownNames(this.#tab.roomConnection.roomState.choices.hidden, {
      ...lesson.question,
      self,
      name: lesson.lab,
      hasProtocol: lesson.lab !== OWN_QUESTION,
      shares: lab?.uses?.board === true,
      focus: lab?.focus?.(settings) ?? null,
      opener: own?.group[0] ?? null,
      round,
      phase,
      result: ending.result,
      shown,
      chosen: this.#chosen,
      role: own && lab ? lab.role(own, settings, nameOf) : null,
      choices: firstOfEach(asked).flatMap(({ question, from }) =>
        from.map((value) => ({
          question,
          value,
          label: lab!.choices![question]!.label(value, nameOf),
        })),
      ),
      choicesEndAt: limitsMs.length > 0 ? trueTime() + Math.min(...limitsMs) : null,
      team: lab && teamNameOf(lesson.groups, self, lab.groups !== undefined),
      own: lesson.own[self] ?? null,
      isInTeam: lesson.endings.length > 0,
      right: phase === 'result' && lab ? rightAnswers(lab, lesson) : [],
      outcome: ending.outcome,
      broken: ending.broken,
      story: ending.story,
      settings,
      names: phase === 'result' ? players.map(nameOf) : [],
      recorded: isRecorded ? recorded : null,
      concept: phase === 'result' ? (lab?.concept?.(settings) ?? null) : null,
      why: phase === 'result' ? (lab?.explanation ?? null) : null,
      ownCode: this.#ownCode,
      hasSimulatorFailed: this.#simulatorFailedIn === round,
    });
  }

  /** For the console. */
  state() {
    const [view, name] = [this.view(), this.#lesson?.lab];
    if (view === null) return null;
    const { phase, ask: question, answers, chosen, shown, result, own, ownCode: code } = view;
    const role = view.role && `${view.role.title}. ${view.role.text}`;
    const questions = [...new Set(view.choices.map((choice) => choice.question))];
    const choices = questions.map((question) => ({
      question,
      from: view.choices.filter((choice) => choice.question === question).map(({ label, value }) => ({ label, value })),
    }));
    return { name, phase, question, answers, chosen, shown, role, choices, result, own, ownCode: code };
  }

  /** The student's answer only counts once the lab has loaded, so it's asked for again while it's open. */
  async #fetch(name: string): Promise<void> {
    const nth = ++this.#fetchCount;
    const attempt = async () => (nth === this.#fetchCount && this.#lesson?.lab === name ? fetchLab(name) : null);
    const lab = await retryDownload(this.#tab.roomConnection.timers, FETCH_AGAIN_SOON_MS, attempt);
    if (lab === null || this.#lesson?.lab !== name) return;
    this.#lab = lab;
    this.#play();
    this.#tab.changed('now');
  }

  /** The student's changed files for this lab. Null if the node runs the built-in protocol. */
  #codeFor(lab: string): ProtocolCode | null {
    const shared = this.#lesson?.code;
    if (shared) return shared.changed;
    return this.#tab.device.isSimulated ? null : codeInUse(lab);
  }

  async #fetchOwn(): Promise<void> {
    const loading = Promise.all([import('../../sandbox/own-player.ts'), this.#tab.device.loadSandbox()]);
    const loaded = await loading.catch(() => null);
    if (loaded === null) return;
    const [{ OwnPlayers }, newSandbox] = loaded;
    this.#ownPlayers ??= new OwnPlayers(newSandbox());
    this.#play();
  }

  /**
   * Returns a function that starts the student's own code. It reads the code for each round, because it may be edited.
   */
  #ownPlayer(lab: AnyLab, node: Node): NonNullable<LabEnvironment['ownPlayer']> {
    const { code: room, identityHolder } = this.#tab.roomConnection;
    return (host, round, signer) => {
      const changed = this.#codeFor(lab.name);
      this.#ownCode = null;
      // The shared board needs direct calls, but a student's code can only exchange messages with the node.
      if (changed === null || this.#ownPlayers === null || lab.uses?.board) return null;
      this.#ownCode = { problem: null };
      const player = this.#ownPlayers.play({
        lab,
        host,
        round,
        signer,
        room,
        issuerKey: identityHolder.issuerKey,
        changed,
        within: (act) => node.dispatch(act),
        onFailed: ({ message, file, line }) => {
          this.#ownCode = {
            problem: line === null ? message : `${file}, line ${line}: ${message}`,
          };
          this.#labProtocols.get(lab.name)?.giveUp();
        },
      });
      return { player, code: JSON.stringify(changed) };
    };
  }

  /** Loads the store, and makes a first call to its tree, which starts an election if there's no leader. */
  async #fetchTree(): Promise<void> {
    const consensus = await this.#tab.consensus().catch(() => null);
    await consensus?.call<KvOutcome>((onEnd) => consensus.kv.tree.look('/', onEnd));
    if (consensus !== null) this.#play();
  }

  async #fetchBoard(): Promise<void> {
    if (await this.#tab.openBoard().catch(() => null)) this.#play();
  }

  async #fetchSimulator(): Promise<void> {
    this.#simulator = await import('../loading/simulator.ts').catch(() => null);
    if (this.#simulator !== null) this.#play();
  }

  /** The services that the lab uses, as far as they're loaded. */
  #servicesFor({ uses = {} }: AnyLab, node: Node): NodeServices {
    const tree = uses.tree && this.#tab.loadedConsensus?.kv.patientTree;
    const board = uses.board && this.#tab.board;
    const loaded = uses.simulator && this.#simulator;
    const simulator: NodeServices['simulator'] = (model, run, onEnd) => {
      const round = this.#lesson?.number;
      loaded?.simulate(model, run).then(
        (ending) => node.dispatch(() => onEnd(ending)),
        (error: unknown) => {
          reportError(error);
          this.#simulatorFailedIn = round;
          this.#tab.changed('now');
        },
      );
    };
    return { ...(tree && { tree }), ...(board && { board }), ...(loaded && { simulator }) };
  }

  get #protocol(): LabNode | undefined {
    const isCurrent = this.#incarnation === this.#tab.node;
    return isCurrent ? this.#labProtocols.get(this.#lesson?.lab ?? '') : undefined;
  }

  /** Runs the open lab's protocol, and no other. Anything missing is loaded first. */
  #play(): void {
    const [node, lesson, lab] = [this.#tab.node, this.#lesson, this.#lab];
    if (node === null) return;
    if (node !== this.#incarnation) this.#labProtocols.clear();
    this.#incarnation = node;
    for (const [name, protocol] of this.#labProtocols)
      if (name !== lesson?.lab) node.dispatch(() => protocol.use(null));
    if (lab === null || lesson?.lab !== lab.name) return;
    let protocol = this.#protocol;
    if (protocol === undefined) {
      const { device } = this.#tab;
      const environment: LabEnvironment = {
        get isSimulated() {
          return device.choosesByItself();
        },
        services: () => this.#servicesFor(lab, node),
        ownPlayer: this.#ownPlayer(lab, node),
        onChange: () => this.#tab.changed('now'),
      };
      protocol = node.extend(() => node.add(definitionOf(lab, environment)));
      this.#labProtocols.set(lab.name, protocol);
      this.#recordAnswer();
    }
    if (lesson.groups.length > 0) this.#roundState ??= new RoundState(lab, lesson);
    if (this.#ownPlayers === null && this.#codeFor(lab.name) !== null) return void this.#fetchOwn();
    const { tree, board, simulator } = this.#servicesFor(lab, node);
    if (lab.uses?.tree && !tree) return void this.#fetchTree();
    if (lab.uses?.board && !board) return void this.#fetchBoard();
    if (lab.uses?.simulator && !simulator) return void this.#fetchSimulator();
    const part = lesson.groups.length > 0 ? assignmentOf(lesson, this.#tab.roomConnection.mesh.self) : null;
    node.dispatch(() => protocol.use(part));
  }
}

/** A node that gets two messages at once, as after a sleep, may ask the same question twice. They take turns. */
const firstOfEach = (asked: readonly Asked[]): readonly Asked[] =>
  asked.filter(({ question }, i) => asked.findIndex((each) => each.question === question) === i);

const rightAnswers = (lab: AnyLab, { settings, size }: Lesson): readonly string[] =>
  lab.question(settings, size).answers.flatMap((answer) => (typeof answer === 'string' ? [] : answer.right));
