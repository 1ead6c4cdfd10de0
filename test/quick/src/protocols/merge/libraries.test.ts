import * as automerge from '@automerge/automerge';
import { describe, expect, test, vi } from 'vitest';
import { AutomergeEngine, MAX_FIELDS_PER_REPLICA } from '#src/protocols/merge/automerge/automerge-engine.ts';
import { clientIdOf, YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { MergeClass, newcomer, type MakeEngine, type Member } from '../../../../support/merge/merge-class.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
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

const onYjs: MakeEngine = (world) => new YjsEngine(world);
const onAutomerge: MakeEngine = (world) => new AutomergeEngine(world, automerge);
const leb128 = (value: number): number[] =>
  value < 0x80 ? [value] : [0x80 + (value % 0x80), ...leb128(Math.floor(value / 0x80))];
const two = (make: MakeEngine) => new MergeClass({ make, replicas: 2 });

describe.each([
  ['yjs', onYjs],
  ['automerge', onAutomerge],
])('%s', (_, make) => {
  test('MERGE-3 an update that removes an item is refused if its edit claims to insert one', () => {
    const mesh = two(make);
    mesh.editAndSync(1, insert(0, 'cake'));
    const { edit, operation } = mesh.at(0).edit(drop(0));
    expect(mesh.at(1).engine.receive({ ...edit, action: insert(0, 'bike') }, operation!)).toBe(false);
    expect(seen(mesh, 'list')[1]).toEqual(['cake']);
  });

  test('letters are told apart, also those of two units, and erased ones are gone', () => {
    const mesh = two(make);
    for (const action of [type(0, 'h😀llo'), erase(0, 1)]) mesh.at(0).edit(action);
    mesh.meet();
    expect(seen(mesh, 'text')[1]).toBe('😀llo');
    expect(atoms(mesh.at(1).engine, 'text')).toEqual([1, 2, 3, 4, 5].map((unit) => `0.1#${unit}`));
  });

  test('what does nothing is no operation, and touches no field', () => {
    const [one] = two(make).members;
    for (const action of [drop(0), move(3, 0), erase(0, 5), remove('milk')])
      expect(one!.edit(action).operation).toBeNull();
    expect(one!.engine.fields()).toEqual([]);
  });
});

describe('Yjs', () => {
  /** Two members, ordered by their client numbers. */
  function pair(make = onYjs) {
    const mesh = two(make);
    const client = ({ world }: Member) => clientIdOf(world.self);
    const [lower, higher] = mesh.members.toSorted((a, b) => client(a) - client(b));
    return { mesh, lower: lower!, higher: higher! };
  }

  test('of two concurrent writes the higher client’s stays, of others the later; nobody is told', () => {
    const { mesh, lower, higher } = pair();
    higher.edit(set('red'));
    lower.edit(set('blue'));
    mesh.meet();
    expect(seen(mesh, 'value')).toEqual(['red', 'red']);
    expect(lower.engine.conflicts()).toEqual([]);
    lower.edit(set('green'));
    mesh.meet();
    expect(seen(mesh, 'value')).toEqual(['green', 'green']);
  });

  test.each([
    ['with an entry for each client, a counter adds all increments', 'an entry for each client', 33, 4],
    ['read and written, it only counts those behind the higher client’s write', 'read and write', 23, 3],
  ] as const)('%s', (_, counting, total, increments) => {
    const { mesh, lower, higher } = pair((world) => new YjsEngine(world, counting));
    for (const by of [1, 2]) lower.edit(plus(by));
    mesh.meet();
    lower.edit(plus(10));
    higher.edit(plus(20));
    mesh.meet();
    expect(seen(mesh, 'counter')).toEqual([total, total]);
    expect(atoms(lower.engine, 'counter')).toHaveLength(increments);
  });

  test('YJS-1 an update may only add one item, no longer than its action’s, and delete nothing twice', () => {
    const mesh = two(onYjs);
    mesh.editAndSync(0, type(0, 'ab'));
    const { edit } = mesh.at(0).edit(type(0, 'c'));
    // Written by hand in Yjs's first format. An item that is already erased only has its type, 0, and a length.
    const client = leb128(clientIdOf(edit.author));
    const isTaken = (...bytes: number[]) => mesh.at(1).engine.receive(edit, Uint8Array.from(bytes));
    expect(isTaken(1, 1, ...client, 2, 0, ...leb128(100_000), 0)).toBe(false);
    expect(isTaken(1, 2, ...client, 2, 0, 1, 0, 1, 0)).toBe(false);
    expect(isTaken(0, 1, ...client, 2, 0, 2, 0, 2)).toBe(false);
    expect(isTaken(1, 1, ...client, 2, 0, 1, 1, ...client, 2, 0, 1, 1, 1)).toBe(true);
  });

  test('the same replica has the same client number, another another', () => {
    const numbers = Array.from({ length: 1_000 }, (_, index) =>
      clientIdOf({ node: testNodeId(index % 100), incarnation: 1 + Math.floor(index / 100) }),
    );
    expect(new Set(numbers).size).toBe(1_000);
    expect(numbers.every(Number.isSafeInteger)).toBe(true);
  });
});

describe('Automerge', () => {
  test('concurrent values are kept, all of them, and their authors are told', () => {
    const mesh = two(onAutomerge);
    for (const who of [0, 1]) mesh.at(who).edit(set(['red', 'blue'][who]!));
    mesh.meet();
    const between = ['n000000000/1/1', 'n000000001/1/1'];
    for (const { engine } of mesh.members) {
      expect(engine.value().value.get('k')).toEqual(['blue', 'red']);
      expect(engine.conflicts()).toEqual([{ kind: 'value', key: 'k', between }]);
    }
    mesh.editAndSync(0, set('green'));
    expect(seen(mesh, 'value')).toEqual(['green', 'green']);
    expect(mesh.at(1).engine.conflicts()).toEqual([]);
  });

  test('a counter that both begin at once counts what both add', () => {
    const mesh = two(onAutomerge);
    for (const who of [0, 1]) mesh.at(who).edit(plus([2, -5][who]!));
    mesh.meet();
    expect(seen(mesh, 'counter')).toEqual([-3, -3]);
    expect(atoms(mesh.at(1).engine, 'counter')).toEqual(['0.1#0', '1.1#0']);
  });

  test('a removal does not reach what it has not seen', () => {
    const mesh = two(onAutomerge);
    mesh.editAndSync(0, add('milk'));
    mesh.at(1).edit(add('milk'));
    mesh.at(0).edit(remove('milk'));
    mesh.meet();
    expect(atoms(mesh.at(0).engine, 'set')).toEqual(['1.1#0']);
  });

  test('a change that repeats its author’s number is refused before it can corrupt the document', () => {
    const init = vi.fn(automerge.init);
    const { engine } = newcomer((world) => new AutomergeEngine(world, { ...automerge, init } as typeof automerge));
    const [first, repeated] = ['cake', 'bike'].map((item) => two(onAutomerge).at(0).edit(insert(0, item)));
    engine.receive(first!.edit, first!.operation!);
    init.mockClear();
    expect([engine.receive({ ...repeated!.edit, number: 2 }, repeated!.operation!), init.mock.calls]).toEqual([
      false,
      [],
    ]);
  });

  test('a forged change among others of one message is dropped, and the rest count', () => {
    const mesh = new MergeClass({ make: onAutomerge, replicas: 3 });
    mesh.editAndSync(0, type(0, 'ab'));
    // The same author in a second document, which numbers its changes in the same way.
    const twin = new MergeClass({ make: onAutomerge, replicas: 2 }).at(1);
    twin.syncFrom(mesh.at(0));
    const edits = [mesh.at(1).edit(type(1, '😀x')), twin.edit(type(0, 'forged')), mesh.at(0).edit(type(2, 'c'))];
    const { engine } = mesh.at(2);
    engine.inTransaction(() => edits.forEach(({ edit, operation }) => engine.receive(edit, operation!)));
    expect(engine.value().text.get('k')).toBe('a😀xbc');
    expect(atoms(engine, 'text')).toEqual(['0.1#0', '1.1#0', '1.1#1', '1.1#2', '0.1#1', '0.2#0']);
  });

  test('it takes no more fields from an author who has too many, but still takes others’ edits', () => {
    const mesh = two(onAutomerge);
    const keys = Array.from({ length: MAX_FIELDS_PER_REPLICA + 1 }, (_, nth) => `f${nth}`);
    for (const key of [...keys, 'f0']) mesh.editAndSync(0, { ...plus(1), key });
    mesh.editAndSync(1, plus(1));
    const [own, other] = mesh.members.map(({ engine }) => engine.value().counter);
    expect([own!.has(keys.at(-1)!), own!.get('f0'), own!.get('k')]).toEqual([false, 2, 1]);
    expect(other).toEqual(own);
  });

  test('it refuses a field too many from a replica that ignores the limit', () => {
    const { engine } = newcomer(onAutomerge);
    // Each field comes from another document of the same author, so only the receiver can count them.
    const taken = Array.from({ length: MAX_FIELDS_PER_REPLICA + 1 }, (_, nth) => {
      const { edit, operation } = two(onAutomerge)
        .at(0)
        .edit({ ...plus(1), key: `f${nth}` });
      engine.receive(edit, operation!);
      return engine.read(`counter f${nth}`, 'counter').contents.length;
    });
    expect(taken.slice(-2)).toEqual([1, 0]);
  });

  test('a small change that unpacks to many operations is refused, unless its edit erases as many', () => {
    const mesh = two(onAutomerge);
    mesh.editAndSync(0, type(0, 'x'.repeat(1_000)));
    const { edit, operation } = mesh.at(0).edit(erase(0, 1_000));
    const { engine } = mesh.at(1);
    expect(engine.receive({ ...edit, action: erase(0, 1) }, operation!)).toBe(false);
    expect(engine.receive(edit, operation!)).toBe(true);
  });

  test('AUTOMERGE-6 what changes another field than its edit names is refused and changes nothing', () => {
    const mesh = two(onAutomerge);
    const { engine } = mesh.at(1);
    for (const action of [set(1), type(0, 'x')]) {
      const { edit, operation } = mesh.at(0).edit(action);
      const lie = { ...edit, action: { ...action, key: 'two' } };
      expect(engine.receive(lie, operation!)).toBe(false);
    }
    expect(engine.fields()).toEqual([]);
  });
});
