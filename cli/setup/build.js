import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LaunchError } from './install.js';

/**
 * Builds the web pages or the `netsplit` command if their sources have changed. A build replaces its folder `dist` as a
 * whole, so even if two commands start at once, neither sees half a build.
 *
 * @typedef {object} Build
 * @property {string} name what messages call the build
 * @property {string} config the path of its Vite configuration
 * @property {string} folder the folder that has its `dist`
 * @property {readonly string[]} inputs all files and folders that affect it
 */

/** @type {Build} */
export const PAGES = {
  name: 'the pages',
  config: 'vite.config.ts',
  folder: 'client',
  // The pages include `try.mjs`, a part of the grader that students download, and the signaling server's rooms for the
  // demo. They also show docs/console.md as help, and the faces' licence is made from ours.
  inputs: [
    'client',
    'src',
    'cli/grader',
    'signaling',
    'docs/console.md',
    'LICENSE',
    'vite.config.ts',
    'package.json',
    'package-lock.json',
  ],
};

/** @type {Build} */
export const COMMAND = {
  name: 'the command',
  config: 'cli/vite.config.ts',
  folder: 'cli',
  inputs: ['cli', 'client', 'signaling', 'src', 'package.json', 'package-lock.json'],
};

/** Left out of the hash: a finished build (`dist`), builds in progress (`dist.*`), and svelte-check's files. */
const BUILD_OUTPUT = /^dist(\.|$)|^\.svelte-check$/;

/** The stamp is a file in `dist` with the hash of the inputs from which that build was made. */
const STAMP_FILE = '.ingredients';

/**
 * A plugin for Vite that writes the stamp, so that `npm run build` saves the next start from building again.
 *
 * @param {Build} build
 * @returns {import('vite').Plugin}
 */
export function stampPlugin(build) {
  let inputsHash = '';
  return {
    name: 'stamp',
    apply: 'build',
    // The hash is taken before the sources are read, so a file that is saved during the build makes the build stale.
    buildStart() {
      inputsHash = hashInputs(fileURLToPath(new URL('../..', import.meta.url)), build);
    },
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: STAMP_FILE, source: inputsHash });
    },
  };
}

/**
 * Hashes the files' paths and contents, but not their times, which a fresh clone changes.
 *
 * @param {string} root the repository's folder
 * @param {Pick<Build, 'inputs'>} build
 */
export function hashInputs(root, { inputs }) {
  const hash = createHash('sha256');
  for (const input of inputs) addToHash(hash, root, input);
  return hash.digest('hex');
}

/**
 * @param {import('node:crypto').Hash} hash
 * @param {string} root
 * @param {string} path with slashes, so that every system hashes the same
 */
function addToHash(hash, root, path) {
  const entries = listFolder(join(root, path));
  if (entries === undefined) {
    const contents = readFileSync(join(root, path));
    hash.update(`${path}\0${contents.length}\0`).update(contents);
    return;
  }
  for (const name of entries.sort()) {
    if (BUILD_OUTPUT.test(name)) continue;
    addToHash(hash, root, `${path}/${name}`);
  }
}

/**
 * @param {string} path
 * @returns {string[] | undefined} undefined for a file
 */
function listFolder(path) {
  try {
    return readdirSync(path);
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === 'ENOTDIR') return undefined;
    throw error;
  }
}

/**
 * @param {string} dist the folder of a build
 * @param {string} inputsHash the result of `hashInputs`
 */
export function isFresh(dist, inputsHash) {
  const file = join(dist, STAMP_FILE);
  return existsSync(file) && readFileSync(file, 'utf8') === inputsHash;
}

/**
 * Moves a finished build to `dist`, unless another command has just done the same.
 *
 * @param {string} dist
 * @param {string} newDist the folder of the finished build, next to `dist`
 * @param {string} inputsHash
 */
export function publishBuild(dist, newDist, inputsHash) {
  const oldDist = `${newDist}.former`;
  if (!isFresh(dist, inputsHash)) {
    moveIfThere(dist, oldDist);
    moveUnlessTaken(newDist, dist);
  }
  rmSync(newDist, { recursive: true, force: true });
  rmSync(oldDist, { recursive: true, force: true });
}

/**
 * @param {string} from
 * @param {string} to
 */
function moveIfThere(from, to) {
  try {
    renameSync(from, to);
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ENOENT') throw error;
  }
}

/**
 * @param {string} from
 * @param {string} to  a folder that another command may have filled a moment ago
 */
function moveUnlessTaken(from, to) {
  try {
    renameSync(from, to);
  } catch (error) {
    const code = /** @type {NodeJS.ErrnoException} */ (error).code ?? '';
    if (!['ENOTEMPTY', 'EEXIST', 'EPERM'].includes(code)) throw error;
  }
}

/**
 * @param {string} root
 * @param {Build} build
 */
export function buildIfStale(root, build) {
  const dist = join(root, build.folder, 'dist');
  const inputsHash = hashInputs(root, build);
  if (isFresh(dist, inputsHash)) return;
  // Standard output belongs to the command, and scripts read it.
  console.error(`Building ${build.name} …`);
  const newDist = `${dist}.${process.pid}`;
  const vite = join(root, 'node_modules', 'vite', 'bin', 'vite.js');
  // In a separate process, so that the server doesn't keep the bundler's memory all day.
  const child = spawnSync(process.execPath, [vite, 'build', '--config', build.config, '--outDir', newDist], {
    cwd: root,
    // Even under a test runner, which sets NODE_ENV to 'test', this is a production build.
    env: { ...process.env, NODE_ENV: 'production' },
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
  });
  if (child.status !== 0) {
    rmSync(newDist, { recursive: true, force: true });
    throw new LaunchError(
      `Building ${build.name} failed:\n${child.stdout}${child.stderr}${child.error?.message ?? ''}`,
    );
  }
  publishBuild(dist, newDist, inputsHash);
}
