import type { History } from '../checkers/history.ts';
import { checkLinearizability, explain } from '../checkers/linearizability.ts';
import { type CellAction, keyValueModel } from '../checkers/models.ts';
import { RaftInvariants } from '../checkers/raft-invariants.ts';
import { KEY_VALUE_VOCABULARY, writeHistory } from '../checkers/history-format.ts';
import { majorityOf } from '../../protocols/raft/roles.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { Cluster } from '../cluster.ts';
import type { Scenario, Violation } from './scenario.ts';
import {
  sendAndRecord,
  drawAction,
  addRaftClient,
  type RaftScenarioNode,
  type RaftScenarioRun,
} from './raft-clients.ts';

/** How many commands a client sends in a row, so that clients overlap and faults hit unfinished commands. */
const COMMANDS_IN_A_ROW = 8;

/** The probability that an operation also restarts a node with amnesia, if a majority of voters would be left. */
const WIPE_SHARE = 0.03;

/** The values that clients write after the faults begin with this. */
const FINAL_VALUE_PREFIX = 'final';

/** For each run, the nodes whose final write has succeeded. */
const finishedNodesByCluster = new WeakMap<Cluster<RaftScenarioNode>, Set<number>>();

/**
 * A simulation test of a key-value store on a Raft log, with a client on every node. All results must be linearizable,
 * and Raft's invariants must hold, even if a node loses its disk. Faults and operations last `safetyMs`. Then the faults
 * heal, and within `livenessMs` all clients must get results, and all voters must have the same state.
 */
export const raftScenario: Scenario<RaftScenarioNode, CellAction> = {
  name: 'raft',
  faults: ['crash', 'pause', 'cut', 'one-way', 'blackhole', 'partition', 'swizzle', 'clock-jump', 'drift'],
  safetyMs: 30_000,
  livenessMs: 20_000,
  // Together with the network's longest round trip, a commit takes less than the shortest election timeout.
  slowestWriteMs: 100,
  fullMesh: true,

  watch: () => new RaftInvariants(),

  protocols: (node, incarnation, index, _optionsRandom, _links, ids) => addRaftClient(node, incarnation, index, ids),

  operate(run, index, value) {
    if (run.random.next() < WIPE_SHARE) wipeLastNode(run);
    const { protocols, isRunning } = run.cluster.members[index]!;
    if (isRunning && !protocols.isWaiting) sendInSequence(run, index, value, COMMANDS_IN_A_ROW);
  },

  /** Every client writes one more value, however many tries it takes. The healed cluster must accept them all. */
  healed(run) {
    // Run the callbacks that are due now, which tell nodes that their links have reopened.
    run.cluster.time.runFor(0);
    finishedNodesByCluster.set(run.cluster, new Set());
    run.cluster.members.forEach((_, index) => writeFinalValue(run, index, /* attempt */ 0));
  },

  write: (history) => writeHistory(history, KEY_VALUE_VOCABULARY),

  safety: ({ history, cluster }) => linearizabilityViolations(history, cluster.time.now()),

  liveness(run) {
    const unanswered = run.cluster.members.flatMap((_, index): Violation[] =>
      finishedNodesByCluster.get(run.cluster)?.has(index)
        ? []
        : [{ rule: 'after the faults all is answered', text: `node ${index} was not answered` }],
    );
    return unanswered.length > 0 ? unanswered : stateDifferences(run);
  },
};

/** It's always the same node, because it abstains from then on. */
function wipeLastNode({ cluster }: RaftScenarioRun): void {
  const index = cluster.members.length - 1;
  const member = cluster.members[index]!;
  if (index < majorityOf(cluster.members.length) || !member.isRunning) return;
  member.crash();
  cluster.restart(index, /* keepDisk */ false);
}

function sendInSequence(run: RaftScenarioRun, index: number, value: number, remaining: number): void {
  if (remaining === 0) return;
  const { lastValues } = run.cluster.members[index]!.protocols;
  const action = drawAction(run.random, lastValues, `${value}-${remaining}`);
  sendAndRecord(run, index, action, () => sendInSequence(run, index, value, remaining - 1));
}

function writeFinalValue(run: RaftScenarioRun, index: number, attempt: number): void {
  const value = `${FINAL_VALUE_PREFIX} ${index}.${attempt}`;
  sendAndRecord(run, index, { kind: 'write', key: 'x', value }, (outcome) => {
    if ('ok' in outcome && outcome.ok) finishedNodesByCluster.get(run.cluster)!.add(index);
    else writeFinalValue(run, index, attempt + 1);
  });
}

/** At the end of a run, every voter must have applied the same commands. */
function stateDifferences({ cluster }: RaftScenarioRun): readonly Violation[] {
  const digests = cluster.members.map(({ protocols }) => protocols.store.tree.digest);
  const abstains = (index: number) => cluster.members[index]!.protocols.store.abstains;
  const rule = 'after the faults all nodes know the same';
  return digests.flatMap((digest, index) =>
    digest === digests[0] || abstains(index) ? [] : [{ rule, text: `nodes 0 and ${index} differ` }],
  );
}

/** A history that isn't linearizable stays so, so it's enough to check now and then. */
const CHECK_EVERY_MS: Milliseconds = 5_000;

function linearizabilityViolations(history: History<CellAction>, now: Milliseconds): readonly Violation[] {
  if (now % CHECK_EVERY_MS !== 0) return [];
  const result = checkLinearizability(history, keyValueModel);
  if (result.verdict === 'linearizable') return [];
  if (result.verdict === 'undecided')
    return [{ rule: 'the history can be judged', text: `${result.partition} is undecided` }];
  const rule = 'all answers are those of one machine';
  const formatInstant = (instant: number) => `${instant.toFixed(1)} ms`;
  return [{ rule, text: explain(result.witness, keyValueModel, formatInstant) }];
}
