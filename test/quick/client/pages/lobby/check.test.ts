import { expect, test } from 'vitest';
import { linesOf, verdictOf } from '#client/pages/lobby/check/check-words.ts';
import { CHECKS } from '../../../../gallery/check-fixtures.ts';

const READY = 'Ready for a class.';
const NOT_YET = 'A class will not work here yet.';
const BY_RELAY = 'A class will work here, but only through the relay.';

test.each([
  ['trying', 'Checking…', ''],
  ['alone', 'So far so good.', 'open this page on a second device'],
  ['in-no-network', NOT_YET, 'Bring this computer into the Wi-Fi'],
  ['ready', READY, ''],
  ['three-ready', READY, ''],
  ['relayed', BY_RELAY, 'client isolation'],
  ['apart', NOT_YET, 'client isolation'],
  ['udp-blocked', BY_RELAY, 'UDP port 3478'],
  ['udp-blocked-no-relay', NOT_YET, 'UDP port 3478'],
  ['all-blocked', NOT_YET, 'UDP port 3478'],
  ['no-websocket', NOT_YET, 'WebSockets'],
  ['server-gone', NOT_YET, 'WebSockets'],
  ['no-such-room', 'Nothing can be checked here.', 'no room with this code'],
])('%s: %s', (state, verdict, part) => {
  const findings = CHECKS.get(state)!;
  const { text: says, advice: todo } = verdictOf(findings, linesOf(findings));
  expect([says, todo]).toEqual([verdict, expect.stringContaining(part)]);
});

test('UDP that does not reach the server is of no matter where devices reach each other without it', () => {
  const findings = { ...CHECKS.get('ready')!, udp: false };
  const lines = linesOf(findings);
  expect(verdictOf(findings, lines).text).toBe(READY);
  expect(lines.map(({ mark }) => mark)).toEqual(['✓', '–', '–', '✓']);
});
