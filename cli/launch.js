import { fileURLToPath } from 'node:url';
import { buildIfStale } from './setup/build.js';
import { installMissing, LaunchError } from './setup/install.js';

/**
 * `npm start`: the server runs in this process, so it gets this command's signals and options, and sets its exit code.
 */

const root = fileURLToPath(new URL('../..', import.meta.url));

try {
  installMissing(root);
  if (!process.argv.includes('--help')) buildIfStale(root);
  const { register } = await import('tsx/esm/api');
  register();
  await import('./main.ts');
} catch (error) {
  if (!(error instanceof LaunchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
