import type { EditRecord } from '../merge/comparison/ledger.ts';
import type { Merged } from '../merge/comparison/replay.ts';
import { fieldOf, idOf, knows, type Edit } from '../merge/edit.ts';
import { runOf } from '../merge/effect.ts';
import { atomKey } from '../merge/engine.ts';
import { MASK } from '../../room/hidden-text.ts';
import type { Phrase } from '../../room/hidden.ts';
import type { NodeId } from '../../node/vocabulary.ts';

/** Finds where somebody has erased all or most of a text that others wrote. README.md has WATCHED-7. */

/** Erasing fewer letters is mending a typo. */
const MIN_ERASED = 5;

/** If some of the text stays, it takes this many of the others' letters, and half of the text, to count. */
const MIN_ERASED_OF_OTHERS = 20;

/** Only the latest streaks are looked at, because each takes a pass over all edits. */
const MAX_STREAKS = 20;

/** An edit of this many letters may be the text coming back. A word that a classmate types meanwhile is shorter. */
const LONG_EDIT = 20;

/** How many letters of an edit are compared to tell that it has brought a text back. */
const COMPARED_LETTERS = 200;

/** Letters that were erased side by side. */
export interface Gap {
  /** Where they would stand in the text as it is now. */
  readonly position: number;
  readonly runs: readonly Phrase[];
}

export interface Erasure {
  /** The last of its edits. It says who erased, and in which text. */
  readonly edit: Edit;
  /** Whether nothing was left of the text that its author saw. */
  readonly isAll: boolean;
  readonly gaps: readonly Gap[];
  /** The node that has typed the text again, if one has. */
  readonly restoredBy: NodeId | null;
}

/** One author's erasing in one text, until they type again. A key that is held down makes several edits. */
interface Streak {
  readonly edits: Edit[];
  count: number;
}

/** Needs no engine, so a page can ask this before it replays the edits. It may be wrong, but only by saying yes. */
export const mayHaveErasure = (edits: readonly Edit[]): boolean => largeStreaks(edits).length > 0;

/** @param crdt our own CRDT with all edits, which never forgets where a letter stood */
export function erasuresOf(crdt: Pick<Merged, 'engine' | 'records'>): Erasure[] {
  return largeStreaks(crdt.records.map(({ edit }) => edit)).flatMap((streak) => erasureOf(streak, crdt) ?? []);
}

function largeStreaks(edits: readonly Edit[]): Streak[] {
  const streaks: Streak[] = [];
  const open = new Set<Streak>();
  for (const edit of edits) {
    const { action, author } = edit;
    const inText = [...open].filter(({ edits: [first] }) => first!.action.key === action.key);
    const own = inText.find(({ edits: [first] }) => first!.author.node === author.node);
    if (action.do === 'type') {
      for (const streak of inText)
        if (streak === own || action.text.length >= Math.min(LONG_EDIT, Math.max(MIN_ERASED, streak.count)))
          open.delete(streak);
    } else if (action.do === 'erase') {
      const streak = own ?? { edits: [], count: 0 };
      if (!own) streaks.push(streak);
      open.add(streak);
      streak.edits.push(edit);
      streak.count += action.count;
    }
  }
  const latest = streaks.filter(({ count }) => count >= MIN_ERASED).slice(-MAX_STREAKS);
  return latest.filter((streak) => streak.count >= leftAfter(streak.edits.at(-1)!, edits));
}

/** At least this many letters were left. Two people may have erased the same ones. */
function leftAfter(last: Edit, edits: readonly Edit[]): number {
  let letters = 0;
  for (const edit of edits) {
    const { action } = edit;
    if (action.key !== last.action.key || !knows(last.seen, edit)) continue;
    if (action.do === 'type') letters += action.text.length;
    else if (action.do === 'erase') letters -= action.count;
  }
  return letters;
}

function takenBy(records: readonly EditRecord[]): Set<string> {
  const runs = records.flatMap(({ effects }) => effects[0]?.took ?? []).map(runOf);
  return new Set(
    runs.flatMap(({ edit, first, length }) =>
      Array.from({ length }, (_, nth) => atomKey({ edit, index: first + nth })),
    ),
  );
}

function erasureOf(streak: Streak, { engine, records: all }: Pick<Merged, 'engine' | 'records'>): Erasure | null {
  const last = streak.edits.at(-1)!;
  const field = fieldOf(last.action);
  const records = all.filter(({ edit }) => fieldOf(edit.action) === field);
  const editsById = new Map(records.map(({ edit }) => [idOf(edit), edit]));
  const erased = takenBy(records.filter(({ edit }) => streak.edits.includes(edit)));
  const goneThen = takenBy(records.filter(({ edit }) => knows(last.seen, edit)));
  const goneNow = takenBy(records);

  const gaps: { position: number; runs: { by: NodeId; text: string }[] }[] = [];
  let [position, left, ofOthers] = [0, 0, 0];
  for (const atom of engine.everyPlace(field)) {
    const typed = editsById.get(atom.edit);
    if (typed?.action.do !== 'type') continue;
    const [key, by, letter] = [atomKey(atom), typed.author.node, typed.action.text.charAt(atom.index)];
    if (!goneNow.has(key)) position += 1;
    if (!goneThen.has(key) && knows(last.seen, typed) && letter.trim() !== '') left += 1;
    if (!erased.has(key)) continue;
    if (by !== last.author.node) ofOthers += 1;
    if (gaps.at(-1)?.position !== position) gaps.push({ position, runs: [] });
    const { runs } = gaps.at(-1)!;
    if (runs.at(-1)?.by !== by) runs.push({ by, text: '' });
    runs.at(-1)!.text += letter;
  }
  const isAll = left === 0;
  if (ofOthers < (isAll ? MIN_ERASED : MIN_ERASED_OF_OTHERS) || erased.size < left) return null;

  const later = [...editsById.values()].filter((edit) => knows(edit.seen, last));
  const restoring = later.find(({ action }) => action.do === 'type' && beginsAs(action.text, textOf(gaps[0]!)));
  return { edit: last, isAll, gaps, restoredBy: restoring?.author.node ?? null };
}

const textOf = ({ runs }: Gap) => runs.map(({ text }) => text).join('');

/** Hidden letters come back as masks. */
function beginsAs(typed: string, erased: string): boolean {
  const letters = erased.slice(0, COMPARED_LETTERS).split('');
  return letters.every((letter, at) => typed[at] === letter || typed[at] === MASK);
}
