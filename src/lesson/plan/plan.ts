import { EXAMPLES } from '../../protocols/merge/comparison/examples.ts';
import { type Watch, WATCH_TITLES } from '../../room/choices.ts';
import type { Lesson } from '../../room/lesson/lesson.ts';
import type { AnyLab } from '../lab-kit/lab.ts';

/** The labs and puzzles that a plan may name. The lesson doesn't know the course, so callers pass `CATALOGUE`. */
export interface Catalogue {
  readonly labs: readonly { readonly name: string; readonly title: string }[];
  /** By name. */
  readonly puzzles: ReadonlyMap<string, { readonly title: string }>;
  readonly labNamed: (name: string) => Promise<AnyLab | null>;
}

/** A lesson that somebody has prepared: a short list of what the teacher would otherwise pick by hand. */
export interface Plan {
  readonly title: string;
  readonly steps: readonly PlanStep[];
}

export type PlanStep = (LabStep | WatchStep | ExampleStep | PuzzleStep | QuestionStep) & {
  /** For the teacher. They're never sent to the room. */
  readonly notes?: string;
};

export interface LabStep {
  readonly lab: string;
  /** The settings that differ from the lab's defaults. */
  readonly settings?: Lesson['settings'];
}

export interface WatchStep {
  readonly watch: Watch;
  /** Only for the board: what the class is asked to add, instead of the usual task. */
  readonly task?: string;
}

export interface ExampleStep {
  readonly example: string;
}

export interface PuzzleStep {
  readonly puzzle: string;
}

export interface QuestionStep {
  readonly question: string;
  readonly answers: readonly string[];
  /** The answers that are right. Without any, it's a poll. */
  readonly right?: readonly string[];
  /** The explanation that everybody reads afterwards. */
  readonly why?: string;
}

/** A step has exactly one of these fields. */
export const STEP_KINDS = ['lab', 'watch', 'example', 'puzzle', 'question'] as const;
export type StepKind = (typeof STEP_KINDS)[number];

export const KIND_TITLES: { readonly [Kind in StepKind]: string } = {
  lab: 'Lab',
  watch: 'Free play',
  example: 'Example',
  puzzle: 'Puzzle',
  question: 'Question',
};

export const kindOf = (step: PlanStep): StepKind => STEP_KINDS.find((kind) => kind in step)!;

export function titleOf(step: PlanStep, { labs, puzzles }: Catalogue): string {
  if ('question' in step) return step.question;
  if ('watch' in step) return WATCH_TITLES[step.watch];
  if ('puzzle' in step) return puzzles.get(step.puzzle)?.title ?? step.puzzle;
  if ('example' in step) return EXAMPLES.find(({ name }) => name === step.example)?.title ?? step.example;
  return labs.find(({ name }) => name === step.lab)?.title ?? step.lab;
}

/**
 * Roughly how many minutes each kind of step takes, with time to talk. A lab that is repeated straight away needs no
 * introduction, so it's shorter.
 */
const MINUTES = { lab: 7, 'lab again': 4, watch: 7, example: 3, puzzle: 4, question: 2 };

export function minutesOf({ steps }: Plan): number {
  const labs = steps.map((step) => ('lab' in step ? step.lab : null));
  const isAgain = (index: number) => labs[index] !== null && labs[index] === labs[index - 1];
  return steps.reduce((sum, step, index) => sum + MINUTES[isAgain(index) ? 'lab again' : kindOf(step)], 0);
}

/** The plan as students may have it. */
export function withoutNotes({ title, steps }: Plan): Plan {
  return { title, steps: steps.map(({ notes: _notes, ...step }) => step) };
}
