import { expect, test } from 'vitest';
import { checkedChanges } from '#src/simulator/what-if/changes.ts';

test('the console’s whatIf takes faults on the way and at a node', () => {
  const changes = [
    { message: 3, do: 'lose' },
    { message: 4, do: 'crash', node: 'sender' },
  ];
  expect(checkedChanges(changes)).toEqual(changes);
});

test.each([
  ['an unknown field', { message: 3, does: 'lose' }],
  ['an unknown fault', { message: 3, do: 'reload', node: 'sender' }],
  ['a crash without a node', { message: 3, do: 'crash' }],
])('the console’s whatIf says how to write it, if it gets %s', (_what, change) => {
  expect(() => checkedChanges([change])).toThrow('Write whatIf');
});
