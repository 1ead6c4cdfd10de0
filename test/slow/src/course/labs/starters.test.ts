import { expect, test } from 'vitest';
import { builtInLab, compileLab } from '#client/sandbox/compile.ts';
import { firstUnparsableLine } from '#client/sandbox/loop-guard.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import { starterCodeOf } from '#client/pages/write/lab/starters.ts';
import { EXERCISE_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { smallestRound, whatIf } from '#src/simulator/what-if/what-if.ts';

test.each(EXERCISE_LABS)('$name can be written with a bug, and from nothing', async ({ name }) => {
  const builtIn = Object.fromEntries(await sourcesOf(name));
  const usual = withSystemModels(builtInLab(name, builtIn));
  for (const how of ['bug', 'empty'] as const) {
    const code = await starterCodeOf(name, builtIn, how);
    expect(code).not.toEqual(builtIn);
    expect(Object.keys(compileLab(usual, code).messages)).toEqual(Object.keys(usual.messages));
  }
});

test.each(EXERCISE_LABS)(
  'the editor can read every line of $name, so it blames none of them for another’s mistake',
  async (lab) => {
    for (const [file, code] of await sourcesOf(lab.name))
      expect([file, firstUnparsableLine(code)]).toEqual([file, null]);
  },
);

test('the duel’s planted bug shows in the editor’s first ‘What if?’', async () => {
  const builtIn = Object.fromEntries(await sourcesOf('the-duel'));
  const usual = builtInLab('the-duel', builtIn);
  const buggy = compileLab(usual, await starterCodeOf('the-duel', builtIn, 'bug'));
  expect(whatIf(buggy, smallestRound(buggy)).result).not.toBe(whatIf(usual, smallestRound(usual)).result);
});
