import * as v from 'valibot';
import type { Annotation } from '../../../node/trace/trace-index.ts';
import { integerBetween } from '../../../node/wire/bounds.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import { MAX_VOTERS } from '../../../room/live/live-class.ts';

/** How a node stands in the live class's election. It records this in its trace whenever it changes, or its timer restarts. */

export const GRID_RAFT = 'grid-raft';
export const STANDING_KIND = 'standing';

/** It also records the voters of each configuration that it enters. */
export const CONFIGURATION_KIND = 'configuration';

/** A log has a stop sign, and then an entry for each later leader that has tried to commit it. */
export const MAX_LOG_LENGTH = 50;

/** A student's code can put anything into an error's message. */
export const MAX_PROBLEM_LENGTH = 200;

const count = integerBetween(0, Number.MAX_SAFE_INTEGER);

const standingSchema = v.object({
  lineage: count,
  epoch: count,
  voterCount: integerBetween(0, MAX_VOTERS),
  /** A `learner` has no vote, and only listens. */
  role: v.picklist(['leader', 'candidate', 'follower', 'learner']),
  term: count,
  votedFor: v.nullable(nodeIdSchema),
  /** The votes that have reached a candidate, with its own. */
  voteCount: integerBetween(0, MAX_VOTERS),
  /** The leader that it believes in. */
  leader: v.nullable(nodeIdSchema),
  /** The neighbour that has brought that leader's last heartbeat or, without a leader, its candidate's request. */
  via: v.nullable(nodeIdSchema),
  /** What is left of its election timeout. Null for a leader and a learner. */
  timeoutMs: v.nullable(v.pipe(v.number(), v.minValue(0), v.finite())),
  /** The term of each entry in its log, with spaces between them. */
  logTerms: v.pipe(v.string(), v.maxLength(17 * MAX_LOG_LENGTH)),
  /** Why a student's Raft has stopped at this node, which then runs ours. */
  problem: v.nullable(v.pipe(v.string(), v.maxLength(MAX_PROBLEM_LENGTH))),
});
export type Standing = v.InferOutput<typeof standingSchema>;

/** Null for other annotations, and for damaged ones. */
export function readStanding({ protocol, kind, detail }: Annotation): Standing | null {
  if (protocol !== GRID_RAFT || kind !== STANDING_KIND) return null;
  const { success, output } = v.safeParse(standingSchema, detail);
  return success ? output : null;
}
