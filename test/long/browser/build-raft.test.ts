import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TypeDeclarations } from '#client/pages/write/editor/type-declarations.ts';
import { compileRaft } from '#client/sandbox/compile.ts';
import { findViolation } from '#src/workshop/projects/build-raft/search.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import { MODEL, withBug } from '../../support/student-code/raft-bugs.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { startTestServer } from '../../support/server/server.ts';
import { unzippedFolder } from '../../support/temp-folder.ts';
import { EDITOR, WHAT_IF } from '../../support/tabs/controls.ts';
import { escaped, part, sees, words } from '../../support/tabs/parts.ts';
import { REPOSITORY } from '../../support/repository.ts';

/** From a saved file to the first problem, with a new process. It's processor time, so a busy machine fails nothing. */
const FOUND_MS = 3_000;

/** Enough to find both bugs. */
const MAX_RUNS = 120;

const FILE = 'raft.ts';
const TITLES = RAFT_STEPS.map(({ title }) => title);

/** The page plays the same seeds, so it has to say the same. */
const findingIn = (code: string, step: number): string =>
  findViolation({ step, raft: compileRaft(code), seeds: Array(MAX_RUNS).keys() })!.says;

/** How the contract explains a member of the host. Pages show code without its backticks. */
function docOf(member: string): string {
  const declarations = readFileSync(join(REPOSITORY, 'client/pages/write/raft/download/netsplit.d.ts'), 'utf8');
  const { doc } = new TypeDeclarations([declarations]).membersAt('Host', []).find(({ name }) => name === member)!;
  expect(doc).not.toBe('');
  return doc.replaceAll('`', '');
}

test('students build Raft in the page, or with the folder that it offers', async ({ onTestFinished }) => {
  const server = await startTestServer();
  onTestFinished(() => server.stop());
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.goto(`${server.origin}/write/build-raft`);
  const steps = page.getByRole('listitem');
  const attempt = () => page.getByRole('button', { name: EDITOR.tryIt }).click();
  const write = (code: string) => page.evaluate(`netsplit.write.source(${JSON.stringify(code)})`);

  // The editor completes the host's members, and explains them. So does the contract beside it.
  const starter = await page.evaluate<string>('netsplit.write.source()');
  const code = page.getByRole('textbox', { name: FILE });
  const option = (name: RegExp) => page.getByRole('option', { name });
  await code.press('ControlOrMeta+End');
  await code.pressSequentially('host.');
  await option(/^persist\(some/).waitFor();
  // A list that has only just opened ignores keys, so that nobody accepts it by accident.
  const selected = page.getByRole('option', { selected: true });
  await expect.poll(() => code.press('ArrowDown').then(() => selected.innerText())).not.toMatch(/^after/);
  await code.pressSequentially('mono');
  await words(page, docOf('monotonic')).waitFor();
  await code.press('Tab');
  expect(await page.evaluate('netsplit.write.source()')).toBe(`${starter}host.monotonic`);
  await code.pressSequentially('; raf');
  await option(/^raft$/).waitFor();
  await code.press('Escape');
  await page.getByRole('listbox').waitFor({ state: 'detached' });
  await code.press('Escape');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await words(page.getByRole('region', { name: EDITOR.contract }), docOf('ask')).waitFor();
  await write(starter);

  await attempt();
  await sees(page, 'raft-step-broken', TITLES[0]!);
  await sees(page, 'raft-finding', findingIn(starter, 1));
  await write(withBug('a vote isn’t saved'));
  await attempt();
  await sees(page, 'raft-step-broken', '✗', TITLES[2]!);
  await sees(page, 'raft-finding', findingIn(withBug('a vote isn’t saved'), 3));
  for (const title of TITLES.slice(0, 2)) await sees(page, 'raft-step-passed', '✓', title);
  await sees(page, 'raft-step-open', 4, TITLES[3]!);

  // What if the node hadn't crashed at that moment, because a message came later?
  await page.getByRole('button', { name: EDITOR.whatIf }).click();
  await page.getByRole('button', { name: WHAT_IF.nextMessage }).click();
  await page.getByRole('button', { name: WHAT_IF.change }).first().click();
  await page.getByRole('button', { name: WHAT_IF.goOn }).waitFor();

  // The code stays, and can be handed in.
  await page.reload();
  await page.getByRole('button', { name: EDITOR.tryIt }).waitFor();
  expect(await page.evaluate('netsplit.write.source()')).toBe(withBug('a vote isn’t saved'));
  // The browser remembers which steps of the project have passed.
  const remembered = (await steps.allInnerTexts()).slice(0, 4).map((text) => text.includes(EDITOR.passedBefore));
  expect(remembered).toEqual([true, true, false, false]);
  expect(await page.locator('[aria-current=step]').innerText()).toContain(TITLES[2]);
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: EDITOR.handIn }).click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toBe(withBug('a vote isn’t saved'));
  await page.locator('input[type=file]').setInputFiles({
    name: FILE,
    mimeType: 'text/plain',
    buffer: Buffer.from(MODEL),
  });
  await attempt();
  await page.locator('[role=status].good').waitFor();
  expect(await part(page, 'raft-step-passed').count()).toBe(RAFT_STEPS.length);
  expect(errors).toEqual([]);

  const loading = page.waitForEvent('download');
  await page.getByRole('link', { name: EDITOR.download }).click();
  const folder = unzippedFolder(await (await loading).path());
  const tryIt = (code: string) => {
    writeFileSync(join(folder, 'build-raft/raft.ts'), code);
    const script = 'node try.mjs --step 1; status=$?; times >&2; exit $status';
    const { stdout, stderr, status } = spawnSync('/bin/sh', ['-c', script], { cwd: join(folder, 'build-raft') });
    // The last line of `times` begins with the user time of the shell's children.
    const [, minutes, seconds] = /(\d+)m([\d.]+)s \S+\n$/.exec(String(stderr))!;
    return { said: String(stdout), status, tookMs: 60_000 * Number(minutes) + 1_000 * Number(seconds) };
  };
  const found = tryIt(withBug('votes of an old term count'));
  const firstStep = (mark: string) => expect.stringMatching(`${mark}.*${escaped(TITLES[0]!)}`);
  expect(found).toMatchObject({ status: 1, said: firstStep('✗') });
  expect(Object.keys(RAFT_STEPS[0]!.rules).filter((rule) => found.said.includes(rule))).not.toEqual([]);
  expect(found.tookMs).toBeLessThan(FOUND_MS);
  expect(readFileSync(join(folder, 'build-raft/raft.html'), 'utf8')).toContain('<svg');
  expect(tryIt(MODEL)).toMatchObject({ status: 0, said: firstStep('✓') });
}, 120_000);
