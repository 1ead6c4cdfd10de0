import type { NodeId } from '../../node/vocabulary.ts';
import type { AuthoredText } from '../../room/hidden.ts';
import { currentItemOf, planOf, titleOf } from '../plan/plan.ts';
import { controlsOf } from './next-and-back.ts';
import type { Controls } from './press.ts';
import type { LeadState } from './state.ts';

/** What the teacher's phone shows. No student's tab gets it, but over plain http, a listener on the Wi-Fi could. */
export interface Prompter {
  readonly controls: Controls;
  /** What is open. Null if nothing is. */
  readonly title: string | null;
  /** Null without a plan, before its first item and after its last. `number` counts from 1. */
  readonly planItem: { readonly number: number; readonly count: number; readonly notes: string | null } | null;
  /** What the handbook has for this moment of the open lab, as paragraphs. */
  readonly labNotes: readonly string[];
  /** The title of the plan's next item. */
  readonly upcomingTitle: string | null;
  /** Null unless a vote is open. */
  readonly votes: { readonly answeredCount: number; readonly expectedCount: number } | null;
}

/** The leading page's answer to a request of the teacher's phone. */
export interface RemoteAnswer {
  readonly prompter: Prompter;
  /** Why words couldn't be hidden. */
  readonly problem: string | null;
  /** Only if the phone has asked for them. */
  readonly words?: {
    readonly onProjector: readonly AuthoredText[];
    readonly students: readonly { readonly id: NodeId; readonly name: string; readonly isHidden: boolean }[];
  };
}

export function prompterOf(state: LeadState, votes: Prompter['votes'], labNotes: Prompter['labNotes']): Prompter {
  const { room, catalogue } = state;
  const { planIndex } = room.lesson;
  const [steps, item] = [planOf(room)?.steps ?? [], currentItemOf(room)];
  const upcoming = steps[planIndex + 1];
  return {
    controls: controlsOf(state),
    title: titleOfActivity(state),
    planItem: item && { number: planIndex + 1, count: steps.length, notes: item.notes ?? null },
    labNotes,
    upcomingTitle: upcoming ? titleOf(upcoming, catalogue) : null,
    votes,
  };
}

function titleOfActivity({ room, catalogue }: LeadState): string | null {
  const { activity } = room.lesson;
  switch (activity?.kind) {
    case undefined:
      return planOf(room)?.title ?? null;
    case 'question':
      return activity.question?.text ?? null;
    case 'lab':
    case 'class lab':
      return activity.question?.title ?? null;
    case 'live':
      return 'The live class';
    case 'exercise': {
      const { kind, name } = activity.exercise;
      return titleOf(kind === 'puzzle' ? { puzzle: name } : { example: name }, catalogue);
    }
  }
}
