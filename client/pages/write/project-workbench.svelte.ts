import type { GenericSchema } from 'valibot';
import { loadOwnCode, saveOwnCode } from '../../sandbox/own-code.ts';
import { type CodeProblem, NO_ANSWER_TEXT } from '../../sandbox/requests.ts';
import { Sandbox } from '../../sandbox/sandbox.ts';
import { PassedSteps } from './passed-steps.svelte.ts';

interface Project {
  readonly name: string;
  /** The name of the project's one file, and the code that a student begins with. */
  readonly file: string;
  readonly starter: string;
  readonly stepCount: number;
}

/**
 * The state that the pages of both projects, ‘Build Raft’ and ‘Build a CRDT’, have: the student's code, and the latest
 * attempt to test it. A project has numbered steps, each of which passes or fails.
 */
export abstract class ProjectWorkbench {
  readonly project: Project;
  readonly stepsEverPassed: PassedSteps;
  code = $state('');
  /** The code that the results are about. Null before the first attempt. */
  triedCode = $state<string | null>(null);
  /** An error that stopped the whole file from running, or null. */
  problem = $state.raw<CodeProblem | null>(null);
  isTrying = $state(false);
  /** False if the browser couldn't store the code. */
  isSaved = $state(true);
  #sandbox = new Sandbox();
  #lastAttemptNumber = 0;

  constructor(project: Project) {
    this.project = project;
    this.stepsEverPassed = new PassedSteps(project.name, project.stepCount);
    this.code = loadOwnCode(project.name)?.changed[project.file] ?? project.starter;
  }

  /** How many steps the latest attempt has passed. */
  abstract get passedCount(): number;

  /** What went wrong in the first step that failed, for `netsplit.write` in the browser's console. */
  abstract get firstFailure(): { readonly step: number } | null;

  /** Tests the code in every step, as the button ‘Try it’ does. */
  abstract try(): Promise<void>;

  get isResultStale(): boolean {
    return this.triedCode !== null && this.triedCode !== this.code;
  }

  setCode(code: string): void {
    if (code === this.code) return;
    this.code = code;
    const { name, file } = this.project;
    // Labs' code is stored in the same format. `hadBug` and `isUsed` mean nothing for a project.
    this.isSaved = saveOwnCode(name, { changed: { [file]: code }, hadBug: false, isUsed: false });
  }

  removeSandboxes(): void {
    this.#sandbox.remove();
  }

  /**
   * Sends a request to the sandbox, and ends any earlier attempt. The sandbox reports on each step, and finally that
   * it's over, or the problem that stopped it.
   */
  protected async run<StepReport extends { readonly step: number }>(
    request: { readonly code: string },
    schema: GenericSchema,
    onStep: (report: StepReport) => void,
  ): Promise<void> {
    const attemptNumber = (this.#lastAttemptNumber += 1);
    // Code that runs out of memory kills the sandbox's iframe, so a sandbox that didn't answer is replaced.
    if (this.problem?.message === NO_ANSWER_TEXT) {
      this.#sandbox.remove();
      this.#sandbox = new Sandbox();
    }
    [this.problem, this.isTrying, this.triedCode] = [null, true, request.code];
    // The callback returns true once it wants no more reports.
    await this.#sandbox.run<StepReport | { readonly isOver: true }>(request, schema, (report) => {
      if (attemptNumber !== this.#lastAttemptNumber) return true;
      if ('step' in report) onStep(report);
      else if ('problem' in report) this.problem = report.problem;
      return !('step' in report);
    });
    if (attemptNumber === this.#lastAttemptNumber) this.isTrying = false;
  }
}
