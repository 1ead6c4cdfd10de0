import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LaunchError } from './install.js';

/**
 * Builds the pages or the command if their sources have changed. A build replaces its folder `dist` as a whole, so even if
 * two commands start at once, neither sees half a build.
 *
 * @typedef {object} Build
 * @property {string} name for people
 * @property {string} config Vite's
 * @property {string} folder where its `dist` is
 * @property {readonly string[]} ingredients everything that affects it
 */

/** @type {Build} */
export const PAGES = {
  name: 'the pages',
  config: 'vite.config.ts',
  folder: 'client',
  // Students download a part of the grader, and a learner's page runs the server's rooms as the demo does.
  // The console shows its guide as its help.
  ingredients: [
    'client',
    'src',
    'cli/grader',
    'signaling',
    'docs/console.md',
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
  ingredients: ['cli', 'client', 'signaling', 'src', 'package.json', 'package-lock.json'],
};

/** The names of a finished build, `dist`, of builds in progress, `dist.*`, and of the type check's files. */
const BUILD_OUTPUT = /^dist(\.|$)|^\.svelte-check$/;

/** This file has the hash of a build's ingredients, and is replaced with it. */
const STAMP = '.ingredients';

/**
 * A plugin for Vite that writes the stamp, so that `npm run build` saves the next start from building again.
 *
 * @param {Build} build
 * @returns {import('vite').Plugin}
 */
export function stamp(build) {
  let source = '';
  return {
    name: 'stamp',
    apply: 'build',
    // Before the sources are read: one that is saved during the build makes it stale.
    buildStart() {
      source = hashIngredients(fileURLToPath(new URL('../..', import.meta.url)), build);
    },
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: STAMP, source });
    },
  };
}

/**
 * Depends only on the files' contents, because a fresh clone changes all their times.
 *
 * @param {string} root of the repository
 * @param {Pick<Build, 'ingredients'>} build
 */
export function hashIngredients(root, { ingredients }) {
  const hash = createHash('sha256');
  for (const ingredient of ingredients) addToHash(hash, root, ingredient);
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
 * @param {string} ingredients as `hashIngredients` gives them
 */
export function isFresh(dist, ingredients) {
  const file = join(dist, STAMP);
  return existsSync(file) && readFileSync(file, 'utf8') === ingredients;
}

/**
 * Moves a finished build to `dist`, unless another command has just done the same.
 *
 * @param {string} dist
 * @param {string} built the folder of the finished build, next to `dist`
 * @param {string} ingredients
 */
export function takePlace(dist, built, ingredients) {
  const former = `${built}.former`;
  if (!isFresh(dist, ingredients)) {
    moveIfThere(dist, former);
    moveUnlessTaken(built, dist);
  }
  rmSync(built, { recursive: true, force: true });
  rmSync(former, { recursive: true, force: true });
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
  const ingredients = hashIngredients(root, build);
  if (isFresh(dist, ingredients)) return;
  // Standard output belongs to the command, and scripts read it.
  console.error(`Building ${build.name} …`);
  const built = `${dist}.${process.pid}`;
  const vite = join(root, 'node_modules', 'vite', 'bin', 'vite.js');
  // In a separate process, so that the server doesn't keep the bundler's memory all day.
  const child = spawnSync(process.execPath, [vite, 'build', '--config', build.config, '--outDir', built], {
    cwd: root,
    // Even a test runner gets the same pages as a class.
    env: { ...process.env, NODE_ENV: 'production' },
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
  });
  if (child.status !== 0) {
    rmSync(built, { recursive: true, force: true });
    throw new LaunchError(
      `Building ${build.name} failed:\n${child.stdout}${child.stderr}${child.error?.message ?? ''}`,
    );
  }
  takePlace(dist, built, ingredients);
}
