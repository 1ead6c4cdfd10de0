import { describe } from 'vitest';
import { recordIfAllPass } from '../../support/matrix.ts';

/** The slow tier plays a sample of the labs and variants. Commit `../whole-matrices.json` after a run. */

describe('hiding', async () => void (await import('../../slow/class/hiding.test.ts')));

recordIfAllPass();
