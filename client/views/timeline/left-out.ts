import type { Timeline } from '#src/room/activity/timeline.ts';

/**
 * A timeline is a space-time diagram of a lab's round, with rows for only a few nodes. This caption says what it leaves
 * out: the lab's own footnote, or else how many other nodes played. Null if there's nothing to say.
 */
export function leftOutCaptionOf({ footnote, omittedNodeCount }: Timeline): string | null {
  return footnote ?? (omittedNodeCount > 0 ? `${omittedNodeCount} more of you played; they aren’t shown.` : null);
}
