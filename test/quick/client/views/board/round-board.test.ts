import { expect, test } from 'vitest';
import { editsOfTeam } from '#client/views/board/round-board.ts';
import { plus } from '../../../../support/merge/actions.ts';
import { idsOf } from '../../../../support/simulated/clusters.ts';
import { watchedCluster } from '../../../../support/simulated/board-cluster.ts';

test('a round’s board has an edit that teammates only report just after the round has ended', () => {
  const { cluster, page } = watchedCluster(3);
  const endedAt = cluster.time.now();
  page.watchEdit(0, plus(1));
  const team = idsOf(cluster);
  expect(page.board.seenBy(team, endedAt).size).toBe(0);
  expect(editsOfTeam(page.boards, team, endedAt)).toHaveLength(1);
});
