import type { Raft } from '../../../protocols/raft/contract.ts';
import { Random } from '../../../node/runtime/random.ts';
import type { MessageAction } from '../../../lesson/lab-kit/action.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { RaftClients } from './client.ts';
import type { RaftFact, RecordFact } from './facts.ts';
import { type GroupOptions, SimulatedGroup } from './group.ts';
import type { BrokenRule } from './rules.ts';
import type { RaftStep } from './steps.ts';
import { startNemesis } from './nemesis.ts';

/**
 * Plays one run of a student's Raft, for one step of the project ‘Build Raft’: some seconds of random faults, then a
 * time without faults. A nemesis injects the faults, as in Jepsen. The step's rules, which are Raft's safety and
 * liveness properties, check each fact (an observable event) as it's recorded.
 */

const NODE_NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eva'];

const FAULT_PHASE_MS: Milliseconds = 8_000;

/** A run goes on this long after its faults, so that every node learns what was decided. */
const SETTLE_MS: Milliseconds = 2_000;

/**
 * How long a run goes on without faults if it checks that the group recovers (liveness). Such runs are slow, so only a
 * share of all runs, `RECOVERY_CHECK_SHARE`, do that.
 */
const RECOVERY_MS: Milliseconds = 9_000;
const RECOVERY_CHECK_SHARE = 0.25;

/** Clients start no commands for this long before the end, so that the last ones get their answers. */
const DRAIN_MS: Milliseconds = 6_000;

/** Each run draws its shares of lost and of late messages, up to these. */
const MAX_LOSS_SHARE = 0.3;
const MAX_LATE_SHARE = 0.3;

/** Most runs have three nodes: in small groups, more goes wrong at the same time, and runs are easier to read. */
const groupSizeOf = (seed: number) => (seed % 3 === 0 ? 5 : 3);

/** How often the run checks, in virtual time, whether a rule was broken, so that it can end early. */
const CHECK_EVERY_MS: Milliseconds = 100;

export interface RaftRun {
  /** The first violation, with its rule's name. Null if there was none. */
  readonly brokenRule: (BrokenRule & { readonly rule: string }) | null;
  /** Whether the run lasted long enough to check that the group recovers. */
  readonly checksRecovery: boolean;
  readonly facts: readonly RaftFact[];
  readonly group: SimulatedGroup;
  readonly nameOf: (nodeId: NodeId) => string;
}

export interface PlayOptions {
  /** Mixed into the seed, so that grading plays other runs than those that students can try. */
  readonly secret?: string;
  /** Extra faults at single messages, such as 'lose message 3', on top of the random ones. */
  readonly messageFaults?: readonly MessageAction[];
  /** Returns the line of the student's code that is running, which is then recorded with each fact. */
  readonly currentSourceLine?: GroupOptions['currentSourceLine'];
}

/** @throws whatever the student's code throws */
export function playRaftRun(step: RaftStep, raft: Raft, seed: number, options: PlayOptions = {}): RaftRun {
  const { secret = '', messageFaults = [], currentSourceLine = () => null } = options;
  const random = new Random(`${secret}/${seed}`);
  // These draws decide how harsh this run is. The label of a fork, such as 'mood', only seeds its generator.
  const severity = random.fork('mood');
  const [lossDraw, lateDraw, coarsenessDraw, recoveryDraw] = [
    severity.next(),
    severity.next(),
    severity.next(),
    severity.next(),
  ] as const;
  // Code that does nothing only fails where it has to recover. So the first run always checks recovery, however few
  // runs there are.
  const isFirstRun = seed === 0;
  const facts: RaftFact[] = [];
  let brokenRule: RaftRun['brokenRule'] = null;
  let messageCount = 0;
  const nameOf = (nodeId: NodeId) => NODE_NAMES[group.ids.indexOf(nodeId)]!;

  const record: RecordFact = (nodeId, action, line = null) => {
    if (brokenRule !== null) return;
    // `Object.assign` is faster here: a spread would take a tenth of a run's time, because actions have many shapes.
    const fact: RaftFact = Object.assign({ nodeId, line, at: group.time.now() }, action);
    facts.push(fact);
    nemesis.observe(fact);
    for (const [rule, check] of checks) {
      const violation = check(fact);
      if (violation) return void (brokenRule = { ...violation, rule });
    }
  };

  const group: SimulatedGroup = new SimulatedGroup({
    size: groupSizeOf(seed),
    random: random.fork('group'),
    raft,
    messageFaults,
    record,
    // Squaring makes small shares more common than large ones.
    lossShare: MAX_LOSS_SHARE * lossDraw ** 2,
    lateShare: MAX_LATE_SHARE * lateDraw ** 2,
    // In half of the runs, `host.random` is as coarse as a die, so that nodes time out together and split the vote.
    randomValueCount: coarsenessDraw < 0.5 ? 6 : 2 ** 32,
    currentSourceLine,
    onStart: (node) => clients?.startClient(node),
  });
  const clients = step.hasClients ? new RaftClients(group, random.fork('clients')) : null;
  const checks = Object.entries(step.rules).map(([name, rule]) => [name, rule({ nodes: group.ids, nameOf })] as const);
  const nemesis = startNemesis(group, clients, step.faults, FAULT_PHASE_MS, random.fork('storm'), isFirstRun);
  // After a nemesis that makes very long logs, even a correct Raft may be too slow to catch up.
  const checksRecovery = isFirstRun || (recoveryDraw < RECOVERY_CHECK_SHARE && nemesis.hasLongLogs !== true);
  group.start();

  const isRuleBroken = () => brokenRule !== null;
  const runUntil = (endMs: Milliseconds) => {
    while (!isRuleBroken() && group.time.now() < endMs) group.time.runFor(CHECK_EVERY_MS);
  };
  // A fact about the whole run needs some node, and any will do.
  const [firstNode] = group.ids as [NodeId];
  runUntil(FAULT_PHASE_MS);
  if (nemesis.faultsNeverEnd) {
    runUntil(FAULT_PHASE_MS + RECOVERY_MS);
    // Recovery is only checked if the nemesis got as far as its last fault.
    if (group.injectsNoMoreFaults) record(firstNode, { kind: 'end', messageCount: 0 });
    return { brokenRule, facts, group, nameOf, checksRecovery: group.injectsNoMoreFaults };
  }
  group.heal();
  if (checksRecovery) record(firstNode, { kind: 'faults end' });
  const messageCountAtHeal = group.messages.length;
  runUntil(FAULT_PHASE_MS + (checksRecovery ? RECOVERY_MS - DRAIN_MS : 0));
  if (clients) clients.areStopped = true;
  runUntil(FAULT_PHASE_MS + (checksRecovery ? RECOVERY_MS : SETTLE_MS));
  messageCount = group.messages.length - messageCountAtHeal;
  record(firstNode, { kind: 'end', messageCount });
  return { brokenRule, facts, group, nameOf, checksRecovery };
}

/** Whether `laterStep` plays the same runs as `step`, and only has more rules. */
export const onlyAddsRules = (step: RaftStep, laterStep: RaftStep): boolean =>
  laterStep.hasClients === step.hasClients &&
  laterStep.faults.join() === step.faults.join() &&
  Object.entries(step.rules).every(([name, rule]) => laterStep.rules[name] === rule);

/** Whether a run also passes a step that only adds rules. Checking its facts is much faster than playing it again. */
export function passesAlso({ brokenRule, facts, group, nameOf }: RaftRun, laterStep: RaftStep): boolean {
  const checks = Object.values(laterStep.rules).map((rule) => rule({ nodes: group.ids, nameOf }));
  return brokenRule === null && facts.every((fact) => checks.every((check) => check(fact) === null));
}
