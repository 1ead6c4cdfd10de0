import { expect, test } from 'vitest';
import { Siblings } from '#src/protocols/merge/siblings.ts';
import { MAX_DOUBLED_LENGTH } from '#src/protocols/merge/whole-values.ts';
import { MergeClass } from '../../../../support/merge/merge-class.ts';
import {
  add,
  atoms,
  drop,
  erase,
  plus,
  insert,
  move,
  remove,
  seen,
  set,
  type,
} from '../../../../support/merge/actions.ts';

/** Clocks don't matter here, so the first one is wrong. */
const newClass = (replicas = 2) => new MergeClass({ make: () => new Siblings(), replicas, skewMs: [90_000] });

test('concurrent values stay beside each other, until one who has read both writes one', () => {
  const mesh = newClass(3);
  mesh.editAndSync(2, set('known to both'));
  for (const who of [0, 1]) mesh.at(who).edit(set('ba'[who]!));
  mesh.meet();
  expect(seen(mesh, 'value')[0]).toEqual(['a', 'b']);
  expect(mesh.at(0).engine.conflicts()).toEqual([
    { kind: 'value', key: 'k', between: ['n000000000/1/1', 'n000000001/1/1'] },
  ]);
  mesh.editAndSync(2, set('both'));
  expect(seen(mesh, 'value')[0]).toBe('both');
  expect(mesh.at(0).engine.conflicts()).toEqual([]);
});

test('one who has read but one of them leaves the other', () => {
  const mesh = newClass(3);
  mesh.at(0).edit(set('a'));
  mesh.at(1).edit(set('b'));
  mesh.at(2).syncFrom(mesh.at(0));
  mesh.at(2).edit(set('instead of a'));
  mesh.meet();
  expect(seen(mesh, 'value')[0]).toEqual(['b', 'instead of a']);
});

test('SIBLING-6 no increment is lost, and none counts twice', () => {
  const mesh = newClass();
  mesh.editAndSync(0, plus(100));
  mesh.at(0).edit(plus(10));
  mesh.at(1).edit(plus(1));
  mesh.meet();
  mesh.editAndSync(1, plus(1_000));
  expect(seen(mesh, 'counter')).toEqual([1_111, 1_111]);
});

test('what one took out of the cart is back, if another was shopping meanwhile', () => {
  const mesh = newClass();
  mesh.editAndSync(0, add('milk'));
  mesh.at(0).edit(add('eggs'));
  mesh.at(1).edit(remove('milk'));
  expect(seen(mesh, 'set')).toEqual([['eggs', 'milk'], []]);
  mesh.meet();
  expect(seen(mesh, 'set')[1]).toEqual(['eggs', 'milk']);
  mesh.editAndSync(1, remove('milk'));
  expect(seen(mesh, 'set')[0]).toEqual(['eggs']);
});

test('what one dropped from a list is back, and what one moved is there twice', () => {
  const mesh = newClass();
  for (const item of ['a', 'b', 'c']) mesh.editAndSync(0, insert(9, item));
  for (const action of [drop(0), move(1, 0)]) mesh.at(0).edit(action);
  mesh.at(1).edit(insert(9, 'd'));
  expect(seen(mesh, 'list')).toEqual([
    ['c', 'b'],
    ['a', 'b', 'c', 'd'],
  ]);
  mesh.meet();
  expect(seen(mesh, 'list')[0]).toEqual(['c', 'b', 'a', 'c', 'd']);
});

test('texts are read one after the other, and what they share is there twice, up to a length', () => {
  const mesh = newClass();
  mesh.editAndSync(0, type(0, 'ab'));
  mesh.at(0).edit(type(2, '!'));
  mesh.at(1).edit(type(0, '?'));
  mesh.meet();
  expect(seen(mesh, 'text')).toEqual(['ab!?ab', 'ab!?ab']);
  expect(atoms(mesh.at(0).engine, 'text')).toHaveLength(6);
  mesh.editAndSync(1, erase(3, 3));
  expect(seen(mesh, 'text')[0]).toBe('ab!');

  mesh.editAndSync(0, type(0, 'x'.repeat(1_000)));
  const lengths = Array.from({ length: 12 }, () => {
    for (const member of mesh.members) member.edit(type(0, 'y'));
    mesh.meet();
    return String(seen(mesh, 'text')[0]).length;
  });
  expect(Math.max(...lengths)).toBeGreaterThan(2_000);
  expect(Math.max(...lengths)).toBeLessThanOrEqual(MAX_DOUBLED_LENGTH);
});
