import type { ComparedPart, FieldResult, Fold } from '#src/protocols/merge/comparison/comparison.ts';
import type { FieldKind } from '#src/protocols/merge/edit.ts';
import type { CrdtResult } from '#src/workshop/projects/build-crdt/result.ts';
import type { AuthorOf } from '../authors.ts';
import { verdictWords, type VerdictWords } from './verdicts.ts';

/** How a row judges its result. Besides an engine's verdicts, a CRDT that a student has written can get these. */
export type RowVerdict =
  | CrdtResult['verdict']
  | FieldResult['verdict']
  // Nodes that merge the same states in another order disagree.
  | 'diverged'
  // The code has no text.
  | 'absent'
  // The latest edits are still being replayed.
  | 'pending'
  // The code has thrown.
  | 'stopped'
  // The code has run out of time.
  | 'hung';

/**
 * One row of `Results.svelte`: what a merge engine, or a student's CRDT, has made of a field of the shared board.
 * `word` is the verdict as it's shown, `affected` names whose edits it's about, and `total` is a counter's sum.
 */
export interface ResultRow extends VerdictWords, Pick<FieldResult, 'total'> {
  /** The engine's name, or that of the student's CRDT. */
  readonly name: string;
  /** The field's concurrent versions, each as its parts (letters or items) and folds (counts of omitted ones). */
  readonly versions: readonly (readonly (ComparedPart | Fold)[])[];
  readonly verdict: RowVerdict;
  /** Whether the row is drawn as a success, because all edits were kept. */
  readonly isKept: boolean;
  /** Stands in place of the result, if a student's code has thrown or run out of time. */
  readonly problem?: string;
}

/** The row for the result of a student's CRDT. Its verdicts are worded like those of our own CRDT, 'crdt'. */
export function crdtRow(name: string, kind: FieldKind, result: CrdtResult, authorOf: AuthorOf): ResultRow {
  const { parts, total, verdict, authors, explanation } = result;
  const versions = [parts];
  const words =
    verdict === 'wrong'
      ? { word: 'Wrong', affected: '', isHarmful: true }
      : verdictWords('crdt', kind, { versions, total, verdict, authors, isLostToClock: false }, authorOf);
  return { ...words, name, versions, total, explanation, verdict, isKept: verdict === 'kept' };
}

/** A row that only says why it has no result. */
export function emptyRow(name: string, verdict: RowVerdict, words: Omit<VerdictWords, 'affected'>): ResultRow {
  return { ...words, name, affected: '', versions: [], total: null, verdict, isKept: false };
}
