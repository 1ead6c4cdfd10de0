import { installMissing, setUp } from './setup/install.js';

/** Runs before npm's scripts, so that each of them works in a bare clone. `--omit=dev` means the same as for npm. */
setUp((root) => installMissing(root, process.argv.includes('--omit=dev') ? 'product' : 'all'));
