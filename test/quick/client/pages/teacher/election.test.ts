import { describe, expect, test } from 'vitest';
import { replayMoment } from '#src/lesson/observer/class-moment.ts';
import { MAX_SHOWN_ENTRIES, storeLogOf } from '#client/pages/teacher/network/raft-log.ts';
import { problemLines } from '#client/views/stage/raft-checks/election-problems.ts';
import { NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { ElectionWatch } from '#client/views/stage/raft-checks/election-watch.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';

const [A, B, C] = [testNodeId(1), testNodeId(2), testNodeId(3)];
const NODES = [A, B, C].map((id, i) => ({ id, name: ['Owl', 'Fox', 'Elk'][i]! }));

describe('a node’s log in the store’s Raft', () => {
  /** The log of a node that has reported these things, one each millisecond. */
  function logAfter(...reports: readonly (readonly [kind: string, detail: Record<string, string | number>])[]) {
    const told = new TraceBuilder();
    for (const [at, [kind, detail]] of reports.entries())
      told.annotate(A, at, 'election', kind, { configuration: `1.${A}.1`, digest: 0, ...detail });
    return storeLogOf(told.traceIndex().elections, A, reports.length);
  }

  test('has each entry’s term, from its snapshot on, and says what is committed', () => {
    expect(logAfter()).toBeNull();
    expect(
      logAfter(
        ['log', { from: 1, to: 4, term: 1 }],
        ['log', { from: 5, to: 5, term: 3 }],
        ['committed', { index: 3, term: 1 }],
        ['snapshot', { index: 2, term: 1 }],
      ),
    ).toEqual({ firstIndex: 3, terms: [1, 1, 3], commitIndex: 3 });
  });

  test('only has the newest entries of a long one', () => {
    expect(logAfter(['log', { from: 1, to: 100, term: 1 }])).toMatchObject({
      firstIndex: 101 - MAX_SHOWN_ENTRIES,
      terms: { length: MAX_SHOWN_ENTRIES },
    });
  });

  test('doesn’t count what an earlier configuration has committed', () => {
    expect(
      logAfter(
        ['log', { from: 1, to: 4, term: 7 }],
        ['committed', { index: 4, term: 7 }],
        ['log', { configuration: `2.${A}.1`, from: 1, to: 1, term: 1 }],
      ),
    ).toEqual({ firstIndex: 1, terms: [1], commitIndex: 0 });
  });
});

test.each([
  [2, true],
  [3, false],
])('of two that lead in terms 2 and %i the page says it', (term, isAlarm) => {
  const told = new TraceBuilder();
  const role = { configuration: 'g', diskIncarnation: 1, algorithm: 'raft', role: 'leader', leader: null };
  told.annotate(A, 0, 'election', 'role', { ...role, term: 2 });
  told.annotate(B, 1_000, 'election', 'role', { ...role, term });
  const watch = new ElectionWatch(told.traceIndex());
  watch.start();
  const nameOf = (id: string) => NODES.find((node) => node.id === id)!.name;
  const linesAt = (now: number) =>
    problemLines(replayMoment(told.traceIndex(), new Map(), now), watch, nameOf, NOTHING_HIDDEN);
  expect(linesAt(500)).toEqual([]);
  expect(linesAt(5_000)).toMatchObject([{ isAlarm, since: 1_000, events: [{ node: A }, { node: B }] }]);
  expect(linesAt(5_000).map(({ text, rule }) => ({ text, rule }))).toMatchSnapshot();
});

test('HIDE-1 the error that stopped a student’s Raft counts as the words of the node that has reported it', () => {
  const told = new TraceBuilder();
  told.annotate(A, 0, 'election', 'gave up', { problem: 'You stink' });
  const watch = new ElectionWatch(told.traceIndex());
  watch.start();
  const [withOtherHidden, withReporterHidden] = [B, A].map(
    (author) => problemLines({ nodes: [], at: 1 }, watch, String, { ...NOTHING_HIDDEN, authors: [author] })[0]!.text,
  );
  expect(withOtherHidden).toContain('You stink');
  expect(withReporterHidden).not.toContain('stink');
});
