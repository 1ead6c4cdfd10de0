import { test } from 'vitest';

export type Step = (title: string, act: () => Promise<void>) => void;

/** Tests that build on each other, in order. After a failure the rest are skipped, and say why. */
export function orderedSteps(): Step {
  let failed: string | undefined;
  return (title, act) =>
    test(title, async ({ onTestFailed, skip }) => {
      if (failed !== undefined) skip(`it follows ‘${failed}’, which failed`);
      onTestFailed(() => void (failed = title));
      await act();
    });
}
