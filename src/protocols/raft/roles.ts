/** What pages need to know of Raft, without Raft itself. */

export const ROLES = ['follower', 'candidate', 'leader', 'learner'] as const;
export type RaftRole = (typeof ROLES)[number];

/** Any two majorities have a member in common. */
export const majorityOf = (members: number): number => Math.floor(members / 2) + 1;
