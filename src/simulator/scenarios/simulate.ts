import type { History } from '../checkers/history.ts';
import { Cluster } from '../cluster.ts';
import { drawFaults, type TimedFault } from '../fault.ts';
import { Nemesis } from '../nemesis.ts';
import { Random } from '../../node/runtime/random.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { ScenarioRun, Scenario, Violation } from './scenario.ts';
import { TraceHash } from '../trace-hash.ts';

/** How often safety is checked: a few times during the shortest fault that matters. */
const CHECK_EVERY_MS = 250;

/** The most operations in a run: over one a second during the faults, which is more than a class of students makes. */
const MAX_OPERATIONS = 40;

/** The longest write to a good disk, and to that of a busy phone. The longer writes take, the more crashes hit them. */
const FAST_WRITE_MS = 20;
const SLOW_WRITE_MS = 2_000;

/** Unless the topology is a full mesh, each link that its spanning tree lacks is added with this probability. */
const EXTRA_LINK_PROBABILITY = 0.3;

/** Each run draws its own longest delay and its own loss rate, up to these. */
const MAX_DELAY_MS = 200;
const MAX_DATAGRAM_LOSS = 0.1;

/** A fault, with its number among all faults of its seed. `npm run sim -- --faults` selects faults by this number. */
export interface NumberedFault {
  readonly number: number;
  readonly fault: TimedFault;
}

export interface SimulationResult<Action = unknown> {
  /** The first violations. Empty if the run passed. */
  readonly violations: readonly Violation[];
  /** A hash of the trace and the violations. Two runs with the same hash did the same. */
  readonly hash: string;
  readonly faults: readonly NumberedFault[];
  /** The clients' operations and outcomes, up to the first violation. */
  readonly history: History<Action>;
}

/**
 * The network, the disks and the workload of one run. They're drawn anew for each seed, so that runs differ as much as
 * possible (swarm testing).
 */
interface SwarmConfig {
  /** In `links` and `operations`, nodes are given by their index. */
  readonly links: readonly (readonly [number, number])[];
  readonly maxDelayMs: number;
  readonly datagramLoss: number;
  readonly maxWriteMs: number;
  readonly operations: readonly { readonly at: number; readonly node: number }[];
}

/**
 * Runs a scenario, which is a simulation test, with one seed: first with faults and operations, then with all faults
 * healed. Safety is checked throughout, and liveness at the end. The parameters determine everything that happens.
 *
 * @param onlyFaults the numbers of the faults to inject; by default all that the seed draws
 * @param onEvent called for every event of every node
 */
export function simulate<Protocols, Action>(
  scenario: Scenario<Protocols, Action>,
  nodeCount: number,
  seed: number,
  onlyFaults?: readonly number[],
  onEvent?: (event: TraceEvent) => void,
): SimulationResult<Action> {
  const rootRandom = new Random(`${scenario.name} ${nodeCount} ${seed}`);
  const swarm = drawSwarm(rootRandom.fork('swarm'), nodeCount, scenario);
  const faults = drawFaults(rootRandom.fork('faults'), scenario.faults, nodeCount, scenario.safetyMs)
    .map((fault, number) => ({ number, fault }))
    .filter(({ number }) => onlyFaults?.includes(number) ?? true);

  const hash = new TraceHash();
  const traceChecker = scenario.watch?.();
  const traceViolations: Violation[] = [];
  const networkRandom = rootRandom.fork('delays');
  const cluster = new Cluster<Protocols>({
    nodes: nodeCount,
    seed: `${scenario.name} ${nodeCount} ${seed} cluster`,
    protocols: (node, incarnation, index, links, ids) =>
      scenario.protocols(node, incarnation, index, rootRandom.fork('setting'), links, ids),
    delay: (_from, _to, lane) => {
      // A delay of Infinity loses the message. Only datagrams are lost, because the stream lane is reliable.
      const [isLost, delayFraction] = [networkRandom.next() < swarm.datagramLoss, networkRandom.next()];
      return isLost && lane === 'datagram' ? Infinity : delayFraction * swarm.maxDelayMs;
    },
    maxWriteMs: Math.min(swarm.maxWriteMs, scenario.slowestWriteMs ?? Infinity),
    trace: (event) => {
      hash.addEvent(event);
      onEvent?.(event);
      if (traceChecker !== undefined) traceViolations.push(...traceChecker.add(event));
    },
  });
  // With `ownLinks`, the nodes choose their links themselves.
  if (!scenario.ownLinks) for (const [a, b] of swarm.links) cluster.link(a, b);
  const injected = faults.map(({ fault }) => fault);
  const nemesis = new Nemesis(cluster, injected);
  const run: ScenarioRun<Protocols, Action> = {
    cluster,
    history: [],
    faults: injected,
    crashedForGood: nemesis.crashedForGood,
    random: rootRandom.fork('workload'),
  };

  const violations = runPhases(scenario, run, swarm, traceViolations, () => nemesis.heal());
  for (const { rule, text } of violations) hash.addText(`${rule}: ${text}\n`);
  return { violations, hash: hash.hex, faults, history: run.history };
}

function runPhases<Protocols, Action>(
  scenario: Scenario<Protocols, Action>,
  run: ScenarioRun<Protocols, Action>,
  { operations }: SwarmConfig,
  traceViolations: readonly Violation[],
  heal: () => void,
): readonly Violation[] {
  const { time, members } = run.cluster;
  scenario.begin?.(run);
  // An operation's index is its value, which makes the value unique.
  operations.forEach(({ at, node }, value) => {
    time.at(at, () => {
      if (members[node]!.isRunning) scenario.operate(run, node, value);
    });
  });
  const runAndCheckUntil = (end: number): readonly Violation[] => {
    while (time.now() < end) {
      time.runUntil(Math.min(end, time.now() + CHECK_EVERY_MS));
      const violations = [...traceViolations, ...scenario.safety(run)];
      if (violations.length > 0) return violations;
    }
    return [];
  };

  // `safetyMs` is the length of the phase with faults, and `livenessMs` that of the healed phase.
  const faultPhaseViolations = runAndCheckUntil(scenario.safetyMs);
  if (faultPhaseViolations.length > 0) return faultPhaseViolations;
  heal();
  scenario.healed(run);
  const healedPhaseViolations = runAndCheckUntil(scenario.safetyMs + scenario.livenessMs);
  return healedPhaseViolations.length > 0 ? healedPhaseViolations : scenario.liveness(run);
}

/** Half of the runs have a full mesh, half have no loss, and half have fast disks. */
function drawSwarm(
  random: Random,
  nodeCount: number,
  { safetyMs: untilMs, fullMesh }: Pick<Scenario<unknown>, 'safetyMs' | 'fullMesh'>,
): SwarmConfig {
  const isFullMesh = fullMesh === true || random.fork('mesh').next() < 0.5;
  const topologyRandom = random.fork('links');
  const links: (readonly [number, number])[] = [];
  for (let b = 1; b < nodeCount; b++) {
    // A tree keeps the graph connected. More links are added at random.
    const parent = topologyRandom.below(b);
    for (let a = 0; a < b; a++) {
      const isExtraLink = topologyRandom.next() < EXTRA_LINK_PROBABILITY;
      if (isFullMesh || a === parent || isExtraLink) links.push([a, b]);
    }
  }
  const workloadRandom = random.fork('operations');
  const operations = Array.from({ length: 1 + workloadRandom.below(MAX_OPERATIONS) }, () => ({
    at: workloadRandom.below(untilMs),
    node: workloadRandom.below(nodeCount),
  }));
  const conditionsRandom = random.fork('weather');
  return {
    links,
    maxDelayMs: 1 + conditionsRandom.below(MAX_DELAY_MS),
    datagramLoss: conditionsRandom.next() < 0.5 ? 0 : conditionsRandom.next() * MAX_DATAGRAM_LOSS,
    maxWriteMs: conditionsRandom.next() < 0.5 ? FAST_WRITE_MS : SLOW_WRITE_MS,
    operations: operations.sort((a, b) => a.at - b.at),
  };
}
