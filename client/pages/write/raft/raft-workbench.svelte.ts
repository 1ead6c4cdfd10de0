import type { Finding } from '#src/projects/build-raft/search.ts';
import { STEPS } from '#src/projects/build-raft/steps.ts';
import beginning from './download/raft.ts?raw';
import { ownCode, saveOwnCode } from '../../../sandbox/own-code.ts';
import {
  type CodeProblem,
  RAFT_FILE,
  type RaftReport,
  raftReportSchema,
  type TryRaftRequest,
  whatIfSchema,
  type WhatIfRaftRequest,
} from '../../../sandbox/protocol-code.ts';
import { Sandbox } from '../../../sandbox/sandbox.ts';
import type { PlayAgain } from '../../../session/simulator/simulator.ts';
import { PassedSteps } from '../passed-steps.svelte.ts';

export const PROJECT = 'build-raft';

/** How often ‘Try it’ plays each step of the project, each time with another seed. */
const RUNS_PER_STEP = 200;

interface StepState {
  readonly runs: number;
  readonly passed: boolean;
}

const UNTRIED_STEPS: readonly StepState[] = STEPS.map(() => ({ runs: 0, passed: false }));

/** The state of the page ‘Build Raft’: the student's code, and how it has fared in each step of the project. */
export class RaftWorkbench {
  code = $state(ownCode(PROJECT)?.changed[RAFT_FILE] ?? beginning);
  steps = $state.raw(UNTRIED_STEPS);
  /** The step that failed, with the run that shows it. */
  broken = $state.raw<{ readonly step: number; readonly finding: Finding } | null>(null);
  /** An error that stopped the whole file from running, or null. */
  problem = $state.raw<CodeProblem | null>(null);
  isTrying = $state(false);
  /** Whether `steps` and `broken` are about the code as it is now. */
  isCurrent = $state(false);
  /** False if the browser couldn't store the code. */
  isSaved = $state(true);
  readonly everPassed = new PassedSteps(PROJECT, STEPS.length);
  private readonly sandbox = new Sandbox();
  private whatIfSandbox: Sandbox | null = null;
  private lastAttempt = $state(0);

  /** Whether ‘Try it’ has been pressed since the page was loaded. */
  get wasTried(): boolean {
    return this.lastAttempt > 0;
  }

  get isNew(): boolean {
    return this.code === beginning;
  }

  write(code: string): void {
    if (code === this.code) return;
    this.code = code;
    this.isCurrent = false;
    this.isSaved = saveOwnCode(PROJECT, { changed: { [RAFT_FILE]: code }, hadBug: false, isUsed: false });
  }

  async try(): Promise<void> {
    const attempt = (this.lastAttempt += 1);
    const { code, broken } = this;
    const again = broken && { step: broken.step, seed: broken.finding.seed };
    [this.steps, this.broken, this.problem, this.isTrying, this.isCurrent] = [UNTRIED_STEPS, null, null, true, true];
    const order = { does: 'try raft', code, runs: RUNS_PER_STEP, again } satisfies TryRaftRequest;
    const isLatestAttempt = () => attempt === this.lastAttempt;
    await this.sandbox.run<RaftReport>(
      order,
      raftReportSchema,
      (report) => !isLatestAttempt() || this.applyReport(report),
    );
    if (isLatestAttempt()) this.isTrying = false;
  }

  /** @returns whether this was the last report */
  private applyReport(report: RaftReport): boolean {
    if ('isOver' in report) return true;
    if ('problem' in report) {
      this.problem = report.problem;
      return true;
    }
    const { step } = report;
    const change = (fields: Partial<StepState>) =>
      (this.steps = this.steps.map((state, i) => (i === step - 1 ? { ...state, ...fields } : state)));
    if (!('finding' in report)) change({ runs: report.runs });
    else if (report.finding !== null) this.broken = { step, finding: report.finding };
    else {
      change({ runs: report.runs, passed: true });
      this.everPassed.add(step);
    }
    return false;
  }

  readonly playAgain: PlayAgain = async (changes) => {
    const { code, broken } = this;
    if (broken === null) return null;
    const { step, finding } = broken;
    const order = { does: 'what if raft', code, step, seed: finding.seed, changes } satisfies WhatIfRaftRequest;
    return (this.whatIfSandbox ??= new Sandbox()).ask(order, whatIfSchema);
  };

  remove(): void {
    this.sandbox.remove();
    this.whatIfSandbox?.remove();
  }
}
