import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { yamlOf } from '#src/lesson/plan/plan-file.ts';
import { planNamed } from '../../soak/rehearsal/rehearsal.ts';
import { MAX_WAIT_MS, WaitTimer } from '../../soak/rehearsal/waits.ts';

/** The parts of `npm run soak -- rehearsal` that need no browser. `long/browser/rehearsal.test.ts` has the rest. */

const question = (...whom: string[]) => ({ what: 'The question', whom });

test('a long wait is reported once, with everybody’s share, even if it had a short gap', () => {
  const timer = new WaitTimer();
  const seen = [
    timer.see(question('Ann'), 0),
    timer.see(question('Ann', 'Bob'), 8_000),
    timer.see(null, 9_000),
    timer.see(question('Bob'), 12_000),
    timer.see(null, 20_000),
    timer.end(),
  ];
  expect(seen.filter(Boolean)).toEqual(['The question waited 12 s: 12 s for Bob, 8 s for Ann.']);
});

test('short waits for different things don’t add up', () => {
  const timer = new WaitTimer();
  const round = { what: 'The round', whom: ['Ann'] };
  const seen = [
    timer.see(question('Ann'), 0),
    timer.see(question('Ann'), MAX_WAIT_MS),
    timer.see(round, MAX_WAIT_MS + 1),
    timer.see(round, 2 * MAX_WAIT_MS),
    timer.end(),
  ];
  expect(seen.filter(Boolean)).toEqual([]);
});

test('a wrong name gets the names of the bundled plans', async () => {
  await expect(planNamed('mergin')).rejects.toThrow(/'mergin' is neither .* first-lesson, merging/);
});

test('a plan can come from a file', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'netsplit-plan-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const { plan } = await planNamed('merging');
  await writeFile(join(folder, 'monday.yaml'), yamlOf(plan));
  expect(await planNamed(join(folder, 'monday.yaml'))).toEqual({ name: 'file-monday', plan });
});
