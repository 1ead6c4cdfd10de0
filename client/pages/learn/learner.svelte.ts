import type { Plan, PlanStep } from '#src/lesson/plan/plan.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { pageNetwork } from '../../platform/in-page/this-page.ts';
import { markDone } from '../../platform/storage/progress.ts';
import { CLASS_SIZES } from '../../session/simulated/settings.ts';
import { tabDevice } from '../../session/connection/device.ts';
import type { NewRoom } from '../../session/connection/lobby.ts';
import { openConsole } from '../../session/student/console/console.ts';
import { StudentNode } from '../../session/student/student-node.ts';
import { moves } from '../../session/teacher/moves.ts';
import { TeacherSession } from '../../session/teacher/teacher.svelte.ts';
import { achievementOf, isStepDone } from './achievements.ts';
import { addressOf } from './address.ts';

/** After an answer, the round waits this long, so that a slip of the finger can be put right. */
const CHANGE_ANSWER_WITHIN_MS: Milliseconds = 1_500;

/**
 * A whole class in one page: the learner's node, simulated students, and a teacher whom nobody sees. That teacher presses
 * ‘Next’ by itself from the prediction to the result. Between steps, the learner does.
 */
export class Learner {
  readonly plan: Plan;
  readonly node: StudentNode;
  readonly teacher: TeacherSession;
  problem = $state<string | null>(null);
  /** The index of the current step. */
  readonly at: number = $derived.by(() => Math.max(this.#planView?.at ?? -1, this.#firstStep));
  readonly step: PlanStep = $derived.by(() => this.plan.steps[this.at]!);
  readonly hasBegun: boolean = $derived.by(() => (this.#planView?.at ?? -1) >= 0);
  /** What the plan would do next. Null while the class is arriving, or a move is being made. */
  readonly move = $derived.by(() =>
    this.hasBegun && !this.#planView!.isBusy ? moves(this.teacher.snapshot).next : null,
  );
  /** Stored progress isn't reactive, so this reads it again with each snapshot. */
  readonly isStepDone = $derived.by(() => (void this.teacher.snapshot, isStepDone(this.step)));
  readonly #firstStep: number;
  readonly #planView = $derived.by(() => this.teacher.snapshot.plan);

  constructor(plan: Plan, firstStep: number, { code, key }: NewRoom) {
    this.plan = plan;
    this.#firstStep = firstStep;
    this.node = new StudentNode(code, tabDevice(code, 'node', pageNetwork()));
    this.teacher = new TeacherSession(code, key, { keepsRecords: false, hasProjector: false });
  }

  /** Call it while a component is being set up, because it has effects. */
  start(): void {
    this.teacher.start();
    this.node.start();
    openConsole(this.node);

    const isInRoom = $derived(this.teacher.snapshot.nodes.length > 0);
    let wasInRoom = false;
    $effect(() => {
      if (isInRoom && !wasInRoom) void this.#begin();
      wasInRoom ||= isInRoom;
    });

    const nextKind = $derived(this.problem === null ? this.move?.kind : undefined);
    const prediction = $derived(this.teacher.snapshot.lesson?.answers.find(({ count }) => count > 0)?.text);
    $effect(() => {
      const hasPredicted = nextKind === 'answers' && prediction !== undefined;
      if (!hasPredicted && nextKind !== 'play') return;
      const timer = setTimeout(() => void this.next(), hasPredicted ? CHANGE_ANSWER_WITHIN_MS : 0);
      return () => clearTimeout(timer);
    });

    $effect(() => {
      const isOver = this.teacher.snapshot.lesson?.phase === 'result';
      if (isOver && nextKind === 'step' && !this.isStepDone) markDone(achievementOf(this.step));
    });

    $effect(() => history.replaceState(null, '', addressOf({ plan: this.plan, step: this.at })));
  }

  stop(): void {
    this.node.stop();
    this.teacher.stop();
  }

  async next(): Promise<void> {
    const isExample = 'example' in this.step;
    const { move } = this;
    if (move === null) return;
    if (move.kind !== 'step' && !isExample) return this.#showProblemOf(this.teacher.move('next', move));
    // Demonstrations and examples have no end of their own, so they're done when the learner moves on.
    if ('watch' in this.step || isExample) markDone(achievementOf(this.step));
    await this.skip();
  }

  /** After the last step, it goes to the overview of the plan. */
  async skip(): Promise<void> {
    if (this.at + 1 < this.plan.steps.length) await this.#showProblemOf(this.teacher.plan.goTo(this.at + 1));
    else location.hash = addressOf({ plan: this.plan, step: null });
  }

  /** Goes back to before the round, so that the plan plays it again. */
  async playAgain(): Promise<void> {
    await this.#showProblemOf(this.teacher.lesson.back());
  }

  async playVariant(lab: string, settings: Parameters<TeacherSession['lesson']['open']>[1]): Promise<void> {
    await this.#showProblemOf(this.teacher.lesson.open(lab, settings));
  }

  async #begin(): Promise<void> {
    const { teacher } = this;
    // They aren't alive, because every turn is the learner's.
    const classmates = teacher.classmates({ count: CLASS_SIZES.seminar });
    void teacher.change({ do: 'choose', choices: { studentsMayUnplug: true } });
    // A lab would add more simulated students if it didn't see these yet. Other steps needn't wait.
    if ('lab' in this.step || 'watch' in this.step) await classmates;
    await this.#showProblemOf(teacher.plan.use(this.plan));
    if (this.problem === null) await this.#showProblemOf(teacher.plan.goTo(this.#firstStep));
  }

  async #showProblemOf(done: Promise<string | null>): Promise<void> {
    this.problem = null;
    this.problem = await done;
  }
}
