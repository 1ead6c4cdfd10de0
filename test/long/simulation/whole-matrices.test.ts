import { describe } from 'vitest';
import { recordIfAllPass } from '../../support/matrix.ts';

/** The slow tier plays samples of these. Commit `../whole-matrices.json` after a run. */

describe('attacked labs', async () => void (await import('../../slow/simulation/attacked-labs.test.ts')));
describe('ended rounds', async () => void (await import('../../slow/simulation/ended-rounds.test.ts')));
describe('exercises', async () => void (await import('../../slow/simulation/exercises.test.ts')));
describe('the grader', async () => void (await import('../../slow/simulation/grade.test.ts')));
describe('recovery from lies', async () => void (await import('../../slow/simulation/recovery-from-lies.test.ts')));

recordIfAllPass();
