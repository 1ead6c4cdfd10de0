import type { TraceEvent } from '../../node/trace/event.ts';
import type { Scenario, Violation } from './scenario.ts';
import { type NumberedFault, simulate, type SimulationResult } from './simulate.ts';
import { TraceHash } from '../trace-hash.ts';

/** A scenario that's ready to run, whatever its protocols. */
export interface Simulation {
  readonly name: string;
  readonly run: (
    nodes: number,
    seed: number,
    only?: readonly number[],
    onEvent?: (event: TraceEvent) => void,
  ) => SimulationResult;
  /** The clients' history in the format of `npm run check`, if it supports these operations. */
  readonly history?: (nodes: number, seed: number, only?: readonly number[]) => string;
}

export function simulation<Protocols, Action>(scenario: Scenario<Protocols, Action>): Simulation {
  const { name, write } = scenario;
  const run: Simulation['run'] = (nodes, seed, only, onEvent) => simulate(scenario, nodes, seed, only, onEvent);
  if (write === undefined) return { name, run };
  return {
    name,
    run,
    history: (nodes, seed, only) => write(simulate(scenario, nodes, seed, only).history),
  };
}

/**
 * Every tenth seed runs twice. If the runs differ, the seed doesn't determine everything, and nothing can be
 * replayed.
 */
const TWICE_EVERY = 10;

export interface Failure {
  readonly seed: number;
  /** Violations of the rule that broke first, with only the faults below. */
  readonly violations: readonly Violation[];
  /** Minimal: if you leave out any one of them, this rule is no longer the first to break. */
  readonly faults: readonly NumberedFault[];
}

export interface CampaignOptions {
  readonly simulation: Simulation;
  readonly nodes: number;
  readonly firstSeed: number;
  readonly seeds: number;
  /** The numbers of the faults to inject. By default all that the seed draws. */
  readonly only?: readonly number[] | undefined;
  /** Called for each failing seed as soon as it's found. */
  readonly onFailure: (failure: Failure) => void;
}

/** Runs a simulation with many seeds. Returns how many of them failed, and a hash of all their traces. */
export function campaign(options: CampaignOptions): { failed: number; hash: string } {
  const { simulation, nodes, firstSeed, seeds, only, onFailure } = options;
  const hash = new TraceHash();
  let failed = 0;
  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    const verdict = simulation.run(nodes, seed, only);
    hash.text(verdict.hash);
    const failure =
      verdict.violations.length > 0
        ? { seed, ...shrink(simulation, nodes, seed, verdict) }
        : failureIfNotRepeatable(simulation, nodes, seed, firstSeed, verdict, only);
    if (failure === null) continue;
    failed += 1;
    onFailure(failure);
  }
  return { failed, hash: hash.hex };
}

/**
 * Finds as few faults as possible that still break the same rule. A run ends when the first rule breaks, so
 * faults that break another one earlier don't count: they'd show a different bug.
 */
function shrink(
  { run }: Simulation,
  nodes: number,
  seed: number,
  { faults, violations: [found] }: SimulationResult,
): Pick<Failure, 'violations' | 'faults'> {
  const isFound = ({ rule }: Violation) => rule === found!.rule;
  const all = faults.map(({ number }) => number);
  const minimal = ddmin(all, (only) => run(nodes, seed, only).violations.some(isFound));
  const { violations, faults: remaining } = run(nodes, seed, minimal);
  return { violations: violations.filter(isFound), faults: remaining };
}

const UNREPEATED: Violation = {
  rule: 'a seed decides everything',
  text: 'the same seed did not give the same trace twice',
};

function failureIfNotRepeatable(
  { run }: Simulation,
  nodes: number,
  seed: number,
  firstSeed: number,
  { hash, faults }: SimulationResult,
  only: readonly number[] | undefined,
): Failure | null {
  if ((seed - firstSeed) % TWICE_EVERY !== 0 || run(nodes, seed, only).hash === hash) return null;
  return { seed, violations: [UNREPEATED], faults };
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
  let parts = 2;
  while (current.length >= 2) {
    const chunks = split(current, parts);
    const smaller =
      chunks.find(fails) ??
      // With two parts, each is the other's complement, so both have been tried.
      (parts > 2 ? chunks.map((chunk) => without(current, chunk)).find(fails) : undefined);
    if (smaller !== undefined) {
      parts = chunks.includes(smaller) ? 2 : Math.max(parts - 1, 2);
      current = smaller;
    } else if (parts >= current.length) {
      break;
    } else {
      parts = Math.min(2 * parts, current.length);
    }
  }
  return current;
}

function split<Item>(items: readonly Item[], parts: number): (readonly Item[])[] {
  return Array.from({ length: parts }, (_, part) =>
    items.slice(Math.floor((part * items.length) / parts), Math.floor(((part + 1) * items.length) / parts)),
  );
}

function without<Item>(items: readonly Item[], chunk: readonly Item[]): readonly Item[] {
  const out = new Set(chunk);
  return items.filter((item) => !out.has(item));
}
