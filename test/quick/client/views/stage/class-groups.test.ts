import { describe, expect, test } from 'vitest';
import { classGroupsOf, groupsOf, withWallAround } from '#client/views/stage/class-groups.ts';
import type { ClassMoment } from '#src/lesson/observer/class-moment.ts';
import { partition } from '#src/node/network/link-rule.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const ids = Array.from({ length: 8 }, (_, i) => testNodeId(i));
const sorted = (groups: readonly (readonly string[])[]): string[] =>
  groups.map((group) => [...group].sort().join()).sort();

describe('the partition that rules or a wall amount to', () => {
  test.each([
    ['two sides', [ids.slice(0, 5), ids.slice(5)]],
    ['three', [ids.slice(0, 2), ids.slice(2, 4), ids.slice(4)]],
    ['a node that sees both sides', [ids.slice(0, 5), ids.slice(4)]],
  ])('has the groups that it was made from: %s', (_, groups) => {
    for (const style of ['cut', 'blackhole'] as const) {
      expect(sorted(groupsOf(ids, partition(groups, style), []))).toEqual(sorted(groups));
      expect(sorted(groupsOf(ids, [], [{ groups, style }]))).toEqual(sorted(groups));
    }
  });

  test('single links that are cut, or closed one way, part no groups', () => {
    const [a, b, c] = ids as [(typeof ids)[0], (typeof ids)[0], (typeof ids)[0]];
    const single = [...partition([[a], [b]], 'cut'), { from: a, to: c, blackhole: true }];
    expect(groupsOf(ids, single, [])).toHaveLength(1);
    const sides = [ids.slice(0, 5), ids.slice(5)];
    const both = [...partition(sides, 'cut'), ...single];
    expect(sorted(groupsOf(ids, both, []))).toEqual(sorted(sides));
  });
});

test('the largest side comes first, in its teams, and only faults that the wall doesn’t explain are listed', () => {
  const [a, b, c, d] = ids as [NodeId, NodeId, NodeId, NodeId];
  const cut = { cut: true };
  const slow = { a: b, b: c, aToB: { latencyMs: 400 }, bToA: {} };
  const links = [...[b, c, d].map((other) => ({ a, b: other, aToB: cut, bToA: cut })), slow];
  const moment = { nodes: [a, b, c, d].map((id) => ({ id })), links, walls: [] } as unknown as ClassMoment;
  const { sides, faultyLinks } = classGroupsOf(moment, [[{ id: c }, { id: d }]]);
  expect(sides).toEqual([[[{ id: c }, { id: d }], [{ id: b }]], [[{ id: a }]]]);
  expect(faultyLinks).toEqual([slow]);
});

test('a wall through a class that is split already splits its groups further', () => {
  const split = withWallAround([[...'abc'], [...'defg'], [...'h']], [...'ade']);
  expect(split.map((group) => group.join(''))).toEqual(['a', 'bc', 'de', 'fg', 'h']);
});
