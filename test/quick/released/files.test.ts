import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import { importTrace } from '#client/session/replay/import-trace.ts';
import { ReplayedActivity } from '#client/session/replay/replayed-activity.ts';
import { planInLink } from '#client/views/plan-editor/plan-address.ts';
import { savedPlans } from '#client/views/plan-editor/saved-plans.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import { planInFile } from '#src/lesson/plan/plan-file.ts';
import { REPOSITORY } from '../../support/repository.ts';

/** Files that a released version has written. Teachers have such files, so if a test fails, mend the reader. */

const bytesOf = (name: string) => readFileSync(join(REPOSITORY, 'test/quick/released', name));

async function expectToOpen(text: string, plan: unknown): Promise<void> {
  const written: unknown = parse(text);
  const stored = JSON.stringify({ id: 'ab', plan: written, savedAt: 1 });
  vi.stubGlobal('localStorage', { 'netsplit.plan.ab': stored, getItem: () => stored });
  onTestFinished(() => void vi.unstubAllGlobals());

  expect(await planInFile(text, CATALOGUE)).toEqual({ plan });
  expect(await planInLink(`plan=${encodeURIComponent(JSON.stringify(written))}`)).toEqual({ plan });
  expect(savedPlans()).toEqual([{ id: 'ab', plan, savedAt: 1 }]);
}

test('a plan of version 1.0 opens, with every kind of step, from a file, a link or the browser’s storage', async () => {
  const text = bytesOf('plan-1.0.yaml').toString();
  await expectToOpen(text, parse(text));
});

test('a step that names the-shared-board, as a lab or a puzzle, opens one-list-two-sides with its notes', async () => {
  const steps = [
    { lab: 'the-shared-board', settings: { apart: 'everybody' }, notes: 'Ask first.' },
    { puzzle: 'the-shared-board' },
  ];
  await expectToOpen(stringify({ title: 'Week 9', steps }), {
    title: 'Week 9',
    steps: [{ lab: 'one-list-two-sides', notes: 'Ask first.' }, { lab: 'one-list-two-sides' }],
  });
});

test('a recording of version 1.0 opens, with its labs’ results and its board', async () => {
  const file = await importTrace(new Blob([brotliDecompressSync(bytesOf('recording-1.0.ndjson.br')).toString()]));
  assert(file.ok, file.ok ? '' : file.problem);
  const replayed = await ReplayedActivity.load(file.activities, file.traceIndex, file.names);
  const endings = replayed.labs.map(({ to }) => replayed.viewAt(to - 1));

  expect(replayed.isComplete).toBe(true);
  expect(endings.map((view) => [view?.result, view?.slides?.at(-1)?.idea?.name])).toEqual([
    ['6 of you wanted one ticket each. The shop sold 8, and 2 of you paid more than once.', 'at-least-once delivery'],
    ['With the whole list as one value, last write wins kept 4 of 7 things.', 'clock skew'],
  ]);
  expect(boardsOf(file.traceIndex).edition(0).edits).toHaveLength(7);
});
