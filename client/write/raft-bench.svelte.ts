import type { Finding } from '#src/projects/build-raft/search.ts';
import { STEPS } from '#src/projects/build-raft/steps.ts';
import beginning from './raft-folder/raft.ts?raw';
import { ownCode, saveOwnCode } from '../sandbox/own-code.ts';
import {
  type CodeProblem,
  RAFT_FILE,
  type RaftReport,
  raftReportSchema,
  type TryRaftOrder,
  whatIfSchema,
  type WhatIfRaftOrder,
} from '../sandbox/protocol-code.ts';
import { Sandbox } from '../sandbox/sandbox.ts';
import type { PlayAgain } from '../session/simulator.ts';

export const PROJECT = 'build-raft';

/** Of each step. */
const RUNS = 200;

interface StepState {
  readonly runs: number;
  readonly passed: boolean;
}

const NOTHING_YET: readonly StepState[] = STEPS.map(() => ({ runs: 0, passed: false }));

export class RaftBench {
  code = $state(ownCode(PROJECT)?.changed[RAFT_FILE] ?? beginning);
  steps = $state.raw(NOTHING_YET);
  broken = $state.raw<{ readonly step: number; readonly finding: Finding } | null>(null);
  problem = $state.raw<CodeProblem | null>(null);
  isTrying = $state(false);
  /** Whether `steps` and `broken` are about the code as it is now. */
  isCurrent = $state(false);
  /** False if the browser doesn't keep what is written. */
  isKept = $state(true);
  private readonly sandbox = new Sandbox();
  private asking: Sandbox | null = null;
  private attempts = 0;

  get isNew(): boolean {
    return this.code === beginning;
  }

  write(code: string): void {
    if (code === this.code) return;
    this.code = code;
    this.isCurrent = false;
    this.isKept = saveOwnCode(PROJECT, { changed: { [RAFT_FILE]: code }, hadBug: false, isUsed: false });
  }

  async try(): Promise<void> {
    const attempt = (this.attempts += 1);
    const { code, broken } = this;
    const again = broken && { step: broken.step, seed: broken.finding.seed };
    [this.steps, this.broken, this.problem, this.isTrying, this.isCurrent] = [NOTHING_YET, null, null, true, true];
    const order = { does: 'try raft', code, runs: RUNS, again } satisfies TryRaftOrder;
    const isCurrent = () => attempt === this.attempts;
    await this.sandbox.run<RaftReport>(order, raftReportSchema, (report) => !isCurrent() || this.take(report));
    if (isCurrent()) this.isTrying = false;
  }

  /** @returns whether it was the last one */
  private take(report: RaftReport): boolean {
    if ('isOver' in report) return true;
    if ('problem' in report) {
      this.problem = report.problem;
      return true;
    }
    const { step } = report;
    const change = (some: Partial<StepState>) =>
      (this.steps = this.steps.map((one, i) => (i === step - 1 ? { ...one, ...some } : one)));
    if (!('finding' in report)) change({ runs: report.runs });
    else if (report.finding === null) change({ runs: report.runs, passed: true });
    else this.broken = { step, finding: report.finding };
    return false;
  }

  readonly playAgain: PlayAgain = async (changes) => {
    const { code, broken } = this;
    if (broken === null) return null;
    const { step, finding } = broken;
    const order = { does: 'what if raft', code, step, seed: finding.seed, changes } satisfies WhatIfRaftOrder;
    return (this.asking ??= new Sandbox()).ask(order, whatIfSchema);
  };

  remove(): void {
    this.sandbox.remove();
    this.asking?.remove();
  }
}
