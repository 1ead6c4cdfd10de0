import type { Finding } from '#src/workshop/projects/build-raft/search.ts';
import { BadCode } from '#client/sandbox/script.ts';
import { dependsOnComputer } from './sandbox/sandbox.ts';
import type { CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
import type { CrdtFinding } from '#src/workshop/projects/build-crdt/finding.ts';

export interface CrdtStoryProps {
  readonly type: CrdtType;
  readonly finding: CrdtFinding;
}

export interface StepResult {
  readonly step: number;
  readonly runs: number;
  /** From 0 to 1, if it's graded. */
  readonly mark: number;
  /** Why the code stopped. Later steps aren't played then. */
  readonly problem: string | null;
  /** The rule that the code broke, and the run that shows it. */
  readonly finding: Finding | null;
  /** A CRDT's finding has a story of its own kind. */
  readonly crdtStory?: CrdtStoryProps;
  /** What the code printed in the run that broke a rule. */
  readonly printed: readonly string[];
}

export const hasPassed = (result: StepResult): boolean => result.finding === null && result.problem === null;

/** Receives the results and the progress of grading one submission. */
export interface GradingListener {
  onResult(result: StepResult): void;
  /** @param share of all runs, from 0 to 1 */
  onProgress(share: number): void;
}

/** The result of a step in which the code stopped. Throws the error again if that depends on the computer. */
export function stoppedAt(step: number, runs: number, error: unknown): StepResult {
  if (dependsOnComputer(error)) throw error;
  const place = error instanceof BadCode && error.problem.line !== null ? error.problem : null;
  const problem = `It stopped${place ? ` at ${place.file}:${place.line}` : ''}: ${(error as Error).message}`;
  return { step, runs, mark: 0, problem, finding: null, printed: [] };
}
