import { type AwayRow, type Chip, survivalOf } from '#src/lesson/board-scene/picture.ts';
import { type BoardAction, type EditId, idOf } from '#src/protocols/merge/edit.ts';
import { type Hidden, shownWords } from '#src/room/hidden.ts';
import { shortened } from '#src/node/trace/shortened.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { shortNameList } from '../words/sentences.ts';
import type { Absence } from './class-board.ts';
import { legible } from './drawn-text.ts';

/** A row quotes this many of its authors, each with this many letters. The comparison below has everything. */
const MAX_QUOTED = { authors: 2, letters: 30 };

const FATES = { kept: 'kept it', lost: 'lost it', 'partly-lost': 'lost some of it' };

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
  const survivalIn = (lost: ReadonlySet<EditId>) =>
    survivalOf(edits.filter((edit) => lost.has(idOf(edit))).length, edits.length);
  const left = losses && { lww: survivalIn(losses.lww), crdt: survivalIn(losses.crdt) };
  return {
    by: authors[0]!,
    name: `${shortNameList(authors.map(look.nameOf))}${isUnplugged ? ', unplugged' : ''}`,
    chips: chips.filter(({ shown }) => shown !== ''),
    outcome: left ? `lww-${left.lww}-crdt-${left.crdt}` : 'unmerged',
    fate: left ? `Last write wins ${FATES[left.lww]}. The CRDT ${FATES[left.crdt]}.` : 'Not merged yet.',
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
