import type { History } from '../checkers/history.ts';
import { checkLinearizability, explain } from '../checkers/linearizability.ts';
import { type CellAction, keyValueModel } from '../checkers/models.ts';
import { RaftInvariants } from '../../protocols/raft/invariants.ts';
import { KEY_VALUE, writeHistory } from '../checkers/write-history.ts';
import { nodeOf } from '../../protocols/raft/messages.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { Cluster } from '../cluster.ts';
import type { Scenario, Violation } from './scenario.ts';
import { ask, drawAction, createGroupIfNone, raftMember, type RaftScenarioNode, type RaftRun } from './raft-clients.ts';

/** How many commands a client sends in a row, so that clients overlap and faults hit unfinished commands. */
const COMMANDS_IN_A_ROW = 8;

const ELECT_SHARE = 0.08;

const WIPE_SHARE = 0.15;

/** How often a failure detector changes a verdict, rightly or wrongly. */
const FLIP_VERDICT_SHARE = 0.3;

/** A tab is closed and reopened, after long enough that its leader has noticed. */
const MIN_CLOSED_MS: Milliseconds = 2_000;
const MAX_CLOSED_MS: Milliseconds = 6_000;

const FINAL = 'final';

/** For each run, the nodes whose final write has succeeded. */
const answered = new WeakMap<Cluster<RaftScenarioNode>, Set<number>>();

/**
 * A store on a Raft log, with a client on every node. All results must be linearizable, and Raft's invariants
 * must hold, even if nodes without a vote lose their disks, and others want to lead. After the faults, all clients
 * get results, and all nodes have the same state.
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

  protocols: raftMember,

  operate(run, index, value) {
    createGroupIfNone(run.cluster, index);
    const { random } = run;
    if (random.next() < ELECT_SHARE) elect(run);
    if (random.next() < WIPE_SHARE) wipeLearner(run);
    if (random.next() < FLIP_VERDICT_SHARE) flipVerdict(run);
    const { protocols, responsive } = run.cluster.members[index]!;
    if (responsive && !protocols.isWaiting) askInSequence(run, index, value, COMMANDS_IN_A_ROW);
  },

  /** Every client writes one more value, however many tries it takes. The healed cluster must accept them all. */
  healed(run) {
    run.cluster.time.runFor(0);
    createGroupIfNone(run.cluster, 0);
    answered.set(run.cluster, new Set());
    run.cluster.members.forEach((_, index) => putFinally(run, index, 0));
  },

  write: (history) => writeHistory(history, KEY_VALUE),

  safety: ({ history, cluster }) => linearizabilityViolations(history, cluster.time.now()),

  liveness(run) {
    const unanswered = run.cluster.members.flatMap((_, index): Violation[] =>
      answered.get(run.cluster)?.has(index)
        ? []
        : [{ rule: 'after the faults all is answered', text: `node ${index} was not answered` }],
    );
    return unanswered.length > 0 ? unanswered : differences(run);
  },
};

/** As with the button ‘Re-elect’, which founds a new configuration only if nobody leads. */
function elect({ cluster: { members }, random }: RaftRun): void {
  const { node, protocols, responsive } = members[random.below(members.length)]!;
  if (responsive && protocols.elections.leader !== null) node.step(() => protocols.elections.elect());
}

/** One node declares another dead, or takes that back. */
function flipVerdict({ cluster: { members }, random }: RaftRun): void {
  const { declaredDead } = members[random.below(members.length)]!.protocols;
  const { id } = members[random.below(members.length)]!;
  if (!declaredDead.delete(id)) declaredDead.add(id);
}

/**
 * Only nodes without a vote may lose their disks, because a member's disk holds its promises. A node may still become a
 * member shortly after its tab closes, so whether to wipe its disk is only decided when it restarts.
 */
function wipeLearner({ cluster, random }: RaftRun): void {
  const { members, time } = cluster;
  const index = random.below(members.length);
  const { id, responsive } = members[index]!;
  const forMs = MIN_CLOSED_MS + random.below(MAX_CLOSED_MS - MIN_CLOSED_MS);
  const isMember = () =>
    members.some(({ protocols }) => protocols.elections.configuration?.members.map(nodeOf).includes(id));
  if (!responsive || isMember()) return;
  members[index]!.crash();
  time.after(forMs, () => cluster.restart(index, isMember()));
}

/** Sends commands one after another, each when the last one has ended. */
function askInSequence(run: RaftRun, index: number, value: number, remaining: number): void {
  if (remaining === 0) return;
  const { seen } = run.cluster.members[index]!.protocols;
  const action = drawAction(run.random, seen, `${value}-${remaining}`);
  ask(run, index, action, () => askInSequence(run, index, value, remaining - 1));
}

function putFinally(run: RaftRun, index: number, tried: number): void {
  const value = `${FINAL} ${index}.${tried}`;
  ask(run, index, { kind: 'write', key: 'x', value }, (outcome) => {
    if ('ok' in outcome && outcome.ok) answered.get(run.cluster)!.add(index);
    else putFinally(run, index, tried + 1);
  });
}

/** By now, every member must have applied the same commands. */
function differences({ cluster }: RaftRun): readonly Violation[] {
  const states = cluster.members.map(({ protocols }) => protocols.kv.stateMachine.digest);
  const rule = 'after the faults all nodes know the same';
  return states.flatMap((state, index) => (state === states[0] ? [] : [{ rule, text: `nodes 0 and ${index} differ` }]));
}

/** A history that isn't linearizable stays so, so it's enough to check now and then. */
const CHECK_EVERY_MS: Milliseconds = 5_000;

/** Whether the clients' history is linearizable. */
function linearizabilityViolations(history: History<CellAction>, now: Milliseconds): readonly Violation[] {
  if (now % CHECK_EVERY_MS !== 0) return [];
  const result = checkLinearizability(history, keyValueModel);
  if (result.verdict === 'linearizable') return [];
  if (result.verdict === 'undecided')
    return [{ rule: 'the history can be judged', text: `${result.partition} is undecided` }];
  const rule = 'all answers are those of one machine';
  const at = (instant: number) => `${instant.toFixed(1)} ms`;
  return [{ rule, text: explain(result.witness, keyValueModel, at) }];
}
