import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { isRemoval, type BoardAction, type Edit } from '../edit.ts';
import type { LedgerEntry } from './ledger.ts';

/** Enough to recognise a text. */
const MAX_QUOTED_LENGTH = 40;

const SECONDS_PER_DAY = 86_400;

/**
 * Tells a student in a sentence what a merge did to an edit, from its entry in a ledger (`ledger.ts`). There, `fate` is
 * what became of the edit, `cause` is the edit to blame, and `wasVisible` says whether the edit ever showed on its
 * author's board.
 */
export function fateSentence({ edit, fate, cause, wasVisible }: LedgerEntry, nameOf: (node: NodeId) => string): string {
  const describeEdit = ({ author, action, wallClockMs }: Edit) =>
    `${nameOf(author.node)}’s ${describeAction(action)} of ${utcTime(wallClockMs)}`;
  const subject = describeEdit(edit);
  const author = nameOf(edit.author.node);
  if (fate === 'visible') return `${subject} ${isRemoval(edit.action) ? 'holds' : 'is on the board'}.`;
  if (fate === 'doubled')
    return `${subject} is on the board twice: two people changed the same thing, neither had seen the other’s change, and both copies were kept.`;
  if (cause === null)
    return fate === 'lost'
      ? `${subject} is gone, and nobody took it away on purpose.`
      : `${subject} was undone: what it took away is back.`;
  const otherEdit = describeEdit(cause);
  const otherAuthor = nameOf(cause.author.node);
  if (fate === 'resurrected')
    return `${subject} was undone: what it took away is back with ${otherEdit}, which had not seen it.`;
  if (fate === 'superseded') return `${otherEdit} replaced ${subject}, which ${otherAuthor} had seen.`;
  return wasVisible
    ? `${otherEdit} erased ${subject}, which ${otherAuthor} had not seen.`
    : `${subject} never showed: ${otherEdit} counts as later, though ${author} had seen it and wrote after it.`;
}

function describeAction(action: BoardAction): string {
  switch (action.do) {
    case 'set':
      return typeof action.value === 'string' ? quoted(action.value) : String(action.value);
    case 'increment':
      return action.by < 0 ? `−${-action.by}` : `+${action.by}`;
    case 'add':
    case 'insert':
      return quoted(action.item);
    case 'type':
      return quoted(action.text);
    case 'remove':
      return `removal of ${quoted(action.item)}`;
    case 'erase':
      return action.count === 1 ? 'deletion of a letter' : `deletion of ${action.count} letters`;
    case 'drop':
      return `removal of line ${action.position + 1}`;
    case 'move':
      return `move of line ${action.from + 1} to ${action.to + 1}`;
  }
}

function quoted(text: string): string {
  return `“${clipped(text)}”`;
}

export function clipped(text: string): string {
  const letters = Array.from(text);
  return letters.length > MAX_QUOTED_LENGTH ? `${letters.slice(0, MAX_QUOTED_LENGTH).join('')}…` : text;
}

function utcTime(wallClockMs: Milliseconds): string {
  const secondOfDay = ((Math.floor(wallClockMs / 1_000) % SECONDS_PER_DAY) + SECONDS_PER_DAY) % SECONDS_PER_DAY;
  const parts = [Math.floor(secondOfDay / 3_600), Math.floor(secondOfDay / 60) % 60, secondOfDay % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}
