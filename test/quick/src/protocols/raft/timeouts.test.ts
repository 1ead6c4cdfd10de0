import { describe, expect, test } from 'vitest';
import type { Raft } from '#src/protocols/raft/contract.ts';
import ourRaft from '#src/protocols/raft/election-and-replication.ts';
import { idsOf, runningOf, stepAll } from '../../../../support/simulated/clusters.ts';
import { get, leaderOf, put, storeCluster } from '../../../../support/simulated/store-cluster.ts';

/** Our Raft with a quarter of its times: election timeouts of 150 to 300 ms, as in the paper. */
const asInThePaper: Raft = (host) => ourRaft({ ...host, after: (ms, callback) => host.after(ms / 4, callback) });

describe.each([0, 200])('a Raft with the paper’s timeouts runs a class whose links add %i ms', (latencyMs) => {
  test.each([1, 2, 3])('and elects another leader when the first has crashed (%i)', (seed) => {
    const cluster = storeCluster({ seed });
    stepAll(cluster, ({ elections }) => elections.useRaft(asInThePaper));
    const ids = idsOf(cluster);
    cluster.setRules(ids.flatMap((from) => ids.flatMap((to) => (to === from ? [] : { from, to, latencyMs }))));
    cluster.time.runFor(10_000);
    expect(put(cluster, 1, 'colour', 'green')).toEqual({ ok: true });

    cluster.members[leaderOf(cluster)!]!.crash();
    cluster.time.runFor(10_000);
    expect(get(cluster, runningOf(cluster)[0]!, 'colour')).toEqual({ ok: true, value: 'green' });
  });
});
