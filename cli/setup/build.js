import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LaunchError } from './install.js';

/**
 * Builds the client if its sources have changed. The build replaces `client/dist` as a whole, so even if two commands
 * start at once, neither sees half a build.
 */

/** Everything that affects the build. */
const INGREDIENTS = ['client', 'src', 'package-lock.json'];

/** `dist`, and `dist.*` in progress. */
const RESULT = /^dist(\.|$)/;

/** This file has the hash of a build's ingredients, and is replaced with it. */
const STAMP = '.ingredients';

/**
 * Depends only on the files' contents, because a fresh clone changes all their times.
 *
 * @param {string} root of the repository
 */
export function hashIngredients(root) {
  const hash = createHash('sha256');
  for (const ingredient of INGREDIENTS) addToHash(hash, root, ingredient);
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
    if (path === 'client' && RESULT.test(name)) continue;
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
 * @param {string} root
 * @param {string} ingredients as `hashIngredients` gives them
 */
export function isFresh(root, ingredients) {
  const stamp = join(root, 'client', 'dist', STAMP);
  return existsSync(stamp) && readFileSync(stamp, 'utf8') === ingredients;
}

/**
 * Moves a finished build to `client/dist`, unless another command has just done the same.
 *
 * @param {string} root
 * @param {string} built the folder of the finished build, next to `client/dist`
 * @param {string} ingredients
 */
export function takePlace(root, built, ingredients) {
  writeFileSync(join(built, STAMP), ingredients);
  const place = join(root, 'client', 'dist');
  const former = `${built}.former`;
  if (!isFresh(root, ingredients)) {
    moveIfThere(place, former);
    moveUnlessTaken(built, place);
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
 * @returns {boolean} whether there was anything to build
 */
export function buildIfStale(root) {
  const ingredients = hashIngredients(root);
  if (isFresh(root, ingredients)) return false;
  console.log('Building the pages …');
  const folder = `dist.${process.pid}`;
  const built = join(root, 'client', folder);
  // In a separate process, so that the server doesn't keep the bundler's memory all day.
  const child = spawnSync(process.execPath, [fileURLToPath(import.meta.url), folder], {
    cwd: root,
    // Even a test runner gets the same pages as a class.
    env: { ...process.env, NODE_ENV: 'production' },
    stdio: ['ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
  });
  if (child.status !== 0) {
    rmSync(built, { recursive: true, force: true });
    throw new LaunchError(`The pages could not be built:\n${child.stdout}${child.stderr}${child.error?.message ?? ''}`);
  }
  takePlace(root, built, ingredients);
  return true;
}

/**
 * @param {string} outDir in the client's folder
 */
async function build(outDir) {
  const vite = await import('vite');
  await vite.build({
    configFile: fileURLToPath(new URL('../../vite.config.ts', import.meta.url)),
    logLevel: 'warn',
    // The size budget needs the manifest, which lists the files that a page loads first.
    build: { outDir, emptyOutDir: true, manifest: true },
  });
}

const asked = process.argv[2];
if (process.argv[1] === fileURLToPath(import.meta.url) && asked !== undefined) await build(asked);
