import { describe, expect, test } from 'vitest';
import { MAX_INCARNATION } from '#src/node/clocks/event-clock.ts';
import { MAX_REFUTATIONS, UNSIGNED, type MemberClaim, claimToRow } from '#src/protocols/membership/messages.ts';
import { idOf, line, runUntil } from '../../../../support/simulated/clusters.ts';
import { membershipCluster, statesOf } from '../../../../support/simulated/membership-cluster.ts';

const [VICTIM, LIAR] = [0, 4];

describe.each([
  ['in a full mesh', undefined],
  ['far from the victim', line(5)],
])('SWIM-10 a rumour %s', (_where, links) => {
  test.each<[string, Partial<MemberClaim>]>([
    ['of the highest incarnation', { incarnation: MAX_INCARNATION }],
    ['of the most refutations', { refutations: MAX_REFUTATIONS }],
    ['with a forged signature', { incarnation: MAX_INCARNATION, proof: new Uint8Array(16) }],
  ])('%s is refuted, and stays so after a reload', (_what, lie) => {
    const cluster = membershipCluster(5, links);
    cluster.time.runFor(3_000);
    const about = {
      id: idOf(cluster, VICTIM),
      incarnation: 1,
      refutations: 0,
      proof: UNSIGNED,
      by: [],
      heardMs: 0,
      ...lie,
    };
    const claims = (['alive', 'left'] as const).map((state) => claimToRow({ ...about, state }));
    for (const { node, protocols } of cluster.members.slice(links ? 3 : 1, LIAR))
      node.step(() =>
        protocols.receive(idOf(cluster, LIAR), {
          type: 'updates',
          incarnation: 1,
          refutations: 0,
          proof: UNSIGNED,
          claims,
        }),
      );
    cluster.members[LIAR]!.crash();
    cluster.time.runFor(10_000);
    expect(statesOf(cluster, VICTIM)).toEqual(['alive', 'alive', 'alive']);

    cluster.members[VICTIM]!.crash();
    runUntil(cluster, () => statesOf(cluster, VICTIM).every((state) => state === 'dead'));
    cluster.restart(VICTIM, true);
    cluster.time.runFor(10_000);
    expect(statesOf(cluster, VICTIM)).toEqual(['alive', 'alive', 'alive']);
  });
});
