import { isDone, markDone } from '../../platform/storage/progress.ts';

/** The steps of a project that have ever passed in this browser, with whatever code. They're counted from 1. */
export class PassedSteps {
  readonly #project: string;
  readonly #count: number;
  #passed = $state.raw<readonly number[]>([]);

  constructor(project: string, count: number) {
    this.#project = project;
    this.#count = count;
    this.#passed = this.#all.filter((step) => isDone(`project:${project}.${step}`));
  }

  has(step: number): boolean {
    return this.#passed.includes(step);
  }

  add(step: number): void {
    markDone(`project:${this.#project}.${step}`);
    if (!this.has(step)) this.#passed = [...this.#passed, step];
  }

  /** The first step that has never passed, or else the last one. */
  get next(): number {
    return this.#all.find((step) => !this.has(step)) ?? this.#count;
  }

  get #all(): readonly number[] {
    return Array.from({ length: this.#count }, (_, index) => index + 1);
  }
}
