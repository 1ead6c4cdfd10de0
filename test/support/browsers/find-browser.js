import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, join } from 'node:path';

/** Finds the browsers for the tests, and can fetch them. */

/** Its command names on Linux. */
const COMMANDS = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

const FIREFOX_COMMANDS = ['firefox-esr', 'firefox'];

const MAC_APPLICATIONS = ['Google Chrome', 'Chromium'];

/** Below the program folders that Windows names in its environment. */
const WINDOWS_PROGRAM = ['Google', 'Chrome', 'Application', 'chrome.exe'];
const WINDOWS_FOLDERS = ['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'];

/** Debian's browser is about 100 MB, which takes minutes on a slow line. */
const FETCH_LIMIT_MS = 8 * 60_000;

/**
 * @typedef {{ [name: string]: string | undefined }} Environment
 *
 * @param {Environment} environment
 * @param {NodeJS.Platform} platform
 * @returns {string | undefined} the path of a program
 */
export function findInstalledBrowser(environment, platform) {
  const named = environment['NETSPLIT_BROWSER'];
  if (named !== undefined && named !== '') {
    if (isFile(named)) return named;
    throw new Error(`NETSPLIT_BROWSER names no file: ${named}`);
  }
  return usualPlaces(environment, platform).find(isFile) ?? downloadedBrowser();
}

/**
 * @param {Environment} environment
 * @param {NodeJS.Platform} platform
 */
function usualPlaces(environment, platform) {
  if (platform === 'darwin') return MAC_APPLICATIONS.map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`);
  if (platform === 'win32')
    return WINDOWS_FOLDERS.flatMap((folder) => environment[folder] ?? []).map((folder) =>
      join(folder, ...WINDOWS_PROGRAM),
    );
  return inPath(COMMANDS, environment);
}

/**
 * @param {readonly string[]} commands
 * @param {Environment} environment
 */
function inPath(commands, environment) {
  const folders = (environment['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');
  return commands.flatMap((command) => folders.map((folder) => join(folder, command)));
}

/**
 * Chromium without its windows, as Debian packs it. A browser that `NETSPLIT_BROWSER` names comes first.
 *
 * @returns {string | undefined} the path of a program
 */
export function findHeadlessShell() {
  return process.env['NETSPLIT_BROWSER'] ? undefined : inPath(['chromium-headless-shell'], process.env).find(isFile);
}

/**
 * Firefox, for the tests with two browsers. Installs Debian's if there is none.
 *
 * @returns {string | undefined} the path of a program
 */
export function findOrInstallFirefox() {
  return findOrInstall(FIREFOX_COMMANDS, 'firefox-esr');
}

/**
 * Finds a program. If it's missing and this is Debian's root, installs it first.
 *
 * @param {readonly string[]} commands the names that it may have
 * @param {string} debianPackage
 * @returns {string | undefined} its path
 */
export function findOrInstall(commands, debianPackage) {
  const find = () => inPath(commands, process.env).find(isFile);
  return find() ?? (installOfDebian(debianPackage) ? find() : undefined);
}

/** @param {string[]} names of packages */
function installOfDebian(...names) {
  if (!existsSync('/etc/debian_version') || process.getuid?.() !== 0) return false;
  console.log(`The tests need Debian’s packages: apt-get install ${names.join(' ')} …`);
  const options = { env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } };
  const install = ['install', '-y', '-qq', '--no-install-recommends', ...names];
  return run('apt-get', ['update', '-qq'], options) && run('apt-get', install, options);
}

/** @param {string} path */
function isFile(path) {
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

/** The browser that `playwright-core install chromium` downloads. */
function downloadedBrowser() {
  const { chromium } = createRequire(import.meta.url)('playwright-core');
  const path = chromium.executablePath();
  return isFile(path) ? path : undefined;
}

/**
 * Finds a browser, or fetches one and says so.
 *
 * @returns {string} the path of a program
 */
export function findOrFetchBrowser() {
  const installed = findInstalledBrowser(process.env, process.platform);
  if (installed !== undefined) return installed;
  fetchBrowser();
  const fetched = findInstalledBrowser(process.env, process.platform);
  if (fetched !== undefined) return fetched;
  throw new Error(
    'No Chromium or Chrome was found, and none could be fetched. Install one, or set NETSPLIT_BROWSER to the path of its program.',
  );
}

function fetchBrowser() {
  if (installOfDebian('chromium', 'chromium-headless-shell')) return;
  console.log('No browser found: downloading Playwright’s Chromium …');
  const folder = createRequire(import.meta.url).resolve('playwright-core/package.json');
  run(process.execPath, [join(folder, '..', 'cli.js'), 'install', 'chromium'], {});
}

/**
 * @param {string} command
 * @param {string[]} args
 * @param {{ env?: NodeJS.ProcessEnv }} options
 */
function run(command, args, options) {
  const result = spawnSync(command, args, {
    ...options,
    stdio: ['ignore', 'ignore', 'inherit'],
    timeout: FETCH_LIMIT_MS,
  });
  return result.status === 0;
}

/** @param {string} path of the program, to show which browser the tests use */
export function browserVersion(path) {
  // Chrome on Windows opens a window instead of printing its version.
  if (process.platform === 'win32') return 'version unknown';
  return execFileSync(path, ['--version'], { encoding: 'utf8', stdio: 'pipe' }).trim();
}
