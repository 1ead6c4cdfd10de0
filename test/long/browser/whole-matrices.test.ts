import { describe } from 'vitest';
import { recordIfAllPass } from '../../support/matrix.ts';

/** The slow tier plays samples of these. Commit `../whole-matrices.json` after a run. */

describe('the demo', async () => void (await import('../../slow/browser/demo.test.ts')));
describe('leading', async () => void (await import('../../slow/browser/leading.test.ts')));
describe('own code', async () => void (await import('../../slow/browser/own-code.test.ts')));
describe('the relay', async () => void (await import('../../slow/browser/relay.test.ts')));
describe('writing a protocol', async () => void (await import('../../slow/browser/write.test.ts')));

recordIfAllPass();
