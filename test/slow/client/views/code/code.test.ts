import { expect, test } from 'vitest';
import { loadProtocolCode, linesReporting } from '#client/views/code/code.ts';
import { EXERCISE_LABS } from '#src/course/contents.ts';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';

test.each(EXERCISE_LABS)('$name: the lines that report something can be highlighted', async ({ name }) => {
  const lab = (await labToSimulate(name))!;
  const code = await loadProtocolCode(name);
  const conditions = { nodes: 7, reportLossShare: 0, isBrief: true };
  const played = playRound(lab, defaultSettings(lab), 1, conditions);
  const reported = played.groups.flat().map(({ reported }) => Object.keys(reported));
  expect(reported.flat().length).toBeGreaterThan(0);
  for (const fields of reported)
    for (const field of fields) {
      const lines = [...linesReporting(code, [field])].map((line) => code[line]!.text);
      expect(lines.length).toBeGreaterThan(0);
      for (const line of lines) expect(line).toMatch(new RegExp(`report\\(.*\\b${field}\\b`));
    }
});

test('of two lines that report a field, the one with exactly these fields is highlighted', async () => {
  const code = await loadProtocolCode('traitors');
  const lit = (...fields: string[]) => [...linesReporting(code, fields)].map((line) => code[line]!.text.trim());
  // Both algorithms share the commander's line, and each has its own for the lieutenants.
  expect(lit('attacks')).toEqual(['host.report({ attacks: attack });']);
  expect(lit('receivedOrders', 'attacks')).toEqual(
    Array(2).fill(expect.stringMatching(/\{ attacks\b.*, receivedOrders/)),
  );
});
