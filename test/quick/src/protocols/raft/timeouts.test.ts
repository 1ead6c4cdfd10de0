import { describe, expect, test } from 'vitest';
import type { Raft } from '#src/protocols/raft/contract.ts';
import ourRaft from '#src/protocols/raft/election-and-replication.ts';
import { StoreClass } from '../../../../support/simulated/store-class.ts';

/** Our Raft with a quarter of its times: election timeouts of 150 to 300 ms, as in the paper. */
const asInThePaper: Raft = (host) => ourRaft({ ...host, after: (ms, callback) => host.after(ms / 4, callback) });

describe.each([0, 200])('a Raft with the paper’s timeouts runs a class whose links add %i ms', (latencyMs) => {
  test.each([1, 2, 3])('and elects another leader when the first has crashed (%i)', (seed) => {
    const room = new StoreClass({ seed });
    for (const rank of room.ranks) room.step(rank, ({ elections }) => elections.useRaft(asInThePaper));
    const ids = room.ranks.map((rank) => room.id(rank));
    room.cluster.setRules(ids.flatMap((from) => ids.flatMap((to) => (to === from ? [] : { from, to, latencyMs }))));
    room.runFor(10_000);
    expect(room.ended(room.put(1, 'colour', 'green'))).toEqual({ ok: true });

    room.crash(room.leader!);
    room.runFor(10_000);
    expect(room.ended(room.get(room.living[0]!, 'colour'))).toEqual({ ok: true, value: 'green' });
  });
});
