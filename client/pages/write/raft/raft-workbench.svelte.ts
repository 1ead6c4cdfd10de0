import type { RaftFinding } from '#src/workshop/projects/build-raft/search.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import starter from './download/raft.ts?raw';
import {
  RAFT_FILE,
  type RaftReport,
  raftReportSchema,
  type TryRaftRequest,
  whatIfSchema,
  type WhatIfRaftRequest,
} from '../../../sandbox/requests.ts';
import { Sandbox } from '../../../sandbox/sandbox.ts';
import type { PlayAgain } from '../../../session/loading/simulator.ts';
import { ProjectWorkbench } from '../project-workbench.svelte.ts';

export const RAFT_PROJECT = 'build-raft';

/** How often ‘Try it’ plays each step of the project, each time with another seed. */
const RUNS_PER_STEP = 200;

/** How one step of the project stands in the latest attempt, after `runs` runs. */
interface StepState {
  readonly runs: number;
  readonly hasPassed: boolean;
}

const UNTRIED_STEPS: readonly StepState[] = RAFT_STEPS.map(() => ({ runs: 0, hasPassed: false }));

/** The state of the page ‘Build Raft’: the student's code, and how it has fared in each step of the project. */
export class RaftWorkbench extends ProjectWorkbench {
  steps = $state.raw(UNTRIED_STEPS);
  /** The step that failed, counted from 1. `finding` has the broken rule, and the run that breaks it. */
  failure = $state.raw<{ readonly step: number; readonly finding: RaftFinding } | null>(null);
  #whatIfSandbox: Sandbox | null = null;

  constructor() {
    super({ name: RAFT_PROJECT, file: RAFT_FILE, starter, stepCount: RAFT_STEPS.length });
  }

  get passedCount(): number {
    return this.steps.filter((step) => step.hasPassed).length;
  }

  get firstFailure() {
    return this.failure && { ...this.failure.finding, step: this.failure.step };
  }

  get isUnchanged(): boolean {
    return this.code === starter;
  }

  async try(): Promise<void> {
    const { code, failure } = this;
    const lastFailure = failure && { step: failure.step, seed: failure.finding.seed };
    [this.steps, this.failure] = [UNTRIED_STEPS, null];
    const request = { kind: 'try raft', code, runs: RUNS_PER_STEP, lastFailure } satisfies TryRaftRequest;
    await this.run(request, raftReportSchema, this.#applyReport.bind(this));
  }

  #applyReport(report: Extract<RaftReport, { step: number }>): void {
    const { step } = report;
    const updateStep = (fields: Partial<StepState>) =>
      (this.steps = this.steps.map((state, i) => (i === step - 1 ? { ...state, ...fields } : state)));
    // A report without `finding` only shows progress. A `finding` of null means that the step has passed.
    if (!('finding' in report)) updateStep({ runs: report.runs });
    else if (report.finding !== null) this.failure = { step, finding: report.finding };
    else {
      updateStep({ runs: report.runs, hasPassed: true });
      this.stepsEverPassed.add(step);
    }
  }

  /** Replays the failed run with changes to single messages, for the view ‘What if?’. */
  readonly playWhatIf: PlayAgain = async (changes) => {
    const { code, failure } = this;
    if (failure === null) return null;
    const { step, finding } = failure;
    const request = { kind: 'what if raft', code, step, seed: finding.seed, changes } satisfies WhatIfRaftRequest;
    return (this.#whatIfSandbox ??= new Sandbox()).ask(request, whatIfSchema);
  };

  override removeSandboxes(): void {
    super.removeSandboxes();
    this.#whatIfSandbox?.remove();
  }
}
