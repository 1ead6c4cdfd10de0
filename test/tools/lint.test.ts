import { expect, test } from 'vitest';
import { REPOSITORY, runScript, runTool, type ToolRun } from './run-tool.ts';

const ESLINT = ['--config', 'eslint.config.js', '--max-warnings', '0'];
const UNUSED = ['--report-unused-disable-directives-severity', 'error'];
const SVELTE = ['--fail-on-warnings', '--output', 'human', '--tsconfig', 'client/tsconfig.json'];

/** Checks that read the code, and don't run it. */
test.concurrent.each<[string, () => Promise<ToolRun>]>([
  ['lint', () => runTool('eslint', [...ESLINT, ...UNUSED, '.'])],
  ['types of the pages', () => runTool('svelte-check', SVELTE)],
  ['types of everything else', () => runTool('typescript', ['-p', 'test'])],
  // Its own settings have no types of either.
  ['a core that needs neither a browser nor Node', () => runTool('typescript', ['-p', 'src'])],
  ['import directions', () => runScript('.dependency-cruiser.js', [], REPOSITORY)],
  ['unused code', () => runTool('knip', ['--config', 'knip.js', '--no-progress'])],
  ['formatting', () => runTool('prettier', ['--check', '--log-level=warn', '.'])],
  ['size of a first load', () => runScript('.size-limit.js', [], REPOSITORY)],
])('%s', async (_, check) => {
  const { succeeded, output } = await check();
  if (!succeeded) expect.fail(output);
});
