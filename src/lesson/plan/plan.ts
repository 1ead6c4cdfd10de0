import { EXAMPLES } from '../../protocols/merge/comparison/examples.ts';
import { type Service, SERVICE_TITLES } from '../../room/protocol-options.ts';
import type { Activity } from '../../room/activity/activity.ts';
import type { AnyLab } from '../lab-kit/lab.ts';

/**
 * The labs and puzzles that a plan may name. They're in `src/course/`, which this folder mustn't import, so callers
 * pass them in.
 */
export interface Catalogue {
  readonly labs: readonly { readonly name: string; readonly title: string }[];
  /** The keys are the puzzles' names. */
  readonly puzzles: ReadonlyMap<string, { readonly title: string }>;
  readonly labNamed: (name: string) => Promise<AnyLab | null>;
}

/** A lesson that somebody has prepared: a short list of what the teacher would otherwise pick by hand. */
export interface Plan {
  readonly title: string;
  /** A plan's file and the pages call its items steps. */
  readonly steps: readonly Item[];
}

export type Item = (LabItem | FreePlayItem | ExampleItem | PuzzleItem | QuestionItem) & {
  /** The speaker's notes. They're never sent to the room. */
  readonly notes?: string;
};

export interface LabItem {
  readonly lab: string;
  /** The settings that differ from the lab's defaults. */
  readonly settings?: Activity['settings'];
}

/** The class plays freely with one service, such as gossip, while the projector shows what happens. */
export interface FreePlayItem {
  readonly watch: Service;
  /** Only for the shared board: what the class is asked to add to its list, instead of the default task. */
  readonly task?: string;
}

/** A prepared case of conflicting edits, which students merge with last write wins and several CRDTs. */
export interface ExampleItem {
  readonly example: string;
}

/** A puzzle, in which each student tries to break a protocol by losing or delaying its messages. */
export interface PuzzleItem {
  readonly puzzle: string;
}

export interface QuestionItem {
  readonly question: string;
  readonly answers: readonly string[];
  /** Without any right answers, the question is a poll. */
  readonly right?: readonly string[];
  /** The explanation that everybody reads afterwards. */
  readonly why?: string;
}

/** An item has exactly one of these fields. */
export const ITEM_KINDS = ['lab', 'watch', 'example', 'puzzle', 'question'] as const;
export type ItemKind = (typeof ITEM_KINDS)[number];

export const KIND_TITLES: { readonly [Kind in ItemKind]: string } = {
  lab: 'Lab',
  watch: 'Free play',
  example: 'Example',
  puzzle: 'Puzzle',
  question: 'Question',
};

export const kindOf = (item: Item): ItemKind => ITEM_KINDS.find((kind) => kind in item)!;

export function titleOf(item: Item, { labs, puzzles }: Catalogue): string {
  if ('question' in item) return item.question;
  if ('watch' in item) return SERVICE_TITLES[item.watch];
  if ('puzzle' in item) return puzzles.get(item.puzzle)?.title ?? item.puzzle;
  if ('example' in item) return EXAMPLES.find(({ name }) => name === item.example)?.title ?? item.example;
  return labs.find(({ name }) => name === item.lab)?.title ?? item.lab;
}

/**
 * Roughly how many minutes each kind of item takes, with time to talk. A lab that is repeated straight away needs no
 * introduction, so it's shorter.
 */
const MINUTES = { lab: 7, 'lab again': 4, watch: 7, example: 3, puzzle: 4, question: 2 };

export function minutesOf({ steps }: Plan): number {
  const labs = steps.map((item) => ('lab' in item ? item.lab : null));
  const isRepeatedLab = (index: number) => labs[index] !== null && labs[index] === labs[index - 1];
  return steps.reduce((sum, item, index) => sum + MINUTES[isRepeatedLab(index) ? 'lab again' : kindOf(item)], 0);
}

/** A copy of the plan that is safe to share with students. */
export function withoutSpeakerNotes({ title, steps }: Plan): Plan {
  return { title, steps: steps.map(({ notes: _notes, ...item }) => item) };
}
