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

/** A member loses its disk, after it has confirmed a write together with the leader. Then the leader is cut off. */
export const majorityWithAmnesia: Check = {
  name: 'a majority that needs a member with amnesia',
  async finds(faults) {
    const { reload, split } = await import('../../support/simulated/clusters.ts');
    const { get, leaderOf, put, storeCluster } = await import('../../support/simulated/store-cluster.ts');
    const cluster = storeCluster({ nodes: 3 });
    const leader = leaderOf(cluster)!;
    const [forgetful, behind] = [(leader + 1) % 3, (leader + 2) % 3];
    split(cluster, [behind]);
    put(cluster, leader, 'x', 1);
    split(cluster, [leader]);
    reload(cluster, forgetful, /* keepDisk */ !faults);
    const outcome = get(cluster, behind, 'x')!;
    return 'value' in outcome && outcome.value !== 1;
  },
};

/** A client gets no reply and retries, so that its command is in the log twice. */
export const retriedCommand: Check = {
  name: 'a command that is in the log twice',
  async finds(faults) {
    const { Tree } = await import('#src/protocols/store/tree.ts');
    const command = {
      client: 'c',
      number: 1,
      operation: { kind: 'create', path: '/n-', numbered: true, leaseMs: null },
    } as const;
    const tree = new Tree();
    tree.apply(command);
    if (faults) tree.apply(command);
    return tree.childrenOf('/').length > 1;
  },
};
