import { type BoardAction, type EditId, editIdOf } from '#src/protocols/merge/edit.ts';
import { type Hidden, shownWords, type AuthoredText } from '#src/room/hidden.ts';
import { shortened } from '#src/node/trace/shortened.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { shortNameList } from '../words/sentences.ts';
import type { Absence } from './class-board.ts';
import { safeToDraw } from './drawn-text.ts';
import type { Side } from '#src/room/activity/class-round.ts';
import type { Panel } from '#src/room/slides/slide.ts';
import { say, who, type Words } from '#src/room/slides/words.ts';

/**
 * Makes the rows of the table ‘Written while cut off’ on the projector. An absence is what one side of a partition, or
 * one unplugged student, wrote on the shared board while cut off from the others.
 */

/** A row quotes at most this many authors, each with at most this many letters. */
const MAX_QUOTED = { authors: 2, letters: 30 };

const SURVIVAL_WORDS = { kept: 'kept it', lost: 'lost it', 'partly-lost': 'lost some of it' };

/** How much of what somebody wrote while cut off is left in one engine. */
type Survival = keyof typeof SURVIVAL_WORDS;

const survivalOf = (lostCount: number, writtenCount: number): Survival =>
  lostCount === 0 ? 'kept' : lostCount === writtenCount ? 'lost' : 'partly-lost';

interface Chip extends AuthoredText {
  /** It differs from `text` if that is long, or if the teacher has hidden it. */
  readonly displayText: string;
  readonly side: Side | null;
}

export interface AwayRow {
  readonly by: NodeId;
  readonly name: string;
  readonly chips: readonly Chip[];
  readonly outcome: 'unmerged' | `lww-${Survival}-crdt-${Survival}`;
  readonly fate: string;
}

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
    return { by: authorId, text, displayText, side: display.side };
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

/** Everybody who wrote while cut off, once for each way of merging. Those who have lost an edit there are struck out. */
export function writersPanel(
  absences: readonly Absence[],
  lostEdits: NonNullable<LostEdits>,
  sideOf: (absence: Absence) => Side | null,
): Panel {
  const sides = new Map(absences.flatMap((absence) => absence.authors.map((id) => [id, sideOf(absence)] as const)));
  const edits = absences.flatMap((absence) => absence.edits);
  const listOf = (title: Words, lostIds: ReadonlySet<EditId>) => {
    const losers = new Set(edits.flatMap((edit) => (lostIds.has(editIdOf(edit)) ? edit.author.node : [])));
    const things = [...sides].map(([id, side]) => ({ text: who(id), tone: side ?? undefined, isGone: losers.has(id) }));
    // A lecture's list is cut short.
    things.sort((a, b) => Number(b.isGone) - Number(a.isGone));
    return { title, things, moreCount: 0, note: say`Writers who lost an edit: ${losers.size} of ${sides.size}` };
  };
  return {
    picture: {
      kind: 'lists',
      lists: [
        listOf(say`Last write wins, on whole fields`, lostEdits.lww),
        listOf(say`Merged piece by piece`, lostEdits.crdt),
      ],
    },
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
