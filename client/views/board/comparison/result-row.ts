import type { ComparedField, ComparedPart, FieldResult, Fold } from '#src/protocols/merge/comparison/comparison.ts';
import type { FieldKind } from '#src/protocols/merge/edit.ts';
import type { CrdtResult } from '#src/workshop/projects/build-crdt/result.ts';
import type { AuthorOf } from '../authors.ts';
import { verdictWords, type VerdictWords } from './verdicts.ts';

/** A student's code can also be wrong, leave nodes that disagree, or have no current result at all. */
export type RowVerdict =
  | CrdtResult['verdict']
  | FieldResult['verdict']
  | 'diverged'
  | 'absent'
  | 'skipped'
  | 'pending'
  | 'stale'
  | 'stopped'
  | 'hung';

/** One row of `Results.svelte`: what an engine, or a student's code, has made of a field. */
export interface ResultRow extends VerdictWords, Pick<FieldResult, 'total'> {
  readonly name: string;
  readonly versions: readonly (readonly (ComparedPart | Fold)[])[];
  readonly verdict: RowVerdict;
  readonly isKept: boolean;
  /** Stands in place of the result, if a student's code has thrown or run out of time. */
  readonly problem?: string;
}

/** The rows of a field that follow those of the engines. */
export type MoreRows = (field: ComparedField) => readonly ResultRow[];

export function crdtRow(name: string, kind: FieldKind, result: CrdtResult, authorOf: AuthorOf): ResultRow {
  const { parts, total, verdict, authors, explanation } = result;
  const versions = [parts];
  const words =
    verdict === 'wrong'
      ? { word: 'Wrong', whose: '', isHarm: true }
      : verdictWords('crdt', kind, { versions, total, verdict, authors, byClock: false }, authorOf);
  return { ...words, name, versions, total, explanation, verdict, isKept: verdict === 'kept' };
}

/** A row that only says why it has no result. */
export function emptyRow(name: string, verdict: RowVerdict, words: Omit<VerdictWords, 'whose'>): ResultRow {
  return { ...words, name, whose: '', versions: [], total: null, verdict, isKept: false };
}
