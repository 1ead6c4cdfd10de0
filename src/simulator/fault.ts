import { shuffled } from '../runtime/shuffled.ts';
import type { Milliseconds } from '../vocabulary.ts';
import type { Random } from '../runtime/random.ts';

/** Nodes are given by index. Faults with `forMs` end by themselves. */
export type Fault = { readonly at: Milliseconds } & (
  | { readonly kind: 'kill'; readonly node: number }
  /** Restarts with its disk after `forMs`. */
  | { readonly kind: 'crash'; readonly node: number; readonly forMs: Milliseconds }
  /** The same, but the disk is empty. */
  | { readonly kind: 'wipe'; readonly node: number; readonly forMs: Milliseconds }
  | { readonly kind: 'pause'; readonly node: number; readonly forMs: Milliseconds }
  | {
      readonly kind: 'cut' | 'one-way' | 'blackhole';
      readonly node: number;
      readonly other: number;
      readonly forMs: Milliseconds;
    }
  /** Nothing passes between these nodes and all others. */
  | {
      readonly kind: 'partition';
      readonly nodes: readonly number[];
      readonly style: 'cut' | 'blackhole';
      readonly forMs: Milliseconds;
    }
  /** The nodes lose the network one after the other, and get it back in another order. */
  | {
      readonly kind: 'swizzle';
      readonly nodes: readonly number[];
      readonly back: readonly number[];
      readonly stepMs: Milliseconds;
    }
  | { readonly kind: 'clock-jump'; readonly node: number; readonly byMs: Milliseconds }
  | {
      readonly kind: 'drift';
      readonly node: number;
      readonly ppm: number;
      readonly forMs: Milliseconds;
    }
);

export type FaultKind = Fault['kind'];

/** Seeds pick by position, so the order matters. */
export const ALL_FAULTS: readonly FaultKind[] = [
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
];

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
): readonly Fault[] {
  return kinds
    .flatMap((kind) => {
      const own = random.fork(kind);
      const count = own.next() < KIND_SHARE ? 1 + own.below(MAX_OF_A_KIND) : 0;
      return Array.from({ length: count }, () => drawFault(own, kind, nodes, untilMs));
    })
    .sort((a, b) => a.at - b.at);
}

function drawFault(random: Random, kind: FaultKind, nodes: number, untilMs: Milliseconds): Fault {
  const at = random.below(untilMs);
  const node = random.below(nodes);
  const forMs = 1 + random.below(MAX_FAULT_MS);
  const all = Array.from({ length: nodes }, (_, index) => index);
  switch (kind) {
    case 'kill':
      return { kind, at, node };
    case 'crash':
    case 'wipe':
    case 'pause':
      return { kind, at, node, forMs };
    case 'cut':
    case 'one-way':
    case 'blackhole':
      return { kind, at, node, other: (node + 1 + random.below(nodes - 1)) % nodes, forMs };
    case 'partition': {
      const side = shuffled(all, random.next).slice(0, 1 + random.below(nodes - 1));
      return { kind, at, nodes: side, style: random.next() < 0.5 ? 'cut' : 'blackhole', forMs };
    }
    case 'swizzle': {
      const some = shuffled(all, random.next).slice(0, 1 + random.below(nodes));
      const back = shuffled(some, random.next);
      return { kind, at, nodes: some, back, stepMs: 1 + random.below(2_000) };
    }
    case 'clock-jump':
      return { kind, at, node, byMs: Math.round((2 * random.next() - 1) * MAX_JUMP_MS) };
    case 'drift':
      return { kind, at, node, ppm: Math.round((2 * random.next() - 1) * MAX_DRIFT_PPM), forMs };
  }
}
