import type { Concept, Story, StoryBuilder } from '../lab.ts';
import type { Assumptions } from './assumptions.ts';
import type { LabTypes } from './trials.ts';

const NO_LEADER = ['there is still no leader that all follow', 'never got a lasting leader'] as const;
const NO_LOCK = ['some are still waiting for the lock', 'never passed the lock to everyone'] as const;

/**
 * For each algorithm: what must never happen, what must happen in the end, and how it looks if it doesn't:
 * at the end of a story, and in the headline.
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

/** A run that went wrong tells its own story. */
export const story: StoryBuilder<LabTypes> = (_all, _past, { algorithm }): Story<LabTypes> | string =>
  `Every run reached its goal: ${PROMISES[algorithm][1]}.`;

export const concept = (): Concept => ({
  name: 'a system model',
  more: 'it’s what you assume about delays and failures',
  read: 'Safety and liveness properties',
  href: 'https://en.wikipedia.org/wiki/Safety_and_liveness_properties',
  source: 'Kleppmann, Designing Data-Intensive Applications, chapter 8',
});
