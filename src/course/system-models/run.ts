import type { Algorithm, Assumptions, Ending } from '../../lesson/lab-kit/system-models.ts';
import type { Lesson } from '../../room/lesson/lesson.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Cluster } from '../../simulator/cluster.ts';
import { Nemesis } from '../../simulator/nemesis.ts';
import { Random } from '../../node/runtime/random.ts';
import { commitTrial, electionTrial, paxosTrial } from './labs.ts';
import { Liar } from './liar.ts';
import { lockWith } from './locks.ts';
import { raftTrial } from './raft.ts';
import type { Run, Trial } from './trial.ts';
import { CALM_FROM, MAX_WRITE_MS, worldOf } from './world.ts';

// eslint-disable-next-line @typescript-eslint/no-explicit-any -- reason: each trial knows its own protocols, and nobody else needs them
type AnyTrial = Trial<any>;

const TRIALS: { readonly [name in Algorithm]: () => AnyTrial } = {
  'Naive election': () => electionTrial('no heartbeat'),
  'Bully election': () => electionTrial('the highest id'),
  Raft: raftTrial,
  Paxos: paxosTrial,
  'Two-phase commit': commitTrial,
  'Lock without tokens': () => lockWith(false),
  'Lock with tokens': () => lockWith(true),
};

const LOOK_EVERY_MS: Milliseconds = 250;

/** The goal only counts as reached if it stays true for this long. */
const LASTS_MS: Milliseconds = 2_000;

/** By then, everybody knows which nodes have stopped for good. */
const GONE_AFTER_MS: Milliseconds = 5_000;

/** Caches the results of `endingOf`. */
const known = new Map<string, Ending>();

/** Callbacks for a caller that watches a run. */
export interface Witness {
  readonly event?: (event: TraceEvent) => void;
  readonly lesson?: (lesson: Lesson) => void;
  /** The first event that should never have happened. */
  readonly breaks?: (event: TraceEvent) => void;
  readonly liar?: (id: NodeId) => void;
}

/** How a run ends. The same assumptions and number always give the same ending, so it's cached. */
export function endingOf(assumed: Assumptions, number: number): Ending {
  const key = JSON.stringify([assumed, number]);
  const ending = known.get(key) ?? runOf(assumed, number);
  known.set(key, ending);
  return ending;
}

/** Simulates one run. The assumptions and the run's number determine everything that happens. */
export function runOf(assumed: Assumptions, number: number, witness: Witness = {}): Ending {
  const trial = TRIALS[assumed.algorithm]();
  const random = new Random(`${assumed.delays} ${assumed.failures} ${number}`);
  const world = worldOf(assumed, trial, random);
  const isLiar = (id: NodeId) => world.liar !== null && cluster.members[world.liar]!.id === id;
  const liar = new Liar(isLiar, random.fork('lies'));
  let hasBegun = false;
  let isSafe = true;
  const cluster: Cluster<unknown> = new Cluster<unknown>({
    nodes: trial.nodes,
    seed: `${random.next()}`,
    maxWriteMs: MAX_WRITE_MS,
    delay: world.delayAt(() => cluster.time.now()),
    protocols: (node, incarnation, index) => {
      if (world.liar !== null) liar.speaksTo(node);
      if (incarnation > 1) cluster.time.after(0, () => trial.begins(run, index));
      return trial.add(node);
    },
    trace: (event) => {
      witness.event?.(event);
      if (!hasBegun || isLiar(event.node) || !trial.breaks(event)) return;
      if (isSafe) witness.breaks?.(event);
      isSafe = false;
    },
  });
  const { time, members } = cluster;
  const { dead } = new Nemesis(cluster, world.faults);
  const run: Run<unknown> = {
    cluster,
    get left() {
      return [...members.keys()].filter((index) => !dead.has(index) && index !== world.liar);
    },
  };
  if (world.liar !== null) witness.liar?.(members[world.liar]!.id);
  cluster.linkAll();
  hasBegun = true;
  members.forEach((_member, index) => trial.begins(run, index));
  for (const fault of world.faults)
    if (fault.do === 'crash' && fault.forMs === undefined)
      time.at(fault.at + GONE_AFTER_MS, () => trial.left?.(run, fault.node));

  let unsafeAt: Milliseconds | null = null;
  let doneAt: Milliseconds | null = null;
  while (time.now() < (doneAt === null ? trial.withinMs : doneAt + LASTS_MS)) {
    time.runFor(LOOK_EVERY_MS);
    const now = time.now();
    if (!isSafe) unsafeAt ??= now;
    if (now < CALM_FROM || !trial.isDone(run)) doneAt = null;
    else doneAt ??= now;
  }
  if (trial.lesson) witness.lesson?.(trial.lesson());
  return { unsafeAt, doneAt };
}
