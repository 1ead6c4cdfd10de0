import { actToJudge, nextLabel } from '#src/lesson/board-scene/steps.ts';
import { LABS } from '#src/course/contents.ts';
import { nextLabelOf } from '#src/lesson/lead/unfolding.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { type Item, titleOf } from '#src/lesson/plan/plan.ts';
import type { BoardScene } from '#src/room/board-scene.ts';
import type { ProtocolOptions } from '#src/room/protocol-options.ts';
import type { Activity } from '#src/room/activity/activity.ts';
import { shownScene } from '#src/room/shown-scene.ts';
import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import { currentItemOf, type TaughtPlan } from './plan/taught-plans.ts';

/**
 * Decides what the teacher's ‘Next’ and ‘Back’ do now: their moves. The buttons, a presentation clicker and
 * `netsplit.teacher.next()` all use this file's answer, and `leads.ts` carries it out. Buttons with names of their own,
 * such as ‘Play it again’, don't come through here. Nor does the page /learn, when a learner skips an item of a plan.
 *
 * A class is in an activity (a lab or a question, `choices.lesson`), in the board's scene (a guided exercise on the
 * shared board), or in neither. A plan is the teacher's list of items for the lesson.
 */

/** Where a class is in its lesson. A `TeacherSnapshot` has all these fields. */
export interface ClassPosition {
  readonly roomState: { readonly choices: ProtocolOptions };
  readonly plan: Pick<TaughtPlan, 'plan' | 'itemIndex'> | null;
  /**
   * Null if no lab is open, or if it's still loading. `canEnd` is false if the lab has lost nodes that it needs,
   * `awaitedNames` are the students who still have to decide something, and `unfolding` has the steps of the result.
   */
  readonly activity: Pick<TeacherActivityView, 'canEnd' | 'awaitedNames' | 'unfolding'> | null;
}

export type MoveCommand =
  /** With `choose for them`, nodes choose for the students that the class is waiting for. */
  | { readonly do: 'next phase' | 'previous phase' | 'choose for them' | 'close lab' }
  /** `show free board` leaves the scene, so that the class can edit the board as it likes. */
  | { readonly do: 'open scene' | 'next in scene' | 'previous in scene' | 'show free board' | 'merge example' }
  /** Goes on or back in a lab's result, which is explained step by step. */
  | { readonly do: 'unfold'; readonly stepOffset: number }
  | { readonly do: 'open lab'; readonly name: string }
  | { readonly do: 'enter item'; readonly index: number };

export interface Move {
  readonly command: MoveCommand;
}

export interface NextMove extends Move {
  /** What sort of move it is, for the page. `step` leads to another item of the plan or another lab of the course. */
  readonly kind:
    'answers' | 'play' | 'stop waiting' | 'end early' | 'start over' | 'unfold' | 'scene' | 'merge' | 'step';
  /** The button's text. The class may read it on the projector, so it gives no answer away. */
  readonly label: string;
  /** Its button is disabled while the server is away. */
  readonly needsServer?: true;
}

export interface Moves {
  /** Null if there's nothing to go on to. */
  readonly next: NextMove | null;
  readonly back: Move | null;
  /** A result is on its way to the projector. ‘Next’ has to wait, or the class would never see it. */
  readonly awaitsResult: boolean;
}

export type MoveDirection = 'next' | 'back';

/**
 * An open lab or the board's scene goes to its end first. Then comes the plan's next item or, without a plan, the
 * course's next lab.
 */
export function moves({ roomState: { choices }, plan, activity: view }: ClassPosition): Moves {
  // A teacher's own question also has a name in `lab`.
  const activity = choices.lesson?.lab ? choices.lesson : null;
  const scene = shownScene(choices);
  const isInPlan = currentItemOf(plan) !== null;
  const nextItem =
    plan && plan.itemIndex < plan.plan.steps.length ? itemMove(plan.plan.steps, plan.itemIndex + 1) : null;
  const previousItem = plan && plan.itemIndex >= 0 ? plainMove({ do: 'enter item', index: plan.itemIndex - 1 }) : null;

  if (activity !== null)
    return {
      next: nextInLab(activity, view) ?? nextItem ?? nextInCourse(activity),
      back: backInLab(activity, view) ?? (isInPlan ? previousItem : null),
      awaitsResult: activity.phase === 'result' && view === null,
    };
  if (scene !== null)
    return {
      next: nextInScene(scene) ?? (isInPlan ? nextItem : WRITE_FREELY_MOVE),
      back: scene.step > 0 ? plainMove({ do: 'previous in scene' }) : isInPlan ? previousItem : null,
      // After each heal, the teacher's page needs a moment to work out what the merges have kept.
      awaitsResult: actToJudge(scene) !== null,
    };
  // An example shows conflicting edits first, and ‘Next’ merges them before the plan goes on.
  const isUnmerged = isInPlan && choices.exercise?.kind === 'example';
  return { next: isUnmerged ? MERGE_MOVE : nextItem, back: previousItem, awaitsResult: false };
}

/** Like ‘Next’, but during free editing of the board it opens the scene, for which the console has no button. */
export function nextForConsole(position: ClassPosition): Move | null {
  const isOnBoard = position.roomState.choices.watching === 'board';
  return moves(position).next ?? (isOnBoard ? { command: { do: 'open scene' } } : null);
}

export const isSameMove = (a: Move, b: Move): boolean => JSON.stringify(a) === JSON.stringify(b);

const MERGE_MOVE: NextMove = { kind: 'merge', label: 'Merge', command: { do: 'merge example' } };

const WRITE_FREELY_MOVE: NextMove = {
  kind: 'scene',
  label: 'Write freely',
  command: { do: 'show free board' },
  needsServer: true,
};

const plainMove = (command: MoveCommand): Move => ({ command });

/** Null at the last step of the result. */
function nextInLab({ phase, solution }: Activity, view: ClassPosition['activity']): NextMove | null {
  const command = { do: 'next phase' } as const;
  switch (phase) {
    case 'ask':
      return { kind: 'answers', label: 'Show the answers', command };
    case 'answers':
      // Only a question that the teacher has written has a `solution`, and it has nothing to play.
      return { kind: 'play', label: solution === null ? 'Play' : 'Show the solution', command };
    case 'play':
      if (view?.canEnd === false) return { kind: 'start over', label: 'Start over', command };
      if (view && view.awaitedNames.length > 0)
        return { kind: 'stop waiting', label: 'Go on without waiting', command: { do: 'choose for them' } };
      return { kind: 'end early', label: 'End it now', command };
    case 'result': {
      const step = view?.unfolding?.steps[view.unfolding.index + 1];
      return step ? { kind: 'unfold', label: nextLabelOf(step), command: { do: 'unfold', stepOffset: 1 } } : null;
    }
  }
}

/** Null at the lab's first phase, its question. */
function backInLab({ phase }: Activity, view: ClassPosition['activity']): Move | null {
  if (view?.unfolding && view.unfolding.index > 0) return plainMove({ do: 'unfold', stepOffset: -1 });
  return phase === 'ask' ? null : plainMove({ do: 'previous phase' });
}

function nextInCourse({ lab }: Activity): NextMove {
  const index = LABS.findIndex(({ name }) => name === lab);
  const nextLab = index >= 0 ? LABS[index + 1] : undefined;
  if (nextLab === undefined) return { kind: 'step', label: 'Finish', command: { do: 'close lab' } };
  return { kind: 'step', label: nextLab.title, command: { do: 'open lab', name: nextLab.name }, needsServer: true };
}

/** Null at the last step. */
function nextInScene(scene: BoardScene): NextMove | null {
  const label = nextLabel(scene);
  return label === null ? null : { kind: 'scene', label, command: { do: 'next in scene' }, needsServer: true };
}

function itemMove(items: readonly Item[], index: number): NextMove {
  return { kind: 'step', label: itemLabel(items[index]), command: { do: 'enter item', index } };
}

function itemLabel(item: Item | undefined): string {
  if (item === undefined) return 'Finish';
  if ('question' in item) return 'A question';
  return 'settings' in item ? `${titleOf(item, CATALOGUE)} (a variant)` : titleOf(item, CATALOGUE);
}
