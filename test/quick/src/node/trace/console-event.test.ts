import { expect, test } from 'vitest';
import { consoleEventOf } from '#src/node/trace/console-event.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { traceEventOf } from '../../../../support/traces/from-console.ts';
import { ONE_OF_EACH } from '../../../../support/traces/one-of-each.ts';

const STAMP = { node: testNodeId(0), incarnation: 1, sequence: 2, lamport: 3, vector: {}, at: 4, monotonic: 5 };

test.each(Object.values(ONE_OF_EACH))('the console shows an event of type $type under its own names', (happening) => {
  const event = { ...STAMP, wallClockMs: 6, ...happening };
  const type = happening.type === 'annotation' ? 'note' : happening.type;
  const shown = consoleEventOf(event);
  expect(shown).toStrictEqual({ ...STAMP, wall: 6, ...happening, type });
  expect(traceEventOf(shown)).toStrictEqual(event);
});
