import { type AnyLab, defaultSettings } from '#src/lesson/lab-kit/lab.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import type { AppliedRules } from '#src/lesson/lab-kit/story.ts';
import type { Assumptions } from '#src/lesson/lab-kit/system-models.ts';
import { update } from '#src/lesson/lead/lead.ts';
import { type LeadCommand, type LeadEffect, type LeadEvent, type LeadState, newLead } from '#src/lesson/lead/state.ts';
import type { RequestId, RoundOutcome } from '#src/lesson/lead/state.ts';
import { ownQuestion } from '#src/lesson/plan/own-question.ts';
import type { QuestionItem } from '#src/lesson/plan/plan.ts';
import { MAX_RECORDED_LENGTH } from '#src/room/activity/activity-schema.ts';
import { type Activity, NO_ACTIVITY, type SharedCode } from '#src/room/activity/activity.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import { extractRound } from '#src/simulator/rounds/recorded-round.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { randomHex } from '../../../platform/random.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { fetchLab } from '../../loading/guarded-lab.ts';
import type { ActivityAnnotation } from '#src/lesson/observer/played-round.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { classPresence } from './class-presence.ts';
import { leadView, playedRound } from '#src/lesson/observer/lead-view.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
import { PlayedRounds } from './played-rounds.ts';
import { ResultPresenter } from './result-presenter.ts';
import { endRound, hasGroups } from '#src/lesson/observer/round-end.ts';

/**
 * Takes a class through an activity: a lab or a question. The decisions are made by the lead, the pure state machine in
 * `src/lesson/lead/`. This file feeds it events from the real room, and carries out its effects.
 *
 * A round is one playing of a lab, by groups of nodes. ‘What if?’ is the button that repeats a finished round in the
 * simulator, with changes. The room's state holds the activity as `choices.lesson`.
 */

/** A timer drives the lead, because a hidden page isn't drawn but still has to lead its class. */
const TICK_MS: Milliseconds = 200;

/** How long to wait for the nodes' last reports of a round before the result is shown without them. */
const LAST_REPORTS_TIMEOUT_MS: Milliseconds = 5_000;

interface CommandReply {
  /** Settles once the simulated students that the command added or dismissed have joined or left. */
  readonly simulatedSettled: Promise<unknown>;
}

export class ActivityLead {
  readonly #room: TaughtRoom;
  readonly #onChange: () => void;
  readonly #playedRounds: PlayedRounds;
  readonly #presenter: ResultPresenter;
  #state: LeadState;
  /** The loaded labs, by name. A teacher's own question is run as a built-in lab, `ownQuestion`. */
  readonly #labs = new Map<string, AnyLab>([[ownQuestion.name, ownQuestion]]);
  /** What the nodes have reported in the current round. */
  #roundReports: { readonly roundKey: string; readonly state: RoundState } | null = null;
  readonly #pendingRequests = new Map<RequestId, { resolve(reply: CommandReply): void; reject(error: Error): void }>();
  #lastRequestId: RequestId = 0;
  /**
   * When the lab's link faults changed in this round, for the time diagram of the result. The times are approximate:
   * the diagram takes exact ones from messages.
   */
  #ruleHistory: { readonly round: number; readonly applied: AppliedRules[] } = { round: 0, applied: [] };
  /** The last round, with only the groups whose result the class sees. Null if the simulator can't play it. */
  #repeatableRound: { readonly lab: AnyLab; readonly round: Activity } | null = null;
  /** Settles once it's known whether ‘What if?’ can use `#repeatableRound`. */
  #whatIfCheck: Promise<unknown> = Promise.resolve();
  /** The activity's `turn`, its version number, when it was last recorded. */
  #lastRecordedTurn = -1;
  #cancelTick: Cancel | undefined;

  constructor(room: TaughtRoom, onChange: () => void) {
    this.#room = room;
    this.#onChange = onChange;
    this.#playedRounds = new PlayedRounds(room.usesBrowserStorage ? room.code : null, trueTime());
    this.#presenter = new ResultPresenter(room, onChange);
    this.#state = newLead(randomHex(16), this.#timers.now());
  }

  start(): void {
    // A round in which the teacher has added a fault is ‘disturbed’, and is left out of the plots.
    this.#room.commands.onTeacherChange = () => this.#dispatch({ type: 'disturbed' });
    this.#room.observer.setEventListener((event) => this.#roundReports?.state.add(event));
    this.#presenter.start();
    this.#tick();
  }

  stop(): void {
    this.#presenter.stop();
    this.#cancelTick?.();
  }

  /** Resolves once the question is asked, and the simulated students that the lab needs are here. */
  async open(name: string, settingOverrides: Activity['settings'] = {}): Promise<void> {
    const { simulatedSettled } = await this.#open(name, settingOverrides);
    await simulatedSettled.catch((error: unknown) => {
      // Closing the lab sends simulated students away, even those who are still joining.
      if (this.#activity.lab !== null) throw error;
    });
  }

  /** Like `open`, but doesn't wait for simulated students. If they can't join, starting the round reports that. */
  async openWithoutWaiting(name: string, settingOverrides: Activity['settings'] = {}): Promise<void> {
    await this.#open(name, settingOverrides);
  }

  async #open(name: string, settingOverrides: Activity['settings']): Promise<CommandReply> {
    const lab = await this.#loadLab(name);
    if (lab === null || lab === ownQuestion) throw new Error(`unknown-lab: There is no lab ‘${name}’.`);
    for (const [setting, value] of Object.entries(settingOverrides))
      if (!lab.settings[setting]?.values.includes(value))
        throw new Error(`bad-setting: ${name} has no setting ${setting}: ${JSON.stringify(value)}.`);
    return this.#request({ do: 'open', lab, settings: { ...defaultSettings(lab), ...settingOverrides } });
  }

  /** Asks a question of the teacher's own. It needs no players, so no simulated students join. */
  async ask(question: QuestionItem): Promise<void> {
    await this.#request({ do: 'ask', item: question });
  }

  /** Moves on a phase: question, answers, play, result. A round that has lost nodes that it needs starts over. */
  next(): Promise<void> {
    return this.#loadLabAndRequest({ do: 'next' });
  }

  /** Ends the round early. Unlike `next`, it does nothing if the round has just ended by itself. */
  async endRound(): Promise<void> {
    if (this.#activity.phase === 'play') await this.next();
  }

  /** The projector explains a result in steps (`unfolding`). A negative `stepOffset` goes back. */
  async unfold(stepOffset: number): Promise<void> {
    const view = this.view();
    if (view?.unfolding) await this.#presenter.move(view, stepOffset);
  }

  /** Goes back to the phase before, from any step of a result. */
  back(): Promise<void> {
    return this.#loadLabAndRequest({ do: 'back' });
  }

  /** Makes the nodes of the students that the class is waiting for decide in their place. */
  chooseForThem(): Promise<void> {
    return this.#loadLabAndRequest({ do: 'choose for them' });
  }

  /** Plays the lab again, with that student's code on every node. With null, it plays the lab's own protocol. */
  async playCodeOf(id: NodeId | null): Promise<void> {
    const codeJson = id && this.#openLabWithReports()?.reports.playerView(id)?.ownCode;
    if (id !== null && !codeJson) throw new Error('This student’s code hasn’t played in this round.');
    const code = codeJson
      ? { by: this.#nameLookup()(id), changed: JSON.parse(codeJson) as SharedCode['changed'] }
      : null;
    await this.#loadLabAndRequest({ do: 'play code', code });
  }

  /** Closes the activity. Simulated students fill the class up to `minNodes`, until the next `close`. */
  async close(minNodes = 0): Promise<void> {
    const { simulatedSettled } = await this.#request({ do: 'close', minNodes });
    await simulatedSettled;
  }

  /** The data with which ‘What if?’ repeats the last round. Null if the simulator can't reproduce that round. */
  async whatIfRecording(): Promise<Activity['recorded']> {
    await this.#whatIfCheck;
    return this.#activity.recorded;
  }

  /** Downloads the open lab's code, which a page lacks if it was reloaded or didn't open the lab itself. */
  async loadOpenLab(): Promise<void> {
    const { lab } = this.#activity;
    if (lab !== null) await this.#loadLab(lab);
  }

  /** The rounds that this class has played, as far as this page has seen them. */
  get rounds(): readonly PlayedRound[] {
    return this.#playedRounds.all;
  }

  get storageProblem(): string | null {
    return this.#playedRounds.problem;
  }

  /** Null if no lab is open, or if it's still loading. */
  view(): TeacherActivityView | null {
    const { observer, simulatedStudents } = this.#room;
    const openLab = this.#openLabWithReports();
    if (openLab === null) {
      // If the download fails, the next call of `view` tries again.
      if (this.#activity.lab !== null) this.loadOpenLab().then(this.#onChange, () => {});
      return null;
    }
    const view = leadView({
      lab: openLab.lab,
      activity: this.#activity,
      roundState: openLab.reports,
      rounds: this.#playedRounds.all,
      nodes: observer.nodes(),
      formerNameOf: observer.formerNameOf,
      doSimulatedStudentsAnswer: simulatedStudents.settings.alive,
      lostPlayers: this.#state.startOvers?.lostPlayers ?? [],
    });
    const hasResultSteps = view.phase === 'result' && openLab.lab !== ownQuestion && this.#room.hasProjector;
    return hasResultSteps ? { ...view, unfolding: this.#presenter.view(view) } : view;
  }

  get #activity(): Activity {
    return this.#room.observer.roomState.choices.lesson ?? NO_ACTIVITY;
  }

  get #timers() {
    return this.#room.observer.roomConnection.timers;
  }

  async #loadLab(name: string): Promise<AnyLab | null> {
    const lab = this.#labs.get(name) ?? (await fetchLab(name));
    if (lab !== null) this.#labs.set(name, lab);
    return lab;
  }

  /**
   * The open lab, and what the nodes have reported in its round. For a new round, recent events are read again, because
   * this page may have been reloaded in the middle of it.
   */
  #openLabWithReports(): { readonly lab: AnyLab; readonly reports: RoundState } | null {
    const activity = this.#activity;
    const lab = this.#labs.get(activity.lab ?? '');
    if (lab === undefined) return null;
    const roundKey = `${activity.number} ${activity.groups.length}`;
    if (this.#roundReports?.roundKey !== roundKey) {
      const state = new RoundState(lab, activity);
      for (const event of this.#room.observer.collector.recentEvents.since(0, Infinity).events) state.add(event);
      this.#roundReports = { roundKey, state };
    }
    for (const id of activity.gone) this.#roundReports.state.leave(id);
    return { lab, reports: this.#roundReports.state };
  }

  async #loadLabAndRequest(command: LeadCommand): Promise<void> {
    await this.loadOpenLab();
    const { simulatedSettled } = await this.#request(command);
    // Only a command that closed the lab waits for simulated students. A round waits for those that it needs by itself.
    if (this.#activity.lab === null) await simulatedSettled;
  }

  #request(command: LeadCommand): Promise<CommandReply> {
    return new Promise((resolve, reject) => {
      const request = ++this.#lastRequestId;
      this.#pendingRequests.set(request, { resolve, reject });
      this.#dispatch({ type: 'command', request, command });
    });
  }

  #tick(): void {
    this.#cancelTick = this.#timers.after(TICK_MS, () => this.#tick());
    this.#dispatch({ type: 'time', now: this.#timers.now() });
  }

  /** Gives the lead an event. The room's state and the nodes' presence go first, so it never acts on stale data. */
  #dispatch(event: LeadEvent): void {
    const { choices } = this.#room.observer.roomState;
    const events: LeadEvent[] = [
      { type: 'room', choices, openLab: this.#openLabWithReports() },
      { type: 'presence', presence: classPresence(this.#room) },
      event,
    ];
    const effects = events.flatMap((each) => {
      const transition = update(this.#state, each);
      this.#state = transition.state;
      return transition.effects;
    });
    this.#record(this.#activity);
    this.#carryOut(effects);
    if (event.type === 'written') this.#onChange();
  }

  #carryOut(effects: readonly LeadEffect[]): void {
    const { commands, simulatedStudents } = this.#room;
    let simulatedSettled: Promise<unknown> = Promise.resolve();
    for (const effect of effects)
      switch (effect.type) {
        // Changes the activity in the room's state.
        case 'write':
          void commands
            .advanceActivity(effect.activity, effect.boardEdition)
            .then((refusal) => this.#dispatch({ type: 'written', refusal }));
          break;
        // Tells a node to do something for the lab's script, such as to crash.
        case 'order':
          void commands
            .sendLabOrder(effect.order)
            .then((refusal) => this.#dispatch({ type: 'ordered', key: effect.key, refusal }));
          break;
        case 'simulate':
          simulatedSettled = simulatedStudents.set({ count: effect.count });
          // A failure needs no handling: the next `presence` event tells the lead that nobody is joining any more.
          simulatedSettled.catch(() => {});
          break;
        case 'conclude':
          void this.#conclude(effect.isEarly)
            .catch((error: unknown) => void reportError(error))
            .then((outcome = null) => this.#dispatch({ type: 'concluded', round: effect.round, outcome }));
          break;
        // The class now sees the result.
        case 'shown':
          this.#whatIfCheck = this.#enableWhatIf(effect.round).catch(reportError);
          break;
        case 'reply': {
          const { resolve, reject } = this.#pendingRequests.get(effect.request)!;
          this.#pendingRequests.delete(effect.request);
          if (effect.problem === null) resolve({ simulatedSettled });
          else reject(new Error(effect.problem));
        }
      }
  }

  /** Works out the result of the current round. Null if the round has been replaced meanwhile, or has no groups. */
  async #conclude(isEarly: boolean): Promise<RoundOutcome | null> {
    const { number } = this.#activity;
    if (!isEarly) await this.#waitForLastReports();
    const [activity, openLab] = [this.#activity, this.#openLabWithReports()];
    const groups = openLab?.reports.groups() ?? [];
    if (openLab === null || activity.number !== number || !hasGroups(groups)) return null;
    const { lab } = openLab;
    const { outcome, typicalGroups } = await endRound({
      lab,
      activity,
      groups,
      trace: this.#room.observer.collector.traceIndex,
      rules: this.#ruleHistory.applied,
      nameOf: this.#nameLookup(),
      // Without a projector, one person is learning alone, and the result is about that person's node.
      learner: this.#room.hasProjector ? undefined : this.#room.observer.nodes().find((node) => !node.isSimulated)?.id,
      timelineOfRun: async (run) =>
        (await import('../../loading/simulator.ts')).timelineOfRun(activity.settings as object as Assumptions, run),
      onError: (error) => reportError(error),
    });
    // The simulator only knows the lab's own protocol, so it can't repeat a round in which a student's code ran.
    const isRepeatable = typicalGroups.length > 0 && groups.flat().every(({ ownCode }) => ownCode === null);
    const round = { ...activity, groups: typicalGroups.map(([{ group }]) => group) };
    this.#repeatableRound = isRepeatable ? { lab, round } : null;
    return outcome;
  }

  /** Waits for every event that a known one depends on, from the players that can still send them. */
  async #waitForLastReports(): Promise<void> {
    const { collector } = this.#room.observer;
    const frontier = collector.causalFrontier();
    const deadline = this.#timers.now() + LAST_REPORTS_TIMEOUT_MS;
    const senders = () => this.#activity.groups.flat().filter((id) => !this.#state.attendance.absentSince.has(id));
    while (!collector.hasReceived(frontier, senders()) && this.#timers.now() < deadline)
      await new Promise<void>((resolve) => this.#timers.after(TICK_MS, resolve));
  }

  /** Lets ‘What if?’ use the class's own round, but only if a repeat in the simulator has the same outcome. */
  async #enableWhatIf(roundNumber: number): Promise<void> {
    if (this.#repeatableRound?.round.number !== roundNumber) return;
    const { lab, round } = this.#repeatableRound;
    const recorded = extractRound(lab, round, this.#room.observer.collector.traceIndex, trueTime(), this.#nameLookup());
    if (recorded === null || JSON.stringify(recorded).length > MAX_RECORDED_LENGTH) return;
    // The server may be away, or go at any moment. That's no error: ‘What if?’ then takes a simulated round.
    const simulator = await import('../../loading/simulator.ts').catch(() => null);
    if (await simulator?.canRepeat(lab.name, recorded))
      // 'offer' adds the recording to the round's result, which takes it to the students.
      await this.#request({ do: 'offer', round: roundNumber, recorded: recorded as unknown as Json }).catch(() => {});
  }

  #nameLookup(): (id: NodeId) => string {
    const names = new Map(this.#room.observer.nodes().map(({ id, name }) => [id, name]));
    return (id) => names.get(id) ?? '';
  }

  /**
   * Records each change of the activity: its link faults for the time diagram, its state for the recording, and its
   * result for the summary of the lesson. Every teacher's page does so, whichever of them made the change.
   */
  #record(activity: Activity): void {
    const { observer } = this.#room;
    const { number, phase, links, turn } = activity;
    if (phase === 'play' && this.#ruleHistory.round !== number) this.#ruleHistory = { round: number, applied: [] };
    if (phase === 'play' && this.#ruleHistory.applied.at(-1)?.links !== links) {
      this.#ruleHistory.applied.push({ at: trueTime(), links });
      observer.collector.traceIndex.setLabLatencies(links);
    }
    const lab = this.#labs.get(activity.lab ?? '');
    if (turn === this.#lastRecordedTurn || (activity.lab !== null && lab === undefined)) return;
    this.#lastRecordedTurn = turn;
    const simulatedIds = observer.nodes().flatMap(({ id, isSimulated }) => (isSimulated ? id : []));
    observer.recording?.addActivity({ activity, simulatedIds } satisfies ActivityAnnotation);
    if (lab === undefined || phase !== 'result' || this.#playedRounds.has(number)) return;
    this.#playedRounds.add(playedRound(this.view()!, lab, trueTime()));
    this.#onChange();
  }
}
