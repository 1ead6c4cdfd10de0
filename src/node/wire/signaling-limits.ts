/** Fits next to a node on a phone. */
export const MAX_NAME_LENGTH = 24;

/** For data channels only, a description is under 2 kB. Even one with many candidates stays below this. */
export const MAX_SDP_LENGTH = 16 * 1024;
export const MAX_CANDIDATE_LENGTH = 512;
export const MAX_NONCE_LENGTH = 32;

/**
 * The most nodes in a room: a lecture. If a class is too large for a full mesh, each node has a few neighbours. Even a
 * full mesh would be 159 connections per tab, a third of what a browser allows.
 */
export const MAX_CAPACITY = 160;

/** The teacher's page, a second screen, and spares. They need the key. */
export const MAX_TEACHERS = 4;

/**
 * How many students' pages may watch the whole class: one for each node of an ordinary class. Each costs every node a
 * connection and reports, so a larger class watches in groups.
 */
export const MAX_ONLOOKERS = 12;

export const MAX_OBSERVERS = MAX_TEACHERS + MAX_ONLOOKERS;

/** The longest pause that a node can be ordered to make. No lesson watches a frozen node for longer. */
export const MAX_PAUSE_MS = 600_000;
