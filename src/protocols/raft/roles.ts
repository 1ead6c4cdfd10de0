/** Raft's roles and its quorum, in a file of their own so that pages can import them without loading Raft. */

export type RaftRole = 'follower' | 'candidate' | 'leader';

/** Any two majorities have a member in common. */
export const majorityOf = (memberCount: number): number => Math.floor(memberCount / 2) + 1;
