import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MODEL, withBug } from '../../support/student-code/raft-bugs.ts';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { startTestServer } from '../../support/server/server.ts';
import { tempFolder } from '../../support/temp-folder.ts';
import { filesIn } from '../../support/unzip.ts';

/** From a saved file to the first problem, with a new process. */
const FOUND_MS = 3_000;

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
  const attempt = () => page.getByRole('button', { name: 'Try it' }).click();
  const write = (code: string) => page.evaluate(`netsplit.write.source(${JSON.stringify(code)})`);

  // WRITE-10 The editor completes the host's members, and explains them. So does the contract beside it.
  const starter = await page.evaluate<string>('netsplit.write.source()');
  const code = page.getByRole('textbox', { name: 'raft.ts' });
  const option = (name: RegExp) => page.getByRole('option', { name });
  await code.press('ControlOrMeta+End');
  await code.pressSequentially('host.');
  await option(/^persist\(some/).waitFor();
  // A list that has only just opened ignores keys, so that nobody accepts it by accident.
  const selected = page.getByRole('option', { selected: true });
  await expect.poll(() => code.press('ArrowDown').then(() => selected.innerText())).not.toMatch(/^after/);
  await code.pressSequentially('mono');
  await page.getByText('Milliseconds. It never goes back.').waitFor();
  await code.press('Tab');
  expect(await page.evaluate('netsplit.write.source()')).toBe(`${starter}host.monotonic`);
  await code.pressSequentially('; raf');
  await option(/^raft$/).waitFor();
  await code.press('Escape');
  await page.getByRole('listbox').waitFor({ state: 'detached' });
  await code.press('Escape');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: 'The contract' }).getByText('Asks one node once.').waitFor();
  await write(starter);

  await attempt();
  await page.getByText(/^Nobody led, although nothing/).waitFor();
  await write(withBug('a vote isn’t saved'));
  await attempt();
  await page
    .getByText(/voted twice in term \d+: .* forgotten the first vote in a crash/)
    .first()
    .waitFor();
  expect((await steps.allInnerTexts()).slice(0, 4)).toEqual([
    expect.stringMatching(/✓\s*Elect/),
    expect.stringMatching(/✓\s*Replicate/),
    expect.stringMatching(/✗\s*Survive/),
    expect.stringMatching(/4\s*A store/),
  ]);

  // What if the node hadn't crashed at that moment, because a message came later?
  await page.getByRole('button', { name: 'What if a message had been lost?' }).click();
  await page.getByRole('button', { name: 'The next message' }).click();
  await page.getByRole('button', { name: /^had/ }).first().click();
  await page
    .getByText(/it ends the same|All rules were kept|voted|led|had already/)
    .first()
    .waitFor();

  // The code stays, and can be handed in.
  await page.reload();
  await page.getByRole('button', { name: 'Try it' }).waitFor();
  expect(await page.evaluate('netsplit.write.source()')).toBe(withBug('a vote isn’t saved'));
  // WRITE-11
  const remembered = (await steps.allInnerTexts()).slice(0, 4).map((text) => text.includes('passed before'));
  expect(remembered).toEqual([true, true, false, false]);
  expect(await page.locator('[aria-current=step]').innerText()).toMatch('Survive');
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save it to hand in' }).click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toBe(withBug('a vote isn’t saved'));
  await page.getByLabel('A file with your Raft').setInputFiles({
    name: 'raft.ts',
    mimeType: 'text/plain',
    buffer: Buffer.from(MODEL),
  });
  await attempt();
  await page.getByText('All four steps hold.').waitFor();
  expect(errors).toEqual([]);

  const loading = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download the folder' }).click();
  const folder = tempFolder(Object.fromEntries(filesIn(readFileSync(await (await loading).path()))));
  const tryIt = (code: string) => {
    writeFileSync(join(folder, 'build-raft/raft.ts'), code);
    const began = performance.now();
    const { stdout, status } = spawnSync('node', ['try.mjs', '--step', '1'], { cwd: join(folder, 'build-raft') });
    return { said: String(stdout), status, tookMs: performance.now() - began };
  };
  const found = tryIt(withBug('votes of an old term count'));
  expect(found).toMatchObject({ status: 1, said: expect.stringMatching(/✗ Step 1: Elect a leader[^]*leads term/) });
  expect(found.tookMs).toBeLessThan(FOUND_MS);
  expect(readFileSync(join(folder, 'build-raft/raft.html'), 'utf8')).toContain('<svg');
  expect(tryIt(MODEL)).toMatchObject({ status: 0, said: expect.stringContaining('✓ Step 1') });
}, 120_000);
