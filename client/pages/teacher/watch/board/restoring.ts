import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { shownLetters } from '#src/room/hidden-text.ts';
import type { Hidden } from '#src/room/hidden.ts';
import type { Erasure } from '#src/protocols/board/erasures.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { actionsOf } from '../../../../views/board/text-edits.ts';

/** The teacher's page is no node, so it orders one to type an erased text again. */

/** The letters are then the new typist's, so hidden ones come back as masks. */
export function restoringActions({ edit, gaps }: Erasure, hidden: Hidden): BoardAction[] {
  // The last gap first, so that none moves the others.
  return gaps.toReversed().flatMap(({ position, runs }) => {
    const insert = runs.map(({ by, text }) => shownLetters(hidden, by, text)).join('');
    return actionsOf(edit.action.key, { index: position, remove: 0, insert });
  });
}

/**
 * The one who wrote most of the text. Never a hidden author, whose typing nobody would see, and the eraser only if
 * there's nobody else.
 *
 * @param able the running nodes that have the erasure
 */
export function restorerOf({ edit, gaps }: Erasure, able: readonly NodeId[], hidden: Hidden): NodeId | undefined {
  const runs = gaps.flatMap((gap) => gap.runs);
  const rankOf = (id: NodeId) =>
    id === edit.author.node ? -1 : runs.reduce((sum, { by, text }) => sum + (by === id ? text.length : 0), 0);
  return able.filter((id) => !hidden.authors.includes(id)).sort((a, b) => rankOf(b) - rankOf(a))[0];
}

/** Who wrote most of these words before they were erased, if `by` has only restored them. */
export function firstWriterOf(erasures: readonly Erasure[], by: NodeId, words: string): NodeId | undefined {
  const runs = erasures.flatMap(({ gaps, restoredBy }) => (restoredBy === by ? gaps.flatMap((gap) => gap.runs) : []));
  const restored = runs.map(({ text }) => text).join('');
  const from = restored.indexOf(words.trim());
  if (from < 0) return undefined;
  const to = from + words.trim().length;
  let end = 0;
  const shares = runs.map((run) => {
    const start = end;
    end += run.text.length;
    return { writer: run.by, letters: Math.min(end, to) - Math.max(start, from) };
  });
  const writer = shares.sort((a, b) => b.letters - a.letters)[0]?.writer;
  return writer === by ? undefined : writer;
}
