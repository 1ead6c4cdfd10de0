import { DEFAULT_TASK, nextLabel } from '#src/board-scene/steps.ts';
import { checkedPlan, PlanProblem } from '#src/plans/check.ts';
import { kindOf, type PlanStep, titleOf } from '#src/plans/plan.ts';
import type { Exercise, SomeChoices } from '#src/room/choices.ts';
import type { NetworkChange } from '#src/room/room-state.ts';
import type { Lesson } from '#src/room/lesson/lesson.ts';
import type { PlanView } from './plan-view.ts';
import { LessonLead } from '../lesson/lesson-lead.ts';
import { nextInLab } from '../lesson/next-move.ts';
import { SceneLead } from '../scene/scene-lead.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { notBegun, TAUGHT_PLANS, type TaughtPlan } from './taught-plans.ts';
import { TaskQueue } from '../task-queue.ts';

type Lead = Pick<LessonLead, 'begin' | 'ask' | 'next' | 'back' | 'unfold' | 'close' | 'chooseForThem' | 'view'>;

/** Two on each side of a split. With fewer, simulated students join, so that a teacher can rehearse a plan alone. */
const MIN_NODES_FOR_FREE_PLAY = 4;

/** What ‘Next’ will do. */
type Move = NonNullable<PlanView['next']> & { readonly make: () => Promise<void> };

/**
 * Takes a class through a plan, by pressing the buttons that the teacher would press. It only remembers the step, and reads
 * everything else from the room. So the teacher can step in at any time, even with another lab, and ‘Next’ still does the
 * sensible thing.
 */
export class PlanLead {
  readonly #room: TaughtRoom;
  readonly #lead: Lead;
  readonly #scene: SceneLead;
  readonly #changed: () => void;
  #taught: TaughtPlan | null;
  #isStored = true;
  /** Moves are made one after the other, because each depends on where the last has led. */
  readonly #moves = new TaskQueue();
  #movesInProgress = 0;
  #stopFollowing: (() => void) | undefined;

  constructor(room: TaughtRoom, lead: Lead, scene: SceneLead, changed: () => void) {
    this.#room = room;
    this.#lead = lead;
    this.#scene = scene;
    this.#changed = changed;
    this.#taught = room.keepsRecords ? TAUGHT_PLANS.load(room.code) : null;
  }

  /** Follows the teacher's other tabs, such as one on the laptop's own screen that shows the notes. */
  start(): void {
    if (this.#room.keepsRecords)
      this.#stopFollowing = TAUGHT_PLANS.follow(this.#room.code, (taught) => {
        this.#taught = taught;
        this.#changed();
      });
    if (this.#taught?.entering !== undefined) this.#finishEntering().catch(reportError);
  }

  /** The page was reloaded while it opened a step. Opening it again is right, however far the page had got. */
  #finishEntering(): Promise<void> {
    return this.#enqueueMove(async () => {
      await this.#room.observer.roomConnection.whenAdmitted;
      const taught = this.#taught;
      if (taught?.entering !== undefined) await this.#enter(taught, taught.entering);
    });
  }

  stop(): void {
    this.#stopFollowing?.();
  }

  get isTeaching(): boolean {
    return this.#taught !== null;
  }

  view(): PlanView | null {
    if (this.#taught === null) return null;
    const { plan, at } = this.#taught;
    const move = this.#nextMove(this.#taught);
    const next = move && { kind: move.kind, label: move.label };
    return { plan, at, next, isBusy: this.#movesInProgress > 0, isStored: this.#isStored };
  }

  /**
   * Chooses the plan to teach, which begins with `next`. An invalid plan leaves the current one, and null puts it away.
   */
  async use(input: unknown): Promise<void> {
    try {
      this.#remember(input === null ? null : notBegun(await checkedPlan(input)));
    } catch (error) {
      throw error instanceof PlanProblem ? new Error(`bad-plan: ${error.sentence}`) : error;
    }
  }

  /** Replaces the plan with a changed version of it, and stays at the same step if that's still there. */
  async revise(input: unknown): Promise<void> {
    const before = this.#taught;
    await this.use(input);
    const { plan } = this.#taught!;
    if (before === null || before.at < 0 || before.at >= before.plan.steps.length) return;
    const current = before.plan.steps[before.at]!;
    const isCurrent = (step: PlanStep) => titleOf(step) === titleOf(current) && kindOf(step) === kindOf(current);
    const distance = (index: number) => Math.abs(index - before.at);
    const [nearest] = plan.steps
      .flatMap((step, index) => (isCurrent(step) ? index : []))
      .sort((a, b) => distance(a) - distance(b));
    this.#remember({ ...before, plan, at: nearest ?? Math.min(before.at, plan.steps.length) - 1 });
  }

  /** Without a plan, it only moves the open lab or the board on. */
  next(): Promise<void> {
    const isOnBoard = this.#openLesson === null && this.#room.observer.network.choices.watching === 'board';
    if (this.#taught === null) return isOnBoard ? this.#scene.next() : this.#lead.next();
    return this.#enqueueMove(async (taught) => this.#nextMove(taught)?.make());
  }

  back(): Promise<void> {
    return this.#enqueueMove(async (taught) => {
      if (this.#lead.view()?.unfolding?.index) await this.#lead.unfold(-1);
      else if ((this.#openLesson?.phase ?? 'ask') !== 'ask') await this.#lead.back();
      else if ((this.#scene.shown?.step ?? 0) > 0) await this.#scene.back();
      else if (taught.at >= 0) await this.#enter(taught, taught.at - 1);
    });
  }

  goTo(index: number): Promise<void> {
    return this.#enqueueMove((taught) => this.#enter(taught, index));
  }

  #enqueueMove(move: (taught: TaughtPlan) => Promise<void>): Promise<void> {
    this.#movesInProgress += 1;
    this.#changed();
    return this.#moves.add(async () => {
      try {
        if (this.#taught) await move(this.#taught);
      } finally {
        this.#movesInProgress -= 1;
        this.#changed();
      }
    });
  }

  get #openLesson(): Lesson | null {
    const { lesson } = this.#room.observer.network.choices;
    return lesson?.lab ? lesson : null;
  }

  /** Null once the plan is over. */
  #nextMove(taught: TaughtPlan): Move | null {
    const { plan, at } = taught;
    const lesson = this.#openLesson;
    const withinStep = at < 0 ? null : lesson ? this.#moveInLab(lesson) : this.#moveOutsideLabs();
    if (withinStep !== null || at >= plan.steps.length) return withinStep;
    return { kind: 'step', label: announcementOf(plan.steps[at + 1]), make: () => this.#enter(taught, at + 1) };
  }

  #moveInLab({ phase, solution }: Lesson): Move | null {
    const lead = this.#lead;
    const move = nextInLab(phase, solution !== null, lead.view());
    return move && { ...move, make: () => (move.kind === 'stop waiting' ? lead.chooseForThem() : lead.next()) };
  }

  #moveOutsideLabs(): Move | null {
    const { exercise } = this.#room.observer.network.choices;
    if (exercise?.kind === 'example')
      return {
        kind: 'merge',
        label: 'Merge',
        make: () => this.#choose({ exercise: { ...exercise, kind: 'merged example' } }),
      };
    const label = this.#scene.shown && nextLabel(this.#scene.shown);
    return label === null ? null : { kind: 'scene', label, make: () => this.#scene.next() };
  }

  /**
   * Opens a step. If that fails, the plan stays where it was. Before the first step and after the last, nothing is
   * shown.
   */
  async #enter({ plan, at }: TaughtPlan, index: number): Promise<void> {
    // The intention is stored first, as in a write-ahead log, so that a reload can't leave the plan behind the class.
    this.#remember({ plan, at, entering: index });
    try {
      await this.#open(plan.steps[index], plan.steps[at], index < at);
    } catch (error) {
      // A reload also makes the step fail, by closing the socket. But then the page doesn't live to its next timer.
      await new Promise<void>((resolve) => this.#room.observer.roomConnection.timers.after(0, resolve));
      this.#remember({ plan, at });
      throw error;
    }
    this.#remember({ plan, at: index });
    // Clears the demonstration and the exercise. The lab hides them, but they would be back if the teacher closed it.
    const { watching, exercise } = this.#room.observer.network.choices;
    if (this.#openLesson && (watching || exercise)) await this.#choose({ watching: null, exercise: null });
  }

  async #open(step: PlanStep | undefined, left: PlanStep | undefined, isBack: boolean): Promise<void> {
    // A wall from free play would spoil the next lab.
    if (left && 'watch' in left) await this.#change({ do: 'heal' });
    if (step && 'lab' in step) await this.#lead.begin(step.lab, step.settings);
    else if (step && 'question' in step) await this.#lead.ask(step);
    else {
      const watched = step && 'watch' in step ? step : null;
      if (watched?.watch === 'board') await this.#scene.open({ task: watched.task ?? DEFAULT_TASK, repeats: !isBack });
      else await this.#choose({ watching: watched?.watch ?? null, exercise: exerciseOf(step) });
      await this.#lead.close(watched ? MIN_NODES_FOR_FREE_PLAY : 0);
    }
  }

  #choose(choices: SomeChoices): Promise<void> {
    return this.#change({ do: 'choose', choices });
  }

  async #change(change: NetworkChange): Promise<void> {
    const refusal = await this.#room.commands.changeNetwork(change);
    if (refusal) throw new Error(`${refusal.code}: ${refusal.message}`);
  }

  #remember(taught: TaughtPlan | null): void {
    this.#taught = taught;
    this.#isStored = !this.#room.keepsRecords || TAUGHT_PLANS.save(this.#room.code, taught);
    this.#changed();
  }
}

export interface Leads {
  readonly lesson: LessonLead;
  readonly scene: SceneLead;
  readonly plan: PlanLead;
}

export function startLeads(room: TaughtRoom, changed: () => void): Leads {
  const lesson = new LessonLead(room, changed);
  const scene = new SceneLead(room, changed, () => plan.isTeaching);
  const plan: PlanLead = new PlanLead(room, lesson, scene, changed);
  lesson.start();
  scene.start();
  plan.start();
  return { lesson, scene, plan };
}

/** The label of ‘Next’ for a step. The class may read it, so it gives no question away. */
function announcementOf(step: PlanStep | undefined): string {
  if (step === undefined) return 'Finish';
  if ('question' in step) return 'A question';
  return 'settings' in step ? `${titleOf(step)} (a variant)` : titleOf(step);
}

function exerciseOf(step: PlanStep | undefined): Exercise | null {
  if (step && 'puzzle' in step) return { kind: 'puzzle', name: step.puzzle };
  return step && 'example' in step ? { kind: 'example', name: step.example } : null;
}
