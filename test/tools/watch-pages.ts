import { basename } from 'node:path';
import { afterAll, afterEach, type RunnerTask } from 'vitest';
import { forgetExpectedErrors, saveEvidence, takePageErrors } from '../support/evidence.ts';

/**
 * Runs before each file of tests with real tabs or servers. An error that a page throws fails its test, and a failure
 * leaves evidence.
 */

async function judge(task: RunnerTask, hasFailed: boolean): Promise<void> {
  const errors = takePageErrors();
  if (hasFailed || errors.length > 0) await saveEvidence(`${basename(task.file.name, '.test.ts')}: ${task.name}`);
  if (errors.length > 0) throw new Error(`a page has thrown: ${[...new Set(errors)].join('; ')}`);
}

/** A suite has errors of its own if one of its hooks has failed. */
const hasFailedHook = (task: RunnerTask): boolean =>
  task.type === 'suite' && (task.result?.errors !== undefined || task.tasks.some(hasFailedHook));

afterEach(({ task }) => judge(task, task.result?.state === 'fail'));

afterAll(({}, file) => judge(file, hasFailedHook(file)).finally(forgetExpectedErrors));
