import { type BoardAction, type Edit, keyOf, knows, type ReplicaKey } from '../../../protocols/merge/edit.ts';
import { checkedValue, jsonOf } from '../../student-code/crdt/calls.ts';
import { Mistake } from '../../student-code/mistake.ts';
import type { Crdt, CrdtAction, CrdtType, CrdtValue } from '../../student-code/crdt/contract.ts';
import type { CrdtOutcome } from './result.ts';

/**
 * Plays a class's edits of one field through a student's CRDT. Each edit says what its author had seen, so one program
 * can play all nodes: before each edit, its author merges the states that had reached it.
 */

export interface ReplayOutcome extends CrdtOutcome {
  /** Whether two nodes show the same if they get everybody's last state in opposite orders. */
  readonly converges: boolean;
}

/**
 * The first of the characters that tag letters. From here on, Unicode has more than `MAX_LETTERS` ordinary characters
 * of one UTF-16 unit each.
 */
const FIRST_TAG = 0x4e00;
export const MAX_LETTERS = 20_000;

type AnyCrdt = Crdt<unknown, CrdtAction>;

/**
 * Throws whatever the code throws.
 *
 * @param edits in causal order
 */
export function replayField(crdt: AnyCrdt, type: CrdtType, edits: readonly Edit[]): ReplayOutcome {
  const letters = edits.reduce((sum, { action }) => sum + (action.do === 'type' ? action.text.length : 0), 0);
  if (letters > MAX_LETTERS) throw new Mistake('This text is too long to send whole states around.');
  const { value, converges } = play(crdt, type, edits, (letter) => letter);
  if (type !== 'text') return { value, converges, trace: null };
  // A text doesn't say whose letter is whose. So it's played once more, with a character of its own for each letter.
  let count = 0;
  const tagged = play(crdt, type, edits, () => String.fromCharCode(FIRST_TAG + count++));
  const numbersOf = (tags: string) => tags.split('').map((tag) => tag.charCodeAt(0) - FIRST_TAG);
  const erased = [...new Set(numbersOf(tagged.erased))];
  return { value, converges, trace: { shown: numbersOf(String(tagged.value)), erased } };
}

function play(crdt: AnyCrdt, type: CrdtType, edits: readonly Edit[], spell: (letter: string) => string) {
  const { parents, heads } = historyOf(edits);
  // A long text has thousands of large states, so each is dropped after its last use.
  const lastUse = new Map(edits.flatMap((edit) => parents.get(edit)!.map((parent) => [parent, edit] as const)));
  const states = new Map<Edit, string>();
  const received = (edit: Edit): unknown => JSON.parse(states.get(edit)!);
  const valueOf = (state: unknown) => checkedValue(type, crdt.value(state));
  const mergedInto = (state: unknown, others: readonly Edit[]) =>
    others.reduce((mine, other) => crdt.merge(mine, received(other)), state);
  let erased = '';

  for (const edit of edits) {
    const own = parents.get(edit)!.find(({ author }) => keyOf(author) === keyOf(edit.author));
    const others = parents.get(edit)!.filter((parent) => parent !== own);
    let state = mergedInto(own ? received(own) : crdt.start(), others);
    const { action: boardAction } = edit;
    const shown = valueOf(state);
    if (boardAction.do === 'erase')
      erased += String(shown).slice(boardAction.position, boardAction.position + boardAction.count);
    // Like the names in the checker's stories, this has nothing in it that code might use as a separator.
    const me = `${edit.author.node}${edit.author.incarnation}`;
    for (const action of actionsOf(boardAction, shown, spell)) state = crdt.edit(state, action, me);
    // Checking for plain JSON is slow, so it's only done for the very first state, and for each author's last one.
    const isChecked = edit === edits[0] || heads.includes(edit);
    states.set(edit, isChecked ? jsonOf('edit', state) : JSON.stringify(state));
    for (const parent of parents.get(edit)!)
      if (lastUse.get(parent) === edit && !heads.includes(parent)) states.delete(parent);
  }
  const [value, otherValue] = [heads, heads.toReversed()].map((order) => valueOf(mergedInto(crdt.start(), order)));
  return { value: value!, converges: JSON.stringify(value) === JSON.stringify(otherValue), erased };
}

/**
 * `parents`: for each edit, its author's previous one, and the newest edits of others that have arrived since.
 * `heads`: each author's last edit.
 */
function historyOf(edits: readonly Edit[]) {
  const byAuthor = new Map<ReplicaKey, Edit[]>();
  const parents = new Map<Edit, readonly Edit[]>();
  for (const edit of edits) {
    const own = byAuthor.get(keyOf(edit.author)) ?? [];
    const previous = own.at(-1);
    const arrived = [...byAuthor.values()]
      .flatMap((ofAuthor) => ofAuthor.findLast((other) => knows(edit.seen, other)) ?? [])
      .filter((other) => !previous || !knows(previous.seen, other));
    const newest = arrived.filter((one) => !arrived.some((other) => other !== one && knows(other.seen, one)));
    parents.set(edit, previous ? [previous, ...newest] : newest);
    own.push(edit);
    byAuthor.set(keyOf(edit.author), own);
  }
  return { parents, heads: [...byAuthor.values()].map((ofAuthor) => ofAuthor.at(-1)!) };
}

/** As in our own engines, a position past the end means the end, and removing what isn't there does nothing. */
function actionsOf(action: BoardAction, shown: CrdtValue, spell: (letter: string) => string): CrdtAction[] {
  switch (action.do) {
    case 'increment':
      return [{ by: action.by }];
    case 'set':
      return [{ value: String(action.value) }];
    case 'add':
      return [{ do: 'add', item: action.item }];
    case 'remove':
      return [shown].flat().includes(action.item) ? [{ do: 'remove', item: action.item }] : [];
    case 'type': {
      const from = Math.min(action.position, String(shown).length);
      return action.text.split('').map((letter, nth) => ({ do: 'type', at: from + nth, letter: spell(letter) }));
    }
    case 'erase': {
      const length = Math.min(action.count, String(shown).length - action.position);
      return Array.from({ length }, () => ({ do: 'erase', at: action.position }));
    }
    default:
      return [];
  }
}
