import { spawnSync } from 'node:child_process';

/**
 * Everything that a test run starts, such as browsers and servers, inherits a mark in its environment. So it
 * can be found even when its parent has died, and nothing else is ever touched.
 */

const MARK = 'NETSPLIT_TEST_RUN';

export function markStarted() {
  // Appended, because a run that was started by another run must be found by both.
  process.env[MARK] = `${process.env[MARK] ?? ''}${process.pid},`;
}

/**
 * The ids of all processes that this run has started; none where the system has no `ps`.
 *
 * @param {number} run the process that called `markStarted`
 */
export function started(run) {
  const isStarted = new RegExp(` ${MARK}=(\\d+,)*${run},`);
  const { stdout } = spawnSync('ps', ['axeww', '-o', 'pid=,args='], {
    encoding: 'utf8',
    maxBuffer: 256 * 1024 * 1024,
  });
  return (stdout ?? '')
    .split('\n')
    .filter((line) => isStarted.test(line))
    .map((line) => Number.parseInt(line, 10))
    .filter((pid) => pid !== run);
}

export function endStarted() {
  for (const pid of started(process.pid)) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch (error) {
      // It has ended since, like `ps` itself.
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'ESRCH') throw error;
    }
  }
}
