import { LABS } from '#src/course/contents.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { checkedPlan, MAX_STEPS, PlanProblem } from '#src/lesson/plan/check.ts';
import type { Plan, PlanStep, StepKind } from '#src/lesson/plan/plan.ts';
import { idFor, savedPlans, savePlan } from './saved-plans.ts';

interface Row {
  /** Stays with its step when the order changes. */
  readonly key: number;
  readonly step: PlanStep;
}

export const EMPTY_PLAN: Plan = { title: 'My lesson', steps: [] };

/** A plan while it's being edited. Each change is saved in the browser at once, even if the plan isn't complete yet. */
export class Draft {
  title = $state('');
  rows = $state.raw<readonly Row[]>([]);
  /** The step that was removed last, until something else is added or moved. */
  removed = $state.raw<{ readonly row: Row; readonly index: number } | null>(null);
  /** Why the plan can't be used yet. It's only looked for when somebody tries. */
  problem = $state.raw<PlanProblem | null>(null);
  storage = $state<'unchanged' | 'saved' | 'failed'>('unchanged');
  readonly plan: Plan = $derived({ title: this.title, steps: this.rows.map(({ step }) => step) });
  readonly isFull = $derived(this.rows.length >= MAX_STEPS);
  /** The id under which it's saved. A bundled plan is only saved at its first change, as a copy. */
  readonly id: string;
  #nextKey = 0;

  constructor(plan: Plan, id = idFor(plan)) {
    this.id = id;
    this.title = plan.title;
    this.rows = plan.steps.map((step) => this.#rowOf(step));
  }

  rename(title: string): void {
    this.title = title;
    this.#save();
  }

  add(kind: StepKind): void {
    this.#arrange([...this.rows, this.#rowOf(this.#suggestion(kind))]);
  }

  change(key: number, step: PlanStep): void {
    this.rows = this.rows.map((row) => (row.key === key ? { key, step } : row));
    this.#save();
  }

  move(from: number, to: number): void {
    this.#arrange(this.rows.toSpliced(from, 1).toSpliced(to, 0, this.rows[from]!));
  }

  remove(index: number): void {
    const row = this.rows[index]!;
    this.#arrange(this.rows.toSpliced(index, 1));
    this.removed = { row, index };
  }

  putBack(): void {
    if (this.removed) this.#arrange(this.rows.toSpliced(this.removed.index, 0, this.removed.row));
  }

  /** Null if the plan isn't complete. Then `problem` says why. */
  async checked(): Promise<Plan | null> {
    try {
      const plan = await checkedPlan(this.plan, CATALOGUE);
      // Saves the checked form too, which is what files and rooms get, so that `idFor` recognises it when it comes
      // back.
      if (savedPlans().some(({ id }) => id === this.id)) savePlan(this.id, plan);
      return plan;
    } catch (error) {
      this.problem = error instanceof PlanProblem ? error : new PlanProblem([], LABS_MISSING);
      return null;
    }
  }

  #rowOf(step: PlanStep): Row {
    return { key: (this.#nextKey += 1), step };
  }

  /** A new lab is the one that follows the plan's last lab in the course, and a new puzzle belongs to that last lab. */
  #suggestion(kind: StepKind): PlanStep {
    const lastLab = this.plan.steps.findLast((step) => 'lab' in step)?.lab;
    const puzzles = [...PUZZLES];
    switch (kind) {
      case 'lab':
        return { lab: LABS[(LABS.findIndex(({ name }) => name === lastLab) + 1) % LABS.length]!.name };
      case 'puzzle':
        return { puzzle: (puzzles.find(([, { lab }]) => lab === lastLab) ?? puzzles[0]!)[0] };
      case 'watch':
        return { watch: 'board' };
      case 'example':
        return { example: EXAMPLES[0]!.name };
      case 'question':
        return { question: '', answers: [] };
    }
  }

  #arrange(rows: readonly Row[]): void {
    this.rows = rows;
    this.removed = null;
    this.#save();
  }

  #save(): void {
    this.problem = null;
    this.storage = savePlan(this.id, this.plan) ? 'saved' : 'failed';
  }
}

const LABS_MISSING = 'The labs couldn’t be loaded to check their settings. Try again when the server is back.';
