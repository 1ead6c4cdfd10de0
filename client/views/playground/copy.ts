import { simpleDiffStringWithCursor } from 'lib0/diff';
import {
  fieldId,
  fieldIdOf,
  fieldKindOf,
  type BoardAction,
  type EditId,
  type FieldKind,
} from '#src/protocols/merge/edit.ts';
import type { MergeCase } from '#src/protocols/merge/comparison/merge-case.ts';
import { applyToPieces, type Pieces } from '#src/protocols/merge/whole-values.ts';
import { diffToActions } from '../board/text-edits.ts';

/**
 * In the playground, one person edits several writers' copies of a document (the board), and merges them. A copy is
 * just a list of edits, from which these functions work out what the board's fields contain.
 */

export interface FieldName {
  readonly kind: FieldKind;
  readonly key: string;
}

/** The fields that are edited before or during (`apart`) the split, in the order in which they're first edited. */
export function fieldsOf({ before, apart }: MergeCase): FieldName[] {
  const names = [before, ...Object.values(apart)].flat().map((edit) => ({ kind: fieldKindOf(edit), key: edit.key }));
  return [...new Map(names.map((name) => [fieldId(name), name])).values()];
}

/** A field after these edits of one person: its letters, its items, or its one value or total. */
export function contentsOf(field: FieldName, edits: readonly BoardAction[]): string[] {
  // A piece is a letter, an item, a value or an increment, together with the id of the edit that made it.
  const pieces = edits
    .filter((edit) => fieldIdOf(edit) === fieldId(field))
    // The id is empty, because the playground never asks who made a piece.
    .reduce((before: Pieces, edit) => applyToPieces(edit, '' as EditId, before), []);
  if (field.kind === 'counter') return [String(pieces.reduce((sum, { content }) => sum + Number(content), 0))];
  const contents = pieces.map(({ content }) => String(content));
  return field.kind === 'set' ? [...new Set(contents)].sort() : contents;
}

/** Turns a change of the textarea into edits. The caret tells which ‘l’ is new if ‘helo’ becomes ‘hello’. */
export function editsFromTyping(
  key: string,
  before: string,
  { value, selectionStart }: HTMLTextAreaElement,
): BoardAction[] {
  const caretBefore = selectionStart - Math.max(0, value.length - before.length);
  return diffToActions(key, simpleDiffStringWithCursor(before, value, Math.max(0, caretBefore)));
}

/** Appends edits. Consecutive writes to one value collapse into the last, so typing a word counts as one write. */
export function appendEdits(edits: readonly BoardAction[], newEdits: readonly BoardAction[]): BoardAction[] {
  const [last, next] = [edits.at(-1), newEdits[0]];
  const isSameWrite = last?.do === 'set' && next?.do === 'set' && last.key === next.key;
  return [...(isSameWrite ? edits.slice(0, -1) : edits), ...newEdits];
}
