import type { Timeline } from '#src/room/activity/timeline.ts';

/**
 * The caption that says what a timeline leaves out of its round: the lab's own sentence, or else how many other nodes
 * played. Null if it shows everybody.
 */
export function leftOutCaptionOf({ leavesOut, others }: Timeline): string | null {
  return leavesOut ?? (others > 0 ? `${others} more of you played; they aren’t shown.` : null);
}
