import type { NetworkFault, NodeFault } from '../node/network/fault.ts';
import { shuffled } from '../node/runtime/shuffled.ts';
import type { Milliseconds } from '../node/vocabulary.ts';
import type { Random } from '../node/runtime/random.ts';

/** A fault at a given time. Nodes are given by index. */
export type TimedFault = { readonly at: Milliseconds } & (
  (NodeFault & { readonly node: number }) | (NetworkFault<number> & { readonly forMs: Milliseconds }) | Swizzle
);

/** A series of partitions: the nodes lose the network one after the other, and get it back in another order. */
export interface Swizzle {
  readonly do: 'swizzle';
  readonly nodes: readonly number[];
  readonly back: readonly number[];
  readonly stepMs: Milliseconds;
}

/**
 * What a scenario can ask a seed to draw. Most are special cases of a fault: `kill` is a crash without a restart, for
 * example. These labels seed the generators, so renaming one would change every run.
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

const MAX_OF_A_KIND = 3;

/** Each seed only uses about half of the kinds of faults, so that each kind is also tested without the others. */
const KIND_SHARE = 0.5;

/** Longer than the failure detector's timeouts, so that some faults are noticed and others are not. */
const MAX_FAULT_MS: Milliseconds = 15_000;

const MAX_JUMP_MS: Milliseconds = 3_600_000;

/** Far more than real clocks drift, so that bugs from drift show within a short run. */
const MAX_DRIFT_PPM = 50_000;

/** Each kind has a generator of its own: what one kind draws does not depend on which others take part. */
export function drawFaults(
  random: Random,
  kinds: readonly FaultKind[],
  nodes: number,
  untilMs: Milliseconds,
): readonly TimedFault[] {
  return kinds
    .flatMap((kind) => {
      const own = random.fork(kind);
      const count = own.next() < KIND_SHARE ? 1 + own.below(MAX_OF_A_KIND) : 0;
      return Array.from({ length: count }, () => drawFault(own, kind, nodes, untilMs));
    })
    .sort((a, b) => a.at - b.at);
}

function drawFault(random: Random, kind: FaultKind, nodes: number, untilMs: Milliseconds): TimedFault {
  const at = random.below(untilMs);
  const node = random.below(nodes);
  const forMs = 1 + random.below(MAX_FAULT_MS);
  const all = Array.from({ length: nodes }, (_, index) => index);
  const drawOther = () => (node + 1 + random.below(nodes - 1)) % nodes;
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
      const side = shuffled(all, random.next).slice(0, 1 + random.below(nodes - 1));
      const groups = [side, all.filter((index) => !side.includes(index))];
      return { do: 'partition', at, groups, style: random.next() < 0.5 ? 'cut' : 'blackhole', forMs };
    }
    case 'swizzle': {
      const some = shuffled(all, random.next).slice(0, 1 + random.below(nodes));
      const back = shuffled(some, random.next);
      return { do: 'swizzle', at, nodes: some, back, stepMs: 1 + random.below(2_000) };
    }
    case 'clock-jump':
      return { do: 'jump', at, node, byMs: Math.round((2 * random.next() - 1) * MAX_JUMP_MS) };
    case 'drift':
      return { do: 'drift', at, node, ppm: Math.round((2 * random.next() - 1) * MAX_DRIFT_PPM), forMs };
  }
}
