import { expect, onTestFinished, test, vi } from 'vitest';
import { encodeBody } from '#src/node/wire/frame.ts';
import { editIdOf, MAX_POSITION, type BoardAction, type EditId } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf } from '#src/node/replica.ts';
import { LastWriteWins } from '#src/protocols/merge/last-write-wins.ts';
import { Rope } from '#src/protocols/merge/rope.ts';
import { Siblings } from '#src/protocols/merge/siblings.ts';
import { applyToPieces, CHECKPOINT_EVERY, VersionHistory, type Pieces } from '#src/protocols/merge/whole-values.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { add, insert, move, type } from '../../../../support/merge/actions.ts';
import { type MakeEngine, MergeClass } from '../../../../support/merge/merge-class.ts';

const id = (name: string | number) => String(name) as EditId;
const after = (before: Pieces, action: BoardAction) => applyToPieces(action, id('me'), before);

const list = ['a', 'b', 'c'].map((content) => ({
  edit: id(content),
  index: 0,
  content,
}));

test('a moved item is put in at its place in what is left, and is a new piece', () => {
  const moved = (from: number, to: number) =>
    after(list, move(from, to)).map(({ edit, content }) => `${content} of ${edit}`);
  expect(moved(0, 1)).toEqual(['b of b', 'a of me', 'c of c']);
  expect(moved(0, 99)).toEqual(['b of b', 'c of c', 'a of me']);
  expect(after(list, move(3, 0))).toBe(list);
});

test('what would go beyond the longest text is cut', () => {
  const nearlyFull = new Array<Pieces[number]>(MAX_POSITION - 2).fill(list[0]!);
  const full = after(nearlyFull, type(1, '1234'));
  expect(full.slice(0, 4).map(({ content }) => content)).toEqual(['a', '1', '2', 'a']);
  expect(full).toHaveLength(MAX_POSITION);
  expect(after(after(full, type(1, '5')), insert(0, 'x'))).toBe(full);
});

/** One author's increments, each over the versions that the test names. */
function newHistory() {
  const versions = new VersionHistory();
  const ids: EditId[] = [];
  const author = { node: testNodeId(0), incarnation: 1 };
  const write = (...over: EditId[]) => {
    const number = ids.length + 1;
    const seen = new Map([[replicaKeyOf(author), number]]);
    const edit = { author, number, seen, wallClockMs: 0, action: { do: 'increment', key: 'k', by: 1 } } as const;
    expect(versions.add(edit, over)).toBe(true);
    ids.push(editIdOf(edit));
  };
  return { versions, ids, write };
}

test('a version that is no longer kept is made again, however long its past is', () => {
  const { versions, ids, write } = newHistory();
  write();
  // Each edit replaces the one before, and now and then also a much older one.
  for (let n = 1; n < 2_000; n++) write(ids[n - 1]!, ...(n % 100 === 0 ? [ids[n >> 1]!] : []));
  const count = (nth: number) => versions.valueWrittenBy(ids[nth]!).length;
  expect([count(1_999), count(3), count(0), count(1_500)]).toEqual([2_000, 4, 1, 1_501]);
});

test('writes over old versions don’t each cost the whole history', () => {
  const { versions, ids, write } = newHistory();
  write();
  for (let n = 1; n < 1_000; n++) write(ids[n - 1]!);
  const steps = vi.spyOn(Rope.prototype, 'spliced');
  onTestFinished(() => steps.mockRestore());
  for (let n = 999; n >= 900; n--) {
    write(ids[n]!);
    expect(versions.valueWrittenBy(ids.at(-1)!)).toHaveLength(n + 2);
  }
  expect(steps.mock.calls.length).toBeLessThan(1_000 + 100 * 2 * CHECKPOINT_EVERY);
});

const lww: MakeEngine = (world) => new LastWriteWins('lww', world);

test.for([
  { what: 'two versions in last write wins', make: lww, action: insert(0, 'x'), maxCount: 1 },
  { what: 'any version of a set in last write wins', make: lww, action: add('x'), maxCount: 0 },
  { what: 'two siblings by one replica', make: () => new Siblings(), action: insert(0, 'x'), maxCount: 1 },
])('a write can’t name $what', ({ make, action, maxCount }) => {
  const mesh = new MergeClass({ make, replicas: 2 });
  for (let n = 0; n < 2; n++) mesh.editAndSync(0, action);
  const ids = mesh.at(0).known.map(({ edit }) => editIdOf(edit));
  const { edit } = mesh.at(0).edit(action);
  const isTaken = (count: number) =>
    mesh.at(1).engine.receive(edit, encodeBody({ over: ids.slice(0, count), at: null }));
  expect([isTaken(maxCount + 1), isTaken(maxCount)]).toEqual([false, true]);
});
