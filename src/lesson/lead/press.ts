import type { NodeId } from '../../node/vocabulary.ts';
import type { LiveSettings, Wire } from '../../room/live/live-class.ts';
import type { Item, Plan } from '../plan/plan.ts';

/** What pages send to the lead, and what they get back to draw. `next-and-back.ts` decides both. */

/** What the teacher's tools do to the live class. */
export type LiveChange =
  | { readonly do: 'set'; readonly settings: LiveSettings }
  | { readonly do: 'wires'; readonly fault: 'cuts' | 'slow'; readonly wires: readonly Wire[]; readonly isOn: boolean }
  | { readonly do: 'plug'; readonly id: NodeId; readonly isIn: boolean }
  /** `split` builds a wall, and `heal` also undoes what students have broken. Either may stop or free the hands. */
  | { readonly do: 'split' | 'heal'; readonly paused?: boolean }
  | { readonly do: 'new election' };

/** Something that the teacher picks from a list or types, so it isn't among the buttons on offer. */
export type PickedCommand =
  /** Opens a lab, a question or the like by hand. The plan stays where it is. The board opens with its labs. */
  | { readonly do: 'open'; readonly item: Item }
  | { readonly do: 'open live class' }
  | { readonly do: 'change live class'; readonly change: LiveChange }
  /** Opens an item of the plan. An index beyond its last item ends it. */
  | { readonly do: 'enter item'; readonly index: number }
  /** Plays the lab again, with this student's code on every node. With null, it plays the lab's own protocol. */
  | { readonly do: 'play code'; readonly author: NodeId | null }
  | { readonly do: 'set task'; readonly task: string }
  /** Chooses the plan to teach, without starting it. The plan has been checked. */
  | { readonly do: 'use plan'; readonly plan: Plan | null }
  /** Replaces the plan with a changed version of it, and stays at the same item if that's still there. */
  | { readonly do: 'revise plan'; readonly plan: Plan };

export type LessonCommand =
  | PickedCommand
  /** Makes the projector show the screen that is this many before the class's own. */
  | { readonly do: 'look back'; readonly screens: number }
  /** Goes to a step of a class lab. After the last one, its wall falls. */
  | { readonly do: 'go to step'; readonly step: number }
  /** Opens the next of the board's labs, within the same item of the plan. */
  | { readonly do: 'open sequel'; readonly lab: string }
  | { readonly do: 'show slide'; readonly slide: number }
  | {
      readonly do:
        | 'show answers'
        | 'brief'
        | 'show solution'
        | 'start round'
        | 'stop gathering'
        | 'choose for them'
        | 'leave behind'
        | 'end round'
        | 'ask again'
        | 'play again'
        | 'merge example'
        | 'close'
        | 'save'
        | 'new class'
        | 'keep class';
    };

/** What sort of button it is. `step` leads to another item of the plan, or another lab of the course. */
export type ButtonKind =
  | 'back'
  | 'forward'
  | 'answers'
  | 'brief'
  | 'play'
  | 'stop gathering'
  | 'stop waiting'
  | 'leave behind'
  | 'end early'
  | 'unfold'
  | 'last slide'
  | 'ask again'
  | 'play again'
  | 'class step'
  | 'sequel'
  | 'merge'
  | 'split'
  | 'heal'
  | 'why'
  | 'round'
  | 'lens'
  | 'step'
  | 'close'
  | 'save'
  | 'new class'
  | 'keep class';

/** How a button is protected from a slip of the thumb. */
export type Guard = 'none' | 'pause' | 'twice';

/** What the lead offers. ‘Next’ is another one at each screen, and the clicker presses it, too. */
export interface LessonButton {
  readonly kind: ButtonKind;
  /** The button's text. The class may read it on the projector, so it gives no answer away. */
  readonly label: string;
  readonly command: LessonCommand;
  readonly guard: Guard;
}

export interface LessonButtons {
  /** Null if there's nothing to go on to, or not yet. */
  readonly next: LessonButton | null;
  /** What has to arrive before ‘Next’ can do anything, except to stop waiting. */
  readonly waitsFor: 'a download' | 'the class' | 'the players' | 'the round’s end' | null;
  readonly back: LessonButton | null;
  /** The buttons beside ‘Next’ and ‘Back’. */
  readonly more: readonly LessonButton[];
}

export interface Press {
  readonly button: 'next' | ButtonKind | PickedCommand;
  /** The position that the teacher was looking at. Null for a script, whose calls need no guard. */
  readonly seen: string | null;
}

/** All that a page needs to draw the lesson's buttons. */
export interface Controls extends LessonButtons {
  readonly position: string;
  /** The lesson is an earlier class's, so pages show nothing of it. */
  readonly hasClassEnded: boolean;
  /** The teacher has pressed ‘Next’ on a plan's last screen. The leading page then saves the lesson as a file. */
  readonly isSaved: boolean;
  /** It's too soon for a guarded button: the lesson has only just moved, or has only just asked for a second press. */
  readonly isPausing: boolean;
  /** Asks for a button's second press. */
  readonly confirmation: { readonly isForNext: boolean; readonly prompt: string } | null;
  /** Why the latest press has failed. For the console, it may begin with a code and a colon. */
  readonly problem: string | null;
}

/** Whether a button would cut short what is still at work. Pages don't invite to press it. */
export const cutsShort = (button: LessonButton | null): boolean =>
  button?.kind === 'stop gathering' || button?.kind === 'leave behind' || button?.kind === 'end early';

/** The text of the button ‘Next’, on every page that has one. Null if it has nothing to offer. */
export function nextButtonText({ next, waitsFor, confirmation }: Controls): string | null {
  if (confirmation?.isForNext) return confirmation.prompt;
  if (waitsFor !== null) return 'One moment…';
  if (cutsShort(next)) return 'The round is running…';
  return next && `Next: ${next.label}`;
}

/** Whether a press of this button would be ignored just now. */
export const isTooSoonFor = (button: LessonButton | null, { isPausing }: Controls): boolean =>
  isPausing && button?.guard !== 'none';

/** The sentence of a problem, for a page. */
export const problemText = (problem: string): string => problem.replace(/^[a-z-]+: /, '');

/** The button of this kind, if it's on offer. */
export const buttonOfKind = ({ next, back, more }: LessonButtons, kind: ButtonKind): LessonButton | null =>
  [next, back, ...more].find((button) => button?.kind === kind) ?? null;
