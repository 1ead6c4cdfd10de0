import { type BoardAction, type Edit, hasSeenEdit } from '../../../protocols/merge/edit.ts';
import { replicaKeyOf, type ReplicaKey } from '../../../node/replica.ts';
import { checkedValue, checkedJson } from '../../student-code/crdt/calls.ts';
import { Mistake } from '../../student-code/mistake.ts';
import type { Crdt, TextAction } from '../../student-code/crdt/contract.ts';
import type { CrdtOutcome } from './result.ts';

/**
 * Replays the edits that a class has made to its shared text through a student's state-based CRDT. Each edit says what
 * its author had seen, so one program can play all nodes: before each edit, its author merges the states that had
 * reached it.
 */

export interface ReplayOutcome extends CrdtOutcome {
  /** Whether merging all authors' last states gives the same value in two opposite orders. */
  readonly converges: boolean;
}

/**
 * To tell a text's letters apart, each is replaced with a unique character, its tag. From `FIRST_TAG` on, Unicode has
 * more than `MAX_LETTERS` ordinary characters of one UTF-16 unit each.
 */
const FIRST_TAG = 0x4e00;
export const MAX_LETTERS = 20_000;

export type TextCrdt = Crdt<unknown, TextAction>;

/** Replays one text's edits, which must be in causal order. Throws whatever the student's code throws. */
export function replayText(crdt: TextCrdt, edits: readonly Edit[]): ReplayOutcome {
  const letterCount = edits.reduce((sum, { action }) => sum + (action.do === 'type' ? action.text.length : 0), 0);
  if (letterCount > MAX_LETTERS) throw new Mistake('This text is too long to send whole states around.');
  const { value, converges } = replayOnce(crdt, edits, (letter) => letter);
  // A text doesn't say which edit typed which letter. So it's replayed once more, with a tag for each letter.
  let tagCount = 0;
  const taggedOutcome = replayOnce(crdt, edits, () => String.fromCharCode(FIRST_TAG + tagCount++));
  const indexesOf = (tags: string) => tags.split('').map((tag) => tag.charCodeAt(0) - FIRST_TAG);
  const erased = [...new Set(indexesOf(taggedOutcome.erased))];
  return { value, converges, letterIndexes: { visible: indexesOf(taggedOutcome.value), erased } };
}

/** @param encodeLetter gives the character that is typed into the CRDT for each letter */
function replayOnce(crdt: TextCrdt, edits: readonly Edit[], encodeLetter: (letter: string) => string) {
  const { parents, heads } = historyOf(edits);
  // A long text has thousands of large states, so an edit's state is dropped once its last child is replayed.
  const lastChild = new Map(edits.flatMap((edit) => parents.get(edit)!.map((parent) => [parent, edit] as const)));
  /** For each edit, the JSON of its author's state right after it. */
  const states = new Map<Edit, string>();
  const stateAfter = (edit: Edit): unknown => JSON.parse(states.get(edit)!);
  const textOf = (state: unknown) => String(checkedValue('text', crdt.value(state)));
  const mergedInto = (state: unknown, otherParents: readonly Edit[]) =>
    otherParents.reduce((mine, other) => crdt.merge(mine, stateAfter(other)), state);
  let erasedLetters = '';

  for (const edit of edits) {
    const previousEdit = parents.get(edit)!.find(({ author }) => replicaKeyOf(author) === replicaKeyOf(edit.author));
    const otherParents = parents.get(edit)!.filter((parent) => parent !== previousEdit);
    let state = mergedInto(previousEdit ? stateAfter(previousEdit) : crdt.start(), otherParents);
    const { action: boardAction } = edit;
    const shownText = textOf(state);
    if (boardAction.do === 'erase')
      erasedLetters += shownText.slice(boardAction.position, boardAction.position + boardAction.count);
    // The node's name has only letters and digits, because students' code may build ids from it with any separator.
    const me = `${edit.author.node}${edit.author.incarnation}`;
    for (const action of actionsOf(boardAction, shownText, encodeLetter)) state = crdt.edit(state, action, me);
    // Checking for plain JSON is slow, so it's only done for the very first state, and for each author's last one.
    const isChecked = edit === edits[0] || heads.includes(edit);
    states.set(edit, isChecked ? checkedJson('edit', state) : JSON.stringify(state));
    for (const parent of parents.get(edit)!)
      if (lastChild.get(parent) === edit && !heads.includes(parent)) states.delete(parent);
  }
  const [value, otherValue] = [heads, heads.toReversed()].map((order) => textOf(mergedInto(crdt.start(), order)));
  return { value: value!, converges: value === otherValue, erased: erasedLetters };
}

/**
 * The causal graph of these edits. An edit's `parents` are its author's previous edit, and the newest edits of others
 * that have reached the author since. The `heads` are each author's last edit.
 */
function historyOf(edits: readonly Edit[]) {
  const byAuthor = new Map<ReplicaKey, Edit[]>();
  const parents = new Map<Edit, readonly Edit[]>();
  for (const edit of edits) {
    const earlierEdits = byAuthor.get(replicaKeyOf(edit.author)) ?? [];
    const previous = earlierEdits.at(-1);
    const arrivedEdits = [...byAuthor.values()]
      .flatMap((authorEdits) => authorEdits.findLast((other) => hasSeenEdit(edit.seen, other)) ?? [])
      .filter((other) => !previous || !hasSeenEdit(previous.seen, other));
    const newestArrivals = arrivedEdits.filter(
      (one) => !arrivedEdits.some((other) => other !== one && hasSeenEdit(other.seen, one)),
    );
    parents.set(edit, previous ? [previous, ...newestArrivals] : newestArrivals);
    earlierEdits.push(edit);
    byAuthor.set(replicaKeyOf(edit.author), earlierEdits);
  }
  return { parents, heads: [...byAuthor.values()].map((authorEdits) => authorEdits.at(-1)!) };
}

/**
 * Turns an edit of the board into actions of the student's CRDT. As on the board, a position past the end means the
 * end, and erasing what isn't there does nothing.
 */
function actionsOf(action: BoardAction, shownText: string, encodeLetter: (letter: string) => string): TextAction[] {
  switch (action.do) {
    case 'type': {
      const startPosition = Math.min(action.position, shownText.length);
      return action.text
        .split('')
        .map((letter, nth) => ({ do: 'type', at: startPosition + nth, letter: encodeLetter(letter) }));
    }
    case 'erase': {
      const length = Math.min(action.count, shownText.length - action.position);
      return Array.from({ length }, () => ({ do: 'erase', at: action.position }));
    }
    default:
      return [];
  }
}
