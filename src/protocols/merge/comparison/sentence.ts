import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { isRemoval, type BoardAction, type Edit } from '../edit.ts';
import type { LedgerEntry } from './ledger.ts';

/** Enough to recognise a text. */
const MAX_QUOTED_LENGTH = 40;

/** A smaller skew isn't mentioned, because the clocks in a class always differ by about this much. */
const MIN_NOTABLE_SKEW_MS: Milliseconds = 500;

const SECONDS_A_DAY = 86_400;

/**
 * Tells a student what happened to an edit.
 *
 * @param timeOf formats a time of day; in UTC by default
 */
export function sentence(
  { edit, fate, by, shown, clockOffMs, byClockOffMs }: LedgerEntry,
  nameOf: (node: NodeId) => string,
  timeOf: (wall: Milliseconds) => string = utcTime,
): string {
  const editOf = ({ author, action, wall }: Edit) =>
    `${nameOf(author.node)}’s ${describeAction(action)} of ${timeOf(wall)}`;
  const subject = editOf(edit);
  const author = nameOf(edit.author.node);
  if (fate === 'visible') return `${subject} ${isRemoval(edit.action) ? 'holds' : 'is on the board'}.`;
  if (fate === 'doubled')
    return `${subject} is on the board twice: two people changed the same thing, neither had seen the other’s change, and both copies were kept.`;
  if (by === null)
    return fate === 'lost'
      ? `${subject} is gone, and nobody took it away on purpose.`
      : `${subject} was undone: what it took away is back.`;
  const other = editOf(by);
  const otherAuthor = nameOf(by.author.node);
  if (fate === 'resurrected')
    return `${subject} was undone: what it took away is back with ${other}, which had not seen it.`;
  if (fate === 'superseded') return `${other} replaced ${subject}, which ${otherAuthor} had seen.`;
  const why = shown
    ? `${other} erased ${subject}, which ${otherAuthor} had not seen.`
    : `${subject} never showed: ${other} counts as later, though ${author} had seen it and wrote after it.`;
  return why + skewSentence(otherAuthor, byClockOffMs) + skewSentence(author, clockOffMs);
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

/** If a clock decided, says how wrong it was. */
function skewSentence(name: string, offMs: Milliseconds | null): string {
  if (offMs === null || Math.abs(offMs) < MIN_NOTABLE_SKEW_MS) return '';
  const seconds = (Math.abs(offMs) / 1_000).toFixed(1);
  return ` ${name}’s clock was ${seconds} s ${offMs > 0 ? 'ahead' : 'behind'}.`;
}

function utcTime(wall: Milliseconds): string {
  const second = ((Math.floor(wall / 1_000) % SECONDS_A_DAY) + SECONDS_A_DAY) % SECONDS_A_DAY;
  const parts = [Math.floor(second / 3_600), Math.floor(second / 60) % 60, second % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}
