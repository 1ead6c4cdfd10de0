import { expect, test } from 'vitest';
import { inTurn } from '../../tools/long-turns.ts';

test('the long tier begins with files that have never passed, and goes on with those that passed longest ago', () => {
  const history = {
    recent: { passedAt: '2026-12-02T08:00:00.000Z', seconds: 10 },
    old: { passedAt: '2026-11-30T09:00:00.000Z', seconds: 10 },
    failing: { passedAt: null, seconds: 10 },
  };
  expect(inTurn(['recent', 'new', 'old', 'failing'], history)).toEqual(['new', 'failing', 'old', 'recent']);
});
