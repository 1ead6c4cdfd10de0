import { expect, test } from 'vitest';
import { at, DELAY_MS, idOf, indexesOf, reload, step } from '../../../../support/simulated/clusters.ts';
import { leaderOf, storeCluster } from '../../../../support/simulated/store-cluster.ts';

/** Raft must ask for its vote to be saved, and the member's disk must really get it. */

test('RAFT-2 a member that has crashed after its vote gives no other candidate of that term another', () => {
  const cluster = storeCluster();
  const leader = leaderOf(cluster)!;
  const [voter, first, second] = indexesOf(cluster).filter((index) => index !== leader) as [number, number, number];
  const term = at(cluster, leader).elections.state().term + 1;
  cluster.members[leader]!.crash();

  /** The voter restarts first, so it only has its disk. Undefined if it doesn't answer. */
  function isGrantedTo(candidate: number): boolean | undefined {
    reload(cluster, voter);
    let isGranted: boolean | undefined;
    const request = { what: 'vote', term, lastIndex: 1_000, lastTerm: term - 1 } as const;
    step(cluster, candidate, ({ elections }) =>
      elections.rpc.ask(idOf(cluster, voter), request, ({ yes }) => (isGranted = yes)),
    );
    cluster.time.runFor(4 * DELAY_MS);
    return isGranted;
  }

  expect([first, second, first].map(isGrantedTo)).toEqual([true, false, true]);
});
