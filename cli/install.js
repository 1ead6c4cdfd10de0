import { installMissing, setUp } from './setup/install.js';

/**
 * Installs missing packages before each of npm's scripts, so that they work in a fresh clone. `--omit=dev` means the
 * same as for npm: only the product's packages, without devDependencies.
 */
setUp((root) => installMissing(root, process.argv.includes('--omit=dev') ? 'product' : 'all'));
