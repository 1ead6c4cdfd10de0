import type { StoryView } from '#src/room/lesson/story.ts';

/** What a story's timeline doesn't show of its round. Null if it has everybody. */
export function leftOutOf({ leavesOut, others }: StoryView): string | null {
  return leavesOut ?? (others > 0 ? `${others} more of you played; they aren’t shown.` : null);
}
