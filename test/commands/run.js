import { fileURLToPath } from 'node:url';
import { installMissing, LaunchError } from '#cli/setup/install.js';

/** Installs what's missing, then runs one of these commands. */

const COMMANDS = {
  bench: () => import('./bench.ts'),
  check: () => import('#cli/check.ts'),
  grade: () => import('./grade.ts'),
  pictures: () => import('./pictures.ts'),
  sim: () => import('#cli/sim.ts'),
  soak: () => import('./soak.ts'),
};

// The rest are the command's own arguments.
const [name] = process.argv.splice(2, 1);
try {
  installMissing(fileURLToPath(new URL('../..', import.meta.url)));
  const { register } = await import('tsx/esm/api');
  register();
  await COMMANDS[/** @type {keyof typeof COMMANDS} */ (name)]();
} catch (error) {
  if (!(error instanceof LaunchError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
