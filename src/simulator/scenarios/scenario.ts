import type { History, Operation } from '../checkers/history.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Links } from '../../protocols/membership/overlay.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { reachableFrom } from '../../node/network/parts.ts';
import type { Cluster } from '../cluster.ts';
import type { TimedFault, FaultKind } from '../fault.ts';
import type { Machine } from '../machine.ts';
import type { Random } from '../../node/runtime/random.ts';

/** An operation of the workload. `value` identifies it, and `at` is the node at which it's carried out. */
export interface ClientAction {
  readonly kind: string;
  readonly value: number;
  readonly at: NodeId;
}

/**
 * A broken rule. Two violations of the same rule count as the same bug, whichever nodes and times they
 * involve.
 */
export interface Violation {
  /** The rule in a few words, without ids, numbers or times. */
  readonly rule: string;
  /** Which node broke it, and how. May have several lines. */
  readonly text: string;
}

/** Sees every event, and returns the violations that it shows. */
export interface Watcher {
  add(event: TraceEvent): readonly Violation[];
}

/** A run, as its scenario sees it. */
export interface ScenarioRun<Protocols, Action = ClientAction> {
  readonly cluster: Cluster<Protocols>;
  /** The clients' operations and their outcomes. */
  readonly history: Operation<Action>[];
  readonly faults: readonly TimedFault[];
  /** The nodes that crashed for good, by index. */
  readonly dead: ReadonlySet<number>;
  /** Randomness for the workload only. */
  readonly random: Random;
}

/** What to run, which faults to inject, and what must hold. A seed fills in the rest at random. */
export interface Scenario<Protocols, Action = ClientAction> {
  readonly name: string;
  readonly faults: readonly FaultKind[];
  /** The length of the first phase, with faults and operations. */
  readonly safetyMs: Milliseconds;
  /** How long the healed survivors have to make progress. */
  readonly livenessMs: Milliseconds;

  /**
   * The slowest disk with which it can make progress. By default, a seed may draw writes of up to two
   * seconds.
   */
  readonly slowestWriteMs?: Milliseconds;

  /** The nodes make their own links. By default, the seed draws them. */
  readonly ownLinks?: true;
  /** Links every pair of nodes, whatever the seed draws. */
  readonly fullMesh?: true;

  /**
   * Called for every incarnation of every node.
   *
   * @param setting randomness that's the same for all of them, for settings of the room
   * @param links lets the node make its own links
   */
  protocols(node: Node, incarnation: Incarnation, index: number, setting: Random, links: Links): Protocols;

  /** Starts one operation of a client at node `index`, which is up. `value` is unique. */
  operate(run: ScenarioRun<Protocols, Action>, index: number, value: number): void;

  /** Called after all faults have ended, before the liveness phase. */
  healed(run: ScenarioRun<Protocols, Action>): void;

  /** Creates an observer that sees every event of the run. */
  readonly watch?: () => Watcher;

  /** Returns what is wrong now. Called repeatedly, during the faults and after them. */
  safety(run: ScenarioRun<Protocols, Action>): readonly Violation[];

  /** Returns what should have happened by the end of the liveness phase, but hasn't. */
  liveness(run: ScenarioRun<Protocols, Action>): readonly Violation[];

  /** The clients' history in the format of `npm run check`, if it supports these operations. */
  readonly write?: (history: History<Action>) => string;
}

export interface Survivor<Protocols> {
  readonly index: number;
  readonly machine: Machine<Protocols>;
}

/** The nodes that didn't crash for good. */
export function survivors<Protocols, Action>({
  cluster,
  dead,
}: Pick<ScenarioRun<Protocols, Action>, 'cluster' | 'dead'>): readonly Survivor<Protocols>[] {
  return cluster.members.map((machine, index) => ({ machine, index })).filter(({ index }) => !dead.has(index));
}

/** The survivors that are connected to this one, directly or through other survivors. It comes first. */
export function reachable<Protocols, Action>(run: ScenarioRun<Protocols, Action>, from: number): ReadonlySet<number> {
  const links = linksOf(run);
  return reachableFrom(from, (index) => links.get(index) ?? []);
}

/** The links among survivors, by index. */
export function linksOf<Protocols, Action>(
  run: Pick<ScenarioRun<Protocols, Action>, 'cluster' | 'dead'>,
): ReadonlyMap<number, readonly number[]> {
  const alive = survivors(run);
  const indexes = new Map(alive.map(({ machine, index }) => [machine.id, index]));
  return new Map(
    alive.map(({ machine, index }) => [index, machine.transport.neighbours().flatMap((id) => indexes.get(id) ?? [])]),
  );
}
