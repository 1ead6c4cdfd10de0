import { type AnyLab, startingSettings } from '#src/lesson/lab-kit/lab.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import type { AppliedRules } from '#src/lesson/lab-kit/story.ts';
import type { Assumptions } from '#src/lesson/lab-kit/system-models.ts';
import { step } from '#src/lesson/lead/lead.ts';
import { type Command, type Effect, type LeadEvent, type LeadState, newLead } from '#src/lesson/lead/state.ts';
import type { RequestId, RoundOutcome } from '#src/lesson/lead/state.ts';
import { ownQuestion } from '#src/lesson/plan/own-question.ts';
import type { QuestionStep } from '#src/lesson/plan/plan.ts';
import { MAX_RECORDED } from '#src/room/lesson/lesson-schema.ts';
import { type Lesson, NO_LESSON, type SharedCode } from '#src/room/lesson/lesson.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import { recordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { randomHex } from '../../../platform/random.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { fetchLab } from '../../loading/guarded-lab.ts';
import type { LessonNote } from '#src/lesson/observer/played-round.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { presenceIn } from './class-presence.ts';
import { leadView, playedRound } from '#src/lesson/observer/lead-view.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
import { PlayedRounds } from './played-rounds.ts';
import { ResultTeller } from './result-teller.ts';
import { endRound, hasGroups } from '#src/lesson/observer/round-end.ts';

/** A timer drives the lead, because a hidden page isn't drawn but still has to lead its class. */
const TICK_MS: Milliseconds = 200;

/** How long to wait for the nodes' last reports of a round before the result is shown without them. */
const LAST_REPORTS_TIMEOUT_MS: Milliseconds = 5_000;

/** The answer to a command. `simulated` settles once the simulated students that it called for have come or gone. */
interface Done {
  readonly simulated: Promise<unknown>;
}

/** Connects the lead in `src/lesson/lead/` to a real room: gives it events, and carries out its effects. It decides nothing. */
export class LessonLead {
  readonly #room: TaughtRoom;
  readonly #changed: () => void;
  readonly #played: PlayedRounds;
  readonly #teller: ResultTeller;
  #state: LeadState;
  readonly #labs = new Map<string, AnyLab>([[ownQuestion.name, ownQuestion]]);
  #reports: { readonly round: string; readonly state: RoundState } | null = null;
  readonly #requests = new Map<RequestId, { resolve(done: Done): void; reject(error: Error): void }>();
  #lastRequest: RequestId = 0;
  /** When the lab's link rules changed. The times are approximate: the story takes exact ones from messages. */
  #rules: { readonly round: number; readonly applied: AppliedRules[] } = { round: 0, applied: [] };
  /** The part of the last round that the simulator could repeat. */
  #repeatable: { readonly lab: AnyLab; readonly round: Lesson } | null = null;
  /** Settled once it's known whether the simulator can repeat it. */
  #whatIfOffer: Promise<unknown> = Promise.resolve();
  #lastRecordedTurn = -1;
  #cancelTick: Cancel | undefined;

  constructor(room: TaughtRoom, changed: () => void) {
    this.#room = room;
    this.#changed = changed;
    this.#played = new PlayedRounds(room.keepsRecords ? room.code : null, trueTime());
    this.#teller = new ResultTeller(room, changed);
    this.#state = newLead(randomHex(16), this.#timers.now());
  }

  start(): void {
    this.#room.commands.onChange = () => this.#dispatch({ type: 'disturbed' });
    this.#room.observer.listen((event) => this.#reports?.state.add(event));
    this.#teller.start();
    this.#tick();
  }

  stop(): void {
    this.#teller.stop();
    this.#cancelTick?.();
  }

  /** Resolves once the question is asked, and the simulated students that the lab needs are here. */
  async open(name: string, overrides: Lesson['settings'] = {}): Promise<void> {
    const { simulated } = await this.#open(name, overrides);
    await simulated.catch((error: unknown) => {
      // Closing the lab sends simulated students away, even those who are still joining.
      if (this.#lesson.lab !== null) throw error;
    });
  }

  /** Like `open`, but resolves as soon as the question is asked. If simulated students can't join, playing says so. */
  async begin(name: string, overrides: Lesson['settings'] = {}): Promise<void> {
    await this.#open(name, overrides);
  }

  async #open(name: string, overrides: Lesson['settings']): Promise<Done> {
    const lab = await this.#loadLab(name);
    if (lab === null || lab === ownQuestion) throw new Error(`unknown-lab: There is no lab ‘${name}’.`);
    for (const [setting, value] of Object.entries(overrides))
      if (!lab.settings[setting]?.of.includes(value))
        throw new Error(`bad-setting: ${name} has no setting ${setting}: ${JSON.stringify(value)}.`);
    return this.#request({ do: 'open', lab, settings: { ...startingSettings(lab), ...overrides } });
  }

  /** Asks a question of the teacher's own. It needs no players, so no simulated students join. */
  async ask(question: QuestionStep): Promise<void> {
    await this.#request({ do: 'ask', step: question });
  }

  /** Moves on to the next phase. A round that can't end is played again. */
  next(): Promise<void> {
    return this.#requestInLab({ do: 'next' });
  }

  /** Does nothing if the round has just ended by itself: `next` would then close the lab, and its result. */
  async endRound(): Promise<void> {
    if (this.#lesson.phase === 'play') await this.next();
  }

  /** Goes this many steps on or back within the result. */
  async unfold(by: number): Promise<void> {
    const view = this.view();
    if (view?.unfolding) await this.#teller.move(view, by);
  }

  /** Goes back to the phase before, from any step of a result. */
  back(): Promise<void> {
    return this.#requestInLab({ do: 'back' });
  }

  chooseForThem(): Promise<void> {
    return this.#requestInLab({ do: 'choose for them' });
  }

  async playCodeOf(id: NodeId | null): Promise<void> {
    const text = id && this.#openLab()?.reports.of(id)?.ownCode;
    if (id !== null && !text) throw new Error('This student’s code hasn’t played in this round.');
    const code = text ? { by: this.#names()(id), changed: JSON.parse(text) as SharedCode['changed'] } : null;
    await this.#requestInLab({ do: 'play code', code });
  }

  /** @param minNodes simulated students stay or join until the class has this many nodes. The next `close` sends them away */
  async close(minNodes = 0): Promise<void> {
    const { simulated } = await this.#request({ do: 'close', minNodes });
    await simulated;
  }

  async recorded(): Promise<Lesson['recorded']> {
    await this.#whatIfOffer;
    return this.#lesson.recorded;
  }

  /** A page that was reloaded, or that didn't open the lab itself, has to fetch it. */
  async loadOpenLab(): Promise<void> {
    const { lab } = this.#lesson;
    if (lab !== null) await this.#loadLab(lab);
  }

  /** The rounds that this class has played, as far as this page has seen them. */
  get rounds(): readonly PlayedRound[] {
    return this.#played.all;
  }

  get storageProblem(): string | null {
    return this.#played.problem;
  }

  /** Null if no lab is open, or if it's still loading. */
  view(): TeacherLessonView | null {
    const { observer, classmates } = this.#room;
    const open = this.#openLab();
    if (open === null) {
      // If the server is away, the next drawing tries again.
      if (this.#lesson.lab !== null) this.loadOpenLab().then(this.#changed, () => {});
      return null;
    }
    const view = leadView({
      lab: open.lab,
      lesson: this.#lesson,
      notes: open.reports,
      rounds: this.#played.all,
      nodes: observer.nodes(),
      formerNameOf: observer.formerNameOf,
      doClassmatesAnswer: classmates.settings.alive,
      lost: this.#state.setback?.lost ?? [],
    });
    const unfolds = view.phase === 'result' && open.lab !== ownQuestion && this.#room.hasProjector;
    return unfolds ? { ...view, unfolding: this.#teller.view(view) } : view;
  }

  get #lesson(): Lesson {
    return this.#room.observer.network.choices.lesson ?? NO_LESSON;
  }

  get #timers() {
    return this.#room.observer.roomConnection.timers;
  }

  async #loadLab(name: string): Promise<AnyLab | null> {
    const lab = this.#labs.get(name) ?? (await fetchLab(name));
    if (lab !== null) this.#labs.set(name, lab);
    return lab;
  }

  /** The reports include earlier events, because this page may have been reloaded. */
  #openLab(): { readonly lab: AnyLab; readonly reports: RoundState } | null {
    const lesson = this.#lesson;
    const lab = this.#labs.get(lesson.lab ?? '');
    if (lab === undefined) return null;
    const round = `${lesson.number} ${lesson.groups.length}`;
    if (this.#reports?.round !== round) {
      const state = new RoundState(lab, lesson);
      for (const event of this.#room.observer.collector.recent.since(0, Infinity).events) state.add(event);
      this.#reports = { round, state };
    }
    for (const id of lesson.gone) this.#reports.state.leave(id);
    return { lab, reports: this.#reports.state };
  }

  async #requestInLab(command: Command): Promise<void> {
    await this.loadOpenLab();
    const { simulated } = await this.#request(command);
    // Only closing is worth waiting for: a round waits for its own stand-ins.
    if (this.#lesson.lab === null) await simulated;
  }

  #request(command: Command): Promise<Done> {
    return new Promise((resolve, reject) => {
      const request = ++this.#lastRequest;
      this.#requests.set(request, { resolve, reject });
      this.#dispatch({ type: 'command', request, command });
    });
  }

  #tick(): void {
    this.#cancelTick = this.#timers.after(TICK_MS, () => this.#tick());
    this.#dispatch({ type: 'time', now: this.#timers.now() });
  }

  /** The lead first hears how things stand, so it never acts on an old picture. */
  #dispatch(event: LeadEvent): void {
    const { choices } = this.#room.observer.network;
    const events: LeadEvent[] = [
      { type: 'room', choices, open: this.#openLab() },
      { type: 'presence', presence: presenceIn(this.#room) },
      event,
    ];
    const effects = events.flatMap((each) => {
      const transition = step(this.#state, each);
      this.#state = transition.state;
      return transition.effects;
    });
    this.#record(this.#lesson);
    this.#carryOut(effects);
    if (event.type === 'written') this.#changed();
  }

  #carryOut(effects: readonly Effect[]): void {
    const { commands, classmates } = this.#room;
    let simulated: Promise<unknown> = Promise.resolve();
    for (const effect of effects)
      switch (effect.type) {
        case 'write':
          void commands
            .advanceLesson(effect.lesson, effect.boardEdition)
            .then((refusal) => this.#dispatch({ type: 'written', refusal }));
          break;
        case 'order':
          void commands
            .order(effect.order)
            .then((refusal) => this.#dispatch({ type: 'ordered', key: effect.key, refusal }));
          break;
        case 'simulate':
          simulated = classmates.set({ count: effect.count });
          // If they can't join, the lead sees that nobody is on the way any more.
          simulated.catch(() => {});
          break;
        case 'conclude':
          void this.#conclude(effect.isEarly)
            .catch((error: unknown) => void reportError(error))
            .then((outcome = null) => this.#dispatch({ type: 'concluded', round: effect.round, outcome }));
          break;
        case 'shown':
          this.#whatIfOffer = this.#offerWhatIf(effect.round).catch(reportError);
          break;
        case 'reply': {
          const { resolve, reject } = this.#requests.get(effect.request)!;
          this.#requests.delete(effect.request);
          if (effect.problem === null) resolve({ simulated });
          else reject(new Error(effect.problem));
        }
      }
  }

  async #conclude(isEarly: boolean): Promise<RoundOutcome | null> {
    const { number } = this.#lesson;
    if (!isEarly) await this.#waitForLastReports();
    const [lesson, open] = [this.#lesson, this.#openLab()];
    const groups = open?.reports.groups() ?? [];
    if (open === null || lesson.number !== number || !hasGroups(groups)) return null;
    const { lab } = open;
    const { shown, typical } = await endRound({
      lab,
      lesson,
      groups,
      trace: this.#room.observer.collector.traceIndex,
      rules: this.#rules.applied,
      nameOf: this.#names(),
      learner: this.#room.hasProjector ? undefined : this.#room.observer.nodes().find((node) => !node.isClassmate)?.id,
      storyOfRun: async (run) =>
        (await import('../../loading/simulator.ts')).storyOfRun(lesson.settings as object as Assumptions, run),
      onError: (error) => reportError(error),
    });
    // The simulator only knows the lab's own protocol.
    const isRepeatable = typical.length > 0 && groups.flat().every(({ ownCode }) => ownCode === null);
    const round = { ...lesson, groups: typical.map(([{ group }]) => group) };
    this.#repeatable = isRepeatable ? { lab, round } : null;
    return shown;
  }

  /** Waits for every event that a known one depends on, from the players that can still send them. */
  async #waitForLastReports(): Promise<void> {
    const { collector } = this.#room.observer;
    const due = collector.causalFrontier();
    const deadline = this.#timers.now() + LAST_REPORTS_TIMEOUT_MS;
    const senders = () => this.#lesson.groups.flat().filter((id) => !this.#state.attendance.absentSince.has(id));
    while (!collector.hasReceived(due, senders()) && this.#timers.now() < deadline)
      await new Promise<void>((resolve) => this.#timers.after(TICK_MS, resolve));
  }

  /** Lets ‘What if?’ use this very round, but only if the simulator, repeating it unchanged, reaches the same outcome. */
  async #offerWhatIf(number: number): Promise<void> {
    if (this.#repeatable?.round.number !== number) return;
    const { lab, round } = this.#repeatable;
    const recorded = recordedRound(lab, round, this.#room.observer.collector.traceIndex, trueTime(), this.#names());
    if (recorded === null || JSON.stringify(recorded).length > MAX_RECORDED) return;
    // The server may be away, or go at any moment. That's no error: ‘What if?’ then takes a simulated round.
    const simulator = await import('../../loading/simulator.ts').catch(() => null);
    if (await simulator?.canRepeat(lab.name, recorded))
      await this.#request({ do: 'offer', round: number, recorded: recorded as unknown as Json }).catch(() => {});
  }

  #names(): (id: NodeId) => string {
    const names = new Map(this.#room.observer.nodes().map(({ id, name }) => [id, name]));
    return (id) => names.get(id) ?? '';
  }

  /** Every teacher's page notes how the lesson goes: for the story, the recording, and the summary of the lesson. */
  #record(lesson: Lesson): void {
    const { observer } = this.#room;
    const { number, phase, links, turn } = lesson;
    if (phase === 'play' && this.#rules.round !== number) this.#rules = { round: number, applied: [] };
    if (phase === 'play' && this.#rules.applied.at(-1)?.links !== links) {
      this.#rules.applied.push({ at: trueTime(), links });
      observer.collector.traceIndex.playUnder(links);
    }
    const lab = this.#labs.get(lesson.lab ?? '');
    if (turn === this.#lastRecordedTurn || (lesson.lab !== null && lab === undefined)) return;
    this.#lastRecordedTurn = turn;
    const classmates = observer.nodes().flatMap(({ id, isClassmate }) => (isClassmate ? id : []));
    observer.recording?.lesson({ lesson, classmates } satisfies LessonNote);
    if (lab === undefined || phase !== 'result' || this.#played.has(number)) return;
    this.#played.add(playedRound(this.view()!, lab, trueTime()));
    this.#changed();
  }
}
