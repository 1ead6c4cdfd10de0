import { expect, test } from 'vitest';
import { type NodeFields, parseNodeFields } from '#client/session/teacher/console-teacher.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const id = testNodeId(1);

test('netsplit.teacher.node does what its fields say in their order; what stands is one change', () => {
  const standing = { slowMs: 5, driftPpm: 9 };
  expect(parseNodeFields(id, { crash: true, ...standing, restart: true, pauseMs: 3 })).toEqual([
    { act: { id, do: 'crash' } },
    { condition: { id, ...standing } },
    { act: { id, do: 'restart', keepDisk: true } },
    { act: { id, do: 'pause', ms: 3 } },
  ]);
});

test.each<[object, string]>([
  [{ slowMs: -1 }, 'slowMs'],
  [{ constructor: 5 }, 'constructor'],
  [{ pauseMs: null }, 'pauseMs'],
  [{ crash: 'yes' }, 'crash'],
  [{ restart: null }, 'keepDisk'],
])('it refuses all if a part of it cannot be: %j', (fields, wrongField) => {
  const refusal = parseNodeFields(id, { slowMs: 5, ...fields } as NodeFields);
  expect(refusal).toMatchObject({ code: 'bad-rule', message: expect.stringContaining(wrongField) });
  expect(refusal).toMatchSnapshot();
});
