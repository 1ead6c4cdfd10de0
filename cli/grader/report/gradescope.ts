import { hasPassed, type StepResult } from '../result.ts';
import { safePlainText } from './plain-text.ts';
import { counterexampleLines } from './counterexample-lines.ts';

/** Gradescope's `results.json`: https://gradescope-autograders.readthedocs.io/en/latest/specs/ */
export interface GradescopeResults {
  /** Without a `score`, Gradescope adds up those of the tests. */
  readonly score?: number;
  readonly output?: string;
  readonly tests: readonly {
    readonly name: string;
    readonly score: number;
    readonly max_score: number;
    readonly status: 'passed' | 'failed';
    readonly output: string;
    /** A student's own words are in the output, so it mustn't be read as HTML. */
    readonly output_format: 'text';
  }[];
}

/** Each task is worth this many points, which are shared equally among its steps. */
const TOTAL_POINTS = 100;

interface GradingOutcome {
  readonly results: readonly StepResult[];
  /** Why the code wasn't graded, or not to the end. */
  readonly problem: string | null;
  /** False if this computer may be to blame for the problem, such as a timeout. */
  readonly hasMark: boolean;
}

/** Turns one student's results into Gradescope's format, with a test for each step of the task. */
export function gradescopeResults(
  stepTitles: readonly string[],
  { results, problem, hasMark }: GradingOutcome,
): GradescopeResults {
  // Gradescope refuses results without a score.
  if (!hasMark)
    return { score: 0, output: `${safePlainText(problem ?? '')} Ask your teacher to grade it again.`, tests: [] };
  const pointsPerStep = TOTAL_POINTS / stepTitles.length;
  const whyNotPlayed = problem ?? `This step wasn’t played, because the code stopped in step ${results.at(-1)?.step}.`;
  return {
    tests: stepTitles.map((name, i) => {
      const result = results.find(({ step }) => step === i + 1);
      return {
        name,
        // In whole percent, as in the table of marks.
        score: (pointsPerStep * Math.floor(100 * (result?.mark ?? 0))) / 100,
        max_score: pointsPerStep,
        status: result && hasPassed(result) ? 'passed' : 'failed',
        output: result ? feedbackOf(result) : safePlainText(whyNotPlayed),
        output_format: 'text',
      };
    }),
  };
}

function feedbackOf(result: StepResult): string {
  const sentence = result.problem ?? result.finding?.says ?? `All ${result.runs} runs went well.`;
  return [safePlainText(sentence), ...counterexampleLines(result)].join('\n');
}
