import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { launchBrowser } from '../../support/browsers/browser.ts';
import { fullMesh, pairAt } from '../../support/tabs/classroom.ts';
import { printedJoinUrl } from '../../support/server/printed-address.ts';
import { tempFolder } from '../../support/temp-folder.ts';
import { until } from '../../support/until.ts';
import { REPOSITORY } from '../../support/repository.ts';
import { STUDENT } from '../../support/tabs/controls.ts';
import { words } from '../../support/tabs/parts.ts';

const INGREDIENTS = [
  'cli',
  'client',
  'docs',
  'signaling',
  'src',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'vite.config.ts',
  'LICENSE',
];

/** From a saved file to a visible change. On an idle machine that's at most a second. */
const SEEN_MS = 20_000;

const ADDED_WORDS = 'Added while the page was open';

test('npm run dev shows a changed page in the open browser, and starts a changed server again', async () => {
  const copy = tempFolder();
  const isBuilt = (path: string) => path.startsWith(join(REPOSITORY, 'client', 'dist'));
  for (const name of INGREDIENTS)
    cpSync(join(REPOSITORY, name), join(copy, name), { recursive: true, filter: (path) => !isBuilt(path) });
  symlinkSync(join(REPOSITORY, 'node_modules'), join(copy, 'node_modules'));
  const change = (path: string, from: string, to: string) => {
    const text = readFileSync(join(copy, path), 'utf8');
    expect(text).toContain(from);
    writeFileSync(join(copy, path), text.replace(from, to));
  };

  const joinUrl = await printedJoinUrl('npm', ['run', 'dev', '--'], copy);
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const students = await pairAt(joinUrl, browser);

  const [{ page }] = students;
  await page.getByRole('switch', { name: STUDENT.plug }).waitFor();
  await page.evaluate('stays = true');
  change('client/pages/student/node/Plug.svelte', '</button>', `${ADDED_WORDS}</button>`);
  await words(page, ADDED_WORDS).waitFor({ timeout: SEEN_MS });
  expect(await page.evaluate('stays'), 'the page was not loaded again').toBe(true);

  change('signaling/http/web.ts', 'ok: true', 'isChanged: true');
  const health = () => fetch(new URL('/health', joinUrl)).then((response) => response.text());
  const isChanged = async () => (await health().catch(() => '')).includes('isChanged');
  await until(isChanged, { what: 'the new server', deadlineMs: SEEN_MS });
  await fullMesh(students);
});
