import { describe } from 'vitest';
import { recordIfAllPass } from '../../support/matrix.ts';

/**
 * The slow tier only walks it on a phone. It has a file of its own because most changes touch a page.
 * Commit `../whole-matrices.json` after a run.
 */

describe('the gallery', async () => void (await import('../../slow/browser/gallery.test.ts')));

recordIfAllPass();
