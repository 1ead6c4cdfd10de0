import { expect, test } from 'vitest';
import { ElectionAnnotations } from '#src/node/trace/election-annotations.ts';
import type { AnnotationDetail } from '#src/node/trace/state-annotations.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [a, b] = [testNodeId(1), testNodeId(2)];

/** What an observer knows about a node that has recorded these events, a millisecond apart. */
function told(...annotations: [kind: string, detail: AnnotationDetail][]): ElectionAnnotations {
  const elections = new ElectionAnnotations();
  const incarnation = new TracedIncarnation(a);
  annotations.forEach(([kind, detail], i) => {
    const annotation = {
      type: 'annotation',
      protocol: 'election',
      kind,
      detail: { configuration: 'g', ...detail },
    } as const;
    elections.add(incarnation.did(i + 1, annotation));
  });
  return elections;
}

const log = (from: number | string, to: number, term: number, more: AnnotationDetail = {}) =>
  ['log', { from, to, term, ...more }] as [string, AnnotationDetail];

test('a log is what was said last of each place, and at any time what it was then', () => {
  const elections = told(log(1, 3, 1), log(4, 4, 1), log(3, 5, 2));
  expect(elections.logAt(a, 2.5)?.ranges).toEqual([{ from: 1, to: 4, term: 1 }]);
  expect(elections.logAt(a, 9)?.ranges).toEqual([
    { from: 1, to: 2, term: 1 },
    { from: 3, to: 5, term: 2 },
  ]);
  expect([elections.logAt(a, 0), elections.logAt(b, 9)]).toEqual([null, null]);
});
