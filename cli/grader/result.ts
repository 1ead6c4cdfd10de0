import type { RaftFinding } from '#src/workshop/projects/build-raft/search.ts';
import { StudentCodeError } from '#client/sandbox/script.ts';
import { mayBeComputersFault } from './sandbox/sandbox.ts';
import type { CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
import type { CrdtFinding } from '#src/workshop/projects/build-crdt/finding.ts';

export interface CrdtCounterexampleProps {
  readonly type: CrdtType;
  readonly finding: CrdtFinding;
}

/** How a student's code did in one of the numbered steps of its task. */
export interface StepResult {
  readonly step: number;
  /** How many runs of the simulation were played. */
  readonly runs: number;
  /** The score, from 0 to 1. When students test their own Raft at home, it's always 0. */
  readonly mark: number;
  /** Why the code couldn't run to its end, such as an exception, or why the step was skipped. */
  readonly problem: string | null;
  /** The rule that the code broke, and the run that shows it. Labs and CRDTs use Raft's type, too. */
  readonly finding: RaftFinding | null;
  /** Only for CRDTs: the operations and merges that broke the rule. */
  readonly crdtCounterexample?: CrdtCounterexampleProps;
  /** What the code printed in the run that broke a rule. */
  readonly printedLines: readonly string[];
}

export const hasPassed = (result: StepResult): boolean => result.finding === null && result.problem === null;

/** Receives the results and the progress of grading one submission. */
export interface GradingListener {
  onResult(result: StepResult): void;
  /** @param fraction how much of the grading is done, from 0 to 1 */
  onProgress(fraction: number): void;
}

/**
 * The result of a step in which the student's code threw or hit a limit. If this computer may have caused the error,
 * it's thrown again, so that the student gets no mark rather than 0.
 */
export function resultOfError(step: number, runs: number, error: unknown): StepResult {
  if (mayBeComputersFault(error)) throw error;
  const location = error instanceof StudentCodeError && error.problem.line !== null ? error.problem : null;
  const problem = `It stopped${location ? ` at ${location.file}:${location.line}` : ''}: ${(error as Error).message}`;
  return { step, runs, mark: 0, problem, finding: null, printedLines: [] };
}
