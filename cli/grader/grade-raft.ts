import { onlyAddsRules, passesAlso, play } from '#src/workshop/projects/build-raft/play.ts';
import { type Attempt, findBroken, type Finding, trySteps } from '#src/workshop/projects/build-raft/search.ts';
import { STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { type GradingListener, type StepResult, stoppedAt } from './result.ts';
import { openRaft, type StudentRaft } from './student-raft.ts';

/** Which Raft to grade, and how. */
export interface GradeRaftRequest extends Required<Pick<Attempt, 'steps' | 'runs' | 'secret' | 'again'>> {
  readonly file: string;
  readonly code: string;
  /** For marks, all runs of all steps count. Otherwise, the first problem ends it. */
  readonly isGraded: boolean;
}

/** How one run went. */
interface Outcome {
  readonly isGood: boolean;
  /** Whether the run lasted long enough to check that the group recovers. */
  readonly checksRecovery: boolean;
}

const MAX_PRINTED = 30;

/** Grades one Raft, and reports the result of each step to the listener. */
export async function gradeRaft(order: GradeRaftRequest, listener: GradingListener): Promise<void> {
  let student: StudentRaft;
  try {
    // Stack traces only show a file's name reliably if it's a plain one.
    const file = order.file.replace(/[^\w.-]/g, '_').slice(-50);
    student = await openRaft(file, order.code);
  } catch (error) {
    return listener.onResult(stoppedAt(order.steps[0]!, 0, error));
  }
  const { raft, sandbox } = student;
  const { steps, runs, secret, again } = order;

  let current = { step: steps[0]!, seed: 0, runs: 0 };
  const onRun = (step: number, seed: number) => {
    current = { step, seed, runs: step === current.step ? current.runs + 1 : 1 };
    sandbox.beginRun();
  };
  const playRun = (step: number, seed: number) => {
    onRun(step, seed);
    return play(STEPS[step - 1]!, raft, seed, { secret });
  };

  /** Plays the failed run again with tracing on, to get the source line of each moment and what the code printed. */
  const explain = (step: number, finding: Finding | null): Pick<StepResult, 'finding' | 'printed'> => {
    if (finding === null) return { finding, printed: [] };
    sandbox.isTracing = true;
    const traced = findBroken({ raft, secret, onRun, step, seeds: [finding.seed], lineNow: sandbox.lineNow });
    const { group, nameOf } = playRun(step, finding.seed);
    sandbox.isTracing = false;
    const { printed } = sandbox;
    const withNames = ([id, line]: (typeof printed)[number]) =>
      group.ids.reduce((text, member) => text.replaceAll(member, nameOf(member)), `${nameOf(id)}: ${line}`);
    return { finding: traced ?? finding, printed: printed.slice(-MAX_PRINTED).map(withNames) };
  };

  /**
   * By step. If a step only adds rules to the one before, that step's runs are judged again instead of played again.
   */
  const outcomes = new Map<number, Outcome[]>();
  const playAll = (step: number, index: number): Outcome[] => {
    const next = STEPS[step];
    const forNext: Outcome[] = [];
    const own = Array.from({ length: runs }, (_, seed) => {
      listener.onProgress((index + seed / runs) / steps.length);
      const run = playRun(step, seed);
      if (next && onlyAddsRules(STEPS[step - 1]!, next))
        forNext.push({ isGood: passesAlso(run, next), checksRecovery: run.checksRecovery });
      return { isGood: run.broken === null, checksRecovery: run.checksRecovery };
    });
    if (forNext.length > 0) outcomes.set(step + 1, forNext);
    return own;
  };

  const grade = (step: number, index: number): StepResult => {
    const played = outcomes.get(step) ?? playAll(step, index);
    const first = played.findIndex(({ isGood }) => !isGood);
    const finding = first < 0 ? null : findBroken({ raft, secret, onRun, step, seeds: [first] });
    return { step, runs, mark: markOf(played), problem: null, finding, printed: [] };
  };

  try {
    if (order.isGraded) for (const [index, step] of steps.entries()) listener.onResult(grade(step, index));
    else
      for (const tried of trySteps({ raft, secret, onRun, steps, runs, again }))
        listener.onResult({ ...tried, mark: 0, problem: null, ...explain(tried.step, tried.finding) });
  } catch (error) {
    const { step, seed, runs: played } = current;
    const located = sandbox.locate(error, () => playRun(step, seed));
    listener.onResult(stoppedAt(step, played, located));
  }
}

/**
 * Code that does nothing breaks no safety rule. So the mark is the pass rate of the runs that check recovery, times the
 * pass rate of the other runs.
 */
function markOf(played: readonly Outcome[]): number {
  const shareOf = (checksRecovery: boolean) => {
    const runs = played.filter((run) => run.checksRecovery === checksRecovery);
    return runs.length === 0 ? 1 : runs.filter(({ isGood }) => isGood).length / runs.length;
  };
  return shareOf(true) * shareOf(false);
}
