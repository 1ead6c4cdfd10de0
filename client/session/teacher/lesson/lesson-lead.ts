import type { Tick } from '#src/clocks/vector-clock.ts';
import { type AnyLab, startingSettings, sumOf, textOf } from '#src/lab-kit/lab.ts';
import { linksOf, nextMove, ordersOf, scriptOf } from '#src/lab-kit/director.ts';
import {
  groupsOf,
  groupSizes,
  isSameQuestion,
  newRound,
  RoundState,
  smallestGroup,
  teamSize,
} from '#src/lab-kit/round.ts';
import type { Assumptions } from '#src/lab-kit/system-models.ts';
import { ownQuestion, verdictOf } from '#src/plans/own-question.ts';
import type { QuestionStep } from '#src/plans/plan.ts';
import { MAX_RECORDED } from '#src/room/lesson/lesson-schema.ts';
import { type Lesson, NO_LESSON, NOT_PLAYED, type SharedCode, type Solution } from '#src/room/lesson/lesson.ts';
import type { NodeOrder } from '#src/network/node-condition.ts';
import { shuffled } from '#src/runtime/shuffled.ts';
import { inRing } from '#src/services/membership/overlay.ts';
import { type RecordedRound, recordedRound } from '#src/simulator/rounds/recorded-round.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import type { Json, Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import { randomUnit } from '../../../platform/random.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import { Absences } from './absences.ts';
import { MAX_CLASSMATES } from '../../classmates/settings.ts';
import type { AppliedRules } from '#src/lab-kit/story.ts';
import { countsOf, leadView, playedRound, variantOf } from './lead-view.ts';
import type { Observer } from '../observer.ts';
import { endRound, hasGroups } from './round-end.ts';
import { SharedLesson } from './shared-lesson.ts';
import type { LessonNote } from '../../replay/replayed-lesson.ts';
import type { TeacherLessonView } from './lesson-view.ts';
import type { PlayedRound } from './played-round.ts';
import { fetchLab } from '../../guarded-lab.ts';

const POLL_EVERY_MS: Milliseconds = 200;

/** How long to wait for the nodes' last reports of a round before the result is shown without them. */
const LAST_REPORTS_TIMEOUT_MS: Milliseconds = 5_000;

/** How often to send an order to a node that isn't ready. The tries add up to ten seconds. */
const MAX_TRIES = 50;

/** Simulated students are linked after a few seconds, but take much longer on a busy machine. */
const CLASSMATES_TIMEOUT_MS: Milliseconds = 30_000;

/** How long a large class waits for its teams' links. After that, the round begins even if some are missing. */
const TEAM_LINKS_TIMEOUT_MS: Milliseconds = 20_000;

/**
 * If a step's orders haven't been sent after this long, the teacher's page that began the step has probably been
 * reloaded, so another page sends them.
 */
const TAKE_OVER_MS: Milliseconds = 3_000;

/**
 * Simulated students fill a class up to this size: groups of three and four, and a majority even if a few nodes fail.
 */
const MIN_NODES = 7;

/** Leads a class through a lab. Its state is only in the room's state, so a reloaded page can continue. */
export class LessonLead {
  readonly #observer: Observer;
  readonly #changed: () => void;
  readonly #shared: SharedLesson;
  #lab: AnyLab | null = null;
  #notes: { readonly round: string; readonly notes: RoundState } | null = null;
  #isSendingOrders = false;
  /** The number of simulated students before a lab added more. Closing the lab restores it. */
  #classmatesBefore: number | null = null;
  /** Which reports must arrive before the result is shown. Null while the round is running. */
  #ending: {
    readonly round: number;
    readonly due: ReadonlyMap<NodeId, Tick>;
    readonly since: Milliseconds;
  } | null = null;
  /** Settled once it's known whether the simulator can repeat the last round. */
  #whatIfOffer: Promise<void> = Promise.resolve();
  readonly #absences = new Absences();
  /** When this page first saw that the current turn's orders hadn't been sent. */
  #overdue: { readonly turn: number; readonly since: Milliseconds } | null = null;
  #rules: AppliedRules[] = [];
  readonly #played: PlayedRounds;
  /** The last turn that has been recorded. */
  #lastRecordedTurn = -1;
  #timer: (() => void) | null = null;

  constructor(observer: Observer, changed: () => void) {
    this.#observer = observer;
    this.#changed = changed;
    this.#played = new PlayedRounds(observer.keepsRecords ? observer.room : null, trueTime());
    this.#shared = new SharedLesson(observer, () => {
      this.#recordTurn(this.#lesson);
      changed();
    });
    observer.onChange = () => void this.disturb();
    for (const event of observer.collector.recent.since(0, Infinity).events) this.#onEvent(event);
    observer.listen((event) => this.#onEvent(event));
    this.#schedulePoll();
  }

  stop(): void {
    this.#timer?.();
  }

  /** Resolves once the question is asked, and the simulated students that the lab needs are here. */
  async open(name: string, overrides: Lesson['settings'] = {}): Promise<void> {
    await this.#addClassmates(await this.#askLabQuestion(name, overrides)).catch((error: unknown) => {
      // Closing the lab sends simulated students away, even those who are still joining.
      if (this.#lesson.lab !== null) throw error;
    });
  }

  /** Like `open`, but resolves as soon as the question is asked. If simulated students can't join, playing says so. */
  async begin(name: string, overrides: Lesson['settings'] = {}): Promise<void> {
    this.#addClassmates(await this.#askLabQuestion(name, overrides)).catch(() => {});
  }

  /** @returns how many more nodes the lab needs */
  async #askLabQuestion(name: string, overrides: Lesson['settings']): Promise<number> {
    const lab = await fetchLab(name);
    if (lab === null || lab === ownQuestion) throw new Error(`unknown-lab: There is no lab ‘${name}’.`);
    for (const [setting, value] of Object.entries(overrides))
      if (!lab.settings[setting]?.of.includes(value))
        throw new Error(`bad-setting: ${name} has no setting ${setting}: ${JSON.stringify(value)}.`);
    this.#lab = lab;
    const settings = { ...startingSettings(lab), ...overrides };
    const here = this.#present();
    const all = Math.max(here.length, MIN_NODES, sumOf(lab.groups?.(settings) ?? []));
    await this.#shared.update(this.#questionFor(lab, settings, here, all));
    return all - here.length;
  }

  /** Asks a question of the teacher's own. It needs no players, so no simulated students join. */
  async ask({ question: ask, answers, right = [], why = '' }: QuestionStep): Promise<void> {
    const { turn, number } = this.#lesson;
    this.#lab = ownQuestion;
    await this.#shared.update({
      ...NO_LESSON,
      turn,
      number: number + 1,
      lab: ownQuestion.name,
      settings: { question: ask, answers },
      question: { title: ownQuestion.title, before: '', ask, answers },
      solution: { right, why },
    });
  }

  async #showSolution({ settings, answers }: Lesson, solution: Solution): Promise<void> {
    await this.#shared.update({
      phase: 'result',
      settings: { ...settings, ...solution },
      result: verdictOf(solution, answers ?? {}),
      outcome: solution.right[0] ?? null,
      story: solution.why || null,
    });
  }

  /** @param all how many nodes will play, once simulated students have joined those who are here */
  #questionFor(lab: AnyLab, settings: Lesson['settings'], here: readonly NodeId[], all: number) {
    const { turn, number } = this.#lesson;
    const isInTeams = this.#observer.network.choices.inTeams || this.#isLarge(all);
    const size = isInTeams && lab.groups === undefined ? Math.min(all, teamSize(all)) : all;
    const sizes = groupSizes(lab, settings, here.length, size);
    // Teams stay the same from lab to lab, so most of their links are still open.
    const teams = isInTeams ? groupsOf(sizes, inRing(here)) : [];
    const { setup: before, question: ask, answers } = lab.question(settings, size);
    const variant = variantOf(lab, settings);
    const title = variant === null ? lab.title : `${lab.title} · ${variant}`;
    const question = { title, before, ask, answers: answers.map(textOf) };
    return { ...NO_LESSON, turn, number: number + 1, lab: lab.name, settings, question, size, teams } satisfies Lesson;
  }

  /** Adds simulated students. It does nothing while the server is away, because nobody can join then. */
  async #addClassmates(count: number): Promise<void> {
    const { classmates, roomConnection } = this.#observer;
    const classmatesHere = classmates.settings.count;
    if (count <= 0 || !roomConnection.signaling.connected) return;
    this.#classmatesBefore ??= classmatesHere;
    await classmates.set({ count: Math.min(MAX_CLASSMATES, classmatesHere + count) });
  }

  #present(): NodeId[] {
    return this.#observer.nodes().flatMap(({ id, present }) => (present ? [id] : []));
  }

  /** Moves on to the next phase. After the result, it closes the lab. A round that can't end is played again. */
  async next(): Promise<void> {
    const lesson = this.#lesson;
    const lab = await this.#labOf(lesson);
    if (lab === null) throw new Error('no-lab: No lab is open.');
    if (lesson.phase === 'ask')
      await this.#shared.update({
        phase: 'answers',
        answers: countsOf(this.#roundStateOf(lab, lesson), lesson),
      });
    else if (lesson.phase === 'result') await this.close();
    else if (lesson.solution) await this.#showSolution(lesson, lesson.solution);
    else if (lesson.phase === 'answers' || !hasGroups(this.#roundStateOf(lab, lesson).groups()))
      await this.#play(lab, lesson);
    else await this.#end(lab);
  }

  async back(): Promise<void> {
    const lesson = this.#lesson;
    const lab = await this.#labOf(lesson);
    if (lab === null || lesson.phase === 'ask') return;
    if (lesson.phase !== 'answers') await this.#shared.update({ ...NOT_PLAYED, phase: 'answers' });
    else if (this.#hasOutgrownQuestion(lab, lesson)) await this.open(lab.name, lesson.settings);
    else await this.#shared.update({ phase: 'ask', answers: null });
  }

  /** Whether latecomers would have to watch, because the question names a smaller number. */
  #hasOutgrownQuestion(lab: AnyLab, { settings, size, teams }: Lesson): boolean {
    const here = this.#present().length;
    return teams.length === 0 && here > size && !isSameQuestion(lab, settings, here, size);
  }

  /** Lets nodes choose for their students, so that the class needn't wait for somebody who has put the phone away. */
  async chooseForThem(): Promise<void> {
    const lesson = this.#lesson;
    const lab = await this.#labOf(lesson);
    if (lab === null || lesson.phase !== 'play') return;
    const { open } = this.#roundStateOf(lab, lesson);
    await Promise.all(
      open.map(({ id, question }) => this.#observer.order({ do: 'decide', id, question, choice: null })),
    );
  }

  async playCodeOf(id: NodeId | null): Promise<void> {
    const lesson = this.#lesson;
    const lab = await this.#labOf(lesson);
    if (lab === null) throw new Error('no-lab: No lab is open.');
    const text = id && this.#roundStateOf(lab, lesson).of(id)?.ownCode;
    if (id !== null && !text) throw new Error('This student’s code hasn’t played in this round.');
    const by = this.#observer.nodes().find((node) => node.id === id)?.name ?? '';
    await this.#shared.update({ code: text ? { by, changed: JSON.parse(text) as SharedCode['changed'] } : null });
    await this.#play(lab, this.#lesson);
  }

  /** @param minNodes simulated students stay or join until the class has this many nodes. The next `close` sends them away */
  async close(minNodes = 0): Promise<void> {
    const { turn, number, lab } = this.#lesson;
    if (lab !== null) await this.#shared.update({ ...NO_LESSON, turn, number });
    const classmateCount = this.#observer.classmates.settings.count;
    const before = this.#classmatesBefore ?? classmateCount;
    const people = this.#observer.nodes().filter(({ present, isClassmate }) => present && !isClassmate);
    const wanted = Math.max(before, minNodes - people.length);
    this.#classmatesBefore = wanted > before ? before : null;
    if (wanted !== classmateCount) await this.#observer.classmates.set({ count: wanted });
  }

  /** The rounds that this class has played, as far as this page has seen them. */
  get rounds(): readonly PlayedRound[] {
    return this.#played.all;
  }

  /** Null if no lab is open, or if it's still loading. */
  view(): TeacherLessonView | null {
    const lesson = this.#lesson;
    const lab = this.#lab;
    if (lesson.lab === null) return null;
    if (lab?.name !== lesson.lab) {
      void this.#labOf(lesson).then(this.#changed);
      return null;
    }
    return this.#viewOf(lab, lesson);
  }

  #viewOf(lab: AnyLab, lesson: Lesson): TeacherLessonView {
    return leadView({
      lab,
      lesson,
      notes: this.#roundStateOf(lab, lesson),
      rounds: this.#played.all,
      nodes: this.#observer.nodes(),
      doClassmatesAnswer: this.#observer.classmates.settings.alive,
    });
  }

  #classmates(): NodeId[] {
    return this.#observer.nodes().flatMap(({ id, isClassmate }) => (isClassmate ? [id] : []));
  }

  get #lesson(): Lesson {
    return this.#shared.now;
  }

  async #play(lab: AnyLab, lesson: Lesson): Promise<void> {
    this.#ending = null;
    this.#rules = [];
    const isStillDue = isAt(lesson);
    const readyNodes = await this.#waitForPlayers(lab, lesson);
    if (!isStillDue(this.#lesson)) return;
    const sizes = sizesFor(lab, lesson, readyNodes.length);
    if (sizes.length === 0) return this.#askAgain(lab, lesson, readyNodes);
    const groups = groupsOf(sizes, this.#playersOf(readyNodes, sumOf(sizes)), lesson.teams);
    if (this.#isLarge(readyNodes.length)) await this.#linkTeams(groups, isStillDue);
    // Each round begins on an empty board. Without the server, it adds to the old one.
    const boardEdition = this.#observer.network.choices.boardEdition + 1;
    if (lab.uses?.board && this.#observer.roomConnection.signaling.connected)
      await this.#observer.changeNetwork({ do: 'choose', choices: { boardEdition } });
    // A round that's played again gets a new number.
    const number = lesson.number + 1;
    const inOrder = groups.map((group) => shuffled(group, randomUnit));
    const { secrets } = newRound(lab, number, lesson.settings, inOrder, randomUnit);
    const round = { number, settings: lesson.settings, groups: inOrder, gone: [], secrets };
    // In the same change as the groups, so the rules apply from the first message.
    const links = linksOf(lab, new RoundState(lab, round).groups(), lesson.settings);
    await this.#shared.update({ ...NOT_PLAYED, ...round, phase: 'play', links }, isStillDue);
  }

  /** Whether a class of this size has a partial mesh, in which not every pair of nodes is linked. */
  #isLarge(nodes: number): boolean {
    return nodes > this.#observer.network.choices.fullMeshUpTo;
  }

  async #linkTeams(teams: Lesson['teams'], isStillDue: (now: Lesson) => boolean): Promise<void> {
    await this.#shared.update({ teams }, isStillDue);
    await this.#waitUntil(() => this.#observer.areLinked(teams), TEAM_LINKS_TIMEOUT_MS);
  }

  /** Waits for the nodes that are on their way, and returns those that can play. */
  async #waitForPlayers(lab: AnyLab, lesson: Lesson): Promise<readonly NodeId[]> {
    const observer = this.#observer;
    const joined = () =>
      observer.nodes().flatMap(({ id, present, state }) => (present && state === 'joined' ? id : []));
    const haveArrived = () => !observer.areClassmatesArriving;
    await this.#waitUntil(haveArrived, CLASSMATES_TIMEOUT_MS);
    // Simulated students take the places of those who have left, so that the question stays true.
    if (isAt(lesson)(this.#lesson) && sizesFor(lab, lesson, joined().length).length === 0) {
      // If the room rejects them, too few are ready, and the teacher is told that.
      this.#addClassmates(lesson.size - joined().length).catch(() => {});
      await this.#waitUntil(haveArrived, CLASSMATES_TIMEOUT_MS);
    }
    return joined();
  }

  /**
   * If too few nodes are ready for the question that was asked, asks the one for the class's real size, and says why.
   */
  async #askAgain(lab: AnyLab, lesson: Lesson, readyNodes: readonly NodeId[]): Promise<void> {
    if (lab.groups || readyNodes.length < smallestGroup(lab))
      throw new Error('too-few: Too few nodes are here to play.');
    const revised = this.#questionFor(lab, lesson.settings, readyNodes, readyNodes.length);
    const why = `Only ${readyNodes.length} of ${lesson.size} nodes are ready, so the question has changed.`;
    const question = { ...revised.question, before: `${why} ${revised.question.before}` };
    await this.#shared.update({ ...revised, question }, isAt(lesson));
  }

  /** Gives up after a while, or as soon as the lesson has moved on. */
  async #waitUntil(isDone: () => boolean, withinMs: Milliseconds): Promise<void> {
    const { timers } = this.#observer.roomConnection;
    const deadline = timers.now() + withinMs;
    const isStillDue = isAt(this.#lesson);
    while (!isDone() && isStillDue(this.#lesson) && timers.now() < deadline) await this.#sleep(POLL_EVERY_MS);
  }

  /** If not everybody fits into the groups, simulated students watch rather than real ones. */
  #playersOf(readyNodes: readonly NodeId[], count: number): readonly NodeId[] {
    const classmates = this.#classmates();
    const isSimulated = (id: NodeId) => +classmates.includes(id);
    const inOrder = shuffled(readyNodes, randomUnit).toSorted((a, b) => isSimulated(a) - isSimulated(b));
    return shuffled(inOrder.slice(0, count), randomUnit);
  }

  async #end(lab: AnyLab): Promise<void> {
    const lesson = this.#lesson;
    const groups = this.#roundStateOf(lab, lesson).groups();
    if (!hasGroups(groups)) return;
    const { shown, typical } = await endRound({
      lab,
      lesson,
      groups,
      trace: this.#observer.collector.traceIndex,
      rules: this.#rules,
      nameOf: this.#names(),
      storyOfRun: async (run) =>
        (await import('../../simulator/simulator.ts')).storyOfRun(lesson.settings as object as Assumptions, run),
    });
    // Another page may have been faster, or the teacher has closed the lab.
    const isShown = await this.#shared.update({ phase: 'result', links: [], ...shown }, isAt(lesson));
    // The simulator only knows the lab's own protocol.
    if (!isShown || typical.length === 0 || groups.flat().some(({ ownCode }) => ownCode !== null)) return;
    this.#whatIfOffer = this.#offerWhatIf(lab, { ...lesson, groups: typical.map(([{ group }]) => group) }).catch(
      reportError,
    );
  }

  async recorded(): Promise<RecordedRound | null> {
    await this.#whatIfOffer;
    return this.#lesson.recorded as RecordedRound | null;
  }

  /** Lets ‘What if?’ use this very round, but only if the simulator, repeating it unchanged, reaches the same outcome. */
  async #offerWhatIf(lab: AnyLab, round: Lesson): Promise<void> {
    const recorded = recordedRound(lab, round, this.#observer.collector.traceIndex, trueTime(), this.#names());
    if (recorded === null || JSON.stringify(recorded).length > MAX_RECORDED) return;
    const { canRepeat } = await import('../../simulator/simulator.ts');
    if (!(await canRepeat(lab.name, recorded))) return;
    await this.#shared.supplement(
      { recorded: recorded as unknown as Json },
      ({ number, phase }) => number === round.number && phase === 'result',
    );
  }

  #names(): (id: NodeId) => string {
    const names = new Map(this.#observer.nodes().map(({ id, name }) => [id, name]));
    return (id) => names.get(id) ?? '';
  }

  /**
   * Marks the round as disturbed, because the teacher has cut a link, paused a node or the like. The lab's own steps
   * don't count.
   */
  async disturb(): Promise<void> {
    while (this.#lesson.phase === 'play' && !this.#lesson.isDisturbed)
      await this.#shared.update({ isDisturbed: true }).catch(() => this.#sleep(POLL_EVERY_MS));
  }

  #sleep(ms: Milliseconds): Promise<void> {
    return new Promise((resolve) => this.#observer.roomConnection.timers.after(ms, resolve));
  }

  async #endSoon(lab: AnyLab, lesson: Lesson): Promise<void> {
    const { collector: watching, roomConnection } = this.#observer;
    const now = roomConnection.timers.now();
    const round = lesson.number;
    // Another of the teacher's pages may have ended the round that this one was waiting for.
    if (this.#ending?.round !== round) this.#ending = { round, due: watching.causalFrontier(), since: now };
    const { due, since } = this.#ending;
    if (!watching.hasReceived(due, lesson.groups.flat()) && now - since < LAST_REPORTS_TIMEOUT_MS) return;
    this.#ending = null;
    await this.#end(lab);
  }

  /** Runs on a timer, because a hidden page isn't drawn but still has to lead its class. */
  #schedulePoll(): void {
    const { timers } = this.#observer.roomConnection;
    this.#timer = timers.after(POLL_EVERY_MS, () => {
      this.#schedulePoll();
      const lesson = this.#lesson;
      const lab = this.#lab;
      this.#recordTurn(lesson);
      this.#watchRules(lesson);
      if (this.#shared.isChanging || lesson.phase !== 'play' || lab?.name !== lesson.lab) return;
      // Another of the teacher's pages may be faster. Then this one continues from there.
      void this.#advanceScript(lab!, lesson).catch(() => {});
    });
  }

  /** Notes when the lab's link rules change. The times are approximate: the story takes exact ones from messages. */
  #watchRules({ phase, links }: Lesson): void {
    if (phase !== 'play') this.#rules = [];
    else if (this.#rules.at(-1)?.links !== links) {
      this.#rules.push({ at: trueTime(), links });
      this.#observer.collector.traceIndex.playUnder(links);
    }
  }

  /** Every teacher's page stores the round: for the recording, and for the summary of the lesson. */
  #recordTurn(lesson: Lesson): void {
    const lab = this.#lab;
    if (lesson.turn === this.#lastRecordedTurn || (lesson.lab !== null && lab?.name !== lesson.lab)) return;
    this.#lastRecordedTurn = lesson.turn;
    const note: LessonNote = { lesson, classmates: this.#classmates() };
    this.#observer.recording?.lesson(note);
    if (lab === null || lesson.phase !== 'result' || this.#played.has(lesson.number)) return;
    this.#played.add(playedRound(this.#viewOf(lab, lesson), lab, trueTime()));
    this.#changed();
  }

  /**
   * Runs the lab's script. The room's state records when a step begins and when its orders are sent, so that no other
   * teacher's page repeats it.
   */
  async #advanceScript(lab: AnyLab, lesson: Lesson): Promise<void> {
    const notes = this.#roundStateOf(lab, lesson);
    const nodes = this.#observer.nodes();
    const { timers, signaling } = this.#observer.roomConnection;
    const gone = this.#absences.gone(lesson.groups.flat(), nodes, signaling.connected, timers.now());
    for (const id of gone) notes.leave(id);
    const { progress, orders, isOver } = nextMove(lab, lesson.settings, lesson, notes);
    if (isOver) await this.#endSoon(lab, lesson);
    else if (progress !== lesson) {
      const changes = { ...progress, ...(progress.step > lesson.step && { hasActed: orders.length === 0 }) };
      if (await this.#shared.supplement(changes, ({ turn }) => turn === lesson.turn)) await this.#sendOrders(orders);
    } else if (!lesson.hasActed && !this.#isSendingOrders && this.#isOverdue(lesson, timers.now()))
      await this.#sendOrders(ordersOf(scriptOf(lab, lesson.settings)[lesson.step]!, notes.groups()));
  }

  #isOverdue({ turn }: Lesson, now: Milliseconds): boolean {
    if (this.#overdue?.turn !== turn) this.#overdue = { turn, since: now };
    return now - this.#overdue.since > TAKE_OVER_MS;
  }

  async #sendOrders(orders: readonly NodeOrder[]): Promise<void> {
    if (orders.length === 0) return;
    const { number, step } = this.#lesson;
    this.#isSendingOrders = true;
    try {
      await Promise.all(orders.map((act) => this.#sendOrder(act)));
    } finally {
      this.#isSendingOrders = false;
    }
    const isStill = (now: Lesson) => now.number === number && now.step === step && !now.hasActed;
    // This page may be changing something else at the moment.
    while (isStill(this.#lesson) && this.#lesson.phase === 'play')
      await this.#shared.supplement({ hasActed: true }, isStill).catch(() => this.#sleep(POLL_EVERY_MS));
  }

  /** Retries, because the node's page may still be loading, or may not know the round yet. */
  async #sendOrder(act: NodeOrder): Promise<void> {
    for (let tries = 0; tries < MAX_TRIES && this.#lesson.phase === 'play'; tries++) {
      const refusal = await this.#observer.order(act);
      // While the server is away, no reply arrives. Only a decision can be retried: a node mustn't crash twice.
      if (refusal === null || (refusal.code === 'closing' && act.do !== 'decide')) return;
      await this.#sleep(POLL_EVERY_MS);
    }
  }

  /**
   * What the nodes have reported in this round. It includes earlier events, because this page may have been reloaded.
   */
  #roundStateOf(lab: AnyLab, lesson: Lesson): RoundState {
    const round = `${lesson.number} ${lesson.groups.length}`;
    if (this.#notes?.round !== round) {
      const notes = new RoundState(lab, lesson);
      for (const event of this.#observer.collector.recent.since(0, Infinity).events) notes.add(event);
      this.#notes = { round, notes };
    }
    return this.#notes.notes;
  }

  #onEvent(event: TraceEvent): void {
    this.#notes?.notes.add(event);
  }

  async #labOf({ lab: name }: Lesson): Promise<AnyLab | null> {
    if (name === null) return null;
    if (this.#lab?.name !== name) this.#lab = await fetchLab(name);
    return this.#lab;
  }
}

/** Whether a lesson is still in the same phase of the same round. Its turn also changes with every step. */
const isAt =
  ({ number, phase }: Lesson) =>
  (now: Lesson): boolean =>
    now.number === number && now.phase === phase;

/** The groups that this many nodes form. If the question names a number, each group has exactly that size. */
function sizesFor(lab: AnyLab, { settings, size, teams }: Lesson, nodes: number): readonly number[] {
  if (nodes < smallestGroup(lab)) return [];
  const isOneGroup = teams.length === 0 && isSameQuestion(lab, settings, nodes, size);
  return groupSizes(lab, settings, nodes, isOneGroup ? nodes : size);
}

/** A class's rounds, stored on the teacher's device. They outlive the page and the server. */

const KEY = 'netsplit.rounds.';

/** More than a class plays in a week. Each takes about 2 kB. */
const MAX_ROUNDS = 200;

/** A room's rounds are deleted this long after its last one. */
const KEPT_MS: Milliseconds = 30 * 24 * 3_600_000;

class PlayedRounds {
  /** Oldest first. */
  all: readonly PlayedRound[];
  readonly #key: string | null;

  /** Without a room, nothing is stored. */
  constructor(room: RoomCode | null, now: Milliseconds) {
    this.#key = room && KEY + room;
    this.all = this.#key === null ? [] : read(this.#key);
    for (const key of Object.keys(localStorage))
      if (key.startsWith(KEY) && now - (read(key).at(-1)?.at ?? 0) > KEPT_MS) localStorage.removeItem(key);
  }

  has(round: number): boolean {
    return this.all.some((each) => each.round === round);
  }

  add(played: PlayedRound): void {
    this.all = [...this.all, played].slice(-MAX_ROUNDS);
    try {
      if (this.#key !== null) localStorage.setItem(this.#key, JSON.stringify(this.all));
    } catch {
      // The storage is full, so this round is lost when the page closes.
    }
  }
}

function read(key: string): readonly PlayedRound[] {
  try {
    return JSON.parse(localStorage.getItem(key) ?? '[]') as PlayedRound[];
  } catch {
    return [];
  }
}
