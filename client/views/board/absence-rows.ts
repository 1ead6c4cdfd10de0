import { type AwayRow, type Chip, survivalOf } from '#src/lesson/board-scene/picture.ts';
import { type BoardAction, type EditId, editIdOf } from '#src/protocols/merge/edit.ts';
import { type Hidden, shownWords } from '#src/room/hidden.ts';
import { shortened } from '#src/node/trace/shortened.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { shortNameList } from '../words/sentences.ts';
import type { Absence } from './class-board.ts';
import { safeToDraw } from './drawn-text.ts';

/**
 * Makes the rows of the table ‘Written while cut off’ on the projector. An absence is what one side of a partition, or
 * one unplugged student, wrote on the shared board while cut off from the others.
 */

/** A row quotes at most this many authors, each with at most this many letters. */
const MAX_QUOTED = { authors: 2, letters: 30 };

const SURVIVAL_WORDS = { kept: 'kept it', lost: 'lost it', 'partly-lost': 'lost some of it' };

/** The edits that last write wins and the CRDT have each lost in the merge. Null if nothing is merged yet. */
export type LostEdits = { readonly lww: ReadonlySet<EditId>; readonly crdt: ReadonlySet<EditId> } | null;

/**
 * Makes a short quote (a `Chip`) for each author, in the colour of `display.side`, and says how much of the edits each
 * engine kept: in `outcome` as a code for tests, and in `fate` as words.
 */
export function absenceRow(
  { isUnplugged, authors, edits }: Absence,
  lostEdits: LostEdits,
  display: { readonly side: Chip['side']; readonly hidden: Hidden; nameOf(id: NodeId): string },
): AwayRow {
  const chips = authors.slice(0, MAX_QUOTED.authors).map((authorId): Chip => {
    const text = wordsToQuote(edits.flatMap(({ author, action }) => (author.node === authorId ? action : [])));
    const displayText = safeToDraw(shortened(shownWords(display.hidden, authorId, text).trim(), MAX_QUOTED.letters));
    // The row already names its authors, so the quote has no `author` label. Nor is it struck through as gone.
    return { by: authorId, text, displayText, author: '', side: display.side, isGone: false };
  });
  const survivalIn = (lostIds: ReadonlySet<EditId>) =>
    survivalOf(edits.filter((edit) => lostIds.has(editIdOf(edit))).length, edits.length);
  const survival = lostEdits && { lww: survivalIn(lostEdits.lww), crdt: survivalIn(lostEdits.crdt) };
  return {
    by: authors[0]!,
    name: `${shortNameList(authors.map(display.nameOf))}${isUnplugged ? ', unplugged' : ''}`,
    chips: chips.filter(({ displayText }) => displayText !== ''),
    outcome: survival ? `lww-${survival.lww}-crdt-${survival.crdt}` : 'unmerged',
    fate: survival
      ? `Last write wins ${SURVIVAL_WORDS[survival.lww]}. The CRDT ${SURVIVAL_WORDS[survival.crdt]}.`
      : 'Not merged yet.',
  };
}

/** All typed text, or, if there is none, the first item or value. */
function wordsToQuote(actions: readonly BoardAction[]): string {
  const typedText = actions.flatMap((action) => (action.do === 'type' ? action.text : [])).join('');
  const [first = ''] = actions.flatMap((action) => {
    if (action.do === 'set') return String(action.value);
    return action.do === 'insert' || action.do === 'add' ? action.item : [];
  });
  return typedText || first;
}
