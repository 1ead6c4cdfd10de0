import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/**
 * Installs the npm packages if any are missing. It runs before they're there, so it only imports Node's own modules.
 */

const NPM_FLAGS_BY_SCOPE = {
  // Without the second flag, npm also installs TypeScript, because libraries name it as an optional peer.
  product: ['--omit=dev', '--legacy-peer-deps'],
  // Without this flag, npm leaves out devDependencies if NODE_ENV is 'production'.
  all: ['--include=dev'],
};

/** A failure that its message explains, so it's printed without a stack. */
export class LaunchError extends Error {}

/**
 * Runs the setup's steps. If they throw a `LaunchError`, says why and ends the process.
 *
 * @param {(root: string) => void} runSteps is called with the repository's folder
 */
export function setUp(runSteps) {
  try {
    runSteps(fileURLToPath(new URL('../..', import.meta.url)));
  } catch (error) {
    if (!(error instanceof LaunchError)) throw error;
    console.error(error.message);
    process.exit(1);
  }
}

/**
 * @typedef {object} LockedPackage what a lock file says of one package
 * @property {string} [version]
 * @property {string} [integrity]
 * @property {boolean} [dev] only tests and tools need it
 * @property {boolean} [optional] may be absent, for example because it is for another system
 * @property {boolean} [devOptional] tests and tools need it, and it's optional for the product
 *
 * @typedef {{ [path: string]: LockedPackage }} LockedPackages
 *
 * @typedef {'product' | 'all'} Scope only `dependencies`, or `devDependencies` as well
 */

/**
 * @param {string} running for example '26.1.0'
 * @param {string} needed  for example '>=26'
 */
export function assertNodeVersion(running, needed) {
  const major = Number(needed.replace('>=', ''));
  if (parseInt(running) >= major) return;
  throw new LaunchError(
    `Netsplit needs Node ${major} or newer; this is Node ${running}. Get it from https://nodejs.org.`,
  );
}

/**
 * The packages that `package-lock.json` requires, but `node_modules` lacks in that version.
 *
 * @param {LockedPackages} wanted
 * @param {LockedPackages} installed
 * @param {Scope} scope
 */
export function missingPackages(wanted, installed, scope) {
  const missing = [];
  for (const [path, locked] of Object.entries(wanted)) {
    // The path '' is the project itself.
    if (path === '' || (scope === 'product' && locked.dev === true)) continue;
    const installedPackage = installed[path];
    if (installedPackage === undefined) {
      if (locked.optional !== true && locked.devOptional !== true) missing.push(path);
    } else if (installedPackage.version !== locked.version || installedPackage.integrity !== locked.integrity) {
      missing.push(path);
    }
  }
  return missing;
}

/**
 * @param {string} root the repository's folder
 * @param {Scope} needed
 */
export function installMissing(root, needed) {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  assertNodeVersion(process.versions.node, manifest.engines.node);

  const wanted = readPackages(join(root, 'package-lock.json'));
  const installed = readPackages(join(root, 'node_modules', '.package-lock.json'));
  if (missingPackages(wanted, installed, needed).length === 0) return;

  // `npm ci` deletes node_modules first. So if devDependencies were installed, they're installed again.
  const scope = Object.values(installed).some(({ dev }) => dev) ? 'all' : needed;
  console.log(`Installing ${scope === 'all' ? 'all packages' : 'the packages that Netsplit needs'} (npm ci) …`);
  npmCi(root, scope);
}

/**
 * @param {string} file a lock file; if it's missing, there are no packages
 * @returns {LockedPackages}
 */
function readPackages(file) {
  let text;
  try {
    text = readFileSync(file, 'utf8');
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'ENOENT') return {};
    throw error;
  }
  return JSON.parse(text).packages;
}

/**
 * @param {string} root
 * @param {Scope} scope
 */
function npmCi(root, scope) {
  const flags = ['ci', ...NPM_FLAGS_BY_SCOPE[scope], '--no-audit', '--no-fund', '--loglevel=error'];
  // Every system starts npm differently. Under `npm start`, this variable has the path of npm's script.
  const npmScript = process.env['npm_execpath'];
  const [command, args] = npmScript?.endsWith('.js') ? [process.execPath, [npmScript, ...flags]] : ['npm', flags];
  const result = spawnSync(command, args, {
    cwd: root,
    stdio: ['ignore', 'inherit', 'pipe'],
    encoding: 'utf8',
    // On Windows, `npm` is a shell script, not a program.
    shell: command === 'npm' && process.platform === 'win32',
  });
  if (result.status === 0) return;
  throw new LaunchError(explainFailure(result.error?.message ?? result.stderr));
}

/** @param {string} npmOutput */
export function explainFailure(npmOutput) {
  // If the lock file is wrong, npm also prints its whole usage.
  const [npmError = ''] = npmOutput.trim().split(/\n.*\n.*Clean install a project/);
  if (/ENOENT.*npm|spawnSync npm/.test(npmOutput))
    return `npm was not found. It comes with Node: install Node from https://nodejs.org.\n${npmError}`;
  if (/ENOTFOUND|EAI_AGAIN|ETIMEDOUT|ECONNREFUSED|ECONNRESET|ENETUNREACH|network/i.test(npmOutput))
    return `The packages could not be fetched: npm does not reach its registry. Connect this computer to the internet once and start again; afterwards no internet is needed.\n${npmError}`;
  if (/EACCES|EPERM/.test(npmOutput))
    return `The packages could not be written: this user may not write here. Start from a folder of your own.\n${npmError}`;
  if (/ENOSPC/.test(npmOutput))
    return `The packages could not be written: the disk is full. Free 500 MB and start again.\n${npmError}`;
  return `npm ci failed. Delete the folder node_modules and start again; if it fails again, npm said why:\n${npmError}`;
}
