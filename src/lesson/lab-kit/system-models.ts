import type { Milliseconds } from '../../node/vocabulary.ts';
import type { StoryView } from '../../room/lesson/story.ts';

/** The algorithms of the course, and the system models in which they can run. */

export const ALGORITHMS = [
  'Naive election',
  'Bully election',
  'Raft',
  'Paxos',
  'Two-phase commit',
  'Lock without tokens',
  'Lock with tokens',
] as const;
export type Algorithm = (typeof ALGORITHMS)[number];

/** How long messages can take: the system is synchronous, partially synchronous or asynchronous. */
export const DELAYS = ['bounded', 'bounded in the end', 'not bounded'] as const;
type Delays = (typeof DELAYS)[number];

/** How nodes fail. The last two are amnesia, and Byzantine faults. */
export const FAILURES = ['stop', 'come back', 'come back empty', 'lie'] as const;
type Failures = (typeof FAILURES)[number];

export interface Assumptions {
  readonly algorithm: Algorithm;
  readonly delays: Delays;
  readonly failures: Failures;
}

const NO_LEADER = ['there is still no leader that all follow', 'never got a lasting leader'] as const;
const NO_LOCK = ['some are still waiting for the lock', 'never passed the lock to everyone'] as const;

/**
 * For each algorithm: what must never happen, what must happen in the end, and two texts for when that doesn't happen:
 * `never` for the end of a story, and `stuck` for the headline.
 */
export const PROMISES: {
  readonly [name in Assumptions['algorithm']]: readonly [bad: string, good: string, never: string, stuck: string];
} = {
  'Naive election': ['two leaders at once', 'all follow one leader', ...NO_LEADER],
  'Bully election': ['two leaders at once', 'all follow one leader', ...NO_LEADER],
  Raft: ['two winners of one election, or two different logs', 'all follow one leader', ...NO_LEADER],
  Paxos: [
    'two chosen values',
    'every proposer knows the chosen value',
    'a proposer still doesn’t know the chosen value',
    'never agreed on a value',
  ],
  'Two-phase commit': [
    'a commit here and an abort there',
    'everyone knows the outcome',
    'some still don’t know the outcome',
    'never learnt the outcome',
  ],
  'Lock without tokens': ['a stale write that is accepted', 'everyone gets the lock', ...NO_LOCK],
  'Lock with tokens': ['a stale write that is accepted', 'everyone gets the lock', ...NO_LOCK],
};

/** Reads the assumptions from a page's address. Null if one is missing. */
export function assumedIn(valueOf: (name: string) => string | null): Assumptions | null {
  const one = <Value extends string>(name: string, of: readonly Value[]) => of.find((value) => value === valueOf(name));
  const algorithm = one('algorithm', ALGORITHMS);
  const delays = one('delays', DELAYS);
  const failures = one('failures', FAILURES);
  return algorithm && delays && failures ? { algorithm, delays, failures } : null;
}

/** How one run of the simulator ended. */
export interface Ending {
  /** When safety was violated, because something happened that never may. Null if it wasn't. */
  readonly unsafeAt: Milliseconds | null;
  /** Since when the algorithm has reached its goal. Null if it hasn't. */
  readonly doneAt: Milliseconds | null;
}

/** Whether the algorithm guarantees safety in this model: nothing bad can ever happen. */
export function isSafe({ algorithm, delays, failures }: Assumptions): boolean {
  switch (algorithm) {
    case 'Naive election':
      return false;
    case 'Bully election':
    case 'Lock without tokens':
      return delays === 'bounded' && failures === 'stop';
    // A node that has lost its disk joins as a new member, so it can't break promises that it has forgotten.
    case 'Raft':
      return failures !== 'lie';
    case 'Paxos':
    case 'Two-phase commit':
    case 'Lock with tokens':
      return failures === 'stop' || failures === 'come back';
  }
}

/** Whether the algorithm guarantees liveness in this model: it reaches its goal in the end, whatever comes before. */
export function isLive({ algorithm, delays, failures }: Assumptions): boolean {
  // Two-phase commit only waits for messages, never for a timeout. So delays don't matter, but crashed nodes have to
  // return.
  if (algorithm === 'Two-phase commit') return failures === 'come back';
  if (delays === 'not bounded' || failures === 'lie') return false;
  const needsDisks = ['Raft', 'Lock without tokens', 'Lock with tokens'].includes(algorithm);
  return failures !== 'come back empty' || !needsDisks;
}

/** Runs an algorithm under a system model. The assumptions and the run's number determine all that happens. */
export interface SystemModels {
  readonly endingOf: (assumed: Assumptions, number: number) => Ending;
  readonly storyOfRun: (assumed: Assumptions, number: number) => StoryView;
}
