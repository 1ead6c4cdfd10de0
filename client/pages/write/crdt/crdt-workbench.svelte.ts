import { CRDT_FILE, CRDT_PROJECT } from '#src/projects/build-crdt/contract.ts';
import type { CheckedStep } from '#src/projects/build-crdt/search.ts';
import { CRDT_STEPS } from '#src/projects/build-crdt/steps.ts';
import { type CrdtReport, crdtReportSchema, type TryCrdtRequest } from '../../../sandbox/crdt-requests.ts';
import { ownCode, saveOwnCode } from '../../../sandbox/own-code.ts';
import type { CodeProblem } from '../../../sandbox/protocol-code.ts';
import { Sandbox, NO_ANSWER } from '../../../sandbox/sandbox.ts';
import starter from './download/crdt.ts?raw';
import { PassedSteps } from '../passed-steps.svelte.ts';

/** The state of the page ‘Build a CRDT’: the student's code, and how it has fared in each step. */
export class CrdtWorkbench {
  code = $state(ownCode(CRDT_PROJECT)?.changed[CRDT_FILE] ?? starter);
  /** By the step's number. A step that hasn't been checked is missing. */
  checked = $state.raw<ReadonlyMap<number, CheckedStep>>(new Map());
  /** An error that stopped the whole file from running, or null. */
  problem = $state.raw<CodeProblem | null>(null);
  isTrying = $state(false);
  /** False if the browser couldn't store the code. */
  isSaved = $state(true);
  /** The code that `checked` and `problem` are about. Null before the first attempt. */
  triedCode = $state<string | null>(null);
  readonly everPassed = new PassedSteps(CRDT_PROJECT, CRDT_STEPS.length);
  private sandbox = new Sandbox();
  private lastAttempt = 0;

  get passed(): number {
    return [...this.checked.values()].filter(({ finding }) => finding === null).length;
  }

  write(code: string): void {
    if (code === this.code) return;
    this.code = code;
    this.isSaved = saveOwnCode(CRDT_PROJECT, { changed: { [CRDT_FILE]: code }, hadBug: false, isUsed: false });
  }

  async try(): Promise<void> {
    const attempt = (this.lastAttempt += 1);
    const { code } = this;
    // Code that runs out of memory kills the sandbox's iframe, so a sandbox that didn't answer is replaced.
    if (this.problem?.message === NO_ANSWER) {
      this.sandbox.remove();
      this.sandbox = new Sandbox();
    }
    [this.checked, this.problem, this.isTrying, this.triedCode] = [new Map(), null, true, code];
    const order = { does: 'try crdt', code } satisfies TryCrdtRequest;
    const isLatestAttempt = () => attempt === this.lastAttempt;
    await this.sandbox.run<CrdtReport>(
      order,
      crdtReportSchema,
      (report) => !isLatestAttempt() || this.applyReport(report),
    );
    if (isLatestAttempt()) this.isTrying = false;
  }

  /** @returns whether this was the last report */
  private applyReport(report: CrdtReport): boolean {
    if ('problem' in report) this.problem = report.problem;
    if ('step' in report) this.checked = new Map([...this.checked, [report.step, report]]);
    if ('step' in report && report.finding === null) this.everPassed.add(report.step);
    return !('step' in report);
  }

  remove(): void {
    this.sandbox.remove();
  }
}
