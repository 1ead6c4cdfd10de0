import { membership } from '#src/protocols/membership/membership.ts';
import { addConsensus, type ConsensusProtocols } from '#src/protocols/consensus.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Nodes that elect leaders, with a store, locks and failure detectors. All are linked. */
export function votingClass(nodes: number, trace: (event: TraceEvent) => void = () => {}) {
  const cluster = new Cluster<ConsensusProtocols>({
    nodes,
    seed: 1,
    protocols: (node) =>
      addConsensus(node, {
        membership: node.add(membership),
        overlay: { raftMembers: () => [], isPartial: false, contacts: () => [] },
      }),
    delay: () => 5,
    maxWriteMs: 1,
    trace,
  });
  /** The store and the locks return promises, which need their turn between steps. */
  const pass = async (ms: Milliseconds) => {
    for (let passed = 0; passed < ms; passed += 50) {
      cluster.time.runFor(50);
      await null;
    }
  };
  cluster.linkAll();
  return { cluster, pass };
}
