import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EditLog } from '#src/protocols/board/log.ts';
import type { WireEdit } from '#src/protocols/board/messages.ts';
import { replicaKeyOf, type VersionVector } from '#src/node/replica.ts';
import { add } from '../../../../support/merge/actions.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const authorAt = (index: number) => ({ node: testNodeId(index), incarnation: 1 });

const has = (seen: VersionVector, edit: WireEdit) => (seen.get(replicaKeyOf(edit)) ?? 0) >= edit.number;

function write(log: EditLog, index: number): WireEdit {
  const author = authorAt(index);
  const number = (log.seen.get(replicaKeyOf(author)) ?? 0) + 1;
  const edit = { ...author, number, causes: log.causesOfNext(author), wallClockMs: 0, action: add('a'), effects: [] };
  log.append(edit);
  return edit;
}

test('BOARD-6 the hundredth author names two edits, and has seen all', () => {
  const log = new EditLog();
  const edits = Array.from({ length: 100 }, (_, index) => write(log, index));
  expect([edits.at(-1)!.causes.length, log.records.at(-1)!.edit.seen.size]).toEqual([2, 100]);
});

test('BOARD-6 a version vector follows from the named causes, also without the edits of any one node', async () => {
  const index = fc.nat(5);
  await fc.assert(
    fc.property(fc.array(fc.tuple(index, fc.option(index)), { size: 'medium' }), index, (steps, forker) => {
      const logs = Array.from({ length: 6 }, () => new EditLog());
      const dropped = authorAt(forker);
      const withoutForker = new EditLog();
      const edits: WireEdit[] = [];
      for (const [writer, source] of steps) {
        const log = logs[writer]!;
        // It first learns what another node has.
        const theirs = new Map(source === null ? [] : logs[source]!.seen);
        for (const edit of edits) if (has(theirs, edit) && !has(log.seen, edit)) log.append(edit);
        edits.push(write(log, writer));
        expect(log.records.at(-1)!.edit.seen).toEqual(log.seen);
        if (writer === forker) continue;
        withoutForker.append(edits.at(-1)!);
        const expected = new Map([...log.seen].filter(([key]) => key !== replicaKeyOf(dropped)));
        expect(withoutForker.records.at(-1)!.edit.seen).toEqual(expected);
      }
    }),
  );
});
