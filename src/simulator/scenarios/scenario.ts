import type { History, Operation } from '../checkers/history.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { LinkControl } from '../../protocols/membership/overlay.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { reachableFrom } from '../../node/network/connected-components.ts';
import type { Cluster } from '../cluster.ts';
import type { TimedFault, FaultKind } from '../fault.ts';
import type { Machine } from '../machine.ts';
import type { Random } from '../../node/runtime/random.ts';

/**
 * A scenario is a simulation test of some protocols. `simulate.ts` runs it in two phases: first with random faults and
 * operations, then with all faults healed. Safety is checked throughout, and liveness at the end.
 */

/** An operation of the workload. `value` identifies it, and `target` is the node that carries it out. */
export interface ClientAction {
  readonly kind: string;
  readonly value: number;
  readonly target: NodeId;
}

/** Two violations of the same rule count as the same bug, whichever nodes and times they involve. */
export interface Violation {
  /** The rule in a few words, without ids, numbers or times. */
  readonly rule: string;
  /** Which node broke it, and how. May have several lines. */
  readonly text: string;
}

/** Sees every event of one run, and returns the violations that the event reveals. */
export interface Watcher {
  add(event: TraceEvent): readonly Violation[];
}

export interface ScenarioRun<Protocols, Action = ClientAction> {
  readonly cluster: Cluster<Protocols>;
  /** The clients' operations and their outcomes. */
  readonly history: Operation<Action>[];
  readonly faults: readonly TimedFault[];
  /** The indexes of the nodes that never restart. */
  readonly crashedForGood: ReadonlySet<number>;
  /** Randomness for the workload only. */
  readonly random: Random;
}

/** What to run, which faults to inject, and what must hold. A seed fills in the rest at random. */
export interface Scenario<Protocols, Action = ClientAction> {
  readonly name: string;
  /** The kinds of faults that a seed may draw. */
  readonly faults: readonly FaultKind[];
  /** The length of the first phase, with faults and operations. */
  readonly safetyMs: Milliseconds;
  /** The length of the second phase, in which the nodes have to make progress. */
  readonly livenessMs: Milliseconds;

  /**
   * Limits how long a write to a disk takes, for protocols that can't make progress with slower disks. By default, a
   * seed may draw writes of up to two seconds.
   */
  readonly slowestWriteMs?: Milliseconds;

  /** The nodes choose their own links. By default, the seed draws the topology. */
  readonly ownLinks?: true;
  /** Links every pair of nodes, whatever the seed draws. */
  readonly fullMesh?: true;

  /**
   * Adds the protocols to a node, whenever it starts or restarts.
   *
   * @param optionsRandom gives the same numbers at every call, to draw options that all nodes share
   * @param links lets the node choose its own links
   * @param ids those of all nodes, by index
   */
  protocols(
    node: Node,
    incarnation: Incarnation,
    index: number,
    optionsRandom: Random,
    links: LinkControl,
    ids: readonly NodeId[],
  ): Protocols;

  /** Called once, before the first fault and the first operation. */
  begin?(run: ScenarioRun<Protocols, Action>): void;

  /** Starts one operation of a client at node `index`, which is up. `value` is unique. */
  operate(run: ScenarioRun<Protocols, Action>, index: number, value: number): void;

  /** Called after all faults have ended, before the liveness phase. */
  healed(run: ScenarioRun<Protocols, Action>): void;

  readonly watch?: () => Watcher;

  /** Returns what is wrong now. Called repeatedly, during the faults and after them. */
  safety(run: ScenarioRun<Protocols, Action>): readonly Violation[];

  /** Returns what should have happened by the end of the liveness phase, but hasn't. */
  liveness(run: ScenarioRun<Protocols, Action>): readonly Violation[];

  /**
   * Formats the clients' history for the linearizability checker `npm run check`. Missing if the checker has no model
   * for this scenario's operations.
   */
  readonly write?: (history: History<Action>) => string;
}

export interface Survivor<Protocols> {
  readonly index: number;
  readonly machine: Machine<Protocols>;
}

/** The nodes that didn't crash for good. */
export function survivors<Protocols, Action>({
  cluster,
  crashedForGood,
}: Pick<ScenarioRun<Protocols, Action>, 'cluster' | 'crashedForGood'>): readonly Survivor<Protocols>[] {
  return cluster.members
    .map((machine, index) => ({ machine, index }))
    .filter(({ index }) => !crashedForGood.has(index));
}

/** The indexes of the survivors that `start` can reach, directly or through other survivors, with `start` first. */
export function reachableSurvivors<Protocols, Action>(
  run: ScenarioRun<Protocols, Action>,
  start: number,
): ReadonlySet<number> {
  const links = survivorGraph(run);
  return reachableFrom(start, (index) => links.get(index) ?? []);
}

/** The graph of open links among survivors: each node's neighbours, all by index. */
export function survivorGraph<Protocols, Action>(
  run: Pick<ScenarioRun<Protocols, Action>, 'cluster' | 'crashedForGood'>,
): ReadonlyMap<number, readonly number[]> {
  const alive = survivors(run);
  const indexById = new Map(alive.map(({ machine, index }) => [machine.id, index]));
  return new Map(
    alive.map(({ machine, index }) => [index, machine.transport.neighbours().flatMap((id) => indexById.get(id) ?? [])]),
  );
}
