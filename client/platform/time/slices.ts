import type { Milliseconds } from '#src/node/vocabulary.ts';

/** After this long, the tab's other tasks get their turn. */
const SLICE_MS: Milliseconds = 15;

/** Runs a long computation without freezing the tab. At a `yield` of the generator, other tasks may run. */
export async function runInSlices<Result>(steps: Generator<void, Result>): Promise<Result> {
  for (;;) {
    await new Promise((resume) => setTimeout(resume));
    for (const sliceEndsAt = performance.now() + SLICE_MS; performance.now() < sliceEndsAt;) {
      const step = steps.next();
      if (step.done) return step.value;
    }
  }
}

export function runToEnd<Result>(steps: Generator<void, Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
