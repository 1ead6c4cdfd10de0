import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { shownLetters } from '#src/room/hidden-text.ts';
import type { Hidden } from '#src/room/hidden.ts';
import type { Erasure } from '#src/protocols/board/erasures.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { diffToActions } from '../../../../views/board/text-edits.ts';

/**
 * Restores text that a student has erased from the shared board. The teacher's page can't edit the board, so it orders
 * a node, the restorer, to type the text again. An erasure's `gaps` are the stretches that are missing. A gap
 * consists of `spans`: consecutive letters, with their writer in `by`.
 */

/**
 * The edits that type the erased text again. The restorer becomes their author, so letters that the teacher has hidden
 * would become visible. They are typed as mask characters instead.
 */
export function restoringActions({ edit, gaps }: Erasure, hidden: Hidden): BoardAction[] {
  // The last gap is filled first, so that no insertion shifts the position of another.
  return gaps.toReversed().flatMap(({ position, spans }) => {
    const insert = spans.map(({ by, text }) => shownLetters(hidden, by, text)).join('');
    return diffToActions(edit.action.key, { index: position, remove: 0, insert });
  });
}

/**
 * Picks the restorer: the node that wrote most of the erased text. It's never a student whose words the teacher
 * has all hidden, because nobody would see the text. It's the eraser only if there's no other node.
 *
 * @param candidates the running nodes that have received the erasure
 */
export function chooseRestorer(
  { edit, gaps }: Erasure,
  candidates: readonly NodeId[],
  hidden: Hidden,
): NodeId | undefined {
  const spans = gaps.flatMap((gap) => gap.spans);
  const scoreOf = (id: NodeId) =>
    id === edit.author.node ? -1 : spans.reduce((sum, { by, text }) => sum + (by === id ? text.length : 0), 0);
  return candidates.filter((id) => !hidden.authors.includes(id)).sort((a, b) => scoreOf(b) - scoreOf(a))[0];
}

/** Who wrote most of these words before they were erased, if their present `author` has only restored them. */
export function originalWriterOf(erasures: readonly Erasure[], author: NodeId, words: string): NodeId | undefined {
  const spans = erasures.flatMap(({ gaps, restoredBy }) =>
    restoredBy === author ? gaps.flatMap((gap) => gap.spans) : [],
  );
  const restored = spans.map(({ text }) => text).join('');
  const wordsStart = restored.indexOf(words.trim());
  if (wordsStart < 0) return undefined;
  const wordsEnd = wordsStart + words.trim().length;
  let spanEnd = 0;
  const overlaps = spans.map((span) => {
    const spanStart = spanEnd;
    spanEnd += span.text.length;
    return { writer: span.by, letterCount: Math.min(spanEnd, wordsEnd) - Math.max(spanStart, wordsStart) };
  });
  const writer = overlaps.sort((a, b) => b.letterCount - a.letterCount)[0]?.writer;
  return writer === author ? undefined : writer;
}
