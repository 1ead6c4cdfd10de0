import type { Algorithm, Assumptions, RunEnding } from '../../lesson/lab-kit/system-models.ts';
import type { LabWithResult } from '../../room/activity/activity.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Cluster } from '../../simulator/cluster.ts';
import { Nemesis } from '../../simulator/nemesis.ts';
import { Random } from '../../node/runtime/random.ts';
import { commitTrial, electionTrial, paxosTrial } from './labs.ts';
import { LieInjector } from './liar.ts';
import { lockTrial } from './locks.ts';
import { raftTrial } from './raft.ts';
import type { TrialRun, ModelTrial } from './trial.ts';
import { STABLE_FROM, MAX_WRITE_MS, drawWorld } from './world.ts';

/**
 * Runs one algorithm in the simulator under a system model, which says how long messages may take and how nodes fail.
 * The algorithm's trial starts it, and judges whether the run stays safe and reaches its goal. The run's world is its
 * randomly drawn delays, crashes and Byzantine node (the liar).
 */

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- reason: each trial knows its own protocols, and nobody else needs them
type AnyTrial = ModelTrial<any>;

const TRIALS: { readonly [name in Algorithm]: () => AnyTrial } = {
  // The arguments are the settings that choose these elections in the lab ‘Two kings’.
  'Naive election': () => electionTrial('no heartbeat'),
  'Bully election': () => electionTrial('the highest id'),
  Raft: raftTrial,
  Paxos: paxosTrial,
  'Two-phase commit': commitTrial,
  'Lock without tokens': () => lockTrial({ checksTokens: false }),
  'Lock with tokens': () => lockTrial({ checksTokens: true }),
};

const CHECK_EVERY_MS: Milliseconds = 250;

/** The goal only counts as reached if it stays true for this long. */
const GOAL_LASTS_MS: Milliseconds = 2_000;

/** This long after a node has stopped for good, the others are told so. */
const GONE_AFTER_MS: Milliseconds = 5_000;

const endingCache = new Map<string, RunEnding>();

export interface RunObserver {
  readonly event?: (event: TraceEvent) => void;
  /** If the algorithm is a lab's protocol, this gets the lab's name, settings and groups when the run ends. */
  readonly activity?: (activity: LabWithResult) => void;
  /** Gets the first event that violates safety. */
  readonly violation?: (event: TraceEvent) => void;
  /** Gets the Byzantine node, if there is one. */
  readonly liar?: (id: NodeId) => void;
}

/** How a run ends. The same assumptions and seed always give the same ending, so it's cached. */
export function endingOf(assumptions: Assumptions, runSeed: number): RunEnding {
  const key = JSON.stringify([assumptions, runSeed]);
  const ending = endingCache.get(key) ?? runOf(assumptions, runSeed);
  endingCache.set(key, ending);
  return ending;
}

/** Simulates one run. The assumptions and the seed determine everything that happens. */
export function runOf(assumptions: Assumptions, runSeed: number, observer: RunObserver = {}): RunEnding {
  const trial = TRIALS[assumptions.algorithm]();
  const random = new Random(`${assumptions.delays} ${assumptions.failures} ${runSeed}`);
  const world = drawWorld(assumptions, trial, random);
  const isLiar = (id: NodeId) => world.liarIndex !== null && cluster.members[world.liarIndex]!.id === id;
  const lieInjector = new LieInjector(isLiar, random.fork('lies'));
  let hasBegun = false;
  let isSafe = true;
  const cluster: Cluster<unknown> = new Cluster<unknown>({
    nodes: trial.nodeCount,
    seed: `${random.next()}`,
    maxWriteMs: MAX_WRITE_MS,
    delay: world.delayFor(() => cluster.time.now()),
    protocols: (node, incarnation, index, _links, ids) => {
      if (world.liarIndex !== null) lieInjector.intercept(node);
      if (incarnation > 1) cluster.time.after(0, () => trial.startNode(run, index));
      return trial.addProtocols(node, ids);
    },
    trace: (event) => {
      observer.event?.(event);
      if (!hasBegun || isLiar(event.node) || !trial.violatesSafety(event)) return;
      if (isSafe) observer.violation?.(event);
      isSafe = false;
    },
  });
  const { time, members } = cluster;
  // The nemesis carries out the faults at their times.
  const { crashedForGood } = new Nemesis(cluster, world.faults);
  const run: TrialRun<unknown> = {
    cluster,
    get survivors() {
      return [...members.keys()].filter((index) => !crashedForGood.has(index) && index !== world.liarIndex);
    },
  };
  if (world.liarIndex !== null) observer.liar?.(members[world.liarIndex]!.id);
  cluster.linkAll();
  hasBegun = true;
  members.forEach((_member, index) => trial.startNode(run, index));
  // A crash without a duration (`forMs`) is for good.
  for (const fault of world.faults)
    if (fault.do === 'crash' && fault.forMs === undefined)
      time.at(fault.at + GONE_AFTER_MS, () => trial.onNodeGone?.(run, fault.node));

  let unsafeAt: Milliseconds | null = null;
  let doneAt: Milliseconds | null = null;
  while (time.now() < (doneAt === null ? trial.deadlineMs : doneAt + GOAL_LASTS_MS)) {
    time.runFor(CHECK_EVERY_MS);
    const now = time.now();
    if (!isSafe) unsafeAt ??= now;
    // The goal doesn't count while new faults may still begin.
    if (now < STABLE_FROM || !trial.isDone(run)) doneAt = null;
    else doneAt ??= now;
  }
  if (trial.activity) observer.activity?.(trial.activity());
  return { unsafeAt, doneAt };
}
