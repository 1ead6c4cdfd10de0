import { transform } from 'sucrase';
import { CANNOT_WAIT } from '#src/workshop/student-code/mistake.ts';
import { firstLineWith, firstUnparsableLine } from './loop-guard.ts';
import type { CodeProblem, ProtocolCode } from './requests.ts';

/** Compiles a student's TypeScript to JavaScript, for both the browser's sandbox and the grader. */

/** The prefix of students' files in stack traces, which tells them from ours. */
export const STUDENTS_FOLDER = 'your-code/';

/** Finds 'your-code/commit.ts:12' in the stack trace of any JavaScript engine, and captures the file and the line. */
export const FILE_AND_LINE = new RegExp(`${STUDENTS_FOLDER}([\\w./-]{1,100}):(\\d+)`);

/** Thrown for a problem in a student's code, such as a file that can't be compiled. */
export class StudentCodeError extends Error {
  readonly problem: CodeProblem;

  constructor(problem: CodeProblem, options?: ErrorOptions) {
    super(problem.message, options);
    this.problem = problem;
  }
}

/** Throws if the code has an `async` function. A simulation doesn't wait for promises, so it couldn't test one. */
export function refuseAsync(code: ProtocolCode): void {
  for (const [file, text] of Object.entries(code)) {
    const line = /\basync\b/.test(text) ? firstLineWith(text, ({ name }) => name === 'async') : null;
    if (line !== null) throw new StudentCodeError({ message: CANNOT_WAIT, file, line });
  }
}

/**
 * Turns a TypeScript module into a script that uses `exports` and `require`. Line numbers stay the same.
 *
 * @param instrument changes the source before it's compiled, for example to guard against endless loops
 */
export function toScript(file: string, text: string, instrument = (text: string) => text): string {
  try {
    return transform(instrument(text), {
      transforms: ['typescript', 'imports'],
      disableESTransforms: true,
      production: true,
    }).code;
  } catch (error) {
    // The compiler often notices a mistake some lines too late, so the editor's parser is asked first.
    const { loc } = error as { loc?: { line: number } };
    const line = firstUnparsableLine(text) ?? loc?.line ?? null;
    throw new StudentCodeError({ message: 'I can’t read this line.', file, line }, { cause: error });
  }
}
