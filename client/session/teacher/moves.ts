import { actToJudge, nextLabel } from '#src/lesson/board-scene/steps.ts';
import { LABS } from '#src/course/contents.ts';
import { announcementOf } from '#src/lesson/lead/unfolding.ts';
import { CATALOGUE } from '#src/course/catalogue.ts';
import { type PlanStep, titleOf } from '#src/lesson/plan/plan.ts';
import type { BoardScene } from '#src/room/board-scene.ts';
import type { RoomChoices } from '#src/room/choices.ts';
import type { Lesson } from '#src/room/lesson/lesson.ts';
import { shownScene } from '#src/room/shown-scene.ts';
import type { TeacherLessonView } from '#src/lesson/observer/lesson-view.ts';
import { currentStepOf, type TaughtPlan } from './plan/taught-plans.ts';

/**
 * What ‘Next’ and ‘Back’ do. Only this file decides that: their buttons, the clicker and the console show its answer,
 * and `leads.ts` carries it out. The learner's guide follows it within a step, and leaves a step by itself. Buttons with
 * names of their own, such as ‘Play it again’, call a lead directly. README.md has MOVE-1 to MOVE-4.
 */

/** Where a class is. A `TeacherSnapshot` has all of it. */
export interface ClassPosition {
  readonly network: { readonly choices: RoomChoices };
  readonly plan: Pick<TaughtPlan, 'plan' | 'at'> | null;
  /** Null if no lab is open, or if it's still loading. */
  readonly lesson: Pick<TeacherLessonView, 'canEnd' | 'waitingFor' | 'unfolding'> | null;
}

export type Command =
  | { readonly do: 'next phase' | 'previous phase' | 'choose for them' | 'close lab' }
  | { readonly do: 'open scene' | 'next in scene' | 'previous in scene' | 'show free board' | 'merge example' }
  | { readonly do: 'unfold'; readonly by: number }
  | { readonly do: 'open lab'; readonly name: string }
  | { readonly do: 'enter step'; readonly index: number };

export interface Move {
  readonly command: Command;
}

export interface NextMove extends Move {
  readonly kind:
    'answers' | 'play' | 'stop waiting' | 'end early' | 'start over' | 'unfold' | 'scene' | 'merge' | 'step';
  /** The class may read it, so it gives nothing away. */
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

export type Direction = 'next' | 'back';

/** An open lab or the board's scene goes to its end first. Then the plan goes on or, without one, the course. */
export function moves({ network: { choices }, plan, lesson: view }: ClassPosition): Moves {
  const lesson = choices.lesson?.lab ? choices.lesson : null;
  const scene = shownScene(choices);
  const isInPlan = currentStepOf(plan) !== null;
  const nextStep = plan && plan.at < plan.plan.steps.length ? stepMove(plan.plan.steps, plan.at + 1) : null;
  const previousStep = plan && plan.at >= 0 ? backBy({ do: 'enter step', index: plan.at - 1 }) : null;

  if (lesson !== null)
    return {
      next: nextInLab(lesson, view) ?? nextStep ?? nextInCourse(lesson),
      back: backInLab(lesson, view) ?? (isInPlan ? previousStep : null),
      awaitsResult: lesson.phase === 'result' && view === null,
    };
  if (scene !== null)
    return {
      next: nextInScene(scene) ?? (isInPlan ? nextStep : WRITE_FREELY),
      back: scene.step > 0 ? backBy({ do: 'previous in scene' }) : isInPlan ? previousStep : null,
      awaitsResult: actToJudge(scene) !== null,
    };
  const isUnmerged = isInPlan && choices.exercise?.kind === 'example';
  return { next: isUnmerged ? MERGE : nextStep, back: previousStep, awaitsResult: false };
}

/** The free board has a button that leads to the scene, and no ‘Next’. A console has no buttons, so its ‘Next’ does that. */
export function nextForConsole(position: ClassPosition): Move | null {
  const isOnBoard = position.network.choices.watching === 'board';
  return moves(position).next ?? (isOnBoard ? { command: { do: 'open scene' } } : null);
}

export const isSameMove = (a: Move, b: Move): boolean => JSON.stringify(a) === JSON.stringify(b);

const MERGE: NextMove = { kind: 'merge', label: 'Merge', command: { do: 'merge example' } };

const WRITE_FREELY: NextMove = {
  kind: 'scene',
  label: 'Write freely',
  command: { do: 'show free board' },
  needsServer: true,
};

const backBy = (command: Command): Move => ({ command });

/** Null at the last step of the result. */
function nextInLab({ phase, solution }: Lesson, view: ClassPosition['lesson']): NextMove | null {
  const command = { do: 'next phase' } as const;
  switch (phase) {
    case 'ask':
      return { kind: 'answers', label: 'Show the answers', command };
    case 'answers':
      return { kind: 'play', label: solution === null ? 'Play' : 'Show the solution', command };
    case 'play':
      if (view?.canEnd === false) return { kind: 'start over', label: 'Start over', command };
      if (view && view.waitingFor.length > 0)
        return { kind: 'stop waiting', label: 'Go on without waiting', command: { do: 'choose for them' } };
      return { kind: 'end early', label: 'End it now', command };
    case 'result': {
      const step = view?.unfolding?.steps[view.unfolding.index + 1];
      return step ? { kind: 'unfold', label: announcementOf(step), command: { do: 'unfold', by: 1 } } : null;
    }
  }
}

/** Null at the question. */
function backInLab({ phase }: Lesson, view: ClassPosition['lesson']): Move | null {
  if (view?.unfolding && view.unfolding.index > 0) return backBy({ do: 'unfold', by: -1 });
  return phase === 'ask' ? null : backBy({ do: 'previous phase' });
}

function nextInCourse({ lab }: Lesson): NextMove {
  const index = LABS.findIndex(({ name }) => name === lab);
  const following = index >= 0 ? LABS[index + 1] : undefined;
  if (following === undefined) return { kind: 'step', label: 'Finish', command: { do: 'close lab' } };
  return { kind: 'step', label: following.title, command: { do: 'open lab', name: following.name }, needsServer: true };
}

/** Null at the last step. */
function nextInScene(scene: BoardScene): NextMove | null {
  const label = nextLabel(scene);
  return label === null ? null : { kind: 'scene', label, command: { do: 'next in scene' }, needsServer: true };
}

function stepMove(steps: readonly PlanStep[], index: number): NextMove {
  return { kind: 'step', label: labelOf(steps[index]), command: { do: 'enter step', index } };
}

function labelOf(step: PlanStep | undefined): string {
  if (step === undefined) return 'Finish';
  if ('question' in step) return 'A question';
  return 'settings' in step ? `${titleOf(step, CATALOGUE)} (a variant)` : titleOf(step, CATALOGUE);
}
