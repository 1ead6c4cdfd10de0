import { expect, test } from 'vitest';
import { gradescopeResults } from '#cli/grader/report/gradescope.ts';
import type { StepResult } from '#cli/grader/result.ts';
import type { Timeline } from '#src/room/activity/timeline.ts';

const FAILED = { step: 1, runs: 1, mark: 0, problem: null, printedLines: [] };
const FINDING = { rule: 'one leader', says: 'It went wrong.', counterexample: null, lines: [], seed: 0 };

const outputOf = (result: StepResult) =>
  gradescopeResults(['A step'], { results: [result], problem: null, hasMark: true }).tests[0]!.output;

test('the counterexample of a run keeps moments apart that are only milliseconds from each other', () => {
  const moments = [
    { at: 61, says: 'Ada leads.' },
    { at: 74, says: 'Ben leads,\ntoo.' },
  ];
  const counterexample = { moments } as unknown as Timeline;
  expect(outputOf({ ...FAILED, finding: { ...FINDING, counterexample } })).toMatchInlineSnapshot(`
    "It went wrong.
        61 ms  Ada leads.
        74 ms  Ben leads, too.

    The check that failed is ‘one leader’."
  `);
});

test('the counterexample of a CRDT has each node’s state, and the law that was broken', () => {
  const events = [{ says: 'Ada adds 1.', nodes: [{ node: 0, shows: '2', state: '{"count":2}' }] }];
  const broken = { law: 'merging is idempotent', evidence: 'It grew.', says: FINDING.says } as const;
  const finding = { ...broken, events, line: null, isShortest: true, results: [] };
  expect(outputOf({ ...FAILED, finding: FINDING, crdtCounterexample: { type: 'counter', finding } }))
    .toMatchInlineSnapshot(`
    "It went wrong.
    1. Ada adds 1.
       Dove shows 2, and its state is {"count":2}

    This broke the law ‘merging is idempotent’. A state that comes twice must change nothing the second time, whatever has happened in between.
    It grew."
  `);
});
