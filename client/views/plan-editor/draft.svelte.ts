import { LABS } from '#src/course/contents.ts';
import { PUZZLES } from '#src/course/puzzles.ts';
import { EXAMPLES } from '#src/protocols/merge/comparison/examples.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { checkedPlan, MAX_ITEMS, PlanProblem } from '#src/lesson/plan/check.ts';
import type { Plan, Item, ItemKind } from '#src/lesson/plan/plan.ts';
import { existingOrNewIdFor, savedPlans, savePlan } from './saved-plans.ts';

interface DraftRow {
  /** Identifies the row in a keyed list. It stays with its item when the order changes. */
  readonly key: number;
  readonly item: Item;
}

export const EMPTY_PLAN: Plan = { title: 'My lesson', steps: [] };

/**
 * A lesson plan while it's being edited. Each change is saved in the browser at once, even if the plan isn't complete
 * yet. A plan lists its items under the key `steps`.
 */
export class PlanDraft {
  title = $state('');
  rows = $state.raw<readonly DraftRow[]>([]);
  /** The row that was removed last, which `undoRemove` restores. Null again once an item is added or moved. */
  lastRemoved = $state.raw<{ readonly row: DraftRow; readonly index: number } | null>(null);
  /** Why the plan can't be used yet. Only `validate` sets this, and any change clears it. */
  problem = $state.raw<PlanProblem | null>(null);
  saveStatus = $state<'unchanged' | 'saved' | 'failed'>('unchanged');
  readonly plan: Plan = $derived({ title: this.title, steps: this.rows.map(({ item }) => item) });
  readonly isFull = $derived(this.rows.length >= MAX_ITEMS);
  /** The id under which the browser stores the plan. A built-in plan gets stored, as a copy, once it's changed. */
  readonly id: string;
  #nextKey = 0;

  constructor(plan: Plan, id = existingOrNewIdFor(plan)) {
    this.id = id;
    this.title = plan.title;
    this.rows = plan.steps.map((item) => this.#newRow(item));
  }

  rename(title: string): void {
    this.title = title;
    this.#save();
  }

  add(kind: ItemKind): void {
    this.#setRows([...this.rows, this.#newRow(this.#newItem(kind))]);
  }

  replaceItem(key: number, item: Item): void {
    this.rows = this.rows.map((row) => (row.key === key ? { key, item } : row));
    this.#save();
  }

  move(from: number, to: number): void {
    this.#setRows(this.rows.toSpliced(from, 1).toSpliced(to, 0, this.rows[from]!));
  }

  remove(index: number): void {
    const row = this.rows[index]!;
    this.#setRows(this.rows.toSpliced(index, 1));
    this.lastRemoved = { row, index };
  }

  undoRemove(): void {
    if (this.lastRemoved) this.#setRows(this.rows.toSpliced(this.lastRemoved.index, 0, this.lastRemoved.row));
  }

  /** The plan in its validated form. Null if it isn't complete, and then `problem` says why. */
  async validate(): Promise<Plan | null> {
    try {
      const plan = await checkedPlan(this.plan, CATALOGUE);
      // Validating normalises the plan, and that form is what gets exported or taught. It's stored too, so that opening
      // an exported plan finds an equal stored one, and makes no second copy.
      if (savedPlans().some(({ id }) => id === this.id)) savePlan(this.id, plan);
      return plan;
    } catch (error) {
      this.problem = error instanceof PlanProblem ? error : new PlanProblem(/* path */ [], LABS_NOT_LOADED_TEXT);
      return null;
    }
  }

  #newRow(item: Item): DraftRow {
    return { key: (this.#nextKey += 1), item };
  }

  /**
   * What a new item begins as. A new lab is the course's next after the plan's last lab, and a new puzzle is about that
   * last lab, if the lab has a puzzle.
   */
  #newItem(kind: ItemKind): Item {
    const lastLab = this.plan.steps.findLast((item) => 'lab' in item)?.lab;
    const puzzles = [...PUZZLES];
    switch (kind) {
      case 'lab':
        return { lab: LABS[(LABS.findIndex(({ name }) => name === lastLab) + 1) % LABS.length]!.name };
      case 'puzzle':
        return { puzzle: (puzzles.find(([, { lab }]) => lab === lastLab) ?? puzzles[0]!)[0] };
      case 'watch':
        return { watch: 'gossip' };
      case 'example':
        return { example: EXAMPLES[0]!.name };
      case 'question':
        return { question: '', answers: [] };
    }
  }

  #setRows(rows: readonly DraftRow[]): void {
    this.rows = rows;
    this.lastRemoved = null;
    this.#save();
  }

  #save(): void {
    this.problem = null;
    this.saveStatus = savePlan(this.id, this.plan) ? 'saved' : 'failed';
  }
}

const LABS_NOT_LOADED_TEXT = 'The labs couldn’t be loaded to check their settings. Try again when the server is back.';
