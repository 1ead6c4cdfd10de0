import { afterAll } from 'vitest';
import '../../slow/simulation/attacked-labs.test.ts';
import '../../slow/simulation/ended-rounds.test.ts';
import '../../slow/simulation/recovery-from-lies.test.ts';
import { noteWholeMatricesPassed } from '../../support/matrix.ts';

/** The slow tier plays samples of these. Commit `../whole-matrices.json` after a run, so that it knows what has changed. */

afterAll(({}, file) => {
  const havePassed = (tasks: typeof file.tasks): boolean =>
    tasks.every((task) => (task.type === 'suite' ? havePassed(task.tasks) : task.result?.state === 'pass'));
  if (havePassed(file.tasks)) noteWholeMatricesPassed();
});
