import { describe, expect, test } from 'vitest';
import type { ClassMoment } from '#src/lesson/observer/class-moment.ts';
import { absencesOf, hasReachedAll, currentSides } from '#client/views/board/class-board.ts';
import { editsOfTeam } from '#client/views/board/round-board.ts';
import type { ActiveFaults } from '#src/node/trace/event.ts';
import { plus } from '../../../../support/merge/actions.ts';
import { AnnotatingClass } from '../../../../support/simulated/annotating-class.ts';

/** A class whose nodes report the faults that the test says. */
class FaultyClass extends AnnotatingClass {
  readonly #faults: { readonly rank: number; readonly at: number; readonly faults: ActiveFaults }[] = [];

  report(rank: number, { cut = [] as number[], unplugged = false }): void {
    const links = cut.map((other) => ({ to: this.id(other), rule: { cut: true } }));
    this.#faults.push({ rank, at: this.time.now(), faults: { links, node: unplugged ? { unplugged } : {} } });
  }

  sides({ cuts = [] as number[][], unplugged = [] as number[] } = {}) {
    const links = cuts.map(([a, b]) => ({ a: this.id(a!), b: this.id(b!), aToB: { cut: true }, bToA: { cut: true } }));
    const nodes = this.ranks.map((rank) => ({
      id: this.id(rank),
      state: 'joined',
      plugged: !unplugged.includes(rank),
    }));
    return currentSides(this.page.board, { at: this.time.now(), nodes, links } as unknown as ClassMoment);
  }

  absences() {
    const { board } = this.page;
    const faultsAt = (node: string, time: number) =>
      this.#faults.findLast(({ rank, at }) => this.id(rank) === node && at <= time)?.faults ?? { links: [], node: {} };
    return absencesOf(board, board.edits, { faultsAt }, this.ranks.length);
  }

  ranksOf(ids: readonly Parameters<AnnotatingClass['rankOf']>[0][]) {
    return ids.map((id) => this.rankOf(id));
  }
}

describe('VIEW-8 sides come from faults', () => {
  test('a wall makes sides, but a cut link or a pulled plug doesn’t', () => {
    const mesh = new FaultyClass(4);
    const sides = (faults: Parameters<FaultyClass['sides']>[0]) =>
      mesh.sides(faults).map(({ nodes }) => mesh.ranksOf(nodes));
    const wall = [0, 3].flatMap((a) => [1, 2].map((b) => [a, b]));
    expect(sides({ cuts: wall })).toEqual([
      [0, 3],
      [1, 2],
    ]);
    expect(sides({ cuts: wall.slice(1) })).toEqual([[0, 1, 2, 3]]);
    expect(sides({ unplugged: [1] })).toEqual([[0, 2, 3]]);
  });

  test('edits that were only late make none, however late they were', () => {
    const mesh = new FaultyClass(4);
    mesh.split([0, 1]);
    for (const rank of [0, 2]) mesh.write(rank, plus(1));
    mesh.pass(10_000);
    mesh.heal();
    mesh.pass(6_000);
    expect(mesh.absences()).toEqual([]);
  });

  test('each side of a wall and each unplugged student has what they wrote meanwhile, until it has met the others', () => {
    const mesh = new FaultyClass(5);
    mesh.write(0, plus(1));
    mesh.split([0, 1]);
    mesh.split([4]);
    for (const rank of [0, 1]) mesh.report(rank, { cut: [2, 3, 4] });
    for (const rank of [2, 3]) mesh.report(rank, { cut: [0, 1] });
    mesh.report(4, { cut: [0, 1], unplugged: true });
    for (const rank of mesh.ranks) mesh.write(rank, plus(1));
    mesh.heal();
    mesh.split([4]);
    mesh.pass(6_000);
    const sides = mesh.sides({ unplugged: [4] });
    const rows = mesh
      .absences()
      .map((each) => [mesh.ranksOf(each.authors), each.edits.length, hasReachedAll(each, sides)]);
    expect(rows.sort()).toEqual([
      [[0, 1], 2, true],
      [[2, 3], 2, true],
      [[4], 1, false],
    ]);
  });
});

test('a round’s board has an edit that teammates only report just after the round has ended', () => {
  const mesh = new AnnotatingClass(3);
  const endedAt = mesh.time.now();
  mesh.write(0, plus(1));
  const team = mesh.ranks.map((rank) => mesh.id(rank));
  expect(mesh.page.board.seenBy(team, endedAt).size).toBe(0);
  expect(editsOfTeam(mesh.page.boards, team, endedAt)).toHaveLength(1);
});
