import type { Check } from './checks.ts';

const load = async () => {
  const { default: raft } = await import('#src/protocols/raft/election-and-replication.ts');
  return { raft, ...(await import('../../support/simulated/raft-bench.ts')) };
};

/** A member crashes after it has voted, and another candidate of the same term asks for its vote. */
export const voteOverACrash: Check = {
  name: 'a vote before and after a crash',
  async finds(faults) {
    const { raft, RaftBench, A, B } = await load();
    const bench = new RaftBench(raft);
    const ask = { term: 7, lastIndex: 0, lastTerm: 0 };
    const [first] = bench.ask(A, 'vote', ask);
    if (faults) bench.restart();
    const [second] = bench.ask(B, 'vote', ask);
    return first!.yes && second!.yes;
  },
};

/** Figure 8 of the paper: a majority has an entry of an earlier term, but the next leader may overwrite it. */
export const olderTermCommitted: Check = {
  name: 'an entry of an older term that could be replaced',
  async finds(faults) {
    const { raft, RaftBench, B, entry } = await load();
    const bench = new RaftBench(raft, faults ? { term: 2, log: [entry(2, 1)] } : {});
    bench.elect();
    bench.appended(B, false);
    bench.appended(B);
    return bench.applied.length > 0;
  },
};

/** A member follows others to a new configuration, and then back. It has forgotten its votes, so it may not vote again. */
export const memberThatReturns: Check = {
  name: 'a member that leaves its configuration and comes back',
  async finds(faults) {
    const { at, idOf, split, step } = await import('../../support/simulated/clusters.ts');
    const { storeCluster } = await import('../../support/simulated/store-cluster.ts');
    const { FOLLOW_ANYBODY_AFTER_MS } = await import('#src/protocols/raft/catch-up.ts');
    const { withHash } = await import('#src/protocols/raft/configuration.ts');
    const cluster = storeCluster({ nodes: 3 });
    const old = at(cluster, 2).elections.configuration!;
    const by = { id: idOf(cluster, 1), incarnation: 1 };
    const other = withHash({ ...old, by, epoch: old.epoch + 100, lineage: 'another', members: [`${by.id}.1`] });
    const follow = (next: typeof old) => {
      for (const index of [0, 1])
        step(cluster, 2, ({ elections }) =>
          elections.receive(idOf(cluster, index), {
            type: 'begin',
            configuration: next,
            diskIncarnation: 1,
            incarnation: 1,
            mayStop: false,
            next,
          }),
        );
    };
    split(cluster, [2]);
    cluster.time.runFor(2 * FOLLOW_ANYBODY_AFTER_MS);
    if (faults) follow(other);
    follow(old);
    const { elections } = at(cluster, 2);
    return faults && elections.configuration!.hash === old.hash && elections.state().role !== 'learner';
  },
};

/** A client gets no reply, and retries its command after the next configuration has begun with a snapshot. */
export const retryInTheNextGroup: Check = {
  name: 'a command that is retried in the next configuration',
  async finds(faults) {
    const { Tree } = await import('#src/protocols/store/tree.ts');
    const operation = { kind: 'create', path: '/n-', value: null, numbered: true, owner: null, leaseMs: 0 } as const;
    const command = { client: 'c', number: 1, operation };
    const [tree, next] = [new Tree(), new Tree()];
    tree.apply(command);
    next.restore(tree.snapshot());
    if (faults) next.apply(command);
    return next.childrenOf('/').length > 1;
  },
};
