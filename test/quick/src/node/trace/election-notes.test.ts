import { expect, test } from 'vitest';
import { ElectionNotes } from '#src/node/trace/election-notes.ts';
import type { NoteDetail } from '#src/node/trace/state-notes.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [a, b] = [testNodeId(1), testNodeId(2)];

/** What an observer knows about a node that has recorded these events, a millisecond apart. */
function told(...notes: [kind: string, detail: NoteDetail][]): ElectionNotes {
  const elections = new ElectionNotes();
  const incarnation = new TracedIncarnation(a);
  notes.forEach(([kind, detail], i) => {
    const note = {
      type: 'note',
      protocol: 'election',
      kind,
      detail: { configuration: 'g', ...detail },
    } as const;
    elections.add(incarnation.did(i + 1, note));
  });
  return elections;
}

const log = (from: number | string, to: number, term: number, more: NoteDetail = {}) =>
  ['log', { from, to, term, ...more }] as [string, NoteDetail];

test('a log is what was said last of each place, and at any time what it was then', () => {
  const elections = told(log(1, 3, 1), log(4, 4, 1), log(3, 5, 2));
  expect(elections.logAt(a, 2.5)?.runs).toEqual([{ from: 1, to: 4, term: 1 }]);
  expect(elections.logAt(a, 9)?.runs).toEqual([
    { from: 1, to: 2, term: 1 },
    { from: 3, to: 5, term: 2 },
  ]);
  expect([elections.logAt(a, 0), elections.logAt(b, 9)]).toEqual([null, null]);
});
