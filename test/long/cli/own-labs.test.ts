import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { buildIfStale, COMMAND, PAGES } from '#cli/setup/build.js';
import { REPOSITORY } from '../../support/repository.ts';
import { startTestServer } from '../../support/server/server.ts';
import { addFiles, tempFolder } from '../../support/temp-folder.ts';
import { until } from '../../support/until.ts';

/** The command with a lecturer's own labs, in a folder that has nothing installed. */

for (const build of [COMMAND, PAGES]) buildIfStale(REPOSITORY, build);

function netsplit(cwd: string, ...args: string[]) {
  const program = join(REPOSITORY, 'cli/dist/netsplit.js');
  return spawnSync(process.execPath, [program, ...args], { cwd, env: {}, encoding: 'utf8' });
}

/** A lab whose protocol begins with this code, which is in line 8. */
const labThat = (begins: string) => `import * as v from 'valibot';
import { defineLab, markedRight } from 'netsplit/lab';
export default defineLab({
  question: { setup: 'All are here.', question: 'Do all say so?', answers: [markedRight('Yes'), 'No'] },
  messages: {},
  reports: { isHere: v.boolean() },
  create: (host) => ({ start() {
    ${begins}
  } }),
  steps: [{ label: 'All say so', until: (group) => group.every(({ reported }) => reported.isHere) }],
});`;
const REPORTS = 'host.report({ isHere: true });';

test('each mistake is told by file and line, the good labs are taught, and a save reloads one', async () => {
  const labs = tempFolder({
    'good/lab.ts': labThat(REPORTS),
    'misspelt/lab.ts': labThat('host.report({ isHere true });'),
    'throws-at-once/lab.ts': `\nthrow new Error('Too early');`,
    'throws-later/lab.ts': labThat(`throw new Error('Too late');`),
    'loops/lab.ts': labThat('for (;;) host.random();'),
    'waits/lab.ts': labThat(`if (host.self !== host.group[0]) ${REPORTS}`),
    'rumours/lab.ts': labThat(REPORTS),
    'exports-nothing/lab.ts': '',
  });
  const server = await startTestServer({ args: ['--labs', labs] });
  onTestFinished(() => server.stop());
  for (const message of [
    'misspelt/lab.ts:8: This can’t be compiled',
    'throws-at-once/lab.ts:2: The lab threw an error while it was imported: Error: Too early',
    'throws-later/lab.ts:8: The lab threw an error in a simulated round: Error: Too late',
    'loops/lab.ts:8: The lab was still running here',
    'the step ‘All say so’ never finished',
    'rumours: Netsplit already uses the name ‘rumours’',
    'exports-nothing/lab.ts: This file exports no lab',
  ])
    expect(server.output).toContain(message);

  const textAt = async (address: string) => (await fetch(new URL(address, server.origin))).text();
  const offered = async () => (await textAt(server.joinUrl)).match(/\/assets\/[a-z-]+-[\da-f]{12}\.js/g)!;
  expect(await offered()).toEqual([expect.stringContaining('/good-'), expect.stringContaining('/waits-')]);

  const save = (text: string, message: string) => {
    addFiles(labs, { 'good/lab.ts': text });
    return until(() => server.output.includes(message), { what: message, deadlineMs: 30_000 });
  };
  await save(labThat(REPORTS).replace('All are here.', 'All have come.'), 'Your lab ‘good’ is reloaded.');
  await save('{', 'Your lab ‘good’ stays as it was before this save.');
  expect(await textAt((await offered())[0])).toContain('All have come.');
}, 120_000);

test('sim says where a round hangs, even if only a sleeper makes it hang', () => {
  const impatient = `const tick = (left: number, at = host.monotonic()) => host.after(500, () => {
    if (host.monotonic() - at < 2_000) left > 0 ? tick(left - 1) : ${REPORTS} }); tick(16);`;
  const labs = tempFolder({ 'impatient/lab.ts': labThat(impatient) });
  const { status, stdout } = netsplit(labs, ...'sim --labs . --nodes 4 --seed 3 --seeds 1'.split(' '));
  expect(stdout).toMatch(/the step ‘All say so’ never finished\. (\w+) fell asleep[^]*\1 .* reported nothing/);
  expect(status).toBe(1);
});

test('sim stops a loop that the first check has missed, and says where it is', () => {
  const labs = tempFolder({ 'loops/lab.ts': labThat(`while (host.group.length === 4) host.random(); ${REPORTS}`) });
  const { status, stderr } = netsplit(labs, ...'sim --labs . --nodes 4'.split(' '));
  expect([status, stderr]).toEqual([
    1,
    expect.stringMatching(/is loaded[^]*loops\/lab\.ts:8: The lab was still running/),
  ]);
}, 60_000);

test('new-lab writes a lab that makes its point, and refuses to overwrite it or to take a name of ours', () => {
  const folder = tempFolder();
  expect(netsplit(folder, 'new-lab', 'labs/mine').stdout).toContain('netsplit sim --labs labs --scenario mine');
  const played = netsplit(folder, ...'sim --labs labs --scenario mine --nodes 7 --seeds 3'.split(' '));
  expect(played).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^mine, with its usual settings\n {2}3 of 3 classes/),
  });

  addFiles(folder, { 'labs/mine/lab.ts': 'my work' });
  for (const name of ['mine', 'gossip', 'Lab1']) expect(netsplit(folder, 'new-lab', `labs/${name}`).status).toBe(2);
  expect(readFileSync(join(folder, 'labs/mine/lab.ts'), 'utf8')).toBe('my work');
});

test('the check fails if a bug is planted in a variant of the second example, and its command repeats that', () => {
  const folder = tempFolder();
  netsplit(folder, 'new-lab', 'labs/mine', '--printer');
  expect(netsplit(folder, ...'sim --labs labs --seeds 6'.split(' ')).status).toBe(0);

  const source = readFileSync(join(folder, 'labs/mine/lab.ts'), 'utf8');
  addFiles(folder, { 'labs/mine/lab.ts': source.replace(' && hasLowerId', ' && false') });
  const { status, stdout } = netsplit(folder, ...'sim --labs labs --seeds 6'.split(' '));
  const breach = /FAILED: The property ‘At most one prints at a time’ broke.*/;
  expect([status, stdout]).toEqual([1, expect.stringMatching(breach)]);
  const repeated = netsplit(folder, ...stdout.match(/see its events: netsplit (.*)/)![1]!.split(' '));
  expect([repeated.status, repeated.stdout.match(breach)![0]]).toEqual([1, stdout.match(breach)![0]]);
  expect(repeated.stdout).toMatch(/ s {2}\w+ got ‘request’ {"time":1} from \w+/);
}, 60_000);
