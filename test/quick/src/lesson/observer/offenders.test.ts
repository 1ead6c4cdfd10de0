import { expect, test } from 'vitest';
import { Offenders, REFUSALS_KEPT_MS } from '#src/lesson/observer/offenders.ts';
import type { DropReason, TraceEvent } from '#src/node/trace/event.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const ACCUSED = testNodeId(0);

/** @param counts how often each witness says that it has refused the accused node */
function accused(counts: readonly number[], reason: DropReason = 'schema') {
  const members = new Set([ACCUSED, ...counts.map((_, i) => testNodeId(i + 1))]);
  const offenders = new Offenders((id) => members.has(id));
  for (const [i, count] of counts.entries())
    for (let nth = 0; nth < count; nth++)
      offenders.add({ type: 'drop', node: testNodeId(i + 1), peer: ACCUSED, reason, at: 0 } as TraceEvent);
  return { members, witnessCountAt: (now: number) => offenders.witnessCounts(now).get(ACCUSED) };
}

test.each([
  [[3, 3], 2],
  [[1, 1, 1, 1], 4],
  [[1, 1], undefined],
  [[1_000], undefined],
  [[1_000, 1], undefined],
])('refusals of %j name a node with %s witnesses', (counts, witnessCount) => {
  expect(accused(counts).witnessCountAt(0)).toBe(witnessCount);
});

test.each(['checksum', 'version', 'overflow', 'unknown-protocol'] as const)('‘%s’ names nobody', (reason) => {
  expect(accused([100, 100], reason).witnessCountAt(0)).toBeUndefined();
});

test('a node is cleared after a while, or once its accuser has been removed', () => {
  expect(accused([3, 3]).witnessCountAt(REFUSALS_KEPT_MS + 1)).toBeUndefined();
  const { members, witnessCountAt } = accused([3, 3]);
  members.delete(testNodeId(1));
  expect(witnessCountAt(0)).toBeUndefined();
});
