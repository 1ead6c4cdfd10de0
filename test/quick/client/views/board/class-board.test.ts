import { expect, test } from 'vitest';
import { boardPhaseOf } from '#client/views/board/class-board.ts';
import type { Scene } from '#client/session/observing/scene.ts';
import { plus } from '../../../../support/merge/actions.ts';
import { NotingClass } from '../../../../support/simulated/noting-class.ts';

/** What the projector shows now, if links are open within these groups of ranks. */
function shown(mesh: NotingClass, ...groups: number[][]) {
  const links = groups.flatMap((group) =>
    group
      .slice(1)
      .map((rank) => ({ a: mesh.id(group[0]!), b: mesh.id(rank), fromA: 'open', fromB: 'open', aToB: {}, bToA: {} })),
  );
  const nodes = mesh.ranks.map((rank) => ({ id: mesh.id(rank), state: 'joined' }));
  const act = boardPhaseOf(mesh.watched().edition(0), { at: mesh.time.now(), nodes, links } as unknown as Scene);
  return [
    act.kind,
    ...(act.kind === 'together' ? [] : act.sides.map((side) => side.nodes.map((id) => mesh.rankOf(id)))),
  ];
}

test('VIEW-8 the projector follows a class through a split, and each side keeps its place', () => {
  const mesh = new NotingClass(5);
  expect(shown(mesh, [0, 1, 2, 3, 4])).toEqual(['together']);
  mesh.split([0, 1]);
  expect(shown(mesh, [2, 3, 4], [0, 1])).toEqual(['apart', [0, 1], [2, 3, 4]]);
  for (const rank of [4, 1]) mesh.write(rank, plus(1));
  mesh.pass(3_000);
  mesh.heal();
  mesh.pass(6_000);
  const merged = ['merged', [0, 1], [2, 3, 4]];
  expect(shown(mesh, [0, 1, 2, 3, 4])).toEqual(merged);

  // One student's plug is out. That's only news once they write.
  mesh.split([4]);
  expect(shown(mesh, [0, 1, 2, 3], [4])).toEqual(merged);
  mesh.write(4, plus(1));
  expect(shown(mesh, [0, 1, 2, 3], [4])).toEqual(['apart', [0, 1, 2, 3], [4]]);
});
