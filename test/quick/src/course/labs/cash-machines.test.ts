import { expect, test, vi } from 'vitest';
import { account, WITHDRAWAL_EUROS } from '#src/course/labs/two-cash-machines/account.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

test('in two-cash-machines, a customer who reloads and asks again gets the same answer, even at the limit', () => {
  const [self, otherMachine, customer] = [testNodeId(0), testNodeId(1), testNodeId(2)];
  const persisted = {};
  const persist = (fields: object) => Object.assign(persisted, fields);
  const settings = { limit: WITHDRAWAL_EUROS };
  const host = { self, group: [self, otherMachine, customer], settings, persisted, persist, report() {} };
  const machine = account.create(host as never);
  const answer = vi.fn();

  for (const visit of [0, 0, 1]) machine.withdraw!(customer, { visit }, answer);

  expect(answer.mock.calls.flat()).toEqual([{ pays: true }, { pays: true }, { pays: false }]);
});
