import type { EditRecord } from '../merge/comparison/ledger.ts';
import type { MergeResult } from '../merge/comparison/replay.ts';
import { fieldIdOf, editIdOf, hasSeenEdit, type Edit } from '../merge/edit.ts';
import { parseSpan } from '../merge/effect.ts';
import { atomKey } from '../merge/engine.ts';
import { MASK } from '../../room/hidden-text.ts';
import type { AuthoredText } from '../../room/hidden.ts';
import type { NodeId } from '../../node/vocabulary.ts';

/**
 * Finds where somebody has erased all or most of a text that others wrote on the shared board, so that the teacher can
 * have it restored. A streak is one author's erasing in one text, until they type again. An action's `key` names its
 * text, and an edit's `seen` is the version vector of what its author had.
 */

/** Erasing fewer letters than this is mending a typo. */
const MIN_ERASED_LETTERS = 5;

/** If some of the text stays, a streak only counts if it erased this many of others' letters, and half of the text. */
const MIN_ERASED_OF_OTHERS = 20;

/** Only the latest streaks are looked at, because each takes a pass over all edits. */
const MAX_STREAKS = 20;

/**
 * Typing this many letters in one edit ends everybody's streaks in that text, because it may be the erased text being
 * restored. A word that a classmate types meanwhile is shorter.
 */
const LONG_EDIT_LETTERS = 20;

/** How many letters of an edit are compared to tell that it has brought a text back. */
const COMPARED_LETTERS = 200;

/** Letters that were erased side by side. */
export interface ErasedGap {
  /** Where they would stand in the text as it is now. */
  readonly position: number;
  /** The letters, cut wherever their author (`by`) changes. */
  readonly spans: readonly AuthoredText[];
}

export interface Erasure {
  /** The streak's last edit, which says who erased, and in which text. */
  readonly edit: Edit;
  /** Whether nothing was left of the text that its author saw. */
  readonly isWholeText: boolean;
  readonly gaps: readonly ErasedGap[];
  /** The node that has typed the text again, if one has. */
  readonly restoredBy: NodeId | null;
}

/** A streak has several edits, because a key that is held down makes one after the other. */
interface Streak {
  readonly edits: Edit[];
  letterCount: number;
}

/** A quick test without a merge engine, so that a page needn't replay the edits in vain. It only errs by saying yes. */
export const mayHaveErasure = (edits: readonly Edit[]): boolean => largeStreaks(edits).length > 0;

/** @param crdt a text CRDT after all edits (`records`). It keeps erased letters as tombstones, in their places */
export function erasuresOf(crdt: Pick<MergeResult, 'engine' | 'records'>): Erasure[] {
  return largeStreaks(crdt.records.map(({ edit }) => edit)).flatMap((streak) => erasureOf(streak, crdt) ?? []);
}

/** The latest streaks that may have erased at least half of their text. */
function largeStreaks(edits: readonly Edit[]): Streak[] {
  const streaks: Streak[] = [];
  const openStreaks = new Set<Streak>();
  for (const edit of edits) {
    const { action, author } = edit;
    const streaksInText = [...openStreaks].filter(({ edits: [first] }) => first!.action.key === action.key);
    const ownStreak = streaksInText.find(({ edits: [first] }) => first!.author.node === author.node);
    if (action.do === 'type') {
      for (const streak of streaksInText)
        if (
          streak === ownStreak ||
          action.text.length >= Math.min(LONG_EDIT_LETTERS, Math.max(MIN_ERASED_LETTERS, streak.letterCount))
        )
          openStreaks.delete(streak);
    } else if (action.do === 'erase') {
      const streak = ownStreak ?? { edits: [], letterCount: 0 };
      if (!ownStreak) streaks.push(streak);
      openStreaks.add(streak);
      streak.edits.push(edit);
      streak.letterCount += action.count;
    }
  }
  const latest = streaks.filter(({ letterCount }) => letterCount >= MIN_ERASED_LETTERS).slice(-MAX_STREAKS);
  return latest.filter((streak) => streak.letterCount >= minLengthAfter(streak.edits.at(-1)!, edits));
}

/**
 * A lower bound for the text's length after `last`, as its author saw it. It's too low if two people erased the same
 * letters.
 */
function minLengthAfter(last: Edit, edits: readonly Edit[]): number {
  let letters = 0;
  for (const edit of edits) {
    const { action } = edit;
    if (action.key !== last.action.key || !hasSeenEdit(last.seen, edit)) continue;
    if (action.do === 'type') letters += action.text.length;
    else if (action.do === 'erase') letters -= action.count;
  }
  return letters;
}

/**
 * The keys of the letters that these edits removed. A letter is an atom: the edit that typed it, and its index there. A
 * record has an effect for each merge engine, and these records have only the CRDT's.
 */
function lettersRemovedBy(records: readonly EditRecord[]): Set<string> {
  const spans = records.flatMap(({ effects }) => effects[0]?.removedSpans ?? []).map(parseSpan);
  return new Set(
    spans.flatMap(({ edit, first, length }) =>
      Array.from({ length }, (_, offset) => atomKey({ edit, index: first + offset })),
    ),
  );
}

function erasureOf(
  streak: Streak,
  { engine, records: allRecords }: Pick<MergeResult, 'engine' | 'records'>,
): Erasure | null {
  const last = streak.edits.at(-1)!;
  const field = fieldIdOf(last.action);
  const records = allRecords.filter(({ edit }) => fieldIdOf(edit.action) === field);
  const editsById = new Map(records.map(({ edit }) => [editIdOf(edit), edit]));
  const erased = lettersRemovedBy(records.filter(({ edit }) => streak.edits.includes(edit)));
  const seenAsRemoved = lettersRemovedBy(records.filter(({ edit }) => hasSeenEdit(last.seen, edit)));
  const removedByNow = lettersRemovedBy(records);

  const gaps: { position: number; spans: { by: NodeId; text: string }[] }[] = [];
  // `remainingCount` is what the streak's author still saw afterwards, without white space.
  let [position, remainingCount, othersLetterCount] = [0, 0, 0];
  for (const atom of engine.atomsWithTombstones(field)) {
    const typingEdit = editsById.get(atom.edit);
    if (typingEdit?.action.do !== 'type') continue;
    const [key, author, letter] = [atomKey(atom), typingEdit.author.node, typingEdit.action.text.charAt(atom.index)];
    if (!removedByNow.has(key)) position += 1;
    if (!seenAsRemoved.has(key) && hasSeenEdit(last.seen, typingEdit) && letter.trim() !== '') remainingCount += 1;
    if (!erased.has(key)) continue;
    if (author !== last.author.node) othersLetterCount += 1;
    if (gaps.at(-1)?.position !== position) gaps.push({ position, spans: [] });
    const { spans } = gaps.at(-1)!;
    if (spans.at(-1)?.by !== author) spans.push({ by: author, text: '' });
    spans.at(-1)!.text += letter;
  }
  const isWholeText = remainingCount === 0;
  if (othersLetterCount < (isWholeText ? MIN_ERASED_LETTERS : MIN_ERASED_OF_OTHERS) || erased.size < remainingCount)
    return null;

  const laterEdits = [...editsById.values()].filter((edit) => hasSeenEdit(edit.seen, last));
  const restoringEdit = laterEdits.find(
    ({ action }) => action.do === 'type' && beginsWithErased(action.text, textOf(gaps[0]!)),
  );
  return { edit: last, isWholeText, gaps, restoredBy: restoringEdit?.author.node ?? null };
}

const textOf = ({ spans }: ErasedGap) => spans.map(({ text }) => text).join('');

/**
 * Whether typed text begins with the erased text. The teacher can hide offensive words, and their letters are restored
 * as `MASK` (•).
 */
function beginsWithErased(typed: string, erased: string): boolean {
  const letters = erased.slice(0, COMPARED_LETTERS).split('');
  return letters.every((letter, index) => typed[index] === letter || typed[index] === MASK);
}
