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

/** The most operations in a run: over one a second, which is more than a class needs. */
const MAX_OPERATIONS = 40;

/** A good disk, and that of a busy phone. The longer writes take, the more crashes hit them. */
const FAST_WRITE_MS = 20;
const SLOW_WRITE_MS = 2_000;

/** A fault, with its number among all faults of its seed. Replays refer to this number. */
export interface NumberedFault {
  readonly number: number;
  readonly fault: TimedFault;
}

export interface SimulationResult<Action = unknown> {
  /** The first violations. Empty if the run passed. */
  readonly violations: readonly Violation[];
  readonly hash: string;
  readonly faults: readonly NumberedFault[];
  /** The clients' operations and outcomes, up to the first violation. */
  readonly history: History<Action>;
}

/**
 * The network, the disks and the workload of one run. They're drawn anew for each seed, so that runs differ as much as
 * possible (swarm testing).
 */
interface Swarm {
  readonly links: readonly (readonly [number, number])[];
  readonly maxDelayMs: number;
  readonly datagramLoss: number;
  readonly maxWriteMs: number;
  readonly operations: readonly { readonly at: number; readonly node: number }[];
}

/**
 * Runs a scenario: first with faults and operations (safety), then everything heals and there must be
 * progress (liveness). The parameters determine everything that happens.
 *
 * @param only the numbers of the faults to inject; by default all that the seed draws
 * @param onEvent called for every event of every node
 */
export function simulate<Protocols, Action>(
  scenario: Scenario<Protocols, Action>,
  nodes: number,
  seed: number,
  only?: readonly number[],
  onEvent?: (event: TraceEvent) => void,
): SimulationResult<Action> {
  const root = new Random(`${scenario.name} ${nodes} ${seed}`);
  const swarm = drawSwarm(root.fork('swarm'), nodes, scenario);
  const faults = drawFaults(root.fork('faults'), scenario.faults, nodes, scenario.safetyMs)
    .map((fault, number) => ({ number, fault }))
    .filter(({ number }) => only?.includes(number) ?? true);

  const hash = new TraceHash();
  const watcher = scenario.watch?.();
  const seen: Violation[] = [];
  const network = root.fork('delays');
  const cluster = new Cluster<Protocols>({
    nodes,
    seed: `${scenario.name} ${nodes} ${seed} cluster`,
    protocols: (node, incarnation, index, links) =>
      scenario.protocols(node, incarnation, index, root.fork('setting'), links),
    delay: (_from, _to, lane) => {
      const [lost, delay] = [network.next() < swarm.datagramLoss, network.next()];
      return lost && lane === 'datagram' ? Infinity : delay * swarm.maxDelayMs;
    },
    maxWriteMs: Math.min(swarm.maxWriteMs, scenario.slowestWriteMs ?? Infinity),
    trace: (event) => {
      hash.event(event);
      onEvent?.(event);
      if (watcher !== undefined) seen.push(...watcher.add(event));
    },
  });
  if (!scenario.ownLinks) for (const [a, b] of swarm.links) cluster.link(a, b);
  const injected = faults.map(({ fault }) => fault);
  const nemesis = new Nemesis(cluster, injected);
  const run: ScenarioRun<Protocols, Action> = {
    cluster,
    history: [],
    faults: injected,
    dead: nemesis.dead,
    random: root.fork('workload'),
  };

  const violations = play(scenario, run, swarm, seen, () => nemesis.heal());
  for (const { rule, text } of violations) hash.text(`${rule}: ${text}\n`);
  return { violations, hash: hash.hex, faults, history: run.history };
}

function play<Protocols, Action>(
  scenario: Scenario<Protocols, Action>,
  run: ScenarioRun<Protocols, Action>,
  { operations }: Swarm,
  seen: readonly Violation[],
  heal: () => void,
): readonly Violation[] {
  const { time, members } = run.cluster;
  operations.forEach(({ at, node }, value) => {
    time.at(at, () => {
      if (members[node]!.responsive) scenario.operate(run, node, value);
    });
  });
  const runAndCheckUntil = (end: number): readonly Violation[] => {
    while (time.now() < end) {
      time.runUntil(Math.min(end, time.now() + CHECK_EVERY_MS));
      const wrong = [...seen, ...scenario.safety(run)];
      if (wrong.length > 0) return wrong;
    }
    return [];
  };

  const underFaults = runAndCheckUntil(scenario.safetyMs);
  if (underFaults.length > 0) return underFaults;
  heal();
  scenario.healed(run);
  const afterwards = runAndCheckUntil(scenario.safetyMs + scenario.livenessMs);
  return afterwards.length > 0 ? afterwards : scenario.liveness(run);
}

function drawSwarm(
  random: Random,
  nodes: number,
  { safetyMs: untilMs, fullMesh }: Pick<Scenario<unknown>, 'safetyMs' | 'fullMesh'>,
): Swarm {
  const full = fullMesh === true || random.fork('mesh').next() < 0.5;
  const topology = random.fork('links');
  const links: (readonly [number, number])[] = [];
  for (let b = 1; b < nodes; b++) {
    // A tree keeps the graph connected. More links are added at random.
    const parent = topology.below(b);
    for (let a = 0; a < b; a++) {
      const drawn = topology.next() < 0.3;
      if (full || a === parent || drawn) links.push([a, b]);
    }
  }
  const work = random.fork('operations');
  const operations = Array.from({ length: 1 + work.below(MAX_OPERATIONS) }, () => ({
    at: work.below(untilMs),
    node: work.below(nodes),
  }));
  const weather = random.fork('weather');
  return {
    links,
    maxDelayMs: 1 + weather.below(200),
    datagramLoss: weather.next() < 0.5 ? 0 : weather.next() * 0.1,
    maxWriteMs: weather.next() < 0.5 ? FAST_WRITE_MS : SLOW_WRITE_MS,
    operations: operations.sort((a, b) => a.at - b.at),
  };
}
