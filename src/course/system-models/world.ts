import type { Assumptions } from '../../lesson/lab-kit/system-models.ts';
import type { Delay } from '../../node/network/memory-network.ts';
import { shuffled } from '../../node/runtime/shuffled.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { TimedFault } from '../../simulator/fault.ts';
import type { Random } from '../../node/runtime/random.ts';

/** When faults begin. By then, the nodes have found each other. */
export const BEGINS_AT: Milliseconds = 3_000;

/** No fault begins after this time. In a partially synchronous system, delays are bounded from here on. */
export const CALM_FROM: Milliseconds = 9_000;

/** The longest delay while delays are bounded: a tenth of the least time that any node waits for an answer. */
const BOUND_MS: Milliseconds = 50;

export const MAX_WRITE_MS: Milliseconds = 20;

/** While delays are unbounded, each link is held up and quick in turns, for random times up to these. */
const MAX_HELD_UP_MS: Milliseconds = 15_000;
const MAX_QUICK_MS: Milliseconds = 4_000;

/** The delays, the faults and the liar of one run, as its system model allows them. */
export interface World {
  readonly delayAt: (now: () => Milliseconds) => Delay;
  readonly faults: readonly TimedFault[];
  /** The index of the Byzantine node, or null if there's none. */
  readonly liar: number | null;
}

export function worldOf(
  { delays, failures }: Pick<Assumptions, 'delays' | 'failures'>,
  { nodes, mayStop }: { readonly nodes: number; readonly mayStop: number },
  random: Random,
): World {
  const all = Array.from({ length: nodes }, (_, index) => index);
  const order = shuffled(all, random.fork('who').next);
  const when = random.fork('when');
  const between = (from: Milliseconds, to: Milliseconds) => from + (to - from) * when.next();
  const turnMs = (CALM_FROM - BEGINS_AT) / nodes;
  const backAgain = order.map((node, turn): TimedFault => ({
    do: 'crash',
    keepDisk: failures === 'come back',
    node,
    at: between(BEGINS_AT + turn * turnMs, BEGINS_AT + (turn + 0.5) * turnMs),
    forMs: between(0, turnMs),
  }));
  const stopped = order
    .slice(0, mayStop)
    .map((node): TimedFault => ({ do: 'crash', node, at: between(BEGINS_AT, CALM_FROM) }));
  const heldUpUntil = { bounded: 0, 'bounded in the end': CALM_FROM, 'not bounded': Infinity };
  return {
    delayAt: (now) => delayIn(now, heldUpUntil[delays], random.fork('delays')),
    faults: failures === 'lie' ? [] : failures === 'stop' ? stopped : backAgain,
    liar: failures === 'lie' ? order[0]! : null,
  };
}

/** Messages on a link that's held up arrive when it's free again. */
function delayIn(now: () => Milliseconds, until: Milliseconds, random: Random): Delay {
  const ways = new Map<string, { isHeldUp: boolean; until: Milliseconds }>();
  const quickMs = () => MAX_QUICK_MS * random.next();
  const heldUpMs = () => MAX_HELD_UP_MS * random.next() ** 2;
  return (from, to) => {
    const quick = BOUND_MS * random.next();
    const at = now();
    if (at < BEGINS_AT || at >= until) return quick;
    const key = `${from} ${to}`;
    let way = ways.get(key) ?? { isHeldUp: false, until: BEGINS_AT + quickMs() };
    while (way.until <= at) {
      const forMs = way.isHeldUp ? quickMs() : heldUpMs();
      way = { isHeldUp: !way.isHeldUp, until: way.until + forMs };
    }
    ways.set(key, way);
    return way.isHeldUp ? Math.min(way.until, until) - at + quick : quick;
  };
}
