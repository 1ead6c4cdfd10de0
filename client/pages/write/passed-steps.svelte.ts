import { isDone, markDone } from '../../platform/storage/progress.ts';

/** The steps of a programming project whose tests have ever passed in this browser. They're counted from 1. */
export class PassedSteps {
  readonly #project: string;
  readonly #stepCount: number;
  #passedSteps = $state.raw<readonly number[]>([]);

  constructor(project: string, stepCount: number) {
    this.#project = project;
    this.#stepCount = stepCount;
    this.#passedSteps = this.#allSteps.filter((step) => isDone(`project:${project}.${step}`));
  }

  has(step: number): boolean {
    return this.#passedSteps.includes(step);
  }

  add(step: number): void {
    markDone(`project:${this.#project}.${step}`);
    if (!this.has(step)) this.#passedSteps = [...this.#passedSteps, step];
  }

  /** The first step that has never passed. If all have, the last step. */
  get nextStep(): number {
    return this.#allSteps.find((step) => !this.has(step)) ?? this.#stepCount;
  }

  get #allSteps(): readonly number[] {
    return Array.from({ length: this.#stepCount }, (_, index) => index + 1);
  }
}
