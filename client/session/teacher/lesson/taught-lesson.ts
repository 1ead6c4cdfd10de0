import { CATALOGUE } from '#src/course/catalogue.ts';
import { MIN_SLEEP_MS } from '#src/lesson/lead/class.ts';
import { controlsOf } from '#src/lesson/lead/next-and-back.ts';
import type { Controls, Press } from '#src/lesson/lead/press.ts';
import { recordOf, shownScreenOf } from '#src/lesson/lead/screens.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import type { LiveWatch } from '#src/lesson/observer/live/live-watch.ts';
import { checkedPlan, PlanProblem } from '#src/lesson/plan/check.ts';
import type { Plan } from '#src/lesson/plan/plan.ts';
import type { LeadQuestion } from '#src/room/control-plane.ts';
import { withShownNames } from '#src/room/slides/shown-names.ts';
import type { AuthoredText } from '#src/room/hidden.ts';
import { liveOf } from '#src/room/lesson.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Refusal } from '#src/node/wire/signaling-messages.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { site } from '../../../route.ts';
import { engineDownloads, FetchAhead, type ViewDownloads } from '../../loading/fetch-ahead.ts';
import { retryDownload, URGENT_DOWNLOAD_RETRY_MS } from '../../loading/retry-download.ts';
import { checkedSettings, type SimulatedSettings } from '../../simulated/settings.ts';
import type { SimulatedConsole } from '../../simulated/simulated-students.ts';
import { takeOverPlan } from '../chosen-plan.ts';
import { NO_LEAD } from '../room-commands.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { type LeadPlace, NO_SCREEN, type Screen } from '../teacher-snapshot.ts';
import { LabWatch } from './lab-watch.ts';
import { leadDownloadsFor } from './lead-downloads.ts';
import { LeadLine, type LeadStatus, type WindowAnswer, type WindowRequest } from './lead-line.ts';
import { LeadRunner } from './lead-runner.ts';
import { answerRemote } from './remote-answer.ts';

/** A timer drives the lead, because a hidden page isn't drawn but still has to lead its class. */
const TICK_MS: Milliseconds = 200;

/** How often a window asks the leading page how things stand. The server takes five requests a second from a page. */
const LOOK_EVERY_MS = { nearby: 200, throughServer: 800 } as const;

const loadLiveWatch = () => import('./start-live-watch.ts');

export interface TaughtLessonOptions {
  /** The teacher is waiting to see such a change. */
  readonly onChange: () => void;
  /** The students' words that this page shows now. */
  readonly wordsOnScreen: () => readonly AuthoredText[];
  readonly viewDownloads: () => ViewDownloads;
}

/**
 * The lesson, as one teacher's page has it. Every page follows the class's labs, and takes presses. If it leads, it
 * gives them to its own lead. Otherwise it sends them to the page that does, and draws the controls that come back.
 */
export class TaughtLesson {
  readonly labWatch: LabWatch;
  readonly #room: TaughtRoom;
  readonly #options: TaughtLessonOptions;
  readonly #line: LeadLine;
  readonly #fetchAhead: FetchAhead;
  /** Follows the live class. It's downloaded when that first opens. */
  #liveWatch: LiveWatch | 'loading' | null = null;
  /** Null unless this page leads. */
  #runner: LeadRunner | null = null;
  /** The leading page's latest answer, if that's another page. `status` is null if it has given none. */
  #heard: { readonly askNumber: number; readonly status: LeadStatus | null } | null = null;
  #lastAskNumber = 0;
  #lookedAt: Milliseconds = -Infinity;
  #isLooking = false;
  #tickedAt: Milliseconds = Date.now();
  #cancelTick: Cancel | undefined;
  #publishedControls = '';
  #listedWords: readonly AuthoredText[] = [];
  #statusListeners: (() => void)[] = [];
  /** A script's presses of ‘Next’ and ‘Back’ are made one after the other, because each depends on the last. */
  readonly #scriptQueue = new TaskQueue();

  constructor(room: TaughtRoom, options: TaughtLessonOptions) {
    this.#room = room;
    this.#options = options;
    this.labWatch = new LabWatch(room, () => {
      this.labWatch.onRoomChange();
      this.#runner?.dispatch({ type: 'refresh' });
      options.onChange();
    });
    this.#line = new LeadLine(room, (request) => this.#answerWindow(request));
    this.#fetchAhead = new FetchAhead(room.observer.roomConnection, {
      downloadsFor: (needs) => [...leadDownloadsFor(needs), ...options.viewDownloads().forPlan(needs)],
      liveDownloads: () => [
        ...options.viewDownloads().forLiveClass,
        loadLiveWatch,
        ...engineDownloads(['yjs', 'automerge']),
      ],
      delayMs: () => 0,
    });
  }

  start(): void {
    const { commands, observer } = this.#room;
    // A round in which the teacher has added a fault is ‘disturbed’, and is left out of the plots.
    commands.onTeacherChange = () => void this.#send({ do: 'mark disturbed' });
    commands.forwardToLead = (command) => this.#send(command);
    observer.roomConnection.signaling.onAskLead((question, reply) => void this.#answer(question).then(reply));
    this.#room.onRoomChange = () => this.#onRoomChange();
    this.#onRoomChange();
    this.#tick();
    takeOverPlan(this.#room.code, (plan) => this.usePlan(plan)).catch(reportError);
  }

  stop(): void {
    this.#cancelTick?.();
    this.#runner?.stop();
    this.#line.close();
  }

  get leadPlace(): LeadPlace {
    if (this.#runner) return 'here';
    if (this.#heard === null) return this.#room.isAwaitingLeader ? 'awaited' : 'unknown';
    return this.#heard.status ? 'elsewhere' : 'silent';
  }

  /** Null while no page is known to lead. */
  get controls(): Controls | null {
    return this.#status()?.controls ?? null;
  }

  /** What the projector shows. That's nothing of an earlier class, and so nothing until it's known whose lesson this is. */
  screen(): Screen {
    const status = this.#status();
    const isLeadKnown = this.#runner !== null || this.#heard !== null;
    if (!isLeadKnown || status?.controls.hasClassEnded) return NO_SCREEN;
    const record = shownScreenOf(this.#room.observer.roomState);
    if (record === null) return NO_SCREEN;
    const { activity } = record;
    const moment = { edition: this.#room.observer.roomState.choices.boardEdition, now: trueTime() };
    return {
      activity: this.labWatch.viewOf(record, status?.lostPlayers),
      exercise: activity.kind === 'exercise' ? activity.exercise : null,
      live: activity.kind === 'live' ? (this.#followLiveClass()?.view({ activity, ...moment }) ?? null) : null,
    };
  }

  /** The open lab, wherever the projector is looking. */
  openLabView(): TeacherActivityView | null {
    const { roomState } = this.#room.observer;
    const view = this.labWatch.viewOf(recordOf(roomState), this.#status()?.lostPlayers);
    return view && withShownNames(roomState.choices.hidden, view);
  }

  /** The controls, once it's known which page leads. */
  async settledControls(): Promise<Controls | null> {
    return (await this.#statusOnce(() => true))?.controls ?? null;
  }

  /** Resolves once it's known whether ‘What if?’ can repeat the last round. */
  async whatIfChecked(): Promise<void> {
    await this.#runner?.whatIfCheck;
  }

  /** Resolves when the press has been carried out, or ignored: to null, or to a sentence that says why it has failed. */
  async press(press: Press): Promise<string | null> {
    const refusal = await this.#send({ do: 'press', press });
    const status = refusal ? null : await this.#statusOnce(({ controls }) => !isWorking(controls));
    return status ? status.controls.problem : NO_LEAD.message;
  }

  /**
   * Presses a button for a script. It needs no pause and no confirmation, and waits until the button is on offer.
   * @throws if the press fails
   */
  async perform(button: Press['button']): Promise<void> {
    const pressAndCheck = async (): Promise<void> => {
      const problem = await this.press({ button, seen: null });
      if (problem !== null) throw new Error(problem);
    };
    if (typeof button !== 'string' || button === 'close' || button === 'new class') return pressAndCheck();
    return this.#scriptQueue.add(async () => {
      const controls = await this.settledControls();
      // A round is starting or ending already, so this call only waits for that.
      const isUnderWay = controls?.waitsFor === 'the players' || controls?.waitsFor === 'the round’s end';
      if (button !== 'back') await this.#statusOnce((status) => status.controls.waitsFor === null);
      if (button === 'back' || !isUnderWay) await pressAndCheck();
    });
  }

  /** Resolves once the simulated students have joined or left. Rejects if they couldn't join. */
  async simulatedSettled(): Promise<void> {
    const problem = (await this.#statusOnce(({ simulated }) => !simulated.isChanging))?.simulated.problem;
    if (problem) throw new Error(problem);
  }

  /**
   * Simulated students live in the leading page, so only that one gets their consoles.
   * @throws if the settings are wrong, or the students can't join
   */
  async setSimulated(changes: Partial<SimulatedSettings>): Promise<SimulatedConsole[]> {
    checkedSettings({ ...this.#room.simulatedSettings, ...changes });
    await this.#room.joining;
    if (this.#room.writer.isLeading) return this.#room.simulatedStudents.set(changes);
    const refusal = await this.#send({ do: 'simulate', changes });
    if (refusal) throw new Error(refusal.message);
    await this.simulatedSettled();
    return [];
  }

  /** Chooses the plan to teach, without starting it. Null puts it away. An invalid plan throws, and changes nothing. */
  async usePlan(input: unknown): Promise<void> {
    await this.perform({ do: 'use plan', plan: input === null ? null : await this.checkPlan(input) });
  }

  /** @throws with a sentence that says what is wrong */
  async checkPlan(input: unknown): Promise<Plan> {
    try {
      return await checkedPlan(input, CATALOGUE);
    } catch (error) {
      throw error instanceof PlanProblem ? new Error(`bad-plan: ${error.sentence}`) : error;
    }
  }

  /** Null unless the live class is on, and its code has loaded. */
  #followLiveClass(): LiveWatch | null {
    const { observer } = this.#room;
    const live = liveOf(observer.roomState.lesson);
    if (live === null || this.#liveWatch === 'loading') return null;
    this.#liveWatch?.follow(live, trueTime());
    if (this.#liveWatch) return this.#liveWatch;
    this.#liveWatch = 'loading';
    void retryDownload(observer.roomConnection.timers, URGENT_DOWNLOAD_RETRY_MS, loadLiveWatch).then(
      ({ startLiveWatch }) => {
        this.#liveWatch = startLiveWatch(observer);
        this.#onRoomChange();
      },
    );
    return null;
  }

  #status(): LeadStatus | null {
    if (this.#runner === null) return this.#heard?.status ?? null;
    const { state, simulatedProblem } = this.#runner;
    const { writer, observer, simulatedStudents } = this.#room;
    const { settings, habits, isChanging } = simulatedStudents;
    return {
      controls: controlsOf(state),
      version: writer.isSettled ? observer.roomState.version : null,
      lostPlayers: state.startOvers?.lostPlayers ?? [],
      simulated: { settings, habits, isChanging, problem: simulatedProblem },
    };
  }

  /** Waits until the status is such, and this page has the state that goes with it. Null if no page leads. */
  async #statusOnce(isSuch: (status: LeadStatus) => boolean): Promise<LeadStatus | null> {
    while (this.leadPlace !== 'silent') {
      const status = this.#status();
      if (status && isSuch(status) && (status.version ?? Infinity) <= this.#room.observer.roomState.version)
        return status;
      await new Promise<void>((resolve) => this.#statusListeners.push(resolve));
    }
    return null;
  }

  #tick(): void {
    const { timers, wakeDetector } = this.#room.observer.roomConnection;
    this.#cancelTick = timers.after(TICK_MS, () => this.#tick());
    if (Date.now() - this.#tickedAt > MIN_SLEEP_MS) wakeDetector?.replaceDeadConnections();
    this.#tickedAt = Date.now();
    if (this.#runner) this.#runner.dispatch({ type: 'tick' });
    else if (timers.now() - this.#lookedAt >= LOOK_EVERY_MS[this.#line.isNearby ? 'nearby' : 'throughServer'])
      void this.#look();
  }

  #onRoomChange(): void {
    const { isLeading } = this.#room.writer;
    // A server that runs in this page can't die without it.
    if (site.connect === null) this.#fetchAhead.update();
    this.labWatch.onRoomChange();
    this.#followLiveClass();
    if (isLeading !== (this.#runner !== null)) {
      this.#runner?.stop();
      this.#heard = null;
      const liveLeader = () => this.#liveLeader();
      this.#runner = isLeading ? new LeadRunner(this.#room, this.labWatch, liveLeader, () => this.#onStatus()) : null;
      this.#runner?.dispatch({ type: 'refresh' });
    }
    this.#options.onChange();
    for (const resolve of this.#statusListeners.splice(0)) resolve();
  }

  #liveLeader(): NodeId | null {
    const live = liveOf(this.#room.observer.roomState.lesson);
    return live === null || this.#liveWatch === 'loading' ? null : (this.#liveWatch?.leaderOf(live) ?? null);
  }

  #onStatus(): void {
    const controls = JSON.stringify([this.controls, this.leadPlace]);
    if (controls !== this.#publishedControls) this.#options.onChange();
    this.#publishedControls = controls;
    for (const resolve of this.#statusListeners.splice(0)) resolve();
  }

  async #look(): Promise<void> {
    const { timers } = this.#room.observer.roomConnection;
    if (this.#isLooking || this.#room.joining) return;
    [this.#isLooking, this.#lookedAt] = [true, timers.now()];
    await this.#send({ do: 'look' }).finally(() => (this.#isLooking = false));
  }

  async #send(request: WindowRequest): Promise<Refusal | null> {
    if (this.#room.joining) await this.#room.joining;
    if (this.#runner) return this.#carryOut(request, this.#runner);
    const askNumber = ++this.#lastAskNumber;
    const answer = await this.#line.ask(request);
    // Answers may overtake each other, and this page may have taken the lead meanwhile.
    if (this.#runner === null && askNumber > (this.#heard?.askNumber ?? 0)) {
      this.#heard = { askNumber, status: answer?.status ?? null };
      this.#room.leadersSimulated = answer?.status.simulated ?? this.#room.leadersSimulated;
      this.#onStatus();
    }
    return answer ? answer.refusal : NO_LEAD;
  }

  async #carryOut(request: WindowRequest, runner: LeadRunner): Promise<Refusal | null> {
    if (request.do === 'set hidden' || request.do === 'order') return this.#room.commands.carryOutAsLead(request);
    if (request.do === 'press') runner.dispatch({ type: 'press', press: request.press });
    if (request.do === 'mark disturbed') runner.dispatch({ type: 'disturbed' });
    if (request.do === 'simulate') runner.simulate(request.changes);
    return null;
  }

  async #answerWindow(request: WindowRequest): Promise<WindowAnswer | null> {
    const refusal = this.#runner && (await this.#carryOut(request, this.#runner));
    return this.#runner && { status: this.#status()!, refusal };
  }

  async #answer(question: LeadQuestion): Promise<Json> {
    if (question.from === 'remote' && question.request.do === 'list words')
      this.#listedWords = this.#options.wordsOnScreen();
    const [runner, { labWatch }, listedWords] = [this.#runner, this, this.#listedWords];
    const answer =
      question.from === 'window'
        ? await this.#answerWindow(question.request as unknown as WindowRequest)
        : runner && (await answerRemote(question.request, { room: this.#room, runner, labWatch, listedWords }));
    return answer as unknown as Json;
  }
}

/** Whether a press is still being carried out. Waiting for a class that is on its way back is no part of one. */
const isWorking = ({ waitsFor }: Controls) => waitsFor !== null && waitsFor !== 'the class';
