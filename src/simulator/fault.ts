import type { NetworkFault, NodeFault } from '../node/network/fault.ts';
import { shuffled } from '../node/runtime/shuffled.ts';
import type { Milliseconds } from '../node/vocabulary.ts';
import type { Random } from '../node/runtime/random.ts';

/** The faults that the simulator can inject, and how a seed draws a schedule of them. `nemesis.ts` carries it out. */

/** A fault of the kind `do`, which begins at the virtual time `at`. Nodes are given by their index. */
export type TimedFault = { readonly at: Milliseconds } & (
  (NodeFault & { readonly node: number }) | (NetworkFault<number> & { readonly forMs: Milliseconds }) | Swizzle
);

/** FoundationDB's 'swizzle': nodes are isolated one after the other, and then reconnected in another order. */
export interface Swizzle {
  readonly do: 'swizzle';
  /** The order in which the nodes are isolated. */
  readonly nodes: readonly number[];
  /** The order in which they are reconnected. */
  readonly back: readonly number[];
  /** The time from one isolation or reconnection to the next. */
  readonly stepMs: Milliseconds;
}

/**
 * The kinds of faults that a test can ask for. `kill` is a crash without a restart, and `wipe` a crash that empties the
 * disk. `cut` closes a link, while `blackhole` leaves it open and drops its messages, and `one-way` does that in one
 * direction. These names seed the random generators, so renaming one would change every run.
 */
export const ALL_FAULTS = [
  'kill',
  'crash',
  'wipe',
  'pause',
  'cut',
  'one-way',
  'blackhole',
  'partition',
  'swizzle',
  'clock-jump',
  'drift',
] as const;

export type FaultKind = (typeof ALL_FAULTS)[number];

const MAX_FAULTS_PER_KIND = 3;

/** Each seed only uses about half of the kinds of faults, so that each kind is also tested without the others. */
const KIND_PROBABILITY = 0.5;

/** Longer than the failure detector's timeouts, so that some faults are noticed and others are not. */
const MAX_FAULT_MS: Milliseconds = 15_000;

const MAX_CLOCK_JUMP_MS: Milliseconds = 3_600_000;

const MAX_SWIZZLE_STEP_MS: Milliseconds = 2_000;

/** Far more than real clocks drift, so that bugs from drift show within a short run. In parts per million. */
const MAX_DRIFT_PPM = 50_000;

/**
 * Draws faults that begin before `untilMs`, sorted by time. Each kind has its own generator, so its faults don't depend
 * on which other kinds take part.
 */
export function drawFaults(
  random: Random,
  kinds: readonly FaultKind[],
  nodeCount: number,
  untilMs: Milliseconds,
): readonly TimedFault[] {
  return kinds
    .flatMap((kind) => {
      const kindRandom = random.fork(kind);
      const count = kindRandom.next() < KIND_PROBABILITY ? 1 + kindRandom.below(MAX_FAULTS_PER_KIND) : 0;
      return Array.from({ length: count }, () => drawFault(kindRandom, kind, nodeCount, untilMs));
    })
    .sort((a, b) => a.at - b.at);
}

function drawFault(random: Random, kind: FaultKind, nodeCount: number, untilMs: Milliseconds): TimedFault {
  const at = random.below(untilMs);
  const node = random.below(nodeCount);
  const forMs = 1 + random.below(MAX_FAULT_MS);
  const allNodes = Array.from({ length: nodeCount }, (_, index) => index);
  const drawOther = () => (node + 1 + random.below(nodeCount - 1)) % nodeCount;
  switch (kind) {
    case 'kill':
      return { do: 'crash', at, node };
    case 'crash':
    case 'wipe':
      return { do: 'crash', at, node, forMs, keepDisk: kind === 'crash' };
    case 'pause':
      return { do: 'pause', at, node, ms: forMs };
    case 'cut':
    case 'blackhole':
      return { do: 'partition', at, groups: [[node], [drawOther()]], style: kind, forMs };
    case 'one-way':
      return { do: 'links', at, rules: [{ from: node, to: drawOther(), blackhole: true }], forMs };
    case 'partition': {
      const side = shuffled(allNodes, random.next).slice(0, 1 + random.below(nodeCount - 1));
      const groups = [side, allNodes.filter((index) => !side.includes(index))];
      return { do: 'partition', at, groups, style: random.next() < 0.5 ? 'cut' : 'blackhole', forMs };
    }
    case 'swizzle': {
      const isolated = shuffled(allNodes, random.next).slice(0, 1 + random.below(nodeCount));
      const back = shuffled(isolated, random.next);
      return { do: 'swizzle', at, nodes: isolated, back, stepMs: 1 + random.below(MAX_SWIZZLE_STEP_MS) };
    }
    case 'clock-jump':
      return { do: 'jump', at, node, byMs: Math.round((2 * random.next() - 1) * MAX_CLOCK_JUMP_MS) };
    case 'drift':
      return { do: 'drift', at, node, ppm: Math.round((2 * random.next() - 1) * MAX_DRIFT_PPM), forMs };
  }
}
