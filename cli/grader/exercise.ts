import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import { Search } from '#src/simulator/search/search.ts';
import type { ProtocolCode } from '#client/sandbox/protocol-code.ts';
import { type GradingListener, stoppedAt } from './result.ts';
import { openLab } from './student-lab.ts';

/** Which exercise to grade, and how. */
export interface GradeExerciseRequest {
  /** The name of a lab. */
  readonly exercise: string;
  /** The files that the student has changed. */
  readonly code: ProtocolCode;
  /** How many simulated classes play with random faults. */
  readonly runs: number;
}

/** Plays the classes that ‘Try it’ plays in a browser: first with random faults, then with faults at chosen messages. */
export async function gradeExercise(
  { exercise, code, runs }: GradeExerciseRequest,
  listener: GradingListener,
): Promise<void> {
  const builtIn = await labToSimulate(exercise);
  if (builtIn === null) throw new Error(`There’s no lab ‘${exercise}’.`);
  let played = 0;
  try {
    const { lab, sandbox } = await openLab(builtIn, code);
    const search = new Search(lab, builtIn, () => sandbox.beginRun());
    const all = runs + search.aimed.runs.length;
    const playNext = () => (played < runs ? search.playRandom(played) : search.playAimed(played - runs));
    for (; played < all; played++) {
      try {
        playNext();
      } catch (error) {
        throw sandbox.locate(error, playNext);
      }
      listener.onProgress(played / all);
    }
    const found = search.shortest(() => null);
    const finding = found && {
      // If no named property was broken, the report names the lab's variant instead.
      rule: found.property ?? found.variant,
      says: found.says,
      story: found.story,
      lines: [],
      seed: 0,
    };
    listener.onResult({ step: 1, runs: played, mark: found ? 0 : 1, problem: null, finding, printed: [] });
  } catch (error) {
    listener.onResult(stoppedAt(1, played, error));
  }
}
