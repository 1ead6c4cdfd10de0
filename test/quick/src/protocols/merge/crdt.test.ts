import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CrdtEngine } from '#src/protocols/merge/crdt/crdt-engine.ts';
import { editIdOf } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf } from '#src/node/replica.ts';
import { encodeBody } from '#src/node/wire/frame.ts';
import { MergeClass, newcomer } from '../../../../support/merge/merge-class.ts';
import { anyWriting, play, shown } from '../../../../support/merge/merge-session.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';
import { add, atoms, drop, erase, insert, move, remove, seen, set, type } from '../../../../support/merge/actions.ts';

/** `test/compliance/merge-engine.ts` tests how all types behave together. */

const newClass = (replicas = 2) => new MergeClass({ make: () => new CrdtEngine(), replicas });

test('a register keeps what was written at once, in an order of its own; a write replaces what its author saw', () => {
  const mesh = newClass(7);
  for (const [who, value] of [9, 'b', null, 10, true, 'a', false].entries()) mesh.at(who).edit(set(value));
  mesh.meet();
  expect(seen(mesh, 'value')[0]).toEqual([null, false, true, 9, 10, 'a', 'b']);
  mesh.at(0).edit(set('all seen'));
  mesh.at(1).edit(set('so have I'));
  mesh.meet();
  expect(seen(mesh, 'value')[0]).toEqual(['all seen', 'so have I']);
});

test('CRDT-3 who adds an item wins over who removes it at the same time', () => {
  const mesh = newClass();
  mesh.editAndSync(0, add('milk'));
  mesh.at(0).edit(remove('milk'));
  mesh.at(1).edit(add('milk'));
  mesh.meet();
  expect(seen(mesh, 'set')).toEqual([['milk'], ['milk']]);
  expect(atoms(mesh.at(0).engine, 'set')).toEqual(['1.1#0']);
});

test('a set keeps nothing of what was removed, and that does not come back', () => {
  /** Counts the numbers, texts and entries that can be reached from a value. */
  const pieces = (value: unknown): number => {
    if (value instanceof Map) return pieces([...value].flat());
    if (typeof value !== 'object' || value === null) return 1;
    return Object.values(value).reduce((sum: number, part) => sum + pieces(part), 1);
  };
  const member = newcomer(() => new CrdtEngine());
  const sizes = Array.from({ length: 100 }, (_, i) => {
    for (const action of [add, remove]) member.edit(action(`item ${i}`));
    return pieces(member.engine);
  });
  expect(member.engine.value().set.get('k')).toEqual([]);
  expect(new Set(sizes).size).toBe(1);
});

test.each([false, true])('CRDT-6 words typed at once stay whole, backward: %j', (isBackward) => {
  const words = ['apples', 'pears', 'plums'];
  for (const position of [0, 1, 2]) {
    const mesh = newClass(3);
    mesh.editAndSync(1, type(0, '[]'));
    for (const [who, word] of words.entries())
      for (const [i, letter] of [...word].entries())
        mesh.at(who).edit(type(isBackward ? position : position + i, letter));
    mesh.meet();
    const text = String(seen(mesh, 'text')[0]);
    const read = isBackward ? [...text].reverse().join('') : text;
    for (const word of words) expect(read).toContain(word);
  }
});

test('MERGE-1 in a text of many blocks, each edit does what it does to a string, and all replicas agree', async () => {
  const check = fc.property(anyWriting, (session) => {
    const mesh = play(
      () => new CrdtEngine(),
      session,
      (engine, edit) => {
        const { action } = edit;
        const letters = [...(engine.value().text.get(action.key) ?? '')];
        if (action.do === 'type') letters.splice(action.position, 0, action.text);
        if (action.do === 'erase') letters.splice(action.position, action.count);
        const operation = engine.apply(edit);
        expect(engine.value().text.get(action.key) ?? '').toBe(letters.join(''));
        return operation;
      },
    );
    mesh.meet();
    for (const { engine } of mesh.members) expect(shown(engine)).toEqual(shown(mesh.at(0).engine));
  });
  await fc.assert(check, { numRuns: tries(15, 100) });
});

describe('a list', () => {
  test('CRDT-7 has no item twice, and loses none unless somebody dropped it', async () => {
    const action = fc.oneof(fc.constant('insert'), fc.constant('move'), fc.constant('drop'));
    const turn = fc.record({
      who: fc.nat(2),
      action,
      from: fc.nat(5),
      to: fc.nat(5),
      meets: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(turn, { maxLength: 30 }), (turns) => {
        const mesh = newClass(3);
        const dropped = new Set<unknown>();
        const inserted: string[] = [];
        for (const { who, action, from, to, meets } of turns) {
          const items = (seen(mesh, 'list')[who] ?? []) as readonly string[];
          if (action === 'insert') inserted.push(`item ${inserted.length}`);
          if (action === 'drop') dropped.add(items[from]);
          const actions = { insert: insert(from, inserted.at(-1) ?? ''), move: move(from, to), drop: drop(from) };
          mesh.at(who).edit(actions[action as keyof typeof actions]);
          if (meets) mesh.meet();
        }
        mesh.meet();
        const left = (seen(mesh, 'list')[0] ?? []) as readonly string[];
        expect(new Set(left).size).toBe(left.length);
        expect(left).toEqual(expect.arrayContaining(inserted.filter((item) => !dropped.has(item))));
      }),
    );
  });

  test('shows one of two moves at once and keeps both, until somebody moves the item again', () => {
    const mesh = newClass();
    for (const item of ['a', 'b', 'c']) mesh.editAndSync(0, insert(9, item));
    mesh.at(0).edit(move(1, 0));
    mesh.at(1).edit(move(1, 2));
    mesh.meet();
    expect(seen(mesh, 'list')).toEqual([
      ['a', 'c', 'b'],
      ['a', 'c', 'b'],
    ]);
    const between = ['n000000000/1/4', 'n000000001/1/1'];
    expect(mesh.at(0).engine.conflicts()).toEqual([{ kind: 'list', key: 'k', between }]);
    mesh.editAndSync(0, move(2, 0));
    expect(seen(mesh, 'list')[1]).toEqual(['b', 'a', 'c']);
    expect(mesh.at(1).engine.conflicts()).toEqual([]);
  });

  test('keeps an item that is moved while another drops it', () => {
    const mesh = newClass();
    for (const item of ['a', 'b', 'c']) mesh.editAndSync(0, insert(9, item));
    mesh.at(0).edit(drop(0));
    mesh.at(1).edit(move(0, 2));
    mesh.meet();
    expect(seen(mesh, 'list')).toEqual([
      ['b', 'c', 'a'],
      ['b', 'c', 'a'],
    ]);
  });
});

test('what names what its author cannot have seen is refused and changes nothing', () => {
  const member = newcomer(() => new CrdtEngine());
  const nowhere = editIdOf({ author: { node: testNodeId(5), incarnation: 1 }, number: 99 });
  const place = { parent: { edit: nowhere, index: 0 }, side: 'rights' };
  const changes = [
    [type(0, 'x'), { place }],
    [type(0, 'x'), { place: { parent: null, side: 'lefts' } }],
    [type(0, 'x'), {}],
    [erase(0, 1), { from: { edit: nowhere, index: 0 }, to: { edit: nowhere, index: 0 } }],
    [insert(0, 'x'), { place }],
    [drop(0), { from: { edit: nowhere, index: 0 }, to: { edit: nowhere, index: 0 } }],
    [move(0, 1), { from: { edit: nowhere, index: 0 }, place: { parent: null, side: 'rights' } }],
  ] as const;
  for (const [action, change] of changes) {
    const author = { node: testNodeId(6), incarnation: 1 };
    const edit = { author, number: 1, seen: new Map([[replicaKeyOf(author), 1]]), wallClockMs: 0, action };
    expect(member.engine.receive(edit, encodeBody(change))).toBe(false);
  }
  expect(member.engine.fields()).toEqual([]);
});
