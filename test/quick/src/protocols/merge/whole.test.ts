import { expect, test } from 'vitest';
import { editIdOf, replicaKeyOf, MAX_POSITION, type BoardAction, type EditId } from '#src/protocols/merge/edit.ts';
import { applyToPieces, VersionHistory, type Pieces } from '#src/protocols/merge/whole-values.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { insert, move, type } from '../../../../support/merge/actions.ts';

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

test('WHOLE-2 what would go beyond the longest text is cut', () => {
  const nearlyFull = new Array<Pieces[number]>(MAX_POSITION - 2).fill(list[0]!);
  const full = after(nearlyFull, type(1, '1234'));
  expect(full.slice(0, 4).map(({ content }) => content)).toEqual(['a', '1', '2', 'a']);
  expect(full).toHaveLength(MAX_POSITION);
  expect(after(after(full, type(1, '5')), insert(0, 'x'))).toBe(full);
});

test('a version that is no longer kept is made again, however long its past is', () => {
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
  write();
  // Each edit replaces the one before, and now and then also a much older one.
  for (let n = 1; n < 2_000; n++) write(ids[n - 1]!, ...(n % 100 === 0 ? [ids[n >> 1]!] : []));
  const count = (nth: number) => versions.valueWrittenBy(ids[nth]!).length;
  expect([count(1_999), count(3), count(0), count(1_500)]).toEqual([2_000, 4, 1, 1_501]);
});
