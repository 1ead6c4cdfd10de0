import { describe, expect, test } from 'vitest';
import { MAX_AHEAD_MS, MAX_PHYSICAL } from '#src/node/clocks/hybrid.ts';
import { compareByWallClock, LastWriteWins } from '#src/protocols/merge/last-write-wins.ts';
import { encodeBody } from '#src/node/wire/frame.ts';
import { MergeClass, newcomer, type MakeEngine } from '../../../../support/merge/merge-class.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { add, atoms, plus, remove, seen, set, type } from '../../../../support/merge/actions.ts';

const byWallClock: MakeEngine = (world) => new LastWriteWins('lww', world);
const byHybrid: MakeEngine = (world) => new LastWriteWins('lww-hybrid', world);
const BOTH = [
  { name: 'lww', make: byWallClock },
  { name: 'lww-hybrid', make: byHybrid },
];

test('LWW-1 of equal times the higher node wins, then the higher incarnation, then the higher number', () => {
  const stamp = (index: number, incarnation: number, number: number) => {
    const author = { node: testNodeId(index), incarnation };
    return { author, number, seen: new Map(), wallClockMs: 1, action: set(1) };
  };
  const rising = [stamp(1, 1, 9), stamp(1, 1, 10), stamp(1, 9, 1), stamp(1, 10, 1), stamp(2, 1, 1)];
  for (const [i, one] of rising.entries())
    for (const [j, other] of rising.entries()) expect(Math.sign(compareByWallClock(one, other))).toBe(Math.sign(i - j));
});

describe.each(BOTH)('$name', ({ make }) => {
  test('LWW-1, of two who count or type at once only the higher one has', () => {
    const mesh = new MergeClass({ make, replicas: 2 });
    for (const action of [plus(1), type(0, 'ab')]) mesh.editAndSync(0, action);
    mesh.pass(1);
    for (const [who, text] of [
      [1, 'YZ'],
      [0, 'xx'],
    ] as const) {
      mesh.at(who).edit(plus(1));
      mesh.at(who).edit(type(1, text));
    }
    // Each author saw both increments on its own board.
    expect(seen(mesh, 'counter')).toEqual([2, 2]);
    mesh.meet();
    expect([...seen(mesh, 'counter'), ...seen(mesh, 'text')]).toEqual([2, 2, 'aYZb', 'aYZb']);
    const { engine } = mesh.at(0);
    expect(atoms(engine, 'counter')).toEqual(['0.1#0', '1.1#0']);
    expect(engine.conflicts()).toEqual([]);
  });

  test('additions of the same item are all there; a removal that has seen them takes all', () => {
    const mesh = new MergeClass({ make, replicas: 2 });
    for (const member of mesh.members) member.edit(add('milk'));
    mesh.meet();
    expect(atoms(mesh.at(0).engine, 'set')).toEqual(['0.1#0', '1.1#0']);
    mesh.editAndSync(0, remove('milk'));
    expect(seen(mesh, 'set')).toEqual([[], []]);
    mesh.editAndSync(1, add('milk'));
    expect(atoms(mesh.at(0).engine, 'set')).toEqual(['1.2#0']);
  });

  test('a tombstone keeps out an addition of a lower stamp that comes late', () => {
    const mesh = new MergeClass({ make, replicas: 2 });
    mesh.at(0).edit(add('milk'));
    mesh.pass(1);
    mesh.at(1).edit(remove('milk'));
    mesh.meet();
    expect(seen(mesh, 'set')).toEqual([[], []]);
  });

  test('a write over one that lost is made of that one', () => {
    const mesh = new MergeClass({ make, replicas: 3, skewMs: [0, 0, 200] });
    mesh.at(0).edit(type(0, 'a'));
    mesh.at(2).edit(type(0, 'won'));
    mesh.pass(500);
    mesh.at(0).edit(type(1, 'c'));
    const texts = [2, 0].map((who) => {
      mesh.at(1).syncFrom(mesh.at(who));
      return seen(mesh, 'text')[1];
    });
    expect(texts).toEqual(['won', 'ac']);
  });
});

describe('a clock that is 5 s fast', () => {
  const fast = (make: MakeEngine, ms = 5_000) => new MergeClass({ make, replicas: 2, skewMs: [ms] });

  test('erases what is written later by one who has seen its write', () => {
    const mesh = fast(byWallClock);
    for (const action of [set('fast'), add('milk')]) mesh.editAndSync(0, action);
    for (const action of [set('later'), remove('milk')]) mesh.editAndSync(1, action);
    expect([...seen(mesh, 'value'), ...seen(mesh, 'set')]).toEqual(['fast', 'fast', ['milk'], ['milk']]);
    mesh.pass(5_000);
    mesh.editAndSync(1, set('when true time has caught up'));
    expect(seen(mesh, 'value')[0]).toBe('when true time has caught up');
  });

  test('does no harm by the hybrid clock to one who has seen its write, unless it is a minute fast', () => {
    for (const [ms, value] of [
      [5_000, 'later'],
      [MAX_AHEAD_MS + 2, 'fast'],
    ] as const) {
      const mesh = fast(byHybrid, ms);
      mesh.editAndSync(0, set('fast'));
      mesh.editAndSync(1, set('later'));
      expect(seen(mesh, 'value')).toEqual([value, value]);
    }
  });

  test.each(BOTH)('erases by $name what is written later by one who has not', ({ make }) => {
    const mesh = fast(make);
    mesh.at(0).edit(set('fast'));
    mesh.pass(1_000);
    mesh.at(1).edit(set('later'));
    mesh.meet();
    expect(seen(mesh, 'value')).toEqual(['fast', 'fast']);
  });
});

test('a stamp that a hybrid clock never shows is refused', () => {
  const { edit } = new MergeClass({ make: byHybrid, replicas: 1 }).at(0).edit(set('x'));
  const received = [0, -1, 0.5, MAX_PHYSICAL + 1].map((physical) => {
    const operation = encodeBody({ over: [], at: { physical, logical: 0 } });
    return newcomer(byHybrid).engine.receive(edit, operation);
  });
  expect(received).toEqual([true, false, false, false]);
});
