import type { Assumptions } from '../../lesson/lab-kit/system-models.ts';
import type { Delay } from '../../node/network/memory-network.ts';
import { shuffled } from '../../node/runtime/shuffled.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { TimedFault } from '../../simulator/fault.ts';
import type { Random } from '../../node/runtime/random.ts';

/**
 * Draws what happens to one run under a system model: how long messages take, which nodes crash and when, and which
 * node is Byzantine (the liar).
 */

/** When faults begin. By then, the nodes have found each other. */
export const FAULTS_BEGIN_AT: Milliseconds = 3_000;

/**
 * No fault begins after this time. In a partially synchronous system, it's the global stabilisation time: delays are
 * bounded from here on.
 */
export const STABLE_FROM: Milliseconds = 9_000;

/** The longest delay while delays are bounded: a tenth of the least time that any node waits for an answer. */
const DELAY_BOUND_MS: Milliseconds = 50;

/** The longest that a write to a disk takes. */
export const MAX_WRITE_MS: Milliseconds = 20;

/** While delays are unbounded, each link alternates between holding its messages up and delivering them quickly. */
const MAX_HELD_UP_MS: Milliseconds = 15_000;
const MAX_QUICK_MS: Milliseconds = 4_000;

export interface ModelWorld {
  /** Makes the function that gives each message its delay. It needs the simulation’s clock. */
  readonly delayFor: (now: () => Milliseconds) => Delay;
  readonly faults: readonly TimedFault[];
  /** The index of the Byzantine node, or null if there's none. */
  readonly liarIndex: number | null;
}

export function drawWorld(
  { delays, failures }: Pick<Assumptions, 'delays' | 'failures'>,
  { nodeCount, maxStopped }: { readonly nodeCount: number; readonly maxStopped: number },
  random: Random,
): ModelWorld {
  const indexes = Array.from({ length: nodeCount }, (_, index) => index);
  // `fork` makes an independent generator. Its label is only part of the seed.
  const faultOrder = shuffled(indexes, random.fork('who').next);
  const timeRandom = random.fork('when');
  const timeBetween = (from: Milliseconds, to: Milliseconds) => from + (to - from) * timeRandom.next();
  // Nodes that restart crash one after another, each in the first half of a time slot of its own. `forMs` is how long a
  // node stays down, and a crash without it is for good.
  const slotMs = (STABLE_FROM - FAULTS_BEGIN_AT) / nodeCount;
  const restarts = faultOrder.map((node, slot): TimedFault => ({
    do: 'crash',
    keepDisk: failures === 'come back',
    node,
    at: timeBetween(FAULTS_BEGIN_AT + slot * slotMs, FAULTS_BEGIN_AT + (slot + 0.5) * slotMs),
    forMs: timeBetween(0, slotMs),
  }));
  const crashStops = faultOrder
    .slice(0, maxStopped)
    .map((node): TimedFault => ({ do: 'crash', node, at: timeBetween(FAULTS_BEGIN_AT, STABLE_FROM) }));
  const heldUpUntil = { bounded: 0, 'bounded in the end': STABLE_FROM, 'not bounded': Infinity };
  return {
    delayFor: (now) => drawDelays(now, heldUpUntil[delays], random.fork('delays')),
    faults: failures === 'lie' ? [] : failures === 'stop' ? crashStops : restarts,
    liarIndex: failures === 'lie' ? faultOrder[0]! : null,
  };
}

/**
 * Draws the delays of messages. Before `heldUpUntil`, each direction of a link is sometimes held up, and its messages
 * then arrive when it's free again.
 */
function drawDelays(now: () => Milliseconds, heldUpUntil: Milliseconds, random: Random): Delay {
  const phaseByLink = new Map<string, { isHeldUp: boolean; endsAt: Milliseconds }>();
  const quickPhaseMs = () => MAX_QUICK_MS * random.next();
  const heldUpPhaseMs = () => MAX_HELD_UP_MS * random.next() ** 2;
  return (from, to) => {
    const baseDelayMs = DELAY_BOUND_MS * random.next();
    const at = now();
    if (at < FAULTS_BEGIN_AT || at >= heldUpUntil) return baseDelayMs;
    const key = `${from} ${to}`;
    let phase = phaseByLink.get(key) ?? { isHeldUp: false, endsAt: FAULTS_BEGIN_AT + quickPhaseMs() };
    while (phase.endsAt <= at) {
      const forMs = phase.isHeldUp ? quickPhaseMs() : heldUpPhaseMs();
      phase = { isHeldUp: !phase.isHeldUp, endsAt: phase.endsAt + forMs };
    }
    phaseByLink.set(key, phase);
    return phase.isHeldUp ? Math.min(phase.endsAt, heldUpUntil) - at + baseDelayMs : baseDelayMs;
  };
}
