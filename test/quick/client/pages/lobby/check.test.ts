import { expect, test } from 'vitest';
import { linesOf, verdictOf } from '#client/pages/lobby/check/check-words.ts';
import { CHECKS } from '../../../../gallery/check-fixtures.ts';

test.each([
  ['trying', '…'],
  ['alone', '✓'],
  ['in-no-network', '✕'],
  ['ready', '✓'],
  ['three-ready', '✓'],
  ['relayed', '!'],
  ['apart', '✕'],
  ['udp-blocked', '!'],
  ['udp-blocked-no-relay', '✕'],
  ['all-blocked', '✕'],
  ['no-websocket', '✕'],
  ['server-gone', '✕'],
  ['no-such-room', '✕'],
])('the verdict on ‘%s’ has the mark %s, and says what to do', (state, expected) => {
  const findings = CHECKS.get(state)!;
  const { mark, text, advice } = verdictOf(findings, linesOf(findings));
  expect(mark).toBe(expected);
  expect([text, advice]).toMatchSnapshot();
});

test('UDP that does not reach the server is of no matter where devices reach each other without it', () => {
  const ready = CHECKS.get('ready')!;
  const findings = { ...ready, udp: false };
  const lines = linesOf(findings);
  expect(verdictOf(findings, lines)).toEqual(verdictOf(ready, linesOf(ready)));
  expect(lines.map(({ mark }) => mark)).toEqual(['✓', '–', '–', '✓']);
});
