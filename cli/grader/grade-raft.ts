import { onlyAddsRules, passesAlso, type PlayOptions, playRaftRun } from '#src/workshop/projects/build-raft/play.ts';
import {
  type TryStepsOptions,
  findingOf,
  findViolation,
  type RaftFinding,
  trySteps,
} from '#src/workshop/projects/build-raft/search.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { type GradingListener, type StepResult, resultOfError } from './result.ts';
import { loadStudentRaft, type StudentRaft } from './student-raft.ts';

/**
 * Grades a student's Raft. The project has numbered steps, which add faults and rules. Each step is checked in many
 * seeded runs of the simulator, and the student's code runs in a QuickJS sandbox.
 */

/** `runs` is the number of runs per step, `secret` is mixed into their seeds, and `lastFailure` is played first. */
export interface GradeRaftRequest extends Required<Pick<TryStepsOptions, 'steps' | 'runs' | 'secret' | 'lastFailure'>> {
  readonly file: string;
  readonly code: string;
  /**
   * If true, all runs of all steps are played, to give marks. If false, as when a student tests their code, grading
   * ends at the first problem.
   */
  readonly isForMarks: boolean;
}

interface RunVerdict {
  readonly isPass: boolean;
  /** Whether the run lasted long enough to check that the Raft group recovers from its faults (liveness). */
  readonly checksRecovery: boolean;
}

const MAX_PRINTED_LINES = 30;
const MAX_FILE_NAME_LENGTH = 50;

export async function gradeRaft(request: GradeRaftRequest, listener: GradingListener): Promise<void> {
  let student: StudentRaft;
  try {
    // Stack traces only show a file's name reliably if it's a plain one.
    const file = request.file.replace(/[^\w.-]/g, '_').slice(-MAX_FILE_NAME_LENGTH);
    student = await loadStudentRaft(file, request.code);
  } catch (error) {
    return listener.onResult(resultOfError(request.steps[0]!, 0, error));
  }
  const { raft, sandbox } = student;
  const { steps, runs, secret, lastFailure } = request;

  let currentRun = { step: steps[0]!, seed: 0, playedCount: 0 };
  const onRun = (step: number, seed: number) => {
    currentRun = { step, seed, playedCount: step === currentRun.step ? currentRun.playedCount + 1 : 1 };
    sandbox.beginRun();
  };
  const playRun = (step: number, seed: number, options: PlayOptions = {}) => {
    onRun(step, seed);
    return playRaftRun(RAFT_STEPS[step - 1]!, raft, seed, { secret, ...options });
  };

  /**
   * A finding is a broken rule, with the seed of the run that broke it. This plays that run again with tracing on, to
   * get the source line behind each event, and what the code printed.
   */
  const explain = (step: number, finding: RaftFinding | null): Pick<StepResult, 'finding' | 'printedLines'> => {
    if (finding === null) return { finding, printedLines: [] };
    sandbox.isTracing = true;
    const run = playRun(step, finding.seed, { currentSourceLine: sandbox.currentSourceLine });
    sandbox.isTracing = false;
    const { group: cluster, nameOf } = run;
    const { printedLines } = sandbox;
    const withNames = ([id, line]: (typeof printedLines)[number]) =>
      cluster.ids.reduce((text, member) => text.replaceAll(member, nameOf(member)), `${nameOf(id)}: ${line}`);
    return {
      finding: findingOf(run, finding.seed) ?? finding,
      printedLines: printedLines.slice(-MAX_PRINTED_LINES).map(withNames),
    };
  };

  /** If a step only adds rules to the one before, the earlier runs are checked against them, which saves playing. */
  const earlyVerdictsByStep = new Map<number, RunVerdict[]>();
  const playAll = (step: number, stepIndex: number): RunVerdict[] => {
    // Steps are numbered from 1, so this index is that of the next step.
    const nextStep = RAFT_STEPS[step];
    const nextStepVerdicts: RunVerdict[] = [];
    const verdicts = Array.from({ length: runs }, (_, seed) => {
      listener.onProgress((stepIndex + seed / runs) / steps.length);
      const run = playRun(step, seed);
      if (nextStep && onlyAddsRules(RAFT_STEPS[step - 1]!, nextStep))
        nextStepVerdicts.push({ isPass: passesAlso(run, nextStep), checksRecovery: run.checksRecovery });
      return { isPass: run.brokenRule === null, checksRecovery: run.checksRecovery };
    });
    if (nextStepVerdicts.length > 0) earlyVerdictsByStep.set(step + 1, nextStepVerdicts);
    return verdicts;
  };

  const grade = (step: number, stepIndex: number): StepResult => {
    const verdicts = earlyVerdictsByStep.get(step) ?? playAll(step, stepIndex);
    const firstFailedSeed = verdicts.findIndex(({ isPass }) => !isPass);
    const finding = firstFailedSeed < 0 ? null : findViolation({ raft, secret, onRun, step, seeds: [firstFailedSeed] });
    return { step, runs, mark: markOf(verdicts), problem: null, finding, printedLines: [] };
  };

  try {
    if (request.isForMarks) for (const [stepIndex, step] of steps.entries()) listener.onResult(grade(step, stepIndex));
    else
      for (const stepTrial of trySteps({ raft, secret, onRun, steps, runs, lastFailure }))
        listener.onResult({ ...stepTrial, mark: 0, problem: null, ...explain(stepTrial.step, stepTrial.finding) });
  } catch (error) {
    const { step, seed, playedCount } = currentRun;
    const errorWithLine = sandbox.addSourceLine(error, () => playRun(step, seed));
    listener.onResult(resultOfError(step, playedCount, errorWithLine));
  }
}

/**
 * Code that does nothing breaks no safety rule. So the mark is the pass rate of the runs that check recovery, times the
 * pass rate of the other runs.
 */
function markOf(verdicts: readonly RunVerdict[]): number {
  const passRateOf = (checksRecovery: boolean) => {
    const runs = verdicts.filter((run) => run.checksRecovery === checksRecovery);
    return runs.length === 0 ? 1 : runs.filter(({ isPass }) => isPass).length / runs.length;
  };
  return passRateOf(true) * passRateOf(false);
}
