import type { TraceEvent } from '../../node/trace/event.ts';
import type { Scenario, Violation } from './scenario.ts';
import { type NumberedFault, simulate, type SimulationResult } from './simulate.ts';
import { TraceHash } from '../trace-hash.ts';

/**
 * A campaign runs one scenario, which is a simulation test with random faults, with many seeds. For each seed that
 * fails, it shrinks the list of faults to those that are needed.
 */

/** A scenario that's ready to run, whatever its protocols. */
export interface Simulation {
  readonly name: string;
  /** Runs one seed with this many nodes. `onlyFaults` picks by number which of the seed's faults are injected. */
  readonly run: (
    nodes: number,
    seed: number,
    onlyFaults?: readonly number[],
    onEvent?: (event: TraceEvent) => void,
  ) => SimulationResult;
  /**
   * Runs one seed, and returns the clients' history in Jepsen's format, for the linearizability checker `npm run
   * check`. Missing if the checker has no model for this scenario's operations.
   */
  readonly history?: (nodes: number, seed: number, onlyFaults?: readonly number[]) => string;
}

/** Hides a scenario's type parameters, so that scenarios fit into one list. Its `write` turns a history into text. */
export function simulation<Protocols, Action>(scenario: Scenario<Protocols, Action>): Simulation {
  const { name, write } = scenario;
  const run: Simulation['run'] = (nodes, seed, onlyFaults, onEvent) =>
    simulate(scenario, nodes, seed, onlyFaults, onEvent);
  if (write === undefined) return { name, run };
  return {
    name,
    run,
    history: (nodes, seed, onlyFaults) => write(simulate(scenario, nodes, seed, onlyFaults).history),
  };
}

/** Some seeds run twice. If the two runs differ, a seed doesn't determine everything, and replays can't work. */
const REPEAT_EVERY_NTH_SEED = 10;

export interface FailedSeed {
  readonly seed: number;
  /** Violations of the rule that broke first, in the run that only has `faults`. */
  readonly violations: readonly Violation[];
  /** A minimal list: without any one of these faults, that rule is no longer the first to break. */
  readonly faults: readonly NumberedFault[];
}

/** `nodes` and `seeds` are counts. */
export interface CampaignOptions {
  readonly simulation: Simulation;
  readonly nodes: number;
  readonly firstSeed: number;
  readonly seeds: number;
  /** The numbers of the faults to inject. By default all that the seed draws. */
  readonly onlyFaults?: readonly number[] | undefined;
  /** Called for each failing seed as soon as it's found. */
  readonly onFailure: (failure: FailedSeed) => void;
}

/** Runs a simulation with many seeds. Returns how many of them failed, and a hash of all their traces. */
export function campaign(options: CampaignOptions): { failedCount: number; hash: string } {
  const { simulation, nodes, firstSeed, seeds, onlyFaults, onFailure } = options;
  const hash = new TraceHash();
  let failedCount = 0;
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    const result = simulation.run(nodes, seed, onlyFaults);
    hash.addText(result.hash);
    const failure =
      result.violations.length > 0
        ? { seed, ...shrink(simulation, nodes, seed, result) }
        : failureIfNotRepeatable(simulation, nodes, seed, firstSeed, result, onlyFaults);
    if (failure === null) continue;
    failedCount += 1;
    onFailure(failure);
  }
  return { failedCount, hash: hash.hex };
}

/**
 * Finds as few faults as possible that still break the same rule. A run ends when the first rule breaks, so
 * faults that break another one earlier don't count: they'd show a different bug.
 */
function shrink(
  { run }: Simulation,
  nodes: number,
  seed: number,
  { faults, violations: [firstViolation] }: SimulationResult,
): Pick<FailedSeed, 'violations' | 'faults'> {
  const breaksSameRule = ({ rule }: Violation) => rule === firstViolation!.rule;
  const faultNumbers = faults.map(({ number }) => number);
  const minimal = ddmin(faultNumbers, (onlyFaults) => run(nodes, seed, onlyFaults).violations.some(breaksSameRule));
  const { violations, faults: remaining } = run(nodes, seed, minimal);
  return { violations: violations.filter(breaksSameRule), faults: remaining };
}

const NONDETERMINISM: Violation = {
  rule: 'a seed decides everything',
  text: 'the same seed did not give the same trace twice',
};

function failureIfNotRepeatable(
  { run }: Simulation,
  nodes: number,
  seed: number,
  firstSeed: number,
  { hash, faults }: SimulationResult,
  onlyFaults: readonly number[] | undefined,
): FailedSeed | null {
  if ((seed - firstSeed) % REPEAT_EVERY_NTH_SEED !== 0 || run(nodes, seed, onlyFaults).hash === hash) return null;
  return { seed, violations: [NONDETERMINISM], faults };
}

/**
 * Delta debugging (Zeller and Hildebrandt, 'Simplifying and isolating failure-inducing input', 2002): reduces
 * a failing list until no single item can be left out.
 *
 * @param fails must be true for `items`, and deterministic
 */
export function ddmin<Item>(items: readonly Item[], fails: (candidate: readonly Item[]) => boolean): readonly Item[] {
  if (fails([])) return [];
  let current = items;
  let chunkCount = 2;
  while (current.length >= 2) {
    const chunks = split(current, chunkCount);
    const smaller =
      chunks.find(fails) ??
      // With two chunks, each is the other's complement, so both have been tried.
      (chunkCount > 2 ? chunks.map((chunk) => without(current, chunk)).find(fails) : undefined);
    if (smaller !== undefined) {
      chunkCount = chunks.includes(smaller) ? 2 : Math.max(chunkCount - 1, 2);
      current = smaller;
    } else if (chunkCount >= current.length) {
      break;
    } else {
      chunkCount = Math.min(2 * chunkCount, current.length);
    }
  }
  return current;
}

function split<Item>(items: readonly Item[], chunkCount: number): (readonly Item[])[] {
  return Array.from({ length: chunkCount }, (_, chunkIndex) =>
    items.slice(
      Math.floor((chunkIndex * items.length) / chunkCount),
      Math.floor(((chunkIndex + 1) * items.length) / chunkCount),
    ),
  );
}

function without<Item>(items: readonly Item[], chunk: readonly Item[]): readonly Item[] {
  const excluded = new Set(chunk);
  return items.filter((item) => !excluded.has(item));
}
