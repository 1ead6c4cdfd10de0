/**
 * Raft's roles, in a file of their own so that pages can import them without loading Raft. A learner follows the log,
 * but has no vote.
 */

export const ROLES = ['follower', 'candidate', 'leader', 'learner'] as const;
export type RaftRole = (typeof ROLES)[number];

/** Any two majorities have a member in common. */
export const majorityOf = (memberCount: number): number => Math.floor(memberCount / 2) + 1;
