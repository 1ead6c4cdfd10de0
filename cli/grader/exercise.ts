import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import { CounterexampleSearch } from '#src/simulator/search/search.ts';
import type { ProtocolCode } from '#client/sandbox/requests.ts';
import { type GradingListener, resultOfError } from './result.ts';
import { loadStudentLab } from './student-lab.ts';

/**
 * Grades an exercise: a student's own version of the protocol of a lab, which is one of the course's experiments. The
 * student's code runs in the simulator under faults, and passes if no run breaks what the lab promises.
 */

export interface GradeExerciseRequest {
  /** The name of a lab. */
  readonly exercise: string;
  /** The files that the student has changed. */
  readonly code: ProtocolCode;
  /** How many runs have random faults. The 'aimed' runs, whose faults hit chosen messages, come on top. */
  readonly randomRunCount: number;
}

/** Plays the same runs as the button ‘Try it’ in a browser: first the random ones, then the aimed ones. */
export async function gradeExercise(
  { exercise, code, randomRunCount }: GradeExerciseRequest,
  listener: GradingListener,
): Promise<void> {
  const builtInLab = await labToSimulate(exercise);
  if (builtInLab === null) throw new Error(`There’s no lab ‘${exercise}’.`);
  let playedCount = 0;
  try {
    const { lab, sandbox } = await loadStudentLab(builtInLab, code);
    const search = new CounterexampleSearch(lab, builtInLab, () => sandbox.beginRun());
    const runCount = randomRunCount + search.aimed.runs.length;
    const playNext = () =>
      playedCount < randomRunCount ? search.playRandom(playedCount) : search.playAimed(playedCount - randomRunCount);
    for (; playedCount < runCount; playedCount++) {
      try {
        playNext();
      } catch (error) {
        // This repeats the run with tracing, to add the student's source line to the error.
        throw sandbox.addSourceLine(error, playNext);
      }
      listener.onProgress(playedCount / runCount);
    }
    const noSourceLine = () => null;
    const violation = search.shortest(noSourceLine);
    const finding = violation && {
      // If no named property was broken, the report names the variant of the lab's settings in which the run failed.
      rule: violation.property ?? violation.variant,
      says: violation.description,
      counterexample: violation.story,
      // Only the findings about a student's Raft have source lines and a seed.
      lines: [],
      seed: 0,
    };
    // An exercise has only one step, which is passed or not.
    listener.onResult({
      step: 1,
      runs: playedCount,
      mark: violation ? 0 : 1,
      problem: null,
      finding,
      printedLines: [],
    });
  } catch (error) {
    listener.onResult(resultOfError(/* step */ 1, playedCount, error));
  }
}
