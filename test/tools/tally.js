import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @import { Reporter, TestCase, TestModule, Vitest } from 'vitest/node' */

/** The times of this many files are printed. All are saved. */
const SLOWEST_SHOWN = 10;

/**
 * Counts a Vitest run and ends it with a summary: what was skipped, what failed, and how many. A test may only
 * be skipped with a note that says what this machine lacks; without one it counts as failed. With
 * `NETSPLIT_NO_SKIPS` set, the machine should lack nothing, so every skip fails.
 *
 * @implements {Reporter}
 */
export class Tally {
  #passed = 0;
  /** @type {string[]} */
  #skipped = [];
  /** @type {string[]} */
  #failures = [];
  /** @type {string[]} */
  #notes = [];
  /** @type {Set<TestCase>} */
  #underWay = new Set();
  /** The ids of tests. @type {Set<string>} */
  #counted = new Set();
  /** Files that have not ended yet. @type {Set<string>} */
  #waiting = new Set();
  /** By file. @type {Map<string, number>} */
  #seconds = new Map();
  /** Whether tests are chosen by their titles or by `.only`, so that the others are skipped. */
  #isFiltered = false;
  #limitMinutes;

  /** @param {number} limitMinutes after which the run is stopped */
  constructor(limitMinutes) {
    this.#limitMinutes = limitMinutes;
  }

  get isGood() {
    return this.#failures.length === 0 && this.#passed > 0 && this.#notes.length === 0;
  }

  /** Something outside any test is wrong. @param {string} what */
  failed(what) {
    this.#failures.push(what);
  }

  /** The run ends before its tests do. @param {string} why */
  stopped(why) {
    this.#notes.push(`stopped: ${why}`);
    for (const test of this.#underWay) this.#notes.push(`under way: ${nameOf(test)}`);
    if (this.#waiting.size > 0) this.#notes.push(`not run to the end: ${[...this.#waiting].join(', ')}`);
  }

  lastLines() {
    if (this.#passed + this.#failures.length === 0) this.failed('not one test ran');
    const [passed, failed, skipped] = [this.#passed, this.#failures.length, this.#skipped.length];
    return [
      ...(this.#seconds.size > SLOWEST_SHOWN ? ['The slowest files:', ...this.#times().slice(0, SLOWEST_SHOWN)] : []),
      ...this.#skipped.map((skip) => `skipped: ${skip}`),
      ...this.#notes,
      ...this.#failures.map((failure) => `failed: ${failure}`),
      `${passed} passed, ${failed} failed${skipped === 0 ? '' : `, ${skipped} skipped`}`,
    ].join('\n');
  }

  /** A line for each file, the slowest first. */
  #times() {
    const sorted = [...this.#seconds].sort(([, a], [, b]) => b - a);
    return sorted.map(([file, seconds]) => `${seconds.toFixed(1).padStart(7)} s  ${file}`);
  }

  /** @param {string} root of the project */
  #saveTimes(root) {
    const folder = join(root, 'test-results');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `times-${process.env['NETSPLIT_PART'] ?? 'last'}.txt`), `${this.#times().join('\n')}\n`);
  }

  // --- Called by Vitest ---

  /** @param {Vitest} vitest */
  onInit({ config }) {
    // Somebody who watches has many runs, for as long as they like.
    if (config.watch) return;
    this.#isFiltered = config.testNamePattern !== undefined || config.allowOnly;
    // At the very end, whatever causes it, so that these lines are the last.
    process.on('exit', () => {
      this.#saveTimes(config.root);
      console.log(this.lastLines());
      if (!this.isGood) process.exitCode = 1;
    });
    for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']))
      process.prependOnceListener(signal, () => this.stopped(`it was ended by ${signal}`));
    const giveUp = () => {
      this.stopped(`it may take ${this.#limitMinutes} minutes, and these are over`);
      process.exit(1);
    };
    setTimeout(giveUp, this.#limitMinutes * 60_000).unref();
  }

  /** @param {TestModule} module */
  onTestModuleQueued(module) {
    this.#waiting.add(module.relativeModuleId);
  }

  /** @param {TestCase} test */
  onTestCaseReady(test) {
    this.#underWay.add(test);
  }

  /** @param {TestCase} test */
  onTestCaseResult(test) {
    this.#underWay.delete(test);
    this.#count(test);
  }

  /** @param {TestCase} test */
  #count(test) {
    const { state, errors } = test.result();
    if (this.#counted.has(test.id)) return;
    this.#counted.add(test.id);
    if (state === 'passed') this.#passed += 1;
    else if (state === 'failed') this.failed(`${nameOf(test)}: ${firstLine(errors?.[0])}`);
  }

  /** @param {TestModule} module */
  onTestModuleEnd(module) {
    this.#waiting.delete(module.relativeModuleId);
    const { collectDuration, duration } = module.diagnostic();
    this.#seconds.set(module.relativeModuleId, (collectDuration + duration) / 1_000);
    const tests = [...module.children.allTests()];
    for (const test of tests) {
      const result = test.result();
      // A test that Vitest refuses, such as a forgotten `.only`, fails without ever being reported.
      this.#count(test);
      if (result.state !== 'skipped') continue;
      // A group that's skipped as a whole has the reason in its title.
      const reason = result.note ?? /\(skipped: (.*?)\)/.exec(test.fullName)?.[1];
      if (reason === undefined && this.#isFiltered) continue;
      if (reason === undefined) this.failed(`${nameOf(test)}: skipped without a reason`);
      else if (process.env['NETSPLIT_NO_SKIPS'] && module.state() !== 'failed')
        this.failed(`${nameOf(test)}: skipped on a machine that should have everything: ${reason}`);
      else this.#skipped.push(`${test.fullName}: ${reason}`);
    }
    // A file that breaks before its first test has no test that could fail.
    const isTold = tests.some((test) => test.result().state === 'failed');
    if (module.state() === 'failed' && !isTold)
      this.failed(`${module.relativeModuleId}: ${firstLine(module.errors()[0])}`);
  }

  /**
   * @param {ReadonlyArray<TestModule>} _modules
   * @param {ReadonlyArray<{ message: string }>} errors
   */
  onTestRunEnd(_modules, errors) {
    for (const error of errors) this.failed(`outside of any test: ${firstLine(error)}`);
  }
}

/** @param {TestCase} test */
function nameOf(test) {
  return `${test.module.relativeModuleId} ${test.fullName}`;
}

/** @param {{ message: string } | undefined} error */
function firstLine(error) {
  return error === undefined ? 'broke outside of its tests' : error.message.split('\n', 1)[0];
}
