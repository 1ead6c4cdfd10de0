import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { isRemoval, type BoardAction, type Intent } from './intent.ts';
import type { LedgerEntry } from './ledger.ts';

/** Enough to recognise a text. */
const MAX_QUOTED_LENGTH = 40;

/** The clocks in a class always differ by about this much. */
const WORTH_TELLING_MS: Milliseconds = 500;

const SECONDS_A_DAY = 86_400;

/**
 * Tells a student what happened to an edit.
 *
 * @param timeOf formats a time of day; in UTC by default
 */
export function sentence(
  { intent, fate, by, shown, clockOffMs, byClockOffMs }: LedgerEntry,
  nameOf: (node: NodeId) => string,
  timeOf: (wall: Milliseconds) => string = utcTime,
): string {
  const editOf = ({ author, deed, wall }: Intent) => `${nameOf(author.node)}’s ${thing(deed)} of ${timeOf(wall)}`;
  const it = editOf(intent);
  const author = nameOf(intent.author.node);
  if (fate === 'visible') return `${it} ${isRemoval(intent.deed) ? 'holds' : 'is on the board'}.`;
  if (fate === 'doubled')
    return `${it} is on the board twice: two people changed the same thing, neither had seen the other’s change, and both copies were kept.`;
  if (by === null)
    return fate === 'lost'
      ? `${it} is gone, and nobody took it away on purpose.`
      : `${it} was undone: what it took away is back.`;
  const other = editOf(by);
  const otherAuthor = nameOf(by.author.node);
  if (fate === 'resurrected')
    return `${it} was undone: what it took away is back with ${other}, which had not seen it.`;
  if (fate === 'superseded') return `${other} replaced ${it}, which ${otherAuthor} had seen.`;
  const why = shown
    ? `${other} erased ${it}, which ${otherAuthor} had not seen.`
    : `${it} never showed: ${other} counts as later, though ${author} had seen it and wrote after it.`;
  return why + clock(otherAuthor, byClockOffMs) + clock(author, clockOffMs);
}

function thing(deed: BoardAction): string {
  switch (deed.do) {
    case 'set':
      return typeof deed.value === 'string' ? quoted(deed.value) : String(deed.value);
    case 'increment':
      return deed.by < 0 ? `−${-deed.by}` : `+${deed.by}`;
    case 'add':
    case 'insert':
      return quoted(deed.item);
    case 'type':
      return quoted(deed.text);
    case 'remove':
      return `removal of ${quoted(deed.item)}`;
    case 'erase':
      return deed.count === 1 ? 'deletion of a letter' : `deletion of ${deed.count} letters`;
    case 'drop':
      return `removal of line ${deed.position + 1}`;
    case 'move':
      return `move of line ${deed.from + 1} to ${deed.to + 1}`;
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
function clock(name: string, offMs: Milliseconds | null): string {
  if (offMs === null || Math.abs(offMs) < WORTH_TELLING_MS) return '';
  const seconds = (Math.abs(offMs) / 1_000).toFixed(1);
  return ` ${name}’s clock was ${seconds} s ${offMs > 0 ? 'ahead' : 'behind'}.`;
}

function utcTime(wall: Milliseconds): string {
  const second = ((Math.floor(wall / 1_000) % SECONDS_A_DAY) + SECONDS_A_DAY) % SECONDS_A_DAY;
  const parts = [Math.floor(second / 3_600), Math.floor(second / 60) % 60, second % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}
