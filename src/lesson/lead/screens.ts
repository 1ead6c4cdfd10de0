import { type Activity, beforeItsRound, isVoted, type Phase } from '../../room/activity/activity.ts';
import type { ActivityRecord } from '../../room/lesson.ts';
import type { RoomState } from '../../room/room-state.ts';

/**
 * The screens that the projector has shown, which is what ‘Back’ goes through. Each is an activity as it was at that
 * screen. They're worked out from the room's state, and nothing is ever set back to them.
 */

/** The open activity with its result. */
export function recordOf(room: RoomState): ActivityRecord | null {
  const { lesson, result } = room;
  return lesson.activity && { activity: lesson.activity, result };
}

/** The previous activity's screens, and then the open one's. The last is where the class is: null if nothing is open. */
export function screensOf(room: RoomState): readonly (ActivityRecord | null)[] {
  const { previous } = room;
  const record = recordOf(room);
  // A round that was left while it ran has nothing to show.
  const isShowable = ({ activity }: ActivityRecord) => !isVoted(activity) || activity.phase !== 'play';
  const earlier = previous ? [...earlierScreensOf(previous), previous].filter(isShowable) : [];
  return [...earlier, ...(record ? earlierScreensOf(record) : []), record];
}

/** What the projector shows now. */
export function shownScreenOf(room: RoomState): ActivityRecord | null {
  const screens = screensOf(room);
  return screens[Math.max(0, screens.length - 1 - room.lesson.back)]!;
}

function earlierScreensOf(record: ActivityRecord): ActivityRecord[] {
  const { activity } = record;
  const as = (earlier: Activity) => ({ ...record, activity: earlier });
  switch (activity.kind) {
    case 'question':
    case 'lab':
    case 'class lab': {
      const beforeRound = (phase: Phase) => ({
        ...as({ ...beforeItsRound(activity), number: activity.askedIn, phase }),
        result: null,
      });
      const slides = Array.from({ length: activity.slide }, (_, slide) => as({ ...activity, slide }));
      if (activity.phase === 'ask') return [];
      if (activity.phase !== 'answers') return [beforeRound('ask'), beforeRound('answers'), ...slides];
      if (activity.kind === 'question') return [beforeRound('ask')];
      const briefed = Array.from({ length: activity.briefedCount }, (_, briefedCount) =>
        as({ ...activity, briefedCount }),
      );
      return [beforeRound('ask'), ...briefed];
    }
    case 'exercise': {
      const { kind, name } = activity.exercise;
      return kind === 'merged example' ? [as({ ...activity, exercise: { kind: 'example', name } })] : [];
    }
    case 'live':
      return [];
  }
}
