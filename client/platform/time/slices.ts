import type { Milliseconds } from '#src/node/vocabulary.ts';

/** After this long, the tab's other tasks get their turn. */
const SLICE_MS: Milliseconds = 15;

/** Runs long work without freezing the tab. It may be interrupted wherever it yields. */
export async function runInSlices<Result>(steps: Generator<void, Result>): Promise<Result> {
  for (;;) {
    await new Promise((resume) => setTimeout(resume));
    for (const until = performance.now() + SLICE_MS; performance.now() < until;) {
      const step = steps.next();
      if (step.done) return step.value;
    }
  }
}

/** Runs such work in one go. */
export function runToEnd<Result>(steps: Generator<void, Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
