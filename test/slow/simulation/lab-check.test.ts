import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { DefinedLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { playClasses } from '#src/simulator/rounds/lab-check.ts';
import { REPOSITORY } from '../../support/repository.ts';

/** What `netsplit sim --labs` finds in the guide's second example. `long/cli/own-labs.test.ts` has the command itself. */

const PRINTER = join(REPOSITORY, 'src/course/template/printer.ts');

/** `misprints` in vitest.config.ts changes the text. */
async function printerWith(from: string, to: string): Promise<DefinedLab> {
  expect(readFileSync(PRINTER, 'utf8').split(from)).toHaveLength(2);
  return (await import(`${PRINTER}?misprint=${encodeURIComponent(JSON.stringify([from, to]))}`)).default;
}

function problemsOf(defined: DefinedLab): string {
  const lab = { ...defined, name: 'printer', title: '' };
  const problemsWith = (changes: object) =>
    playClasses(lab, { ...defaultSettings(lab), ...changes }, { nodes: 7, firstSeed: 1, seeds: 6 }).problems;
  return [{}, ...Object.values(lab.variants)]
    .flatMap((changes) => problemsWith(changes).map(({ text }) => text))
    .join('\n');
}

const [SAFETY, LIVENESS] = ['‘At most one prints at a time’', '‘Everybody who asks gets the printer’'];

test('a lab without a bug passes, also if a group is larger than the class', async () => {
  expect(problemsOf((await import(PRINTER)).default)).toBe('');
  const lab = { ...(await printerWith('size: 3', 'size: 8')), name: 'eight', title: '' };
  const { problems } = playClasses(lab, defaultSettings(lab), { nodes: 7, firstSeed: 3, seeds: 1 });
  expect(JSON.stringify(problems)).not.toMatch('No group was left');
});

test.for([
  ['nobody wins a tie by its id', ' && hasLowerId', ' && false', `${SAFETY} broke`],
  ['both win a tie by their ids', ' && hasLowerId', '', `${LIVENESS} broke`],
  ['one OK is enough', 'okCount < others.length', 'okCount < 1', `${SAFETY} broke`],
  [
    'deferred OKs are never sent',
    'for (const id of deferred)',
    'for (const id of deferred.slice(3))',
    `${LIVENESS} broke`,
  ],
  [
    'only the first deferred OK is sent',
    'for (const id of deferred)',
    'for (const id of deferred.slice(0, 1))',
    `${LIVENESS} broke`,
  ],
  ['the links hold nothing', '!a.reported.asked || !b.reported.asked', 'false', `${SAFETY} held too often`],
  [
    'the printer warms up for a minute',
    "host.choose('finish', ['Done printing'], release)",
    'host.after(60_000, release)',
    'stood still for',
  ],
] as const)('the check fails if %s', async ([, from, to, problem]) => {
  expect(problemsOf(await printerWith(from, to))).toContain(problem);
});
