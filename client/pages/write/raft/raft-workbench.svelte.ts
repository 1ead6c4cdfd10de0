import type { Finding } from '#src/workshop/projects/build-raft/search.ts';
import { STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import starter from './download/raft.ts?raw';
import {
  RAFT_FILE,
  type RaftReport,
  raftReportSchema,
  type TryRaftRequest,
  whatIfSchema,
  type WhatIfRaftRequest,
} from '../../../sandbox/protocol-code.ts';
import { Sandbox } from '../../../sandbox/sandbox.ts';
import type { PlayAgain } from '../../../session/loading/simulator.ts';
import { ProjectWorkbench } from '../project-workbench.svelte.ts';

export const PROJECT = 'build-raft';

/** How often ‘Try it’ plays each step of the project, each time with another seed. */
const RUNS_PER_STEP = 200;

interface StepState {
  readonly runs: number;
  readonly passed: boolean;
}

const UNTRIED_STEPS: readonly StepState[] = STEPS.map(() => ({ runs: 0, passed: false }));

/** The state of the page ‘Build Raft’: the student's code, and how it has fared in each step of the project. */
export class RaftWorkbench extends ProjectWorkbench {
  steps = $state.raw(UNTRIED_STEPS);
  /** The step that failed, with the run that shows it. */
  broken = $state.raw<{ readonly step: number; readonly finding: Finding } | null>(null);
  private whatIfSandbox: Sandbox | null = null;

  constructor() {
    super({ name: PROJECT, file: RAFT_FILE, starter, stepCount: STEPS.length });
  }

  get passed(): number {
    return this.steps.filter((step) => step.passed).length;
  }

  get firstFinding() {
    return this.broken && { ...this.broken.finding, step: this.broken.step };
  }

  get isNew(): boolean {
    return this.code === starter;
  }

  async try(): Promise<void> {
    const { code, broken } = this;
    const again = broken && { step: broken.step, seed: broken.finding.seed };
    [this.steps, this.broken] = [UNTRIED_STEPS, null];
    const order = { does: 'try raft', code, runs: RUNS_PER_STEP, again } satisfies TryRaftRequest;
    await this.run(order, raftReportSchema, this.applyReport.bind(this));
  }

  private applyReport(report: Extract<RaftReport, { step: number }>): void {
    const { step } = report;
    const change = (fields: Partial<StepState>) =>
      (this.steps = this.steps.map((state, i) => (i === step - 1 ? { ...state, ...fields } : state)));
    if (!('finding' in report)) change({ runs: report.runs });
    else if (report.finding !== null) this.broken = { step, finding: report.finding };
    else {
      change({ runs: report.runs, passed: true });
      this.everPassed.add(step);
    }
  }

  readonly playAgain: PlayAgain = async (changes) => {
    const { code, broken } = this;
    if (broken === null) return null;
    const { step, finding } = broken;
    const order = { does: 'what if raft', code, step, seed: finding.seed, changes } satisfies WhatIfRaftRequest;
    return (this.whatIfSandbox ??= new Sandbox()).ask(order, whatIfSchema);
  };

  override remove(): void {
    super.remove();
    this.whatIfSandbox?.remove();
  }
}
