import type { AwayRow, Chip } from '#src/board-scene/picture.ts';
import { type BoardAction, type EditId, idOf } from '#src/merge/edit.ts';
import { type Hidden, shownWords } from '#src/room/hidden.ts';
import { shortened } from '#src/trace/shortened.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { shortNameList } from '../words/sentences.ts';
import type { Absence } from './class-board.ts';
import { legible } from './drawn-text.ts';

/** A row quotes this many of its authors, each with this many letters. The comparison below has everything. */
const MAX_QUOTED = { authors: 2, letters: 30 };

/** The edits that each engine has lost. Null for an absence that isn't over. */
export type Losses = { readonly lww: ReadonlySet<EditId>; readonly crdt: ReadonlySet<EditId> } | null;

/** What was written in one absence on the free board, and what became of it. */
export function absenceRow(
  { isUnplugged, authors, edits }: Absence,
  losses: Losses,
  look: { readonly side: Chip['side']; readonly hidden: Hidden; nameOf(id: NodeId): string },
): AwayRow {
  const chips = authors.slice(0, MAX_QUOTED.authors).map((by): Chip => {
    const text = firstWordsOf(edits.flatMap(({ author, action }) => (author.node === by ? action : [])));
    const shown = legible(shortened(shownWords(look.hidden, by, text).trim(), MAX_QUOTED.letters));
    return { by, text, shown, author: '', side: look.side, isGone: false };
  });
  const fateIn = (engine: string, lost: ReadonlySet<EditId>) => {
    const count = edits.filter((edit) => lost.has(idOf(edit))).length;
    return `${engine} ${count === 0 ? 'kept it' : count === edits.length ? 'lost it' : 'lost some of it'}.`;
  };
  return {
    by: authors[0]!,
    name: `${shortNameList(authors.map(look.nameOf))}${isUnplugged ? ', unplugged' : ''}`,
    chips: chips.filter(({ shown }) => shown !== ''),
    fate: losses ? `${fateIn('Last write wins', losses.lww)} ${fateIn('The CRDT', losses.crdt)}` : 'Not merged yet.',
  };
}

/** All that was typed, or else the first item or value. */
function firstWordsOf(actions: readonly BoardAction[]): string {
  const typed = actions.flatMap((action) => (action.do === 'type' ? action.text : [])).join('');
  const [first = ''] = actions.flatMap((action) => {
    if (action.do === 'set') return String(action.value);
    return action.do === 'insert' || action.do === 'add' ? action.item : [];
  });
  return typed || first;
}
