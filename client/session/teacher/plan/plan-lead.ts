import { DEFAULT_TASK } from '#src/lesson/board-scene/steps.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { checkedPlan, PlanProblem } from '#src/lesson/plan/check.ts';
import { kindOf, type PlanStep, titleOf } from '#src/lesson/plan/plan.ts';
import type { Exercise, SomeChoices } from '#src/room/choices.ts';
import type { NetworkChange } from '#src/room/room-state.ts';
import type { LessonLead } from '../lesson/lesson-lead.ts';
import type { SceneLead } from '../scene/scene-lead.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { notBegun, TAUGHT_PLANS, type TaughtPlan } from './taught-plans.ts';

type Lead = Pick<LessonLead, 'begin' | 'ask' | 'close'>;

/** Two on each side of a split. With fewer, simulated students join, so that a teacher can rehearse a plan alone. */
const MIN_NODES_FOR_FREE_PLAY = 4;

/**
 * Opens the steps of a plan, by pressing the buttons that the teacher would press. It only remembers the step. So the
 * teacher can step in at any time, even with another lab, and ‘Next’ still does the sensible thing.
 */
export class PlanLead {
  readonly #room: TaughtRoom;
  readonly #lead: Lead;
  readonly #scene: SceneLead;
  readonly #changed: () => void;
  #taught: TaughtPlan | null;
  #isStored = true;
  #hadOtherFormat: boolean;
  #stopFollowing: (() => void) | undefined;

  constructor(room: TaughtRoom, lead: Lead, scene: SceneLead, changed: () => void) {
    this.#room = room;
    this.#lead = lead;
    this.#scene = scene;
    this.#changed = changed;
    this.#taught = room.keepsRecords ? TAUGHT_PLANS.load(room.code) : null;
    this.#hadOtherFormat = room.keepsRecords && TAUGHT_PLANS.hasOtherFormat(room.code);
  }

  /** Follows the teacher's other tabs, such as one on the laptop's own screen that shows the notes. */
  start(): void {
    if (this.#room.keepsRecords)
      this.#stopFollowing = TAUGHT_PLANS.follow(this.#room.code, (taught) => {
        this.#taught = taught;
        this.#hadOtherFormat &&= taught === null;
        this.#changed();
      });
  }

  /** The page was reloaded while it opened a step. Opening it again is right, however far the page had got. */
  async finishEntering(): Promise<void> {
    await this.#room.observer.roomConnection.whenAdmitted;
    if (this.#taught?.entering !== undefined) await this.enter(this.#taught.entering);
  }

  stop(): void {
    this.#stopFollowing?.();
  }

  get taught(): TaughtPlan | null {
    return this.#taught;
  }

  /** A sentence if the stored plan can't be read, until another one replaces it. */
  get storageProblem(): string | null {
    return this.#hadOtherFormat
      ? 'Another version of Netsplit stored this room’s plan, so it can’t be continued. Choose the plan again.'
      : null;
  }

  /** False if a reload would lose the plan. */
  get isStored(): boolean {
    return this.#isStored;
  }

  /**
   * Chooses the plan to teach, which begins with ‘Next’. An invalid plan leaves the current one, and null puts it away.
   */
  async use(input: unknown): Promise<void> {
    try {
      this.#remember(input === null ? null : notBegun(await checkedPlan(input, CATALOGUE)));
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
    const isCurrent = (step: PlanStep) =>
      titleOf(step, CATALOGUE) === titleOf(current, CATALOGUE) && kindOf(step) === kindOf(current);
    const distance = (index: number) => Math.abs(index - before.at);
    const [nearest] = plan.steps
      .flatMap((step, index) => (isCurrent(step) ? index : []))
      .sort((a, b) => distance(a) - distance(b));
    this.#remember({ ...before, plan, at: nearest ?? Math.min(before.at, plan.steps.length) - 1 });
  }

  async mergeExample(): Promise<void> {
    const { exercise } = this.#room.observer.network.choices;
    if (exercise) await this.#choose({ exercise: { ...exercise, kind: 'merged example' } });
  }

  /**
   * Opens a step. If that fails, the plan stays where it was. Before the first step and after the last, nothing is
   * shown.
   */
  async enter(index: number): Promise<void> {
    if (this.#taught === null) return;
    const { plan, at } = this.#taught;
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
    const { lesson, watching, exercise } = this.#room.observer.network.choices;
    if (lesson?.lab && (watching || exercise)) await this.#choose({ watching: null, exercise: null });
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
    this.#hadOtherFormat = false;
    this.#isStored = !this.#room.keepsRecords || TAUGHT_PLANS.save(this.#room.code, taught);
    this.#changed();
  }
}

function exerciseOf(step: PlanStep | undefined): Exercise | null {
  if (step && 'puzzle' in step) return { kind: 'puzzle', name: step.puzzle };
  return step && 'example' in step ? { kind: 'example', name: step.example } : null;
}
