import { NODE_NAMES } from '#src/workshop/projects/build-crdt/meanings.ts';
import { LAWS } from '#src/workshop/projects/build-crdt/steps.ts';
import { hasPassed, type StepResult } from '../result.ts';
import { plainText } from './plain-text.ts';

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
        output: (result ? reasonOf(result) : [whyNotPlayed]).map(plainText).join('\n'),
        output_format: 'text',
      };
    }),
  };
}

function reasonOf({ runs, problem, finding, crdtStory }: StepResult): readonly string[] {
  if (finding === null) return [problem ?? `All ${runs} runs went well.`];
  if (crdtStory === undefined) {
    const moments = finding.story?.moments.map(({ at, says }) => `  ${(at / 1_000).toFixed(1)} s: ${says}`) ?? [];
    return [finding.says, ...moments, `The check that failed is ‘${finding.rule}’.`];
  }
  const { events, law, evidence } = crdtStory.finding;
  const story = events.map(({ says, nodes }, i) =>
    [`  ${i + 1}. ${says}`, ...nodes.map(({ node, shows }) => `${NODE_NAMES[node]} shows ${shows}.`)].join(' '),
  );
  const brokenLaw = law === null ? '' : `This broke the law ‘${law}’. ${LAWS[law]}`;
  return [finding.says, ...story, brokenLaw, evidence].filter((line) => line !== '');
}
