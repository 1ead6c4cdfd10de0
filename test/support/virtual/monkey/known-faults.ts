import type { Invariant } from './invariants.ts';

/**
 * Faults that the product still has. They all come from one cause: each of the teacher's windows leads by itself, from
 * a position that is kept in several places. `slow/class/monkey.test.ts` has the shortest sequence of each, and
 * fails as soon as one is mended. Then delete its line here.
 */

/** Something that has happened in a run. */
export type Circumstance =
  | 'Back'
  | 'a look'
  | 'two windows'
  | 'two windows move at once'
  | 'two windows without a server'
  | 'a reload ahead of the server';

export interface KnownFault {
  readonly name: string;
  /** Its sequence breaks the first of these. */
  readonly breaks: readonly Invariant[];
  /** Without this, the same breach is a new fault. */
  readonly needs: Circumstance;
}

export const KNOWN_FAULTS = [
  { name: 'a look takes the wall down', breaks: ['a wall stands until it’s healed'], needs: 'a look' },
  { name: 'Back takes a result away', breaks: ['a result stays until the class goes on'], needs: 'Back' },
  {
    name: 'a second window takes simulated students for people',
    breaks: ['every window knows the simulated students'],
    needs: 'two windows',
  },
  {
    name: 'if two windows open a step at once, the loser sets the plan back',
    breaks: ['the plan is where the class is'],
    needs: 'two windows move at once',
  },
  {
    name: 'without the server, each window leads alone',
    breaks: [
      'two windows agree without a server',
      'a round has one result',
      'the plan is where the class is',
      'the saved lesson has every result that was shown',
    ],
    needs: 'two windows without a server',
  },
  {
    name: 'phones stay with a window that has led them alone, and closed',
    breaks: ['every page has the server’s state', 'every page shows the open lab'],
    needs: 'two windows without a server',
  },
  {
    name: 'a reload forgets the moves that the returning server hasn’t heard of',
    breaks: ['every page has the server’s state', 'every page shows the open lab'],
    needs: 'a reload ahead of the server',
  },
] as const satisfies readonly KnownFault[];

export function knownFaultOf(broken: Invariant, circumstances: ReadonlySet<Circumstance>): KnownFault | undefined {
  return KNOWN_FAULTS.find(({ breaks, needs }: KnownFault) => breaks.includes(broken) && circumstances.has(needs));
}
