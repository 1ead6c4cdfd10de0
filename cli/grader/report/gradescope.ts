import { hasPassed, type StepResult } from '../result.ts';
import { plainText } from './plain-text.ts';
import { storyLines } from './story-lines.ts';

/** Gradescope's `results.json`: https://gradescope-autograders.readthedocs.io/en/latest/specs/ */
export interface GradescopeResults {
  /** Without it, Gradescope adds up the tests. */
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

/** For any task, shared equally among its steps. */
const POINTS = 100;

interface Marks {
  readonly results: readonly StepResult[];
  readonly problem: string | null;
  readonly hasMark: boolean;
}

/** @param titles of the task's steps. Each becomes a test. */
export function gradescopeResults(titles: readonly string[], { results, problem, hasMark }: Marks): GradescopeResults {
  // Gradescope refuses results without a score.
  if (!hasMark)
    return { score: 0, output: `${plainText(problem ?? '')} Ask your teacher to grade it again.`, tests: [] };
  const points = POINTS / titles.length;
  const whyNotPlayed = problem ?? `This step wasn’t played, because the code stopped in step ${results.at(-1)?.step}.`;
  return {
    tests: titles.map((name, i) => {
      const result = results.find(({ step }) => step === i + 1);
      return {
        name,
        // In whole percent, as in the table of marks.
        score: (points * Math.floor(100 * (result?.mark ?? 0))) / 100,
        max_score: points,
        status: result && hasPassed(result) ? 'passed' : 'failed',
        output: result ? reasonOf(result) : plainText(whyNotPlayed),
        output_format: 'text',
      };
    }),
  };
}

function reasonOf(result: StepResult): string {
  const says = result.problem ?? result.finding?.says ?? `All ${result.runs} runs went well.`;
  return [plainText(says), ...storyLines(result)].join('\n');
}
