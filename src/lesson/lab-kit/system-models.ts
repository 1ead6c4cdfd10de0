import type { Milliseconds } from '../../node/vocabulary.ts';
import type { Timeline } from '../../room/activity/timeline.ts';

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

/**
 * The system is synchronous, partially synchronous or asynchronous. These models also bound pauses and clock drift, or
 * don't, but the simulator only varies how long messages take.
 */
export const DELAYS = ['bounded', 'bounded in the end', 'not bounded'] as const;
type Delays = (typeof DELAYS)[number];

/** How nodes fail: crash-stop, crash-recovery, crash-recovery with an empty disk, or Byzantine. */
export const FAILURES = ['stop', 'come back', 'come back empty', 'lie'] as const;
type Failures = (typeof FAILURES)[number];

export interface Assumptions {
  readonly algorithm: Algorithm;
  readonly delays: Delays;
  readonly failures: Failures;
}

const NO_LEADER_TEXTS = ['there is still no leader that all follow', 'never got a lasting leader'] as const;
const NO_LOCK_TEXTS = ['some are still waiting for the lock', 'never passed the lock to everyone'] as const;

/** What must never happen, what must eventually happen, and how a timeline and a headline report a missed goal. */
export const GUARANTEE_TEXTS: {
  readonly [name in Assumptions['algorithm']]: readonly [
    violation: string,
    goal: string,
    stuckMoment: string,
    stuckHeadline: string,
  ];
} = {
  'Naive election': ['two leaders at once', 'all follow one leader', ...NO_LEADER_TEXTS],
  'Bully election': ['two leaders at once', 'all follow one leader', ...NO_LEADER_TEXTS],
  Raft: ['two winners of one election, or two different logs', 'all follow one leader', ...NO_LEADER_TEXTS],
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
  'Lock without tokens': ['a stale write that is accepted', 'everyone gets the lock', ...NO_LOCK_TEXTS],
  'Lock with tokens': ['a stale write that is accepted', 'everyone gets the lock', ...NO_LOCK_TEXTS],
};

/** Reads the assumptions from the parameters of a page's address. Null if one is missing or unknown. */
export function parseAssumptions(valueOf: (name: string) => string | null): Assumptions | null {
  const pick = <Value extends string>(name: string, allowed: readonly Value[]) =>
    allowed.find((value) => value === valueOf(name));
  const algorithm = pick('algorithm', ALGORITHMS);
  const delays = pick('delays', DELAYS);
  const failures = pick('failures', FAILURES);
  return algorithm && delays && failures ? { algorithm, delays, failures } : null;
}

/** How one run of the simulator ended. */
export interface RunEnding {
  /** When safety was violated, because something happened that never may. Null if it wasn't. */
  readonly unsafeAt: Milliseconds | null;
  /** Since when the algorithm's goal has held. Null if it hasn't. */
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
    // A node that has lost its disk no longer votes, so it can't break promises that it has forgotten.
    case 'Raft':
      return failures !== 'lie';
    case 'Paxos':
    case 'Two-phase commit':
    case 'Lock with tokens':
      return failures === 'stop' || failures === 'come back';
  }
}

/** Whether the algorithm guarantees liveness in this model: it eventually reaches its goal, whatever comes before. */
export function isLive({ algorithm, delays, failures }: Assumptions): boolean {
  // Two-phase commit only waits for messages, never for a timeout. So delays don't matter, but crashed nodes have to
  // return.
  if (algorithm === 'Two-phase commit') return failures === 'come back';
  if (delays === 'not bounded' || failures === 'lie') return false;
  const needsDisks = ['Raft', 'Lock without tokens', 'Lock with tokens'].includes(algorithm);
  return failures !== 'come back empty' || !needsDisks;
}

/** Runs an algorithm under a system model. The assumptions and `runNumber`, a seed, determine all that happens. */
export interface SystemModels {
  readonly endingOf: (assumptions: Assumptions, runNumber: number) => RunEnding;
  readonly timelineOfRun: (assumptions: Assumptions, runNumber: number) => Timeline;
}

/** In a run's timeline, the label of a request that came too late for its election. */
export const VOTE_REQUEST = 'vote for me';
