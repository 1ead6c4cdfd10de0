import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Check } from './checks.ts';

const LEASE_MS: Milliseconds = 1_000;

/** Longer than an election takes, and longer than a watcher waits. */
const SETTLED_MS: Milliseconds = 8_000;

/**
 * A holder's clock is set back, and then it's cut off from the log. Does it still think that it has the lock?
 */
export const setBackAndCutOff: Check = {
  name: 'a holder whose clock is set back, and that is cut off',
  async finds(faults) {
    const { indexOf, split, tracedCluster } = await import('../../support/simulated/clusters.ts');
    const { lockScenario } = await import('#src/simulator/scenarios/lock.ts');
    const { Random } = await import('#src/node/runtime/random.ts');
    const cluster = tracedCluster({
      nodes: 3,
      seed: 1,
      protocols: (node, incarnation, index, links, ids) =>
        lockScenario.protocols(node, incarnation, index, new Random(1), links, ids),
      delay: () => 5,
      maxWriteMs: 5,
    });
    cluster.time.runFor(SETTLED_MS);
    const holder = cluster.members.find(({ protocols }) => protocols.store.raft.status.role !== 'leader')!;
    const other = cluster.members.find((machine) => machine !== holder)!;
    for (const { node, protocols } of [holder, other]) {
      node.step(() => protocols.lock.acquire('door', { leaseMs: LEASE_MS, waitMs: SETTLED_MS }, () => {}));
      cluster.time.runFor(LEASE_MS / 2);
    }
    if (faults) {
      holder.wallClock.jump(-3_600_000);
      cluster.time.runFor(LEASE_MS);
      split(cluster, [indexOf(cluster, holder.id)]);
    }
    cluster.time.runFor(SETTLED_MS / 2);
    const believe = cluster.members.filter(({ protocols }) => protocols.lock.state('door').held !== null);
    return believe.length > 1;
  },
};
