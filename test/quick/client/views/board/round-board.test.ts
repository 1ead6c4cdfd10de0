import { expect, test } from 'vitest';
import { editsOfTeam } from '#client/views/board/round-board.ts';
import { plus } from '../../../../support/merge/actions.ts';
import { AnnotatingClass } from '../../../../support/simulated/annotating-class.ts';

test('a round’s board has an edit that teammates only report just after the round has ended', () => {
  const mesh = new AnnotatingClass(3);
  const endedAt = mesh.time.now();
  mesh.write(0, plus(1));
  const team = mesh.ranks.map((rank) => mesh.id(rank));
  expect(mesh.page.board.seenBy(team, endedAt).size).toBe(0);
  expect(editsOfTeam(mesh.page.boards, team, endedAt)).toHaveLength(1);
});
